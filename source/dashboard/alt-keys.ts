import type { State } from './state/state.ts'

/**
 * The keys that a pressed key stands for. Terminals send Alt as an Esc before the key, and so does a slow connection
 * for two separate keys. In a text field, Alt is the safe meaning: Esc would close the field, and the letter would
 * start an operation. Everywhere else it is Esc and the key.
 */
export function resolveAltKey(state: State, key: string): readonly string[] {
  if (!key.startsWith('alt+')) return [key]
  const plainKey = key.slice('alt+'.length)
  if (isTyping(state) && !LEAVES_FIELD.test(plainKey)) return [key]
  return WITHOUT_ESC.includes(plainKey) ? [plainKey] : ['esc', plainKey]
}

/** These keys only open a screen or another field. Users press them right after Esc, and tmux joins the two. */
const LEAVES_FIELD = /^[\d:/?]$/

/** Terminals have sequences of their own for Alt with these keys. */
const WITHOUT_ESC: readonly string[] = ['left', 'right', 'backspace', 'delete']

function isTyping({ ui, swarm: { operations } }: State): boolean {
  if (ui.nodeCall !== null) return false
  const { question } = operations
  return question === null ? ui.navigation.prompt !== null : question.question.confirmation.kind === 'type'
}
