import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { test } from 'node:test'
import type { RecordedState } from '../../../source/recording/line.ts'
import { applyPatch } from '../../../source/recording/patch.ts'
import { drawBelow, seedRandom } from '../../../source/simulator/state/random.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { folderWith, openRecording } from '../../helpers/builders/recording.ts'
import { SEED } from '../../helpers/properties.ts'

/** Each kill finds every file at another moment of its own. */
const FILES = 10
const KILLS = 5

test('killed at any moment, a recording can be read, lacks at most the last reading, and is gone on with', async context => {
  const path = folderWith(context)
  const files = Array.from({ length: FILES }, (_, index) =>
    path(index % 2 === 0 ? `${index}.jsonl` : `${index}.jsonl.gz`),
  )
  const random = seedRandom(SEED)
  for (let kill = 0; kill < KILLS; kill += 1) {
    const said = await recordAndKill(files, kill * 1_000_000, drawBelow(random, 40 * FILES))
    for (const [index, file] of files.entries()) {
      const opened = await openRecording(file)
      assert.ok(opened.ok, opened.ok ? '' : opened.text)
      const last = lastReading(opened.lines)
      assert.ok(last.number >= (said.get(index) ?? 0), `${file} has ${last.number}, and ${said.get(index)} was written`)
      assert.equal(last.tasks, 3 + (last.number % 5))
    }
  }
})

/** The last readings that were said to be written, by file. `moment`: the number of readings before the kill. */
async function recordAndKill(
  files: readonly string[],
  first: number,
  moment: number,
): Promise<ReadonlyMap<number, number>> {
  const child = spawn(
    process.execPath,
    [
      '--import',
      './source/build/load-jsx.ts',
      join(import.meta.dirname, 'record-until-killed.ts'),
      String(first),
      ...files,
    ],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
  const said = new Map<number, number>()
  let rest = ''
  let heard = 0
  const due = Promise.withResolvers<void>()
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) {
      const [index = -1, number = -1] = line.split(' ').map(Number)
      said.set(index, number)
      heard += 1
    }
    if (said.size === files.length && heard >= moment) due.resolve()
  })
  const closed = once(child, 'close')
  await Promise.race([due.promise, closed])
  assert.equal(child.exitCode, null, 'it records')
  child.kill('SIGKILL')
  await closed
  return said
}

function lastReading(lines: Extract<Awaited<ReturnType<typeof openRecording>>, { ok: true }>['lines']) {
  let state: RecordedState | null = null
  for (const line of lines) {
    if (line.kind === 'full') state = line.state
    else if (line.kind === 'difference' && state !== null) state = applyPatch(state, line.patch)
  }
  assert.ok(state !== null)
  const number = (Date.parse(state.info.SystemTime ?? '') - NOW) / 1000
  return { number, tasks: Object.keys(state.tasks).length }
}
