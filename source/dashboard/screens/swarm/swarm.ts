import type { Fact } from '../fact.ts'
import { drawFacts, factsPanel } from '../facts-panel.ts'
import type { PanelDefinition } from '../panel.ts'
import { drawResource } from '../resources/draw-resource.ts'
import { swarmFacts } from './swarm-facts.ts'

/** The settings of the swarm. If they cannot be read, the last known ones stay, with their age. */
export const SWARM: PanelDefinition<Fact, 'swarm-facts'> = factsPanel({
  name: 'swarm-facts',
  title: 'Swarm',
  command: { aliases: ['sw'], argument: null, description: 'swarm settings: CA, raft, autolock' },
  needs: [{ kind: 'swarm' }],
  keys: ['swarm'],
  facts: swarmFacts,
  empty: 'The engine sent something that is not a swarm',
  draw: context =>
    drawResource({ kind: 'swarm' }, context, (smaller, { placeholder, age }) =>
      drawFacts({ ...SWARM, ...(placeholder === null ? {} : { empty: placeholder }) }, smaller, false, age),
    ),
})
