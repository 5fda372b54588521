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

const NODE_DETAILS: PanelDefinition<Fact, 'node-facts'> = factsPanel({
  name: 'node-facts',
  title: 'Details',
  facts: nodeFacts,
  nodeNeeds: ({ state }) => {
    const { ref } = currentView(state).screen
    return ref?.kind === 'node' ? { usage: [ref.id], health: [ref.id] } : {}
  },
  empty: 'No details yet',
})

const PANELS = [TASKS, NODE_DETAILS] as const

/** The page of a node. */
export const NODE_SCREEN = {
  name: 'node',
  panels: PANELS,
  keys: ['node'],
  needs: ({ screen }) => (screen.ref?.kind === 'node' ? [screen.ref] : []),
  exists: ({ ref }, cluster) => ref?.kind === 'node' && cluster.nodeById.has(ref.id),
  layout: layoutNode,
  Summary: ShownNodeSummary,
  details: (state, shown) => [
    ...selectedTaskDetails(state, shown),
    ...(shown.includes(NODE_DETAILS.name) ? [] : [factsDetail(state, 'Details', nodeFacts(state))]),
  ],
} as const satisfies ScreenDefinition

function ShownNodeSummary({ height }: { readonly height: number }): ReactNode {
  const state = useDashboardState()
  const entry = state.swarm.reading?.cluster.nodeById.get(findShownNodeId(state) ?? '')
  return entry === undefined ? null : <NodeSummary entry={entry} height={height} />
}

function layoutNode(state: State, body: Area): ScreenLayout {
  const { focus } = currentView(state)
  const top = summaryHeight(body)
  const area = { width: body.width, height: body.height - top }
  const band =
    body.width < WIDE_COLUMNS
      ? [{ panel: findPanelNamed(focus, PANELS) ?? TASKS, area, tabs: PANELS }]
      : placeSideBySide(area, { panel: TASKS, tabs: [] }, { panel: NODE_DETAILS, tabs: [] })
  return { top, bands: [band] }
}
