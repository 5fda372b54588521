import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { test } from 'node:test'
import { folderWith } from '../helpers/builders/recording.ts'

test('a signal ends a program with a blocked thread, after its cleanup', async context => {
  const path = folderWith(context)
  execFileSync('mkfifo', [path('pipe')])
  // A pipe without a writer blocks the thread, as a slow DNS server or disk does.
  const script = `
    import { open } from 'node:fs'
    import { exitOnSignals } from '${join(import.meta.dirname, '../../source/process/exit-process.ts')}'
    exitOnSignals()
    process.on('exit', () => console.log('cleaned up'))
    open('${path('pipe')}', 'r', () => {})
    console.log('waits')`
  const child = spawn(process.execPath, ['--input-type=module', '-e', script])
  const output: string[] = []
  child.stdout.on('data', text => output.push(String(text)))
  await once(child.stdout, 'data')
  child.kill('SIGTERM')
  assert.deepEqual(await once(child, 'close'), [null, 'SIGTERM'])
  assert.equal(output.join(''), 'waits\ncleaned up\n')
})
