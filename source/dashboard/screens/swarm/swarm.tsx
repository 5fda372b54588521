import type { ReactNode } from 'react'
import type { Fact } from '../../components/facts/fact.ts'
import { FactsPage, factsPanel, WHOLE_FACT_ROWS } from '../panels/facts-panel.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { measureWithStatus, useResourceStatus } from '../resources/resource-status.ts'
import { swarmFacts } from './swarm-facts.ts'

/** The settings of the swarm. If they cannot be read, the last known ones stay, with their age. */
export const SWARM_FACTS: PanelDefinition<Fact, 'swarm-facts'> = factsPanel({
  name: 'swarm-facts',
  title: 'Swarm',
  command: { aliases: ['sw'], argument: null, description: 'swarm settings: CA, raft, autolock' },
  needs: [{ kind: 'swarm' }],
  keys: ['swarm'],
  facts: swarmFacts,
  empty: 'The engine sent something that is not a swarm',
  measure: ({ state, area }) => measureWithStatus(state, SWARM_FACTS, { kind: 'swarm' }, area) + WHOLE_FACT_ROWS,
  Component: Swarm,
})

function Swarm(pane: PaneProps): ReactNode {
  const { placeholder, age, footer } = useResourceStatus({ kind: 'swarm' })
  const panel = placeholder === null ? SWARM_FACTS : { ...SWARM_FACTS, empty: placeholder }
  return <FactsPage panel={panel} pane={pane} note={age} footer={footer} />
}
