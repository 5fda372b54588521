import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { createCalls, formatDockerCommand } from '../../source/operations/operation.ts'
import { formatResultDetail } from '../../source/operations/progress/result-detail.ts'
import type { RemoveNode } from '../../source/operations/remove-node.ts'
import type { ApiNode } from '../../source/swarm/api/node.ts'
import { apiManager, apiNode } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { nodeRef } from '../helpers/builders/operation.ts'
import { carryOut, nodeOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'
import { simulatedSwarm } from '../helpers/simulated-swarm.ts'

const remove = (name: string): RemoveNode => ({ kind: 'remove-node', ...nodeRef(name), isForced: false })
const force = (name: string): RemoveNode => ({ ...remove(name), isForced: true })

const nodes: readonly ApiNode[] = [
  ...(wellReading.nodes ?? []),
  apiNode({ name: 'dead', state: 'down' }),
  apiManager('outside', { state: 'down', reachability: null }),
]

describe('the guard', () => {
  const guard = (operation: RemoveNode, present = nodes) =>
    guardOperation(operation, clusterOf({ ...wellReading, nodes: present }), { isReadOnly: false })

  test('allows a node that is Down', () => assert.equal(guard(remove('dead')), null))

  test('allows a node in the state Unknown without force', () => {
    assert.equal(guard(remove('silent'), [...nodes, apiNode({ name: 'silent', state: 'unknown' })]), null)
  })

  test('allows a node that is Ready only with force', () => {
    assert.equal(guard(force('w1')), null)
    assert.equal(
      guard(remove('w1')),
      'w1 is Ready: run docker swarm leave on it first; force it out only if its machine is gone for good',
    )
    assert.equal(
      guard(remove('m2')),
      'm2 is Ready: demote it, then run docker swarm leave on it; force it out only if its machine is gone for good',
    )
  })

  test('refuses the connected node', () => {
    assert.equal(guard(force('m1')), 'You are connected to m1: connect to another manager first (--host)')
  })

  test('allows a manager if the others keep the quorum', () => {
    assert.equal(guard(force('m2')), null)
    const m3 = apiManager('m3', { reachability: 'unreachable', state: 'down' })
    const three = [apiManager('m1', { isLeader: true }), apiManager('m2'), m3]
    assert.equal(
      guard(force('m2'), three),
      'The quorum needs m2: first bring back or demote m3 (1 of the other 2 managers can be reached, 2 needed)',
    )
    assert.equal(guard(remove('m3'), three), null)
  })
})

describe('the question', () => {
  test('says that a node that is Ready is not notified, and lists its labels', () => {
    const labels = { zone: 'a', 'db-password': 'hunter2' }
    assert.deepEqual(readQuestion(force('w1'), { nodes: [...nodes.slice(0, 3), apiNode({ name: 'w1', labels })] }), [
      'Force w1 out of the swarm?',
      '!! Removes w1. To return, it must join again.',
      '!! w1 is Ready: run docker swarm leave on it first. A forced removal does not notify it.',
      'Deletes the labels of w1: zone, db-password',
      'type: w1',
    ])
  })

  test('does not list the label of a maintenance, which has its own warning', () => {
    const labels = { 'swarmtop.maintenance': 'eve@laptop 2026-11-21T22:04:00Z' }
    const lines = readQuestion(force('w1'), { nodes: [...nodes.slice(0, 3), apiNode({ name: 'w1', labels })] })
    assert.match(lines.join('\n'), /in maintenance by eve@laptop/)
    assert.doesNotMatch(lines.join('\n'), /Deletes the labels/)
  })

  test('is short for a node that is Down', () => {
    assert.deepEqual(readQuestion(remove('dead'), { nodes }), [
      'Remove dead from the swarm?',
      '!! Removes dead. To return, it must join again.',
      'type: dead',
    ])
  })

  test('includes the demotion of a manager', () => {
    const lines = readQuestion(force('m3'))
    assert.ok(lines.includes('Demotes m3 first'))
    assert.ok(lines.some(line => line.includes('Managers 3 → 2')))
  })
})

describe('the docker command', () => {
  const commands: readonly (readonly [command: string, operation: RemoveNode])[] = [
    ['docker node rm dead', remove('dead')],
    ['docker node rm --force w1', force('w1')],
    ['docker node rm outside', remove('outside')],
    ['docker node demote m3 && docker node rm --force m3', force('m3')],
  ]
  for (const [command, operation] of commands) {
    test(command, () => assert.equal(formatDockerCommand(operation, clusterOf({ nodes })), command))
  }
})

describe('the calls', () => {
  const removeOn = (swarm: ReturnType<typeof swarmWithApi>, name: string, isForced: boolean) =>
    carryOut(swarm, { kind: 'remove-node', ...nodeOn(swarm, name), isForced })

  test('remove a node that is Down without force', () => {
    const swarm = swarmWithApi()
    swarm.strike('node5', 'kill')
    swarm.pass(60_000)
    const { nodeId } = nodeOn(swarm, 'node5')
    const { outcome, calls } = removeOn(swarm, 'node5', false)
    assert.equal(outcome.kind, 'accepted')
    assert.deepEqual(calls, [`GET /nodes/${nodeId}`, `DELETE /nodes/${nodeId}`])
    assert.equal(swarm.nodes().length, 4)
  })

  test('remove a node that is Ready only with force', () => {
    const swarm = swarmWithApi()
    const { nodeId } = nodeOn(swarm, 'node5')
    assert.match(removeOn(swarm, 'node5', false).refusal, /is not down and can't be removed/)
    const { outcome, calls } = removeOn(swarm, 'node5', true)
    assert.equal(outcome.kind, 'accepted')
    assert.equal(calls.at(-1), `DELETE /nodes/${nodeId}?force=1`)
  })

  test('remove a manager after its demotion, when the raft has removed the member', () => {
    const swarm = swarmWithApi()
    const { nodeId } = nodeOn(swarm, 'node3')
    const { outcome, calls } = removeOn(swarm, 'node3', true)
    assert.equal(outcome.kind, 'accepted')
    assert.match(calls[2] ?? '', /^POST \/nodes\/\w+\/update\?version=\d+$/)
    assert.equal(calls.at(-1), `DELETE /nodes/${nodeId}?force=1`)
    assert.deepEqual(
      swarm.nodes().map(({ ManagerStatus }) => ManagerStatus?.Reachability),
      swarm.nodes().map(({ Spec }) => (Spec?.Role === 'manager' ? 'reachable' : undefined)),
    )
  })

  test('wait while no manager can tell whether the raft has removed the member', () => {
    const calls = createCalls(remove('m3'))
    const member = { Version: { Index: 10 }, Spec: { Role: 'manager' }, ManagerStatus: { Reachability: 'reachable' } }
    let isDemoted = false
    const changes: string[] = []
    let step = calls.next()
    for (let reads = 0; !step.done;) {
      const call = step.value
      if (call.kind === 'call' && call.method !== 'GET') changes.push(`${call.method} after ${reads}`)
      if (call.kind === 'call' && call.method === 'GET' && isDemoted) reads += 1
      if (call.kind === 'call' && call.method === 'POST') isDemoted = true
      const hasLeft = reads > 2
      step = calls.next(
        isDemoted && call.kind === 'call' && call.method === 'GET' && !hasLeft
          ? { ok: false, status: 503, text: 'The swarm does not have a leader.' }
          : { ok: true, value: hasLeft ? { ...member, ManagerStatus: undefined } : member },
      )
    }
    assert.deepEqual(changes, ['POST after 0', 'DELETE after 3'])
  })

  test('leave a manager in the list if the raft does not remove the member within 20 seconds', () => {
    const calls = createCalls(remove('m3'))
    const member = { Version: { Index: 10 }, Spec: { Role: 'manager' }, ManagerStatus: { Reachability: 'reachable' } }
    let waitedMs = 0
    let step = calls.next()
    while (!step.done) {
      if (step.value.kind === 'wait') waitedMs += step.value.ms
      else assert.notEqual(step.value.method, 'DELETE')
      step = calls.next({ ok: true, value: member })
    }
    assert.deepEqual(step.value, { kind: 'refused', detail: { kind: 'still-a-manager', node: 'm3' } })
    assert.ok(waitedMs >= 20_000 && waitedMs < 21_000)
  })

  test('say why a proxy blocks the removal after the demotion', () => {
    const calls = createCalls(remove('m3'))
    const member = { Version: { Index: 10 }, Spec: { Role: 'manager' }, ManagerStatus: { Reachability: 'reachable' } }
    let isDemoted = false
    let step = calls.next()
    while (!step.done) {
      const call = step.value
      if (call.kind === 'call' && call.method === 'POST') isDemoted = true
      step = calls.next(
        call.kind === 'call' && call.method === 'DELETE'
          ? { ok: false, status: 403, text: '', problem: { kind: 'forbidden', path: '/nodes/m3' } }
          : { ok: true, value: isDemoted ? { ...member, ManagerStatus: undefined } : member },
      )
    }
    assert.ok(step.value.kind === 'refused')
    assert.equal(
      formatResultDetail(step.value.detail),
      'A proxy in front of the engine blocks /nodes/m3; allow it there, or do without it (but m3 was demoted)',
    )
  })

  test('do not demote a node that is a manager only by its role, as after a forced new cluster', () => {
    const swarm = swarmWithApi()
    for (const machine of ['node2', 'node3']) swarm.strike(machine, 'poweroff')
    swarm.pass(60_000)
    const forced = swarm.begin('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377', ForceNewCluster: true })
    swarm.pass(60_000)
    assert.equal(forced()?.status, 200)
    const { nodeId } = nodeOn(swarm, 'node2')
    const { outcome, calls } = removeOn(swarm, 'node2', false)
    assert.equal(outcome.kind, 'accepted')
    assert.deepEqual(
      calls.filter(call => !call.startsWith('GET')),
      [`DELETE /nodes/${nodeId}`],
    )
    assert.equal(
      swarm.nodes().some(({ ID }) => ID === nodeId),
      false,
    )
  })

  test('return the refusal of the engine for the last manager', () => {
    const swarm = simulatedSwarm({ managers: 1, workers: 1 })
    assert.match(removeOn(swarm, 'node1', true).refusal, /last manager/)
    assert.equal(swarm.nodes().length, 2)
  })

  test('return a refusal that mentions the demotion', () => {
    assert.match(
      removeOn(swarmWithApi(), 'node3', false).refusal,
      /is not down and can't be removed \(but node3 was demoted\)$/,
    )
  })
})

test('the operation has converged when the node is no longer in the list', () => {
  assert.equal(followAsText(force('w1'), { nodes }).kind, 'running')
  assert.deepEqual(followAsText(force('w1'), { nodes: nodes.slice(0, 1) }), {
    kind: 'converged',
    text: 'w1 is removed',
  })
})
