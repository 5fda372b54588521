import { renderToString } from 'ink'
import { useLayoutEffect } from 'react'
import { Dashboard } from '../../../source/dashboard/app.tsx'
import { targetAt } from '../../../source/dashboard/frame/mouse-target.ts'
import { type ClickableRows, ClickableRowsContext } from '../../../source/dashboard/screens/panels/use-list.ts'
import type { MouseTarget } from '../../../source/dashboard/state/event.ts'
import type { State } from '../../../source/dashboard/state/state.ts'

/**
 * Returns the target of a click on a cell of the frame for this state. It does not use ink-testing-library, which keeps
 * each instance and its streams for ever.
 */
export function clickTargetsOf(state: State): (column: number, row: number) => MouseTarget | null {
  const rows: ClickableRows = new Map()
  let drawn = rows
  // The dashboard removes its rows at the end of `renderToString`.
  const copyRows = () => {
    drawn = new Map(rows)
  }
  renderToString(
    <ClickableRowsContext value={rows}>
      <Dashboard state={state} />
      <AfterLayout onLayout={copyRows} />
    </ClickableRowsContext>,
    { columns: state.ui.size.columns },
  )
  return (column, row) => targetAt(state, drawn, column, row)
}

function AfterLayout({ onLayout }: { readonly onLayout: () => void }) {
  useLayoutEffect(onLayout)
  return null
}
