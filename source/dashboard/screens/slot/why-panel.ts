import { memoize } from '../../../basics/memoize.ts'
import type { Fact } from '../../components/facts/fact.ts'
import type { State } from '../../state/state.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import type { PanelDefinition } from '../panels/panel.ts'
import { findShownSlot } from '../shown-service.ts'
import { findExplainedTask } from '../tasks/task-rows.ts'
import { listUnreadTasks } from './failed-container.ts'
import { insertLastLines } from './last-lines.ts'
import { slotFacts } from './why.ts'
import { findFirstFixId, makeRoomForFixes } from './why-size.ts'

/** Cached for each state, because the layout, the selection and the drawing all ask. */
const listFacts = memoize((state: State): readonly Fact[] =>
  insertLastLines(state, makeRoomForFixes(state, slotFacts(state))),
)

/** Explains the state of a slot. Facts are wrapped, except log lines. */
export const WHY: PanelDefinition<Fact, 'story'> = advicePanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findShownSlot(state)
    return slot === null ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: listFacts,
  preselected: state => findFirstFixId(listFacts(state)),
  // The first fix may appear or change while the page is open.
  isUnsettled: () => true,
  taskOf: (_, state) => findExplainedTask(state),
  nodeNeeds: ({ state }) => ({ container: listUnreadTasks(state).map(({ nodeId }) => nodeId) }),
  empty: 'Nothing to explain',
})
