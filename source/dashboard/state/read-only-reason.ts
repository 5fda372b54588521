import { keyHint } from './key-hints.ts'
import { lacksTasks } from './live-state.ts'
import type { State } from './state.ts'

/** Explains why the data on the screen is no basis for a change of the swarm. `null` if it is. */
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
