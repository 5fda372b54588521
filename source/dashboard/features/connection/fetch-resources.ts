import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { LogTailRef, ResourceRef } from '../../../swarm/api/references.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import type { EngineProblem } from '../../../swarm/connection/engine-problem.ts'
import type { KnownValues } from '../../../swarm/masking/mask-variables.ts'
import { asObject } from '../../../swarm/snapshot/read-field.ts'
import { listSpecValues } from '../../../swarm/snapshot/spec-values.ts'
import { withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource, isLogTail, type LogTailResource, resourceKey, tailOf } from '../../state/resource.ts'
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
/** Counted for each service, so that a crash loop displaces neither other resources nor the logs of other services. */
const MAX_KEPT_LOG_TAILS = 5
const MAX_SERVICES_WITH_LOG_TAILS = 40

/** Fetches needed resources that are missing or old. Each has one request at a time. `shown`: those on the screen. */
export function fetchIfDue(state: State, shown: readonly ResourceRef[] = []): Step {
  return neededResources(state, shown).reduce<Step>((step, ref) => {
    if (state.now < dueAt(step.state, ref, shown)) return step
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

/** Stores only the answers that the doctor needs. The recorder takes the others from the event, and one has the join tokens. */
export function onResourceFetchedWithoutScreen(state: State, key: string, requestId: number, value: unknown): State {
  const isNeeded = DOCTOR_RESOURCES.some(ref => resourceKey(ref) === key)
  return onResourceFetched(state, key, requestId, isNeeded ? value : null)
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
  if (ref.kind === 'log-tail') return logTailDueAt(state, ref, resource)
  if (resource === null) return state.now
  if (resource.requestId !== null) return resource.requestedAt + REQUEST_TIMEOUT_MS
  if (!isShown) return resource.requestedAt + BACKGROUND_INTERVAL_MS
  return isValueDropped(resource) ? state.now : resource.requestedAt + REFRESH_INTERVAL_MS
}

/** The log of an ended task does not change, so only `fetchNow` repeats its request. A service has one request at a time. */
function logTailDueAt(
  { swarm: { polling, resources }, now }: State,
  ref: LogTailRef,
  resource: Resource | null,
): number {
  const isBusy = Object.values(resources).some(
    other => isLogTail(other) && other.ref.serviceId === ref.serviceId && other.requestId !== null,
  )
  if (isBusy || polling.link.kind !== 'live') return Number.POSITIVE_INFINITY
  if (resource === null || resource.requestedAt === Number.NEGATIVE_INFINITY) return now
  return ref.end === null ? resource.requestedAt + REFRESH_INTERVAL_MS : Number.POSITIVE_INFINITY
}

/** Whether the value was fetched only for the flight recorder, and dropped afterwards. */
const isValueDropped = ({ receivedAt, problem }: Resource): boolean => receivedAt === null && problem === null

/** Drops the value, but not the time of its request: otherwise it would be fetched again at once. */
export const dropResourceValue = (resource: Resource): Resource => ({ ...resource, value: null, receivedAt: null })

function sendFetch(state: State, ref: ResourceRef): Step {
  const requestId = state.swarm.polling.lastRequestId + 1
  const numbered = withSwarm(state, { polling: { ...state.swarm.polling, lastRequestId: requestId } })
  const resource = findResource(state, ref) ?? { ref, value: null, receivedAt: null, problem: null }
  const known = ref.kind === 'log-tail' && { known: listServiceValues(state, ref.serviceId) }
  return {
    state: withResource(numbered, { ...resource, requestId, requestedAt: state.now }),
    effects: [{ kind: 'fetch', requestId, host: state.swarm.polling.host, ref, ...known }],
  }
}

/** After an automatic rollback, only the failed tasks still have the variables of their version. */
function listServiceValues({ swarm: { reading } }: State, serviceId: string): KnownValues {
  const { present, previous } = reading?.cluster.serviceById.get(serviceId)?.service.specs ?? {}
  const templates = new Set(reading?.cluster.tasksByService.get(serviceId)?.map(({ template }) => template))
  const ofTasks = Array.from(templates, ({ spec }) => ({ TaskTemplate: spec }))
  return listSpecValues([...[present, previous].map(spec => asObject(spec as ApiServiceSpec)), ...ofTasks])
}

export function withResource(state: State, resource: Resource): State {
  const key = resourceKey(resource.ref)
  const all = [...Object.values(state.swarm.resources).filter(({ ref }) => resourceKey(ref) !== key), resource]
  const kept = [...all.filter(other => !isLogTail(other)).slice(-MAX_KEPT), ...keepLogTails(all.filter(isLogTail))]
  return withSwarm(state, { resources: Object.fromEntries(kept.map(one => [resourceKey(one.ref), one])) })
}

/** The last log with lines stays, however many later requests fail. */
const keepLogTails = (tails: readonly LogTailResource[]): readonly Resource[] =>
  [...Map.groupBy(tails, ({ ref }) => ref.serviceId).values()].slice(-MAX_SERVICES_WITH_LOG_TAILS).flatMap(own => {
    const lastRead = own.findLast(tail => tailOf(tail).lines.length > 0)
    return own.filter((tail, index) => index >= own.length - MAX_KEPT_LOG_TAILS || tail === lastRead)
  })
