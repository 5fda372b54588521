import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { type RenderedTape, renderTape } from '../../source/cli/run-render.ts'
import { EMPTY_RECORDED_STATE } from '../../source/recording/record-state.ts'
import { folderWith, fullLine, headerLine, textOf } from '../helpers/recording-builders.ts'

test('a tape from a pipe can include a tape in UTF-16, as saved by Windows', async context => {
  const path = folderWith(context, {
    'open.tape': Buffer.from('\ufeffSleep 1s\r\nType "2"\r\nSleep 1s\r\n', 'utf16le'),
  })
  execFileSync('mkfifo', [path('pipe')])
  const text = `Set Scenario lost-leader\nSource "${path('open.tape')}"\n`
  const [rendered] = await Promise.all([renderTape(path('pipe'), ['last.txt']), writeFile(path('pipe'), text)])
  assert.ok(rendered.ok, rendered.ok ? '' : rendered.text)
  assert.match(rendered.files[0]?.content ?? '', /Nodes 5 ━/)
})

test('an included tape that cannot be read is an error at its place in the tape', async context => {
  const path = folderWith(context, { 'demo.tape': 'Sleep 1s\nSource "/nowhere/open.tape"\n' })
  const rendered = await renderTape(path('demo.tape'), ['last.txt'])
  assert.deepEqual(rendered, {
    ok: false,
    errorKind: 'input',
    text: `${path('demo.tape')}:2:1: Can't read /nowhere/open.tape: no such file`,
  } satisfies RenderedTape)
})

test('a tape reports the lines of its recording that a newer version wrote', async context => {
  const path = folderWith(context, {
    'later.jsonl': textOf([headerLine(), fullLine(EMPTY_RECORDED_STATE), { kind: 'weather' }]),
  })
  await writeFile(path('demo.tape'), `Set Recording "${path('later.jsonl')}"\nSleep 1s\n`)
  const rendered = await renderTape(path('demo.tape'), ['last.txt'])
  assert.match(rendered.ok ? rendered.notices.join('\n') : rendered.text, /^Skipped 1 line that a newer version/)
})
