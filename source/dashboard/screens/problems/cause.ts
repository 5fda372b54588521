import { findKnownUntil } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'

/** Why an object is broken, and for how long. `text` is untrusted. `age`: `null` if it is unknown. */
export type Cause = { readonly text: string; readonly age: Age | null }

/** `isMinimum`: the problem may have begun earlier than Swarm or swarmtop can show. */
export type Age = { readonly ms: number; readonly isMinimum: boolean }

/** `since`: by the swarm's clock; 0 if it is unknown. */
export const measureAge = (state: State, since: number, isMinimum = false): Age | null =>
  since === 0 ? null : { ms: findKnownUntil(state) - since, isMinimum }
