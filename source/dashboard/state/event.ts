import type { Outcome } from '../../operations/changes/calls.ts'
import type { CommandPlanResult } from '../../operations/commands/ask-command.ts'
import type { LeaveSwarm, MembershipChange } from '../../operations/membership/membership-change.ts'
import type { Operation } from '../../operations/operation.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import type { Prune } from '../../operations/prune.ts'
import type { Fault, NewCluster } from '../../operations/questions/question.ts'
import type { RestartTask } from '../../operations/restart-task.ts'
import type { EditProblem } from '../../operations/service-edit/check-edit.ts'
import type { SpecEdit } from '../../operations/service-edit/merge-specs.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { ApiSimulation } from '../../swarm/api/simulation.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { ConnectionSettings } from '../../swarm/connection/connection-settings.ts'
import type { ListedContext } from '../../swarm/connection/docker-context.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { ImageLookup } from '../../swarm/connection/image-lookup.ts'
import type { LogLine, LogOrigin } from '../../swarm/logs/line.ts'
import type { NodeResult } from '../../swarm/nodes/node-problem.ts'
import type { ProcessedReading } from '../../swarm/process-reading.ts'
import type { Terminal } from '../../text/theme/terminal.ts'
import type { EditDraft, EditorResult } from './form.ts'
import type { ImageChecked } from './inventory.ts'
import type { FollowedLogStream } from './log.ts'
import type { StoredMaintenance } from './maintenance.ts'
import type { NetworkCheckEvent } from './network-check.ts'
import type { NodeAnswer, ShellEnd } from './node-requests.ts'
import type { WorkEvent } from './node-work.ts'
import type { PastMoment, PastOutline } from './observations.ts'
import type { SecretEvent } from './secret-request.ts'
import type { Notice } from './state.ts'
import type { WhatIfEvent } from './what-if.ts'

/**
 * Everything that can happen to the program. `now`: this machine's clock at that time, milliseconds since 1970. The
 * passing of time is an event too, because a frame depends on the state alone.
 */
export type AppEvent = { readonly now: number } & (
  | { readonly kind: 'ticked' }
  /** The process was stopped, or its machine suspended. */
  | { readonly kind: 'resumed'; readonly pausedMs: number }
  | { readonly kind: 'resized'; readonly columns: number; readonly rows: number }
  | { readonly kind: 'installation-changed'; readonly isReplaced: boolean }
  | { readonly kind: 'terminal-detected'; readonly terminal: Terminal }
  /** `isLight` is null if the terminal has not answered. */
  | { readonly kind: 'background-reported'; readonly isLight: boolean | null }
  /** The terminal would break frames with the usual characters. */
  | { readonly kind: 'charset-reported'; readonly charset: 'wide' | 'ascii' }
  /**
   * `key`: as in the key table: `d`, `D`, `ctrl+d`, `enter`, `esc`, `up`, `pagedown`, `space`; or one of them
   * with Alt: `alt+b`. `isBatched`: the terminal sent it together with other characters.
   */
  | { readonly kind: 'key-pressed'; readonly key: string; readonly isBatched?: boolean }
  /** Pasted text is never treated as keys. */
  | { readonly kind: 'pasted'; readonly text: string }
  /** `target`: the element under the mouse in the frame that the user sees; `null` if there is none. */
  | { readonly kind: 'clicked'; readonly target: MouseTarget | null; readonly button: 'left' | 'right' }
  | { readonly kind: 'wheeled'; readonly target: MouseTarget | null; readonly steps: number }
  | {
      readonly kind: 'reading-received'
      readonly requestId: number
      readonly host: number
      readonly reading: ApiReading
      readonly roundTripMs: number
      /** As in `ReadingResult`. */
      readonly tasksAgeMs?: number
      /** The reading after processing, if that was done in advance. */
      readonly processed?: ProcessedReading
    }
  /** The nodes and services of a reading whose tasks take long. */
  | { readonly kind: 'early-reading-received'; readonly requestId: number; readonly cluster: Cluster }
  /** More data of a reading arrived. */
  | { readonly kind: 'reading-progressed'; readonly requestId: number }
  | {
      readonly kind: 'reading-failed'
      readonly requestId: number
      readonly host: number
      readonly problem: EngineProblem
      /** As in `ReadingResult`. */
      readonly waitedMs?: number
    }
  | { readonly kind: 'ping-answered'; readonly requestId: number }
  | { readonly kind: 'ping-failed'; readonly requestId: number; readonly problem: EngineProblem }
  | { readonly kind: 'probe-answered'; readonly requestId: number; readonly clusterId: string }
  | { readonly kind: 'probe-failed'; readonly requestId: number; readonly problem: EngineProblem }
  | { readonly kind: 'swarm-event-received' }
  | { readonly kind: 'watch-ended' }
  | {
      readonly kind: 'operation-answered'
      readonly requestId: number
      readonly operation: Operation
      readonly outcome: Outcome
    }
  | {
      readonly kind: 'operation-failed'
      readonly requestId: number
      readonly operation: Operation
      readonly problem: EngineProblem
    }
  /** The plan of the simulated operations. A request that was replaced by a later one gets no answer. */
  | { readonly kind: 'plan-received'; readonly requestId: number; readonly plan: Plan }
  | { readonly kind: 'plan-failed'; readonly requestId: number; readonly text: string }
  | { readonly kind: 'command-planned'; readonly requestId: number; readonly result: CommandPlanResult }
  | { readonly kind: 'image-looked-up'; readonly requestId: number; readonly lookup: ImageLookup }
  | { readonly kind: 'simulation-reported'; readonly requestId: number; readonly simulation: ApiSimulation }
  | { readonly kind: 'simulation-unavailable'; readonly requestId: number }
  | { readonly kind: 'clock-changed'; readonly requestId: number; readonly simulation: ApiSimulation }
  | { readonly kind: 'clock-refused'; readonly requestId: number; readonly text: string }
  | { readonly kind: 'fault-injected'; readonly fault: Fault }
  | { readonly kind: 'fault-refused'; readonly fault: Fault; readonly text: string }
  /** `error`: `null` on success. */
  | { readonly kind: 'new-cluster-answered'; readonly newCluster: NewCluster; readonly error: string | null }
  | { readonly kind: 'membership-answered'; readonly change: MembershipChange; readonly error: string | null }
  /** `key`: the `resourceKey` of the requested object. */
  | { readonly kind: 'fetched'; readonly key: string; readonly requestId: number; readonly value: unknown }
  | { readonly kind: 'fetch-failed'; readonly key: string; readonly requestId: number; readonly problem: EngineProblem }
  | {
      readonly kind: 'node-answered'
      readonly requestId: number
      readonly nodeId: string
      readonly result: NodeResult<NodeAnswer>
    }
  | ImageChecked
  | {
      readonly kind: 'images-listed'
      readonly requestId: number
      readonly result: NodeResult<Pick<Prune, 'images' | 'docker'>>
    }
  | { readonly kind: 'shell-opened'; readonly task: string; readonly node: string; readonly isCommand: boolean }
  | { readonly kind: 'shell-ended'; readonly requestId: number; readonly end: ShellEnd }
  | { readonly kind: 'leave-route-found'; readonly requestId: number; readonly change: LeaveSwarm }
  | { readonly kind: 'task-reached'; readonly requestId: number; readonly result: NodeResult<RestartTask> }
  /** `runsOn`: the node on which the user has to run the command; `''` for this machine. */
  | { readonly kind: 'login-ended' }
  /** `notice`: its text continues the word "Copied"; `null` for a form. `isConfirmed`: a clipboard program has the text. */
  | { readonly kind: 'copied'; readonly isConfirmed: boolean; readonly notice: Notice | null }
  /**
   * Lines in order of time. `size`: in characters. `origins`: only new ones. `skipped`: how many lines were dropped
   * because too many came at once.
   */
  | {
      readonly kind: 'log-received'
      readonly requestId: number
      readonly lines: readonly LogLine[]
      readonly size: number
      readonly origins: readonly LogOrigin[]
      readonly skipped: number
    }
  | { readonly kind: 'log-streams-changed'; readonly requestId: number; readonly streams: readonly FollowedLogStream[] }
  /** `error`: `null` on success. */
  | { readonly kind: 'file-saved'; readonly file: string; readonly error: string | null }
  /** `error`: a sentence about a file that cannot be read or is invalid. */
  | {
      readonly kind: 'maintenance-loaded'
      readonly clusterId: string
      readonly found: StoredMaintenance | null
      readonly error: string | null
    }
  | { readonly kind: 'awaited-manager-found'; readonly name: string }
  /** `error`: a clause that gives the reason; `null` on success. */
  | { readonly kind: 'maintenance-saved'; readonly requestId: number; readonly error: string | null }
  /** The pager or editor was closed. `problem`: a sentence that says why it could not be opened. */
  | { readonly kind: 'program-closed'; readonly program: 'pager' | 'editor'; readonly problem: string | null }
  | SecretEvent
  | WorkEvent
  | NetworkCheckEvent
  | WhatIfEvent
  | {
      readonly kind: 'folder-listed'
      readonly names: readonly string[]
      readonly text: string
      readonly direction: 1 | -1
    }
  | { readonly kind: 'spec-edited'; readonly draft: EditDraft; readonly result: EditorResult }
  | { readonly kind: 'references-looked-up'; readonly requestId: number; readonly result: SpecEdit | EditProblem }
  | {
      readonly kind: 'moment-found'
      readonly requestId: number
      readonly moment: PastMoment
      readonly outline: PastOutline
    }
  /** `text`: a sentence that says why no moment was found. */
  | { readonly kind: 'moment-not-found'; readonly requestId: number; readonly text: string }
  /** The first data is in the file of the flight recorder. */
  | { readonly kind: 'recording-started' }
  /** The flight recorder, or the recording of a cast, stopped for this reason. The dashboard continues. */
  | { readonly kind: 'recording-stopped'; readonly recorder: 'record' | 'cast'; readonly text: string }
  /** Nearly all available memory is in use. `outline`: the history of this session, part of which can be deleted. */
  | { readonly kind: 'memory-short'; readonly outline: PastOutline }
  | { readonly kind: 'contexts-listed'; readonly list: readonly ListedContext[] }
  | { readonly kind: 'hosts-found'; readonly connection: ConnectionSettings }
  | { readonly kind: 'context-changed'; readonly requestId: number; readonly connection: Required<ConnectionSettings> }
  | { readonly kind: 'context-refused'; readonly requestId: number; readonly text: string }
  /** SIGTERM or SIGHUP: restores the terminal and exits. */
  | { readonly kind: 'quit-requested' }
)

/** The element under the mouse. `crumb`: a step of the path in the header, by its index in the stack of views. */
export type MouseTarget =
  | { readonly kind: 'row'; readonly panel: string; readonly id: string }
  | { readonly kind: 'panel'; readonly panel: string }
  | { readonly kind: 'tab'; readonly panel: string }
  | { readonly kind: 'detail'; readonly name: string }
  | { readonly kind: 'crumb'; readonly depth: number }
  | { readonly kind: 'screen'; readonly name: string }
