import { renderToString } from 'ink'
import { Dashboard } from '../../../source/dashboard/app.tsx'
import { loadCharts } from '../../../source/dashboard/components/chart/load-charts.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { Charset, Depth, Terminal } from '../../../source/text/theme/terminal.ts'

// Otherwise a frame would depend on whether an earlier test has shown a chart.
await loadCharts()

export type FrameOptions = { readonly depth?: Depth; readonly isAscii?: boolean }

/** Renders the dashboard as text without trailing spaces. Without a `depth`, it has no colours. */
export function frameOf(state: State, options: FrameOptions = {}): string {
  return renderToString(<Dashboard state={withTerminal(state, options)} />, { columns: state.ui.size.columns })
}

export function withTerminal(state: State, { depth = 1, isAscii = false }: FrameOptions): State {
  return withUi(state, { terminal: TERMINALS[isAscii ? 'ascii' : 'unicode'][depth] })
}

/** The program keeps one object for its terminal, and caches depend on that. */
const terminalsWith = (charset: Charset): Record<Depth, Terminal> => ({
  1: { depth: 1, charset },
  16: { depth: 16, charset },
  256: { depth: 256, charset },
})
const TERMINALS = { ascii: terminalsWith('ascii'), unicode: terminalsWith('unicode') }
