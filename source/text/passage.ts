import type { Row } from './row.ts'
import type { Look } from './theme/theme.ts'

/** A part of a longer text. Passages are data, because cards and panels decide by their height what they show. */
export type Passage = Prose | ShellCommand | SingleLine

/** Text that is wrapped between words. */
export type Prose = {
  readonly text: string | Row
  /** For a string. */
  readonly look?: Look
  /** Stands before the first line. The other lines are indented by its width. */
  readonly sign?: string
  /** Omitted: `look`. */
  readonly signLook?: Look
  /** A longer text is cut at the end of the last row. */
  readonly maxRows?: number
}

/** Its rows can be selected as a block and pasted. */
export type ShellCommand = { readonly command: string; readonly look?: Look }

/** Text that is cut, not wrapped. */
export type SingleLine = { readonly line: Row }

export const BLANK_LINE: Passage = { line: [] }
