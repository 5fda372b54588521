import { styleText } from 'node:util'
import { textWidth } from '../basics/cells.ts'
import { visibleText } from '../basics/visible-text.ts'
import { span, textOfRow } from '../text/row.ts'
import { wrapRow } from '../text/wrap.ts'

/** `columns`: infinite for a file or a pipe. */
export type TextOptions = { readonly isAscii: boolean; readonly hasColour: boolean; readonly columns: number }

export type TextColour = 'red' | 'green' | 'yellow' | 'cyan' | 'dim' | 'bold'

export type Paragraphs = readonly (readonly string[])[]

export function readTextOptions({ isAscii, hasColour }: Pick<TextOptions, 'isAscii' | 'hasColour'>): TextOptions {
  const { isTTY, columns } = process.stdout
  return {
    isAscii,
    hasColour: hasColour && isTTY === true && process.stdout.hasColors(),
    columns: isTTY && columns > 0 ? columns : Number.POSITIVE_INFINITY,
  }
}

export type Printer = {
  readonly columns: number
  readonly show: (text: string) => string
  readonly paint: (colour: TextColour, text: string) => string
  /** Wraps an untrusted text behind its label. `indent`: for the later rows; as wide as the label if left out. */
  readonly layOut: (label: string, text: string, indent?: string) => readonly string[]
}

const MIN_TEXT_COLUMNS = 30

export function createPrinter({ isAscii, hasColour, columns }: TextOptions): Printer {
  const show = (text: string): string => visibleText(text, isAscii)
  return {
    columns,
    show,
    paint: (colour, text) => (hasColour ? styleText(colour, text, { validateStream: false }) : text),
    layOut: (label, text, indent = ' '.repeat(label.length)) => {
      const whole = show(label + text)
      if (textWidth(whole) <= columns) return [whole]
      const rows = wrapRow([span(show(text))], Math.max(MIN_TEXT_COLUMNS, columns - indent.length))
      return rows.map((row, index) => (index === 0 ? show(label) : indent) + textOfRow(row))
    },
  }
}

export const joinParagraphs = (paragraphs: Paragraphs): string =>
  paragraphs.flatMap(lines => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n')
