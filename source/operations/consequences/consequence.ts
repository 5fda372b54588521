import { ALL_NAMES, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { RISK_COLOURS, type RiskColour, type RiskKind, rankKind } from '../risks/risk-kinds.ts'

/** One effect of an operation, as a question lists it. A `Risk` is a consequence with data. */
export type Consequence = {
  /** The caution that it needs: Enter does not confirm a danger. `colourOf` has its colour. */
  readonly weight: 'info' | 'warning' | 'danger'
  readonly text: string
  /** The text for the details, if `text` leaves something out. */
  readonly fullText?: string
  /** The text of an effect with 0, 1, 2 and more of its names, up to `MAX_SHOWN_NAMES`. */
  readonly textsByNameCount?: readonly string[]
  /** The worst risk that the text describes. */
  readonly kind?: RiskKind
  /** The objects of the risks that the text describes. */
  readonly subjects?: readonly RiskSubject[]
  /** Stands before the text instead of the symbol of its colour, in a column of this width. One cell for each character. */
  readonly label?: string
  /** The text for files; left out if `text` has no secret. */
  readonly recorded?: string
  /** The text with the values that `text` masks. The user has to ask for it. */
  readonly revealed?: string
  /** Derived from the last reading. A computed plan replaces it. */
  readonly isGuess?: boolean
  /** Shown only in the details, and listed last. */
  readonly isDetailLine?: boolean
  /** Says what the operation does, for the short question. Not needed if the first harmless consequence does. */
  readonly isEffect?: boolean
  /** The time that the operation takes. The short question has it in its border. */
  readonly isDuration?: boolean
  /** The text as a row of the table in the details. */
  readonly cells?: TaskCells
  /** Has its own line in the short question, as a changed setting or a step of a sequence does. */
  readonly isSummaryLine?: boolean
  /** Left out if the plan finds that the operation needs a removed object. */
  readonly needsObjects?: boolean
  /** A state that continues as before, such as a failure. It is never a new risk. */
  readonly isOngoing?: boolean
  /** It has appeared while the user was reading. */
  readonly isNew?: boolean
  /** Tasks may start or stop, although the plan shows none. */
  readonly hasUnplannedTasks?: boolean
  /** For a note with a next step: the name of the key binding that takes the step. */
  readonly keyAction?: string
  /** How to prevent it. */
  readonly remedy?: CommandRemedy
}

/** `target`: the nodes on which new tasks start; `''` if none starts. */
export type TaskCells = { readonly task: string; readonly effect: string; readonly target: string }

/** A service, a node or the swarm. `name` is untrusted text. */
export type RiskSubject = { readonly id: string; readonly name: string }

/** `text` ends with a colon, and a shell command follows it. */
export type CommandRemedy = { readonly text: string; readonly command: string }

/** A text. If it has lists of names, a function that cuts each list after `max` names. */
export type Wording = string | ((max: number) => string)

export function describe(wording: Wording): Pick<Consequence, 'text' | 'fullText'> {
  if (typeof wording === 'string') return { text: wording }
  const [text, fullText] = [wording(MAX_SHOWN_NAMES), wording(ALL_NAMES)]
  return text === fullText ? { text } : { text, fullText }
}

export const info = (wording: Wording): Consequence => ({ weight: 'info', ...describe(wording) })
export const toDetailLine = (wording: Wording): Consequence => ({ ...info(wording), isDetailLine: true })
export const effect = (wording: Wording): Consequence => ({ ...info(wording), isEffect: true })
export const toDurationLine = (text: string): Consequence => ({ ...info(text), isDuration: true })
export const toSummaryLine = (wording: Wording): Consequence => ({ ...info(wording), isSummaryLine: true })
export const guess = <C extends Consequence>(consequence: C): C => ({ ...consequence, isGuess: true })

/** A note has no colour, whatever its kind. A line without a kind, such as an error message, follows its weight. */
export function colourOf({ kind, weight }: Pick<Consequence, 'kind' | 'weight'>): RiskColour {
  if (weight === 'info') return 'plain'
  if (kind !== undefined) return RISK_COLOURS[kind]
  return weight === 'danger' ? 'red' : 'yellow'
}

export const isRed = (consequence: Pick<Consequence, 'kind' | 'weight'>): boolean => colourOf(consequence) === 'red'

/** Red risks, yellow risks, effects, notes, details. */
export const compareBySeverity = (one: Consequence, other: Consequence): number =>
  severityOf(other) - severityOf(one) ||
  rankWeight(other) - rankWeight(one) ||
  rankKind(one.kind) - rankKind(other.kind)

function severityOf(consequence: Consequence): number {
  if (consequence.isDetailLine === true) return -2
  return consequence.weight === 'info' && isNote(consequence) ? -1 : rankColour(consequence)
}

export const rankColour = (consequence: Consequence): number =>
  ['plain', 'yellow', 'red'].indexOf(colourOf(consequence))

export const rankWeight = ({ weight }: Pick<Consequence, 'weight'>): number =>
  ['info', 'warning', 'danger'].indexOf(weight)

export const isNote = ({ weight, kind }: Consequence): boolean => weight === 'info' && kind !== undefined

/** `api: `, `api, db and 2 more: ` or `5 services (…): `. */
const NAMES_BEFORE_EFFECT = /^(?:\S+(?:, \S+)*(?: and \S+(?: more)?)?|\d+ services \(.*?\)): /

/** Cuts a text before the colon of its cause, which has no colour. The first part has the name and the effect. */
export function splitOffCause(text: string, name = ''): readonly [effect: string, cause: string] {
  const effectAt = Math.max(NAMES_BEFORE_EFFECT.exec(text)?.[0].length ?? 0, text.indexOf(name))
  const causeAt = text.indexOf(': ', effectAt)
  return causeAt < 0 ? [text, ''] : [text.slice(0, causeAt), text.slice(causeAt)]
}
