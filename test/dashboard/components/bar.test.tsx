import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Bar } from '../../../source/dashboard/components/bar.tsx'
import { span } from '../../../source/text/row.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const CASES = [
  ['has text at both ends', 12, undefined, 'left   right'],
  ['fills the room between them', 12, span('─'), 'left───right'],
  ['has no filling without room', 9, span('─'), 'leftright'],
  ['cuts the left text first', 7, undefined, 'l…right'],
  ['drops the left text without room', 5, undefined, 'right'],
  ['cuts the right text last', 4, undefined, 'rig…'],
] as const

for (const [what, width, filling, line] of CASES) {
  test(`a bar ${what}`, () => {
    assert.deepEqual(renderLines(<Bar left={[span('left')]} right={[span('right')]} {...{ width, filling }} />), [line])
  })
}
