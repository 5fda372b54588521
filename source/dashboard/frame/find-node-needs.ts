import type { InventoryNeeds } from '../../operations/risks/inventory-risks.ts'
import { readNodesIfDue, setKeepsTrends } from '../features/nodes/read-nodes.ts'
import { checkImagesIfDue, dropOldInventories } from '../features/nodes/update-inventory.ts'
import { listQuestionNeeds } from '../features/operations/question-inventory.ts'
import { listNodesOfEdit } from '../features/operations/review-edit.ts'
import { listWhatIfNeeds } from '../features/what-if/what-if-command.ts'
import { findChecksTab, WHAT_IF_TAB } from '../screens/checks/checks.ts'
import { listMaintenanceNeeds, listNodesToCheck } from '../screens/maintenance/maintenance-inputs.ts'
import { placePanels } from '../screens/place-panels.ts'
import { findScreen } from '../screens/registry.ts'
import { andThen, type Step, stay } from '../state/effect.ts'
import type { AppEvent } from '../state/event.ts'
import { listNodesForAddressCheck } from '../state/lost-address.ts'
import { isMeasuring } from '../state/node-reports.ts'
import { MAX_READ_NODES, type NodeNeeds, type NodeTopic } from '../state/node-requests.ts'
import { currentView } from '../state/screen.ts'
import { isSimulated, isSimulatedCopy } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { layoutDashboard } from './layout-dashboard.ts'

/**
 * Reads the nodes that the screen, a question and a maintenance need. Runs with each tick, and at once when another
 * screen opens. So a held key does not open a connection for each row that it passes.
 */
export function readNeededNodes(state: State, before: State, event: AppEvent): Step {
  const [view, earlier] = [currentView(state), currentView(before)]
  const hasChanged =
    view.screen !== earlier.screen ||
    view.focus !== earlier.focus ||
    view.mayLogIn !== earlier.mayLogIn ||
    view.sorts !== earlier.sorts ||
    state.swarm.operations.question !== before.swarm.operations.question ||
    state.swarm.whatIf?.requestId !== before.swarm.whatIf?.requestId ||
    state.ui.navigation.prompt?.form?.kind !== before.ui.navigation.prompt?.form?.kind ||
    state.ui.preferences !== before.ui.preferences ||
    state.swarm.maintenance.run?.maintenance !== before.swarm.maintenance.run?.maintenance
  if (event.kind !== 'ticked' && !hasChanged) return stay(state)
  const { images, nodeIds } = findInventoryNeeds(state)
  // The trends can also be the first screen.
  const opensTrends =
    view.screen.kind === 'trends' && (earlier.screen.kind !== 'trends' || state.swarm.nodeRequests.keepsTrends === null)
  const asked = checkImagesIfDue(dropOldInventories(opensTrends ? setKeepsTrends(state, true) : state), images)
  return andThen(asked, next => readNodesIfDue(next, findNodeNeeds(next, nodeIds)))
}

function findInventoryNeeds(state: State): InventoryNeeds {
  const { kind } = currentView(state).screen
  const all = [
    listQuestionNeeds(state),
    ...(findChecksTab(state) === WHAT_IF_TAB ? [listWhatIfNeeds(state)] : []),
    ...(kind === 'maintenance' || isChecking(state) ? [listMaintenanceNeeds(state)] : []),
  ]
  return { images: [...new Set(all.flatMap(({ images }) => images))], nodeIds: all.flatMap(({ nodeIds }) => nodeIds) }
}

const isChecking = ({
  swarm: {
    maintenance: { run },
  },
}: State): boolean => run?.phase === 'going' && run.maintenance.nodes.some(({ step }) => step === 'checks')

function findNodeNeeds(state: State, inventory: readonly string[]): NodeNeeds {
  const all = [
    { usage: listNodesOfEdit(state), health: listNodesForAddressCheck(state), inventory },
    ...(isChecking(state) ? [{ health: listNodesToCheck(state) }] : []),
    ...findNeedsOfPanels(state),
  ]
  const merge = (topic: NodeTopic) =>
    [...new Set(all.flatMap((needs: Partial<NodeNeeds>) => needs[topic] ?? []))].slice(0, MAX_READ_NODES)
  return {
    usage: merge('usage'),
    health: merge('health'),
    inventory: merge('inventory'),
    container: merge('container'),
  }
}

function findNeedsOfPanels(state: State): readonly Partial<NodeNeeds>[] {
  const { screen } = currentView(state)
  if (state.swarm.reading === null || isTerminalTooSmall(state.ui.size)) return []
  if (findScreen(screen).panels.every(({ nodeNeeds }) => nodeNeeds === undefined)) return []
  // Placing the panels in each second would be a large part of the work at rest.
  if (screen.kind === 'overview' && !isMeasuring(state)) return findDisksToCheck(state)
  const placed = placePanels(state, layoutDashboard(state).body).bands.flat()
  const ofPanels = placed.flatMap(({ panel, area }) => panel.nodeNeeds?.({ state, area }) ?? [])
  const ofSummary = findScreen(screen).nodeNeeds?.(state) ?? {}
  return [...ofPanels, ofSummary, ...(screen.kind === 'overview' ? findDisksToCheck(state) : [])]
}

/** Simulated nodes need no login, so the overview checks their disks. Those of a copy are invented. */
function findDisksToCheck(state: State): readonly Partial<NodeNeeds>[] {
  const nodes = state.swarm.reading?.cluster.nodes ?? []
  const isChecked = isSimulated(state) && !isSimulatedCopy(state) && nodes.length <= MAX_READ_NODES
  return isChecked ? [{ health: nodes.map(({ node }) => node.id) }] : []
}
