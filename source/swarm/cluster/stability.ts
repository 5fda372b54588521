/*
 * The thresholds by which slots, updates and nodes count as working. `judgeSlot` and `judgeUpdate` apply them.
 */
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import type { Task } from '../snapshot/task.ts'

/** A failure stays on the screen for this time. Without it, a crash loop would flicker until its third failure. */
export const JUST_FAILED_MS = 30 * SECOND_MS

/** A crash loop may have begun with a crash that is younger. */
export const RECENT_CRASH_MS = 5 * MINUTE_MS

/** How long a state must last before it counts as steady. */
export const STEADY_MS = {
  /** Running tasks, as in the docker CLI. */
  tasks: 5 * SECOND_MS,
  /** A node that has returned. It waits longer, because a second loss would move its tasks again. */
  node: 15 * SECOND_MS,
  /** The services of a finished sequence. Programs may fail late, and this time delays nothing. */
  sequence: 2 * MINUTE_MS,
} as const

/** The evidence that a caller needs before a slot or an update counts as working. An omitted field demands nothing. */
export type Proof = {
  /** How long a task must have run. */
  readonly steadyMs?: number
  /**
   * A slot whose steady task has just ended still counts as running while Swarm restarts it. `once`: until the next task
   * ends too, whatever keeps the slot down. `while-failing`: through further crashes, but only if they keep it down.
   */
  readonly restart?: 'once' | 'while-failing'
  /** The number of crashes that put a slot in doubt. */
  readonly crashes?: number
  /** Older crashes and older updates cause no doubt. */
  readonly withinMs?: number
  /** A crash causes no doubt once a later task has ended in another way, as in a drain. */
  readonly onlyLastTask?: true
  /** The run that ends the doubt. Without one, only `withinMs` ends it. */
  readonly run?: ProvingRun
}

/** A task must run `factor` times as long as the crashed tasks have lived, or it may be the next one to crash. */
type ProvingRun = { readonly factor: number; readonly minMs: number; readonly maxMs: number }

const fixedRun = (ms: number): ProvingRun => ({ factor: 0, minMs: ms, maxMs: ms })

/** The proof that each caller needs. */
export const PROOF = {
  /** The doctor reports a crash loop. That raises an alert, so it needs the most crashes. */
  crashLoop: {
    crashes: 3,
    withinMs: 15 * MINUTE_MS,
    run: { factor: 1.5, minMs: JUST_FAILED_MS, maxMs: 2 * MINUTE_MS },
  },
  /** A screen explains a slot. It doubts only the crash loops, as every caller does. */
  screen: {},
  /** `watch` ends the alert about a crash loop. It waits longer than the doctor, because each message may wake a person. */
  alert: { crashes: 2, run: { factor: 2, minMs: JUST_FAILED_MS, maxMs: 15 * MINUTE_MS } },
  /** A maintenance counts the tasks that were missing before it. It must decide while a loop has only begun. */
  maintenance: { crashes: 2, withinMs: 2 * MINUTE_MS },
  /** A change treats a service as broken. A single crash of a working task is no reason. */
  broken: { restart: 'while-failing' },
  /** A sequence counts the slots that work around a step. In a crash loop, this number varies less than `running`. */
  step: { steadyMs: STEADY_MS.tasks, restart: 'once', crashes: 1, withinMs: RECENT_CRASH_MS, onlyLastTask: true },
  /** A sequence or a drain is to blame if a slot that has given this proof crashes afterwards. */
  blame: { steadyMs: STEADY_MS.tasks, restart: 'once', crashes: 1, withinMs: RECENT_CRASH_MS },
  /** A sequence or a drain sees a loop that its own step has begun. */
  newLoop: { crashes: 2 },
  /** The failure of an operation is withdrawn. The run is short, because the user is waiting. */
  operation: { run: { factor: 2, minMs: 30 * SECOND_MS, maxMs: 10 * MINUTE_MS } },
  /** A plan predicts a loop. Few crashes are enough, because a simulated failure repeats. */
  plan: { crashes: 2, run: fixedRun(MINUTE_MS) },
  /** A failure of a service is blamed on its update. After an hour, Swarm may have deleted the tasks that have worked. */
  recentUpdate: { withinMs: HOUR_MS, run: fixedRun(STEADY_MS.sequence) },
  /** A service that is down can do without its rollback: the new version has run, or has worked before it failed. */
  downService: { run: { factor: 0, minMs: 0, maxMs: 5 * MINUTE_MS } },
  /** The warnings that protect a rollback end. A task that fails after `maxMs` does not fail because of its version. */
  version: { run: { factor: 2, minMs: 5 * MINUTE_MS, maxMs: HOUR_MS } },
} as const satisfies Record<string, Proof>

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
