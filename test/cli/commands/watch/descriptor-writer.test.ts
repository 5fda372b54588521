import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { closeSync, constants, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { createDescriptorWriter } from '../../../../source/cli/commands/watch/descriptor-writer.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../../helpers/process/wait-for.ts'

function openPipe(t: TestContext) {
  const path = join(temporaryFolder(t), 'pipe')
  execFileSync('mkfifo', [path])
  const [reading, writing] = [constants.O_RDONLY, constants.O_WRONLY].map(mode =>
    openSync(path, mode | constants.O_NONBLOCK),
  )
  t.after(() => closeSync(writing))
  return { reading, writing }
}

test('a slow reader gets all data in order, except what exceeds the limit', async t => {
  const { reading, writing } = openPipe(t)
  const write = createDescriptorWriter(writing, assert.fail)
  const long = 'x'.repeat(200_000)
  for (const data of [long, '', Buffer.alloc(4 * 2 ** 20), 'end']) write(data)
  const buffer = Buffer.alloc(65_536)
  let text = ''
  await waitFor('the end', () => {
    text += buffer.toString('latin1', 0, readSync(reading, buffer))
    return text.endsWith('end')
  })
  assert.ok(text === `${long}end`)
})

test('an error is reported for each write that it loses', t => {
  const { reading, writing } = openPipe(t)
  closeSync(reading)
  const codes: string[] = []
  const write = createDescriptorWriter(writing, code => codes.push(code))
  write('one')
  write('two')
  assert.deepEqual(codes, ['EPIPE', 'EPIPE'])
})
