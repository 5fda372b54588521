import type { UserCommand } from '../../operations/commands/user-command.ts'
import type { Maintenance } from '../../operations/maintenance/maintenance.ts'
import type { MaintenancePlanRequest } from '../../operations/maintenance/maintenance-plan.ts'
import type { LeaveSwarm, MembershipChange } from '../../operations/membership/membership-change.ts'
import type { Operation } from '../../operations/operation.ts'
import type { Prune } from '../../operations/prune.ts'
import type { Fault, NewCluster } from '../../operations/questions/question.ts'
import type { RestartTask } from '../../operations/restart-task.ts'
import type { EditProblem } from '../../operations/service-edit/check-edit.ts'
import type { SpecEdit } from '../../operations/service-edit/merge-specs.ts'
import type { LogSource, ResourceRef } from '../../swarm/api/references.ts'
import type { ApiClockChange } from '../../swarm/api/simulation.ts'
import type { ClusterOptions } from '../../swarm/cluster/build-cluster.ts'
import type { ServiceContainer } from '../../swarm/cluster/data/inventory.ts'
import type { ManagerAddress } from '../../swarm/connection/connection-settings.ts'
import type { ReadingScope } from '../../swarm/connection/reading-periods.ts'
import type { KnownValues } from '../../swarm/masking/mask-variables.ts'
import type { NodeTarget } from '../../swarm/nodes/node-target.ts'
import type { Resources } from '../../swarm/snapshot/node.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import type { AppEvent } from './event.ts'
import type { EditDraft } from './form.ts'
import type { CheckImages } from './inventory.ts'
import type { OldScenarioFile } from './maintenance.ts'
import type { NetworkCheckEffect } from './network-check.ts'
import type { ShellRequest } from './node-requests.ts'
import type { WorkEffect } from './node-work.ts'
import type { SeekTarget } from './observations.ts'
import type { SecretEffect } from './secret-request.ts'
import type { Notice, State } from './state.ts'
import type { TerminalSize } from './terminal-size.ts'
import type { WhatIfEffect } from './what-if.ts'

/** A request to the outside world, as data. `perform.ts` carries it out and dispatches an event with the answer. */
export type Effect =
  | {
      readonly kind: 'read'
      readonly requestId: number
      readonly host: number
      readonly scope: ReadingScope
      readonly clusterOptions: ClusterOptions
      readonly sharedPaths?: readonly string[]
      readonly restartedTaskIds?: readonly string[]
      /** Asks for `early-reading-received` before the answer if the swarm is large. */
      readonly wantsEarlyReading?: true
    }
  /** Drops the reading with this ID and frees its connection. There is no answer. */
  | { readonly kind: 'abandon'; readonly requestId: number }
  | { readonly kind: 'ping'; readonly requestId: number; readonly host: number }
  | { readonly kind: 'watch'; readonly host: number }
  | { readonly kind: 'unwatch' }
  /** Tests whether this host can give a reading. */
  | { readonly kind: 'probe'; readonly requestId: number; readonly host: number }
  /** Finds the addresses at which these managers can be reached in the same way as this host. Does not contact them. */
  | {
      readonly kind: 'find-hosts'
      readonly host: number
      readonly isSimulated: boolean
      readonly managers: readonly ManagerAddress[]
    }
  | { readonly kind: 'operate'; readonly requestId: number; readonly host: number; readonly operation: Operation }
  /**
   * Simulates these operations in a copy of the swarm, as of this host's last reading, and reports the plan. Replaces
   * an earlier request.
   */
  | {
      readonly kind: 'request-plan'
      readonly requestId: number
      readonly host: number
      readonly operations: readonly Operation[]
    }
  | { readonly kind: 'cancel-plan' }
  /** Runs the command on a copy of the swarm, and reports the plan. Ends the command of an earlier request. */
  | {
      readonly kind: 'plan-command'
      readonly requestId: number
      readonly host: number
      readonly command: UserCommand
      readonly sharedPaths?: readonly string[]
    }
  | { readonly kind: 'cancel-command-plan' }
  | { readonly kind: 'cancel-image-lookup' }
  /** Ends the previous lookup. */
  | {
      readonly kind: 'look-up-image'
      readonly requestId: number
      readonly host: number
      readonly image: string
      readonly sendsLogin: boolean
    }
  /** Runs the command on the real swarm, unless its files have another digest. Answered like `operate`. */
  | {
      readonly kind: 'run-command'
      readonly requestId: number
      readonly host: number
      readonly operation: Operation
      readonly command: UserCommand
      readonly filesDigest: string
    }
  /** On a host, or on a machine of a simulation. */
  | { readonly kind: 'change-membership'; readonly change: MembershipChange }
  | { readonly kind: 'look-at-simulation'; readonly requestId: number; readonly controlSocket: string }
  | {
      readonly kind: 'change-clock'
      readonly requestId: number
      readonly controlSocket: string
      readonly change: ApiClockChange
    }
  | { readonly kind: 'strike'; readonly controlSocket: string; readonly fault: Fault }
  /** Forces a new cluster on a simulated machine, which becomes the only manager. */
  | { readonly kind: 'force-new-cluster'; readonly controlSocket: string; readonly newCluster: NewCluster }
  /** Reads an object that a screen needs in addition to the reading. `known`: the values to mask in a log. */
  | {
      readonly kind: 'fetch'
      readonly requestId: number
      readonly host: number
      readonly ref: ResourceRef
      readonly known?: KnownValues
    }
  /**
   * Follows these logs as one. Stops logs that were followed under another ID. Open streams with the same ID and host
   * stay open. `since`, `tail`: as in `LogStart`. `reopensEnded`: also opens streams again that have ended.
   */
  | {
      readonly kind: 'follow-logs'
      readonly requestId: number
      readonly host: number
      readonly sources: readonly LogSource[]
      readonly since: string
      readonly tail: number | 'all'
      readonly reopensEnded: boolean
    }
  | { readonly kind: 'unfollow-logs' }
  /** Creates a file, and its folders if necessary. Only its owner can read it. Never replaces a file. */
  | { readonly kind: 'save-file'; readonly file: string; readonly lines: readonly string[] }
  /** Reads the stored maintenance of this cluster. An unreadable file is renamed. */
  | {
      readonly kind: 'load-maintenance'
      readonly clusterId: string
      readonly file: string
      readonly old?: OldScenarioFile
    }
  /** Searches the stored maintenances for a manager of this host's swarm that may be off. */
  | { readonly kind: 'find-awaited-manager'; readonly folder: string; readonly host: string }
  /** Replaces the file atomically. `isTakeover`: even if another session wrote it last. */
  | {
      readonly kind: 'save-maintenance'
      readonly requestId: number
      readonly file: string
      readonly maintenance: Maintenance
      readonly isTakeover: boolean
    }
  | { readonly kind: 'remove-maintenance'; readonly file: string }
  /** Simulates a whole maintenance. Replaces an earlier request of this kind. */
  | {
      readonly kind: 'plan-maintenance'
      readonly requestId: number
      readonly host: number
      readonly request: MaintenancePlanRequest
    }
  /** Finds a moment of this session's history, or of the replayed recording. Replaces an earlier request. */
  | { readonly kind: 'seek'; readonly requestId: number; readonly target: SeekTarget }
  /** Frees the memory for the history before this time. */
  | { readonly kind: 'forget'; readonly before: number }
  /** Allows ssh logins at managers and nodes again after a refusal. */
  | { readonly kind: 'allow-logins' }
  /** Gives the terminal to ssh, for the hosts whose login waits for it. */
  | { readonly kind: 'log-in' }
  | { readonly kind: 'list-contexts' }
  /** Closes these engines and opens those of another docker context. */
  | { readonly kind: 'change-context'; readonly requestId: number; readonly name: string }
  /** Copies a text to the clipboard. The event `copied` returns `notice`. */
  | { readonly kind: 'copy'; readonly text: string; readonly notice: Notice | null }
  /** Rings the terminal's bell. */
  | { readonly kind: 'ring' }
  /** Shows a text in the user's pager, or a copy of it in their editor, until they close it. `name`: the file name. */
  | {
      readonly kind: 'open-elsewhere'
      readonly program: 'pager' | 'editor'
      readonly name: string
      readonly text: string
    }
  /** Opens the spec of a service in the user's editor. */
  | {
      readonly kind: 'edit-spec'
      readonly draft: EditDraft
      readonly problem: EditProblem | null
      readonly revealed: EditDraft['revealed']
      readonly revealKey: string
    }
  | { readonly kind: 'look-up-references'; readonly requestId: number; readonly host: number; readonly edit: SpecEdit }
  /** For the completion of the command `text`. */
  | { readonly kind: 'list-folder'; readonly path: string; readonly text: string; readonly direction: 1 | -1 }
  | { readonly kind: 'quit' }
  | CheckImages
  | NodeEffect
  | SecretEffect
  | WhatIfEffect

type NodeRequest = { readonly requestId: number; readonly target: NodeTarget }

/** Effects on the engine of a node. `neededImages`: those that the swarm needs, which never count as unused. */
export type NodeEffect =
  | WorkEffect
  | NetworkCheckEffect
  | (NodeRequest & {
      readonly kind: 'read-usage'
      readonly tasks: readonly { readonly taskId: string; readonly containerId: string }[]
      readonly capacity: Resources
    })
  | (NodeRequest & {
      readonly kind: 'read-health'
      readonly neededImages: readonly string[]
      readonly endedTaskIds: readonly string[]
    })
  | (NodeRequest & { readonly kind: 'read-inventory'; readonly containers: readonly ServiceContainer[] })
  | (NodeRequest & { readonly kind: 'read-containers'; readonly tasks: readonly Pick<Task, 'id' | 'containerId'>[] })
  | (NodeRequest & { readonly kind: 'list-images'; readonly neededImages: readonly string[] })
  /** Answered like `operate`. */
  | (NodeRequest & { readonly kind: 'operate-on-node'; readonly operation: Prune | RestartTask })
  /** Connects to the node of the task. Answered with `task-reached`. */
  | (NodeRequest & { readonly kind: 'reach-task'; readonly operation: RestartTask })
  /** Connects to nothing. Answered with `leave-route-found`. */
  | (NodeRequest & { readonly kind: 'find-leave-route'; readonly change: LeaveSwarm })
  /** Answered like `change-membership`. */
  | { readonly kind: 'leave-swarm'; readonly target: NodeTarget; readonly change: LeaveSwarm }
  | (NodeRequest & { readonly kind: 'open-shell'; readonly shell: ShellRequest; readonly size: TerminalSize })
  /** A shell that is still connecting does not get the terminal. */
  | { readonly kind: 'cancel-node-call' }
  | {
      readonly kind: 'copy-shell-command'
      readonly target: NodeTarget
      readonly containerId: string
      readonly shell: string
    }

/** The next state after an event, and the effects to carry out. */
export type Step = { readonly state: State; readonly effects: readonly Effect[] }

/** A step without effects. */
export function stay(state: State): Step {
  return { state, effects: [] }
}

/** One step of an update. Without effects, it may return only the state. */
export type Transition<Rest extends readonly unknown[] = []> = (state: State, ...rest: Rest) => State | Step

/** Passes the state through the steps, and collects their effects. Each step also gets `rest`. */
export function applyInOrder<Rest extends readonly unknown[]>(
  steps: readonly Transition<Rest>[],
  state: State,
  ...rest: Rest
): Step {
  const toStep = (result: State | Step): Step => ('effects' in result ? result : stay(result))
  return steps.reduce((done, apply) => andThen(done, next => toStep(apply(next, ...rest))), stay(state))
}

/** Applies `next` to the state of `step`. Keeps the effects of both in order. */
export function andThen(step: Step, next: (state: State) => Step): Step {
  const { state, effects } = next(step.state)
  return { state, effects: [...step.effects, ...effects] }
}

/** The decisions of a program, with or without screens. */
export type Logic = {
  readonly update: (state: State, event: AppEvent) => Step
  /** When the next timer is due, in milliseconds since 1970. */
  readonly nextDueAt: (state: State) => number
}
