import { formatKey, SPECIAL_KEYS } from '../../dashboard/state/key-groups.ts'

/**
 * Returns the name of a key in the key table. The text is that name, or the name that the help shows: `ctrl+d` or
 * `Ctrl+D`, `pagedown` or `PgDn`, `up` or `↑`. Null for a key that terminals do not send.
 */
export function readKey(text: string): string | null {
  const name = text.toLowerCase()
  const special = SPECIAL_KEYS.find(key => name === key || name === formatKey(key).toLowerCase())
  if (special !== undefined) return special
  if (isCharacter(text)) return text
  return WITH_CTRL.test(name) ? name : null
}

const isCharacter = (text: string): boolean => Array.from(text).length === 1 && /^[^\p{C}\p{Z}\p{M}]$/u.test(text)

/** With Ctrl, terminals send h, i, j and m as Backspace, Tab and Enter. */
const WITH_CTRL = /^ctrl\+[a-gkln-z]$/
