import { readFileSync } from 'node:fs'
import opentype from 'opentype.js'
import { type Font, type Outline, toOutline, UNITS_PER_EM } from './font.ts'

/**
 * Reads the characters that pictures can show from the files of DejaVu Sans Mono. The build replaces this file with its
 * result (build/adapt-libraries.ts), so the package contains no font files, and only `--font` loads their parser.
 */
export function readFont(): Font {
  return {
    regular: readOutlines('DejaVuSansMono.ttf', [...LATIN, ...OTHER_LETTERS, ...SIGNS]),
    bold: readOutlines('DejaVuSansMono-Bold.ttf', LATIN),
  }
}

/** Each text has the first and the last character of a range, or a single character. */
const LATIN = ['!~', '¡ſ', 'Șț']
const OTHER_LETTERS = ['\u0300\u0328', 'Ơơ', 'Ưư', 'Ạỹ', 'Άώ', 'Ѐџ', 'Ґґ']
const SIGNS = ['‐›', '←↵', '⇐⇕', '╱╳', '■◯', '✓✘', ...'€™−∙√∞≈≠≡≤≥⋮⋯⌘⌥⌫⏎␣★☆☐☑☒♥⚙⚠⚡❤❮❯➔➜➤\ufffd']

function readOutlines(file: string, ranges: readonly string[]): Readonly<Record<string, Outline>> {
  const bytes = readFileSync(new URL(import.meta.resolve(`dejavu-fonts-ttf/ttf/${file}`)))
  const font = opentype.parse(new Uint8Array(bytes).buffer)
  const characters = ranges.flatMap(listRange).filter(character => font.charToGlyphIndex(character) > 0)
  const readOutline = (character: string) => toOutline(font.charToGlyph(character).getPath(0, 0, UNITS_PER_EM).commands)
  return Object.fromEntries(characters.map(character => [character, readOutline(character)]))
}

function listRange(range: string): readonly string[] {
  const [first, last] = [range.charCodeAt(0), range.charCodeAt(range.length - 1)]
  return Array.from({ length: last - first + 1 }, (_, index) => String.fromCharCode(first + index))
}
