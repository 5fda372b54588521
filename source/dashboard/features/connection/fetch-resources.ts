import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { ResourceRef } from '../../../swarm/api/references.ts'
import type { EngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource, resourceKey } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'

/** How often the resources on the screen are fetched. */
const REFRESH_INTERVAL_MS = 5000
/**
 * For resources that only the doctor or the flight recorder needs. They change rarely, and a replay shows when they
 * were fetched.
 */
const BACKGROUND_INTERVAL_MS = MINUTE_MS
/**
 * Without a leader, a call hangs until the engine fails it after 20 s. A request without any answer is repeated after
 * this time.
 */
const REQUEST_TIMEOUT_MS = 30_000
/** The latest resources are kept for when their screens are opened again. */
const MAX_KEPT = 20
/** Counted apart, so that a crash loop does not displace the other resources. */
const MAX_KEPT_LOG_TAILS = 8

/** Fetches needed resources that are missing or old. Each has one request at a time. `shown`: those on the screen. */
export function fetchIfDue(state: State, shown: readonly ResourceRef[] = []): Step {
  const due = neededResources(state, shown).filter(ref => state.now >= dueAt(state, ref, shown))
  return due.reduce<Step>((step, ref) => {
    const { state: next, effects } = sendFetch(step.state, ref)
    return { state: next, effects: [...step.effects, ...effects] }
  }, stay(state))
}

/** When the next resource is fetched, milliseconds since 1970. */
export function fetchDueAt(state: State, shown: readonly ResourceRef[] = []): number {
  return Math.min(...neededResources(state, shown).map(ref => dueAt(state, ref, shown)), Number.POSITIVE_INFINITY)
}

/** The resources for the screen, and those for the doctor and the flight recorder. */
function neededResources(state: State, shown: readonly ResourceRef[]): readonly ResourceRef[] {
  const background = isRecording(state) ? RECORDED_RESOURCES : DOCTOR_RESOURCES
  return [...shown, ...background.filter(ref => !shown.some(({ kind }) => kind === ref.kind))]
}

const isRecording = ({ settings }: State): boolean =>
  settings.recording !== undefined && settings.recording.stopReason === null

const DOCTOR_RESOURCES: readonly ResourceRef[] = [{ kind: 'networks' }]

const RECORDED_RESOURCES = (['swarm', 'networks', 'volumes', 'secrets', 'configs'] as const).map(
  (kind): ResourceRef => ({ kind }),
)

/** Stores the answer. Late answers are dropped. */
export function onResourceFetched(state: State, key: string, requestId: number, value: unknown): State {
  const resource = state.swarm.resources[key]
  if (resource?.requestId !== requestId) return state
  return withResource(state, { ...resource, requestId: null, value, receivedAt: state.now, problem: null })
}

export function onFetchFailed(state: State, key: string, requestId: number, problem: EngineProblem): State {
  const resource = state.swarm.resources[key]
  return resource?.requestId === requestId ? withResource(state, { ...resource, requestId: null, problem }) : state
}

function dueAt(state: State, ref: ResourceRef, shown: readonly ResourceRef[]): number {
  const { reading, polling } = state.swarm
  if (reading === null || polling.link.kind === 'failed') return Number.POSITIVE_INFINITY
  // Until its first reading, a host may belong to another swarm.
  if (reading.host !== polling.host) return Number.POSITIVE_INFINITY
  const isShown = shown.some(other => resourceKey(other) === resourceKey(ref))
  // Without a leader these calls hang. Over ssh, they would block readings.
  if (polling.link.kind !== 'live' && !isShown) return Number.POSITIVE_INFINITY
  const resource = findResource(state, ref)
  if (ref.kind === 'log-tail') return isLogTailDue(state, resource) ? state.now : Number.POSITIVE_INFINITY
  if (resource === null) return state.now
  if (resource.requestId !== null) return resource.requestedAt + REQUEST_TIMEOUT_MS
  if (!isShown) return resource.requestedAt + BACKGROUND_INTERVAL_MS
  return isValueDropped(resource) ? state.now : resource.requestedAt + REFRESH_INTERVAL_MS
}

/** The log of an ended task does not change, so only `fetchNow` repeats its request. One log is read at a time. */
function isLogTailDue({ swarm: { polling, resources } }: State, resource: Resource | null): boolean {
  const isBusy = Object.values(resources).some(other => isLogTail(other) && other.requestId !== null)
  const isWanted = resource === null || resource.requestedAt === Number.NEGATIVE_INFINITY
  return isWanted && !isBusy && polling.link.kind === 'live'
}

const isLogTail = ({ ref }: Resource): boolean => ref.kind === 'log-tail'

/** Whether the value was fetched only for the flight recorder, and dropped afterwards. */
const isValueDropped = ({ receivedAt, problem }: Resource): boolean => receivedAt === null && problem === null

/** Drops the value, but not the time of its request: otherwise it would be fetched again at once. */
export const dropResourceValue = (resource: Resource): Resource => ({ ...resource, value: null, receivedAt: null })

function sendFetch(state: State, ref: ResourceRef): Step {
  const requestId = state.swarm.polling.lastRequestId + 1
  const numbered = withSwarm(state, { polling: { ...state.swarm.polling, lastRequestId: requestId } })
  const resource = findResource(state, ref) ?? { ref, value: null, receivedAt: null, problem: null }
  return {
    state: withResource(numbered, { ...resource, requestId, requestedAt: state.now }),
    effects: [{ kind: 'fetch', requestId, host: state.swarm.polling.host, ref }],
  }
}

export function withResource(state: State, resource: Resource): State {
  const key = resourceKey(resource.ref)
  const others = Object.entries(state.swarm.resources).filter(([other]) => other !== key)
  const all = [...others, [key, resource] as const]
  const tails = all.filter(([, other]) => isLogTail(other)).slice(-MAX_KEPT_LOG_TAILS)
  const rest = all.filter(([, other]) => !isLogTail(other)).slice(-MAX_KEPT)
  return withSwarm(state, { resources: Object.fromEntries([...rest, ...tails]) })
}
