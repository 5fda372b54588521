import { NO_INVENTORY } from '../../swarm/cluster/data/inventory.ts'
import { NO_CONTAINER_ENDS } from '../../swarm/snapshot/container-end.ts'
import { PLAIN_TERMINAL } from '../../text/theme/terminal.ts'
import { NO_MAINTENANCE } from './maintenance.ts'
import { NO_NODE_REPORTS } from './node-reports.ts'
import { NO_NODE_REQUESTS } from './node-requests.ts'
import { NO_OPERATIONS } from './operations.ts'
import { OVERVIEW, screenKey, type View } from './screen.ts'
import type { Preferences, RecoveryState, Settings, SimulationState, State } from './state.ts'
import { NO_TASK_HISTORY } from './task-history.ts'

/** The state at the start, with the first reading due at once. `now`: milliseconds since 1970. */
export function createInitialState(options: {
  readonly settings: Settings
  readonly preferences?: Preferences
  /** Opened above the overview. */
  readonly view?: View | null
  readonly now: number
  readonly columns: number
  readonly rows: number
}): State {
  const { settings, now, columns, rows, preferences = DEFAULT_PREFERENCES, view = null } = options
  return {
    now,
    past: null,
    ui: {
      size: { columns, rows },
      terminal: PLAIN_TERMINAL,
      navigation: {
        stack: view === null ? [OVERVIEW] : [OVERVIEW, view],
        previousStack: view === null ? null : [OVERVIEW],
        savedViews: view === null ? {} : { [screenKey(OVERVIEW.screen)]: OVERVIEW },
        isHelpOpen: false,
        helpPage: 'menu',
        helpSelection: null,
        helpSearch: '',
        prompt: null,
        commandHistory: [],
        serviceDraft: null,
        editDrafts: [],
        configDrafts: {},
        notice: null,
        lastSeenEntry: 0,
        noticeShownAt: now,
        revealedScreen: null,
        copiedName: null,
      },
      contexts: null,
      contextChange: null,
      nodeCall: null,
      preferences,
      stacksWithLogin: [],
      lastBellAt: 0,
      isProgramReplaced: false,
      isQuitting: false,
    },
    settings,
    swarm: {
      polling: {
        host: 0,
        lastRequestId: 0,
        inFlight: null,
        nextReadingAt: now,
        lastStartedAt: now,
        fullReadingAt: 0,
        outdatedRequestId: null,
        fullReadingMs: 0,
        needsFullReading: false,
        needsAnotherReading: false,
        link: { kind: 'connecting', since: now },
        leaderless: null,
        pause: null,
        consecutiveFailures: 0,
        maybeSlowHosts: [],
        isWatching: false,
        nextWatchAt: now,
        probe: null,
        lastProbedHost: 0,
        nextProbeAt: now,
        failedHost: null,
        nodeIdsByHost: {},
        lockedHosts: {},
        hostProblems: {},
        hostConditions: {},
        hasSeenLock: false,
        leaderlessHosts: [],
        droppedManagers: {},
        knownManagers: '',
      },
      reading: null,
      statusTimes: { leader: null, nodes: {} },
      journal: [],
      recovery: NO_RECOVERY,
      operations: NO_OPERATIONS,
      maintenance: NO_MAINTENANCE,
      simulation: initialSimulation(settings, now),
      resources: {},
      taskHistory: NO_TASK_HISTORY,
      trends: [],
      nodeReports: NO_NODE_REPORTS,
      inventory: NO_INVENTORY,
      earlierDeploys: [],
      containerEnds: NO_CONTAINER_ENDS,
      nodeRequests: NO_NODE_REQUESTS,
      networkCheck: null,
      networkFaults: [],
      whatIf: null,
      log: null,
      inspectBaseline: null,
    },
    newJournalEntries: [],
  }
}

export const DEFAULT_PREFERENCES: Preferences = {
  timeZone: 'local',
  zoneLabel: '',
  columns: {},
  hasBell: false,
  hasMouse: false,
  theme: 'safe',
  windowMs: 'latest',
  isMeasuring: null,
}

/** If this program started the simulation, its control socket can be used before the first reading. */
function initialSimulation({ source, controlSockets }: Settings, now: number): SimulationState | null {
  const control = controlSockets?.[0] ?? null
  return source.kind === 'simulator' && control !== null ? createSimulationState(control, now) : null
}

/** A simulation that has not been asked for its status yet. */
export function createSimulationState(controlSocket: string, now: number): SimulationState {
  return {
    controlSocket,
    status: null,
    clock: [],
    lastRequestId: 0,
    lastAnsweredId: 0,
    isRequesting: false,
    nextRequestAt: now,
  }
}

export const NO_RECOVERY: RecoveryState = {
  forcingOn: null,
  forcedCluster: null,
  selectedLine: null,
  isCardClosed: false,
  isCardRequested: false,
  hasDetails: false,
}
