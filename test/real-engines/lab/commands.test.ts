import assert from 'node:assert/strict'
import { test } from 'node:test'
import { run } from './commands.ts'

test('a command that fails is reported with its standard error', async () => {
  await assert.rejects(run('sh', ['-c', 'echo no such image >&2; exit 1']), /exit 1: no such image$/)
})

test('a command that is killed at its limit is reported as killed', async () => {
  await assert.rejects(run('sleep', ['600'], 1), /sleep 600: killed after 0.001 s$/)
})
