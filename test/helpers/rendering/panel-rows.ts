import { listRows } from '../../../source/dashboard/screens/panels/rows.ts'
import { findPanel, type PanelName, type RowOf } from '../../../source/dashboard/screens/registry.ts'
import type { State } from '../../../source/dashboard/state/state.ts'

/** The rows of a panel as on the screen. */
export function rowsOf<Name extends PanelName>(state: State, name: Name): readonly RowOf<Name>[] {
  return listRows(state, findPanel(name)) as readonly RowOf<Name>[]
}
