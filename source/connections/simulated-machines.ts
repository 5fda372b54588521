import { type Clock, sleep, withTimeout } from '../basics/clock.ts'
import { EXIT_OK } from '../basics/exit-codes.ts'
import { LIMITS } from '../basics/limits.ts'
import { SECOND_MS } from '../basics/time-units.ts'
import { explainMembershipProblem, requestUnlock } from '../engine/change-membership.ts'
import type { ConnectUnixSocket } from '../engine/http/open-socket.ts'
import { openControl } from '../engine/open-control.ts'
import type { ApiMachine, MachineAction } from '../swarm/api/simulation.ts'
import { explainNodeProblem } from '../swarm/nodes/node-problem.ts'
import type { MachineTarget } from '../swarm/nodes/node-target.ts'
import type { Engines } from './engines.ts'
import type { Machines } from './machines.ts'
import type { NodeLinks } from './node-links.ts'

/**
 * Runs no command: the names and addresses of simulated machines may belong to real ones. Each command succeeds, and a
 * reboot switches the simulated machine off and on.
 */
export function createSimulatedMachines(
  links: NodeLinks,
  engines: Engines,
  clock: Clock,
  closed: AbortSignal,
  connect: ConnectUnixSocket | undefined,
): Machines {
  const createdAt = clock.now()
  const bootTimes = new Map<string, number>()

  const within = <T>(call: (signal: AbortSignal) => Promise<T>): Promise<T> =>
    withTimeout(clock, LIMITS.callsMs.simulation, call)

  async function findMachine({ controlSocket, node }: MachineTarget): Promise<ApiMachine | undefined> {
    const read = controlSocket === null ? null : await within(openControl(controlSocket, connect).readState)
    return read?.ok ? read.value.machines.find(({ name }) => name === node.hostname) : undefined
  }

  async function changeMachine({ controlSocket, node }: MachineTarget, action: MachineAction): Promise<void> {
    if (controlSocket !== null)
      await within(signal => openControl(controlSocket, connect).changeMachine(node.hostname, action, signal))
  }

  return {
    read: async ({ target }) => {
      const { id, name, engineVersion } = target.node
      const { power = 'on', isCut = false, swarm = 'active' } = (await findMachine(target)) ?? {}
      if (power !== 'on' || isCut) {
        const advice = { text: `Can't reach ${name}: its machine is ${isCut ? 'cut off' : power}`, command: '' }
        return { kind: 'unusable', advice, needsManualRetry: false }
      }
      const engine = swarm === 'active' || swarm === 'locked' ? swarm : 'absent'
      const bootId = String(bootTimes.get(id) ?? createdAt)
      const system = { kernel: KERNEL, engine: engineVersion, isRebootDue: false }
      return { ...IDLE_MACHINE, system, bootId, engine }
    },
    run: async ({ target, command: { stage } }, onOutput) => {
      onOutput(() => NOT_RUN)
      if (stage === 'reboot') await changeMachine(target, 'stop')
      await sleep(clock, DURATIONS_MS[stage], closed)
      if (stage === 'reboot') {
        await changeMachine(target, 'start')
        bootTimes.set(target.node.id, clock.now())
      }
      return { attempt: { kind: 'exited', exitCode: EXIT_OK }, output: NOT_RUN }
    },
    unlock: async ({ target, key }) => {
      const route = await links.findRoute(target)
      if (!route.ok) return explainNodeProblem(target.node.name, route.problem).text
      const engine = engines.open(route.value.endpoint)
      const answer = await within(signal => requestUnlock(engine.client, key, signal)).finally(engine.close)
      return answer.ok ? null : explainMembershipProblem(answer.problem)
    },
  }
}

const IDLE_MACHINE = {
  kind: 'reached',
  isRoot: false,
  isBusy: false,
  sessionId: '',
  packageManager: 'apt',
  sudo: 'untested',
} as const

const KERNEL = '6.12.0'
const NOT_RUN = '(simulated, not run)'

/** Long enough to be seen in a demo. */
const DURATIONS_MS = { condition: SECOND_MS, command: 3 * SECOND_MS, reboot: 5 * SECOND_MS } as const
