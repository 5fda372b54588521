import type { Area } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { Fact } from '../fact.ts'
import { factsPanel } from '../facts-panel.ts'
import { findPanelNamed, placeSideBySide, summaryBand, summaryHeight, WIDE_COLUMNS } from '../layout.ts'
import type { Band, PanelDefinition, ScreenDefinition } from '../panel.ts'
import { TASKS } from '../tasks/tasks.ts'
import { nodeFacts } from './node-facts.ts'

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
  layout: layoutNode,
} as const satisfies ScreenDefinition

function layoutNode(state: State, body: Area): readonly Band[] {
  const { focus } = currentView(state)
  const area = { width: body.width, height: body.height - summaryHeight(body) }
  return [
    summaryBand(body),
    body.width < WIDE_COLUMNS
      ? [{ panel: findPanelNamed(focus, PANELS) ?? TASKS, area, tabs: PANELS }]
      : placeSideBySide(area, { panel: TASKS, tabs: [] }, { panel: NODE_DETAILS, tabs: [] }),
  ]
}
