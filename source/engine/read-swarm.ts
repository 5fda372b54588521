import type { Clock } from '../basics/clock.ts'
import type { ApiInfo, ApiReading } from '../swarm/api/info.ts'
import { type EngineProblem, isEngineSilent } from '../swarm/connection/engine-problem.ts'
import { EventInbox } from './changes/event-inbox.ts'
import type { Queries } from './changes/queries.ts'
import { SwarmTracker } from './changes/swarm-tracker.ts'
import { type Engine, type EngineResult, okResult, type ReadingResult } from './engine.ts'
import { createFullReader, hasLeader } from './full-reader.ts'
import type { EngineClient } from './http/client.ts'
import { requestObject } from './http/request.ts'
import { ClusterVolumeReader } from './read-cluster-volumes.ts'
import { type CallOptions, SwarmCalls } from './swarm-calls.ts'

type ReaderOptions = {
  /** Each call waits for the previous one. */
  readonly isOneByOne?: boolean
  /** Receives the events of the same engine. */
  readonly events?: EventInbox
  /** Has connections of its own, for a call beside one that hangs. */
  readonly sideClient?: EngineClient
}

/** `tracker`: of the last reading of changes. Commands that read once never need one. */
type LastReading = { readonly reading: ApiReading; readonly isFull: boolean; readonly tracker: SwarmTracker | null }

/** Creates the function that reads a swarm from a manager: in full, or only what has changed. */
export function createSwarmReader(
  client: EngineClient,
  clock: Clock,
  { isOneByOne = false, events = new EventInbox(), sideClient = client }: ReaderOptions = {},
): Engine['readSwarm'] {
  const calls = new SwarmCalls(client, clock)
  const readFull = createFullReader(calls, clock, isOneByOne)
  const volumes = new ClusterVolumeReader(client, clock)
  /** `null` before the first reading, during a reading, and after a failure. */
  let lastReading: LastReading | null = null
  let lastDurationMs = 0

  /** Returns `null` if a full reading is needed. */
  async function readChanges(
    tracker: SwarmTracker,
    intervalMs: number,
    options: CallOptions,
  ): Promise<ReadingResult | null> {
    const queries = tracker.readChanges({ intervalMs, now: calls.estimateTime(), named: events.take() })
    const ended = new AbortController()
    const silence = clock.after(Math.max(MIN_SILENCE_MS, lastDurationMs), () => {
      void confirmLeader(sideClient, { ...options, signal: ended.signal })
    })
    const onProgress = (): void => {
      silence.cancel()
      options.onProgress()
    }
    const answer = await sendQueries(calls, queries, { ...options, onProgress })
    silence.cancel()
    ended.abort('ended')
    if (!answer.ok) return options.signal.aborted || isFinal(answer.problem) ? answer : null
    return answer.value && { ...okResult(answer.value.reading), tasksAgeMs: answer.value.tasksAgeMs }
  }

  async function addVolumes(reading: ApiReading, signal: AbortSignal): Promise<ApiReading> {
    const clusterVolumes = await volumes.read(reading.services, signal)
    return clusterVolumes === null ? reading : { ...reading, clusterVolumes }
  }

  return async (signal, onProgress, scope = { kind: 'full' }, onEarlyReading) => {
    const options = { signal, onProgress: throttle(onProgress, clock) }
    const [last, startedAt] = [lastReading, clock.monotonicNow()]
    lastReading = null
    let tracker = last?.tracker ?? null
    let partial: ReadingResult | null = null
    if (scope.kind === 'changes' && last !== null) {
      if (tracker === null || last.isFull) tracker = new SwarmTracker(last.reading, tracker)
      partial = await readChanges(tracker, scope.intervalMs, options)
    }
    const result = partial ?? (await readFull(last?.reading.version ?? null, { ...options, onEarlyReading }))
    if (!result.ok) return result
    lastDurationMs = clock.monotonicNow() - startedAt
    lastReading = { reading: result.value, isFull: partial === null, tracker }
    return { ...result, value: await addVolumes(result.value, signal) }
  }
}

/** Half of the time after which a silent engine gets a ping. */
const MIN_SILENCE_MS = 1_000

/** A reading without progress looks like an election. If only the lists hang, `/info` still reports the leader. */
async function confirmLeader(client: EngineClient, { signal, onProgress }: CallOptions): Promise<void> {
  const info = await requestObject<ApiInfo>(client, { method: 'GET', path: '/info', signal })
  if (info.ok && hasLeader(info.value)) onProgress()
}

async function sendQueries<Result>(
  calls: SwarmCalls,
  queries: Queries<Result>,
  options: CallOptions,
): Promise<EngineResult<Result>> {
  let step = queries.next()
  while (step.done !== true) {
    const query = step.value
    const answer = await (query.name === 'info'
      ? readInfo(calls, options)
      : calls.readList(query.name, options, query.filters))
    if (!answer.ok) return answer
    step = queries.next(answer.value)
  }
  return okResult(step.value)
}

/** Without progress here, a slow engine would be silent for two calls in a row, and its reading would count as late. */
async function readInfo(calls: SwarmCalls, { signal, onProgress }: CallOptions): Promise<EngineResult<ApiInfo>> {
  const info = await calls.readInfo(signal)
  if (info.ok && hasLeader(info.value)) onProgress()
  return info
}

/**
 * Whether a full reading would only repeat the failure. After other failures it finds the cause in `/info`, or it
 * succeeds: the engine refuses a filter with a service that was just removed.
 */
const isFinal = (problem: EngineProblem): boolean =>
  isEngineSilent(problem) || problem.kind === 'ssh' || problem.kind === 'over-limit'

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
