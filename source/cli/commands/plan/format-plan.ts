import { textWidth } from '../../../basics/cells.ts'
import { formatList } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter, shortenText } from '../../../basics/text.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import { type CommandPlan, hasError, judgePlan, type PlanResult } from '../../../operations/commands/command-plan.ts'
import { explainCommandPlan, UNKNOWNS_TITLE } from '../../../operations/commands/explain-command-plan.ts'
import { formatObjectName, type PlanEntry } from '../../../operations/commands/explain-planned-object.ts'
import { formatTrouble, listUnplannedOutput, type PlanTrouble } from '../../../operations/commands/list-trouble.ts'
import { isRed, splitOffCause } from '../../../operations/consequences/consequence.ts'
import { listOutputLines } from '../../../swarm/masking/docker-output.ts'
import { toCodeBlock, toMarkdown } from '../../../text/markdown.ts'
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
const INDENT = '    '
/** The errors of a longer plan have left the screen when its verdict appears. */
const SCREEN_ROWS = 20

export function formatPlanAsText(plan: CommandPlan, options: TextOptions): string {
  const { trouble, entries, unchanged, notes, verdict, counts } = explainCommandPlan(plan)
  const printer = createPrinter(options)
  const { paint, layOut } = printer
  const body = [
    trouble.flatMap(one => paintTrouble(one, printer)),
    [...formatEntries(entries, printer), ...(unchanged === '' ? [] : layOut('= ', unchanged))],
    (plan.unknowns.length === 0
      ? []
      : [UNKNOWNS_TITLE, ...plan.unknowns.flatMap(text => layOut('  ', text, INDENT))]
    ).map(row => paint(QUIET, row)),
    ...(plan.whatIf === undefined ? [] : formatComparisonAsText(plan.whatIf, printer)),
  ]
  const areErrorsEvident =
    body.flat().length + notes.length < SCREEN_ROWS && trouble.every(one => one.weight !== 'danger' || isRed(one))
  const failing = areErrorsEvident ? [] : plan.objects.filter(hasError).map(formatObjectName)
  return joinParagraphs([
    listUnplannedOutput(plan).map(line => paint(QUIET, visibleText(line, options.isAscii))),
    ...body,
    [
      ...notes.flatMap(text => layOut('', text)),
      ...(failing.length === 0 ? [] : layOut('', `Errors above: ${formatList(failing)}`)),
      ...layOut('', `${capitaliseFirstLetter(verdict)}${counts && `: ${counts}`}`).map(row =>
        paint({ ...RESULT_LOOKS[judgePlan(plan)], bold: true }, row),
      ),
    ],
  ])
}

/** Only the symbol, the name and the effect have the colour. */
function paintTrouble(trouble: PlanTrouble, { layOut, paint }: Printer): readonly string[] {
  const text = formatTrouble(trouble, MAX_NAMES)
  const label = `${signOf(trouble)} `
  const effectRows = layOut(label, splitOffCause(text)[0])
  return layOut(label, text).map((row, index) => {
    const { length } = effectRows[index] ?? ''
    return length === 0 ? row : paint(isRed(trouble) ? DANGER : WARNING, row.slice(0, length)) + row.slice(length)
  })
}

/** A table if every change fits beside the names. Otherwise the changes stand below their name, and have the whole width. */
function formatEntries(entries: readonly PlanEntry[], { columns, show, paint, layOut }: Printer): readonly string[] {
  const measure = (text: string): number => textWidth(show(text))
  const nameColumns = Math.max(0, ...entries.map(({ name }) => measure(name)))
  const fits = (lines: PlanEntry['lines'], start: number): boolean =>
    lines.every(({ text }) => start + measure(text) <= columns)
  const isTable = nameColumns <= MAX_NAME_COLUMNS && entries.every(({ lines }) => fits(lines, nameColumns + 4))
  return entries.flatMap(({ sign, name, lines }) => {
    const label = paint(SIGN_LOOKS[sign], show(`${sign} ${name}`))
    const start = (isTable ? nameColumns : measure(name)) + 4
    if (!isTable && (lines.length > 1 || !fits(lines, start)))
      return [label, ...lines.flatMap(({ text }) => layOut(INDENT, text, `${INDENT}  `))]
    return lines.map(
      ({ text }, index) =>
        (index === 0 ? label + ' '.repeat(start - 2 - measure(name)) : ' '.repeat(start)) + show(text),
    )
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
    plan.unknowns.length === 0 ? [] : [UNKNOWNS_TITLE, '', ...plan.unknowns.map(text => `- ${toMarkdown(text)}`)],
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
