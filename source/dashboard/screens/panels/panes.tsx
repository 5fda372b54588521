import { Box } from 'ink'
import { Fragment, type ReactNode } from 'react'
import type { Row } from '../../../text/row.ts'
import { span } from '../../../text/row.ts'
import { KEY, QUIET } from '../../../text/theme/theme.ts'
import { titleWidth } from '../../components/area.ts'
import { useDashboardState, useWidth, WidthContext } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { lacksTasks } from '../../state/live-state.ts'
import { currentView } from '../../state/screen.ts'
import type { Band, PlacedPanel } from './panel.ts'
import { panelTitle } from './panel-title.ts'

/** The panels of a layout. */
export function Panes({ bands }: { readonly bands: readonly Band[] }): ReactNode {
  return bands.map(band => (
    <Box key={band[0]?.panel.name} flexShrink={0}>
      {band.map(placed => (
        <Box key={placed.panel.name} flexDirection="column" flexShrink={0}>
          <WidthContext value={placed.area.width}>
            <Pane {...placed} />
            {placed.below && <Panes bands={placed.below} />}
            {placed.details?.map(({ detail, height, isFocused, offset }) => (
              <Fragment key={detail.name}>
                {detail.draw({ width: placed.area.width, height, isFocused, offset })}
              </Fragment>
            ))}
          </WidthContext>
        </Box>
      ))}
    </Box>
  ))
}

/** Renders the component of a panel with its size, its title and its focus. */
function Pane({ panel, area, tabs, details, focusKeys = '' }: PlacedPanel): ReactNode {
  const state = useDashboardState()
  const isFocused = currentView(state).focus === panel.name && !details?.some(detail => detail.isFocused)
  if (lacksTasks(state) && panel.worksWithoutTasks !== true) {
    // The count in the title would be 0.
    const title = panelTitle(state, { panel: { ...panel, isCounted: false }, tabs: [] }, titleWidth(area))
    return (
      <Panel {...area} title={title} isFocused={isFocused}>
        <WaitingForTasks />
      </Panel>
    )
  }
  const keys = focusKeys === '' ? [] : [span(`${focusKeys} `, KEY)]
  const title = [...keys, ...panelTitle(state, { panel, tabs }, titleWidth(area))]
  return <panel.Component {...area} title={title} isFocused={isFocused} hasDetails={details !== undefined} />
}

type SummaryProps = {
  readonly height: number
  readonly title: string
  readonly note?: Row
  readonly children: ReactNode
}

/** A few lines about the object of a screen, above its panels. It cannot have the focus. */
export function Summary({ children, ...panel }: SummaryProps): ReactNode {
  const isWaiting = lacksTasks(useDashboardState())
  return (
    <Panel {...panel} width={useWidth()}>
      {isWaiting ? <WaitingForTasks /> : children}
    </Panel>
  )
}

const WaitingForTasks = (): ReactNode => <Line look={QUIET}>Tasks are still being read…</Line>
