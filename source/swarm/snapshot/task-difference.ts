import type { ItemChange } from '../../basics/sorted-lists.ts'
import type { Task } from './task.ts'

/** Each list is in the order of task IDs. */
export type TaskDifference = {
  readonly removed: readonly Task[]
  readonly added: readonly Task[]
  readonly changed: readonly { readonly before: Task; readonly after: Task }[]
}

/** Sorts the changes of tasks by their kind. */
export function toTaskDifference(changes: readonly ItemChange<Task>[]): TaskDifference {
  const removed: Task[] = []
  const added: Task[] = []
  const changed: TaskDifference['changed'][number][] = []
  for (const { before, after } of changes) {
    if (before === null) added.push(after)
    else if (after === null) removed.push(before)
    else if (isUpdated(before, after)) changed.push({ before, after })
  }
  return { removed, added, changed }
}

const isUpdated = (before: Task, after: Task): boolean =>
  before.updatedAt !== after.updatedAt || before.state !== after.state || before.desired !== after.desired
