import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KeyHints } from '../../../source/dashboard/components/key-hints.tsx'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('keys stand before their labels, and Enter beside the default', () => {
  const hints = [
    ['y', 'drain'],
    ['Esc', 'cancel', true],
  ] as const
  assert.deepEqual(renderLines(<KeyHints hints={hints} />), ['y drain  Enter/Esc cancel'])
  assert.deepEqual(renderLines(<KeyHints hints={hints} gap={3} />), ['y drain   Enter/Esc cancel'])
  assert.match(renderLines(<KeyHints hints={hints} />, { depth: 16 })[0] ?? '', /\u001b\[7m\S*Enter\/Esc cancel/)
})
