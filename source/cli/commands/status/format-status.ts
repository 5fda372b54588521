import { textWidth } from '../../../basics/cells.ts'
import { listNames } from '../../../basics/name-lists.ts'
import { wrapCommand } from '../../../basics/shell-command.ts'
import { capitalise, formatCount } from '../../../basics/text.ts'
import type { Advice, AdviceStep, Judgement } from '../../../operations/remedies/judge-cluster.ts'
import { explainEngineState } from '../../../operations/remedies/remedies-for-nodes.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  formatImage,
  formatManagerStatus,
  formatPorts,
  formatReplicas,
  formatRunningTasks,
  formatServiceMode,
} from '../../../swarm/cluster/docker-format.ts'
import { formatTaskTotal } from '../../../swarm/cluster/slots/shortage.ts'
import { describeUpdate } from '../../../swarm/cluster/updates/updates.ts'
import type { Severity } from '../../../swarm/doctor/finding.ts'
import { determineVerdict, type Verdict } from '../../../swarm/doctor/verdict.ts'
import { measureWidest } from '../../../text/cut-name.ts'
import { alignColumns, type PrintedCells } from '../../../text/tables.ts'
import { GOOD, type Look, SEVERITY_LOOKS } from '../../../text/theme/theme.ts'
import { createTypesetter, type Typesetter } from '../../../text/typesetter.ts'
import { createPrinter, joinParagraphs, type Printer, type TextOptions } from '../../printer.ts'

/**
 * Formats one reading as text: the verdict and the problems, the managers, the nodes and services in the same format
 * as `docker node ls` and `docker service ls`, and advice. Control characters are made visible.
 */
export function formatStatus(
  cluster: Cluster,
  { problems, advice }: Judgement,
  sourceName: string,
  { ageSeconds, ...options }: StatusOptions = {},
): string {
  const { snapshot, nodes, services } = cluster
  const size = `${formatCount(nodes.length, 'node')}, ${formatCount(services.length, 'service')}`
  const printer = createPrinter(options)
  const typesetter = createTypesetter(options.isAscii ? 'ascii' : 'unicode')
  const engineState = explainEngineState(cluster)
  const tasks = ageSeconds === undefined ? `${formatTaskTotal(cluster)} tasks` : `data is ${ageSeconds} s old`
  const details = `, ${size}, ${tasks}, Engine ${snapshot.engineVersion}`
  const verdict = layOutVerdict(sourceName, determineVerdict(problems), details, printer)
  const withAge = (title: string, table: readonly string[]) =>
    ageSeconds === undefined || table.length === 0 ? table : [`${title} ${ageSeconds} s ago:`, ...table]
  const sections = [
    verdict,
    problems
      .filter(({ severity }) => severity !== 'advice')
      .flatMap(({ severity, text }) => layOutWithSign(severity, text, printer)),
    engineState === null ? [] : layOutWithSign('advice', engineState, printer),
    printer.layOut('', formatQuorum(cluster, ageSeconds), INDENT),
    withAge('Nodes', formatTable(nodeColumns(cluster), nodes, printer, typesetter)),
    withAge('Services', formatTable(serviceColumns(cluster), services, printer, typesetter)),
    formatAdviceList(advice, options, typesetter),
  ]
  return joinParagraphs(printer.isTooTall(sections) ? [...sections, verdict] : sections)
}

type StatusOptions = TextOptions & {
  /** Set if the reading is only the last known one. */
  readonly ageSeconds?: number
}

/** `prod: healthy` in the colour of the verdict, and plain details after it. */
export const layOutVerdict = (
  sourceName: string,
  verdict: Verdict,
  details: string,
  printer: Printer,
): readonly string[] =>
  printer.layOutEffect('', [`${sourceName}: ${verdict}`, details], { ...LOOKS[verdict], bold: true })

const LOOKS: Readonly<Record<Verdict | Severity, Look>> = { ...SEVERITY_LOOKS, healthy: GOOD }

/** As in the docker CLI. */
const MIN_COLUMN_WIDTH = 10

type PrintedColumn<T> = { readonly title: string; readonly cell: (item: T) => string }

const nodeColumns = ({ quorum }: Cluster): readonly PrintedColumn<ClusterNode>[] => [
  { title: 'HOSTNAME', cell: ({ name, isSelf }) => (isSelf ? `${name} *` : name) },
  { title: 'STATUS', cell: ({ node }) => capitalise(node.state) },
  { title: 'AVAILABILITY', cell: ({ node }) => capitalise(node.availability) },
  { title: 'MANAGER STATUS', cell: ({ node }) => formatManagerStatus(node, quorum) },
  { title: 'TASKS', cell: formatRunningTasks },
  { title: 'ENGINE VERSION', cell: ({ node }) => node.engineVersion },
]

const serviceColumns = (cluster: Cluster): readonly PrintedColumn<ClusterService>[] => [
  { title: 'NAME', cell: ({ service }) => service.name },
  { title: 'MODE', cell: ({ service }) => formatServiceMode(service) },
  { title: 'REPLICAS', cell: entry => formatReplicas(entry, cluster.snapshot.takenAt) },
  { title: 'IMAGE', cell: ({ service }) => formatImage(service.image) },
  { title: 'UPDATE', cell: entry => formatUpdate(entry, cluster) },
  { title: 'PORTS', cell: ({ service }) => formatPorts(service) },
]

function formatUpdate(entry: ClusterService, cluster: Cluster): string {
  const described = describeUpdate(entry, cluster)
  if (described === null) return ''
  return described.problem === null ? described.text : `${described.text}${described.counts}`
}

/** Empty without items. In a table that is too wide, the gaps shrink first, then columns yield, and then rows wrap. */
function formatTable<T>(
  columns: readonly PrintedColumn<T>[],
  items: readonly T[],
  { columns: width, show, layOut }: Printer,
  typesetter: Typesetter,
): readonly string[] {
  if (items.length === 0) return []
  const filled = columns.map(({ title, cell }) => [title, ...items.map(item => show(cell(item)))])
  const wideTable = alignColumns(toRows(filled), { minWidth: MIN_COLUMN_WIDTH })
  if (measureWidest(wideTable) <= width) return wideTable
  return fitTable(filled, width, typesetter).flatMap(line => layOut('', line, INDENT))
}

/** Each column is its title and its cells. An empty column yields first. Images are cut before their column yields. */
function fitTable(columns: readonly PrintedCells[], width: number, typesetter: Typesetter): readonly string[] {
  const table = alignColumns(toRows(columns), { gap: NARROW_GAP })
  const excess = measureWidest(table) - width
  const [yielding] = [
    ...columns.filter(([, ...cells]) => cells.every(cell => cell === '')),
    ...YIELDING_TITLES.flatMap(wanted => columns.filter(([title]) => title === wanted)),
  ]
  if (excess <= 0 || yielding === undefined) return table
  const room = measureWidest(yielding) - excess
  const canBeCut = yielding[0] === 'IMAGE' && room >= MIN_IMAGE_WIDTH
  const replacement = canBeCut ? [yielding.map(image => typesetter.keepTag(image, room))] : []
  return fitTable(columns.toSpliced(columns.indexOf(yielding), 1, ...replacement), width, typesetter)
}

/** In the order in which they yield. Names and states never do. */
const YIELDING_TITLES: readonly string[] = ['PORTS', 'MODE', 'IMAGE', 'ENGINE VERSION', 'TASKS']
const NARROW_GAP = 2
const MIN_IMAGE_WIDTH = 20

const toRows = (columns: readonly PrintedCells[]): readonly PrintedCells[] =>
  (columns[0] ?? []).map((_, row) => columns.map(cells => cells[row] ?? ''))

function formatAdviceList(advice: readonly Advice[], options: TextOptions, typesetter: Typesetter): readonly string[] {
  if (advice.length === 0) return []
  const printer = createPrinter({ ...options, columns: Math.min(MAX_TIP_COLUMNS, options.columns ?? MAX_TIP_COLUMNS) })
  return ['TIPS', ...advice.flatMap(entry => formatAdvice(entry, printer, typesetter))]
}

function formatAdvice(
  { severity, subjects, text, why, steps }: Advice,
  printer: Printer,
  typesetter: Typesetter,
): readonly string[] {
  // The text already names the service of a slot.
  const names = subjects.filter(({ kind }) => kind !== 'slot').map(({ name }) => name)
  const title = names.length > 1 ? `${text}: ${listNames(names, MAX_NAMES)}` : text
  return [
    ...layOutWithSign(severity, title, printer),
    ...printer.layOut(INDENT, `${why}.`),
    ...splitAtWarnings(steps).flatMap(paragraph => formatSteps(paragraph, printer, typesetter)),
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

/** Indents the sentences of these steps, and their commands below them. */
export function formatSteps(
  steps: readonly AdviceStep[],
  { columns, layOut }: Printer,
  { toPrintable }: Typesetter,
): readonly string[] {
  const commands = [...new Set(steps.flatMap(step => step.commands))]
  const hiddenCount = commands.length - MAX_COMMANDS
  return [
    ...layOut(INDENT, `${steps.map(({ text }) => text).join('. ')}.`),
    ...commands.slice(0, MAX_COMMANDS).flatMap(command => formatCommand(toPrintable(command), columns)),
    ...(hiddenCount > 0 ? layOut(INDENT, `… and ${formatCount(hiddenCount, 'more command')}`) : []),
  ]
}

const MAX_NAMES = 12
const MAX_COMMANDS = 3
const INDENT = '   '
const MAX_TIP_COLUMNS = 80

/**
 * Wraps a command, so that its lines can be copied and pasted together. Long words are not broken, because the indent
 * would become a part of them.
 */
function formatCommand(command: string, columns: number): readonly string[] {
  const lines = wrapCommand(command, {
    width: columns - INDENT.length - 2,
    cellsOf: textWidth,
    breaksWords: false,
  })
  return lines.map((line, index) => `${INDENT}${index === 0 ? '$ ' : '  '}${line}`)
}

/** Only the symbol has a colour, so that several problems don't form a wall. */
const layOutWithSign = (severity: Severity, text: string, { layOutEffect }: Printer): readonly string[] =>
  layOutEffect(PROBLEM_SIGNS[severity], ['', text], LOOKS[severity])

const PROBLEM_SIGNS: Readonly<Record<Severity, string>> = {
  critical: '!! ',
  degraded: '!  ',
  advice: '-  ',
}

function formatQuorum({ quorum }: Cluster, ageSeconds: number | undefined): string {
  const { members, reachable, majority, toleratedLosses, leader } = quorum
  const tolerance = toleratedLosses < 0 ? 'no majority' : `can lose ${toleratedLosses}`
  const managers = `${reachable} of ${members.length} reachable, majority ${majority}, ${tolerance}`
  return ageSeconds === undefined
    ? `Managers: ${managers}, leader ${leader?.name ?? 'none'}`
    : `Managers: no leader known; ${ageSeconds} s ago ${managers}`
}
