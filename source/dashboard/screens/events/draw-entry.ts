import { formatOperation } from '../../../operations/operation.ts'
import { commandInRow } from '../../components/text/command-rows.ts'
import { type Row, rowWidth, span } from '../../components/text/row.ts'
import { removeNodeDomain } from '../../components/text/short-names.ts'
import { type Looks, QUIET, weightLook } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { describeEntry } from '../../state/journal-text.ts'
import type { JournalEntry } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'

/** If a command does not fit, the name of its operation replaces it: a part of a command would be another command. */
export function entryRow(entry: JournalEntry, gap: string, width: number, state: State, looks: Looks): Row {
  const { text, weight } = describeEntry(entry)
  const time = span(`${formatClockTime(entry.at, state.ui.preferences.timeZone)}${gap}`, QUIET)
  const isCommand = entry.kind === 'operation' && entry.result.kind === 'asked'
  const shownText = isCommand
    ? (commandInRow(text, width - rowWidth([time], looks), looks) ?? formatOperation(entry.operation))
    : text
  const spans = [span(shownText, weightLook(weight))]
  return [time, ...(isCommand ? spans : removeNodeDomain(spans, width - rowWidth([time], looks), looks))]
}
