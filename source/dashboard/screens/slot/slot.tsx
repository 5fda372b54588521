import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotsDetail } from '../details/details.tsx'
import { countAdviceRows } from '../panels/advice-panel.tsx'
import { layoutTwo, lowerBand, MIN_ROWS_FOR_TWO, placeAlone, summaryHeight } from '../panels/layout.ts'
import type { ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { ServiceSummary } from '../service/service-summary.tsx'
import { findShownService, hasService } from '../shown-service.ts'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { listNeededLogs } from './last-lines.ts'
import { slotFacts } from './why.ts'
import { WHY } from './why-panel.ts'
import { countFreeRows, MIN_SUMMARY_HEIGHT, MIN_TASKS_HEIGHT, takeUntilFixes } from './why-size.ts'

/** The page of a slot: why it is in its state, and its tasks. */
export const SLOT_SCREEN = {
  name: 'slot',
  panels: [WHY, TASKS],
  firstFocus: 'tasks',
  needs: (_, state) => [{ kind: 'networks' }, ...listNeededLogs(state, slotFacts(state))],
  exists: hasService,
  layout: layoutSlot,
  Summary: ServiceSummary,
  details: (state, shown) => {
    const service = findShownService(state)
    const slots = service === null ? [] : slotsDetail(`Slots of ${service.service.name}`, [service])
    return [...selectedTaskDetails(state, shown), ...slots]
  },
} as const satisfies ScreenDefinition

/**
 * The explanation is shown in full if it has the focus. In a small window, the other panels are then as small as possible.
 * The tasks become a tab if they would hide a fix.
 */
function layoutSlot(state: State, body: Area): ScreenLayout {
  const { focus } = currentView(state)
  const rows = countAdviceRows(state, WHY, body.width)
  const parts = { upper: WHY, lower: [TASKS], beside: [], shownBeside: null, rows } as const
  if (focus !== 'story' || body.height - summaryHeight(body) < MIN_ROWS_FOR_TWO) return layoutTwo(body, focus, parts)
  const { width } = body
  if (countFreeRows(state, takeUntilFixes(WHY.rows(state))) < 0) {
    const area = { width, height: body.height - MIN_SUMMARY_HEIGHT }
    return { top: MIN_SUMMARY_HEIGHT, bands: [[{ panel: WHY, area, tabs: [WHY, TASKS] }]] }
  }
  const isTight = rows + BORDER_ROWS + MIN_TASKS_HEIGHT > body.height - summaryHeight(body)
  const summary = isTight ? MIN_SUMMARY_HEIGHT : summaryHeight(body)
  const upperHeight = Math.min(rows + BORDER_ROWS, body.height - summary - MIN_TASKS_HEIGHT)
  const bands = [
    [placeAlone(WHY, { width, height: upperHeight })],
    lowerBand({ width, height: body.height - summary - upperHeight }, focus, parts),
  ]
  return { top: summary, bands }
}
