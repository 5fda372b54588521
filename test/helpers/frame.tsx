import { renderToString } from 'ink'
import { drawDashboard } from '../../source/dashboard/draw-dashboard.ts'
import type { TerminalLooks } from '../../source/dashboard/drawing/theme.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { FrameView } from '../../source/dashboard/terminal/frame-view.tsx'

/** Renders the dashboard as text, without colours and trailing spaces. */
export function frameOf(state: State, looks: Partial<TerminalLooks> = {}): string {
  const frame = drawDashboard(state, { depth: 1, isAscii: false, ...looks })
  return renderToString(<FrameView frame={frame} />, { columns: state.ui.size.columns })
}
