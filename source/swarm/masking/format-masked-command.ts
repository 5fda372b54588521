import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import { findCommandPasswords, maskCommandPasswords } from './find-passwords.ts'
import { maskTextStrictly } from './mask-text.ts'
import { createValueMasker, type KnownValues, NO_KNOWN_VALUES } from './mask-variables.ts'
import { MASK } from './masking.ts'

/** Formats a command that the user has typed, without the values of variables and passwords. */
export function formatMaskedCommand(words: readonly string[], known: KnownValues = NO_KNOWN_VALUES): string {
  const passwords = findCommandPasswords(words)
  const mask = createValueMasker({ ...known, secrets: [...known.secrets, ...passwords] })
  return formatShellCommand(
    words.map((word, index): ShellWord => {
      if (isPublicWord(words, index)) return word
      const hidden = findHiddenEnd(words, index)
      if (hidden !== null && !isOrdinaryCommand(word, hidden)) return { maskedAfter: word.slice(0, hidden.start) }
      const masked = passwords.includes(word) ? MASK : maskCommandPasswords(mask(word))
      const visible = masked.slice(0, masked.indexOf(MASK))
      return masked === visible + MASK ? { maskedAfter: visible } : masked
    }),
  )
}

/** The name of a docker command, and `auth=3` in `docker service scale`. */
const isPublicWord = (words: readonly string[], index: number): boolean =>
  /^docker (?:service|stack|node|network|secret|config|swarm) [a-z]+$/.test(words.slice(0, 3).join(' ')) &&
  (index < 3 || (words[2] === 'scale' && /^[\w.-]+=\d+$/.test(words[index] ?? '')))

/** The end of a word that its option makes secret. `command`: the arguments of a container. */
type HiddenEnd = { readonly start: number; readonly kind: 'password' | 'command' | 'variable' }

function findHiddenEnd(words: readonly string[], index: number): HiddenEnd | null {
  const [option = '', word = ''] = [words[index - 1], words[index]]
  if (PASSWORD_OPTION.test(option)) return { start: 0, kind: 'password' }
  const command = COMMAND_OPTION.test(option) ? word : JOINED_COMMAND.exec(word)?.[1]
  if (command !== undefined) return { start: word.length - command.length, kind: 'command' }
  const name = (VARIABLE_OPTION.test(option) ? /^[^=]*=(?=.)/s : JOINED_VARIABLE).exec(word)?.[0]
  return name === undefined ? null : { start: name.length, kind: 'variable' }
}

const isOrdinaryCommand = (word: string, { kind, start }: HiddenEnd): boolean =>
  kind === 'command' && maskTextStrictly(word.slice(start)) === word.slice(start)

const PASSWORD_OPTION = /^--[\w-]*(?:pass|password|token)$/
const COMMAND_OPTION = /^--(?:args|entrypoint|health-cmd)$/
const JOINED_COMMAND = /^--(?:args|entrypoint|health-cmd)=(.*)/s
const VARIABLE_OPTION = /^(?:-[a-z]*e|--env|--env-add)$/
const JOINED_VARIABLE = /^(?:-e=?|--env=|--env-add=)[^=]*=(?=.)/s
const SHELL_VARIABLE = /(?<![\w.-])[A-Z_][A-Z\d_]*=[^\s"';]+/g

/** The values in a command's own words that its output must not repeat. */
export function findHiddenValues(words: readonly string[]): KnownValues {
  const ends = words.flatMap((word, index) => {
    const hidden = findHiddenEnd(words, index)
    return hidden === null ? [] : { ...hidden, word }
  })
  return {
    variables: [
      ...words.flatMap(word => word.match(SHELL_VARIABLE) ?? []),
      ...ends.flatMap(({ kind, word }) => (kind === 'variable' ? word.replace(/^(?:-e=?|--env(?:-add)?=)/, '') : [])),
    ],
    secrets: [
      ...ends.flatMap(({ kind, word, start }) => (kind === 'variable' ? [] : word.slice(start))),
      ...findCommandPasswords(words),
    ],
  }
}
