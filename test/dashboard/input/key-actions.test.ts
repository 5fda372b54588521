import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'

test('each action has its own name', () => {
  const names = KEY_ACTIONS.map(({ name }) => name)
  assert.deepEqual(
    names.filter((name, index) => names.indexOf(name) !== index),
    [],
  )
})

test('no key means two things in one place', () => {
  for (const groups of [
    ['node', 'machine', 'time', 'everywhere'],
    ['service', 'time', 'everywhere'],
    ['past', 'time'],
  ]) {
    const keys = KEY_ACTIONS.filter(({ group }) => groups.includes(group)).flatMap(({ keys }) => keys)
    assert.deepEqual(
      keys.filter((key, index) => keys.indexOf(key) !== index),
      [],
    )
  }
})

test('looking back overrides only left, right and end', () => {
  const keysOf = (group: string) =>
    KEY_ACTIONS.filter(({ group: where }) => where === group).flatMap(({ keys }) => keys)
  const others = [...new Set(KEY_ACTIONS.map(({ group }) => group))].filter(group => group !== 'past')
  assert.deepEqual(
    keysOf('past').filter(key => others.some(group => keysOf(group).includes(key))),
    ['left', 'right', 'end'],
  )
})
