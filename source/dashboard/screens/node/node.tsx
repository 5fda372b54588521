import type { ReactNode } from 'react'
import type { Area } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsDetail } from '../details/details.tsx'
import { factsPanel } from '../panels/facts-panel.tsx'
import { findPanelNamed, placeSideBySide, summaryHeight, WIDE_COLUMNS } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { findShownNodeId } from '../shown-service.ts'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { nodeFacts } from './node-facts.ts'
import { NodeSummary } from './node-summary.tsx'

/** The page of one node: a summary above two panels, which show its tasks and its details. */
export const NODE_SCREEN = {
  name: 'node',
  panels: [TASKS, createDetailsPanel()],
  keys: ['node'],
  needs: ({ screen }) => (screen.ref?.kind === 'node' ? [screen.ref] : []),
  exists: ({ ref }, cluster) => ref?.kind === 'node' && cluster.nodeById.has(ref.id),
  layout: layoutNode,
  Summary: ShownNodeSummary,
  nodeNeeds: state => ({ health: listShownNode(state) }),
  details: (state, shownPanels) => [
    ...selectedTaskDetails(state, shownPanels),
    ...(shownPanels.includes('node-facts') ? [] : [factsDetail(state, 'Details', nodeFacts(state))]),
  ],
} as const satisfies ScreenDefinition

function createDetailsPanel(): PanelDefinition<Fact, 'node-facts'> {
  return factsPanel({
    name: 'node-facts',
    title: 'Details',
    facts: nodeFacts,
    nodeNeeds: ({ state }) => ({ usage: listShownNode(state) }),
    empty: 'No details yet',
  })
}

function listShownNode(state: State): readonly string[] {
  const { ref } = currentView(state).screen
  return ref?.kind === 'node' ? [ref.id] : []
}

function ShownNodeSummary({ height }: { readonly height: number }): ReactNode {
  const state = useDashboardState()
  const entry = state.swarm.reading?.cluster.nodeById.get(findShownNodeId(state) ?? '')
  return entry === undefined ? null : <NodeSummary entry={entry} height={height} />
}

/** Places the panels side by side on a wide screen, and as tabs on a narrow screen. */
function layoutNode(state: State, body: Area): ScreenLayout {
  const { panels } = NODE_SCREEN
  const [tasks, details] = panels
  const top = summaryHeight(body)
  const area = { width: body.width, height: body.height - top }
  if (body.width >= WIDE_COLUMNS)
    return { top, bands: [placeSideBySide(area, { panel: tasks, tabs: [] }, { panel: details, tabs: [] })] }
  const focused = findPanelNamed(currentView(state).focus, panels) ?? tasks
  return { top, bands: [[{ panel: focused, area, tabs: panels }]] }
}
