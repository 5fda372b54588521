import { textWidth } from '../../../basics/cells.ts'
import { listNames } from '../../../basics/name-lists.ts'
import { wrapCommand } from '../../../basics/shell-command.ts'
import { capitalise, formatCount } from '../../../basics/text.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import type { Advice, AdviceStep, Judgement } from '../../../operations/remedies/judge-cluster.ts'
import { explainEngineState } from '../../../operations/remedies/remedies-for-nodes.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  formatImage,
  formatManagerStatus,
  formatReplicas,
  formatRunningTasks,
  formatServiceMode,
  formatServicePorts,
} from '../../../swarm/cluster/docker-format.ts'
import { formatTaskTotal } from '../../../swarm/cluster/shortage.ts'
import { describeUpdate } from '../../../swarm/cluster/updates.ts'
import type { Severity } from '../../../swarm/doctor/finding.ts'
import { determineVerdict, type SwarmProblem } from '../../../swarm/doctor/verdict.ts'
import { toPrintableCommand } from '../../../text/command.ts'
import { span, textOfRow } from '../../../text/row.ts'
import { nodeDomain } from '../../../text/short-names.ts'
import { alignColumns } from '../../../text/tables.ts'
import { createTypesetter, type Typesetter } from '../../../text/typesetter.ts'
import { wrapRow } from '../../../text/wrap.ts'

/**
 * Formats one reading as plain text: the verdict and the problems, the managers, the nodes and services in the same
 * format as `docker node ls` and `docker service ls`, and advice. Control characters are made visible.
 */
export function formatStatus(
  cluster: Cluster,
  { problems, advice }: Judgement,
  sourceName: string,
  { isAscii = false, columns = null, ageSeconds }: StatusOptions = {},
): string {
  const { snapshot, nodes, services } = cluster
  const verdict = determineVerdict(problems)
  const size = `${formatCount(nodes.length, 'node')}, ${formatCount(services.length, 'service')}`
  const typesetter = createTypesetter(isAscii ? 'ascii' : 'unicode', nodeDomain(cluster))
  const engineState = explainEngineState(cluster)
  const tasks = ageSeconds === undefined ? `${formatTaskTotal(cluster)} tasks` : `data is ${ageSeconds} s old`
  const withAge = (title: string, table: readonly string[]) =>
    ageSeconds === undefined || table.length === 0 ? table : [`${title} ${ageSeconds} s ago:`, ...table]
  const sections = [
    [`${sourceName}: ${verdict}, ${size}, ${tasks}, Engine ${snapshot.engineVersion}`],
    problems.filter(({ severity }) => severity !== 'advice').map(formatProblem),
    engineState === null ? [] : [`${PROBLEM_SIGNS.advice} ${engineState}`],
    [formatQuorum(cluster, ageSeconds)],
    withAge('Nodes', formatTable(nodeColumns(cluster), nodes, columns, typesetter)),
    withAge('Services', formatTable(serviceColumns(cluster), services, columns, typesetter)),
    formatAdviceList(advice, isAscii),
  ]
  const text = sections
    .filter(lines => lines.length > 0)
    .map(lines => lines.map(line => visibleText(line, isAscii)).join('\n'))
  return `${text.join('\n\n')}\n`
}

type StatusOptions = {
  readonly isAscii?: boolean
  /** The width of the terminal. Null: names are never shortened, for `grep` and `awk`. */
  readonly columns?: number | null
  /** Set if the reading is only the last known one. */
  readonly ageSeconds?: number
}

/** As in the docker CLI. */
const MIN_COLUMN_WIDTH = 10

type PrintedColumn<T> = {
  readonly title: string
  readonly cell: (item: T) => string
  /** The part of the cell that can be shortened. Only for the first column. */
  readonly nameOf?: (item: T) => string
}

const nodeColumns = ({ quorum }: Cluster): readonly PrintedColumn<ClusterNode>[] => [
  {
    title: 'HOSTNAME',
    cell: ({ name, isSelf }) => (isSelf ? `${name} *` : name),
    nameOf: ({ name }) => name,
  },
  { title: 'STATUS', cell: ({ node }) => capitalise(node.state) },
  { title: 'AVAILABILITY', cell: ({ node }) => capitalise(node.availability) },
  { title: 'MANAGER STATUS', cell: ({ node }) => formatManagerStatus(node, quorum) },
  { title: 'TASKS', cell: formatRunningTasks },
  { title: 'ENGINE VERSION', cell: ({ node }) => node.engineVersion },
]

const serviceColumns = (cluster: Cluster): readonly PrintedColumn<ClusterService>[] => [
  { title: 'NAME', cell: ({ service }) => service.name, nameOf: ({ service }) => service.name },
  { title: 'MODE', cell: ({ service }) => formatServiceMode(service) },
  { title: 'REPLICAS', cell: entry => formatReplicas(entry, cluster.snapshot.takenAt) },
  { title: 'IMAGE', cell: ({ service }) => formatImage(service.image) },
  { title: 'UPDATE', cell: entry => formatUpdate(entry, cluster) },
  { title: 'PORTS', cell: ({ service }) => formatServicePorts(service) },
]

function formatUpdate(entry: ClusterService, cluster: Cluster): string {
  const described = describeUpdate(entry, cluster)
  if (described === null) return ''
  return described.problem === null ? described.text : `${described.text}${described.counts}`
}

/** Empty without items. In a table that is too wide, the gaps shrink first, then the names. */
function formatTable<T>(
  columns: readonly PrintedColumn<T>[],
  items: readonly T[],
  width: number | null,
  { toVisible, measure, shorten }: Typesetter,
): readonly string[] {
  if (items.length === 0) return []
  const rows = items.map(item => columns.map(({ cell }) => toVisible(cell(item))))
  const titles = columns.map(({ title }) => title)
  const wideTable = alignColumns([titles, ...rows], { minWidth: MIN_COLUMN_WIDTH })
  if (width === null || maxLineWidth(wideTable) <= width) return wideTable
  const narrowTable = alignColumns([titles, ...rows], { gap: NARROW_GAP })
  const nameOf = columns[0]?.nameOf
  if (maxLineWidth(narrowTable) <= width || nameOf === undefined) return narrowTable
  const names = items.map(nameOf)
  const maxWidth = Math.max(...rows.map(([first = '']) => textWidth(first)))
  const extraWidth = maxWidth - Math.max(...names.map(measure))
  const nameWidth = Math.max(MIN_NAME_WIDTH, maxWidth - (maxLineWidth(narrowTable) - width)) - extraWidth
  const shortName = shorten(names, nameWidth)
  const shortRows = rows.map(([first = '', ...others], index) => {
    const name = names[index] ?? ''
    return [first.replace(toVisible(name), () => shortName(name)), ...others]
  })
  return alignColumns([titles, ...shortRows], { gap: NARROW_GAP })
}

const NARROW_GAP = 2
const MIN_NAME_WIDTH = 12

const maxLineWidth = (lines: readonly string[]): number => Math.max(...lines.map(textWidth))

function formatAdviceList(advice: readonly Advice[], isAscii: boolean): readonly string[] {
  if (advice.length === 0) return []
  return ['TIPS', ...advice.flatMap(entry => formatAdvice(entry, isAscii))]
}

function formatAdvice({ severity, subjects, text, why, steps }: Advice, isAscii: boolean): readonly string[] {
  // The text already names the service of a slot.
  const names = subjects.filter(({ kind }) => kind !== 'slot').map(({ name }) => name)
  const title = names.length > 1 ? `${text}: ${listNames(names, MAX_NAMES)}` : text
  return [
    ...wrapWithSign(title, PROBLEM_SIGNS[severity], isAscii),
    ...wrapWithSign(`${why}.`, '', isAscii),
    ...splitAtWarnings(steps).flatMap(paragraph => formatSteps(paragraph, isAscii)),
  ]
}

/** A step with a warning is a paragraph of its own, so that the warning stands directly above its command. */
function splitAtWarnings(steps: readonly AdviceStep[]): readonly (readonly AdviceStep[])[] {
  const paragraphs: AdviceStep[][] = []
  for (const step of steps) {
    const last = paragraphs.at(-1)
    if (last === undefined || step.hasWarning || last[0]?.hasWarning) paragraphs.push([step])
    else last.push(step)
  }
  return paragraphs
}

function formatSteps(steps: readonly AdviceStep[], isAscii: boolean): readonly string[] {
  const commands = [...new Set(steps.flatMap(step => step.commands))]
  const hiddenCount = commands.length - MAX_COMMANDS
  return [
    ...wrapWithSign(`${steps.map(({ text }) => text).join('. ')}.`, '', isAscii),
    ...commands.slice(0, MAX_COMMANDS).flatMap(command => formatCommand(command, isAscii)),
    ...(hiddenCount > 0 ? [`${INDENT}… and ${formatCount(hiddenCount, 'more command')}`] : []),
  ]
}

const MAX_NAMES = 12
const MAX_COMMANDS = 3
const INDENT = '   '
const PRINTED_COLUMNS = 80

/**
 * Wraps a command, so that its lines can be copied and pasted together. Long words are not broken, because the indent
 * would become a part of them.
 */
function formatCommand(command: string, isAscii: boolean): readonly string[] {
  const lines = wrapCommand(toPrintableCommand(command, isAscii), {
    width: PRINTED_COLUMNS - INDENT.length - 2,
    cellsOf: textWidth,
    breaksWords: false,
  })
  return lines.map((line, index) => `${INDENT}${index === 0 ? '$ ' : '  '}${line}`)
}

function wrapWithSign(text: string, sign: string, isAscii: boolean): readonly string[] {
  const lines = wrapRow([span(visibleText(text, isAscii))], PRINTED_COLUMNS - INDENT.length).map(textOfRow)
  return lines.map((line, index) => `${(index === 0 ? sign : '').padEnd(INDENT.length)}${line}`)
}

function formatProblem({ severity, text }: SwarmProblem): string {
  return `${PROBLEM_SIGNS[severity]} ${text}`
}

const PROBLEM_SIGNS: Readonly<Record<Severity, string>> = {
  critical: '!!',
  degraded: '! ',
  advice: '- ',
}

function formatQuorum({ quorum }: Cluster, ageSeconds: number | undefined): string {
  const { members, reachable, majority, toleratedLosses, leader } = quorum
  const tolerance = toleratedLosses < 0 ? 'no majority' : `can lose ${toleratedLosses}`
  const managers = `${reachable} of ${members.length} reachable, majority ${majority}, ${tolerance}`
  return ageSeconds === undefined
    ? `Managers: ${managers}, leader ${leader?.name ?? 'none'}`
    : `Managers: no leader known; ${ageSeconds} s ago ${managers}`
}
