import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { PaletteContext, useDashboardState, usePalette } from '../components/contexts.ts'
import { Line } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { span } from '../components/text/row.ts'
import { WARNING } from '../components/theme/theme.ts'
import type { ScreenProps } from '../screens/panels/panel.ts'
import { Panes } from '../screens/panels/panes.tsx'
import { isObjectMissing, placePanels } from '../screens/place-panels.ts'
import { findScreen } from '../screens/registry.ts'
import { lacksTasks } from '../state/live-state.ts'
import { currentView, serviceIdOf } from '../state/screen.ts'

/** The current screen. Without a live connection, the data is stale and loses its colours. */
export function Screen({ body }: ScreenProps): ReactNode {
  const state = useDashboardState()
  const palette = usePalette()
  const isFaded = state.swarm.polling.link.kind !== 'live' && !lacksTasks(state)
  const screenPalette = useMemo(() => ({ ...palette, isFaded }), [palette, isFaded])
  const { Component = OnlyPanels } = findScreen(currentView(state).screen)
  return (
    <PaletteContext value={screenPalette}>
      {isObjectMissing(state) ? <MissingObject body={body} /> : <Component body={body} />}
    </PaletteContext>
  )
}

function OnlyPanels({ body }: ScreenProps): ReactNode {
  return <Panes bands={placePanels(useDashboardState(), body).bands} />
}

function MissingObject({ body }: ScreenProps): ReactNode {
  const state = useDashboardState()
  const { screen } = currentView(state)
  const kind = serviceIdOf(screen) === null ? screen.ref?.kind : 'service'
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
