import type { Clock } from '../basics/clock.ts'
import { compareNaturally } from '../basics/text.ts'
import type { ApiInfo, ApiReading, ApiVersion } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiService } from '../swarm/api/service.ts'
import { hasManyTasks } from '../swarm/cluster/early-cluster.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import { CallQueue } from './call-queue.ts'
import type { ListName } from './changes/queries.ts'
import { type EngineResult, failedResult, okResult, type ReadingResult } from './engine.ts'
import { HangingCallDetector } from './hanging-calls.ts'
import { addNodeDetails, diagnoseSwarmState } from './http/answer-problem.ts'
import type { CallOptions, SwarmCalls } from './swarm-calls.ts'

type ReadOptions = CallOptions & { readonly onEarlyReading: ((reading: ApiReading) => void) | undefined }

/**
 * Creates the function that reads all nodes, services and tasks from a manager, or finds out why that fails.
 * `isOneByOne`: each call waits for the previous one.
 */
export function createFullReader(
  engine: SwarmCalls,
  clock: Clock,
  isOneByOne: boolean,
): (version: ApiVersion | null, options: ReadOptions) => Promise<ReadingResult> {
  const hanging = new HangingCallDetector(clock, isOneByOne)
  return async (version, options) => {
    const queue = isOneByOne ? new CallQueue(clock) : null
    const reading = await readEverything(engine, { version, hanging, queue, clock }, options)
    const hasNoLeader = !reading.ok && reading.problem.kind === 'no-leader'
    return queue !== null && hasNoLeader ? { ...reading, waitedMs: queue.failedAfterMs } : reading
  }
}

type ReaderState = {
  /** `null` if it has to be read. */
  readonly version: ApiVersion | null
  readonly clock: Clock
  readonly hanging: HangingCallDetector
  /** `null` if the calls run in parallel. */
  readonly queue: CallQueue | null
}

async function readEverything(
  engine: SwarmCalls,
  state: ReaderState,
  options: ReadOptions,
): Promise<EngineResult<ApiReading>> {
  const abortController = new AbortController()
  const signal = AbortSignal.any([options.signal, abortController.signal])
  const calls = state.hanging.startReading(() => abortController.abort())
  const send: CallQueue['send'] = (call, findProblem) => state.queue?.send(call, findProblem) ?? call()
  /** The engine answers only if the swarm has a leader. */
  const readList = async <Name extends ListName>(name: Name) => {
    const answer = await calls.observeCall(`/${name}`, onAnswer => {
      const onProgress = () => {
        onAnswer()
        options.onProgress()
      }
      return send(() => engine.readList(name, { signal, onProgress }))
    })
    if (answer.ok) calls.reportLeader()
    return answer
  }
  const readVersion = (): Promise<EngineResult<ApiVersion>> =>
    state.version === null
      ? calls.observeCall('/version', () => send(() => engine.readVersion(signal)))
      : Promise.resolve(okResult(state.version))
  // The first call of a queue includes the login. `/version` needs no leader, so the two waits stay apart.
  const firstCall = state.queue === null ? null : readVersion()
  const earlyCalls: EarlyCalls = [
    calls.observeCall('/info', async () => {
      const answer = await send(() => readInfo(engine, signal, abortController), findMissingLeader)
      if (answer.ok && hasLeader(answer.value)) {
        calls.reportLeader()
        options.onProgress()
      }
      return answer
    }),
    firstCall ?? readVersion(),
    readList('nodes'),
    readList('services'),
  ]
  if (options.onEarlyReading !== undefined) await offerEarlyReading(earlyCalls, state.clock, options.onEarlyReading)
  const tasks = await readList('tasks')
  const [info, version, nodes, services] = await Promise.all(earlyCalls)
  const hanging = calls.end()
  if (hanging !== null)
    return failedResult({ kind: 'hanging', node: info.ok ? (info.value.Name ?? '') : '', ...hanging })
  if (!info.ok) return info
  if (!version.ok) return version
  const versionProblem = checkApiVersion(version.value)
  if (versionProblem !== null) return failedResult(versionProblem)
  // Like docker, use a manager that answers all calls, even if it reports an error state.
  const isServing = nodes.ok && services.ok && tasks.ok && getClusterId(info.value) !== ''
  const infoProblem = isServing ? null : diagnoseSwarmState(info.value)
  // During a promotion, /info still describes a worker. Only the other calls report the promotion.
  const isBecomingManager = !nodes.ok && nodes.problem.kind === 'not-ready'
  if (infoProblem !== null && !isBecomingManager) return failedResult(infoProblem)
  if (!nodes.ok) return failedResult(addNodeDetails(nodes.problem, info.value))
  if (!services.ok) return failedResult(addNodeDetails(services.problem, info.value))
  if (!tasks.ok) return failedResult(addNodeDetails(tasks.problem, info.value))
  return okResult({
    info: info.value,
    version: version.value,
    nodes: nodes.value,
    services: services.value,
    tasks: tasks.value,
  })
}

type EarlyCalls = readonly [
  info: Promise<EngineResult<ApiInfo>>,
  version: Promise<EngineResult<ApiVersion>>,
  nodes: Promise<EngineResult<readonly ApiNode[]>>,
  services: Promise<EngineResult<readonly ApiService[]>>,
]

/** Resolves when the tasks can be requested. Many of them would keep the engine and the connection from the early reading. */
async function offerEarlyReading(
  calls: EarlyCalls,
  clock: Clock,
  onEarlyReading: (reading: ApiReading) => void,
): Promise<void> {
  const [, , , servicesCall] = calls
  const startedAt = clock.monotonicNow()
  const services = await servicesCall
  const isLinkSlow = clock.monotonicNow() - startedAt >= SLOW_LINK_MS
  if (!services.ok || !hasManyTasks(services.value, isLinkSlow)) return
  const [info, version, nodes] = await Promise.all(calls)
  if (!info.ok || !version.ok || !nodes.ok) return
  onEarlyReading({ info: info.value, version: version.value, nodes: nodes.value, services: services.value, tasks: [] })
}

const SLOW_LINK_MS = 2_000

const getClusterId = ({ Swarm }: ApiInfo): string => Swarm?.Cluster?.ID ?? ''

/**
 * The engine reads the cluster in `/info` from the leader. During an election it waits, and then reports an error
 * instead.
 */
export const hasLeader = (info: ApiInfo): boolean => getClusterId(info) !== '' && !info.Swarm?.Error

function findMissingLeader(info: ApiInfo): EngineProblem | null {
  const problem = getClusterId(info) === '' ? diagnoseSwarmState(info) : null
  return problem?.kind === 'no-leader' ? problem : null
}

/** Reads `/info`. If it fails, aborts the other calls: they would fail too, and each of them would start ssh again. */
async function readInfo(
  engine: SwarmCalls,
  signal: AbortSignal,
  abortController: AbortController,
): Promise<EngineResult<ApiInfo>> {
  const info = await engine.readInfo(signal)
  if (!info.ok) abortController.abort()
  return info
}

/** An engine without a version in its answer is accepted. */
function checkApiVersion({ ApiVersion: found }: ApiVersion): EngineProblem | null {
  const isOlder = typeof found === 'string' && compareNaturally(found, MIN_API_VERSION) < 0
  return isOlder ? { kind: 'api-too-old', found, needed: MIN_API_VERSION } : null
}

/** The first API version with Swarm mode. `ServiceStatus` exists since 1.41 and may be missing. */
const MIN_API_VERSION = '1.24'
