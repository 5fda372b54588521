import type { ReactNode } from 'react'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { layoutTwo, lowerBand, MIN_ROWS_FOR_TWO, placeAlone, summaryHeight } from '../panels/layout.ts'
import type { ScreenDefinition, ScreenLayout, ScreenProps } from '../panels/panel.ts'
import { Panes } from '../panels/panes.tsx'
import { ServiceSummary } from '../service/service-summary.tsx'
import { hasService } from '../shown-service.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { measureFacts, WHY } from './why-panel.tsx'

/** The page of a slot: why it is in its state, and its tasks. */
export const SLOT_SCREEN = {
  name: 'slot',
  panels: [WHY, TASKS],
  firstFocus: 'tasks',
  needs: () => [{ kind: 'networks' }],
  exists: hasService,
  layout: layoutSlot,
  Component: SlotScreen,
} as const satisfies ScreenDefinition

function SlotScreen({ body }: ScreenProps): ReactNode {
  const { top, bands } = layoutSlot(useDashboardState(), body)
  return (
    <>
      <ServiceSummary height={top} />
      <Panes bands={bands} />
    </>
  )
}

/** The explanation is shown in full if it has the focus. In a small window, the other panels are then as small as possible. */
function layoutSlot(state: State, body: Area): ScreenLayout {
  const { focus } = currentView(state)
  const rows = measureFacts(state, body.width)
  const parts = { upper: WHY, lower: [TASKS], beside: [], shownBeside: null, rows } as const
  if (focus !== 'story' || body.height - summaryHeight(body) < MIN_ROWS_FOR_TWO) return layoutTwo(body, focus, parts)
  const isTight = rows + BORDER_ROWS + MIN_TASKS_HEIGHT > body.height - summaryHeight(body)
  const summary = isTight ? MIN_SUMMARY_HEIGHT : summaryHeight(body)
  const upperHeight = Math.min(rows + BORDER_ROWS, body.height - summary - MIN_TASKS_HEIGHT)
  const { width } = body
  const bands = [
    [placeAlone(WHY, { width, height: upperHeight })],
    lowerBand({ width, height: body.height - summary - upperHeight }, focus, parts),
  ]
  return { top: summary, bands }
}

/** A border, the headings and one task. */
const MIN_TASKS_HEIGHT = 4
const MIN_SUMMARY_HEIGHT = 3
