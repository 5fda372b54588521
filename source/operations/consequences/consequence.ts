/**
 * One effect of an operation, as a question lists it. `isGuess`: derived from the last reading; a computed plan
 * replaces it. `isRemark`: true for every operation of this kind, and listed last.
 */
export type Consequence = {
  readonly weight: 'info' | 'warning' | 'danger'
  readonly text: string
  /** Stands before the text instead of the sign of its weight, in a column of this width. One cell for each character. */
  readonly label?: string
  /** The text for files; left out if `text` has no secret. */
  readonly recorded?: string
  readonly isGuess?: boolean
  readonly isRemark?: boolean
  /** Says what the operation does, for the short question. Not needed if the first harmless consequence does. */
  readonly isEffect?: boolean
  /** Left out if the plan finds that the operation needs a removed object. */
  readonly needsObjects?: boolean
  /** A failure that continues as before. Its text may change in each reading, but that is not a new risk. */
  readonly isOngoing?: boolean
  /** Tasks may start or stop, although the plan shows none. */
  readonly hasUnplannedTasks?: boolean
  /** How to prevent it. */
  readonly remedy?: CommandRemedy
}

/** `text` ends with a colon, and a shell command follows it. */
export type CommandRemedy = { readonly text: string; readonly command: string }

export const info = (text: string): Consequence => ({ weight: 'info', text })
export const warning = (text: string): Consequence => ({ weight: 'warning', text })
export const danger = (text: string): Consequence => ({ weight: 'danger', text })
export const remark = (text: string): Consequence => ({ weight: 'info', text, isRemark: true })
export const effect = (text: string): Consequence => ({ weight: 'info', text, isEffect: true })
export const guess = (consequence: Consequence): Consequence => ({ ...consequence, isGuess: true })

/** The most serious first, remarks last. */
export const compareBySeverity = (one: Consequence, other: Consequence): number => severityOf(other) - severityOf(one)

const severityOf = ({ weight, isRemark }: Consequence): number =>
  isRemark === true ? -1 : ['info', 'warning', 'danger'].indexOf(weight)
