import { findOpenQuote, findTypedWords } from '../../basics/typed-words.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { IMPLIED_OPTIONS, NO_LOOKUP, splitArguments } from '../new-service/parse-arguments.ts'
import { acceptValue, type Parsed, rejectValue } from '../values/typed-value.ts'
import { type Flag, FORCE } from './setting.ts'
import { findSettingOfFlag } from './settings.ts'

/** `image`: `''` if it stays. `cliArgument`: the first one that only the docker CLI can read. */
export type UpdateArguments = {
  readonly flags: readonly Flag[]
  readonly image: string
  readonly asksRegistry: boolean
  readonly isForced: boolean
  readonly cliArgument: string | null
}

/** Reads the options of `docker service update`. */
export function parseUpdateArguments(text: string): Parsed<UpdateArguments> {
  const words = splitArguments(text)
  if (!Array.isArray(words)) return rejectValue(`${words.argument} ${words.text}`)
  if (words.includes('--help')) return rejectValue('--help works in a shell: run docker service update --help there')
  const asksRegistry = !words.includes(NO_LOOKUP)
  const flags: Flag[] = []
  let isForced = false
  let cliArgument: string | null = null
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === NO_LOOKUP || IMPLIED_OPTIONS.includes(word)) continue
    const [name = '', assigned] = word.split(/=(.*)/s)
    const setting = findSettingOfFlag(name)
    if (setting !== undefined || name === '--image') {
      const flag: Flag = [name, assigned ?? words.shift() ?? '']
      flags.push(flag)
      if (name === '--env-add' && !NEXT_OPTION.test(words[0] ?? '--')) return rejectValue(STRAY_WORD)
      if (setting?.needsCli?.(flag)) cliArgument ??= `this ${name}`
    } else if (word === FORCE) isForced = true
    else if (word.startsWith('-')) cliArgument ??= name.startsWith('--') ? name : name.slice(0, 2)
    else if (cliArgument === null) return rejectValue(STRAY_WORD)
  }
  const [, image] = flags.findLast(([name]) => name === '--image') ?? []
  if (image === '') return rejectValue('--image needs an image, such as nginx:1.27')
  return acceptValue({
    flags: flags.filter(([name]) => name !== '--image'),
    image: image ?? '',
    asksRegistry,
    isForced,
    // Without a setting, there is no edit.
    cliArgument: cliArgument ?? (isForced && flags.length === 0 ? FORCE : null),
  })
}

/** The word may be a part of a password, so the message does not repeat it. */
const STRAY_WORD = 'Each value needs its flag, and quotes if it has spaces'

/** `docker service update` has only these short options. A word such as `-Dfoo=bar` belongs to the value before it. */
const NEXT_OPTION = /^(?:--|-[dqtuw])/

/** Masks the values of the variables in typed options, also if their quotes are missing. */
export function maskVariableFlags(text: string): string {
  const options: string[] = []
  for (const { source } of findTypedWords(text)) {
    const startsOption =
      options.length === 0 || (NEXT_OPTION.test(source) && findOpenQuote(options.at(-1) ?? '') === '')
    options.push(startsOption ? source : `${options.pop()} ${source}`)
  }
  return options.map(option => option.replace(VARIABLE_OPTION, `$<flag>$<name>=${MASK}`)).join(' ')
}

const VARIABLE_OPTION = /(?<flag>(?:^--env[\w-]*| -e)[= ])(?:\$?['"])?(?<name>[^=\s'"]*)['"]?[=\s].*/s
