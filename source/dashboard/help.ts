import type { Area } from './drawing/area.ts'
import { BORDER_ROWS, drawPanel } from './drawing/panel.ts'
import { type Row, span, textWidth } from './drawing/row.ts'
import { KEY, type Looks, PLAIN, QUIET, STRONG, titleLook } from './drawing/theme.ts'
import { visibleText } from './drawing/visible-text.ts'
import { type HelpLine, helpSearch, listHelpLines } from './help-lines.ts'
import { signLook } from './history/past-bar.ts'
import type { State } from './state/state.ts'

/** Every key and command, and what it does. */
export function helpPanelRows(state: State, body: Area, looks: Looks): readonly Row[] {
  const search = helpSearch(state)
  const lines = listHelpLines(state)
  const rows =
    lines.length > 0
      ? helpRows(lines, looks)
      : [[span(`No key or command matches "${search}". Esc clears the search.`)]]
  const height = body.height - BORDER_ROWS
  const first = Math.min(state.ui.navigation.helpOffset, Math.max(0, rows.length - height))
  const end = Math.min(rows.length, first + height)
  const note: Row = end - first < rows.length ? [span(`${first + 1}-${end} of ${rows.length}`, QUIET)] : []
  const panel = drawPanel({
    area: body,
    title: [span('Help', titleLook(true)), search === '' ? span('  Esc closes', QUIET) : span(` </${search}>`, KEY)],
    note,
    isFocused: true,
    rows: rows.slice(first, end),
    looks,
  })
  return panel.rows
}

const GAP = 2

function helpRows(lines: readonly HelpLine[], looks: Looks): readonly Row[] {
  const keysOf = (line: HelpLine) => ('keys' in line ? visibleText(line.keys, looks.isAscii) : '')
  const width = Math.max(...lines.map(line => textWidth(keysOf(line)))) + GAP
  return lines.map(line => {
    if ('title' in line) return [span(line.title, STRONG)]
    const { text, look } = 'sign' in line ? signLook(line.sign, looks) : { text: keysOf(line), look: KEY }
    return [span(`  ${text}${' '.repeat(width - textWidth(text))}`, look), span(line.text, PLAIN)]
  })
}
