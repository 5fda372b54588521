import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { Chart } from '../../../../source/dashboard/components/chart/chart.tsx'
import { type LegendEntry, layOutLegend } from '../../../../source/dashboard/components/chart/legend.ts'
import { loadCharts } from '../../../../source/dashboard/components/chart/load-charts.ts'
import { drawMarks } from '../../../../source/dashboard/components/chart/marks.ts'
import type { Curve } from '../../../../source/dashboard/components/chart/plot.ts'
import { COUNT, fitAxis } from '../../../../source/dashboard/components/chart/value-axis.ts'
import { WithCharts } from '../../../../source/dashboard/components/chart/with-charts.tsx'
import { textOfRow } from '../../../../source/dashboard/components/text/row.ts'
import { createTypesetter } from '../../../../source/dashboard/components/text/typesetter.ts'
import { PLAIN } from '../../../../source/dashboard/components/theme/theme.ts'
import { renderLines } from '../../../helpers/render-component.tsx'

before(loadCharts)

const typesetter = createTypesetter('unicode')

const draw = (props: Partial<Parameters<typeof Chart>[0]>, isAscii = false) =>
  renderLines(
    <WithCharts>
      <Chart axis={fitAxis(COUNT, 3, 10)} axisWidth={3} columns={6} curves={[]} marks={[]} {...props} />
    </WithCharts>,
    { isAscii },
  )

const curve = (values: Curve['values'], fields: Partial<Curve> = {}): Curve => ({ values, look: PLAIN, ...fields })

test('a line is in the row of its label, and unknown values leave a gap', () => {
  const curves = [curve([10, 10, null, null, 10, 10]), curve([null, 5, null, 0, 0, 0])]
  assert.deepEqual(draw({ curves }), ['', '10 ⠤⠤· ⠤⠤', ' 5 ·⠤· ·', ' 0 · ·⠤⠤⠤'])
  assert.deepEqual(draw({ curves }, true), ['', '10 --. --', ' 5 .-. .', ' 0 . .---'])
})

test('a sign stands over an area, and the guide of a mark crosses the area but not its edge', () => {
  const curves = [
    curve([null, null, null, 10, 10, null], { sign: '─' }),
    curve([10, 10, 10, 5, 5, null], { shape: 'area' }),
  ]
  const marks = [{ column: 1, sign: '↑', labels: ['web'], look: PLAIN }]
  assert.deepEqual(draw({ curves, marks }), ['    ↑ web', '10 ⣤⣤⣤──', ' 5 ⣿│⣿⣤⣤', ' 0 ⣿│⣿⣿⣿'])
})

test('marks have no guides if these would hide the curves', () => {
  const marks = [1, 3].map(column => ({ column, sign: '↑', labels: [], look: PLAIN }))
  assert.match(draw({ marks, columns: 12 }).join(), /│/)
  assert.doesNotMatch(draw({ marks, columns: 11 }).join(), /│/)
})

test('bars are drawn for values above 0', () => {
  assert.deepEqual(draw({ curves: [curve([0, 5, 0, 10, 0, 0], { shape: 'bars' })] }), [
    '',
    '10 · ·▄·',
    ' 5 ·▄·█·',
    ' 0 ·█·█·',
  ])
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

function drawLegendOf(count: number, width: number): readonly string[] {
  const entries = Array.from(
    { length: count },
    (_, index): LegendEntry => ({
      name: `node${index + 1}`,
      lineLook: index === 0 ? PLAIN : null,
      share: 0.5,
      text: '50%',
      textLook: PLAIN,
    }),
  )
  const legend = layOutLegend(typesetter, entries, { width, height: 4 }, ({ length }) => `${length} more`)
  return draw({ legend }).map(line => line.slice(11))
}

test('a legend counts the entries that do not fit, and takes a second column if it has the room', () => {
  assert.equal(drawLegendOf(4, 18).at(-1), '  node4 ■■·· 50%')
  assert.equal(drawLegendOf(5, 35).at(-1), '2 more')
  assert.equal(drawLegendOf(5, 36).at(0), '● node1 ■■·· 50%    node5 ■■·· 50%')
})

test('a narrow legend has no gauges', () => {
  assert.equal(drawLegendOf(1, 17).at(0), '● node1 50%')
})
