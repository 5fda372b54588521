import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import headless from '@xterm/headless'
import * as fc from 'fast-check'
import { diffFrames } from '../../../source/dashboard/terminal/diff-frames.ts'
import { seeded } from '../../helpers/properties.ts'

const COLUMNS = 20
const ROWS = 10

/** A full screen that starts with these lines. */
const frame = (...lines: readonly string[]): readonly string[] =>
  Array.from({ length: ROWS }, (_, row) => lines[row] ?? '')

/** The output for the next frame, with `^` for the start of each escape sequence. */
const formatDiff = (previous: readonly string[], next: readonly string[]): string =>
  diffFrames(previous, next).replaceAll('\u001b[', '^')

describe('the output for the next frame', () => {
  test('contains only the differences, and moves the cursor to the last line', () => {
    assert.equal(formatDiff(frame('a', 'age 41 s, well'), frame('a', 'age 42 s, well')), '^2;6H2^10H')
    assert.equal(formatDiff(frame('a'), frame('a')), '^10H')
  })

  test('skips unchanged text only if that is shorter', () => {
    assert.equal(formatDiff(frame('1 of 5'), frame('2 of 6')), '^1H2 of 6^10H')
    assert.equal(formatDiff(frame('1 of the 5'), frame('2 of the 6')), '^1H2^10G6^10H')
  })

  test('sets a style once, and resets it at the end', () => {
    const line = '\u001b[36m\u001b[1mweb\u001b[22m\u001b[39m \u001b[36m5/5\u001b[39m'
    assert.equal(formatDiff(frame(), frame(line)), '^1H^1;36mweb ^22m5/5^m^10H')
  })

  test('needs no reset after a colour, but after bold', () => {
    const line = ['38;5;30', '1;38;5;245', '38;5;30'].map(style => `\u001b[${style}mx\u001b[0m`).join('')
    assert.equal(formatDiff(frame(), frame(line)), '^1H^38;5;30mx^1;38;5;245mx^0;38;5;30mx^m^10H')
  })

  test('keeps the background while the colour of the text changes', () => {
    const line = ['38;5;30', '1;38;5;245', '38;5;30'].map(style => `\u001b[48;5;233;${style}mx\u001b[0m`).join('')
    assert.equal(formatDiff(frame(), frame(line)), '^1H^48;5;233;38;5;30mx^1;38;5;245mx^22;38;5;30mx^m^10H')
  })

  test('clears the rest of a longer line', () => {
    assert.equal(formatDiff(frame('web is updating'), frame('web')), '^1;5H^K^10H')
  })

  test('repeats the whole line if terminals may disagree on the width of its characters', () => {
    assert.equal(formatDiff(frame('東京 1'), frame('東京 2')), '^1H^K東京 2^10H')
  })

  test('moves lines that have scrolled up or down', () => {
    const log = ['one', 'two', 'three', 'four', 'five', 'six']
    const [older, newer] = [frame('Log', ...log, 'keys'), frame('Log', ...log.slice(1), 'seven', 'keys')]
    assert.equal(formatDiff(older, newer), '^2H^1M^7H^1L^7Hseven^10H')
    assert.equal(formatDiff(newer, older), '^7H^1M^2H^1L^2Hone^10H')
  })
})

describe('the terminal shows the next frame', () => {
  const styles = [
    '1',
    '2',
    '7',
    '31',
    '92',
    '38;5;208',
    '2;38;5;30',
    '38;2;1;2;3',
    '44',
    '48;5;17',
    '1;31',
    '3',
    '4',
    '9',
    '0',
  ]
  const piece = fc.tuple(
    fc.constantFrom(...styles),
    fc.constantFrom('a', 'b ', ' ', '    ', '│', '● x', '12', '漢', 'é', 'e\u0301', '▁█'),
  )
  const line = fc
    .array(piece, { maxLength: 5 })
    .map(
      pieces =>
        pieces.map(([style, text]) => `\u001b[${style}m${text}`).join('') + (pieces.length > 0 ? '\u001b[0m' : ''),
    )
  const lines = fc.array(line, { minLength: ROWS, maxLength: ROWS })

  test('after any other frame', async () => {
    await fc.assert(
      fc.property(lines, lines, async (previous, next) => assertShown(previous, next)),
      seeded(40),
    )
  })

  test('after lines have scrolled between fixed lines', async () => {
    const scrolled = fc.record({
      previous: lines,
      others: lines,
      above: fc.nat(2),
      below: fc.nat(2),
      by: fc.integer({ min: 1, max: 3 }),
      isUp: fc.boolean(),
    })
    await fc.assert(
      fc.property(scrolled, async ({ previous, others, above, below, by, isUp }) => {
        const end = ROWS - below
        const added = others.slice(0, by)
        const moved = isUp
          ? [...previous.slice(above + by, end), ...added]
          : [...added, ...previous.slice(above, end - by)]
        await assertShown(previous, [...previous.slice(0, above), ...moved, ...previous.slice(end)])
      }),
      seeded(40),
    )
  })
})

async function assertShown(previous: readonly string[], next: readonly string[]): Promise<void> {
  const written = previous.join('\r\n') + diffFrames(previous, next)
  assert.deepEqual(await screenOf(written), await screenOf(next.join('\r\n')))
}

/** The text and style of each cell, line by line. */
async function screenOf(output: string): Promise<readonly string[]> {
  const terminal = new headless.Terminal({ cols: COLUMNS, rows: ROWS, allowProposedApi: true })
  await new Promise<void>(resolve => terminal.write(output, resolve))
  const shown = Array.from({ length: ROWS }, (_, row) =>
    Array.from({ length: COLUMNS }, (_, column) => {
      const cell = terminal.buffer.active.getLine(row)?.getCell(column)
      const showsText = cell?.getChars().trim() || cell?.isInverse() || cell?.isUnderline() || cell?.isStrikethrough()
      if (!showsText) return [cell?.getBgColorMode(), cell?.getBgColor()].join(',')
      return [
        cell?.getChars() || ' ',
        [cell?.isBold(), cell?.isDim(), cell?.isInverse(), cell?.isItalic(), cell?.isUnderline()].map(Number).join(''),
        [cell?.isStrikethrough(), cell?.getFgColorMode(), cell?.getFgColor()].map(Number).join(','),
        [cell?.getBgColorMode(), cell?.getBgColor()].join(','),
      ].join(' ')
    }).join('|'),
  )
  terminal.dispose()
  return shown
}
