import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { wrapFacts } from '../../components/facts/wrap-facts.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { slotsDetail } from '../details/details.tsx'
import { countAdviceRows } from '../panels/advice-panel.tsx'
import { MIN_ROWS_FOR_TWO, placeAlone } from '../panels/layout.ts'
import type { ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { findSelectedId, listRows } from '../panels/rows.ts'
import { findShownService, hasService } from '../shown-service.ts'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { findReadableLog } from './logged-tasks.ts'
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
  const upper = measureWhy(state, { width, height }, isFocused)
  const bands = [[placeAlone(WHY, { width, height: upper })], [placeAlone(TASKS, { width, height: height - upper })]]
  return { top: 0, bands }
}

/** Keeps room for the highest fix, unless the tasks would lose the rows for the error below them. */
function measureWhy(state: State, { width, height }: Area, isFocused: boolean): number {
  const steady = BORDER_ROWS + countAdviceRows(state, WHY, width)
  if (!isFocused) return Math.min(steady, Math.floor(height * SHARE_WITHOUT_FOCUS))
  const rows = wrapFacts(listRows(state, WHY), width, typesetterOf(state), { selectedId: findSelectedId(state, WHY) })
  const wanted = Math.max(BORDER_ROWS + rows.flat().length, Math.min(steady, height - TASKS_HEIGHT_WITH_ERROR))
  return Math.min(wanted, height - MIN_TASKS_HEIGHT)
}

const SHARE_WITHOUT_FOCUS = 0.4
const TASKS_HEIGHT_WITH_ERROR = MIN_TASKS_HEIGHT + 4
