import { formatShortDuration } from '../../../basics/durations.ts'
import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import type { ApiReading } from '../../../swarm/api/info.ts'
import type { ResourceRef } from '../../../swarm/api/references.ts'
import type { NodeVolumes } from '../../../swarm/api/volume.ts'
import { buildCluster } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { readRecordedVolumes, withNodeVolumes } from '../../../swarm/cluster/data/node-volumes.ts'
import { readSnapshot } from '../../../swarm/snapshot/snapshot.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { toDisplayTime } from '../../state/display-clock.ts'
import { type Step, stay } from '../../state/effect.ts'
import { NO_RECOVERY } from '../../state/initial-state.ts'
import { describeEntry } from '../../state/journal-text.ts'
import { keyHint } from '../../state/key-hints.ts'
import { NO_MAINTENANCE } from '../../state/maintenance.ts'
import { NO_NODE_REQUESTS } from '../../state/node-requests.ts'
import type { PastMoment, PastOutline, PastPeriod, Reading, Resource, SeekTarget } from '../../state/observations.ts'
import { NO_OPERATIONS } from '../../state/operations.ts'
import type { View } from '../../state/screen.ts'
import type { PastState, PendingSeek, ReplayStart, SeekRequest, State, SwarmState } from '../../state/state.ts'
import { recallTask, type TaskHistory } from '../../state/task-history.ts'
import { returnToNow } from './present.ts'

/** Starts to look at the past. The live state is still updated in the background. */
export function lookBack(state: State): State {
  const { swarm: live } = state
  return {
    ...state,
    swarm: { ...live, ...NO_ACTIVITY, recovery: recoveryInPast(state) },
    past: { ...INITIAL_PAST, live, ...initialClock(state) },
  }
}

/** Starts the replay of a recording, which has no live state. */
export function beginReplay(state: State, start: ReplayStart = AT_BEGINNING): State {
  return { ...state, past: { ...INITIAL_PAST, live: null, start, ...initialClock(state) } }
}

const AT_BEGINNING: ReplayStart = { at: null, hasUnreadPast: false }

export const findStartTarget = ({ at }: ReplayStart): SeekTarget =>
  at === null ? { kind: 'first' } : { kind: 'time', at }

const INITIAL_PAST = {
  start: AT_BEGINNING,
  moment: null,
  outline: null,
  isPlaying: false,
  speed: 1,
  pendingSeek: null,
  queuedSeeks: [],
  searchText: '',
  foundEntry: null,
} as const

/** Request IDs start at the time: late answers from an earlier look at the past are then recognised and dropped. */
const initialClock = ({ now }: State) => ({ realNow: now, momentShownAt: now, lastRequestId: now })

/** In the past, no operation can be started or followed. */
const NO_ACTIVITY = {
  operations: NO_OPERATIONS,
  maintenance: NO_MAINTENANCE,
  nodeRequests: NO_NODE_REQUESTS,
  networkCheck: null,
  networkFaults: [],
  whatIf: null,
  simulation: null,
  log: null,
} as const satisfies Partial<SwarmState>

const recoveryInPast = ({ swarm }: State) => ({ ...NO_RECOVERY, isCardClosed: swarm.recovery.isCardClosed })

/**
 * Requests a moment. If the target depends on the current moment, the request waits for the pending one. Otherwise it
 * replaces the pending one.
 */
export function seek(state: State, target: SeekTarget, isNewSearch = false): Step {
  const { past } = state
  if (past === null) return stay(state)
  const { pendingSeek, queuedSeeks } = past
  if (pendingSeek !== null && 'from' in target) {
    return stay(withPast(state, { queuedSeeks: [...queuedSeeks, { target, isNewSearch }].slice(0, MAX_QUEUED) }))
  }
  return sendSeek(withPast(state, { queuedSeeks: [] }), { target, isNewSearch })
}

/** Seeking must end soon after a held key is released. */
const MAX_QUEUED = 20

function sendSeek(state: State, { target, isNewSearch }: SeekRequest): Step {
  const { past } = state
  if (past === null) return stay(state)
  const requestId = past.lastRequestId + 1
  return {
    state: withPast(state, {
      lastRequestId: requestId,
      pendingSeek: { requestId, target, isNewSearch },
      momentShownAt: past.realNow,
    }),
    effects: [{ kind: 'seek', requestId, target }],
  }
}

/** Shows the moment. Late answers are dropped. */
export function onMomentFound(state: State, requestId: number, moment: PastMoment, outline: PastOutline): Step {
  const { past } = state
  if (past?.pendingSeek?.requestId !== requestId) return stay(state)
  const at = cursorTime(past.pendingSeek, moment, outline)
  const shown = showMoment(state, moment, at)
  const foundEntry = findMatchingEntry(past.pendingSeek, moment)
  const next = withPast(isEventSeek(past.pendingSeek) ? clearEventSelections(shown) : shown, {
    moment,
    outline,
    pendingSeek: null,
    foundEntry,
  })
  const isReplayStart = past.live === null && past.moment === null && next.ui.navigation.notice === null
  return seekNext(warnIfUnrecorded(isReplayStart ? showPlaybackKeys(next) : notifyIfOutside(next, past), outline))
}

/** The screen can only show the last data before a time that was not recorded. */
function warnIfUnrecorded(state: State, outline: PastOutline): State {
  const gap = findUnrecordedPeriod(outline, state.now)
  if (gap === undefined) return state
  const age = formatShortDuration(state.now - gap.from)
  return notify(state, 'warning', `Nothing was recorded at this time: the data is ${age} older`)
}

export const findUnrecordedPeriod = ({ periods }: PastOutline, at: number): PastPeriod | undefined =>
  periods.find(({ kind, from, to }) => kind === 'unseen' && from < at && at < to)

/** The entered time can only be checked after the first answer, which shows how far the history goes back. */
function notifyIfOutside(state: State, { outline: knownOutline, pendingSeek, start }: PastState): State {
  if (pendingSeek?.target.kind === 'first' && start.hasUnreadPast)
    return notify(state, 'info', mentionUnreadPast(state, 'The replay begins here'))
  if (knownOutline !== null || pendingSeek?.target.kind !== 'time') return state
  const text = explainOutside(state, pendingSeek.target.at)
  return text === null ? state : notify(state, 'info', text)
}

/** For a message about the time before the beginning. */
const mentionUnreadPast = ({ past }: State, text: string): string =>
  past?.start.hasUnreadPast ? `${text}. To open more, use an earlier --from` : text

/**
 * The newest entry whose text contains the search text. If the moment was found by a name that is not part of the text,
 * this is an older entry.
 */
function findMatchingEntry({ target }: PendingSeek, { journal }: PastMoment): number | null {
  if (target.kind !== 'find') return null
  const text = target.text.toLowerCase()
  return journal.findLast(entry => describeEntry(entry).text.toLowerCase().includes(text))?.number ?? null
}

function seekNext(state: State): Step {
  const [next, ...queuedSeeks] = state.past?.queuedSeeks ?? []
  if (next === undefined) return stay(state)
  const { target, isNewSearch } = next
  return sendSeek(withPast(state, { queuedSeeks }), {
    target: 'from' in target ? { ...target, from: state.now } : target,
    isNewSearch,
  })
}

/** If the first request after the present fails, the user returns to the present. */
export function onMomentNotFound(state: State, requestId: number, text: string): Step {
  const { past } = state
  if (past?.pendingSeek?.requestId !== requestId) return stay(state)
  const { target, isNewSearch } = past.pendingSeek
  const stopped = withPast(state, { pendingSeek: null, queuedSeeks: [], isPlaying: false })
  if (isNewSearch && target.kind === 'find') return continueSearch(stopped, target, text)
  const isBackwards = 'direction' in target && target.direction === -1
  return stay(notifyNotFound(stopped, isBackwards ? mentionUnreadPast(state, text) : text))
}

/** A new search covers the time after the moment, then the time before it, then the moment itself. */
function continueSearch(state: State, target: SeekTarget & { readonly kind: 'find' }, text: string): Step {
  const { now } = state
  if (target.from !== now) {
    return stay(notifyNotFound(state, mentionUnreadPast(state, `No event contains "${target.text}"`)))
  }
  if (target.direction === 1) {
    return seek(notify(state, 'info', `${text}. This is the last one before.`), { ...target, direction: -1 }, true)
  }
  const notified = notify(state, 'info', `This is the only event that contains "${target.text}"`)
  return seek(notified, { ...target, from: now - 1, direction: 1 }, true)
}

function notifyNotFound(state: State, text: string): State {
  return notify(state.past?.moment === null ? returnToNow(state) : state, 'info', text)
}

/** A time between two readings shows the earlier reading, but the requested time. */
function cursorTime({ target }: PendingSeek, moment: PastMoment, { from, to }: PastOutline): number {
  return target.kind === 'time' ? Math.min(Math.max(target.at, from), Math.max(to, moment.at)) : moment.at
}

const isEventSeek = ({ target: { kind } }: PendingSeek): boolean => kind === 'event' || kind === 'find'

/** The events screen then selects the event that was found, also when it is opened again later. */
function clearEventSelections(state: State): State {
  const { stack, savedViews } = state.ui.navigation
  return withNavigation(state, {
    stack: stack.map(clearEventSelection),
    savedViews: Object.fromEntries(Object.entries(savedViews).map(([key, view]) => [key, clearEventSelection(view)])),
  })
}

function clearEventSelection(view: View): View {
  const { events: _, ...selection } = view.selection
  return { ...view, selection }
}

function showPlaybackKeys(state: State): State {
  const keys = [
    keyHint(state, 'pause-time', key => `${key} play`),
    keyHint(state, 'next-event', key => `${key} next event`),
    keyHint(state, 'filter', key => `${key} find`),
    ':at go to a time',
  ]
  const place = state.past?.start.at === null ? ' at the beginning' : ''
  return notify(state, 'info', `Paused${place}   ${keys.filter(Boolean).join('  ')}`)
}

/** Replaces everything observed with the data of the moment. The user's views stay as they are. */
export function showMoment(state: State, moment: PastMoment, at: number): State {
  const { link, statusTimes, journal, taskHistory, trends, nodeReports } = moment
  const reading = restoreReading(state, moment)
  const hosts = reading === null ? state.settings.hosts : replayHosts(state, moment.reading?.host ?? '')
  const hasNoLeader = link.kind === 'no-leader'
  return {
    ...state,
    now: at,
    settings: hosts === state.settings.hosts ? state.settings : { ...state.settings, hosts },
    swarm: {
      ...state.swarm,
      ...NO_ACTIVITY,
      recovery: hasNoLeader ? recoveryInPast(state) : NO_RECOVERY,
      polling: {
        ...state.swarm.polling,
        host: reading?.host ?? 0,
        nodeIdsByHost: reading === null ? {} : { [reading.host]: reading.cluster.snapshot.self.nodeId },
        inFlight: null,
        probe: null,
        failedHost: null,
        link,
        leaderless: null,
        lockedHosts: {},
        hostConditions: {},
        droppedManagers: {},
      },
      reading,
      statusTimes,
      journal,
      taskHistory,
      trends,
      nodeReports,
      resources: restoreResources(moment.resources),
    },
  }
}

/** A replay knows only the host of the reading. */
function replayHosts({ past, settings }: State, host: string): readonly string[] {
  if (past?.live !== null || settings.hosts[0] === host) return settings.hosts
  return [host]
}

export function withPast(state: State, change: Partial<PastState>): State {
  return state.past === null ? state : { ...state, past: { ...state.past, ...change } }
}

/** The last reading before or at the moment; `null` before the first. */
function restoreReading(state: State, { reading, taskHistory, resources }: PastMoment): Reading | null {
  if (reading === null) return null
  const { api, receivedAt, roundTripMs, host, pace } = reading
  const liveVolumes = state.past?.live?.reading?.cluster.snapshot.nodeVolumes
  const cluster = addVolumes(buildMomentCluster(api, taskHistory, state), liveVolumes, resources.volumes?.value)
  const { takenAt } = cluster.snapshot
  return {
    cluster,
    receivedAt,
    roundTripMs,
    clockOffsetMs: takenAt === 0 ? 0 : receivedAt - takenAt,
    host: Math.max(0, state.settings.hosts.indexOf(host)),
    pace,
  }
}

/** A live dashboard has the answers of all engines that it has asked. A recording has that of its connected engine. */
const addVolumes = memoizeLast(
  (cluster: Cluster, live: NodeVolumes | undefined, recorded: unknown): Cluster =>
    withNodeVolumes(cluster, live ?? readRecordedVolumes(cluster.snapshot.self.nodeId, recorded)),
)

function buildMomentCluster(api: ApiReading, history: TaskHistory, state: State): Cluster {
  const { zoneLabel, sharedPaths = [] } = state.ui.preferences
  const previous = state.swarm.reading?.cluster ?? null
  const { restartedTaskIds = [] } = (state.past?.live ?? state.swarm).operations
  const cache = clusterCacheOf(api, zoneLabel)
  cache.cluster ??= buildCluster(
    readSnapshot({ ...api, sharedPaths, restartedTaskIds }, previous?.snapshot, task => recallTask(history, task)),
    {
      zoneLabel,
      previous,
      lastNodeNames: history.nodeNames,
      deletedTasks: history.services,
      rememberedTasks: history.remembered,
    },
  )
  return cache.cluster
}

/** Most moments lie between the same two readings. `previous` is no key, because it does not affect the result. */
const clusterCacheOf = memoizeLast((_api: ApiReading, _zoneLabel: string): { cluster?: Cluster } => ({}))

/** The resources that were known at the moment, without requests in flight. */
const restoreResources = memoize((resources: PastMoment['resources']): State['swarm']['resources'] =>
  Object.fromEntries(
    Object.entries(resources).map(([key, { value, receivedAt }]): [string, Resource] => [
      key,
      { ref: parseResourceKey(key), requestId: null, requestedAt: receivedAt, value, receivedAt, problem: null },
    ]),
  ),
)

/** The inverse of `resourceKey`. */
function parseResourceKey(key: string): ResourceRef {
  const [kind = '', id] = key.split(/\/(.*)/s)
  return (id === undefined ? { kind } : { kind, id }) as ResourceRef
}

/**
 * Says that a time is outside the recorded period; `null` inside, or while that is unknown. The bar shows whole seconds,
 * so the start and the end as displayed count as inside.
 */
export function explainOutside(state: State, at: number): string | null {
  if (state.past?.outline == null) return null
  const { from, to, clock } = state.past.outline
  const shown = toDisplayTime(clock, at)
  if (at < from && shown < floorToSecond(toDisplayTime(clock, from)))
    return mentionUnreadPast(state, 'That is before the beginning')
  return at > to && shown > toDisplayTime(clock, to) ? 'That is after the end' : null
}

const floorToSecond = (ms: number): number => Math.floor(ms / SECOND_MS) * SECOND_MS
