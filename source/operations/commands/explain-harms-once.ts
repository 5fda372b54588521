import { isRed, splitOffCause } from '../consequences/consequence.ts'
import type { CommandPlan, PlannedObject, PlannedProblem } from './command-plan.ts'
import { explainCommandPlan, type PlanText } from './explain-command-plan.ts'
import { formatObjectName } from './explain-planned-object.ts'

/** A plan in words, with one line for a shortage and its cause. A service with no other change has only that line. */
export function explainHarmsOnce(plan: CommandPlan): PlanText {
  const objects = plan.objects.map(dropUnplacedTasks).map(joinShortageAndCause)
  const explained = objects.filter(({ change, tasks }) => change === 'unchanged' && tasks?.slots.length === 0)
  const names = new Set(explained.map(formatObjectName))
  const text = explainCommandPlan({ ...plan, objects })
  return { ...text, entries: text.entries.filter(({ name }) => !names.has(name)) }
}

/** Leaves out the tasks that can't be scheduled, if an error reports them. */
function dropUnplacedTasks(object: PlannedObject): PlannedObject {
  const { tasks, problems } = object
  if (tasks === null || !problems.some(({ severity, kind }) => severity === 'error' && kind === 'unplaced'))
    return object
  return { ...object, tasks: { ...tasks, slots: tasks.slots.filter(({ change }) => change !== 'unplaced') } }
}

/** `0 of 1 task running afterwards: node4 is drained`, in the worse colour of the two. Several causes keep their lines. */
function joinShortageAndCause(object: PlannedObject): PlannedObject {
  const { problems } = object
  const shortage = problems.find(({ risk }) => risk?.kind === 'stays-down' || risk?.kind === 'stays-short')
  const [cause, ...otherCauses] = problems.filter(({ kind }) => kind === 'unplaced' || kind === 'failing')
  if (shortage === undefined || cause?.severity !== 'error' || otherCauses.length > 0) return object
  // The shortage already counts the tasks that can't be scheduled.
  const reason = cause.kind === 'unplaced' ? splitOffCause(cause.text)[1] : `: ${cause.text}`
  const worse = isRed({ ...cause.risk, weight: 'danger' }) ? cause : shortage
  const joined: PlannedProblem = { ...worse, severity: 'error', text: shortage.text + reason }
  return { ...object, problems: [joined, ...problems.filter(problem => problem !== cause && problem !== shortage)] }
}
