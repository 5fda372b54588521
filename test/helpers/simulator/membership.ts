import assert from 'node:assert/strict'
import type { ApiInfo } from '../../../source/swarm/api/info.ts'
import { type Answer, type SimulatedSwarm, simulatedSwarm } from '../simulated-swarm.ts'

/** Swarm commands on the machines of a simulation. Each call waits for its answer, for up to a minute. */
export type SwarmMembership = SimulatedSwarm & {
  readonly ask: (machine: string, method: string, path: string, body?: unknown) => TimedAnswer
  /** Seconds. */
  readonly wait: (seconds: number) => void
  readonly init: (machine: string, request?: object) => TimedAnswer
  /** `token`: that of a role, or an invalid one. `via`: the manager that receives the request. */
  readonly join: (machine: string, token: string, via?: string) => TimedAnswer
  readonly leave: (machine: string, how?: 'force') => TimedAnswer
  readonly token: (role: 'worker' | 'manager', machine?: string) => string
  readonly info: (machine: string) => NonNullable<ApiInfo['Swarm']>
  /** The nodes that `machine` lists, sorted: `node1 ready manager leader`. */
  readonly table: (machine?: string) => readonly string[]
}

/** `seconds`: the time until the answer. */
type TimedAnswer = { readonly status: number; readonly text: string; readonly seconds: number }

const STEP_MS = 50
const PATIENCE_MS = 60_000

export function members(options: Parameters<typeof simulatedSwarm>[0]): SwarmMembership {
  const swarm = simulatedSwarm(options)
  const { world } = swarm.simulator

  const ask = (machine: string, method: string, path: string, body?: unknown): TimedAnswer => {
    const since = world.now
    const readAnswer = swarm.begin(method, path, body, machine)
    while (readAnswer() === null && world.now < since + PATIENCE_MS) swarm.pass(STEP_MS)
    const answer = readAnswer()
    assert.ok(answer, `${method} ${path} was never answered`)
    return { status: answer.status, text: textOf(answer), seconds: (world.now - since) / 1_000 }
  }
  const read = <T>(machine: string, path: string): T => {
    const answer = swarm.call('GET', path, undefined, machine)
    assert.equal(answer.status, 200, answer.body)
    return answer.value as T
  }
  const token = (role: 'worker' | 'manager', machine = 'node1') => {
    const { JoinTokens } = read<{ JoinTokens: { Worker: string; Manager: string } }>(machine, '/swarm')
    return role === 'worker' ? JoinTokens.Worker : JoinTokens.Manager
  }

  return {
    ...swarm,
    ask,
    wait: seconds => swarm.pass(seconds * 1_000),
    init: (machine, request = {}) => ask(machine, 'POST', '/swarm/init', { ListenAddr: LISTEN, ...request }),
    join: (machine, given, via = 'node1') =>
      ask(machine, 'POST', '/swarm/join', {
        ListenAddr: LISTEN,
        RemoteAddrs: [`${world.machines[via]?.address ?? via}:2377`],
        JoinToken: given,
      }),
    leave: (machine, how) => ask(machine, 'POST', `/swarm/leave${how === 'force' ? '?force=1' : ''}`),
    token,
    info: machine => read<{ Swarm: NonNullable<ApiInfo['Swarm']> }>(machine, '/info').Swarm,
    table: (machine = 'node1') => {
      const nodes = read<ReturnType<SimulatedSwarm['nodes']>>(machine, '/nodes')
      return nodes
        .map(({ Description, Status, Spec, ManagerStatus }) => {
          const manager = ManagerStatus?.Leader === true ? 'leader' : ManagerStatus?.Reachability
          return [Description?.Hostname, Status?.State, Spec?.Role, manager].filter(Boolean).join(' ')
        })
        .toSorted()
    },
  }
}

const LISTEN = '0.0.0.0:2377'

/** Returns the message of an error, and any other answer unchanged. */
function textOf({ value, body }: Answer): string {
  const message = (value as { readonly message?: string } | null)?.message
  return message ?? body.trim()
}
