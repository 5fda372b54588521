import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Box } from 'ink'
import stringWidth from 'string-width'
import { Card } from '../../../source/dashboard/components/card.tsx'
import { Lines } from '../../../source/dashboard/components/line.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

/** A card with `count` lines over a screen that is full of one character. */
function cover({ width = 20, height = 5, count = 1, filling = '.', depth = 1, isAlone = true }) {
  const rowsOf = (length: number, text: string) => Array.from({ length }, () => [span(text)])
  const screen = (
    <Box flexDirection="column" height={height}>
      <Lines rows={rowsOf(height, filling.repeat(width / stringWidth(filling)))} />
      <Card body={{ width, height }} title="Drain?" isAlone={isAlone}>
        <Lines rows={rowsOf(count, 'text')} />
      </Card>
    </Box>
  )
  return renderLines(screen, { columns: width, depth })
}

test('a card hides the rows of the screen that it lies on', () => {
  assert.deepEqual(cover({ height: 6 }), [
    '....................',
    '....................',
    '┏━ Drain? ━━━━━━━━━┓',
    '┃ text             ┃',
    '┗━━━━━━━━━━━━━━━━━━┛',
    '....................',
  ])
})

test('a card keeps the background colour of the terminal', () => {
  assert.doesNotMatch(cover({ depth: 256 }).join(''), /\u001b\[(4\d|10\d)/)
})

test('a growing card keeps its top until it reaches the bottom, and is cut at the height of the screen', () => {
  for (let height = 3; height < 9; height += 1) {
    for (let count = 0; count < 9; count += 1) {
      const cardHeight = Math.min(height, count + 2)
      const above = Math.min(Math.round(0.4 * height), height - cardHeight)
      const edge = `${'.'.repeat(above)}┏${'┃'.repeat(cardHeight - 2)}┗`.padEnd(height, '.')
      assert.equal(
        cover({ height, count })
          .map(line => line[0])
          .join(''),
        edge,
      )
    }
  }
})

test('a card leaves the upper rows of a screen free', () => {
  const findTop = (count: number) =>
    cover({ height: 21, count, isAlone: false }).findIndex(line => line.startsWith('┏'))
  assert.deepEqual([1, 6, 7].map(findTop), [13, 13, 12])
})

test('the outer borders of the screen stay, and an odd free column is right of the card', () => {
  assert.match(cover({ width: 95, filling: '│' })[3] ?? '', /^│┃ text +┃ │$/)
})

test('no part of a word stands beside a card', () => {
  assert.match(cover({ width: 98, filling: '日' })[3] ?? '', /^ {3}┃ text +┃$/)
})
