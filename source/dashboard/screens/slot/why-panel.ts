import { findServiceIdleReason, formatImage } from '../../../swarm/cluster/docker-format.ts'
import { type Row, SEPARATOR, span } from '../../../text/row.ts'
import { PLAIN, QUIET } from '../../../text/theme/theme.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { formatRunningCount, isStale } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import type { PanelDefinition } from '../panels/panel.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { findShownService, findShownSlot } from '../shown-service.ts'
import { findExplainedTask } from '../tasks/task-rows.ts'
import { listUnreadTasks } from './shown-slot.ts'
import { slotFacts } from './why.ts'
import { findFirstFixId } from './why-size.ts'

/** Explains the state of a slot. Facts are wrapped, except log lines. */
export const WHY: PanelDefinition<Fact, 'story'> = advicePanel({
  name: 'story',
  title: 'Why',
  longTitle: state => {
    const slot = findShownSlot(state)
    return slot === null ? 'Why' : `Why: ${slot.name}`
  },
  keys: ['task'],
  facts: slotFacts,
  note: drawService,
  preselected: state => findFirstFixId(slotFacts(state)),
  // The first fix may appear or change while the page is open.
  isUnsettled: () => true,
  taskOf: (_, state) => findExplainedTask(state),
  nodeNeeds: ({ state }) => ({ container: listUnreadTasks(state).map(({ nodeId }) => nodeId) }),
  empty: 'Nothing to explain',
})

/** `0 of 2 running · shop/api:2`. All tasks of a crash loop can run for a moment, so the count has the colour of the problem. */
function drawService(state: State, width: number): Row {
  const entry = findShownService(state)
  if (entry === null) return []
  const { service, kind, running, desired, dockerCounts } = entry
  const { keepTag, measure } = typesetterOf(state)
  const problem = problemsOf(state).get(service.id)
  const count =
    kind === 'job'
      ? `${dockerCounts.completed} of ${desired} completed`
      : formatRunningCount(running, desired, isStale(state))
  // A service that has done its work must not look down.
  const start =
    findServiceIdleReason(entry) === null ? [span(count, problem ? problemLook(problem) : PLAIN), SEPARATOR] : []
  const room = width - measure(start)
  return room < MIN_IMAGE_WIDTH ? start.slice(0, 1) : [...start, span(keepTag(formatImage(service.image), room), QUIET)]
}

const MIN_IMAGE_WIDTH = 8
