import type { State } from '../../../source/dashboard/state/state.ts'
import { frameOf } from './frame.tsx'

/** The lines of the open question: its title, then the lines inside its border. For 80 columns. */
export function questionLines(state: State): readonly string[] {
  const title = state.swarm.operations.question?.question.title ?? 'no question'
  const lines = frameOf(state).split('\n')
  const top = lines.findIndex(line => line.startsWith(`┏━ ${title.slice(0, 60)}`))
  const bottom = lines.findIndex((line, index) => index > top && line.startsWith('┗'))
  return top < 0 ? [] : [title, ...lines.slice(top + 1, bottom).map(line => line.slice(1, -1).trim())]
}
