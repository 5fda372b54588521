import { renderToString } from 'ink'
import { Dashboard } from '../dashboard/app.tsx'
import { loadCharts } from '../dashboard/components/chart/load-charts.ts'
import type { State } from '../dashboard/state/state.ts'
import { maskTexts } from '../recording/mask-texts.ts'
import { maskUserSecrets } from './redact-state.ts'

/** Renders the dashboard as rows of text with colours. Secrets are masked, because the result is stored in files. */
export async function drawFrame(state: State): Promise<string> {
  await loadCharts()
  const { columns } = state.ui.size
  return renderToString(<Dashboard state={maskTexts(maskUserSecrets(state))} />, { columns })
}
