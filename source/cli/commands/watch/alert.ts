import { createHash } from 'node:crypto'
import { formatShortDuration } from '../../../basics/durations.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { findReadingSource } from '../../../dashboard/state/hosts.ts'
import type { State } from '../../../dashboard/state/state.ts'
import type { ProblemKind } from '../../../swarm/doctor/verdict.ts'
import { maskTextStrictly } from '../../../swarm/masking/mask-text.ts'
import type { StatusSource } from '../../../swarm/status-report.ts'
import type { AlertSeverity, ProblemChange } from './follow-problems.ts'
import { describeFinalState, nameSwarm } from './summary.ts'

/** The input of the user's command. Its names are documented in media/docs/reference.md and do not change. */
export type Alert = {
  readonly event: ProblemChange['event']
  /** The same in all messages about one problem, also after a restart of swarmtop. */
  readonly id: string
  readonly severity: AlertSeverity
  readonly object: string
  readonly kinds: readonly ProblemKind[]
  readonly text: string
  /** One line for a person, with the swarm and the effects. */
  readonly summary: string
  /** ISO 8601, as are all times. */
  readonly since: string
  readonly time: string
  readonly durationSeconds: number
  readonly source: StatusSource
}

/** A change of a problem for the user's command, and as a `line` of the log. */
export type DescribedChange = {
  readonly alert: Alert
  /** The ID of the alert about the node that a service waits for. */
  readonly causeId: string | null
  /** `2026-11-21T12:01:35.000Z end critical after 95 s: api: 0 of 3 running`. */
  readonly line: string
}

/** `machine`: the name of the machine that this program runs on. */
export function describeChange(change: ProblemChange, state: State, machine: string): DescribedChange {
  const { event, problem, since, lastedMs, isUnsolved } = change
  const { key, severity, object, kinds, causeKey } = problem
  const source = findReadingSource(state)
  const durationSeconds = Math.round(lastedMs / SECOND_MS)
  const after = `after ${formatShortDuration(durationSeconds * SECOND_MS)}`
  const finalState = event === 'end' ? describeFinalState(change, state.swarm.reading?.cluster ?? null) : null
  const status = finalState === null ? severity : `${isUnsolved ? 'closed' : 'resolved'} ${after}`
  const summary = `${status} [swarm ${nameSwarm(state, machine)}] ${finalState?.text ?? problem.summary}`
  const alert = {
    event,
    id: createId(key),
    severity,
    object: maskTextStrictly(object),
    kinds,
    text: truncate(maskTextStrictly(problem.text), MAX_TEXT_LENGTH),
    summary: truncate(maskTextStrictly(summary).replace(/\s+/g, ' '), MAX_SUMMARY_LENGTH),
    since: new Date(since).toISOString(),
    time: new Date(state.now).toISOString(),
    durationSeconds,
    source: { kind: source.kind, name: maskTextStrictly(source.name) },
  }
  const remark = finalState?.isRemark ? `; ${maskTextStrictly(finalState.text)}` : ''
  const line = `${alert.time} ${event} ${severity}${finalState === null ? '' : ` ${after}`}: ${alert.text}${remark}`
  return { alert, causeId: causeKey === undefined ? null : createId(causeKey), line }
}

/** Adds the age to the summary of an alert that is sent late, because a phone shows only the time of its arrival. */
export function addAge(alert: Alert, now: number): Alert {
  const ageMs = now - Date.parse(alert.time)
  if (ageMs <= MAX_UNMENTIONED_AGE_MS) return alert
  const age = ` (this message is ${formatShortDuration(ageMs)} old)`
  return { ...alert, summary: `${truncate(alert.summary, MAX_SUMMARY_LENGTH - age.length)}${age}` }
}

const MAX_UNMENTIONED_AGE_MS = 2 * MINUTE_MS

const createId = (key: string): string => createHash('sha256').update(key).digest('hex').slice(0, 16)

/** Linux limits the length of an environment variable. */
const MAX_TEXT_LENGTH = 2000
/** ntfy turns a message of more than 4 KiB into an attachment. */
const MAX_SUMMARY_LENGTH = 1000

const truncate = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`
