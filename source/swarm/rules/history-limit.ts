/** The number of tasks that each slot keeps, the current one included. A negative limit keeps all tasks. */
export const DEFAULT_HISTORY_LIMIT = 5

/** The current task and two failures: the shortest history that shows a crash loop. */
export const MIN_USEFUL_HISTORY_LIMIT = 3

/** Whether a slot keeps only its current task. */
export const deletesEndedTasks = (historyLimit: number): boolean => historyLimit === 0 || historyLimit === 1

export const hidesCrashLoops = (historyLimit: number): boolean =>
  historyLimit >= 0 && historyLimit < MIN_USEFUL_HISTORY_LIMIT
