import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Bar } from '../../../source/dashboard/components/bar.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const CASES = [
  ['has text at both ends', 12, 'left   right'],
  ['cuts the left text first', 7, 'l…right'],
  ['drops the left text without room', 5, 'right'],
  ['cuts the right text last', 4, 'rig…'],
] as const

for (const [what, width, line] of CASES) {
  test(`a bar ${what}`, () => {
    assert.deepEqual(renderLines(<Bar left={[span('left')]} right={[span('right')]} width={width} />), [line])
  })
}
