import type { HelpEntry } from './help-entry.ts'

/**
 * Whether an entry matches a search. A single character is a key, and `:` begins a command. Otherwise each word of the search must begin a word of
 * the entry, so that `rm` does not find `swarm`.
 */
export function isHelpMatch({ keys, text, words }: HelpEntry, search: string): boolean {
  const wanted = search.trim()
  if (wanted.length === 1) return keys.some(key => key === wanted || key.startsWith(`:${wanted}`))
  if (wanted.startsWith(':') && !keys.some(key => key.length > 1 && key.startsWith(':'))) return false
  const own = splitWords([...keys, text, ...words].join(' '))
  const all = [...own, ...own.flatMap(word => SYNONYMS.get(word) ?? [])]
  const parts = splitWords(wanted)
  if (parts.length === 0) return wanted === ''
  return parts.every(part => all.some(word => word.startsWith(part)))
}

/** `Ctrl+D` is one word. */
const splitWords = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\d+]+/gu) ?? []

/** A word of the help, and the words that the users of other tools have for it. */
const SYNONYMS: ReadonlyMap<string, readonly string[]> = new Map([
  ['remove', ['delete', 'rm', 'destroy']],
  ['force', ['restart', 'redeploy', 'rollout']],
  ['shell', ['exec', 'attach', 'ssh', 'bash', 'terminal']],
  ['yaml', ['describe', 'details']],
  ['image', ['edit', 'upgrade']],
  ['labels', ['edit']],
  ['logs', ['tail']],
  ['drain', ['evict']],
  ['quit', ['exit']],
  ['filter', ['grep']],
  ['sort', ['order']],
  ['mark', ['select', 'tag']],
  ['copy', ['yank', 'clipboard']],
  ['refresh', ['reload']],
  ['task', ['container', 'pod']],
  ['tasks', ['containers', 'pods']],
  ['why', ['error', 'failed', 'problem']],
])
