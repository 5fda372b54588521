import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { Sparkline } from '../../../../source/dashboard/components/chart/bars.tsx'
import { Chart, countChartPoints } from '../../../../source/dashboard/components/chart/chart.tsx'
import { loadCharts } from '../../../../source/dashboard/components/chart/load-charts.ts'
import { WithCharts } from '../../../../source/dashboard/components/chart/with-charts.tsx'
import { Line } from '../../../../source/dashboard/components/line.tsx'
import { PLAIN } from '../../../../source/dashboard/components/theme/theme.ts'
import { MINUTE } from '../../../helpers/api-builders.ts'
import { renderLines } from '../../../helpers/render-component.tsx'

before(loadCharts)

const WIDTH = 36
const COUNT = countChartPoints(WIDTH, 10)
const level = (value: number) => Array.from({ length: COUNT }, () => value)

const chartOf = (props: Partial<Parameters<typeof Chart>[0]>, isAscii = false) =>
  renderLines(
    <WithCharts>
      <Chart height={8} spanMs={3 * MINUTE} first={level(8)} look={PLAIN} max={10} {...props} />
    </WithCharts>,
    { columns: WIDTH, isAscii },
  )

const sparklineOf = (values: readonly (number | null)[], isAscii = false) =>
  renderLines(
    <WithCharts>
      <Sparkline values={values} look={PLAIN} />
    </WithCharts>,
    { isAscii },
  )

test('a chart has its height, with the time axis in the last row', () => {
  assert.deepEqual(chartOf({}), [
    '  9  ⡇⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀',
    '     ⡇',
    '  6  ⡇',
    '  3  ⡇',
    '     ⡇',
    '  0  ⡇',
    '     ⠓⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒⠒',
    '          -2 min    -1 min       now',
  ])
})

test('the time axis has round times that are at least 10 columns apart', () => {
  assert.equal(chartOf({ spanMs: 3 * MINUTE }).at(-1), '          -2 min    -1 min       now')
  assert.equal(chartOf({ spanMs: 3 * MINUTE + 1 }).at(-1), '          -2 min                 now')
})

test('unknown values leave a gap in the line', () => {
  const first = level(8).map((value, index) => (index >= 10 && index < 15 ? null : value))
  assert.equal(chartOf({ first })[0], '  9  ⡇⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀     ⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀⣀')
})

test('a second line is drawn with its own sign in ASCII', () => {
  assert.deepEqual(chartOf({ second: { values: level(3), pen: { look: PLAIN, sign: 'x' } } }, true).slice(0, 4), [
    '  9  |______________________________',
    '     |',
    '  6  |',
    '  3  |xxxxxxxxxxxxxxxxxxxxxxxxxxxxxx',
  ])
})

test('a sparkline goes from the smallest value to the largest, also in ASCII', () => {
  assert.deepEqual(sparklineOf([0, 1, 2, 3, 4, 5, 6, 7]), ['▁▂▃▄▅▆▇█'])
  assert.deepEqual(sparklineOf([0, 4, 7], true), ['_=#'])
})

test('a small value is higher than a zero, and an unknown value is blank', () => {
  assert.deepEqual(sparklineOf([0, 1, null, 1000]), ['▁▂ █'])
  assert.deepEqual(sparklineOf([1, 1000]), ['▁█'])
})

test('WithCharts shows only its children when the charts are loaded', () => {
  const lines = renderLines(
    <WithCharts>
      <Line>Failures</Line>
    </WithCharts>,
  )
  assert.deepEqual(lines, ['Failures'])
})
