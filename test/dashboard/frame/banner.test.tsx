import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Banner } from '../../../source/dashboard/frame/banner.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('the banner is one line with a warning sign', () => {
  const banner = <Banner rows={[[span('Data is 16 s old')]]} />
  assert.deepEqual(renderLines(banner), [' ▲ Data is 16 s old'])
  assert.deepEqual(renderLines(banner, { columns: 12, isAscii: true }), [' ! Data is ~'])
})
