import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import { maskTextStrictly } from './mask-text.ts'
import { isSecretName, MASK, maskPasswords } from './masking.ts'

/** `variables`: `NAME=value`, as in the spec of a service. `secrets`: texts that must not appear anywhere. */
export type KnownValues = { readonly variables: readonly string[]; readonly secrets: readonly string[] }

export const NO_KNOWN_VALUES: KnownValues = { variables: [], secrets: [] }

/**
 * Returns a function that masks the values of variables and secrets in the output of a program. A value is found after
 * its name. Without its name it is found only if it is long or its name suggests a secret: `prod` or `1` also appear in
 * other places.
 */
export function createValueMasker({ variables, secrets }: KnownValues): (text: string) => string {
  const pairs = [...new Set(variables)].map(splitVariable)
  const valuesByName = Map.groupBy(pairs, ({ name }) => name)
  const bareValues = longestFirst([
    ...secrets.flatMap(secret => secret.split('\n').map(line => line.trim())),
    ...pairs.flatMap(({ name, value }) => (value.length >= LONG_VALUE || isSecretName(name) ? spell(value) : [])),
  ]).filter(value => value.length >= SHORTEST_SECRET)
  return text => maskPasswords(bareValues.reduce((rest, value) => rest.replaceAll(value, MASK), maskAfterNames(text)))

  function maskAfterNames(text: string): string {
    let masked = ''
    let from = 0
    for (const { 0: whole, 1: name = '', index } of text.matchAll(ASSIGNMENT)) {
      const known = valuesByName.get(name)
      if (index < from || (known === undefined && !LOOKS_LIKE_VARIABLE.test(name))) continue
      const start = index + whole.length
      const value = longestFirst((known ?? []).flatMap(({ value }) => spell(value))).find(one =>
        text.startsWith(one, start),
      )
      ANY_VALUE.lastIndex = start
      const length = Math.max(value?.length ?? 0, ANY_VALUE.exec(text)?.[0].length ?? 0)
      if (length === 0) continue
      masked += text.slice(from, start) + MASK
      from = start + length
    }
    return masked + text.slice(from)
  }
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

/** `docker service inspect` prints a value as JSON. */
const spell = (value: string): readonly string[] => [value, JSON.stringify(value).slice(1, -1)]

const longestFirst = (values: readonly string[]): readonly string[] =>
  [...new Set(values)].toSorted((one, other) => other.length - one.length)

/** Formats a command that the user has typed, without the values of variables and passwords. */
export function formatMaskedCommand(words: readonly string[], known: KnownValues = NO_KNOWN_VALUES): string {
  const mask = createValueMasker(known)
  return formatShellCommand(
    words.map((word, index): ShellWord => {
      const option = words[index - 1] ?? ''
      const isPassword = PASSWORD_OPTION.test(option) || (option === '-p' && words.includes('login'))
      if (isPassword || (COMMAND_OPTION.test(option) && maskTextStrictly(word) !== word)) return { maskedAfter: '' }
      const [joined = '', value = ''] = /^--(?:args|entrypoint|health-cmd)=(?=(.*))/s.exec(word) ?? []
      if (maskTextStrictly(value) !== value) return { maskedAfter: joined }
      const name = (VARIABLE_OPTION.test(option) ? /^[^=]+=(?=.)/s : JOINED_VARIABLE).exec(word)?.[0]
      if (name !== undefined) return { maskedAfter: name }
      const masked = mask(word)
      const visible = masked.slice(0, masked.indexOf(MASK))
      return masked === visible + MASK ? { maskedAfter: visible } : masked
    }),
  )
}

const PASSWORD_OPTION = /^--[\w-]*(?:pass|password|token)$/
const COMMAND_OPTION = /^--(?:args|entrypoint|health-cmd)$/
const VARIABLE_OPTION = /^(?:-[a-z]*e|--env|--env-add)$/
const JOINED_VARIABLE = /^(?:-e=?|--env=|--env-add=)[^=]+=(?=.)/s
