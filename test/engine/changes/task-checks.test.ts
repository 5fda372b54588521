import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseCheck } from '../../../source/engine/changes/task-checks.ts'

const CONTEXT = { unseenMs: 2000, historyLimit: 5, isNodeDown: false, isNodePaused: false }

test('a running task needs a check if it can end without a waiting successor', () => {
  for (const [RestartPolicy, historyLimit, check] of [
    [undefined, 5, 'none'],
    [{ Delay: 2.1e9 }, 0, 'none'],
    [{ Delay: 2e9 }, 3, 'end'],
    [{ Delay: 2e9 }, 2, 'read'],
    [{ Delay: 2e9, MaxAttempts: 2 }, 0, 'end'],
    [{ Delay: 2e9, MaxAttempts: 1 }, 5, 'read'],
    [{ Delay: 0 }, 5, 'read'],
    [{ Delay: 0 }, -1, 'end'],
    [{ Delay: 0, Condition: 'none' }, 0, 'end'],
    [{ Condition: 'on-failure' }, 0, 'end'],
    [{ MaxAttempts: 3 }, 5, 'end'],
  ] as const) {
    const task = { ID: 'a', Spec: { RestartPolicy }, Status: { State: 'running' }, DesiredState: 'running' }
    assert.equal(chooseCheck(task, { ...CONTEXT, historyLimit }), check, JSON.stringify([RestartPolicy, historyLimit]))
  }
})

test('on a paused node, only a global task can end without a successor', () => {
  for (const [Slot, isNodePaused, check] of [
    [undefined, true, 'end'],
    [undefined, false, 'none'],
    [1, true, 'none'],
  ] as const) {
    const task = { ID: 'a', Slot, Status: { State: 'running' }, DesiredState: 'running' }
    assert.equal(chooseCheck(task, { ...CONTEXT, isNodePaused }), check, `slot ${Slot}, paused ${isNodePaused}`)
  }
})

test('a task is read until it has reached its desired state, unless it cannot', () => {
  for (const [State, DesiredState, isNodeDown, check] of [
    ['preparing', 'ready', false, 'none'],
    ['pending', 'running', true, 'read'],
    ['starting', 'running', false, 'read'],
    ['running', 'complete', false, 'read'],
    ['complete', 'complete', false, 'none'],
    ['running', 'shutdown', false, 'read'],
    ['running', 'shutdown', true, 'none'],
    ['pending', 'shutdown', false, 'none'],
    ['failed', 'running', false, 'read'],
    ['failed', 'shutdown', false, 'none'],
    ['shutdown', 'remove', false, 'read'],
  ] as const) {
    const task = { ID: 'a', Status: { State }, DesiredState }
    assert.equal(chooseCheck(task, { ...CONTEXT, isNodeDown }), check, `${State}, desired ${DesiredState}`)
  }
})
