import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CardKeys } from '../../../source/dashboard/components/key-hints.tsx'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const hints = [
  ['y', 'drain'],
  ['Esc', 'cancel', true],
] as const

test('keys stand before their labels, and only the word Enter marks the default', () => {
  assert.deepEqual(renderLines(<CardKeys hints={hints} />), ['  y drain  Enter/Esc cancel'])
  assert.doesNotMatch(renderLines(<CardKeys hints={hints} />, { depth: 16 })[0] ?? '', /\u001b\[7m/)
})

test('the indent gives way to the keys', () => {
  assert.deepEqual(renderLines(<CardKeys hints={hints} />, { columns: 27 }), ['  y drain  Enter/Esc cancel'])
  assert.deepEqual(renderLines(<CardKeys hints={hints} />, { columns: 26 }), ['y drain  Enter/Esc cancel'])
})
