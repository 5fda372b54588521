import { splitOffCause } from '../../../operations/consequences/consequence.ts'
import { formatOperation } from '../../../operations/operation.ts'
import { formatResultDetail, listShortResults } from '../../../operations/progress/result-detail.ts'
import { type Row, span } from '../../../text/row.ts'
import { QUIET, weightLook } from '../../../text/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { isInPause } from '../../state/journal.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { EventRow } from './earlier-events.ts'

/**
 * The cause of an event has no colour. If a command does not fit, the name of its operation replaces it: a part of a
 * command would be another command.
 */
export function entryRow(state: State, entry: JournalEntry, timeText: string, width: number): Row {
  const { measure, fitDomain, toPrintable } = typesetterOf(state)
  const { text, weight } = describeEntry(entry)
  const time = span(timeText, QUIET)
  const room = width - measure(time.text)
  const look = weightLook(weight)
  if (entry.kind === 'happening') {
    const { repeated } = entry
    // The number of failures matters less than their cause.
    const uncounted = repeated && { ...entry, repeated: { ...repeated, times: 0 } }
    const [effect, cause] = splitOffCause(uncounted && measure(text) > room ? describeEntry(uncounted).text : text)
    return [time, ...fitDomain([span(effect, look), span(cause)], room)]
  }
  if (entry.kind === 'operation' && entry.result.kind === 'converged') {
    const { detail } = entry.result
    const shorter = listShortResults(detail).map(short => text.replace(formatResultDetail(detail), () => short))
    const rows = [text, ...shorter].map(one => fitDomain([span(one, look)], room))
    return [time, ...(rows.find(row => measure(row) <= room) ?? rows.at(-1) ?? [])]
  }
  if (entry.kind !== 'operation' || entry.result.kind !== 'asked') return [time, ...fitDomain([span(text, look)], room)]
  const command = toPrintable(text)
  return [time, span(measure(command) <= room ? command : formatOperation(entry.operation), look)]
}

export const formatEventTime = (row: EventRow, { ui }: State): string =>
  row.kind !== 'earlier' && isInPause(row) ? 'in pause' : formatClockTime(row.at, ui.preferences.timeZone)
