import meow from 'meow'
import { findClosestWord } from '../../basics/text.ts'
import { isCommand } from './commands.ts'
import {
  documentedFlag,
  FLAGS,
  type FlagCommand,
  type FlagName,
  type FlagRow,
  formatCommands,
  spellFlag,
} from './flags.ts'

/** An error in the arguments: one sentence that names it and says what to write instead. */
export class UsageError extends Error {}

export type Flags = { readonly [Name in FlagName]?: Value<(typeof FLAGS)[Name]> | undefined }

type Value<Row> = Row extends { readonly isRepeatable: true }
  ? readonly string[]
  : Row extends { readonly value: string }
    ? string
    : boolean

const ROWS: Readonly<Record<FlagName, FlagRow>> = FLAGS
const NAMES = Object.keys(ROWS) as readonly FlagName[]

type ParsedArguments = {
  readonly flags: Flags
  /** The other arguments. */
  readonly input: readonly string[]
  /** Repeatable flags that were given without a value. */
  readonly lackingValue: readonly FlagName[]
}

export function parseFlags(given: readonly string[]): ParsedArguments {
  given.forEach(refuseMisspelled)
  const arguments_ = given.map(expandShortFlag)
  const { flags, input } = meow({
    importMeta: { url: import.meta.url } as ImportMeta,
    argv: keepLast(joinNumbers(arguments_)),
    pkg: { name: 'swarmtop' },
    flags: Object.fromEntries(NAMES.map(name => [name, optionsOf(name)])),
    autoHelp: false,
    autoVersion: false,
  })
  const unknown = Object.keys(flags).find(name => !Object.hasOwn(ROWS, name))
  if (unknown !== undefined)
    throw new UsageError(`There is no option ${spellFlag(unknown)}: ${suggestFlag(unknown, input[0])}`)
  return { flags, input, lackingValue: NAMES.filter(name => lacksValue(name, flags, arguments_)) }
}

function optionsOf(name: FlagName) {
  const { letter, value, isRepeatable, isOnByDefault } = ROWS[name]
  const short = letter === undefined ? {} : { shortFlag: letter }
  if (value === undefined) return { type: 'boolean', ...short, ...(isOnByDefault && { default: true }) } as const
  return isRepeatable
    ? ({ type: 'string', isMultiple: true, ...short } as const)
    : ({ type: 'string', ...short } as const)
}

/** meow drops a repeatable flag that has no value. Other flags then have the value `''`. */
function lacksValue(name: FlagName, flags: Flags, arguments_: readonly string[]): boolean {
  const count = arguments_.filter(argument => isFlag(argument, name)).length
  return ROWS[name].isRepeatable === true && count > [flags[name] ?? []].flat().length
}

export function refuseEmpty({ flags, lackingValue }: ParsedArguments): void {
  const isEmpty = (name: FlagName) =>
    !ROWS[name].canBeEmpty && [flags[name]].flat().some(value => typeof value === 'string' && value.trim() === '')
  const empty = NAMES.find(name => ROWS[name].valueHint !== undefined && (lackingValue.includes(name) || isEmpty(name)))
  if (empty !== undefined) throw new UsageError(`${spellFlag(empty)} needs ${ROWS[empty].valueHint}`)
}

function suggestFlag(unknown: string, command: string | undefined): string {
  const meant = unknown.length > 2 ? findClosestWord(unknown, NAMES) : null
  if (meant !== null) return `did you mean ${documentedFlag(meant as FlagName)}?`
  return isCommand(command) ? `see swarmtop help ${command}` : 'see swarmtop --help'
}

/** meow would read `-color` as `-c olor`, and both `--read-only=yes` and `--readOnly=yes` as false. */
function refuseMisspelled(argument: string): void {
  const [written = ''] = argument.split('=', 1)
  const meant = NAMES.find(name => `-${written}` === spellFlag(name) || written === `--${name}`)
  if (meant !== undefined && written !== spellFlag(meant))
    throw new UsageError(`There is no option ${written}: did you mean ${documentedFlag(meant)}?`)
  const switched = NAMES.find(name => ROWS[name].value === undefined && argument.startsWith(`${spellFlag(name)}=`))
  if (switched !== undefined && !/=(?:true|false)$/.test(argument))
    throw new UsageError(`${spellFlag(switched)} takes no value: write ${documentedFlag(switched)}, or leave it out`)
}

/** A short flag may be joined with its value, as in the docker CLI: `-Hunix:///run/docker.sock`. */
function expandShortFlag(argument: string): string {
  const [, letter, value = ''] = /^-(\w)(.*)$/s.exec(argument) ?? []
  const name = NAMES.find(name => ROWS[name].letter === letter && ROWS[name].value !== undefined)
  if (letter === undefined || name === undefined) return argument
  return value === '' ? spellFlag(name) : `${spellFlag(name)}=${value.replace(/^=/, '')}`
}

/** If a flag is given twice, the last one is used, as in the docker CLI: an alias or a script may already have one. */
function keepLast(arguments_: readonly string[]): readonly string[] {
  const single = NAMES.filter(name => ROWS[name].value !== undefined && !ROWS[name].isRepeatable)
  return arguments_.filter((argument, index) => {
    const isRepeated = (flag: string | undefined) =>
      flag !== undefined &&
      single.some(name => isFlag(flag, name) && arguments_.slice(index + 1).some(later => isFlag(later, name)))
    const isValue = !argument.startsWith('-') && !arguments_[index - 1]?.includes('=')
    return !isRepeated(argument) && !(isValue && isRepeated(arguments_[index - 1]))
  })
}

/** In `--from -15m` the value looks like a flag. */
function joinNumbers(arguments_: readonly string[]): readonly string[] {
  const joined: string[] = []
  for (const argument of arguments_) {
    const before = joined.at(-1)
    const flag = NAMES.find(name => ROWS[name].value !== undefined && before === spellFlag(name))
    if (flag !== undefined && /^-\d/.test(argument)) joined.splice(-1, 1, `${before}=${argument}`)
    else joined.push(argument)
  }
  return joined
}

/** Refuses flags that have no effect with this command: the user expects one. */
export function refuseMisplaced(flags: Flags, command: FlagCommand): void {
  const misplaced = findGiven(
    flags,
    NAMES.filter(name => !accepts(ROWS[name], command)),
  )
  if (misplaced !== undefined) throw new UsageError(explainUse(misplaced))
}

const accepts = ({ commands, ignoredBy = [] }: FlagRow, command: FlagCommand): boolean =>
  [...commands, ...ignoredBy].includes(command)

export const findGiven = (flags: Flags, names: readonly FlagName[]): FlagName | undefined =>
  names.find(name => {
    const value = flags[name]
    return Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false
  })

/** The message for a flag without its command, or without the option that it needs. */
export function explainUse(name: FlagName): string {
  const { commands, needs, example } = ROWS[name]
  const text = `${spellFlag(name)} only works with ${needs ?? formatCommands(commands)}`
  return example === undefined ? text : `${text}: ${example}`
}

function isFlag(argument: string, name: FlagName): boolean {
  return argument === spellFlag(name) || argument.startsWith(`${spellFlag(name)}=`)
}
