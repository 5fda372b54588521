import { createContext, type ReactNode, use } from 'react'
import { DANGER, QUIET } from '../../../text/theme/theme.ts'
import { Line } from '../line.tsx'
import { type Charts, loadedCharts } from './load-charts.ts'

/** Shows its children when blessed-contrib is loaded, which all charts need. */
export function WithCharts({ children }: { readonly children: ReactNode }): ReactNode {
  const loaded = loadedCharts()
  if (loaded === null) return <Line look={QUIET}>Loading charts…</Line>
  if ('problem' in loaded) return <Line look={DANGER}>{`Can't load the charts: ${loaded.problem}`}</Line>
  return <ChartsContext value={loaded.charts}>{children}</ChartsContext>
}

const ChartsContext = createContext<Charts | null>(null)

export function useCharts(): Charts {
  const charts = use(ChartsContext)
  if (charts === null) throw new Error('The chart is outside <WithCharts>')
  return charts
}
