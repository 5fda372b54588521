import { getField } from '../../basics/objects.ts'
import { splitShellCommand } from '../../basics/shell-command.ts'
import { suggestWord } from '../../basics/text.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { splitTypedWords } from '../values/typed-words.ts'
import { type NodeWork, parseWorkLimitMs, WORK_LIMIT_HINT, type WorkSettings } from './node-work.ts'

/** `nodes`: names and groups, not looked up yet. `work`: `null` if the user works on the nodes. */
export type MaintenanceArguments = { readonly nodes: readonly string[]; readonly work: NodeWork | null }

export const MAINTENANCE_FLAGS: readonly string[] = ['--if', '--reboot', '--timeout']
export const NODE_GROUPS: readonly string[] = ['all', 'workers', 'managers']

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
  if (parts.has('--if') && condition === '') return '--if needs a command, as in --if test -f /var/run/reboot-required'
  if (command === '' && reboot === null) return 'There is nothing to run: end the line with -- COMMAND, or add --reboot'
  if (lateFlag !== undefined) return `${lateFlag} is part of the command here: put it before --, or quote the command`
  return { nodes, work: { condition, command, limitMs, reboot, isConfirmed: false, isMasked: false } }
}

/** The text after each flag, as typed. The text before the first flag has the key `''`. All after `--` is one part. */
function splitAtFlags(text: string): ReadonlyMap<string, string> | string {
  const parts = new Map<string, string>()
  let flag = ''
  let start = 0
  for (const { 0: word, index } of text.matchAll(/(?:\\.?|'[^']*'|"(?:\\.|[^"\\])*"|[^\s'"\\])+|['"]/gs)) {
    if (word === "'" || word === '"') return `The quote ${word} is not closed: add a second one`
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
function findLateFlag(text: string, { commands }: WorkSettings): string | undefined {
  const [program = '', ...words] = splitShellCommand(text).map(({ source }) => source)
  return MAINTENANCE_FLAGS.find(
    flag => words.includes(flag) && (flag !== '--timeout' || Object.hasOwn(commands, program)),
  )
}

/** The node's shell gets the text as typed, except for quotes around all of it. */
function readCommand(text: string, { commands }: WorkSettings): string {
  const [, single, double] = /^(?:'([^']*)'|"((?:\\.|[^"\\])*)")$/s.exec(text) ?? []
  return (single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? getField(commands, text) ?? text).trim()
}

/** The nodes of `all`, `workers`, `managers` or `LABEL=VALUE`. `null` for any other word. */
export function findNodeGroup(word: string, { nodes }: Cluster): readonly ClusterNode[] | null {
  if (NODE_GROUPS.includes(word)) return nodes.filter(({ node }) => word === 'all' || word === `${node.role}s`)
  const [, owner, name, value] = /^(?:(node|engine)\.labels\.)?([^=]+)==?(.*)$/s.exec(word) ?? []
  if (name === undefined) return null
  return nodes.filter(({ node }) => getField(owner === 'engine' ? node.engineLabels : node.labels, name) === value)
}
