import { getField } from '../../basics/objects.ts'
import { suggestWord } from '../../basics/text.ts'
import { findOpenQuote, findTypedWords, QUOTED_PART, splitTypedWords } from '../../basics/typed-words.ts'
import { BUILT_IN_NAMES, REBOOT_DUE, UPGRADE } from './built-in-commands.ts'
import {
  formatUnitlessLimit,
  type NodeWork,
  parseWorkLimitMs,
  WORK_LIMIT_HINT,
  type WorkSettings,
} from './node-work.ts'

/** `nodes`: names and groups, not looked up yet. `work`: `null` if the user works on the nodes. */
export type MaintenanceArguments = { readonly nodes: readonly string[]; readonly work: NodeWork | null }

export const MAINTENANCE_FLAGS: readonly string[] = ['--if', '--reboot', '--timeout']

/** Parses `NODES [--if COMMAND] [--reboot] [--timeout TIME] [-- COMMAND]`. Returns a sentence for a mistake. */
export function parseMaintenanceArguments(text: string, settings: WorkSettings): MaintenanceArguments | string {
  const parts = splitAtFlags(text)
  if (typeof parts === 'string') return parts
  const [timeout, ...afterTimeout] = splitTypedWords(parts.get('--timeout') ?? '')
  const nodes = [...splitTypedWords(`${parts.get('')} ${parts.get('--reboot') ?? ''}`), ...afterTimeout]
  const unknown = nodes.find(word => word.startsWith('-'))
  if (unknown !== undefined)
    return `There is no option ${unknown}: ${suggestWord(unknown, MAINTENANCE_FLAGS, 'put " -- " before the command')}`
  if (parts.size === 1) return { nodes, work: null }

  const [condition = '', command = ''] = ['--if', '--'].map(flag => readCommand(parts.get(flag) ?? '', settings))
  const limitMs = parts.has('--timeout') ? parseWorkLimitMs(timeout ?? '') : settings.limitMs
  const reboot = parts.has('--reboot') ? settings.reboot : null
  const lateFlag = findLateFlag(parts.get('--') ?? '', settings)
  if (limitMs === null) return `--timeout needs ${WORK_LIMIT_HINT}`
  if (parts.has('--if') && condition === '') return `--if needs a command, as in --if ${REBOOT_DUE}`
  if (command === '' && reboot === null) return 'There is nothing to run: end the line with -- COMMAND, or add --reboot'
  if (lateFlag !== undefined) return `${lateFlag} is part of the command here: put it before --, or quote the command`
  if (splitTypedWords(parts.get('--if') ?? '')[0] === UPGRADE)
    return `--if runs before the drain: put ${UPGRADE} after --, or use --if ${REBOOT_DUE}`
  const misusedName = explainMisusedName(condition, settings) ?? explainMisusedName(command, settings)
  if (misusedName !== null) return misusedName
  const unitlessLimits = [
    timeout === undefined ? settings.unitless?.limit : formatUnitlessLimit('--timeout', timeout),
    reboot === null ? undefined : settings.unitless?.rebootLimit,
  ].filter(limit => limit !== undefined)
  const work = { condition, command, limitMs, reboot, isConfirmed: false, isMasked: false }
  return { nodes, work: unitlessLimits.length === 0 ? work : { ...work, unitlessLimits } }
}

/** The names that stand for commands. */
export const listCommandNames = ({ commands }: WorkSettings): readonly string[] => [
  ...new Set([...BUILT_IN_NAMES, ...Object.keys(commands)]),
]

/** A name with `@` would otherwise reach the shell of a drained node, and fail there. */
function explainMisusedName(command: string, settings: WorkSettings): string | null {
  if (BUILT_IN_NAMES.includes(command)) return null
  const names = listCommandNames(settings).filter(name => name.startsWith('@'))
  const words = findTypedWords(command).map(({ source }) => source.replace(/;$/, ''))
  const name = words.find(word => names.includes(word))
  if (name !== undefined) return `${name} must be the whole command: remove the other words`
  const [first = ''] = words
  return first.startsWith('@')
    ? `There is no command ${first}: ${suggestWord(first, names, `use ${names.join(' or ')}`)}`
    : null
}

/** The text after each flag, as typed. The text before the first flag has the key `''`. All after `--` is one part. */
function splitAtFlags(text: string): ReadonlyMap<string, string> | string {
  const parts = new Map<string, string>()
  let flag = ''
  let start = 0
  for (const { source: word, start: index } of findTypedWords(text)) {
    const quote = findOpenQuote(word)
    if (quote !== '') return `The quote ${quote} is not closed: add a second one`
    const next = word === '--' ? word : MAINTENANCE_FLAGS.find(name => word === name || word.startsWith(`${name}=`))
    if (next === undefined) continue
    parts.set(flag, text.slice(start, index).trim())
    if (parts.has(next)) return `${next} is given twice: remove one`
    flag = next
    start = index + next.length + 1
    if (flag === '--') break
  }
  return parts.set(flag, text.slice(start).trim())
}

/** Many programs have a `--timeout` of their own, but a named command has no arguments. */
function findLateFlag(text: string, settings: WorkSettings): string | undefined {
  const [program = '', ...words] = findTypedWords(text).map(({ source }) => source)
  return MAINTENANCE_FLAGS.find(
    flag => words.includes(flag) && (flag !== '--timeout' || listCommandNames(settings).includes(program)),
  )
}

/** The node's shell gets the text as typed, except for quotes around all of it. */
function readCommand(text: string, { commands }: WorkSettings): string {
  const [word, other] = findTypedWords(text)
  const isQuoted = word !== undefined && other === undefined && text.match(QUOTED_PART)?.[0] === text
  const command = (isQuoted ? word.value : text).trim()
  return isQuoted && !command.startsWith('@') ? command : (getField(commands, command) ?? command)
}
