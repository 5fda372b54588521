import assert from 'node:assert/strict'
import { test } from 'node:test'
import { confine } from '../../../source/dashboard/runtime/confine.ts'

for (const [kind, expected] of [
  ['operate', ['performed']],
  ['leave-copy', ['left']],
  ['quit', ['quit']],
  ['change-context', ['context-refused 7']],
  ['plan-command', ['command-planned 7']],
  ['run-command', ['operation-answered 7']],
  ['load-maintenance', []],
  ['save-maintenance', []],
  ['remove-maintenance', []],
]) {
  test(`${kind} in a copy: ${expected[0] ?? 'dropped'}`, async () => {
    const seen = []
    const note = text => () => seen.push(text)
    const perform = confine(note('performed'), { leave: note('left'), quit: note('quit') })
    await perform({ kind, requestId: 7 }, event => seen.push(`${event.kind} ${event.requestId}`))
    assert.deepEqual(seen, expected)
  })
}
