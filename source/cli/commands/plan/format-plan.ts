import { textWidth } from '../../../basics/cells.ts'
import { ALL_NAMES, formatList } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter, shortenText } from '../../../basics/text.ts'
import { type CommandPlan, hasError, judgePlan, type PlanResult } from '../../../operations/commands/command-plan.ts'
import { explainCommandPlan, UNKNOWNS_TITLE } from '../../../operations/commands/explain-command-plan.ts'
import { explainHarmsOnce } from '../../../operations/commands/explain-harms-once.ts'
import { formatObjectName, type PlanEntry } from '../../../operations/commands/explain-planned-object.ts'
import { formatTrouble, listUnplannedOutput, type PlanTrouble } from '../../../operations/commands/list-trouble.ts'
import { isRed, splitOffCause } from '../../../operations/consequences/consequence.ts'
import { listOutputLines } from '../../../swarm/masking/docker-output.ts'
import { toCodeBlock, toMarkdown, toMarkdownList } from '../../../text/markdown.ts'
import { formatMarkdownTable } from '../../../text/tables.ts'
import { DANGER, FIELD, GOOD, type Look, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { createPrinter, joinParagraphs, type Printer, type TextOptions } from '../../printer.ts'
import { formatComparisonAsMarkdown, formatComparisonAsText } from '../what-if/format-what-if.ts'

const SIGN_LOOKS: Readonly<Record<PlanEntry['sign'], Look>> = { '+': GOOD, '~': FIELD, '-': WARNING }
const RESULT_LOOKS: Readonly<Record<PlanResult, Look>> = {
  unchanged: GOOD,
  changes: FIELD,
  harmful: DANGER,
  failed: DANGER,
}
const signOf = (trouble: PlanTrouble): string => (isRed(trouble) ? '✗' : '!')

/** A longer name gets a row of its own. */
const MAX_NAME_COLUMNS = 32
const MAX_NAMES = 20
/** In a file or a pipe, a plan of this many lines repeats its errors at the end. */
const LONG_PLAN_ROWS = 20

export function formatPlanAsText(plan: CommandPlan, options: TextOptions): string {
  const isTerminal = options.columns !== undefined
  const explainPlan = isTerminal ? explainHarmsOnce : explainCommandPlan
  const { trouble, entries, unchanged, notes, verdict, counts } = explainPlan(plan)
  const printer = createPrinter(options)
  const { show, paint, layOut, layOutList, isTooTall } = printer
  const body = [
    // On a terminal, an error may be the only line that names its services.
    trouble.flatMap(one => paintTrouble(one, isTerminal && one.weight === 'danger' ? ALL_NAMES : MAX_NAMES, printer)),
    [...formatEntries(entries, printer), ...(unchanged === '' ? [] : layOut('= ', unchanged))],
    layOutList(UNKNOWNS_TITLE, plan.unknowns).map(row => paint(QUIET, row)),
    ...(plan.whatIf === undefined ? [] : formatComparisonAsText(plan.whatIf, printer)),
  ]
  const noteRows = notes.flatMap(text => layOut('', text))
  const verdictRows = layOut('', `${capitaliseFirstLetter(verdict)}${counts && `: ${counts}`}`).map(row =>
    paint({ ...RESULT_LOOKS[judgePlan(plan)], bold: true }, row),
  )
  const areErrorsEvident = isTerminal
    ? !isTooTall([...body, [...noteRows, ...verdictRows]])
    : body.flat().length + notes.length < LONG_PLAN_ROWS && trouble.every(one => one.weight !== 'danger' || isRed(one))
  const failing = areErrorsEvident ? [] : plan.objects.filter(hasError).map(formatObjectName)
  return joinParagraphs([
    listUnplannedOutput(plan).map(line => paint(QUIET, show(line))),
    ...body,
    [...noteRows, ...(failing.length === 0 ? [] : layOut('', `Errors above: ${formatList(failing)}`)), ...verdictRows],
  ])
}

/** Only the symbol, the name and the effect have the colour. */
function paintTrouble(trouble: PlanTrouble, maxNames: number, { layOutEffect }: Printer): readonly string[] {
  const parts = splitOffCause(formatTrouble(trouble, maxNames))
  return layOutEffect(`${signOf(trouble)} `, parts, isRed(trouble) ? DANGER : WARNING)
}

/** A table if every change fits beside the names. Otherwise the changes stand below their name, and have the whole width. */
function formatEntries(entries: readonly PlanEntry[], { columns, show, layOutEntry }: Printer): readonly string[] {
  const measure = (text: string): number => textWidth(show(text))
  const nameColumns = Math.max(0, ...entries.map(({ name }) => measure(name)))
  const fits = (lines: PlanEntry['lines'], start: number): boolean =>
    lines.every(({ text }) => start + measure(text) <= columns)
  const isTable = nameColumns <= MAX_NAME_COLUMNS && entries.every(({ lines }) => fits(lines, nameColumns + 4))
  return entries.flatMap(({ sign, name, lines }) => {
    const start = (isTable ? nameColumns : measure(name)) + 4
    const isBeside = isTable || (lines.length === 1 && fits(lines, start))
    const texts = lines.map(({ text }) => text)
    return layOutEntry(`${sign} ${name}`, SIGN_LOOKS[sign], texts, isBeside ? start : null)
  })
}

/** For GitHub and GitLab. Texts of the swarm can neither add markup nor mention people. */
export function formatPlanAsMarkdown(plan: CommandPlan): string {
  const { trouble, entries, unchanged, notes, verdict, counts } = explainCommandPlan(plan)
  const output = shortenText(listOutputLines(plan.output).join('\n'), MAX_OUTPUT_LENGTH)
  const rows = entries.map(({ sign, name, lines }) => [
    `\`${sign}\``,
    toMarkdown(name),
    lines.map(({ text }) => toMarkdown(text)).join('<br>'),
  ])
  return joinParagraphs([
    [`### Plan: ${verdict}${counts && ` (${counts})`}`],
    trouble.map(one => {
      const text = toMarkdown(formatTrouble(one, MAX_NAMES))
      return `- \`${signOf(one)}\` ${one.weight === 'danger' ? `**${text}**` : text}`
    }),
    formatMarkdownTable(['', 'object', 'change'], rows),
    unchanged === '' && notes.length === 0 ? [] : [`${[unchanged, ...notes].filter(Boolean).join('. ')}.`],
    toMarkdownList(UNKNOWNS_TITLE, plan.unknowns),
    ...(plan.whatIf === undefined ? [] : formatComparisonAsMarkdown(plan.whatIf)),
    toCodeBlock([shortenText(plan.command, MAX_COMMAND_LENGTH)]),
    output === ''
      ? []
      : ['<details><summary>Output of the command</summary>', '', ...toCodeBlock(output.split('\n')), '', '</details>'],
  ])
}

/** GitHub refuses a comment of more than 65,536 characters. */
const MAX_OUTPUT_LENGTH = 20_000
const MAX_COMMAND_LENGTH = 1_000
