import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { test } from 'node:test'
import { CastSpool } from '../../../source/demo/cast/cast-spool.ts'
import { output } from '../../helpers/builders/cast.ts'
import { folderWith } from '../../helpers/builders/recording.ts'
import { atEnd } from '../../helpers/process/at-end.ts'

const LONG_CAST = Array.from({ length: 25 }, (_, at) => output(at, `é${at}`.repeat(50_000)))

async function fillSpool(t, folder, events) {
  const before = process.env.TMPDIR
  const spool = new CastSpool()
  atEnd(t, () => spool.close())
  process.env.TMPDIR = folder
  try {
    for (const event of events) await spool.add(event)
  } finally {
    if (before === undefined) delete process.env.TMPDIR
    else process.env.TMPDIR = before
  }
  return spool
}

test('a long cast can be read twice, and leaves no file', async t => {
  const folder = folderWith(t)('')
  const spool = await fillSpool(t, folder, LONG_CAST)
  assert.deepEqual([await Array.fromAsync(spool), await Array.fromAsync(spool)], [LONG_CAST, LONG_CAST])
  assert.deepEqual(readdirSync(folder), [])
})

test('only a long cast needs a temporary folder', async t => {
  await fillSpool(t, '/nowhere', LONG_CAST.slice(0, 5))
  await assert.rejects(fillSpool(t, '/nowhere', LONG_CAST), {
    message: "Can't write a temporary file in /nowhere: no such folder. Set TMPDIR to another folder",
  })
})
