import type { Clock } from '../basics/clock.ts'
import { compareNaturally } from '../basics/text.ts'
import type { ApiInfo, ApiReading, ApiVersion } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiService } from '../swarm/api/service.ts'
import { hasManyTasks } from '../swarm/cluster/early-cluster.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import { addNodeDetails, diagnoseSwarmState } from './answer-problem.ts'
import { CallQueue } from './call-queue.ts'
import type { EngineClient } from './client.ts'
import { type Engine, type EngineResult, failedResult, okResult } from './engine.ts'
import { HangingCallDetector } from './hanging-calls.ts'
import { ListParser } from './list-parser.ts'
import { ClusterVolumeReader } from './read-cluster-volumes.ts'
import { TaskReader } from './read-tasks.ts'
import { requestList, requestObject } from './request.ts'

/**
 * Creates the function that reads the whole swarm from a manager. It reads `/version` once, and again after a failure.
 * Objects that have not changed since the last reading are reused. `isOneByOne`: each call waits for the previous one.
 */
export function createSwarmReader(
  client: EngineClient,
  clock: Clock,
  { isOneByOne = false } = {},
): Engine['readSwarm'] {
  let state: ReaderState = {
    version: null,
    clusterId: null,
    nodes: new ListParser(),
    services: new ListParser(),
    tasks: new TaskReader(client),
    clusterVolumes: new ClusterVolumeReader(client, clock),
    hanging: new HangingCallDetector(clock, isOneByOne),
  }
  return async (signal, onProgress, serviceIds = null, onEarlyReading) => {
    const queue = isOneByOne ? new CallQueue(clock) : null
    const reading = await readSwarm(client, state, {
      signal,
      queue,
      onProgress: throttle(onProgress, clock),
      serviceIds,
      onEarlyReading,
      clock,
    })
    state = {
      ...state,
      version: reading.ok ? reading.value.version : null,
      clusterId: reading.ok ? getClusterId(reading.value.info) : state.clusterId,
    }
    const hasNoLeader = !reading.ok && reading.problem.kind === 'no-leader'
    return queue !== null && hasNoLeader ? { ...reading, waitedMs: queue.failedAfterMs } : reading
  }
}

type ReaderState = {
  readonly version: ApiVersion | null
  /** The ID of the cluster in the last reading, or `null` before the first one. */
  readonly clusterId: string | null
  readonly nodes: ListParser<ApiNode>
  readonly services: ListParser<ApiService>
  readonly tasks: TaskReader
  readonly clusterVolumes: ClusterVolumeReader
  readonly hanging: HangingCallDetector
}

type ReadOptions = {
  readonly signal: AbortSignal
  /** `null` if the calls run in parallel. */
  readonly queue: CallQueue | null
  readonly onProgress: () => void
  readonly serviceIds: readonly string[] | null
  readonly onEarlyReading: ((reading: ApiReading) => void) | undefined
  readonly clock: Clock
}

async function readSwarm(
  client: EngineClient,
  state: ReaderState,
  options: ReadOptions,
): Promise<EngineResult<ApiReading>> {
  const abortController = new AbortController()
  const signal = AbortSignal.any([options.signal, abortController.signal])
  const calls = state.hanging.startReading(() => abortController.abort())
  const get = { method: 'GET', signal, clock: options.clock } as const
  const send: CallQueue['send'] = (call, findProblem) => options.queue?.send(call, findProblem) ?? call()
  /** Makes a call that the engine answers only if the swarm has a leader. */
  const callLeader = async <T>(path: string, call: (onProgress: () => void) => Promise<EngineResult<T>>) => {
    const answer = await calls.observeCall(path, onAnswer =>
      send(() =>
        call(() => {
          onAnswer()
          options.onProgress()
        }),
      ),
    )
    if (answer.ok) calls.reportLeader()
    return answer
  }
  const readVersion = (): Promise<EngineResult<ApiVersion>> =>
    state.version === null
      ? calls.observeCall('/version', () => send(() => requestObject<ApiVersion>(client, { ...get, path: '/version' })))
      : Promise.resolve(okResult(state.version))
  // The first call of a queue includes the login. `/version` needs no leader, so the two waits stay apart.
  const firstCall = options.queue === null ? null : readVersion()
  const earlyCalls: EarlyCalls = [
    calls.observeCall('/info', async () => {
      const answer = await send(() => readInfo(client, signal, abortController), findMissingLeader)
      if (answer.ok && hasLeader(answer.value)) {
        calls.reportLeader()
        options.onProgress()
      }
      return answer
    }),
    firstCall ?? readVersion(),
    callLeader('/nodes', onProgress => requestList(client, { ...get, onProgress, path: '/nodes' }, state.nodes)),
    callLeader('/services', onProgress =>
      requestList(client, { ...get, onProgress, path: '/services', query: { status: true } }, state.services),
    ),
  ]
  if (options.onEarlyReading !== undefined) await offerEarlyReading(earlyCalls, options.clock, options.onEarlyReading)
  const someTasks = await callLeader('/tasks', onProgress =>
    state.tasks.read(options.serviceIds, { ...get, onProgress }),
  )
  const [info, version, nodes, services] = await Promise.all(earlyCalls)
  const hanging = calls.end()
  if (hanging !== null)
    return failedResult({ kind: 'hanging', node: info.ok ? (info.value.Name ?? '') : '', ...hanging })
  if (!info.ok) return info
  if (!version.ok) return version
  const versionProblem = checkApiVersion(version.value)
  if (versionProblem !== null) return failedResult(versionProblem)
  // Like docker, use a manager that answers all calls, even if it reports an error state.
  const isServing = nodes.ok && services.ok && someTasks.ok && getClusterId(info.value) !== ''
  const infoProblem = isServing ? null : diagnoseSwarmState(info.value)
  // During a promotion, /info still describes a worker. Only the other calls report the promotion.
  const isBecomingManager = !nodes.ok && nodes.problem.kind === 'not-ready'
  if (infoProblem !== null && !isBecomingManager) return failedResult(infoProblem)
  if (!nodes.ok) return failedResult(addNodeDetails(nodes.problem, info.value))
  if (!services.ok) return failedResult(addNodeDetails(services.problem, info.value))
  // The engine may have joined another swarm since the last reading. Then all tasks are needed.
  const isOtherSwarm = options.serviceIds !== null && getClusterId(info.value) !== state.clusterId
  const tasks = isOtherSwarm ? await state.tasks.read(null, { ...get, onProgress: options.onProgress }) : someTasks
  if (!tasks.ok) return failedResult(addNodeDetails(tasks.problem, info.value))
  const clusterVolumes = await state.clusterVolumes.read(services.value, signal)
  return okResult({
    info: addSystemTime(info.value, options.clock),
    version: version.value,
    nodes: nodes.value,
    services: services.value,
    tasks: tasks.value,
    ...(clusterVolumes !== null && { clusterVolumes }),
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
  const services = await servicesCall
  if (!services.ok || !hasManyTasks(services.value)) return
  const [info, version, nodes] = await Promise.all(calls)
  if (!info.ok || !version.ok || !nodes.ok) return
  const parts = { version: version.value, nodes: nodes.value, services: services.value }
  onEarlyReading({ info: addSystemTime(info.value, clock), ...parts, tasks: [] })
}

/** Adds the local time if a proxy has removed the engine's time, from which all ages are calculated. */
const addSystemTime = (info: ApiInfo, clock: Clock): ApiInfo =>
  info.SystemTime ? info : { ...info, SystemTime: new Date(clock.now()).toISOString() }

const getClusterId = ({ Swarm }: ApiInfo): string => Swarm?.Cluster?.ID ?? ''

/**
 * The engine reads the cluster in `/info` from the leader. During an election it waits, and then reports an error
 * instead.
 */
const hasLeader = (info: ApiInfo): boolean => getClusterId(info) !== '' && !info.Swarm?.Error

function findMissingLeader(info: ApiInfo): EngineProblem | null {
  const problem = getClusterId(info) === '' ? diagnoseSwarmState(info) : null
  return problem?.kind === 'no-leader' ? problem : null
}

/** Reads `/info`. If it fails, aborts the other calls: they would fail too, and each of them would start ssh again. */
async function readInfo(
  client: EngineClient,
  signal: AbortSignal,
  abortController: AbortController,
): Promise<EngineResult<ApiInfo>> {
  const info = await requestObject<ApiInfo>(client, { method: 'GET', path: '/info', signal })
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

/** Limits the number of progress events. A large answer arrives in thousands of pieces. */
function throttle(action: () => void, clock: Clock): () => void {
  let last = Number.NEGATIVE_INFINITY
  return () => {
    const now = clock.monotonicNow()
    if (now - last < PROGRESS_INTERVAL_MS) return
    last = now
    action()
  }
}

const PROGRESS_INTERVAL_MS = 250
