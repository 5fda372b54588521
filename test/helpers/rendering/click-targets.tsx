import { render } from 'ink-testing-library'
import { Dashboard } from '../../../source/dashboard/app.tsx'
import { targetAt } from '../../../source/dashboard/frame/mouse-target.ts'
import type { ClickableRows } from '../../../source/dashboard/screens/panels/use-list.ts'
import { ClickableRowsContext } from '../../../source/dashboard/screens/panels/use-list.ts'
import type { MouseTarget } from '../../../source/dashboard/state/event.ts'
import type { State } from '../../../source/dashboard/state/state.ts'

/** Returns the target of a click on a cell of the frame for this state. */
export function clickTargetsOf(state: State): (column: number, row: number) => MouseTarget | null {
  const rows: ClickableRows = new Map()
  const { unmount } = render(
    <ClickableRowsContext value={rows}>
      <Dashboard state={state} />
    </ClickableRowsContext>,
  )
  const drawn = new Map(rows)
  unmount()
  return (column, row) => targetAt(state, drawn, column, row)
}
