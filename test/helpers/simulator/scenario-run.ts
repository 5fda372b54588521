import assert from 'node:assert/strict'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { findBuiltInScenario } from '../../../source/simulator/scenarios/parse.ts'
import { createSimulator, type Simulator } from '../../../source/simulator/simulator.ts'
import type { ApiInfo } from '../../../source/swarm/api/info.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { ApiService } from '../../../source/swarm/api/service.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { EPOCH_MS } from '../simulated-swarm.ts'

/** A run of a built-in scenario, with a client that calls a manager that is on. */
export type ScenarioRun = {
  readonly simulator: Simulator
  /** Advances the clock to this number of seconds after the start. */
  readonly goTo: (seconds: number) => void
  /** Sends a GET to the first manager that is on. Returns the value, or the reason why there is none. */
  readonly ask: (path: string) => { readonly value: unknown; readonly problem: string }
  readonly info: (machine: string) => ApiInfo
  readonly nodes: () => readonly ApiNode[]
  /** The replicas as `docker service ls` shows them: `8/8`. */
  readonly replicas: (service: string) => string
  readonly service: (name: string) => ApiService
  readonly tasks: (service: string) => readonly ApiTask[]
}

/** Starts a scenario. Its simulated history is already complete. */
export function startScenario(name: string, seed = 1): ScenarioRun {
  const scenario = findBuiltInScenario(name)
  assert.ok(scenario, `no scenario ${name}`)
  const simulator = createSimulator(buildWorld(scenario, seed, EPOCH_MS))
  simulator.advance(0)

  const askMachine = (machine: string, path: string): ReturnType<ScenarioRun['ask']> => {
    const reply = simulator.handle({ machine, method: 'GET', path, headers: {}, body: '' })
    if (reply.kind !== 'answer') return { value: null, problem: reply.kind }
    const value: unknown = JSON.parse(reply.body)
    return reply.status === 200 ? { value, problem: '' } : { value: null, problem: `${reply.status} ${reply.body}` }
  }
  const ask = (path: string) => {
    const managers = Object.values(simulator.world.machines).filter(machine => machine.membership?.manager != null)
    const first = managers.find(machine => machine.power === 'on' && !machine.isNetworkCut) ?? managers[0]
    return askMachine(first?.name ?? '', path)
  }
  const read = <T>({ value, problem }: ReturnType<ScenarioRun['ask']>): T => {
    assert.equal(problem, '')
    return value as T
  }
  const ofService = (name: string) => encodeURIComponent(JSON.stringify({ service: [name] }))
  const services = () => read<readonly ApiService[]>(ask('/services?status=true'))
  const service = (name: string) => {
    const found = services().find(({ Spec: spec }) => spec?.Name === name)
    assert.ok(found, `no service ${name}`)
    return found
  }

  return {
    simulator,
    goTo: seconds => void simulator.advance(seconds * 1_000),
    ask,
    info: machine => read<ApiInfo>(askMachine(machine, '/info')),
    nodes: () => read<readonly ApiNode[]>(ask('/nodes')),
    replicas: name => {
      const { ServiceStatus: status } = service(name)
      return `${status?.RunningTasks}/${status?.DesiredTasks}`
    },
    service,
    tasks: name => read<readonly ApiTask[]>(ask(`/tasks?filters=${ofService(name)}`)),
  }
}

/** Returns the hostname of the leader; `''` if no node reports one. */
export function leaderOf(nodes: readonly ApiNode[]): string {
  return nodes.find(({ ManagerStatus: status }) => status?.Leader)?.Description?.Hostname ?? ''
}

/** The hostnames of the nodes in this state, in alphabetical order. */
export function nodesIn(state: string, nodes: readonly ApiNode[]): readonly string[] {
  return nodes.flatMap(node => (node.Status?.State === state ? [node.Description?.Hostname ?? ''] : [])).toSorted()
}

/** The slots and nodes of the running tasks, by slot: `1@node2`. */
export function placement(tasks: readonly ApiTask[], nodes: readonly ApiNode[]): readonly string[] {
  const names = new Map(nodes.map(node => [node.ID, node.Description?.Hostname]))
  return tasks
    .filter(({ Status: status, DesiredState: desired }) => status?.State === 'running' && desired === 'running')
    .toSorted((one, other) => (one.Slot ?? 0) - (other.Slot ?? 0))
    .map(({ Slot: slot, NodeID: nodeId }) => `${slot}@${names.get(nodeId ?? '')}`)
}
