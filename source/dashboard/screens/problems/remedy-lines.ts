import { listWarnings, type Remedy } from '../../../operations/remedies/remedy.ts'
import { commandLine, type FactLine } from '../../components/facts/fact.ts'
import { type Row, span } from '../../components/text/row.ts'
import { WARNING } from '../../components/theme/theme.ts'

/** A row for each warning of a remedy. They stand above its command, so a panel that is cut never shows it without them. */
export const drawWarnings = (remedy: Remedy): readonly Row[] =>
  listWarnings(remedy).map(text => [span(`▲ ${text}`, WARNING)])

/**
 * A remedy in a list of facts. `bullet`: stands before the instruction. `maxInlineLength`: a longer instruction leaves its
 * command to the next line.
 */
export function listRemedyLines(
  remedy: Remedy,
  {
    bullet = [],
    maxInlineLength = Number.POSITIVE_INFINITY,
  }: { readonly bullet?: Row; readonly maxInlineLength?: number } = {},
): readonly FactLine[] {
  const { instruction, command } = remedy
  const warnings = drawWarnings(remedy).map((parts, index) => ({ name: `${instruction} ${index}`, parts }))
  if (command !== '' && warnings.length === 0 && instruction.length <= maxInlineLength)
    return [{ name: instruction, parts: [...bullet, span(`${instruction}: `)], command }]
  return [
    { name: instruction, parts: [...bullet, span(instruction)] },
    ...warnings,
    ...(command === '' ? [] : [{ name: command, ...commandLine('', command) }]),
  ]
}
