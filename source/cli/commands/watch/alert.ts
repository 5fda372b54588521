import { createHash } from 'node:crypto'
import { formatShortDuration } from '../../../basics/durations.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { maskTextStrictly } from '../../../swarm/masking/mask-text.ts'
import type { StatusSource } from '../../../swarm/status-report.ts'
import type { AlertSeverity, ProblemChange } from './follow-problems.ts'

/** The input of the user's command. Its names are documented in media/docs/reference.md and do not change. */
export type Alert = {
  readonly event: ProblemChange['event']
  /** The same in all messages about one problem, also after a restart of swarmtop. */
  readonly id: string
  readonly severity: AlertSeverity
  readonly object: string
  readonly text: string
  /** ISO 8601, as are all times. */
  readonly since: string
  readonly time: string
  readonly durationSeconds: number
  readonly source: StatusSource
}

export function describeChange(
  { event, problem, since, lastedMs }: ProblemChange,
  { source, time }: { readonly source: StatusSource; readonly time: number },
): Alert {
  const { key, severity, object, text } = problem
  return {
    event,
    id: createHash('sha256').update(key).digest('hex').slice(0, 16),
    severity,
    object: maskTextStrictly(object),
    text: truncate(maskTextStrictly(text)),
    since: new Date(since).toISOString(),
    time: new Date(time).toISOString(),
    durationSeconds: Math.round(lastedMs / SECOND_MS),
    source: { kind: source.kind, name: maskTextStrictly(source.name) },
  }
}

/** Linux limits the length of an environment variable. */
const MAX_TEXT_LENGTH = 2000
const truncate = (text: string): string =>
  text.length <= MAX_TEXT_LENGTH ? text : `${text.slice(0, MAX_TEXT_LENGTH - 1)}…`

/** One line of the log: `2026-11-21T12:01:35.000Z end critical after 95 s: api has nothing running, 3 wanted`. */
export function formatAlert({ event, severity, text, time, durationSeconds }: Alert): string {
  const duration = event === 'end' ? ` after ${formatShortDuration(durationSeconds * SECOND_MS)}` : ''
  return `${time} ${event} ${severity}${duration}: ${text}`
}
