import type { Look, Looks } from '../theme/theme.ts'
import { commandRows } from './command-rows.ts'
import { cutText, textWidth, wrapText } from './row.ts'

/** A part of the text of a card. Passages are data, because a card decides by their height what it shows. */
export type Passage = Prose | { readonly command: string }

export type Prose = {
  readonly text: string
  readonly look?: Look
  /** Stands before the first line. The other lines are indented by its width. */
  readonly sign?: string
  /** Omitted: `look`. */
  readonly signLook?: Look
  /** A longer text is cut at the end of the last row. */
  readonly maxRows?: number
}

export const BLANK_LINE: Passage = { text: '' }

/** The lines of a text, without its sign. */
export function wrapProse({ text, sign = '', maxRows }: Prose, width: number, looks: Looks): readonly string[] {
  const room = width - sign.length
  const lines = wrapText(text, room, looks)
  if (maxRows === undefined || lines.length <= maxRows) return lines
  const rest = lines.slice(maxRows - 1).join(' ')
  return [...lines.slice(0, maxRows - 1), textWidth(rest) > room ? cutText(rest, room, looks) : rest]
}

export function countRows(passages: readonly Passage[], width: number, looks: Looks): number {
  const layOut = (passage: Passage) =>
    'command' in passage ? commandRows(passage.command, width, looks) : wrapProse(passage, width, looks)
  return passages.reduce((sum, passage) => sum + layOut(passage).length, 0)
}
