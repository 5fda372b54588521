import assert from 'node:assert/strict'
import { appendFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import promises from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { type TestContext, test } from 'node:test'
import { openSegments } from '../../source/recording/open-segments.ts'
import { readRecording } from '../../source/recording/read-recording.ts'
import { lockRecording } from '../../source/recording/recording-lock.ts'
import { folderWith, headerLine, openRecording, textOf } from '../helpers/builders/recording.ts'
import { atEnd } from '../helpers/process/at-end.ts'

const segment = (number: number) => textOf([headerLine({ at: number })])

/** Three segments. `beginSegment` does what a recorder does when the newest one is full. */
function startRecording(context: TestContext) {
  const path = folderWith(context, { 'a.2': segment(1), 'a.1': segment(2), a: segment(3) })
  const beginSegment = () => {
    for (const age of [2, 1, 0]) renameSync(path(age === 0 ? 'a' : `a.${age}`), path(`a.${age + 1}`))
    writeFileSync(path('a'), segment(4))
  }
  return { path, beginSegment }
}

async function listNumbers(file: string, segments?) {
  const numbers: number[] = []
  const { notices } = await readRecording(file, ({ at }) => void numbers.push(at), { segments })
  assert.deepEqual(notices, [])
  return numbers
}

test('open segments give the same lines while the recording grows and loses its oldest segment', async context => {
  const { path, beginSegment } = startRecording(context)
  await using segments = await openSegments(path('a'))
  assert.deepEqual(await listNumbers(path('a'), segments), [1, 2, 3])
  appendFileSync(path('a'), segment(3.5))
  beginSegment()
  rmSync(path('a.3'))
  assert.deepEqual(await listNumbers(path('a'), segments), [1, 2, 3])
})

test('no segment is missing if the recorder renames them after they were listed', async context => {
  const { path, beginSegment } = startRecording(context)
  const { readdir } = promises
  const listing = context.mock.method(promises, 'readdir')
  listing.mock.mockImplementationOnce(folder => readdir(folder).finally(beginSegment))
  syncBuiltinESMExports()
  atEnd(context, () => {
    listing.mock.restore()
    syncBuiltinESMExports()
  })
  assert.deepEqual(await listNumbers(path('a')), [1, 2, 3, 4])
})

test('a line that the recorder is still writing is no damage', async context => {
  const file = folderWith(context, { a: `${segment(1)}{"kind":"diff` })('a')
  const { lock } = await lockRecording(file)
  assert.deepEqual((await openRecording(file)).notices, [])
  await lock.release()
  assert.match((await openRecording(file)).notices.join(), /skipped the last line/)
})
