import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { cutEnd, cutMiddle, cutStart, dropCells, textWidth } from '../../source/basics/cells.ts'
import { visibleText } from '../../source/basics/visible-text.ts'
import { seeded } from '../helpers/properties.ts'
import { hostileText } from '../helpers/texts/hostile-text.ts'

test('a cut text still fits when it is made visible for the terminal', async () => {
  const property = fc.property(hostileText, fc.integer({ min: 1, max: 20 }), (hostile, width) => {
    const text = visibleText(hostile)
    const cuts = [cutStart, cutMiddle, cutEnd].map(cut => cut(text, width, '…'))
    for (const cut of [...cuts, dropCells(text, Math.max(0, textWidth(text) - width))]) {
      assert.ok(textWidth(visibleText(cut)) <= width, cut)
    }
  })
  await fc.assert(property, seeded(300))
})
