import type { Integer } from '../../basics/exact-json.ts'
import type { ApiNode } from '../../swarm/api/node.ts'
import type { ApiService } from '../../swarm/api/service.ts'
import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import { asObject } from '../../swarm/snapshot/read-field.ts'
import type { CallRefusal } from '../progress/recorded-values.ts'
import type { ResultDetail } from '../progress/result-detail.ts'

/** The next step of an operation. `path` has no API version. `query` never contains a part of a spec. */
export type OperationCall =
  | {
      readonly kind: 'call'
      readonly method: 'GET' | 'POST' | 'DELETE'
      readonly path: string
      readonly query: Readonly<Record<string, string | number | boolean>>
      readonly body?: object
    }
  /** A pause before the next call. */
  | { readonly kind: 'wait'; readonly ms: number }

/**
 * The reply to a call. `value`: the JSON of the answer, or `null` if the answer is empty. `text`: the engine's error
 * message. `problem`: set if the engine or a proxy forbids the call. The reply to a pause is ignored.
 */
export type CallReply =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly status: number; readonly text: string; readonly problem?: EngineProblem }

/**
 * `version`: the version of the object before the change, or 0 if no spec was replaced. `forceUpdate`: the new counter
 * of a forced update, otherwise `null`.
 */
export type Outcome =
  | {
      readonly kind: 'accepted'
      readonly version: number
      readonly forceUpdate: Integer | null
      readonly warnings: readonly string[]
    }
  | { readonly kind: 'refused'; readonly detail: ResultDetail }

/**
 * The calls of an operation, one after another. Each call can depend on the reply to the previous one. The caller makes
 * the calls, on an engine or on a simulated copy, and handles engines that do not answer.
 */
export type Calls<Result = Outcome> = Generator<OperationCall, Result, CallReply>

/** The request that replaces a spec, or the reason why nothing is sent. */
export type SpecChange =
  | {
      readonly body: object
      readonly query?: Readonly<Record<string, string | number | boolean>>
      readonly forceUpdate?: Integer | null
    }
  | { readonly refusal: ResultDetail }
  | { readonly isUnchanged: true }

/**
 * Reads an object, changes its spec and sends it with the version that was read. Tries again once if someone else has
 * changed the object in between.
 * Source of the error text: moby/swarmkit manager/state/store/memory.go (ErrSequenceConflict)
 */
export function* updateSpec(path: string, change: (spec: object) => SpecChange): Calls {
  const outcome = yield* trySpecUpdate(path, change)
  const isOutdated =
    outcome.kind === 'refused' &&
    outcome.detail.kind === 'refused' &&
    /update out of sequence/.test(outcome.detail.text)
  return isOutdated ? yield* trySpecUpdate(path, change) : outcome
}

function* trySpecUpdate(path: string, change: (spec: object) => SpecChange): Calls {
  const found = yield* readObject(path)
  if (!found.ok) return refusedBy(found)
  const { Spec: spec, Version } = asObject(found.value as ApiService & ApiNode)
  const { Index: version } = asObject(Version)
  if (typeof version !== 'number' || typeof spec !== 'object' || spec === null) {
    const problem = { kind: 'bad-answer', path, detail: 'an object without a version or a spec' } as const
    return refusedOutcome({ kind: 'not-sent', problem })
  }
  const changed = change(spec)
  if ('refusal' in changed) return refusedOutcome(changed.refusal)
  if ('isUnchanged' in changed) return acceptedOutcome()
  const { body, query = {}, forceUpdate = null } = changed
  const sent = yield { kind: 'call', method: 'POST', path: `${path}/update`, query: { version, ...query }, body }
  return sent.ok ? acceptedOutcome({ version, forceUpdate, warnings: warningsIn(sent.value) }) : refusedBy(sent)
}

export function* readObject(path: string): Calls<CallReply> {
  return yield { kind: 'call', method: 'GET', path, query: {} }
}

type Accepted = Omit<Extract<Outcome, { readonly kind: 'accepted' }>, 'kind'>

export const acceptedOutcome = (result: Accepted = WITHOUT_SPEC_CHANGE): Outcome => ({ kind: 'accepted', ...result })

const WITHOUT_SPEC_CHANGE: Accepted = { version: 0, forceUpdate: null, warnings: [] }

export const refusedOutcome = (detail: ResultDetail): Outcome => ({ kind: 'refused', detail })

export const refusedBy = (reply: RefusedCall): Outcome => refusedOutcome(readRefusal(reply))

export const readRefusal = ({ text, problem }: RefusedCall): CallRefusal =>
  problem === undefined ? { kind: 'refused', text } : { kind: 'forbidden', problem }

export type RefusedCall = Extract<CallReply, { readonly ok: false }>

/** Nodes answer an update with an empty body, services with their warnings or `null`. */
function warningsIn(value: unknown): readonly string[] {
  const { Warnings: warnings } = asObject(value as { readonly Warnings?: unknown })
  return Array.isArray(warnings) ? warnings.filter(warning => typeof warning === 'string') : []
}
