import { stripVTControlCharacters } from 'node:util'
import { textWidth } from '../basics/cells.ts'
import { visibleText } from '../basics/visible-text.ts'
import type { Options } from '../dashboard/options.ts'
import { detectTerminal } from '../process/capabilities.ts'
import { paintRow } from '../text/paint.ts'
import { span, textOfRow } from '../text/row.ts'
import type { Look, Palette } from '../text/theme/theme.ts'
import { wrapRow } from '../text/wrap.ts'

/** The defaults are for a file or a pipe: no colours, and no limit of `columns` and `rows`. */
export type TextOptions = {
  readonly isAscii?: boolean
  readonly palette?: Palette
  readonly columns?: number
  readonly rows?: number
}

export type Paragraphs = readonly (readonly string[])[]

/** Commands don't ask the terminal for its background, so only the environment can name it. */
export function readTextOptions(options: Options): TextOptions {
  const { theme, isThemeChosen, isBackgroundInEnvironment } = options.preferences
  const { depth } = detectTerminal(options, process.env, process.stdout)
  const { isTTY, columns, rows } = process.stdout
  return {
    isAscii: options.isAscii,
    palette: { theme: isThemeChosen || isBackgroundInEnvironment ? theme : 'neutral', depth },
    ...(isTTY && columns > 0 && { columns }),
    ...(isTTY && rows > 0 && { rows }),
  }
}

export type Printer = {
  readonly columns: number
  readonly show: (text: string) => string
  readonly paint: (look: Look, text: string) => string
  /** Wraps an untrusted text behind its label. `indent`: for the later rows; as wide as the label if left out. */
  readonly layOut: (label: string, text: string, indent?: string) => readonly string[]
  /** Wraps both parts as one text. Only the label and the effect get the look. */
  readonly layOutEffect: (
    label: string,
    parts: readonly [effect: string, rest: string],
    look: Look,
  ) => readonly string[]
  /** Wraps the texts of a label. They begin beside it in the cell `start`, or below it if `start` is null. */
  readonly layOutEntry: (label: string, look: Look, texts: readonly string[], start: number | null) => readonly string[]
  /** A title with indented items; nothing without items. */
  readonly layOutList: (title: string, texts: readonly string[]) => readonly string[]
  /** Whether the start of this output has left the terminal when the shell's prompt appears below it. */
  readonly isTooTall: (paragraphs: Paragraphs) => boolean
}

const MIN_TEXT_COLUMNS = 30
const ENTRY_INDENT = 4
const NO_COLOURS: Palette = { theme: 'neutral', depth: 1 }

export function createPrinter(options: TextOptions): Printer {
  const { isAscii = false, palette = NO_COLOURS, columns = Number.POSITIVE_INFINITY, rows } = options
  const show: Printer['show'] = text => visibleText(text, isAscii)
  const paint: Printer['paint'] = (look, text) => paintRow([span(text, look)], palette)
  const layOut: Printer['layOut'] = (label, text, indent = ' '.repeat(label.length)) => {
    const whole = show(label + text)
    if (textWidth(whole) <= columns) return [whole]
    const lines = wrapRow([span(show(text))], Math.max(MIN_TEXT_COLUMNS, columns - indent.length))
    return lines.map((line, index) => (index === 0 ? show(label) : indent) + textOfRow(line))
  }
  const countRows = (line: string): number => Math.ceil(textWidth(stripVTControlCharacters(line)) / columns) || 1
  return {
    columns,
    show,
    paint,
    layOut,
    layOutEffect: (label, [effect, rest], look) => {
      const effectLines = layOut(label, effect)
      return layOut(label, effect + rest).map((line, index) => {
        const { length } = effectLines[index] ?? ''
        return length === 0 ? line : paint(look, line.slice(0, length)) + line.slice(length)
      })
    },
    layOutEntry: (label, look, texts, start) => {
      const indent = ' '.repeat(start ?? ENTRY_INDENT)
      const [first = '', ...others] = texts.flatMap(text => layOut(indent, text, `${indent}  `))
      const painted = paint(look, show(label))
      return start === null ? [painted, first, ...others] : [painted + first.slice(textWidth(show(label))), ...others]
    },
    layOutList: (title, texts) =>
      texts.length === 0 ? [] : [title, ...texts.flatMap(text => layOut('  ', text, '    '))],
    isTooTall: paragraphs => {
      const lines = joinParagraphs(paragraphs).split('\n')
      return rows !== undefined && lines.reduce((sum, line) => sum + countRows(line), 0) > rows
    },
  }
}

export const joinParagraphs = (paragraphs: Paragraphs): string =>
  paragraphs.flatMap(lines => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n')
