import { textWidth } from '../basics/cells.ts'
import { visibleText } from '../basics/visible-text.ts'
import type { Options } from '../dashboard/options.ts'
import { detectTerminal } from '../process/capabilities.ts'
import { paintRow } from '../text/paint.ts'
import { span, textOfRow } from '../text/row.ts'
import type { Look, Palette } from '../text/theme/theme.ts'
import { wrapRow } from '../text/wrap.ts'

/** `columns`: infinite for a file or a pipe. */
export type TextOptions = { readonly isAscii: boolean; readonly palette: Palette; readonly columns: number }

export type Paragraphs = readonly (readonly string[])[]

/** Commands don't ask the terminal for its background, so only the environment can name it. */
export function readTextOptions(options: Options): TextOptions {
  const { theme, isThemeChosen, isBackgroundInEnvironment } = options.preferences
  const { depth } = detectTerminal(options, process.env, process.stdout)
  const { isTTY, columns } = process.stdout
  return {
    isAscii: options.isAscii,
    palette: { theme: isThemeChosen || isBackgroundInEnvironment ? theme : 'neutral', depth },
    columns: isTTY && columns > 0 ? columns : Number.POSITIVE_INFINITY,
  }
}

export type Printer = {
  readonly columns: number
  readonly show: (text: string) => string
  readonly paint: (look: Look, text: string) => string
  /** Wraps an untrusted text behind its label. `indent`: for the later rows; as wide as the label if left out. */
  readonly layOut: (label: string, text: string, indent?: string) => readonly string[]
}

const MIN_TEXT_COLUMNS = 30

export function createPrinter({ isAscii, palette, columns }: TextOptions): Printer {
  const show = (text: string): string => visibleText(text, isAscii)
  return {
    columns,
    show,
    paint: (look, text) => paintRow([span(text, look)], palette),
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
