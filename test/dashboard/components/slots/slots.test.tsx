import assert from 'node:assert/strict'
import { test } from 'node:test'
import { placeSlotColumns, SlotRow, slotLegend } from '../../../../source/dashboard/components/slots/slots.tsx'
import { span, textOfRow } from '../../../../source/text/row.ts'
import { GLYPHS } from '../../../../source/text/theme/glyphs.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

/** A row of 30 cells after the columns of the pointer. */
function lineOf(service: string, number: string, node: string): string {
  const widths = { service: service === '' ? 0 : 4, number: number === '' ? 0 : 2, node: 6, status: 7 }
  const columns = placeSlotColumns(widths, 30)
  const parts = {
    service: [span(service)],
    number,
    node: [span(node)],
    bar: [span('━'.repeat(columns.bar))],
    status: [span('Running')],
  }
  return renderLines(<SlotRow columns={columns} parts={parts} />, { columns: 32 })[0]
}

test('numbers are aligned right, and the present node stands beside the state', () => {
  assert.equal(lineOf('', '9', 'w1'), '   9 ━━━━━━━━━━━ w1      Running')
  assert.equal(lineOf('', '10', 'edge-2'), '  10 ━━━━━━━━━━━ edge-2  Running')
})

test('the bar gets the room that the service and the number leave', () => {
  assert.equal(lineOf('', '', 'w1'), '  ━━━━━━━━━━━━━━ w1      Running')
  assert.equal(lineOf('api', '1', 'w1'), '  api   1 ━━━━━━ w1      Running')
})

test('each sign of the legend has one meaning, with every set of characters', () => {
  for (const glyphs of Object.values(GLYPHS)) {
    const signs = slotLegend(glyphs).map(entry => textOfRow(entry).charAt(0))
    assert.deepEqual([...new Set(signs)], signs)
  }
})
