import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawSparkline } from '../../../../source/dashboard/components/chart/blessed-charts.ts'
import { Chart } from '../../../../source/dashboard/components/chart/chart.tsx'
import { drawMarks } from '../../../../source/dashboard/components/chart/marks.ts'
import { COUNT, fitAxis } from '../../../../source/dashboard/components/chart/value-axis.ts'
import { WithCharts } from '../../../../source/dashboard/components/chart/with-charts.tsx'
import { textOfRow } from '../../../../source/text/row.ts'
import { PLAIN } from '../../../../source/text/theme/theme.ts'
import { createTypesetter } from '../../../../source/text/typesetter.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

const typesetter = createTypesetter('unicode')

const AXIS = fitAxis(COUNT, 2, { base: 0, top: 6 })

const draw = (shape, values, { targets = [], marked = [], isAscii = false } = {}) =>
  renderLines(
    <WithCharts>
      <Chart axis={AXIS} axisWidth={2} curve={{ values, looks: [], targets }} {...{ shape, marked }} />
    </WithCharts>,
    { isAscii },
  )

test('a line reaches from the lowest dot to the highest, and unknown values leave a marked gap', () => {
  const values = [6, 6, null, 0, 0]
  assert.deepEqual(draw('line', values), ['6 ⠉⠉', '0   ·⣀⣀'])
  assert.deepEqual(draw('line', values, { isAscii: true }), ['6 ""', '0   ?__'])
})

test('an area is filled up to each value, 0 is a thin line, and a value above the axis fills its column', () => {
  const values = [0, null, 2, 2, null, 60]
  assert.deepEqual(draw('area', values), ['6      ⣿', '0 ⣀·⣶⣶·⣿'])
  assert.deepEqual(draw('area', values, { isAscii: true }), ['6      #', '0 _?##?#'])
})

test('a bar stays in its column', () => {
  assert.deepEqual(draw('bars', [0, 6, 0]), ['6  ⣿', '0 ⣀⣿⣀'])
})

test('a target has a sign in its row', () => {
  assert.deepEqual(draw('line', [0, 0, 0], { targets: [null, 6, null] }), ['6  ─', '0 ⣀⣀⣀'])
})

test('the guide of a mark ends at the curve, and many marks have none', () => {
  const drawMarked = (value, columns) => draw('line', Array(columns).fill(value), { marked: [1, 3] }).join()
  assert.match(drawMarked(0, 12), /^6 {2}│ │,0 ⣀{12}$/)
  assert.doesNotMatch(drawMarked(6, 12), /│/)
  assert.doesNotMatch(drawMarked(0, 11), /│/)
})

test('a sparkline has a fixed scale, whatever its values are', () => {
  assert.equal(drawSparkline([0, 0.5, null, 1]), '▁▄ ▇')
  assert.equal(drawSparkline([0.1, 0.2]), '▂▂')
  assert.equal(drawSparkline(Array(300).fill(1)), '▇'.repeat(300))
})

for (const [columns, row] of [
  [[0], '↑ update web'],
  [[19], '        update web ↑'],
  [[0, 6], '↑ web ↑ update web'],
  [[0, 5], '↑    ↑ update web'],
  [[0, 1, 19], '↑↑ update web  web ↑'],
] as const) {
  test(`marks in the columns ${columns.join(', ')} have the labels that fit`, () => {
    const marks = columns.map(column => ({ column, sign: '↑', labels: ['update web', 'web'], look: PLAIN }))
    assert.equal(textOfRow(drawMarks(typesetter, marks, 20)), row)
  })
}
