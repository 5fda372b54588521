import assert from 'node:assert/strict'
import { test } from 'node:test'
import { span } from '../../../source/dashboard/components/text/row.ts'
import { Banner } from '../../../source/dashboard/frame/banner.tsx'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('the banner is one line with a warning sign', () => {
  const banner = <Banner rows={[[span('Data is 16 s old')]]} />
  assert.deepEqual(renderLines(banner), [' ▲ Data is 16 s old'])
  assert.deepEqual(renderLines(banner, { columns: 12, isAscii: true }), [' ! Data is ~'])
})
