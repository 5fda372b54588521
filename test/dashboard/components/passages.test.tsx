import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Paragraph, Passages, ScrolledPassages } from '../../../source/dashboard/components/passages.tsx'
import { BLANK_LINE } from '../../../source/text/passage.ts'
import { createTypesetter } from '../../../source/text/typesetter.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const COMMAND = 'docker node promote worker-in-zone-a worker-in-zone-b'
const PASSAGES = [
  { text: 'Promotes two workers. The swarm then has five managers.', sign: '! ' },
  BLANK_LINE,
  { command: COMMAND },
  { text: 'end' },
]
const ALL = [
  '! Promotes two workers. The swarm then has',
  '  five managers.',
  '',
  '$ docker node promote worker-in-zone-a     \\',
  '  worker-in-zone-b',
  'end',
]
const columns = 44

test('a paragraph wraps beside its sign, and is cut after its last row', () => {
  const text = 'one two three four five six'
  assert.deepEqual(renderLines(<Paragraph sign="▲ ">{text}</Paragraph>, { columns: 12 }), [
    '▲ one two',
    '  three four',
    '  five six',
  ])
  assert.deepEqual(
    renderLines(
      <Paragraph sign="▲ " maxRows={2}>
        {text}
      </Paragraph>,
      { columns: 12 },
    ),
    ['▲ one two', '  three fou…'],
  )
})

test('a command is shown whole or not at all', () => {
  assert.deepEqual(
    renderLines(<Passages passages={[{ command: COMMAND }]} maxRows={2} />, { columns }),
    ALL.slice(3, 5),
  )
  assert.deepEqual(renderLines(<Passages passages={[{ command: COMMAND }]} maxRows={1} />, { columns }), [TOO_LONG])
})

const TOO_LONG = 'make the window taller to see the command'

test('passages are as high as their count says', () => {
  assert.deepEqual(renderLines(<Passages passages={PASSAGES} />, { columns }), ALL)
  assert.equal(createTypesetter('unicode').layOut(PASSAGES, columns).length, ALL.length)
})

test('passages end before a part of a command would be shown', () => {
  const linesAt = (maxRows: number) => renderLines(<Passages passages={PASSAGES} maxRows={maxRows} />, { columns })
  assert.deepEqual(linesAt(5), ALL.slice(0, 5))
  assert.deepEqual(linesAt(4), [...ALL.slice(0, 3), TOO_LONG])
  assert.deepEqual(linesAt(3), ALL.slice(0, 3))
})

test('passages scroll by rows', () => {
  for (let firstRow = 0; firstRow < 4; firstRow += 1) {
    const lines = renderLines(<ScrolledPassages passages={PASSAGES} firstRow={firstRow} height={3} />, { columns })
    assert.deepEqual(lines, ALL.slice(firstRow, firstRow + 3))
  }
})
