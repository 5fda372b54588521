import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { splitGraphemes, textWidth } from '../../source/basics/cells.ts'
import { visibleText } from '../../source/basics/visible-text.ts'
import { hasSecretPart } from '../../source/swarm/masking/mask-text.ts'
import { everyPlace } from '../helpers/dashboard/every-screen.ts'
import { SEED, seeded } from '../helpers/properties.ts'
import { openScreen, type Screen } from '../helpers/rendering/memory-screen.tsx'
import { hostileText } from '../helpers/texts/hostile-text.ts'
import { stateWithText } from '../helpers/texts/state-with-text.ts'

const SIZES = [
  [80, 24, false],
  [120, 36, false],
  [200, 50, false],
  [80, 24, true],
] as const

/** The control sequences of a frame: styles, cursor movement, erasing, and modes that are set and reset. */
const ALLOWED_SEQUENCES = /\u001b\[(?:[\d;]*m|\d*[ABEGJK]|(?:\d+;)?\d*H|\?(?:7|25|1049|2026)[hl])|\r?\n/g

const NARROW_FILLER = 'þ'
const WIDE_FILLER = '節'

/** Replaces all special characters with harmless ones of the same width, on which all terminals agree. */
function fillText(text: string, isAscii: boolean): string {
  const shown = visibleText(text, isAscii)
  return Array.from(splitGraphemes(shown), ({ segment }) => {
    if (/^[ -~]$/.test(segment)) return segment
    const width = textWidth(segment)
    return WIDE_FILLER.repeat(width >> 1) + NARROW_FILLER.repeat(width & 1)
  }).join('')
}

/** A filler can look like a secret although its text does not. */
const isMasked = (text: string): boolean => hasSecretPart(text, text)

/** The lines that have changed outside the cells of the text itself. */
function listChangedLines(before: ReturnType<Screen['cells']>, after: ReturnType<Screen['cells']>): readonly string[] {
  return before.flatMap((line, row) => {
    const hasChanged = line.some((cell, column) => {
      const isOfText = [NARROW_FILLER, WIDE_FILLER, ''].includes(cell)
      return !isOfText && cell !== after[row]?.[column]
    })
    return hasChanged ? [`${line.join('')}\n${after[row]?.join('')}`] : []
  })
}

/** The inspect screen quotes special characters, which makes its lines longer. Only their edges can be compared. */
const keepEdges = (cells: ReturnType<Screen['cells']>) => cells.map(line => [line.at(0) ?? '', line.at(-1) ?? ''])

/** Each screen is tested at two of the sizes. */
for (const [size, [columns, rows, isAscii]] of SIZES.entries()) {
  const name = `${columns}x${rows}${isAscii ? ' in ASCII' : ''}`
  test(`hostile text from the swarm changes only its own cells at ${name}`, async () => {
    for (const [index, view] of everyPlace().entries()) {
      if (index % 2 !== size % 2) continue
      const texts = hostileText
        .filter(text => view.screen.kind !== 'logs' || !text.includes('\t'))
        // The details of a finding leave out a line break before a space.
        .filter(text => view.focus !== 'doctor' || !/[\n\r\u2028] /.test(text))
        .filter(text => isMasked(text) === isMasked(fillText(text, isAscii)))
      const property = fc.property(texts, async text => {
        const harmless = stateWithText(fillText(text, isAscii), { columns, rows, view })
        const hostile = stateWithText(text, { columns, rows, view })
        const screen = openScreen(harmless, { isAscii })
        const readCells = () => (view.screen.kind === 'inspect' ? keepEdges(screen.cells()) : screen.cells())
        await screen.show(harmless)
        const before = readCells()
        const modes = { ...screen.modes() }
        await screen.show(hostile)
        assert.deepEqual(listChangedLines(before, readCells()), [])
        await screen.show(harmless)
        assert.deepEqual(readCells(), before, 'something is left of it')
        assert.deepEqual({ ...screen.modes() }, modes)
        assert.equal(screen.title(), '')
        screen.close()
        assert.doesNotMatch(screen.output().replace(ALLOWED_SEQUENCES, ''), /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u)
      })
      await fc.assert(property, { ...seeded(1), seed: SEED + columns + index })
    }
  })
}
