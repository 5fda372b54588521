import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainCrash } from '../../source/process/report-crash.ts'

test('a crash says where to report it', () => {
  const readFirstLine = manifest => explainCrash(new Error('broken'), manifest).split('\n')[0]
  assert.equal(
    readFirstLine({ version: '1.2.3', bugs: { url: 'https://example.com/issues' } }),
    'swarmtop crashed; please report this at https://example.com/issues',
  )
  assert.equal(
    readFirstLine({ version: '1.2.3' }),
    'swarmtop crashed; please report this in the issues of its repository',
  )
})
