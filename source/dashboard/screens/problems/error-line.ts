/* The program's own error in the list of problems. It is only for the live screen. */

import { SECOND_MS } from '../../../basics/time-units.ts'
import type { LogTailRef } from '../../../swarm/api/references.ts'
import { describeTaskEnd } from '../../../swarm/cluster/slots/task-end.ts'
import { parseLogMessage } from '../../../swarm/logs/parse-message.ts'
import { findResource, isLogTail, type LogTailResource, tailOf } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { explainSlot } from '../slot/explanation.ts'
import { findReadableLog, tailRef } from '../slot/logged-tasks.ts'
import { type Cause, formatFailureText } from './cause.ts'

/** Adds the program's error to the exit code of a crash, once a log with that has arrived. */
export function quoteErrorLine(state: State, cause: Cause): Cause {
  const task = cause.failure?.crashed && explainSlot(cause.failure.crashed).task
  const reason = task ? findQuote(state, tailRef(task)) : ''
  if (cause.failure === undefined || !task || reason === '') return cause
  const failure = { ...cause.failure, reason, exit: `exit code ${describeTaskEnd(task, null).exitCode}` }
  return { ...cause, text: formatFailureText(failure), failure }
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
function findQuote(state: State, { end }: LogTailRef): string {
  const logs = listTails(state).flatMap(tail => (tail.ref.end === end ? tailOf(tail) : []))
  const log = logs.findLast(({ lines }) => lines.length > 0)
  return parseLogMessage(log?.lines[log.errorIndex] ?? '').text
}

/** In the order of their requests. */
const listTails = ({ swarm: { resources }, past }: State): readonly LogTailResource[] =>
  past === null ? Object.values(resources).filter(isLogTail) : []
