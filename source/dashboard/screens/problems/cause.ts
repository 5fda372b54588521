import { findKnownUntil } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import type { SlotContext } from '../slot/slot-context.ts'

/** Why an object is broken, and for how long. Its texts are untrusted. */
export type Cause = {
  readonly text: string
  /** `null` if it is unknown. */
  readonly age: Age | null
  readonly failure?: FailureText | undefined
  /** The further guesses of the why page, as sentences. */
  readonly guess?: string | undefined
}

/** The parts of the text about a failure. */
export type FailureText = {
  /** The other causes of the problem: `update paused`. */
  readonly others?: string
  /** The state before the reason: `keeps crashing`. May be `''`. */
  readonly lead: string
  /** The part of the lead without which the reason would mislead: `rolled back`. May be `''`. */
  readonly shortLead: string
  readonly reason: string
  /** The slot, if the reason is only an exit code and its log may say more. */
  readonly crashed: SlotContext | null
  /** Set if the reason is a line of the log. The exit code then follows the lead. */
  readonly exit?: string
}

/** The texts that can stand before the reason, the longest first. A line of the log is always marked as one. */
export function listLeads({ others = '', lead, shortLead, exit }: FailureText): readonly [string, string, string] {
  const end = (words: string, sign: string): string => words && words + sign
  const introduce = (words: string): string => (exit === undefined ? end(words, ': ') : `${end(words, '; ')}log: `)
  const withExit = exit === undefined ? lead : end(lead, ', ') + exit
  return [end(others, '; ') + introduce(withExit), end(others, '; ') + introduce(lead), introduce(shortLead)]
}

export const formatFailureText = (failure: FailureText): string => listLeads(failure)[0] + failure.reason

/** `isMinimum`: the problem may have begun earlier than Swarm or swarmtop can show. */
export type Age = { readonly ms: number; readonly isMinimum: boolean }

/** `since`: by the swarm's clock; 0 if it is unknown. */
export const measureAge = (state: State, since: number, isMinimum = false): Age | null =>
  since === 0 ? null : { ms: findKnownUntil(state) - since, isMinimum }
