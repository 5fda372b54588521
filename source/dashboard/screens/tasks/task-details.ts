import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatNodeName, formatTaskAddresses, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { type Fact, fact, imageFact } from '../../components/facts/fact.ts'
import { formatClockTime, formatDate } from '../../state/calendar.ts'
import type { State } from '../../state/state.ts'
import { factsDetail } from '../details/details.tsx'
import type { Detail } from '../panels/panel.ts'
import { findSelectedRow } from '../panels/rows.ts'
import { formatAmounts } from '../service/service-facts.ts'
import { describeTask } from './task-footer.ts'
import { hasSeveralServices, isImageInSummary, TASKS } from './tasks.tsx'

/** The selected task, if the tasks are among the visible panels. */
export function selectedTaskDetails(state: State, shown: readonly string[]): readonly Detail[] {
  const row = shown.includes(TASKS.name) ? findSelectedRow(state, TASKS) : null
  const cluster = state.swarm.reading?.cluster
  if (row === null || cluster === undefined) return []
  const facts = taskFacts(state, row.task, cluster)
  const detail = factsDetail(state, `Task ${row.name}`, facts, width => describeTask(state, row, width))
  return [{ ...detail, name: 'task' }]
}

/** The pages of a service have the image and the node above. An age would cost a frame each second. */
function taskFacts(state: State, task: Task, cluster: Cluster): readonly Fact[] {
  const { timeZone } = state.ui.preferences
  const orNone = (text: string) => (text === '' ? span('none', QUIET) : span(text))
  return [
    ...(isImageInSummary(state, task) ? [] : [imageFact(task.image)]),
    ...(hasSeveralServices(state) ? [fact('node', orNone(task.nodeId && formatNodeName(task.nodeId, cluster)))] : []),
    ...(task.addresses.length === 0 ? [] : [fact('IP', span(formatTaskAddresses(task)))]),
    fact('created', span(`${formatDate(task.createdAt, timeZone)} ${formatClockTime(task.createdAt, timeZone)}`)),
    fact('ID', span(task.id)),
    fact('container', orNone(task.containerId.slice(0, SHORT_ID_LENGTH))),
    fact('limits', orNone(formatAmounts(task.limit).join(', '))),
  ]
}

/** As `docker ps` shows it. */
const SHORT_ID_LENGTH = 12
