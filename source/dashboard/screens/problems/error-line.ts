/* The program's own error in the list of problems. It is only for the live screen. */

import { SECOND_MS } from '../../../basics/time-units.ts'
import type { LogTailRef } from '../../../swarm/api/references.ts'
import { findLastErrorLine, shortenLogLine } from '../../../swarm/logs/tail.ts'
import { findResource, isLogTail, type LogTailResource, tailOf } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { explainSlot } from '../slot/explanation.ts'
import { findReadableLog, tailRef } from '../slot/logged-tasks.ts'
import type { Cause } from './cause.ts'

/** Replaces the exit code of a crash by the program's error, once a log with that has arrived. */
export function quoteErrorLine(state: State, cause: Cause): Cause {
  const { failure } = cause
  const task = failure?.crashed && explainSlot(failure.crashed).task
  const reason = task ? findErrorLine(state, tailRef(task)) : ''
  return failure && reason !== '' ? { ...cause, text: failure.lead + reason, failure: { ...failure, reason } } : cause
}

/**
 * The next log to read for these causes. Each service gets one request in 30 s. The service that has waited longest comes first,
 * so that logs that hang don't hold up the others for ever.
 */
export function findNextErrorLog(state: State, causes: readonly Cause[]): readonly LogTailRef[] {
  if (listTails(state).some(({ requestId }) => requestId !== null)) return []
  const findLastRequest = ({ serviceId }: LogTailRef): number =>
    Math.max(0, ...listTails(state).flatMap(({ ref, requestedAt }) => (ref.serviceId === serviceId ? requestedAt : [])))
  return causes
    .flatMap(({ failure }) => (failure?.crashed ? findReadableLog(state, failure.crashed) : []))
    .filter(ref => findResource(state, ref) === null && state.now - findLastRequest(ref) >= INTERVAL_MS)
    .toSorted((one, other) => findLastRequest(one) - findLastRequest(other))
    .slice(0, 1)
}

const INTERVAL_MS = 30 * SECOND_MS

/** The error in the last log of a task that has ended like this one, in any slot; `''` if there is none. Untrusted text. */
function findErrorLine(state: State, { end }: LogTailRef): string {
  const logs = listTails(state).flatMap(tail => (tail.ref.end === end ? [tailOf(tail).lines] : []))
  const lines = logs.findLast(({ length }) => length > 0) ?? []
  return shortenLogLine(lines[findLastErrorLine(lines)] ?? '')
}

/** In the order of their requests. */
const listTails = ({ swarm: { resources }, past }: State): readonly LogTailResource[] =>
  past === null ? Object.values(resources).filter(isLogTail) : []
