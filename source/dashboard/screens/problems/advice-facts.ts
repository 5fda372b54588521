import { findRemedyAction, listWarnings, type Remedy } from '../../../operations/remedies/remedy.ts'
import type { FaultLine } from '../../../swarm/network/explain-fault.ts'
import { span } from '../../../text/row.ts'
import { type Look, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, factList } from '../../components/facts/fact.ts'
import { drawLevel } from '../../components/level.ts'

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

/** A fact for each remedy, for a page that wraps its facts. `label`: `confirm` for steps that only look. */
export const remedyFacts = (remedies: readonly Remedy[], label = FIX): readonly Fact[] =>
  factList(
    label,
    remedies.map(remedy => {
      const { instruction, command } = remedy
      const action = findRemedyAction(remedy)
      return {
        name: instruction,
        parts: [span(instruction.replace(/:$/, ''))],
        warnings: listWarnings(remedy),
        action,
        ...(command !== '' && { command }),
        ...((remedies.length > 1 || action !== undefined) && { hasBullet: true }),
      }
    }),
  )

/** Only the selected fix shows its warnings and its command, so that all of them fit below the cause. */
export const foldedRemedyFacts = (remedies: readonly Remedy[], label = FIX): readonly Fact[] =>
  remedyFacts(remedies, label).map(fix => ({ ...fix, isFolded: true }))

/** The label of the first remedy in a list. */
export const FIX = 'fix'
