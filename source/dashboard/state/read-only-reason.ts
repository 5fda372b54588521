import type { EngineProblem } from '../../swarm/connection/engine-problem.ts'
import { findDroppedManager } from './dropped-managers.ts'
import { keyHint } from './key-hints.ts'
import { lacksTasks } from './live-state.ts'
import type { State } from './state.ts'

/** Why nothing can be changed: the screen shows the past, or its tasks are not read yet. Otherwise `null`. */
export const explainNoChangeNow = (state: State): string | null =>
  explainReadOnlyPast(state) ?? explainMissingTasks(state)

export const explainMissingTasks = (state: State): string | null =>
  lacksTasks(state) ? 'Tasks are still being read: try again when they are there' : null

/** `null` in the present. */
export function explainReadOnlyPast(state: State): string | null {
  const { past } = state
  if (past === null) return null
  if (past.live === null) return "This is a recording: you can't change anything here"
  return `This is the past: you can't change anything here${keyHint(state, 'now', key => `. ${key} returns to now.`)}`
}

/** Whether any change of the swarm is possible: in the present, with a live connection and a quorum. */
export function canChangeSwarm({ past, settings, swarm: { polling, reading } }: State): boolean {
  return (
    past === null && !settings.isReadOnly && polling.link.kind === 'live' && reading?.cluster.quorum.hasQuorum === true
  )
}

export const NO_RECORDED_LOGS = 'Log lines are not recorded'

export const NO_DATA_YET = 'No data from the swarm yet'

/** Why there is no reading; `null` if there is one. */
export function explainNoReading(state: State): string | null {
  if (state.swarm.reading !== null) return null
  if (!isInitSuggested(state)) return NO_DATA_YET
  return `There is no swarm yet${keyHint(state, 'init', key => `: ${key} creates one`)}`
}

/** Whether the engine is in no swarm, and is not known to have the files of one. */
export function isInitSuggested(state: State): boolean {
  const problem = findLinkProblem(state)
  return problem?.kind === 'not-a-swarm' && findDroppedManager(state, problem) === null
}

/** Why the last host gave no reading. */
export const findLinkProblem = ({ swarm: { polling } }: State): EngineProblem | null =>
  polling.link.kind === 'failed' ? polling.link.problem : null
