import assert from 'node:assert/strict'
import { test } from 'node:test'
import { AreaChart } from '../../../../source/dashboard/components/chart/area-chart.tsx'
import { GOOD } from '../../../../source/dashboard/components/theme/theme.ts'
import { renderLines } from '../../../helpers/render-component.tsx'

const draw = (values: readonly (number | null)[], isAscii = false) =>
  renderLines(<AreaChart height={2} values={values} max={80} unit="%" look={GOOD} />, { isAscii })

test('the area is filled up to each value, on an axis from 0', () => {
  const values = [10, 20, 30, 40, 50, 80]
  assert.deepEqual(draw(values), [' 80%     ⣀⣿', '   0 ⣀⣤⣶⣿⣿⣿'])
  assert.deepEqual(draw(values, true), [' 80%     .:', '   0 ..::::'])
})

test('0 is a thin line, an unknown value is a gap, and a value above the axis fills its column', () => {
  assert.deepEqual(draw([0, null, 200]), [' 80%   ⣿', '   0 ⣀ ⣿'])
})
