const BRAILLE = 0x2800

/** The bits of the left and the right dots of a Braille character, from top to bottom. */
const COLUMNS = [
  [0x01, 0x02, 0x04, 0x40],
  [0x08, 0x10, 0x20, 0x80],
] as const

export const BARS = '▁▂▃▄▅▆▇█'
const ASCII_BARS = '_.-=+*##'

/**
 * The ASCII character that looks most like a character of a chart: `#` if most of its dots are set, else a stroke of
 * similar height and slope.
 */
export function asciiOf(character: string): string {
  const bar = BARS.indexOf(character)
  if (bar >= 0 && character !== '') return ASCII_BARS.charAt(bar)
  const dots = character.charCodeAt(0) - BRAILLE
  if (!(dots >= 0 && dots <= 0xff)) return character
  const [left, right] = COLUMNS.map(column => column.flatMap((bit, row) => ((dots & bit) === 0 ? [] : [row])))
  return left === undefined || right === undefined ? ' ' : strokeOf(left, right)
}

/** `left`, `right`: the rows from 0 to 3 with dots. */
function strokeOf(left: readonly number[], right: readonly number[]): string {
  if (left.length + right.length === 0) return ' '
  if (left.length + right.length > 5) return '#'
  if (left.length === 0 || right.length === 0) {
    const rows = [...left, ...right]
    return rows.length > 2 ? '|' : (["'", '-', '-', '.'][Math.round(mean(rows))] ?? '-')
  }
  const rise = mean(left) - mean(right)
  if (rise >= 1.5) return '/'
  if (rise <= -1.5) return '\\'
  return ['"', '-', '-', '_'][Math.round(mean([...left, ...right]))] ?? '-'
}

const mean = (numbers: readonly number[]): number =>
  numbers.reduce((sum, number) => sum + number, 0) / Math.max(1, numbers.length)
