/* The container of a failed task has facts that the managers lack: the output of its health check, and whether it ran out of memory. */

import { createFailureKey } from '../../../swarm/cluster/slots/failures.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Fact, factList } from '../../components/facts/fact.ts'
import type { SlotContext } from './slot-context.ts'

/** Adds the end of its container to a task. Until that is read, the last equal failure stands in, so that the page does not jump. */
export function withContainerEnd(task: Task, { tasks, containers }: SlotContext): Task {
  const isAlike = (other: Task): boolean =>
    other.nodeId === task.nodeId &&
    other.template.version === task.template.version &&
    createFailureKey(other) === createFailureKey(task)
  const read = [task, ...tasks.map(observed => observed.task)].find(other => containers.has(other.id) && isAlike(other))
  const containerEnd = containers.get(read?.id ?? '')
  return containerEnd == null ? task : { ...task, containerEnd }
}

/** The last output of the health check that has stopped the task. */
export function failedCheckFacts(task: Task | null): readonly Fact[] {
  const check = task?.containerEnd?.failedCheck
  if (check == null) return []
  if (check.lines.length === 0)
    return factList(LABEL, [{ name: '0', parts: [span(`No output, exit code ${check.exitCode}`, QUIET)] }])
  return factList(
    LABEL,
    check.lines
      .slice(-MAX_LINES)
      .map((line, index) => ({ name: String(index), parts: [span(line.trim(), STRONG)], maxRows: MAX_ROWS })),
  )
}

const LABEL = 'output'
const MAX_LINES = 2
const MAX_ROWS = 2
