import assert from 'node:assert/strict'
import { test } from 'node:test'
import { atEnd } from './at-end.ts'

test('cleans up in reverse order, even if one step fails', async () => {
  const hooks: (() => unknown)[] = []
  const suite = { after: (hook: () => unknown) => hooks.push(hook) }
  const cleaned: string[] = []
  atEnd(suite, () => cleaned.push('folder'))
  atEnd(suite, () => Promise.reject(new Error('busy')))
  atEnd(suite, () => cleaned.push('program'))
  assert.equal(hooks.length, 1)
  await assert.rejects(async () => hooks[0]?.(), { message: 'busy' })
  assert.deepEqual(cleaned, ['program', 'folder'])
})
