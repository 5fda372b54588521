import assert from 'node:assert/strict'
import { test } from 'node:test'
import { List, type ListProps, ListRow, ListRows } from '../../../../source/dashboard/components/table/list.tsx'
import { span } from '../../../../source/text/row.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

const list = (props: Partial<ListProps<string>> = {}) => (
  <List rows={['m1', 'w1', 'w2']} idOf={name => name} {...props}>
    {name => <ListRow>{[span(name)]}</ListRow>}
  </List>
)

test('the selected row has a pointer only with the focus, and otherwise a dot if there are no colours', () => {
  assert.deepEqual(renderLines(list({ selectedId: 'w1', isFocused: true })), ['  m1', '› w1', '  w2'])
  assert.deepEqual(renderLines(list({ selectedId: 'w1' })), ['  m1', '· w1', '  w2'])
  assert.deepEqual(renderLines(list({ selectedId: null, isFocused: true })), ['  m1', '  w1', '  w2'])
})

test('marks are between the pointer and the row, also in ASCII', () => {
  const marked = list({ selectedId: 'w1', isFocused: true, marks: ['m1', 'w1'] })
  assert.deepEqual(renderLines(marked), [' +m1', '›+w1', '  w2'])
  assert.deepEqual(renderLines(marked, { isAscii: true }), [' +m1', '>+w1', '  w2'])
})

test('only the rows of the window are shown, without its end', () => {
  assert.deepEqual(renderLines(list({ window: { first: 1, end: 2 } })), ['  w1'])
})

test('the placeholder is shown only if there are no rows', () => {
  assert.deepEqual(renderLines(list({ rows: [], emptyText: 'No nodes' })), ['  No nodes'])
  assert.deepEqual(renderLines(list({ rows: ['m1'], emptyText: 'No nodes' })), ['  m1'])
})

test('lines after a short list stay below its height, and have the indent of its rows', () => {
  const lines = renderLines(
    <>
      {list({ rows: ['m1'], height: 3, selectedId: 'm1', isFocused: true })}
      <ListRows rows={[[span('1 node')], [span('1 manager')]]} />
    </>,
  )
  assert.deepEqual(lines, ['› m1', '', '', '  1 node', '  1 manager'])
})

test('a row is cut if it does not fit beside the pointer', () => {
  assert.deepEqual(renderLines(list({ rows: ['shop_api'] }), { columns: 10 }), ['  shop_api'])
  assert.deepEqual(renderLines(list({ rows: ['shop_api'] }), { columns: 9 }), ['  shop_a…'])
})
