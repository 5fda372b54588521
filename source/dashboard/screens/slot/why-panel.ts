import type { Fact } from '../../components/facts/fact.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import type { PanelDefinition } from '../panels/panel.ts'
import { findShownSlot } from '../shown-service.ts'
import { findExplainedTask } from '../tasks/task-rows.ts'
import { insertLastLines } from './last-lines.ts'
import { slotFacts } from './why.ts'

/** Explains the state of a slot. Facts are wrapped, except log lines. */
export const WHY: PanelDefinition<Fact, 'story'> = advicePanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findShownSlot(state)
    return slot === null ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: state => insertLastLines(state, slotFacts(state)),
  taskOf: (_, state) => findExplainedTask(state),
  empty: 'Nothing to explain',
})
