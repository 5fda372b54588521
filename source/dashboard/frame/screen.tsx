import { type ReactNode, useMemo } from 'react'
import { span } from '../../text/row.ts'
import { WARNING } from '../../text/theme/theme.ts'
import type { Area } from '../components/area.ts'
import { PaletteContext, useDashboardState, usePalette } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { Panes } from '../screens/panels/panes.tsx'
import { isObjectMissing, placePanels } from '../screens/place-panels.ts'
import { findScreen } from '../screens/registry.ts'
import { lacksTasks } from '../state/live-state.ts'
import { currentView, serviceIdOfScreen } from '../state/screen.ts'

type ScreenProps = { readonly body: Area }

/** The current screen. Without a live connection, the data is stale and loses its colours. */
export function Screen({ body }: ScreenProps): ReactNode {
  const state = useDashboardState()
  const palette = usePalette()
  const isFaded = state.swarm.polling.link.kind !== 'live' && !lacksTasks(state)
  const screenPalette = useMemo(() => ({ ...palette, isFaded }), [palette, isFaded])
  const { Summary } = findScreen(currentView(state).screen)
  const { top, bands } = placePanels(state, body)
  return (
    <PaletteContext value={screenPalette}>
      {isObjectMissing(state) && <MissingObject body={body} />}
      {top > 0 && Summary !== undefined && <Summary height={top} shown={bands.flat().map(({ panel }) => panel.name)} />}
      <Panes bands={bands} />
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
