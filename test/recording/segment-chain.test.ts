import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync, renameSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { type TestContext, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { type OpenFile, SegmentChain } from '../../source/recording/segment-chain.ts'
import { folderWith, headerLine, textOf } from '../helpers/builders/recording.ts'
import { atEnd } from '../helpers/process/at-end.ts'

const HEADER = textOf([headerLine()])
const DIARY = 'Dear diary,\n'

async function openChain(context: TestContext, file: string, openFile: OpenFile = open): Promise<SegmentChain> {
  const opened = await SegmentChain.open({ file, sizeBytes: 2 ** 26, owner: statSync(dirname(file)).uid, openFile })
  assert.ok(opened.ok)
  atEnd(context, () => opened.chain.close())
  return opened.chain
}

const readFolder = (file: string): Readonly<Record<string, Buffer>> =>
  Object.fromEntries(readdirSync(dirname(file)).map(name => [name, readFileSync(`${dirname(file)}/${name}`)]))

/** Opens files that call `onWrite` before each write. */
const openWithHook =
  (onWrite: () => void): OpenFile =>
  async (name, flags, mode) => {
    const handle = await open(name, flags, mode)
    const write = handle.write.bind(handle) as (...values: unknown[]) => Promise<unknown>
    return Object.assign(handle, {
      write: async (...values: unknown[]) => {
        onWrite()
        return write(...values)
      },
    })
  }

function replaceWith(file: string, text: string): void {
  renameSync(file, `${file}.1`)
  writeFileSync(file, text)
}

const CHANGES: readonly (readonly [string, string, (file: string) => void])[] = [
  ['emptied', 'the file was emptied', file => truncateSync(file)],
  ['renamed', 'the file was renamed', file => renameSync(file, `${file}.1`)],
  ['replaced by an empty file', 'the file was replaced', file => replaceWith(file, '')],
  ['replaced by a file with data', 'the file was replaced', file => replaceWith(file, DIARY)],
  ['overwritten with less data', 'another program changed the file', file => writeFileSync(file, DIARY)],
  ['overwritten with more data', 'another program changed the file', file => writeFileSync(file, DIARY.repeat(100))],
]

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  for (const [what, message, change] of CHANGES) {
    for (const step of ['write', 'startSegment'] as const) {
      test(`${name} is ${what}: ${step} fails, and no data is lost`, async context => {
        const file = folderWith(context)(name)
        const chain = await openChain(context, file)
        await chain.write([HEADER], true)
        change(file)
        const before = readFolder(file)
        await assert.rejects(chain[step]([HEADER], false), { message })
        // Closing rejects if the end of the gzip member can't be written.
        await chain.close().catch(() => {})
        const after = readFolder(file)
        assert.deepEqual([Object.keys(after), after[name]], [Object.keys(before), before[name]])
        const renamed = after[`${name}.1`]
        if (renamed) assert.equal(String(name.endsWith('.gz') ? gunzipSync(renamed) : renamed), HEADER)
      })
    }
  }

  test(`${name}: closing leaves an emptied file empty`, async context => {
    const file = folderWith(context)(name)
    const chain = await openChain(context, file)
    await chain.write([HEADER], true)
    truncateSync(file)
    await chain.close().catch(() => {})
    assert.equal(statSync(file).size, 0)
  })
}

test('closing does not fill a file with zeros that was emptied in the middle of a long line', async context => {
  const file = folderWith(context)('night.jsonl')
  const chain = await openChain(context, file)
  await chain.write([HEADER], true)
  function* longLine(): Generator<string> {
    yield 'x'.repeat(2 ** 20)
    truncateSync(file)
    yield '\n'
  }
  await assert.rejects(chain.write(longLine(), false), { message: 'the file was emptied' })
  await chain.close()
  assert.equal(statSync(file).size, 0)
})

for (const [what, files] of Object.entries({ new: {}, continued: { 'night.jsonl': HEADER } })) {
  test(`the next write fails if a ${what} file was emptied between the check and the write`, async context => {
    const file = folderWith(context, files)('night.jsonl')
    const onWrite = context.mock.fn()
    const chain = await openChain(context, file, openWithHook(onWrite))
    await chain.write([HEADER], true)
    onWrite.mock.mockImplementationOnce(() => truncateSync(file))
    await chain.write([HEADER], false)
    await assert.rejects(chain.write([HEADER], false), { message: 'another program changed the file' })
    assert.equal(readFileSync(file, 'utf8'), HEADER)
  })
}

test('a new segment does not overwrite a file that has appeared after the oldest segment', async context => {
  const file = folderWith(context, { 'night.jsonl.1': HEADER })('night.jsonl')
  const chain = await openChain(context, file)
  await chain.write([HEADER], true)
  writeFileSync(`${file}.2`, DIARY)
  const before = readFolder(file)
  await assert.rejects(chain.startSegment(), { message: `${file}.2 would be overwritten` })
  await chain.close()
  assert.deepEqual(readFolder(file), before)
})

test('closing before the first write does not delete a file that has replaced the new one', async context => {
  const file = folderWith(context)('night.jsonl')
  const chain = await openChain(context, file)
  replaceWith(file, DIARY)
  await chain.close()
  assert.equal(existsSync(file) && readFileSync(file, 'utf8'), DIARY)
})
