import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Box } from '../../../source/demo/picture/character-boxes.ts'
import { drawCharacter } from '../../../source/demo/svg/draw-character.ts'
import { CELL_WIDTH, ROW_BOTTOM, ROW_TOP } from '../../../source/demo/svg/svg-markup.ts'

test('lines reach exactly the edges where they continue in the next cell', () => {
  for (const [character, sides] of Object.entries(EDGES)) {
    const boxes = boxesOf(character)
    const reached = [
      boxes.some(({ x }) => x === 0) ? 'l' : '',
      boxes.some(({ x, width }) => x + width === CELL_WIDTH) ? 'r' : '',
      boxes.some(({ y }) => y === ROW_TOP) ? 'u' : '',
      boxes.some(({ y, height }) => y + height === ROW_BOTTOM) ? 'd' : '',
    ].join('')
    assert.equal(reached, sides, character)
  }
})

const EDGES: Readonly<Record<string, string>> = {
  '─': 'lr',
  '┃': 'ud',
  '┌': 'rd',
  '┓': 'ld',
  '╚': 'ru',
  '╯': 'lu',
  '├': 'rud',
  '┥': 'lud',
  '┴': 'lru',
  '╦': 'lrd',
  '┼': 'lrud',
  '╂': 'lrud',
  '╴': 'l',
  '╷': 'd',
}

test('the arms of a corner meet', () => {
  for (const character of '┌┐└┘┏┓┗┛╔╗╚╝╭╮╰╯├┤┬┴┼') {
    const boxes = boxesOf(character)
    const meets = (box: Box) => boxes.some(other => other !== box && overlap(box, other))
    assert.ok(boxes.every(meets), character)
  }
})

test('shapes stay inside their cell', () => {
  for (let code = 0x2500; code < 0x25a0; code += 1) {
    const character = String.fromCodePoint(code)
    for (const { x, y, width, height } of drawCharacter(character)?.boxes ?? []) {
      assert.ok(x >= 0 && x + width <= CELL_WIDTH && y >= ROW_TOP && y + height <= ROW_BOTTOM, character)
      assert.ok(width > 0 && height > 0, character)
    }
  }
})

test('letters and diagonal lines are not drawn as shapes', () => {
  for (const character of ['a', ' ', '', '服', '╳', '🚀', '─\u0301'])
    assert.equal(drawCharacter(character), null, character)
})

test('each Braille dot has its own position', () => {
  const places = Array.from({ length: 8 }, (_, bit) =>
    JSON.stringify(boxesOf(String.fromCodePoint(0x2800 + (1 << bit)))),
  )
  assert.equal(new Set(places).size, 8)
  assert.equal(boxesOf('⣿').length, 8)
  assert.equal(boxesOf('⠀').length, 0)
})

const boxesOf = (character: string): readonly Box[] => drawCharacter(character)?.boxes ?? assert.fail(character)

const overlap = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  other.x < one.x + one.width &&
  one.y < other.y + other.height &&
  other.y < one.y + one.height
