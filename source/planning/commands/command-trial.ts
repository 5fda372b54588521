import { parseJsonOrNull } from '../../basics/objects.ts'
import { MAX_SIMULATED_MS } from '../../operations/commands/command-plan.ts'
import { nextAdvanceAt, type Simulator } from '../../simulator/simulator.ts'
import type { Headers, Request } from '../../simulator/state/call.ts'
import { isLiveTask, type LocalNetwork, type StoredService } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import { collectLocalNetworks, machineOfNode } from '../../simulator/state/world.ts'
import { STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { nameAsHost } from '../copy-nodes.ts'
import { resumeCopy, type SwarmCopy } from '../copy-swarm.ts'
import { copyWholeSwarm } from '../copy-whole-swarm.ts'
import { mayBeFix, presumeToStart } from '../estimate-behaviours.ts'
import type { InitialSwarm } from '../initial-swarm.ts'
import type { SimulationRun } from '../simulate-operations.ts'
import { countReplicas } from '../track-services.ts'
import { startTrial } from '../trial.ts'

/** A request of a docker CLI. */
export type CopyRequest = Omit<Request, 'machine'>
export type CopyAnswer = { readonly status: number; readonly headers: Headers; readonly body: string }

/** A copy of a swarm that receives the requests of a command. Its time passes only in `wait` and `settle`. */
type CommandTrial = {
  readonly copy: SwarmCopy
  /** Sends a request to the engine that was read. */
  readonly send: (request: CopyRequest) => CopyAnswer
  readonly wait: (ms: number) => void
  /** Advances until the swarm has settled. Returns false if the limit of the plan is reached first. */
  readonly settle: () => boolean
  readonly waitUntilLimit: () => void
  /** Whether a service that the command has sent runs fewer tasks than it should, or is still being updated. */
  readonly isBehind: (serviceId?: string) => boolean
  readonly result: () => CommandRun
}

/** `before`: the objects when the swarm was read. */
export type CommandRun = SimulationRun & { readonly before: SwarmObjects; readonly stepCount: number }
export type SwarmObjects = Pick<Swarm, 'cluster' | 'nodes' | 'services' | 'networks' | 'secrets' | 'configs'> & {
  readonly localNetworks: Readonly<Record<string, LocalNetwork>>
}

/** Enough to replace ten thousand tasks. It limits the real time for a large swarm that never settles. */
const MAX_STEPS = 200_000

export function startCommandTrial(initial: InitialSwarm, seed: number): CommandTrial {
  const copy = resumeCopy(copyWholeSwarm(initial, seed, nameAsHost))
  const { world, swarm } = copy
  const before: SwarmObjects = {
    ...copy.initial,
    cluster: swarm.cluster,
    networks: { ...swarm.networks },
    localNetworks: collectLocalNetworks(world),
    secrets: { ...swarm.secrets },
    configs: { ...swarm.configs },
  }
  const trial = startTrial(copy, () => false)
  const nodeId = asText(asObject(initial.reading.info.Swarm).NodeID)
  const machine = (machineOfNode(world, swarm, nodeId) ?? machineOfNode(world, swarm, swarm.raft.leaderId))?.name ?? ''
  const sentServiceIds = new Set<string>()
  const changedServiceIds = new Set<string>()

  return {
    copy,
    send,
    wait: ms => void trial.simulator.advance(Math.max(world.now, Math.min(world.now + ms, MAX_SIMULATED_MS))),
    settle,
    waitUntilLimit,
    isBehind: serviceId => (serviceId === undefined ? [...sentServiceIds].some(isBehind) : isBehind(serviceId)),
    result: () => ({
      ...trial.result(),
      before,
      stepCount: trial.stepCount(),
      changedServiceIds,
      refused: [],
      blocked: null,
      isAnswered: true,
    }),
  }

  function send(request: CopyRequest): CopyAnswer {
    if (request.method === 'GET' || request.method === 'HEAD') return sendRequest(trial.simulator, machine, request)
    const servicesBefore = { ...swarm.services }
    const answer = sendRequest(trial.simulator, machine, request)
    for (const id of new Set([...Object.keys(servicesBefore), ...Object.keys(swarm.services)])) {
      const [old, service] = [servicesBefore[id], swarm.services[id]]
      if (old?.spec === service?.spec) continue
      sentServiceIds.add(id)
      if (old !== undefined && service !== undefined && !mayChangeTasks(swarm, old, service)) continue
      changedServiceIds.add(id)
      trial.awaitService(id)
      if (old !== undefined && service !== undefined) presumeToStart(copy, old, service)
    }
    return answer
  }

  function settle(): boolean {
    let isStable = advanceUntilStable(STEADY_MS.tasks, world.now)
    // Swarm monitors the last task of an update for a while, and only then reports the update as completed.
    while (isStable && [...sentServiceIds].some(id => swarm.leaderMemory.updates[id]?.isMonitoring === true)) {
      isStable = advanceUntilStable(0, nextAdvanceAt(world) ?? world.now)
    }
    if (!isStable) waitUntilLimit()
    return isStable
  }

  function waitUntilLimit(): void {
    advanceUntilStable(0, MAX_SIMULATED_MS)
    if (trial.stepCount() < MAX_STEPS) trial.simulator.advance(Math.max(world.now, MAX_SIMULATED_MS))
  }

  function advanceUntilStable(stableMs: number, earliestEndMs: number): boolean {
    const steps = MAX_STEPS - trial.stepCount()
    return trial.advanceUntilStable(stableMs, { earliestEndMs, latestEndMs: MAX_SIMULATED_MS, steps })
  }

  function isBehind(id: string): boolean {
    const { running, desired } = countReplicas(swarm, id, world.now)
    const isWaiting = tasksOfService(swarm, id).some(task => isLiveTask(task) && WAITING.has(task.status.state))
    return running < desired || isWaiting || swarm.leaderMemory.updates[id] !== undefined
  }
}

/** The command is not responsible for the tasks of a service if it only changes a label or the pace of later updates. */
function mayChangeTasks(swarm: Swarm, old: StoredService, service: StoredService): boolean {
  const isUpdateOpen = old.updateStatus !== null && !old.updateStatus.state.endsWith('completed')
  const select = ({ spec }: StoredService) => (isUpdateOpen ? spec : [spec.Mode, spec.EndpointSpec])
  return service.job !== null || mayBeFix(swarm, old, service) || !isSameSpec(select(old), select(service))
}

const WAITING: ReadonlySet<string> = new Set(['new', 'pending'])

/** Advances the time while the request waits for a leader. */
export function sendRequest(simulator: Simulator, machine: string, request: CopyRequest): CopyAnswer {
  const { world } = simulator
  const reply = Object.hasOwn(world.machines, machine) ? simulator.handle({ ...request, machine }) : null
  if (reply?.kind === 'answer') return reply
  for (let nextAt = nextAdvanceAt(world); reply?.kind === 'pending' && nextAt !== null; nextAt = nextAdvanceAt(world)) {
    const delivery = simulator.advance(nextAt).find(({ stream }) => stream === reply.stream)
    if (delivery?.head !== undefined) return { ...delivery.head, body: delivery.text }
  }
  return createErrorAnswer(503, 'no manager of the copy answers')
}

export const createErrorAnswer = (status: number, message: string): CopyAnswer => ({
  status,
  headers: { 'Content-Type': 'application/json' },
  body: `${JSON.stringify({ message })}\n`,
})

/** The text of an error answer. */
export const readErrorMessage = ({ body }: CopyAnswer): string =>
  asText(asObject(parseJsonOrNull(body) as { readonly message?: string }).message) || body.trim()
