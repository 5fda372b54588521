import { getField } from '../../basics/objects.ts'
import { QUOTED_PART, splitQuotedWords } from '../../basics/typed-words.ts'
import { isImageReference } from '../../swarm/rules/images.ts'
import { UNRESOLVED } from '../changes/image-resolution.ts'
import type { CreateService } from '../create-service.ts'
import {
  buildServiceSpec,
  explainBadValue,
  pairOptions,
  SERVICE_OPTIONS,
  type ServiceArguments,
} from './service-options.ts'

/**
 * `invalid`: `text` is the rest of a sentence that begins with `argument`, which is an option or `IMAGE`.
 * `needs-cli`: only the docker CLI can read `argument`.
 */
export type ParsedCreation =
  | { readonly kind: 'valid'; readonly operation: CreateService }
  | { readonly kind: 'invalid'; readonly argument: string; readonly text: string }
  | { readonly kind: 'needs-cli'; readonly argument: string }

/** Reads the text after `docker service create`. As for the docker CLI, the options end at the image. */
export function parseCreateArguments(text: string): ParsedCreation {
  const words = splitArguments(text)
  if (!Array.isArray(words)) return words
  const options: string[] = []
  let name = ''
  let asksRegistry = true
  while (words[0]?.startsWith('-')) {
    const word = words.shift() ?? ''
    if (word === '--') break
    if (word === '--help') return invalid(word, 'works in a shell: run docker service create --help there')
    if (word === NO_LOOKUP) asksRegistry = false
    if (word === NO_LOOKUP || IMPLIED_OPTIONS.includes(word)) continue
    const [, typed = word, assigned, joined] = /^(--[^=]+|-[a-zA-Z])(?:=(.*)|(.+))?$/s.exec(word) ?? []
    const option = getField(LONG_NAMES, typed) ?? typed
    if (option !== '--name' && getField(SERVICE_OPTIONS, option) === undefined) return needsCli(typed)
    const value = assigned ?? joined ?? words.shift() ?? ''
    if (value !== '' && getField(SERVICE_OPTIONS, option)?.needsCli?.test(value)) return needsCli(`this ${typed}`)
    if (option === '--name') name = value
    else options.push(option, value)
  }
  const [image = '', ...args] = words
  return checkServiceArguments({ name, image, options, args }, asksRegistry)
}

/** swarmtop always works like this: it tracks the progress itself. */
export const IMPLIED_OPTIONS = ['-d', '--detach', '--detach=true', '--detach=false', '-q', '--quiet']
export const NO_LOOKUP = '--no-resolve-image'

const LONG_NAMES = { '-p': '--publish', '-e': '--env', '-l': '--label', '-u': '--user', '-w': '--workdir' }

export function checkServiceArguments(
  { name, image, options, args }: ServiceArguments,
  asksRegistry = true,
): Exclude<ParsedCreation, { readonly kind: 'needs-cli' }> {
  const checked: string[] = []
  for (const [key, value] of pairOptions(options)) {
    const option = getField(SERVICE_OPTIONS, key)
    if (option === undefined) return invalid(key, 'is not an option')
    if (value === '' || option.toSpec(value) === null) {
      return invalid(key, explainBadValue(option, value))
    }
    checked.push(key, option.normalise?.(value) ?? value)
  }
  if (image === '') return invalid('IMAGE', 'is missing: name one, such as nginx:1.27')
  if (!isImageReference(image)) return invalid('IMAGE', `"${image}" is not valid: write name:tag, in lower case`)
  if (name !== '' && !SERVICE_NAME.test(name)) {
    return invalid('--name', 'needs up to 63 letters, digits, - and _, with a letter or digit at each end')
  }
  const operation = { kind: 'create-service', name, image, options: checked, args, isPartial: false } as const
  const counted = ['--replicas', '--replicas-max-per-node'].find(key =>
    pairOptions(checked).some(([own]) => own === key),
  )
  return counted !== undefined && buildServiceSpec(operation).Mode?.Global !== undefined
    ? invalid(counted, "can't be used with --mode global, which runs one task on each node")
    : { kind: 'valid', operation: asksRegistry ? { ...operation, resolution: UNRESOLVED } : operation }
}

/** Source: moby/swarmkit manager/controlapi/common.go (isValidDNSName) */
const SERVICE_NAME = /^[a-z\d](?:[\w-]{0,61}[a-z\d])?$/i

/** Splits a line into words as a shell does. No shell runs the line, so its other syntax is refused. */
export function splitArguments(text: string): string[] | (ParsedCreation & { readonly kind: 'invalid' }) {
  const line = text.trim()
  const words = splitQuotedWords(line)
  if (words === null) return invalid('A quote', 'is not closed')
  // A shell expands `$` and backticks in double quotes too.
  const expanded = line.replace(QUOTED_PART, part => (part.startsWith('"') ? part.replace(/\\./gs, '') : '_'))
  const unquoted = line.replace(QUOTED_PART, '_')
  const [action] = /\$\(|`/.exec(expanded) ?? /[;&|<>()]/.exec(unquoted) ?? []
  if (action !== undefined) return invalid(action, "needs a shell: for one in the container, write sh -c '…'")
  if (expanded.includes('$')) return invalid('$', 'needs a shell: type the value, or keep the $ in single quotes')
  if (/(?<!\S)#/.test(unquoted)) return invalid('#', 'begins a comment: remove it, or put it in quotes')
  return unquoted.includes('\n') ? invalid('A line break', 'begins another command: enter one at a time') : words
}

const invalid = (argument: string, text: string) => ({ kind: 'invalid', argument, text }) as const
const needsCli = (argument: string) => ({ kind: 'needs-cli', argument }) as const
