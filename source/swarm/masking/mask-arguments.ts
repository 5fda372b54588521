import { maskMessage } from './mask-message.ts'
import { maskGenerated } from './mask-text.ts'
import { MASK } from './masking.ts'

/**
 * Masks the recognised passwords in a command, its arguments or a health check, for the screen. Each word keeps its
 * place. `before`: the command that these words follow, which can show that one of them is a password.
 */
export function maskArguments(words: readonly string[], before: readonly string[] = []): readonly string[] {
  const line = [...before, ...words].map(toPlainWord)
  const masked = maskMessage(line.join(' ')).split(' ')
  // A mask that covers several words leaves no way to tell them apart.
  if (masked.length !== line.length) return words.map(() => MASK)
  return words.map((word, index) => {
    const inLine = masked[before.length + index] ?? MASK
    return maskGenerated(inLine === toPlainWord(word) ? maskScript(word) : inLine)
  })
}

/** An option and its value can stand in two lines that a backslash joins. */
function maskScript(script: string): string {
  const joined = script.replace(/\\\n\s*/g, ' ')
  const masked = maskMessage(joined)
  return masked === joined ? script : masked
}

/** A word with spaces or quotes is either one password or a script. In the line, a placeholder follows its name. */
const toPlainWord = (word: string): string =>
  /^[^\s'"`]+$/.test(word) ? word : `${NAME_OF_VALUE.exec(word)?.[0] ?? ''}value1`

/** `--password=`, `PASSWORD=`, `-p`, or the user in `curl -u me:x`. */
const NAME_OF_VALUE = /^(?:[\w.-]+[=:]|-p)/
