/*
 * The thresholds by which slots, updates and nodes count as working. `judgeSlot` and `judgeUpdate` apply them.
 */
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import type { Task } from '../../snapshot/task.ts'

/** A failure stays on the screen for this time. Without it, a crash loop would flicker until its third failure. */
export const JUST_FAILED_MS = 30 * SECOND_MS

/** A crash within this time may be the start of a loop. */
export const RECENT_CRASH_MS = 5 * MINUTE_MS

/** The crashes that make a loop for the doctor. It needs the most, because a loop raises an alert. */
export const LOOP_CRASHES = 3
/** Only crashes within this time make a loop. */
export const LOOP_WINDOW_MS = 15 * MINUTE_MS

/** A step, a drain or a version needs fewer crashes, because it counts only those of its own tasks. */
export const NEW_LOOP_CRASHES = 2

/** A plan needs fewer crashes too, because a simulated failure repeats. */
export const PLAN_LOOP_CRASHES = 2
/** The run that ends a loop for a plan. */
export const PLAN_PROOF_MS = MINUTE_MS

/** How long a state must last before it counts as steady. */
export const STEADY_MS = {
  /** Running tasks, as in the docker CLI. */
  tasks: 5 * SECOND_MS,
  /** The tasks that `wait` waits for. A pipeline sees no later crash, so it waits longer than the docker CLI. */
  deploy: 10 * SECOND_MS,
  /** A node that has returned. It waits longer, because a second loss would move its tasks again. */
  node: 15 * SECOND_MS,
  /** The services of a finished sequence. Programs may fail late, and this time delays nothing. */
  sequence: 2 * MINUTE_MS,
} as const

/** The evidence that `judgeSlot` needs. A crash loop that the doctor reports puts a slot in doubt under every proof. */
export type SlotProof = {
  /** How long a task must have run. By default, any time is enough. */
  readonly steadyMs?: number
  /**
   * After the end of a task that has worked, the slot counts as running for the usual time of a restart. `once`: only until
   * its next task ends. `while-failing`: only while crashes are the reason why it is down. By default, it does not.
   */
  readonly restart?: 'once' | 'while-failing'
  /** The number of crashes that put the slot in doubt. By default, only a crash loop does. */
  readonly crashes?: number
  /** Only crashes within this time count. By default, all do. */
  readonly withinMs?: number
  /** Only the task that has ended last counts. */
  readonly onlyLastTask?: true
  /** The run that ends the doubt. By default, no run does. */
  readonly run?: ProvingRun
}

/** The evidence that `judgeUpdate` needs. It shares no field with `SlotProof`, so the compiler tells them apart. */
export type UpdateProof = {
  /** The run by which a new task shows that its version works. */
  readonly newTaskRun: ProvingRun
  /** Only an update within this time counts, or a paused one. By default, any does. */
  readonly maxAgeMs?: number
}

/**
 * A running task needs `factor` times the longest life of a crashed task, within the limits, or it may be the next to crash.
 * For an update, a task that has ended counts too, if it has lived for `maxMs`.
 */
export type ProvingRun = { readonly factor: number; readonly minMs: number; readonly maxMs: number }

/** The proof that each caller of `judgeSlot` needs. */
export const SLOT_PROOF = {
  /** The page of a slot doubts only a crash loop. */
  screen: {},
  /** `hasBrokenSlot` also overlooks the restart of a task that has worked. */
  broken: { restart: 'while-failing' },
  /** A maintenance doubts a slot after two quick crashes, because it must decide while a loop has only begun. */
  maintenance: { crashes: 2, withinMs: 2 * MINUTE_MS },
  /** `watch` waits for a longer run than the doctor before it ends an alert, because each message may wake a person. */
  alert: { crashes: 2, run: { factor: 2, minMs: JUST_FAILED_MS, maxMs: 15 * MINUTE_MS } },
  /** A sequence counts the slots with a steady task around each step. A slot that restarts after a crash is in doubt. */
  step: { steadyMs: STEADY_MS.tasks, restart: 'once', crashes: 1, withinMs: RECENT_CRASH_MS, onlyLastTask: true },
  /** Like `step`, but any recent crash counts. A step or a drain is blamed only for the crashes of slots that had none. */
  crashFree: { steadyMs: STEADY_MS.tasks, restart: 'once', crashes: 1, withinMs: RECENT_CRASH_MS },
} as const satisfies Record<string, SlotProof>

/** The proof that each caller of `judgeUpdate` needs. */
export const UPDATE_PROOF = {
  /** The warnings that protect a rollback wait longest. A task that fails after `maxMs` is not failing by its version. */
  version: { newTaskRun: { factor: 2, minMs: 5 * MINUTE_MS, maxMs: HOUR_MS } },
  /** An update is blamed for a failure only in its first hour. Later, Swarm may have deleted the tasks that have worked. */
  recentUpdate: { newTaskRun: { factor: 0, minMs: STEADY_MS.sequence, maxMs: STEADY_MS.sequence }, maxAgeMs: HOUR_MS },
  /** After a short run of all slots, a pause may have had another cause than the new version. The user then decides. */
  pauseInDoubt: { newTaskRun: { factor: 2, minMs: 30 * SECOND_MS, maxMs: HOUR_MS } },
  /** While a service is down, the warnings of `version` also come without a failure, unless a new task has run. */
  downService: { newTaskRun: { factor: 0, minMs: 0, maxMs: 5 * MINUTE_MS } },
} as const satisfies Record<string, UpdateProof>

/** The runs for rules that select the crashes themselves. */
export const PROVING_RUN = {
  /** Ends a loop for the doctor. */
  crashLoop: { factor: 1.5, minMs: JUST_FAILED_MS, maxMs: 2 * MINUTE_MS },
  /** A short run tells another version from one that crashes, because a rollback often follows a deploy within a minute. */
  otherVersion: { factor: 2, minMs: 30 * SECOND_MS, maxMs: HOUR_MS },
  /** A run after the last crash of a version withdraws the warning about a rollback to it. */
  afterCrash: { factor: 2, minMs: 30 * SECOND_MS, maxMs: 10 * MINUTE_MS },
  /** A short run withdraws the failure of an operation, because the user is waiting. */
  operation: { factor: 2, minMs: 30 * SECOND_MS, maxMs: 10 * MINUTE_MS },
} as const satisfies Record<string, ProvingRun>

/** How long a task must run after these crashes. */
export function findProofMs(crashed: readonly Task[], { factor, minMs, maxMs }: ProvingRun): number {
  const longestMs = crashed.reduce((ms, task) => Math.max(ms, lifetimeOf(task)), 0)
  return Math.min(maxMs, Math.max(minMs, factor * longestMs))
}

/** From the creation of an ended task to its end. */
export const lifetimeOf = ({ stateAt, createdAt }: Task): number => stateAt - createdAt

/** Counts down `neededMs` for a state that holds now. `since`: the earlier result, or `null` if the state is new. */
export function countDownSteady(since: number | null, now: number, neededMs: number): SteadyTime {
  // The earlier time is in the future if the clock was set back.
  const steadySince = Math.min(since ?? now, now)
  return { steadySince, leftMs: steadySince + neededMs - now }
}

/** The state is steady once `leftMs` is 0 or less. */
export type SteadyTime = { readonly steadySince: number; readonly leftMs: number }
