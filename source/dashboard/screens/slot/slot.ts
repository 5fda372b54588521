import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { slotsDetail } from '../details/details.tsx'
import { countAdviceRows } from '../panels/advice-panel.tsx'
import { MIN_ROWS_FOR_TWO, placeAlone } from '../panels/layout.ts'
import type { ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { findShownService, hasService } from '../shown-service.ts'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { findReadableLog } from './last-lines.ts'
import { findShownContext } from './shown-slot.ts'
import { WHY } from './why-panel.ts'
import { countFreeRows, MIN_TASKS_HEIGHT, takeUntilFixes } from './why-size.ts'

/** The page of a slot: why it is in its state, and its tasks. */
export const SLOT_SCREEN = {
  name: 'slot',
  panels: [WHY, TASKS],
  firstFocus: 'tasks',
  needs: (_, state) => {
    const context = findShownContext(state)
    return [{ kind: 'networks' }, ...(context === null ? [] : findReadableLog(state, context))]
  },
  exists: hasService,
  layout: layoutSlot,
  details: (state, shown) => {
    const service = findShownService(state)
    const slots = service === null ? [] : slotsDetail(`Slots of ${service.service.name}`, [service])
    return [...selectedTaskDetails(state, shown), ...slots]
  },
} as const satisfies ScreenDefinition

/** The explanation is shown in full if it has the focus. The tasks become a tab if they would hide a fix. */
function layoutSlot(state: State, { width, height }: Area): ScreenLayout {
  const isFocused = currentView(state).focus === WHY.name
  if (height < MIN_ROWS_FOR_TWO || (isFocused && countFreeRows(state, takeUntilFixes(WHY.rows(state))) < 0))
    return { top: 0, bands: [[{ panel: isFocused ? WHY : TASKS, area: { width, height }, tabs: [WHY, TASKS] }]] }
  const maxHeight = isFocused ? height - MIN_TASKS_HEIGHT : Math.floor(height * SHARE_WITHOUT_FOCUS)
  const upper = Math.min(BORDER_ROWS + countAdviceRows(state, WHY, width), maxHeight)
  const bands = [[placeAlone(WHY, { width, height: upper })], [placeAlone(TASKS, { width, height: height - upper })]]
  return { top: 0, bands }
}

const SHARE_WITHOUT_FOCUS = 0.4
