import { OWN_ALT_KEYS } from '../../dashboard/features/navigation/line-edit.ts'
import { findEntry, findWord, formatWordSuggestion, type LineReader, TapeError } from './line-reader.ts'

/** The names of keys in a tape, and the same keys in the key table. */
export const TAPE_KEYS: Readonly<Record<string, string>> = {
  Enter: 'enter',
  Tab: 'tab',
  Space: 'space',
  Backspace: 'backspace',
  Delete: 'delete',
  Escape: 'esc',
  Up: 'up',
  Down: 'down',
  Left: 'left',
  Right: 'right',
  PageUp: 'pageup',
  PageDown: 'pagedown',
  Home: 'home',
  End: 'end',
}

export const MODIFIERS = ['Ctrl', 'Alt', 'Shift'] as const
type Modifier = (typeof MODIFIERS)[number]

/** Keys of VHS that the dashboard does not use, each with the notice for it. */
export const UNUSED_KEY_NOTICES: Readonly<Record<string, string>> = {
  Insert: 'Skipped Insert: the dashboard does not use it',
  ScrollUp: 'Skipped ScrollUp: use Up or PageUp',
  ScrollDown: 'Skipped ScrollDown: use Down or PageDown',
}

/**
 * Reads a key with modifiers, such as `Ctrl+D` or `Ctrl+Alt+X`. Returns the keys that a terminal sends for it, or an
 * empty list if the dashboard does not use them. `first`: the modifier that has been read already.
 */
export function readKeyWithModifiers(line: LineReader, first: Modifier): readonly string[] {
  const modifiers = new Set<Modifier>([first])
  for (;;) {
    const column = line.column()
    if (!line.consume('+')) throw new TapeError(column, `${first} needs another key, as in ${first}+D`)
    const name = line.peekWord()
    const modifier = findWord(name, MODIFIERS)
    if (modifier === undefined) return keysSentFor(modifiers, readKey(line), column)
    line.readWord()
    modifiers.add(modifier)
  }
}

function readKey(line: LineReader): string {
  const column = line.column()
  const single = line.readCharacter()
  if (single !== '') return single
  const word = line.readWord()
  const key = findEntry(TAPE_KEYS, word)
  if (key !== undefined) return key
  if (word === '') throw new TapeError(column, `Expected a key, but found ${line.describeNext()}`)
  throw new TapeError(column, `Unknown key "${word}": ${formatWordSuggestion(word, Object.keys(TAPE_KEYS))}`)
}

/**
 * Terminals send Shift as a capital letter, and Shift+Tab as a separate key. With other keys, Shift has no effect. Alt
 * is an Escape before the keys that edit no text.
 */
function keysSentFor(modifiers: ReadonlySet<Modifier>, key: string, column: number): readonly string[] {
  const prefix = modifiers.has('Alt') ? ['esc'] : []
  if (modifiers.has('Ctrl')) return UNUSED_WITH_CTRL.includes(key) ? [] : [...prefix, keyWithCtrl(key, column)]
  const sent = modifiers.has('Shift') ? keyWithShift(key) : key
  const editsText = [...sent].length === 1 || OWN_ALT_KEYS.includes(sent)
  return modifiers.has('Alt') && editsText ? [`alt+${sent}`] : [...prefix, sent]
}

const keyWithShift = (key: string): string => (key === 'tab' ? 'shift+tab' : key.length === 1 ? key.toUpperCase() : key)

function keyWithCtrl(key: string, column: number): string {
  const letter = key.toLowerCase()
  const sameKey = findEntry(SAME_AS_CTRL, letter)
  if (sameKey !== undefined) return sameKey
  if (/^[a-z]$/.test(letter) || key === 'space') return `ctrl+${letter}`
  throw new TapeError(column, `Terminals can't send Ctrl+${key}: use Ctrl with a letter or Space`)
}

const UNUSED_WITH_CTRL = ['up', 'down', 'left', 'right', '-', ']', '^', '\\', '@']

/** Terminals send the same byte for Ctrl with one of these keys as for the key on the right. */
const SAME_AS_CTRL: Readonly<Record<string, string>> = {
  i: 'tab',
  m: 'enter',
  j: 'enter',
  h: 'backspace',
  '[': 'esc',
  enter: 'enter',
  backspace: 'backspace',
}
