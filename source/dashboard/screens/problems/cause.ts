import { findKnownUntil } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import type { SlotContext } from '../slot/slot-context.ts'

/** Why an object is broken, and for how long. Its texts are untrusted. */
export type Cause = {
  readonly text: string
  /** `null` if it is unknown. */
  readonly age: Age | null
  readonly failure?: FailureText | undefined
}

/** The parts of the text about a failure. */
export type FailureText = {
  /** `update paused; keeps crashing: `. May be `''`. */
  readonly lead: string
  /** The part of the lead without which the reason would mislead: `rolled back: `. May be `''`. */
  readonly shortLead: string
  readonly reason: string
  /** The slot, if the reason is only an exit code and its log may say more. */
  readonly crashed: SlotContext | null
}

/** `isMinimum`: the problem may have begun earlier than Swarm or swarmtop can show. */
export type Age = { readonly ms: number; readonly isMinimum: boolean }

/** `since`: by the swarm's clock; 0 if it is unknown. */
export const measureAge = (state: State, since: number, isMinimum = false): Age | null =>
  since === 0 ? null : { ms: findKnownUntil(state) - since, isMinimum }
