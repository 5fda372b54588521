import { textWidth } from '../../../basics/cells.ts'
import { ALL_NAMES, formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import {
  ACCEPTANCE_HINT,
  compareBySurprise,
  explainCase,
  explainCaseBriefly,
  formatCaseCounts,
  formatCaseLine,
  formatQuorumImpact,
  isCaseRed,
} from '../../../operations/what-if/explain-case.ts'
import {
  type CaseResult,
  findWorstResult,
  isUneventful,
  type WhatIfCase,
  type WhatIfComparison,
  type WhatIfReport,
  type WorsenedCase,
} from '../../../operations/what-if/what-if-case.ts'
import { toMarkdown, toMarkdownList } from '../../../text/markdown.ts'
import { formatMarkdownRow, formatMarkdownTable, type PrintedCells } from '../../../text/tables.ts'
import { DANGER, GOOD, type Look, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { createPrinter, joinParagraphs, type Paragraphs, type Printer, type TextOptions } from '../../printer.ts'

export function formatWhatIfAsText(report: WhatIfReport, options: TextOptions): string {
  const printer = createPrinter(options)
  const { paint } = printer
  const verdict = paint({ ...RESULT_LOOKS[findWorstResult(report.cases)], bold: true }, formatVerdict(report))
  return joinParagraphs([...layOutText(report, printer), [verdict]])
}

export const formatWhatIfAsMarkdown = (report: WhatIfReport): string =>
  joinParagraphs([[`### What if: ${formatCaseCounts(report.cases)}`], ...layOutMarkdown(report, MAX_TABLE_LENGTH)])

/** A part of a plan. `null`: the failures could not be simulated. */
export function formatComparisonAsText(comparison: WhatIfComparison | null, printer: Printer): Paragraphs {
  const [cases = [], ...rest] = comparison === null ? [] : layOutText(comparison, printer)
  return [[...printer.layOut('', formatComparisonTitle(comparison)), ...cases], ...rest]
}

export const formatComparisonAsMarkdown = (comparison: WhatIfComparison | null): Paragraphs => [
  [`#### ${formatComparisonTitle(comparison)}`],
  ...(comparison === null ? [] : layOutMarkdown(comparison, MAX_TABLE_LENGTH / 3)),
]

function formatComparisonTitle(comparison: WhatIfComparison | null): string {
  if (comparison === null) return 'What if: not simulated, because the command fails or leaves no quorum'
  return comparison.cases.length === 0
    ? 'What if: no loss of a node or a zone is worse than before'
    : 'What if: these losses are worse after the change'
}

const formatVerdict = ({ cases }: WhatIfReport): string =>
  `${formatCount(cases.length, 'case')}: ${formatCaseCounts(cases)}`

const RESULT_LOOKS: Readonly<Record<CaseResult, Look>> = {
  harmful: DANGER,
  degraded: WARNING,
  survives: GOOD,
}
/** A longer name gets a row of its own. */
const MAX_NAME_COLUMNS = 20
const MAX_NAMES = 20
const MAX_LINES_PER_CASE = 12
/** GitHub refuses a comment of more than 65,536 characters. */
const MAX_TABLE_LENGTH = 45_000

function layOutText({ cases, presumptions }: WhatIfReport, printer: Printer): Paragraphs {
  const { show, paint, layOut, layOutEntry, layOutList } = printer
  const eventful = listEventful(cases)
  const longest = Math.max(0, ...eventful.map(({ name }) => textWidth(show(name))))
  const start = longest <= MAX_NAME_COLUMNS ? longest + 4 : null
  const rows = eventful.flatMap(one =>
    layOutEntry(`${signOf(one)} ${one.name}`, isCaseRed(one) ? DANGER : WARNING, listLines(one, cases), start),
  )
  return [
    [...rows, ...formatSurvivors(cases).flatMap(text => layOut('✓ ', text).map(row => paint(GOOD, row)))],
    layOutList('Fixes:', listRemedies(cases)),
    layOutList('Assumptions:', presumptions).map(row => paint(QUIET, row)),
  ]
}

function layOutMarkdown({ cases, presumptions }: WhatIfReport, maxLength: number): Paragraphs {
  const rows = listEventful(cases).map(one => [
    `\`${signOf(one)}\``,
    toMarkdown(one.name),
    listLines(one, cases).map(toMarkdown).join('<br>'),
  ])
  const shown = takeFitting(rows, maxLength)
  return [
    formatMarkdownTable(['', 'lost', 'effect'], shown),
    shown.length === rows.length ? [] : [`${formatCount(rows.length - shown.length, 'more case')}: see \`--json\`.`],
    formatSurvivors(cases).map(text => `\`✓\` ${toMarkdown(text)}`),
    toMarkdownList('Fixes:', listRemedies(cases)),
    toMarkdownList('Assumptions:', presumptions),
  ]
}

const listEventful = (cases: readonly WhatIfCase[]): readonly WhatIfCase[] =>
  cases.filter(one => !isUneventful(one)).toSorted(compareBySurprise)

function takeFitting(rows: readonly PrintedCells[], maxLength: number): readonly PrintedCells[] {
  let length = 0
  return rows.filter(row => {
    length += formatMarkdownRow(row).length
    return length <= maxLength
  })
}

const signOf = (one: WhatIfCase): string => (isCaseRed(one) ? '✗' : '!')

/** A single case is never cut. A quorum that is kept has a line if a manager is missing. */
function listLines(one: WhatIfCase | WorsenedCase, cases: readonly WhatIfCase[]): readonly string[] {
  const { quorum } = one
  const lines = explainCaseBriefly(one).map(line => formatCaseLine(line, cases.length === 1 ? ALL_NAMES : MAX_NAMES))
  const shown =
    cases.length === 1 || lines.length <= MAX_LINES_PER_CASE ? lines : lines.slice(0, MAX_LINES_PER_CASE - 1)
  return [
    ...('resultBefore' in one ? [formatWorsening(one)] : []),
    ...shown,
    ...(shown === lines ? [] : [`${lines.length - shown.length} more: see --json`]),
    ...(quorum.hasQuorum && quorum.reachable < quorum.members ? [formatQuorumImpact(quorum)] : []),
  ]
}

function formatWorsening({ resultBefore, result, isMoved }: WorsenedCase): string {
  const change =
    resultBefore === result ? `${result} before, and worse after` : `${resultBefore} before, ${result} after`
  return isMoved ? `${change}; the risk only moves here` : change
}

/** `m1 m2 w3, zone b`. Empty if each case has something to report. */
function formatSurvivors(cases: readonly WhatIfCase[]): readonly string[] {
  const { node = [], zone = [], named = [] } = Object.groupBy(cases.filter(isUneventful), ({ kind }) => kind)
  const parts = [
    node.length > MAX_NAMES ? formatCount(node.length, 'node') : node.map(({ name }) => name).join(' '),
    formatNames(
      zone.map(({ name }) => name),
      MAX_NAMES,
    ),
    ...named.map(({ name, quorum }) => `${name}: all services keep running; ${formatQuorumImpact(quorum)}`),
  ].filter(Boolean)
  return parts.length === 0 ? [] : [parts.join(', ')]
}

/** Each remedy once, with its subjects. Those of surprises come first. */
function listRemedies(cases: readonly WhatIfCase[]): readonly string[] {
  const lines = cases
    .flatMap(explainCase)
    .filter(({ isAccepted, remedy }) => !isAccepted && remedy !== '')
    .toSorted((one, other) => Number(one.isObvious) - Number(other.isObvious))
  const isHarmful = cases.some(({ result, isOnlyNode }) => result === 'harmful' && !isOnlyNode)
  return [
    ...[...Map.groupBy(lines, ({ remedy }) => remedy)].map(
      ([remedy, group]) =>
        `${formatNames(
          group.flatMap(({ subjects }) => subjects),
          MAX_NAMES,
        )}: ${remedy}`,
    ),
    ...(isHarmful ? [ACCEPTANCE_HINT] : []),
  ]
}
