import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import { findOpenQuote, findTypedWords, splitQuotedWords } from '../../basics/typed-words.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { splitVariable } from '../../swarm/masking/mask-variables.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { toImageArguments, type WithImage } from '../changes/image-resolution.ts'
import { listSettingChanges } from '../consequences/setting-changes.ts'
import { IMPLIED_OPTIONS, NO_LOOKUP, splitArguments } from '../new-service/parse-arguments.ts'
import { pairOptions } from '../new-service/service-options.ts'
import { acceptValue, type Parsed, rejectValue } from '../values/typed-value.ts'
import { nameOfVariable, type SpecEdit, writePath } from './merge-specs.ts'
import { completeReferences } from './references.ts'
import type { AppliedFlags, EditableSetting, Flag, FlagError } from './setting.ts'
import { findSettingOfFlag, formatPortFlag, IMAGE_PATH, listSettingsOf, VARIABLES } from './settings.ts'
import { listVariableChanges, toVariableFlag, type VariableChange } from './variables.ts'

/** `image`: `''` if it stays. `cliArgument`: the first one that only the docker CLI or a shell can read. */
export type UpdateArguments = {
  readonly flags: readonly Flag[]
  readonly image: string
  readonly asksRegistry: boolean
  readonly cliArgument: string | null
}

/** Reads the options of `docker service update`. */
export function parseUpdateArguments(text: string): Parsed<UpdateArguments> {
  const split = splitArguments(text)
  if (!Array.isArray(split) && split.kind === 'invalid') return rejectValue(`${split.argument} ${split.text}`)
  const words = splitQuotedWords(text) ?? []
  if (words.includes('--help')) return rejectValue('--help works in a shell: run docker service update --help there')
  const asksRegistry = !words.includes(NO_LOOKUP)
  const flags: Flag[] = []
  let cliArgument = Array.isArray(split) ? null : split.argument
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === NO_LOOKUP || IMPLIED_OPTIONS.includes(word)) continue
    const [name = '', assigned] = word.split(/=(.*)/s)
    const setting = findSettingOfFlag(name)
    if (setting !== undefined || name === '--image') {
      const flag: Flag = [name, assigned ?? words.shift() ?? '']
      flags.push(flag)
      if (name === '--env-add' && Array.isArray(split) && !NEXT_OPTION.test(words[0] ?? '--'))
        return rejectValue(STRAY_WORD)
      if (setting?.needsCli?.(flag)) cliArgument ??= `this ${name}`
    } else if (word.startsWith('-')) cliArgument ??= name.startsWith('--') ? name : name.slice(0, 2)
    else if (cliArgument === null) return rejectValue(STRAY_WORD)
  }
  const [, image] = flags.findLast(([name]) => name === '--image') ?? []
  if (image === '') return rejectValue('--image needs an image, such as nginx:1.27')
  return acceptValue({
    flags: flags.filter(([name]) => name !== '--image'),
    image: image ?? '',
    asksRegistry,
    cliArgument,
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

/** Changes a spec as the docker CLI does with these flags. */
export function applyFlags(flags: readonly Flag[], spec: ApiServiceSpec): AppliedFlags | FlagError {
  let applied: AppliedFlags = { spec, flags: [] }
  for (const [setting, own] of Map.groupBy(flags, ([name]) => findSettingOfFlag(name))) {
    if (setting === undefined || !listSettingsOf(spec).includes(setting))
      return { flag: own[0]?.[0] ?? '', error: "can't be used with the mode of this service" }
    const next = setting.apply(own, applied.spec)
    if ('error' in next) return next
    applied = { spec: next.spec, flags: [...applied.flags, ...next.flags] }
  }
  return applied
}

/** Changes a spec to the texts of its settings, and changes its variables. */
export function applyTexts(
  textOf: (setting: EditableSetting) => string,
  variables: readonly VariableChange[],
  spec: ApiServiceSpec,
): AppliedFlags | FlagError {
  const flags: Flag[] = []
  for (const setting of listSettingsOf(spec)) {
    if (setting === VARIABLES) flags.push(...variables.map(toVariableFlag))
    const text = textOf(setting)
    if (text === setting.format(spec)) continue
    const own = setting.toFlags(text.trim(), spec)
    if (!own.ok) return { flag: setting.flags[0] ?? '', error: own.error }
    flags.push(...own.value)
  }
  return applyFlags(flags, spec)
}

/** The flags that make the same changes, apart from the image. `null` if the form's flags can't make all of them. */
export function findFlags(edit: SpecEdit): readonly Flag[] | null {
  const { before } = edit
  const after = writePath(completeReferences(edit), IMAGE_PATH, imageOf(before))
  const applied = applyTexts(setting => setting.format(after), listVariableChanges(edit), before)
  if ('error' in applied) return null
  const isComplete = listSettingChanges(completeReferences({ before, after: applied.spec }), after).length === 0
  return isComplete && (applied.flags.length > 0 || isSameSpec(before, after)) ? applied.flags : null
}

export const imageOf = (spec: ApiServiceSpec): string => asText(spec.TaskTemplate?.ContainerSpec?.Image)

/** Whether a command shows the value of a variable. */
export type ShowsValue = (name: string, value: string) => boolean

type UpdateCommand = WithImage & {
  readonly options: readonly string[]
  readonly isPartial: boolean
  readonly showsValue: ShowsValue
}

/**
 * `--publish-rm` removes all ports with one target, and the docker CLI does not add one of them again in the same run.
 * That needs a second command.
 */
export function formatUpdateCommand(update: UpdateCommand, service: string, spec: ApiServiceSpec): string {
  const flags = pairOptions(update.options)
  const ports = asList(spec.EndpointSpec?.Ports).map(port => formatPortFlag(asObject(port)))
  const removesPort = flags.some(([name]) => name === '--publish-rm')
  const later = flags.filter(([name, value]) => removesPort && name === '--publish-add' && ports.includes(value))
  const { switches, image } = toImageArguments(update, imageOf(spec))
  const first = [
    ...(update.image === '' ? [] : [...switches, '--image', image]),
    ...flags.filter(flag => !later.includes(flag)).flatMap(toShellWords),
    ...(update.isPartial ? [{ maskedAfter: '' }] : []),
  ]
  return [first, ...(later.length === 0 ? [] : [later.flat()])]
    .map(words => formatShellCommand(['docker', 'service', 'update', ...words], [service]))
    .join(' && ')

  function toShellWords([name, value]: Flag): readonly ShellWord[] {
    if (value === MASK) return [name, { maskedAfter: '' }]
    const isMasked = name === '--env-add' && !update.showsValue(...splitVariable(value))
    return [name, isMasked ? { maskedAfter: `${nameOfVariable(value)}=` } : value]
  }
}
