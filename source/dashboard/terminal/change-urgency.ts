import { isReadyForAnswer } from '../features/operations/answer-question.ts'
import { isPlanAwaited } from '../features/operations/plan-question.ts'
import { diagnosisOf } from '../screens/doctor/diagnosis.ts'
import { problemsOf } from '../screens/problems/problems.ts'
import type { AppEvent } from '../state/event.ts'
import { lacksTasks } from '../state/live-state.ts'
import { NODE_TOPICS } from '../state/node-requests.ts'
import type { State } from '../state/state.ts'

/**
 * How soon a change must be drawn. `answer`: the user waits for it. `news`: visible data has changed. `time`: only ages
 * and charts can have changed. `nothing`: the frame would look the same.
 */
export type Urgency = 'answer' | 'news' | 'time' | 'nothing'

/** `drawn`: the state of the last frame. `event`: the event that led to `state`. */
export function rateChange(drawn: State, state: State, event: AppEvent): Urgency {
  if (isExpectedByUser(drawn, state, event)) return 'answer'
  if (isVisible(drawn, state)) return 'news'
  return event.kind === 'ticked' || event.kind === 'reading-received' ? 'time' : 'nothing'
}

/** User input, its results, and the first data of a view. */
function isExpectedByUser(drawn: State, state: State, event: AppEvent): boolean {
  if (EXPECTED_EVENTS.has(event.kind)) return true
  switch (event.kind) {
    case 'reading-received':
      return drawn.swarm.reading === null || lacksTasks(drawn)
    case 'log-received':
      return (drawn.swarm.log?.lineCount ?? 0) === 0
    case 'fetched':
      return (drawn.swarm.resources[event.key]?.receivedAt ?? null) === null
    case 'contexts-listed':
      return (drawn.ui.contexts?.list ?? null) === null
    case 'moment-found':
      return state.past?.isPlaying !== true
    case 'ticked':
      return isReadyForAnswer(drawn) !== isReadyForAnswer(state) || isPlanAwaited(drawn) !== isPlanAwaited(state)
    default:
      return false
  }
}

const EXPECTED_EVENTS: ReadonlySet<AppEvent['kind']> = new Set([
  'key-pressed',
  'pasted',
  'clicked',
  'wheeled',
  'resized',
  'early-reading-received',
  'operation-answered',
  'operation-failed',
  'plan-received',
  'plan-failed',
  'maintenance-planned',
  'unlock-answered',
  'clock-changed',
  'clock-refused',
  'fault-injected',
  'fault-refused',
  'new-cluster-answered',
  'file-saved',
  'program-closed',
  'spec-edited',
  'references-looked-up',
  'content-read',
  'secrets-looked-up',
  'config-edited',
  'folder-listed',
  'images-listed',
  'task-reached',
  'network-checked',
  'copy-ended',
  'leave-route-found',
  'shell-ended',
  'copied',
  'background-reported',
  'charset-reported',
  'moment-not-found',
  'context-changed',
  'context-refused',
  'quit-requested',
])

/** Ignores times, which every event or reading changes, and the internal fields of polling, which no frame shows. */
function isVisible(drawn: State, state: State): boolean {
  return (
    differs(drawn, state, ['now', 'newJournalEntries', 'swarm', 'ui', 'past']) ||
    differs(drawn.swarm, state.swarm, ['polling', 'simulation', 'reading', 'trends', 'nodeRequests', 'nodeReports']) ||
    hasNewsFromNodes(drawn, state) ||
    hasOtherContent(drawn, state) ||
    differs(drawn.ui, state.ui, ['lastBellAt']) ||
    differs(drawn.swarm.polling, state.swarm.polling, HIDDEN_POLLING_FIELDS) ||
    isPingAnswered(drawn) !== isPingAnswered(state) ||
    differs(drawn.swarm.simulation, state.swarm.simulation, [
      'lastRequestId',
      'isRequesting',
      'nextRequestAt',
      'clock',
    ]) ||
    differs(drawn.past, state.past, ['realNow', 'momentShownAt', 'lastRequestId', 'live']) ||
    drawn.past?.live?.polling.link !== state.past?.live?.polling.link
  )
}

/**
 * A cluster keeps its parts while they do not change. Its snapshot has the time of the reading, and the facts from earlier
 * readings change one reading after the nodes and tasks.
 */
export function hasOtherContent(drawn: State, state: State): boolean {
  const [before, after] = [drawn.swarm.reading, state.swarm.reading]
  return (
    before?.host !== after?.host ||
    differs(before?.cluster ?? null, after?.cluster ?? null, [
      'snapshot',
      'lastNodeNames',
      'lastNetworks',
      'deletedTasks',
      'rememberedTasks',
      'lastTasksByService',
    ]) ||
    diagnosisOf(drawn) !== diagnosisOf(state) ||
    problemsOf(drawn) !== problemsOf(state)
  )
}

/** Measurements that only continue the trends get no frame of their own. */
function hasNewsFromNodes({ swarm: drawn }: State, { swarm }: State): boolean {
  const isNeeded = [drawn, swarm].some(({ nodeRequests: { needs } }) =>
    NODE_TOPICS.some(topic => needs[topic].length > 0),
  )
  return isNeeded
    ? drawn.nodeRequests !== swarm.nodeRequests || drawn.nodeReports !== swarm.nodeReports
    : drawn.nodeReports.health !== swarm.nodeReports.health
}

/** The header shows that an engine is reachable while its reading takes long. */
const isPingAnswered = ({ swarm: { polling } }: State): boolean => polling.inFlight?.ping === 'answered'

const HIDDEN_POLLING_FIELDS = [
  'lastRequestId',
  'inFlight',
  'nextReadingAt',
  'lastStartedAt',
  'needsAnotherReading',
  'fullReadingAt',
  'fullReadingMs',
  'needsFullReading',
  'outdatedRequestId',
  'consecutiveFailures',
  'maybeSlowHosts',
  'isWatching',
  'nextWatchAt',
  'probe',
  'lastProbedHost',
  'nextProbeAt',
] as const

function differs<T extends object>(one: T | null, other: T | null, except: readonly (keyof T)[]): boolean {
  if (one === null || other === null) return one !== other
  const hidden: ReadonlySet<unknown> = new Set(except)
  return (Object.keys(other) as (keyof T)[]).some(key => !hidden.has(key) && one[key] !== other[key])
}
