import { renderToString } from 'ink'
import { Dashboard } from '../dashboard/app.tsx'
import { loadCharts } from '../dashboard/components/chart/load-charts.ts'
import { withNavigation } from '../dashboard/state/change-state.ts'
import type { State } from '../dashboard/state/state.ts'
import { isOwnCommand } from '../operations/maintenance/node-work.ts'
import { createTextsMasker } from '../recording/mask-texts.ts'
import { maskMessage } from '../swarm/masking/mask-message.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { maskUserSecrets } from './redact-state.ts'

/** Renders the dashboard as rows of text with colours. Secrets are masked, because the result is stored in files. */
export const drawFrame = (state: State): Promise<string> => drawMaskedState(maskRealTexts(maskUserSecrets(state)))

/**
 * Like `drawFrame`, for a tape. Its author has chosen to show the typed texts and the scenario, so commands in them lose
 * only their passwords. In real data, any argument may be a password.
 */
export function drawTapeFrame(state: State, hasRealData: boolean): Promise<string> {
  const typed = maskUserSecrets(state, maskMessage)
  if (!hasRealData) return drawMaskedState(maskWrittenTexts(typed))
  const { prompt } = maskWrittenTexts(typed.ui.navigation)
  return drawMaskedState(withNavigation(maskRealTexts(maskUserSecrets(state)), { prompt }))
}

const maskRealTexts = createTextsMasker(text => (isOwnCommand(text) ? text : maskTextStrictly(text)))
const maskWrittenTexts = createTextsMasker(text => (isOwnCommand(text) ? text : maskMessage(text)))

async function drawMaskedState(state: State): Promise<string> {
  await loadCharts()
  return renderToString(<Dashboard state={state} />, { columns: state.ui.size.columns })
}
