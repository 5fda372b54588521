import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createHeadlessScreen } from '../../../source/demo/cast/headless-screen.ts'
import { type CellColours, DARK_WINDOW, getCellColours } from '../../../source/demo/picture/palette.ts'
import { contrast, type Rgb } from '../../helpers/rendering/colours.ts'

test('all text colours are readable on all backgrounds, also dim and inverse', async () => {
  const inks = [...Array(16).keys(), 16, 21, 88, 208, 232, 255]
  for (const attribute of ['', '2;', '7;', '2;7;']) {
    for (const paper of [null, ...Array(16).keys(), 52, 196, 231, 244]) {
      const behind = paper === null ? '' : `;48;5;${paper}`
      const colours = await coloursOfEach(inks.map(ink => `\u001b[0;${attribute}38;5;${ink}${behind}mx`))
      for (const [index, { ink, paper: behindInk }] of colours.entries()) {
        const found = contrast(rgbOf(ink), rgbOf(behindInk ?? DARK_WINDOW.paper))
        assert.ok(found >= 4.5, `${attribute}${inks[index]} on ${paper}: ${found}`)
      }
    }
  }
})

test('a readable colour is not changed', async () => {
  assert.deepEqual(await coloursFor('\u001b[38;2;255;135;0mx'), { ink: '#ff8700', paper: null })
  assert.deepEqual(await coloursFor('x'), { ink: DARK_WINDOW.ink, paper: null })
})

test('lines and faint text keep their colours, unless they would be invisible', async () => {
  const inks = await coloursOfEach(['\u001b[38;5;240m─', '·', '\u001b[38;5;29m━', 'x', '\u001b[38;5;233m─'])
  const [border, meter, line, text, invisible] = inks.map(({ ink }) => ink)
  assert.deepEqual([border, meter, line], ['#585858', '#585858', '#00875f'])
  assert.ok(contrast(rgbOf(text), rgbOf(DARK_WINDOW.paper)) >= 4.5)
  assert.ok(contrast(rgbOf(invisible), rgbOf(DARK_WINDOW.paper)) >= 1.8)
})

async function coloursFor(written: string): Promise<CellColours> {
  const [colours = assert.fail()] = await coloursOfEach([written])
  return colours
}

/** Each text fills one cell. */
async function coloursOfEach(written: readonly string[]): Promise<readonly CellColours[]> {
  const screen = createHeadlessScreen(written.length + 1, 1)
  await screen.write(written.join(''))
  return written.map((_, column) => getCellColours(screen.cells()[0]?.[column] ?? assert.fail(), DARK_WINDOW))
}

function rgbOf(hex: string): Rgb {
  const value = Number.parseInt(hex.slice(1), 16)
  return [value >> 16, (value >> 8) & 255, value & 255]
}
