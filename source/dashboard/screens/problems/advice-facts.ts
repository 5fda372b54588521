import { findRemedyAction, listWarnings, type Remedy } from '../../../operations/remedies/remedy.ts'
import type { FaultLine } from '../../../swarm/network/explain-fault.ts'
import { type Row, span } from '../../../text/row.ts'
import { type Look, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { drawLevel, drawRiskRow } from '../../components/level.ts'

/** The first line of a finding, a network fault or an effect of an outage. */
export const troubleHeading = (id: string, look: Look, text: string): Fact => ({
  id,
  label: '',
  parts: look === QUIET ? [span(text, STRONG)] : [drawLevel(look, text)],
  isHeading: true,
})

/** The lines below that heading, such as cause, confirm and fix. Empty ones are left out. */
export const troubleFacts = (id: string, lines: readonly FaultLine[]): readonly Fact[] =>
  lines.flatMap(({ label, text, isCommand }, index) =>
    text === ''
      ? []
      : { id: `${id} ${index}`, label, ...(isCommand ? commandLine('', text) : { parts: [span(text)] }) },
  )

/** Each remedy with its warnings and its command. `label`: `confirm` for steps that only look. */
export const remedyFacts = (remedies: readonly Remedy[], label = 'fix'): readonly Fact[] =>
  factList(
    label,
    remedies.flatMap((remedy, index) =>
      listRemedyLines(remedy).map((line, place) => ({
        ...line,
        ...(place === 0 && (remedies.length > 1 || line.action !== undefined) && { hasBullet: true as const }),
        ...(index > 0 && remedy.risks.length > 0 && { isSecondary: true as const }),
      })),
    ),
  )

/** `maxInlineLength`: a longer instruction leaves its command to the next line. */
export function listRemedyLines(remedy: Remedy, maxInlineLength = Number.POSITIVE_INFINITY): readonly FactLine[] {
  const { instruction, command } = remedy
  const action = findRemedyAction(remedy)
  const warnings = drawWarnings(remedy).map((parts, index) => ({ name: `${instruction} ${index}`, parts }))
  if (command !== '' && warnings.length === 0 && instruction.length <= maxInlineLength)
    return [{ name: instruction, parts: [span(`${instruction.replace(/:$/, '')}: `)], command, action }]
  return [
    { name: instruction, parts: [span(instruction)], action },
    ...warnings,
    ...(command === '' ? [] : [{ name: command, ...commandLine('', command), action }]),
  ]
}

/** A row for each warning of a remedy. They stand above its command, so a panel that is cut never shows it without them. */
export const drawWarnings = (remedy: Remedy): readonly Row[] => listWarnings(remedy).map(drawRiskRow)
