import { stripVTControlCharacters } from 'node:util'
import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import { findPasswords, isDistinctive, maskCommandPasswords } from './find-passwords.ts'
import { maskQuotedValues } from './mask-quoted-values.ts'
import { maskTextStrictly, PRIVATE_KEY } from './mask-text.ts'
import { isSecretName, MASK, maskPasswords } from './masking.ts'
import type { TextRange } from './quoted-text.ts'

export type KnownValues = {
  /** `NAME=value`, as in the spec of a service. */
  readonly variables: readonly string[]
  /** Texts that must not appear anywhere. */
  readonly secrets: readonly string[]
  /** Names that are shown anyway. A password such as `postgres` is masked only in its own place then. */
  readonly names?: ReadonlySet<string>
}

export const NO_KNOWN_VALUES: KnownValues = { variables: [], secrets: [] }

/**
 * Returns a function that masks the values of variables and secrets in the output of a program. A value is found after
 * its name. Without its name it is found only if it is long or its name suggests a secret: `prod` or `1` also appear in
 * other places.
 */
export function createValueMasker({ variables, secrets, names }: KnownValues): (text: string) => string {
  const pairs = [...new Set(variables)].map(splitVariable)
  const valuesByName = Map.groupBy(pairs, ({ name }) => name)
  const bareValues = longestFirst([
    ...secrets.flatMap(secret => secret.split('\n').flatMap(line => spell(line.trim()))),
    ...pairs.flatMap(({ name, value }) =>
      value.length >= LONG_VALUE || name === '' || isSecretName(name) ? spell(value) : [],
    ),
  ]).filter(value => value.length >= SHORTEST_SECRET && !names?.has(value))
  // All values are found before any is masked, because a mask in one value would hide the rest of it from the search.
  return text =>
    maskPasswords(maskRanges(text, [...findAfterNames(text), ...bareValues.flatMap(value => findAll(text, value))]))

  function findAfterNames(text: string): readonly TextRange[] {
    const ranges: TextRange[] = []
    for (const { 0: whole, 1: name = '', index } of text.matchAll(ASSIGNMENT)) {
      const known = valuesByName.get(name)
      if (index < (ranges.at(-1)?.end ?? 0) || (known === undefined && !LOOKS_LIKE_VARIABLE.test(name))) continue
      const start = index + whole.length
      const value = longestFirst((known ?? []).flatMap(({ value }) => spell(value))).find(one =>
        text.startsWith(one, start),
      )
      ANY_VALUE.lastIndex = start
      const length = Math.max(value?.length ?? 0, ANY_VALUE.exec(text)?.[0].length ?? 0)
      if (length > 0) ranges.push({ start, end: start + length })
    }
    return ranges
  }
}

function findAll(text: string, value: string): readonly TextRange[] {
  const ranges: TextRange[] = []
  for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + value.length))
    ranges.push({ start, end: start + value.length })
  return ranges
}

/** Ranges that overlap share one mask. */
function maskRanges(text: string, ranges: readonly TextRange[]): string {
  let masked = ''
  let from = 0
  for (const { start, end } of ranges.toSorted((one, other) => one.start - other.start)) {
    if (start >= from) masked += text.slice(from, start) + MASK
    from = Math.max(from, end)
  }
  return masked + text.slice(from)
}

const LONG_VALUE = 16
const SHORTEST_SECRET = 4
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)=(?!=)/g
const LOOKS_LIKE_VARIABLE = /^[A-Z_][A-Z\d_]*$/
const ANY_VALUE = /'[^'\n]*'|"[^"\n]+"|[^\s"']*/y

function splitVariable(variable: string): { readonly name: string; readonly value: string } {
  const [name = ''] = variable.split('=', 1)
  return { name, value: variable.slice(name.length + 1) }
}

/** `docker service inspect` prints a value as JSON, in which Go escapes the characters of HTML. */
function spell(value: string): readonly string[] {
  const json = JSON.stringify(value).slice(1, -1)
  return [value, json, json.replace(/[&<>]/g, sign => `\\u00${sign.charCodeAt(0).toString(16)}`)]
}

const longestFirst = (values: readonly string[]): readonly string[] =>
  [...new Set(values)].toSorted((one, other) => other.length - one.length)

/**
 * Returns a function that masks the output of a command: known values, all that `formatMaskedCommand` hides, and all
 * that looks like a password. A password that one line reveals as such is masked in the other lines too.
 */
export function createOutputMasker(words: readonly string[], known: KnownValues): (output: string) => string {
  const hidden = findHiddenValues(words)
  return raw => {
    // Colours would separate a password from its name.
    const output = maskQuotedValues(stripVTControlCharacters(raw)).replace(PRIVATE_KEY, MASK)
    const listed = maskListedPasswords(output)
    const found = [...listed.passwords, ...[...new Set(output.split('\n'))].flatMap(findPasswords)]
    const mask = createValueMasker({
      ...known,
      variables: [...known.variables, ...hidden.variables],
      secrets: [...known.secrets, ...hidden.secrets, ...found.filter(isRevealedPassword)],
    })
    const lines = mask(listed.masked).split('\n')
    // Progress repeats the same lines thousands of times.
    const masked = new Map([...new Set(lines)].map(line => [line, maskCommandPasswords(line)]))
    return lines.map(line => masked.get(line)).join('\n')
  }
}

/** `docker stack config` and `docker service inspect` print each argument of a command in a line of its own. */
function maskListedPasswords(output: string): { readonly masked: string; readonly passwords: readonly string[] } {
  const passwords: string[] = []
  const masked = output.replace(LIST, list => {
    const found = new Set(findCommandPasswords(Array.from(list.matchAll(LIST_ITEM), ([item]) => item)))
    for (const password of found) passwords.push(password)
    return list.replace(LIST_ITEM, item => (found.has(item) ? MASK : item))
  })
  return { masked, passwords }
}

const LIST = /(?:^ *(?:- .*|"(?:[^"\\\n]|\\.)*",?)$\n?){2,}/gm
/** Without its quotes. */
const LIST_ITEM = /(?<=^ *(?:- )?").*(?=",?$)|(?<=^ *- ').*(?='$)|(?<=^ *- )(?!["']).*/gm

/** Output also has names of objects after words such as `secret:`. */
const isRevealedPassword = (value: string): boolean => isDistinctive(value) && !/^[a-z]+(?:[_.-][a-z\d]+)+$/.test(value)

/** Formats a command that the user has typed, without the values of variables and passwords. */
export function formatMaskedCommand(words: readonly string[], known: KnownValues = NO_KNOWN_VALUES): string {
  const passwords = findCommandPasswords(words)
  const mask = createValueMasker({ ...known, secrets: [...known.secrets, ...passwords] })
  return formatShellCommand(
    words.map((word, index): ShellWord => {
      const hidden = findHiddenEnd(words, index)
      if (hidden !== null) return { maskedAfter: word.slice(0, hidden.start) }
      const masked = passwords.includes(word) ? MASK : maskCommandPasswords(mask(word))
      const visible = masked.slice(0, masked.indexOf(MASK))
      return masked === visible + MASK ? { maskedAfter: visible } : masked
    }),
  )
}

/** The end of a word that its option makes secret. `command`: the arguments of a container, with a password in them. */
type HiddenEnd = { readonly start: number; readonly kind: 'password' | 'command' | 'variable' }

function findHiddenEnd(words: readonly string[], index: number): HiddenEnd | null {
  const [option = '', word = ''] = [words[index - 1], words[index]]
  if (PASSWORD_OPTION.test(option) || (option === '-p' && words.includes('login')))
    return { start: 0, kind: 'password' }
  const command = COMMAND_OPTION.test(option) ? word : JOINED_COMMAND.exec(word)?.[1]
  if (command !== undefined && maskTextStrictly(command) !== command)
    return { start: word.length - command.length, kind: 'command' }
  const name = (VARIABLE_OPTION.test(option) ? /^[^=]*=(?=.)/s : JOINED_VARIABLE).exec(word)?.[0]
  return name === undefined ? null : { start: name.length, kind: 'variable' }
}

const PASSWORD_OPTION = /^--[\w-]*(?:pass|password|token)$/
const COMMAND_OPTION = /^--(?:args|entrypoint|health-cmd)$/
const JOINED_COMMAND = /^--(?:args|entrypoint|health-cmd)=(.*)/s
const VARIABLE_OPTION = /^(?:-[a-z]*e|--env|--env-add)$/
const JOINED_VARIABLE = /^(?:-e=?|--env=|--env-add=)[^=]*=(?=.)/s
const SHELL_VARIABLE = /(?<![\w.-])[A-Z_][A-Z\d_]*=[^\s"';]+/g

function findHiddenValues(words: readonly string[]): KnownValues {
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

/** A word can be a script with commands of its own. */
export function findCommandPasswords(words: readonly string[]): readonly string[] {
  const isScript = (word: string, index: number) => /[\s'"]/.test(word) && !/^-[apPw]$/.test(words[index - 1] ?? '')
  const line = words.map((word, index) => (isScript(word, index) ? '-' : /\s/.test(word) ? `'${word}'` : word))
  return [line.join(' '), ...words.filter(isScript)].flatMap(findPasswords)
}
