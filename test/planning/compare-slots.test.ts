import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findNewlyPendingTask } from '../../source/planning/compare-slots.ts'

const running = { status: { state: 'running', error: '' } }
const pending = { status: { state: 'pending', error: 'no suitable node (insufficient resources on 3 nodes)' } }

/** `baseline`: the task at the end of a run without the operation. */
for (const [name, before, baseline, isBlamed] of [
  ['would run without it', running, running, true],
  ['was already pending', pending, running, false],
  ['would be pending anyway', running, pending, false],
]) {
  test(`an operation is ${isBlamed ? 'blamed' : 'not blamed'} for a pending task that ${name}`, () => {
    const slot = { before: [before], baseline: [baseline], after: [pending] }
    assert.equal(findNewlyPendingTask(slot), isBlamed ? pending : null)
  })
}
