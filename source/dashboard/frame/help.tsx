import type { ReactNode } from 'react'
import { sum } from '../../basics/amounts.ts'
import { addMargins, type Row, span } from '../../text/row.ts'
import { KEY, PLAIN, QUIET, selectedLook, titleLook, WARNING } from '../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../components/area.ts'
import { Card } from '../components/card.tsx'
import { useDashboardState, useTypesetter, useWidth } from '../components/contexts.ts'
import { Line, Lines } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { formatPosition, visibleWindow, type Window } from '../components/table/list-size.ts'
import { type HelpCell, type HelpLine, measureHelpColumns } from '../input/help-entry.ts'
import { findHelpPage } from '../input/help-keys.ts'

/** The menu as a card over the screen, or the list of all keys and commands in its place. */
export function Help({ body }: { readonly body: Area }): ReactNode {
  const state = useDashboardState()
  const { helpSearch } = state.ui.navigation
  const { isMenu, lines, selected } = findHelpPage(state)
  const window = visibleWindow(lines.length, body.height - BORDER_ROWS, selected?.line ?? 0)
  const position = formatPosition(window, lines.length)
  const title = [
    span(`Help: ${isMenu ? 'menu' : 'all keys and commands'}`, titleLook(true)),
    span(helpSearch === '' ? '' : ` </${helpSearch}>`, WARNING),
  ]
  const content = <HelpLines lines={lines} window={window} selectedId={selected?.entry.id} />
  if (isMenu) {
    const caption = selected === null ? [] : addMargins([span(selected.entry.text)])
    return (
      <Card body={body} title={title} position={position} caption={caption}>
        {content}
      </Card>
    )
  }
  return (
    <Panel {...body} title={title} position={position} isFocused>
      {lines.length === 0 && (
        <Line look={QUIET}>{`No key or command matches "${helpSearch}". Esc clears the search.`}</Line>
      )}
      {content}
    </Panel>
  )
}

type HelpLinesProps = {
  readonly lines: readonly HelpLine[]
  readonly window: Window
  readonly selectedId: string | undefined
}

function HelpLines({ lines, window, selectedId }: HelpLinesProps): ReactNode {
  const { fit, glyphs } = useTypesetter()
  const widths = spreadColumns(measureHelpColumns(lines), useWidth())
  const drawCell = ({ entry, keys, label, isPossible }: HelpCell, column: number): Row => {
    const isSelected = entry.id === selectedId
    const row = [
      span(isSelected && keys.trim() !== '' ? `${glyphs.pointer} ` : '  ', KEY),
      span(keys, isPossible ? KEY : QUIET),
      span(label, isPossible ? PLAIN : QUIET),
    ]
    return fit(row, widths[column] ?? 0).map(part =>
      isSelected ? span(part.text, selectedLook(part.look, true)) : part,
    )
  }
  const rows = lines
    .slice(window.first, window.end)
    .map(line => ('row' in line ? line.row : line.cells.flatMap(drawCell)))
  return <Lines rows={rows} isTable />
}

/** Each column gets the width of its entries, and an equal part of the rest. */
function spreadColumns(needed: readonly number[], width: number): readonly number[] {
  const spare = Math.floor((width - sum(needed)) / needed.length)
  return needed.map(cells => cells + spare)
}
