import { findMostRelevantTask } from '../../../swarm/cluster/slot-task.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import type { PanelDefinition } from '../panels/panel.ts'
import { findShownService } from '../shown-service.ts'
import { insertLastLines } from './last-lines.ts'
import { slotFacts } from './why.ts'

/** Explains the state of a slot. Facts are wrapped, except log lines. */
export const WHY: PanelDefinition<Fact, 'story'> = advicePanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findSlot(state)
    return slot === undefined ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: state => insertLastLines(state, slotFacts(state)),
  taskOf: (_, state) => {
    const slot = findSlot(state)
    return slot === undefined ? null : findMostRelevantTask(slot)
  },
  empty: 'Nothing to explain',
})

/** The slot that the screen is about. */
function findSlot(state: State) {
  const { ref } = currentView(state).screen
  return ref?.kind === 'slot' ? findShownService(state)?.slots.find(({ key }) => key === ref.slot) : undefined
}
