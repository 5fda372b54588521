import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { plainText } from '../../components/log/ansi-colours.ts'
import type { OpenLog } from '../../state/log.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import type { LogLineList } from './log-lines.ts'
import { isLogFullScreen, logOptionsOf } from './log-options.ts'
import { listLogProblems } from './log-problems.ts'

/** More would leave too little room for the log. */
export const MAX_LOG_PROBLEMS = 3

/** The cells for lines. In full screen there is no border, but one row for the title. */
export function logArea(state: State, log: OpenLog): { readonly rows: number; readonly columns: number } {
  const problemRows = Math.min(MAX_LOG_PROBLEMS, listLogProblems(state, log).length)
  const isFullScreen = isLogFullScreen(state)
  const { columns, rows } = bodySize(state.ui.size, isFullScreen)
  return isFullScreen
    ? { columns, rows: Math.max(1, rows - 1 - problemRows) }
    : { columns: columns - BORDER_COLUMNS, rows: Math.max(1, rows - BORDER_ROWS - problemRows) }
}

/** The index of the top line while the end is shown. An estimate for wrapped lines. */
export function maxTopIndex(state: State, log: OpenLog, shown: LogLineList): number {
  const { rows, columns } = logArea(state, log)
  if (!logOptionsOf(state).isWrapped) return Math.max(0, shown.count - rows)
  let left = rows
  let index = shown.count
  while (index > 0) {
    const line = shown.at(index - 1)?.line
    left -= line === undefined ? 1 : Math.max(1, Math.ceil((plainText(line).length + PREFIX_COLUMNS) / columns))
    if (left < 0) break
    index -= 1
  }
  return Math.min(index, Math.max(0, shown.count - 1))
}

/** An estimate of the time, the name and the separator before the text. */
const PREFIX_COLUMNS = 14

/** The index of the top line. `last`: its index while the end is shown. */
export const topIndex = (log: OpenLog, shown: LogLineList, last: number): number =>
  log.topLine === null ? last : Math.min(last, shown.indexOf(log.topLine))
