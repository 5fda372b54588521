import assert from 'node:assert/strict'
import type { NodeDescription, NodeStatus } from '../../../source/simulator/state/objects.ts'
import { transact } from '../../../source/simulator/state/store.ts'
import type { Answer } from '../../helpers/simulated-swarm.ts'
import type { StageContext, StageNode } from './build-stage.ts'
import { resumeAgent, startLeader } from './leader-start.ts'
import { insertTask, type PresetTask } from './preset.ts'

/** Changes nodes, the leader and the cluster. */
export function nodes(context: StageContext) {
  const { world, swarm, api, settle, idOf, absent } = context

  return {
    changeNode: (name: string, change: Pick<StageNode, 'status' | 'availability' | 'labels' | 'role'>): void => {
      const { status, availability, labels, role } = change
      if (status !== undefined) changeStatus(name, status)
      if (availability === undefined && labels === undefined && role === undefined) return
      const answer = api.changeNode(idOf(name), {
        ...(availability && { Availability: availability }),
        ...(labels && { Labels: labels }),
        ...(role && { Role: role }),
      })
      assert.equal(answer.status, 200, answer.body)
    },
    /** Changes the description that the node's engine reports. */
    changeDescription: (name: string, description: Partial<NodeDescription>): void => {
      const node = swarm.nodes[idOf(name)]
      assert.ok(node)
      transact(world, swarm, transaction =>
        transaction.updateNode(node.id, { description: { ...node.description, ...description } }),
      )
      settle()
    },
    join: (name: string): void => {
      const node = absent.get(name)
      assert.ok(node, `${name} does not join later`)
      transact(world, swarm, transaction => transaction.createNode(node))
      settle()
    },
    removeNode: (name: string, force = false): Answer =>
      api.call('DELETE', `/nodes/${idOf(name)}${force ? '?force=1' : ''}`),

    startLeader: (): void => {
      startLeader(world, swarm)
      settle()
    },
    /** Ends the term of the leader, so that its timers have no effect. */
    stopLeading: (): void => {
      swarm.raft.term++
    },
    limitHistory: (limit: number): void => {
      const spec = { ...swarm.cluster.spec, Orchestration: { TaskHistoryRetentionLimit: limit } }
      transact(world, swarm, transaction => transaction.updateCluster({ spec }))
      settle()
    },
    /** Inserts a task into the store, and lets all components react to it. */
    insertTask: (preset: PresetTask): void => {
      insertTask(context, preset)
      settle()
    },
  }

  function changeStatus(name: string, state: NodeStatus['state']): void {
    const node = swarm.nodes[idOf(name)]
    const machine = world.machines[name]
    assert.ok(node && machine)
    machine.isNetworkCut = state !== 'ready'
    transact(world, swarm, transaction => transaction.updateNode(node.id, { status: { ...node.status, state } }))
    if (state === 'ready') resumeAgent(world, machine)
    settle()
  }
}
