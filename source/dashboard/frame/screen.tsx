import { type ReactNode, useMemo } from 'react'
import { span } from '../../text/row.ts'
import { WARNING } from '../../text/theme/theme.ts'
import type { Area } from '../components/area.ts'
import { BehindCardContext, PaletteContext, useDashboardState, usePalette } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { isLogFullScreen } from '../screens/logs/log-options.ts'
import { Panes } from '../screens/panels/panes.tsx'
import { isObjectMissing, placePanels } from '../screens/place-panels.ts'
import { findScreen } from '../screens/registry.ts'
import { lacksTasks } from '../state/live-state.ts'
import { currentView, serviceIdOfScreen } from '../state/screen.ts'

type ScreenProps = { readonly body: Area; readonly hasCard?: boolean }

/**
 * The current screen. Without a live connection, the data is stale and loses its colours. Behind a card it is faint,
 * except on a slow connection, where writing each cell again would delay the card.
 */
export function Screen({ body, hasCard = false }: ScreenProps): ReactNode {
  const state = useDashboardState()
  const palette = usePalette()
  const isFaded = state.swarm.polling.link.kind !== 'live' && !lacksTasks(state)
  const isFaint = hasCard && state.settings.isOutputLimited !== true
  const screenPalette = useMemo(() => ({ ...palette, isFaded, isFaint }), [palette, isFaded, isFaint])
  // Without a border, the first and last letters of its lines would stay beside the card.
  if (hasCard && isLogFullScreen(state)) return null
  const { Summary } = findScreen(currentView(state).screen)
  const { top, bands } = placePanels(state, body)
  return (
    <PaletteContext value={screenPalette}>
      <BehindCardContext value={isFaint}>
        {isObjectMissing(state) && <MissingObject body={body} />}
        {top > 0 && Summary !== undefined && (
          <Summary height={top} shown={bands.flat().map(({ panel }) => panel.name)} />
        )}
        <Panes bands={bands} />
      </BehindCardContext>
    </PaletteContext>
  )
}

function MissingObject({ body }: ScreenProps): ReactNode {
  const state = useDashboardState()
  const { screen } = currentView(state)
  const kind = serviceIdOfScreen(screen) === null ? screen.ref?.kind : 'service'
  const [title, text] =
    state.past === null
      ? [`This ${kind} was not found`, 'It was removed, or is missing from the latest data.']
      : [`This ${kind} did not exist at this time`, 'It was created later or removed earlier.']
  return (
    <Panel {...body} title={[span(title, WARNING)]}>
      <Line>{`${text} Esc goes back.`}</Line>
    </Panel>
  )
}
