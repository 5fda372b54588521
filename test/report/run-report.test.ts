import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { suite, test } from 'node:test'
import { reportRecording } from '../../source/cli/commands/run-report.ts'
import { apiNode, apiService } from '../helpers/builders/api.ts'
import { folderWith, textOf } from '../helpers/builders/recording.ts'
import { recordingOf } from '../helpers/builders/timed-recording.ts'

const WHOLE = { from: null, to: null }

suite('the report about a file', () => {
  test('is printed without control characters', async context => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0)
    read(1, { nodes: [apiNode({ name: '\u001b]0;x\u0007' })], services: [apiService({ name: 'a\u009b2J\u202eb\r' })] })
    const pathTo = folderWith(context, { story: textOf(lines) })
    const reported = await reportRecording(pathTo('story'), WHOLE, 'utc')
    assert.ok(reported.ok)
    assert.match(reported.markdown, /^# What happened: `prod-eu`\n/)
    assert.match(reported.markdown, /`␛]0;x␇` joined/)
    assert.match(reported.markdown, /`a\\x9b2J\\u202eb␍` was created/)
    assert.doesNotMatch(reported.markdown, /[^\P{C}\n]/u)
  })

  test('leaves out an incomplete last line, with a notice', async context => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0)
    read(1)
    const pathTo = folderWith(context, { story: `${textOf(lines)}{"kind":"diff` })
    const reported = await reportRecording(pathTo('story'), WHOLE, 'utc')
    assert.ok(reported.ok)
    assert.equal(reported.notices.length, 1)
  })

  test('is the same for a pipe, which can be read only once', async context => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0)
    read(1)
    const pathTo = folderWith(context, { story: textOf(lines) })
    execFileSync('mkfifo', [pathTo('pipe')])
    const written = writeFile(pathTo('pipe'), textOf(lines))
    assert.deepEqual(
      await reportRecording(pathTo('pipe'), WHOLE, 'utc'),
      await reportRecording(pathTo('story'), WHOLE, 'utc'),
    )
    await written
  })

  test('fails without a usage error if the file is not a recording', async context => {
    const pathTo = folderWith(context, { letter: 'Dear all,\n' })
    for (const name of ['letter', 'missing']) {
      const reported = await reportRecording(pathTo(name), WHOLE, 'utc')
      assert.ok(!reported.ok && !reported.isUsageError)
      assert.match(reported.text, new RegExp(name))
    }
  })
})
