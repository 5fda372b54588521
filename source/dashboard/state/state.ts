import type { WorkSettings } from '../../operations/maintenance/node-work.ts'
import type { ValueRequest } from '../../operations/values/value-request.ts'
import type { RecordedEntry } from '../../recording/entry.ts'
import type { ResourceRef } from '../../swarm/api/references.ts'
import type { ApiSimulation } from '../../swarm/api/simulation.ts'
import type { ForcedCluster } from '../../swarm/cluster/managers/recovery.ts'
import type { ConnectionSettings } from '../../swarm/connection/connection-settings.ts'
import type { ListedContext } from '../../swarm/connection/docker-context.ts'
import type { KnownFault } from '../../swarm/network/known-faults.ts'
import type { SecretContent } from '../../swarm/rules/secret-rules.ts'
import type { ContainerEnds } from '../../swarm/snapshot/container-end.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Terminal } from '../../text/theme/terminal.ts'
import type { ThemeName } from '../../text/theme/themes.ts'
import type { DisplayClock } from './display-clock.ts'
import type { EditDraft, FormValues, OpenForm } from './form.ts'
import type { DatedInventory } from './inventory.ts'
import type { KeyBinding } from './key-bindings.ts'
import type { OpenLog } from './log.ts'
import type { MaintenanceState } from './maintenance.ts'
import type { NetworkCheck } from './network-check.ts'
import type { NodeCall, NodeRequests } from './node-requests.ts'
import type {
  JournalEntry,
  NodeReports,
  PastMoment,
  PastOutline,
  Reading,
  Resource,
  SeekTarget,
  StatusTimes,
  TrendSample,
} from './observations.ts'
import type { OperationsState } from './operations.ts'
import type { Polling } from './polling.ts'
import type { View } from './screen.ts'
import type { TaskHistory } from './task-history.ts'
import type { TerminalSize } from './terminal-size.ts'
import type { WhatIf } from './what-if.ts'

/** Everything that a frame is drawn from: equal states draw equal frames. Times are milliseconds since 1970. */
export type State = {
  /** This machine's clock, updated by events only. While the user looks at the past, the time of the shown moment. */
  readonly now: number
  /** `null` while the user looks at the present. */
  readonly past: PastState | null
  readonly swarm: SwarmState
  readonly ui: UiState
  readonly settings: Settings
  /** The entries that the last event added to the journal, before similar ones were merged. */
  readonly newJournalEntries: readonly RecordedEntry[]
}

/** The swarm as it is known at `State.now`. Looking at another moment replaces all of it. */
export type SwarmState = {
  readonly polling: Polling
  /** The last successful reading. It stays, marked as old, while later readings fail. */
  readonly reading: Reading | null
  readonly statusTimes: StatusTimes
  /** Oldest first, limited in number. */
  readonly journal: readonly JournalEntry[]
  readonly operations: OperationsState
  readonly maintenance: MaintenanceState
  readonly recovery: RecoveryState
  /** The simulation that the engines belong to. `null` for a real swarm, or if its control socket is unknown. */
  readonly simulation: SimulationState | null
  /** Objects that screens need in addition to the reading, by `resourceKey`. */
  readonly resources: Readonly<Record<string, Resource>>
  /** Tasks that Swarm has deleted, and earlier states of the tasks that it still lists. */
  readonly taskHistory: TaskHistory
  /** Services as they were after a deploy that a scale or a force update has followed, oldest first. Swarm keeps only the last change. */
  readonly earlierDeploys: readonly Service[]
  readonly trends: readonly TrendSample[]
  readonly nodeReports: NodeReports
  readonly nodeRequests: NodeRequests
  readonly inventory: DatedInventory
  readonly containerEnds: ContainerEnds
  readonly networkCheck: NetworkCheck | null
  /** Outlast the check that has found them. They are never recorded. */
  readonly networkFaults: readonly KnownFault[]
  readonly whatIf: WhatIf | null
  /** The log on the screen; `null` on all other screens. */
  readonly log: OpenLog | null
  /** The inspected object as it was when its screen was opened; `null` on all other screens. */
  readonly inspectBaseline: InspectBaseline | null
}

/** The user's navigation, input and preferences. They stay when the user looks at another moment. */
export type UiState = {
  readonly size: TerminalSize
  readonly terminal: Terminal
  readonly navigation: Navigation
  /** The docker contexts. `null` until a screen or a command needs them. */
  readonly contexts: DockerContexts | null
  readonly contextChange: ContextChange | null
  /** While a shell starts or runs, or while the images of a node are listed. */
  readonly nodeCall: NodeCall | null
  readonly preferences: Preferences
  /** The stacks whose last deploy has sent a registry login, each with the ID of its swarm. Never stored. */
  readonly stacksWithLogin: readonly string[]
  readonly lastBellAt: number
  /** Whether swarmtop was upgraded or removed since it started. */
  readonly isProgramReplaced: boolean
  readonly isQuitting: boolean
}

export type Settings = ConnectionSettings & {
  readonly intervalMs: number
  readonly isReadOnly: boolean
  /** Whether all deleted tasks are kept in `taskHistory`, and not only those that show where data is. Default: yes. */
  readonly hasHistory?: boolean
  /** Whether a large swarm is shown before its tasks are read. Default: no. */
  readonly showsEarlyReading?: boolean
  /** Whether the user has limited the bytes that are sent to the terminal. Default: no. */
  readonly isOutputLimited?: boolean
  /** The default folder for saved files. Omitted if nothing can be saved. */
  readonly stateFolder?: string
  /** Replaces `~` in the names of files. */
  readonly homeFolder?: string
  /** The flight recorder. Omitted if nothing is recorded. */
  readonly recording?: RecordingStatus
  /** The user as shown to other sessions: `ops@bastion`. */
  readonly operator?: string
  /** For the commands of a maintenance. Omitted: the defaults. */
  readonly work?: WorkSettings
  /** In the dashboard on a copy of the user's swarm: the name of the outage that it plays. */
  readonly playedOutage?: string
  /** All actions, each with the keys of this user. */
  readonly bindings: readonly KeyBinding[]
}

/**
 * `startedAt`: when the first data was written to the file; `null` before that.
 * `stopReason`: a sentence that says why recording stopped, and `stoppedAt` when it did; both `null` while it runs.
 */
export type RecordingStatus = {
  readonly file: string
  readonly startedAt: number | null
  readonly stopReason: string | null
  readonly stoppedAt: number | null
}

/** `value`: the first answer after the screen was opened; `null` before that. */
type InspectBaseline = { readonly screenKey: string; readonly openedAt: number; readonly value: object | null }

/** Settings that the user can change while the program runs, and can set in the configuration. */
export type Preferences = {
  readonly timeZone: 'local' | 'utc'
  /** The node label that names the zone of a node. `''`: tries the usual labels. */
  readonly zoneLabel: string
  /** Folders with the same content on all nodes. */
  readonly sharedPaths?: readonly string[]
  /** The columns of each table, by the name of its panel. Omitted for tables with their default columns. */
  readonly columns: Readonly<Partial<Record<string, readonly string[]>>>
  readonly hasBell: boolean
  readonly hasMouse: boolean
  readonly theme: ThemeName
  /** The user has set the theme, so the terminal's background does not change it. */
  readonly isThemeChosen?: true
  /** The theme suits the background that the environment names, so the terminal need not report one. */
  readonly isBackgroundInEnvironment?: true
  /** The time span of time lines. `latest`: it follows the latest events. `null`: everything that is known. */
  readonly windowMs: number | 'latest' | null
  /** Whether the overview reads CPU and memory from the nodes. `null`: only in a small simulation. */
  readonly isMeasuring: boolean | null
}

/** The recovery of a swarm that lost its quorum. */
export type RecoveryState = {
  /** The name of the manager on which a new cluster is being forced; `null` if there is none. */
  readonly forcingOn: string | null
  /** A forced new cluster, until its recovery steps are done. */
  readonly forcedCluster: ForcedCluster | null
  /** The selected line of the recovery card, by ID; `null` selects the first. */
  readonly selectedLine: string | null
  /**
   * Whether the user closed the recovery card. The card covers the screen from the loss of the quorum until the
   * recovery is done.
   */
  readonly isCardClosed: boolean
  /** Whether the user has opened the card since the last reading. */
  readonly isCardRequested: boolean
  /** Whether the card shows the details of a forced new cluster instead of the steps. */
  readonly hasDetails: boolean
}

export type Navigation = {
  /** The current view is the last one. Never empty. */
  readonly stack: readonly View[]
  /** The stack before the last change of screen, for the key `-`. */
  readonly previousStack: readonly View[] | null
  /** The last view of each screen, by `screenKey`, restored when the user returns to it. */
  readonly savedViews: Readonly<Record<string, View>>
  readonly isHelpOpen: boolean
  /** A search always shows the list. */
  readonly helpPage: 'menu' | 'list'
  /** The ID of an entry of the help. `null` until the user moves. */
  readonly helpSelection: string | null
  /** `''` if the help is not searched. */
  readonly helpSearch: string
  readonly prompt: Prompt | null
  /** The commands that the user entered, without duplicates, newest last. */
  readonly commandHistory: readonly string[]
  /** The values of the form for a new service, until the service exists. A refused one can then be corrected. */
  readonly serviceDraft: FormValues | null
  readonly editDrafts: readonly EditDraft[]
  /** Edited configs that were not sent, by the ID of the config. */
  readonly configDrafts: Readonly<Record<string, SecretContent>>
  /** A one-line message, often why a key did nothing. Removed by the next key, or after some time. */
  readonly notice: Notice | null
  readonly noticeShownAt: number
  /** The number of the newest journal entry at the last key press. Newer results stay in the event strip. */
  readonly lastSeenEntry: number
  /** The `screenKey` of the screen on which the user revealed masked values. Reset when that screen is left. */
  readonly revealedScreen: string | null
  /** The name that was copied last: the same key then copies the ID. */
  readonly copiedName: string | null
}

/**
 * `search`: text in logs and in inspect. `find`: an event in the past. `save`: the file name for a log. `value`: the
 * new value for an operation. `form`: a field of a form.
 */
export type Prompt = {
  readonly kind: 'filter' | 'command' | 'search' | 'find' | 'save' | 'value' | 'form'
  readonly text: string
  /** For the kind `form`. */
  readonly form?: OpenForm
  /** For the kind `value`: the operation that needs the value. */
  readonly valueRequest?: ValueRequest
  /** Why the entered value is invalid. */
  readonly error?: string
  /** The text from here to the caret is selected: typed text replaces it. */
  readonly selectionStart?: number
  /** In UTF-16 units. Omitted if the caret is at the end. */
  readonly caret?: number
  /**
   * While Tab steps through candidates: the line up to the caret as the user typed it, and the index of the inserted
   * candidate.
   */
  readonly completion?: { readonly typedText: string; readonly index: number }
  /** The lists whose names complete the typed command. */
  readonly needs?: readonly ResourceRef[]
  /** The folder that Tab has read last, with its path as the user typed it. */
  readonly folder?: { readonly path: string; readonly names: readonly string[] }
  /** While the arrow keys step through earlier commands: how many steps back, and the line as the user typed it. */
  readonly recalledCommand?: { readonly stepsBack: number; readonly typedText: string }
}

export type Notice = {
  readonly weight: 'info' | 'warning' | 'danger'
  readonly text: string
  /** A shell command, which takes the last line. The text is then above it. */
  readonly command?: string
  /** Only a key or a click removes the notice. */
  readonly isPinned?: boolean
  /** The input had no effect, although the notice is no warning. */
  readonly isRefusal?: true
}

/** Candidates for the text from `start` to the caret. `suffix`: inserted behind the candidate if there is only one. */
export type Completion = { readonly start: number; readonly candidates: readonly string[]; readonly suffix: string }

/** The control socket of a simulation, and what the simulation last reported there. */
export type SimulationState = {
  /** The path of control.sock. */
  readonly controlSocket: string
  /** `null` while the simulation does not answer. A requested speed is entered here at once. */
  readonly status: ApiSimulation | null
  /** The simulated time, with a point for each step and each change of speed. Empty before the first report. */
  readonly clock: DisplayClock
  /** The ID of the last request. Answers older than `lastAnsweredId` are dropped. */
  readonly lastRequestId: number
  readonly lastAnsweredId: number
  readonly isRequesting: boolean
  readonly nextRequestAt: number
}

/**
 * The moment of the past that the user looks at. The rest of the state, `State.now` included, is then as it was at that
 * moment, so that all screens and navigation keys work without special cases.
 */
export type PastState = {
  /** The present, which is still updated. `null` in the replay of a recording, which has no present. */
  readonly live: SwarmState | null
  /** This machine's clock, milliseconds since 1970. */
  readonly realNow: number
  /** `null` until the first moment is found. Until then the screen does not change. */
  readonly moment: PastMoment | null
  readonly outline: PastOutline | null
  readonly start: ReplayStart
  readonly isPlaying: boolean
  /** Seconds of the past per second of playback. */
  readonly speed: number
  /** When the moment appeared, by this machine's clock. Playback counts from here. */
  readonly momentShownAt: number
  /** The ID of the last request. Answers to earlier requests are dropped. */
  readonly lastRequestId: number
  readonly pendingSeek: PendingSeek | null
  /** Requests made during a search whose target depends on its result, as when a key is pressed several times. */
  readonly queuedSeeks: readonly SeekRequest[]
  /** The text of the last search for events; `''` if there was none. */
  readonly searchText: string
  /** The number of the journal entry that the search found at this moment; `null` at all other moments. */
  readonly foundEntry: number | null
}

export type ReplayStart = {
  /** The first moment that a replay shows, by the recorder's clock; `null` for the beginning. */
  readonly at: number | null
  /** The recording has earlier segments, which were not read. */
  readonly hasUnreadPast: boolean
}

/** `isNewSearch`: the user has just typed this search, so events before the moment count as well as later ones. */
export type SeekRequest = { readonly target: SeekTarget; readonly isNewSearch: boolean }

export type PendingSeek = SeekRequest & { readonly requestId: number }

/** The user's docker contexts, as found in the docker CLI's files. */
type DockerContexts = {
  /** `null` before the first answer. */
  readonly list: readonly ListedContext[] | null
  readonly isRequesting: boolean
  readonly requestedAt: number
}

/**
 * A change to another docker context. `warned`: the user saw what would be lost, and must choose the context again.
 */
type ContextChange =
  | { readonly kind: 'warned'; readonly name: string; readonly at: number }
  | { readonly kind: 'under-way'; readonly name: string; readonly requestId: number }
