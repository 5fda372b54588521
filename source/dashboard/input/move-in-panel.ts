import { BORDER_ROWS } from '../components/area.ts'
import { findAgain } from '../features/history/past-keys.ts'
import { foldSelected, goToInspectHit, shiftInspect } from '../features/inspect/inspect-keys.ts'
import { goToLogHit, scrollLog } from '../features/logs/log-keys.ts'
import { changeWorkSession } from '../features/maintenance/maintenance-run.ts'
import { openChecks } from '../features/navigation/open-checks.ts'
import { moveInLane } from '../features/navigation/open-history.ts'
import { openSelected } from '../features/navigation/open-item.ts'
import { scrollFocusedDetail } from '../features/navigation/scroll-details.ts'
import { moveFocus, moveSelection, selectRow } from '../features/navigation/views.ts'
import { requestRecoveryCard } from '../features/recovery/recovery.ts'
import { findChecksTab } from '../screens/checks/checks.ts'
import { measureWork } from '../screens/maintenance/maintenance.tsx'
import { chooseWorkContent, layOutWork } from '../screens/maintenance/work-panel.tsx'
import { matrixColumns } from '../screens/matrix/matrix.ts'
import { findNextStack } from '../screens/overview/service-lines.ts'
import { measureBody } from '../screens/place-panels.ts'
import { NO_LEADER_ID } from '../screens/problems/problem-list.ts'
import { selectedId } from '../screens/registry.ts'
import { notify, withView } from '../state/change-state.ts'
import { type Step, stay } from '../state/effect.ts'
import { keyHint } from '../state/key-hints.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { isEventSearch } from './search.ts'

/** Moves the selection of the panel in focus. Logs and details have no selection, so they scroll. */
export function move(state: State, by: 'row' | 'page' | 'end', direction: 1 | -1): Step {
  if (currentView(state).focus === 'logs') return stay(scrollLog(state, by, direction))
  const paged = by === 'page' ? (scrollWorkPanel(state, direction) ?? selectNextStack(state, direction)) : null
  return stay(paged ?? scrollFocusedDetail(state, by, direction) ?? moveSelection(state, by, direction))
}

function selectNextStack(state: State, direction: 1 | -1): State | null {
  const id = currentView(state).focus === 'services' ? findNextStack(state, direction) : null
  return id === null ? null : selectRow(state, 'services', id)
}

/** Moves between the parts of a row, or to the next tab or panel if rows have no parts. */
export function moveSideways(state: State, direction: 1 | -1): Step {
  const { focus } = currentView(state)
  const tab = findChecksTab(state, direction)
  if (tab !== null) return stay(openChecks(state, tab))
  if (focus === 'inspect') return stay(shiftInspect(state, direction))
  if (focus === 'lanes') return stay(moveInLane(state, direction))
  return stay(focus === 'matrix' ? moveInMatrix(state, direction) : moveFocus(state, direction))
}

/** Opens the selected item, or the recovery for a missing leader. In inspect, folds or unfolds the selected part. */
export function openOrFold(state: State): Step {
  const { focus } = currentView(state)
  if (focus === 'problems' && selectedId(state, focus) === NO_LEADER_ID) return stay(requestRecoveryCard(state))
  return focus === 'inspect' ? foldSelected(state) : stay(openSelected(state))
}

/** Goes to the next or previous search hit. */
export function goToHit(state: State, direction: 1 | -1): Step {
  const { focus } = currentView(state)
  if (isEventSearch(state)) return findAgain(state, direction)
  if (focus === 'logs') return stay(goToLogHit(state, direction))
  if (focus === 'inspect') return stay(goToInspectHit(state, direction))
  const keys = ['next-hit', 'previous-hit'].map(name => keyHint(state, name, key => key)).filter(key => key !== '')
  const hint = keyHint(state, 'filter', key => `. Lists use ${key} to filter.`)
  return stay(notify(state, 'info', `${keys.join(' and ')} jump between search hits${hint}`))
}

/** Scrolls to other nodes if they do not all fit. */
function moveInMatrix(state: State, direction: 1 | -1): State {
  const nodes = state.swarm.reading?.cluster.nodes ?? []
  const { first, visibleNodes } = matrixColumns(state)
  const target = first + direction * Math.max(1, Math.floor(visibleNodes / 3))
  const leftmost = nodes[Math.min(Math.max(0, target), nodes.length - visibleNodes)]
  if (leftmost === undefined || visibleNodes === nodes.length) return state
  return withView(state, { selectedParts: { ...currentView(state).selectedParts, matrix: leftmost.node.id } })
}

/** Scrolls the plan, the output or the result of a maintenance with commands. `null` if the screen has none of them. */
function scrollWorkPanel(state: State, direction: 1 | -1): State | null {
  const { run } = state.swarm.maintenance
  if (currentView(state).focus !== 'maintenance' || run?.maintenance.work === undefined) return null
  const body = measureBody(state)
  const area = { ...body, height: measureWork(state, body) }
  const pages = chooseWorkContent(run) === 'output' ? -direction : direction
  const wanted = run.session.scrolledRows + pages * Math.max(0, area.height - BORDER_ROWS)
  return changeWorkSession(state, { scrolledRows: layOutWork(state, run, area, Math.max(0, wanted)).scrolledRows })
}
