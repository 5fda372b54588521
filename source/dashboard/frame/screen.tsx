import { Box } from 'ink'
import { type ReactNode, useMemo } from 'react'
import type { Area } from '../components/area.ts'
import { LooksContext, useDashboardState, useLooks, WidthContext } from '../components/contexts.ts'
import { BORDER_ROWS } from '../components/drawn-panel.ts'
import { Lines } from '../components/line.tsx'
import { Panel } from '../components/panel.tsx'
import { cutRows } from '../components/text/command-rows.ts'
import type { PlacedPanel } from '../screens/panel.ts'
import { drawPlaced, placePanels } from '../screens/place-panels.ts'
import { lacksTasks } from '../state/live-state.ts'

/** The panels of the current screen. Without a live connection, the data is stale and loses its colours. */
export function Screen({ body }: { readonly body: Area }): ReactNode {
  const state = useDashboardState()
  const looks = useLooks()
  const isFaded = state.swarm.polling.link.kind !== 'live' && !lacksTasks(state)
  const screenLooks = useMemo(() => ({ ...looks, isFaded }), [looks, isFaded])
  return (
    <LooksContext value={screenLooks}>
      {placePanels(state, body, looks).map((band, top) => (
        <Box key={top} flexShrink={0}>
          {band.map((placed, left) => (
            <ScreenPanel key={left} placed={placed} />
          ))}
        </Box>
      ))}
    </LooksContext>
  )
}

function ScreenPanel({ placed }: { readonly placed: PlacedPanel }): ReactNode {
  const { boxes, rowsBelow = [] } = drawPlaced(useDashboardState(), placed, useLooks())
  const { width } = placed.area
  return (
    <Box flexDirection="column" flexShrink={0} width={width}>
      {boxes.map(({ area, title, note, isFocused, rows }, index) => (
        <Panel key={index} width={area.width} height={area.height} title={title} note={note} isFocused={isFocused}>
          <Lines rows={cutRows(rows, Math.max(0, area.height - BORDER_ROWS))} isTable />
        </Panel>
      ))}
      <WidthContext value={width}>
        <Lines rows={rowsBelow} isTable />
      </WidthContext>
    </Box>
  )
}
