import { renderToString } from 'ink'
import { Dashboard } from '../../source/dashboard/app.tsx'
import type { TerminalLooks } from '../../source/dashboard/components/theme/theme.ts'
import type { State } from '../../source/dashboard/state/state.ts'

/** Renders the dashboard as text, without colours and trailing spaces. */
export function frameOf(state: State, looks: Partial<TerminalLooks> = {}): string {
  const terminal = { depth: 1, isAscii: false, ...looks } as const
  return renderToString(<Dashboard state={state} terminal={terminal} />, { columns: state.ui.size.columns })
}
