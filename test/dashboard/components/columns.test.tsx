import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Columns } from '../../../source/dashboard/components/columns.tsx'
import { Line, Lines } from '../../../source/dashboard/components/line.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const linesOf = (widths: readonly number[], gap = 0) =>
  renderLines(
    <Columns widths={widths} gap={gap}>
      <Line>CPU used</Line>
      <Lines rows={[[span('Memory')], [span('4 GiB')]]} />
    </Columns>,
  )

test('children are side by side, with the gap between them', () => {
  assert.deepEqual(linesOf([8, 6]), ['CPU usedMemory', '        4 GiB'])
  assert.deepEqual(linesOf([8, 6], 2), ['CPU used  Memory', '          4 GiB'])
})

test('each child is cut at its own width', () => {
  assert.deepEqual(linesOf([7, 5], 1), ['CPU us… Memo…', '        4 GiB'])
})

test('a child with the width 0 is left out with its gap', () => {
  assert.deepEqual(linesOf([0, 6], 2), ['Memory', '4 GiB'])
  assert.deepEqual(linesOf([1, 6], 2), ['…  Memory', '   4 GiB'])
})
