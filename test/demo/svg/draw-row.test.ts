import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createHeadlessScreen } from '../../../source/demo/cast/headless-screen.ts'
import { DARK_WINDOW } from '../../../source/demo/picture/palette.ts'
import { drawRow, type RowPiece } from '../../../source/demo/svg/draw-row.ts'
import { seeded } from '../../helpers/properties.ts'
import { hostileText } from '../../helpers/texts/hostile-text.ts'

test('words of one style are one text with the width of their cells, and table columns are separate texts', async () => {
  assert.deepEqual(await draw('some words   more'), [
    '<text#d5dae3 x="0" textLength="80">some words</text>',
    '<text#d5dae3 x="104" textLength="32">more</text>',
  ])
})

test('a character that fonts may lack is a separate text with the width of its cells', async () => {
  const fit = 'lengthAdjust="spacingAndGlyphs"'
  assert.deepEqual(await draw('ab服务c'), [
    '<text#d5dae3 x="0">ab</text>',
    `<text#d5dae3 x="16" textLength="16" ${fit}>服</text>`,
    `<text#d5dae3 x="32" textLength="16" ${fit}>务</text>`,
    '<text#d5dae3 x="48">c</text>',
  ])
  assert.equal((await draw('שלום')).length, 4, 'right-to-left letters are not reordered')
})

test('terminal styles become SVG styles', async () => {
  const table: readonly (readonly [written: string, drawn: readonly string[]])[] = [
    ['\u001b[1mab', ['<text#d5dae3 bold x="0">ab</text>']],
    ['\u001b[3mab', ['<text#d5dae3 italic x="0">ab</text>']],
    ['\u001b[4ma b', ['<path#d5dae3 d="M0 2h24v1h-24z"/>', '<text#d5dae3 x="0" textLength="24">a b</text>']],
    ['\u001b[31mab', ['<text#f0716f x="0">ab</text>']],
    ['\u001b[38;5;208mab', ['<text#ff8700 x="0">ab</text>']],
    ['\u001b[38;2;200;210;220mab', ['<text#c8d2dc x="0">ab</text>']],
    ['\u001b[7mab', ['<path#d5dae3 d="M0-13h16v17h-16z"/>', '<text#151a22 x="0">ab</text>']],
    ['\u001b[42m a', ['<path#7fcf83 d="M0-13h16v17h-16z"/>', '<text#404144 x="8">a</text>']],
  ]
  for (const [written, drawn] of table) assert.deepEqual(await draw(written), drawn, JSON.stringify(written))
})

test('adjacent lines are joined', async () => {
  assert.deepEqual(await draw('────'), ['<path#d5dae3 d="M0-5h32v1h-32z"/>'])
  assert.deepEqual(await draw('┌──'), ['<path#d5dae3 d="M4-5h20v1h-20zM4-5h1v9h-1z"/>'])
})

test('a shade has separate dots, and partial blocks have their exact width', async () => {
  assert.deepEqual(await draw('██▌'), ['<path#d5dae3 d="M0-12h20v15h-20z"/>'])
  assert.equal((await draw('░')).join().match(/h2v2\.\d+h-2z/g).length, 8)
})

test('the paper layer comes before the ink layer', async () => {
  const layers = (await drawPieces('\u001b[44ma\u001b[41m─')).map(({ layer }) => layer)
  assert.deepEqual(layers, ['paper', 'paper', 'ink', 'ink'])
})

test('no text can leave its SVG element', async () => {
  const element = /^<(?:path[^<>]*\/|text[^<>]*>[^<>\p{Cc}\p{Cs}]*<\/text)>$/u
  const property = fc.property(hostileText, async text => {
    for (const markup of await draw(`"<&'>${text}</text>`)) assert.match(markup, element)
  })
  await fc.assert(property, seeded())
})

async function drawPieces(written: string): Promise<readonly RowPiece[]> {
  const screen = createHeadlessScreen(40, 1)
  await screen.write(written)
  const shorten = (css: string) =>
    css
      .replace('fill:', '')
      .replace(/;font-(weight:700|style:italic)/, (_, style) => (style === 'weight:700' ? ' bold' : ' italic'))
  return drawRow(screen.cells()[0] ?? [], shorten, DARK_WINDOW)
}

const draw = async (written: string): Promise<readonly string[]> =>
  (await drawPieces(written)).map(({ markup }) => markup)
