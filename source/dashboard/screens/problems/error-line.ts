/* The program's own error in the list of problems. It is only for the live screen. */

import { SECOND_MS } from '../../../basics/time-units.ts'
import type { LogTailRef } from '../../../swarm/api/references.ts'
import { findLastErrorLine } from '../../../swarm/logs/tail.ts'
import { isLogTail, type LogTailResource, tailOf } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { explainSlot } from '../slot/explanation.ts'
import { findReadableLog, tailRef } from '../slot/last-lines.ts'
import type { Cause } from './cause.ts'

/** Replaces the exit code of a crash by the program's error, once a log with that has arrived. */
export function quoteErrorLine(state: State, cause: Cause): Cause {
  const { failure } = cause
  const task = failure?.crashed && explainSlot(failure.crashed).task
  const reason = task ? findErrorLine(state, tailRef(task)) : ''
  return failure && reason !== '' ? { ...cause, text: failure.lead + reason, failure: { ...failure, reason } } : cause
}

/** The log that may give this cause a newer error. Each service gets one request in 30 s. */
export function listNeededErrorLogs(state: State, { failure }: Cause): readonly LogTailRef[] {
  const isOld = ({ ref, requestedAt }: LogTailResource): boolean =>
    ref.end === null || state.now - requestedAt >= INTERVAL_MS
  const logs = failure?.crashed ? findReadableLog(state, failure.crashed) : []
  return logs.filter(({ serviceId }) => listTails(state, serviceId).every(isOld))
}

const INTERVAL_MS = 30 * SECOND_MS

/** The error in the last log of a task that has ended like this one, in any slot; `''` if there is none. Untrusted text. */
function findErrorLine(state: State, { serviceId, end }: LogTailRef): string {
  const logs = listTails(state, serviceId).flatMap(tail => (tail.ref.end === end ? [tailOf(tail).lines] : []))
  const lines = logs.findLast(({ length }) => length > 0) ?? []
  return (lines[findLastErrorLine(lines)] ?? '').trim().replace(TIMESTAMP, '')
}

/** It would take most of the room. */
const TIMESTAMP = /^\[?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?\s+/

/** In the order of their requests. */
const listTails = ({ swarm: { resources }, past }: State, serviceId: string): readonly LogTailResource[] =>
  past === null
    ? Object.values(resources)
        .filter(isLogTail)
        .filter(({ ref }) => ref.serviceId === serviceId)
    : []
