import type { RecordedEntry } from '../../../../recording/line.ts'
import { dateFailure } from '../../../../swarm/cluster/events.ts'
import { dateSlot } from '../../../../swarm/life/date-tasks.ts'
import { mayHaveEndedWithEngine } from '../../../../swarm/life/outcome.ts'
import type { Service } from '../../../../swarm/snapshot/service.ts'
import { formatTaskName, type Task } from '../../../../swarm/snapshot/task.ts'
import type { TaskDifference } from '../../../../swarm/snapshot/task-difference.ts'
import { observeTask } from '../../../state/node-absences.ts'
import { recallTask, type TaskHistory } from '../../../state/task-history.ts'

/** The reading that journal entries belong to. `clockOffsetMs`: the journal's clock minus the swarm's. */
export type ComparedReading = {
  readonly changed: TaskDifference['changed']
  readonly serviceById: ReadonlyMap<string, { readonly service: Service }>
  readonly clockOffsetMs: number
}

/**
 * Marks the failures of lost tasks, and gives them the time of the loss. A recording may have them as plain failures, at
 * the time of their report.
 */
export function markLosses(
  entries: readonly RecordedEntry[],
  reading: ComparedReading,
  history: TaskHistory,
): readonly RecordedEntry[] {
  const losses = findLosses(reading, history)
  return entries.map(entry => {
    if (entry.kind !== 'happening') return entry
    const { happening } = entry
    const isPlain = happening.kind === 'task-ended' && happening.lostWith === undefined
    const loss = isPlain ? losses.get(`${happening.task} ${happening.error}`) : undefined
    if (loss?.lostWith === undefined) return entry
    if (loss.lostWith === 'engine') return { ...entry, happening: { ...happening, ...loss } }
    return { kind: 'happening', at: loss.at + reading.clockOffsetMs, happening: { ...happening, ...loss } }
  })
}

/** By the name and the error of the task. */
function findLosses(
  { changed, serviceById }: ComparedReading,
  history: TaskHistory,
): ReadonlyMap<string, ReturnType<typeof dateFailure>> {
  const tasks = changed.flatMap(({ after }) => (mayBeLost(after) ? recallTask(history, after) : []))
  const names = { serviceById, nodeById: new Map(), lastNodeNames: history.nodeNames }
  return new Map(
    tasks.flatMap(task => {
      const service = serviceById.get(task.serviceId)?.service
      if (service === undefined) return []
      const [dated = task] = dateSlot([task], { service, tasksOfService: [], tasksByNode: new Map() })
      return [[`${formatTaskName(task, names)} ${task.error}`, dateFailure(observeTask(history, dated), service)]]
    }),
  )
}

const mayBeLost = (task: Task): boolean => task.state === 'orphaned' || mayHaveEndedWithEngine(task)
