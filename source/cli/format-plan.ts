import { styleText } from 'node:util'
import { visibleText } from '../dashboard/components/text/visible-text.ts'
import { type CommandPlan, judgePlan, type PlanResult } from '../operations/commands/command-plan.ts'
import {
  explainCommandPlan,
  explainFailure,
  listOutputLines,
  type PlanEntry,
  type PlanLine,
  UNKNOWNS_TITLE,
} from '../operations/commands/explain-command-plan.ts'
import { wrap } from './help.ts'

/** `columns`: infinite for a file or a pipe. */
type TextOptions = { readonly isAscii: boolean; readonly hasColour: boolean; readonly columns: number }

type Colour = 'red' | 'green' | 'yellow' | 'cyan' | 'dim'

const SIGN_COLOURS: Readonly<Record<PlanEntry['sign'], Colour>> = {
  '+': 'green',
  '~': 'cyan',
  '-': 'yellow',
  '!': 'yellow',
  '✗': 'red',
}
const WEIGHT_COLOURS: Readonly<Record<PlanLine['weight'], Colour | null>> = {
  info: null,
  warning: 'yellow',
  danger: 'red',
}

/** Longer names do not widen the column. */
const MAX_NAME_COLUMNS = 32
const MIN_TEXT_COLUMNS = 30
const GAP = '   '

export function formatPlanAsText(plan: CommandPlan, options: TextOptions): string {
  const { entries, unchanged, notes } = explainCommandPlan(plan)
  const { isAscii, hasColour, columns } = options
  const paint = (colour: Colour | null, text: string) =>
    hasColour && colour !== null ? styleText(colour, text, { validateStream: false }) : text
  const formatLine = ({ weight, text }: PlanLine, room: number): readonly string[] => {
    const shown = visibleText(text, isAscii)
    const rows = shown.length <= room ? [shown] : wrap(shown, Math.max(MIN_TEXT_COLUMNS, room))
    return rows.map(row => paint(WEIGHT_COLOURS[weight], row))
  }
  const nameColumns = Math.min(MAX_NAME_COLUMNS, Math.max(0, ...entries.map(({ name }) => name.length)))
  const indent = ' '.repeat(nameColumns + 4)

  function formatEntry({ sign, name, lines }: PlanEntry): readonly string[] {
    const label = visibleText(`${sign} ${name}`, isAscii)
    const room = columns - indent.length
    const joined = lines.map(({ text }) => text).join(GAP)
    const isOneRow =
      lines.every(({ weight }) => weight === 'info') && joined.length <= Math.min(room, MAX_JOINED_COLUMNS)
    const rows = (isOneRow ? [{ weight: 'info' as const, text: joined }] : lines).flatMap(line =>
      formatLine(line, room),
    )
    const [first = '', ...others] = label.length < indent.length ? rows : ['', ...rows]
    const head = paint(SIGN_COLOURS[sign], label) + ' '.repeat(Math.max(0, indent.length - label.length))
    return [(head + first).trimEnd(), ...others.map(row => indent + row)]
  }

  const unknowns = plan.unknowns.flatMap(text =>
    formatLine({ weight: 'info', text }, columns - 4).map((row, index) => `${index === 0 ? '  ' : '    '}${row}`),
  )
  return joinParagraphs([
    listOutputLines(plan).map(line => paint('dim', visibleText(line, isAscii))),
    [...entries.flatMap(formatEntry), ...(unchanged === '' ? [] : [`= ${unchanged}`])],
    unknowns.length === 0 ? [] : [UNKNOWNS_TITLE, ...unknowns],
    notes.flatMap(line => formatLine(line, columns)),
  ])
}

/** The settings and the tasks of a service share a row up to this length. */
const MAX_JOINED_COLUMNS = 120

const joinParagraphs = (paragraphs: readonly (readonly string[])[]): string =>
  paragraphs.flatMap(lines => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n')

const TITLES: Readonly<Record<PlanResult, string>> = {
  unchanged: 'nothing changes',
  changes: 'the swarm changes',
  harmful: 'something would end badly',
  failed: 'the command failed',
}

/** For GitHub and GitLab. Texts of the swarm can neither add markup nor mention people. */
export function formatPlanAsMarkdown(plan: CommandPlan): string {
  const { entries, unchanged, notes } = explainCommandPlan(plan)
  const output = listOutputLines(plan)
  const formatLine = ({ weight, text }: PlanLine) =>
    weight === 'danger' ? `**${toMarkdown(text)}**` : toMarkdown(text)
  const rows = entries.map(
    ({ sign, name, lines }) => `| \`${sign}\` | ${toMarkdown(name)} | ${lines.map(formatLine).join('<br>')} |`,
  )
  return joinParagraphs([
    [`### Plan: ${TITLES[judgePlan(plan)]}`],
    toCodeBlock([plan.command]),
    rows.length === 0 ? [] : ['| | object | change |', '| --- | --- | --- |', ...rows],
    [
      ...(unchanged === '' ? [] : [unchanged]),
      ...notes.map(formatLine),
      ...explainFailure(plan).map(text => formatLine({ weight: 'danger', text })),
    ].map(text => `- ${text}`),
    plan.unknowns.length === 0 ? [] : [UNKNOWNS_TITLE, '', ...plan.unknowns.map(text => `- ${toMarkdown(text)}`)],
    output.length === 0
      ? []
      : ['<details><summary>Output of the command</summary>', '', ...toCodeBlock(output), '', '</details>'],
  ])
}

/** Words with `@` or `#` become code, because an escaped one still mentions a person or an issue. */
const toMarkdown = (text: string): string =>
  visibleText(text).replace(/\S*[@#]\S*|[\\`*_[\]<>|~&$]/g, found =>
    /[@#]/.test(found) ? `\`${found.replaceAll('`', "'").replaceAll('|', '\\|')}\`` : `\\${found}`,
  )

function toCodeBlock(lines: readonly string[]): readonly string[] {
  const longest = Math.max(2, ...lines.flatMap(line => line.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longest + 1)
  return [fence, ...lines.map(line => visibleText(line)), fence]
}
