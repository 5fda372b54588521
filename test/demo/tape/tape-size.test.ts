import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layOutPicture } from '../../../source/demo/pixels/picture-layout.ts'
import { parseTape } from '../../../source/demo/tape/parse-tape.ts'
import { findPixelSize, findTerminalSize } from '../../../source/demo/tape/tape-size.ts'

const tapeOf = settings =>
  parseTape(settings.replace(/(?:^|, )(?=.)/g, '\nSet '), 'demo.tape', () => assert.fail()).tape

const SIZES = [
  ['', '120x36', '13x28', '1600x1097'],
  ['Columns 100', '100x36', '16x34', '1648x1332'],
  ['Columns 101', '101x36', '13x28', '1353x1097'],
  ['FontSize 14', '120x36', '8x17', '984x666'],
  ['FontSize 1', '120x36', '7x15', '862x588'],
  ['FontSize 23', '120x36', '13x28', '1600x1097'],
  ['FontSize 25', '120x36', '16x34', '1968x1332'],
  ['FontSize 46', '120x36', '19x40', '2338x1568'],
  ['Width 1200, Height 600, FontSize 14, Padding 20', '145x31', '8x17', '1200x600'],
  ['Width 1200, Height 600, FontSize 14, Padding 20, WindowBar None', '145x32', '8x17', '1200x600'],
  ['Width 1200, Height 600, FontSize 14, Padding 0', '150x33', '8x17', '1200x600'],
  ['Width 1200, Height 600', '117x25', '10x21', '1200x600'],
  ['Width 1200, Columns 120', '120x36', '8x17', '1200x666'],
  ['Height 1000', '120x32', '13x28', '1600x1000'],
  ['Width 1200, Height 600, FontSize 14, Columns 70, Rows 20', '70x20', '8x17', '1200x600'],
  ['Width 8000, Height 8000, FontSize 12', '400x150', '7x15', '8000x8000'],
  ['Width 664, Height 462, FontSize 14', '80x24', '8x17', '664x462'],
  ['Width 663, Height 462, FontSize 14', '80x24', '8x17', '664x462 enlarged'],
  ['Width 664, Height 461, FontSize 14', '80x24', '8x17', '664x462 enlarged'],
  ['Width 1200, Height 600, FontSize 32', '80x24', '19x40', '1578x1088 enlarged'],
  ['Width 100, Height 100', '80x24', '7x15', '582x408 enlarged'],
]
for (const [settings, ...expected] of SIZES) {
  test(`the terminal, the cell and the picture of a GIF with ${settings || 'no settings'}`, () => {
    const pixels = findPixelSize(tapeOf(settings))
    const { cell, width, height } = layOutPicture(pixels.size, pixels.settings)
    const picture = `${width}x${height}${pixels.notice === null ? '' : ' enlarged'}`
    assert.deepEqual([`${pixels.size.columns}x${pixels.size.rows}`, `${cell.width}x${cell.height}`, picture], expected)
  })
}

test('the footer takes its rows from the height', () => {
  assert.equal(findPixelSize(tapeOf('Height 600, FontSize 14, Padding 20, ShowKeys true')).size.rows, 29)
})

test('only Columns and Rows change the size of other formats', () => {
  assert.deepEqual(findTerminalSize(tapeOf('Width 900, Height 500, FontSize 14, Rows 30')), { columns: 120, rows: 30 })
})
