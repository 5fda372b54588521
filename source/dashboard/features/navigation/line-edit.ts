import { splitGraphemes } from '../../../basics/cells.ts'

/** A line that is being typed. `caret`: its position in UTF-16 units. */
export type EditLine = { readonly text: string; readonly caret: number }

/**
 * The line after a key, or null if the key does not edit. The keys are those of a shell: `Ctrl+A` and `Ctrl+E` go to
 * the ends, `Ctrl+W` deletes the word before the caret, `Ctrl+U` everything before it, `Ctrl+K` everything behind it.
 * `Alt+B` and `Alt+F` move by words, `Alt+Backspace` and `Alt+D` delete them. Otherwise the caret moves by graphemes.
 */
export function editLine(line: EditLine, key: string): EditLine | null {
  const edit = EDITS[key] ?? WORD_EDITS[key.toLowerCase()]
  if (edit !== undefined) return edit(line)
  return isCharacter(key) ? insertText(line, key) : null
}

/** Inserts text at the caret. */
export function insertText({ text, caret }: EditLine, inserted: string): EditLine {
  return { text: text.slice(0, caret) + inserted + text.slice(caret), caret: caret + inserted.length }
}

const EDITS: Readonly<Record<string, (line: EditLine) => EditLine>> = {
  space: line => insertText(line, ' '),
  left: line => ({ ...line, caret: previousCaret(line) }),
  right: line => ({ ...line, caret: nextCaret(line) }),
  home: line => ({ ...line, caret: 0 }),
  end: line => ({ ...line, caret: line.text.length }),
  'ctrl+a': line => ({ ...line, caret: 0 }),
  'ctrl+e': line => ({ ...line, caret: line.text.length }),
  'ctrl+b': line => ({ ...line, caret: previousCaret(line) }),
  'ctrl+f': line => ({ ...line, caret: nextCaret(line) }),
  backspace: line => removeRange(line, previousCaret(line), line.caret),
  delete: line => removeRange(line, line.caret, nextCaret(line)),
  'ctrl+d': line => removeRange(line, line.caret, nextCaret(line)),
  'ctrl+w': line => removeRange(line, previousWordStart(line), line.caret),
  'ctrl+u': line => removeRange(line, 0, line.caret),
  'ctrl+k': line => removeRange(line, line.caret, line.text.length),
}

const moveWordLeft = (line: EditLine): EditLine => ({ ...line, caret: findWordStart(line) })
const moveWordRight = (line: EditLine): EditLine => ({ ...line, caret: findWordEnd(line) })
const deleteWordRight = (line: EditLine): EditLine => removeRange(line, line.caret, findWordEnd(line))

const WORD_EDITS: Readonly<Record<string, (line: EditLine) => EditLine>> = {
  'alt+b': moveWordLeft,
  'alt+left': moveWordLeft,
  'alt+f': moveWordRight,
  'alt+right': moveWordRight,
  'alt+d': deleteWordRight,
  'alt+delete': deleteWordRight,
  'alt+backspace': line => removeRange(line, findWordStart(line), line.caret),
}

/** Terminals have sequences of their own for Alt with these keys. */
export const OWN_ALT_KEYS: readonly string[] = ['left', 'right', 'backspace', 'delete']

/** As in readline, a word for Alt has only letters and digits, and a word for `Ctrl+W` ends at a space. */
const WORD = /[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu

const findWordStart = ({ text, caret }: EditLine): number => [...text.slice(0, caret).matchAll(WORD)].at(-1)?.index ?? 0

function findWordEnd({ text, caret }: EditLine): number {
  const [word] = text.slice(caret).matchAll(WORD)
  return word === undefined ? text.length : caret + word.index + word[0].length
}

function removeRange({ text }: EditLine, from: number, to: number): EditLine {
  return { text: text.slice(0, from) + text.slice(to), caret: from }
}

const previousCaret = ({ text, caret }: EditLine): number =>
  caret - (graphemes(text.slice(0, caret)).at(-1)?.length ?? 0)

const nextCaret = ({ text, caret }: EditLine): number => caret + (graphemes(text.slice(caret))[0]?.length ?? 0)

const previousWordStart = ({ text, caret }: EditLine): number => text.slice(0, caret).search(/\S+\s*$|\s*$/)

const isCharacter = (key: string): boolean => graphemes(key).length === 1

const graphemes = (text: string): readonly string[] => Array.from(splitGraphemes(text), ({ segment }) => segment)
