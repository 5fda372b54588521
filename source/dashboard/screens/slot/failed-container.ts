/* The container of a failed task has facts that the managers lack: the output of its health check, and whether it ran out of memory. */

import { EXIT_SIGKILL } from '../../../basics/exit-codes.ts'
import { createFailureKey } from '../../../swarm/cluster/failures.ts'
import { hasEndedBadly } from '../../../swarm/cluster/service-kind.ts'
import { UNHEALTHY_ERROR } from '../../../swarm/life/outcome.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Fact, factList } from '../../components/facts/fact.ts'
import type { State } from '../../state/state.ts'
import { findShownService, findShownSlot } from '../shown-service.ts'
import type { SlotContext } from './slot-context.ts'

/** The last failed task of the shown slot, if its container may settle the cause and has not been read. */
export function listUnreadTasks(state: State): readonly Task[] {
  const [slot, service] = [findShownSlot(state), findShownService(state)]
  if (slot === null || service === null || state.past !== null) return []
  const task = slot.tasks.find(one => hasEndedBadly(one, service.kind))
  if (task === undefined || task.containerId === '' || state.swarm.containerEnds.has(task.id)) return []
  // A program that its health check has stopped can exit with 0.
  const mayShowCause = task.state === 'complete' || task.exitCode === EXIT_SIGKILL || UNHEALTHY_ERROR.test(task.error)
  return mayShowCause ? [task] : []
}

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
