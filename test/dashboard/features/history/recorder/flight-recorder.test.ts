import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import {
  appendFileSync,
  chmodSync,
  chownSync,
  existsSync,
  linkSync,
  mkdirSync,
  ReadStream,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import promises, { type FileHandle, open } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { basename, dirname } from 'node:path'
import { Readable } from 'node:stream'
import { type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { gunzipSync, gzipSync } from 'node:zlib'
import { openFlightRecorder } from '../../../../../source/dashboard/features/history/recorder/flight-recorder.ts'
import type { RecordedLine, RecordedState } from '../../../../../source/recording/line.ts'
import { applyPatch } from '../../../../../source/recording/patch.ts'
import { recordState } from '../../../../../source/recording/record-state.ts'
import type { OpenFile } from '../../../../../source/recording/segment-chain.ts'
import { NOT_RECORDED } from '../../../../../source/swarm/masking/masking.ts'
import { apiReading, apiService, apiTask, NOW } from '../../../../helpers/builders/api.ts'
import { largeReading, troubledReading } from '../../../../helpers/builders/readings.ts'
import { folderWith, headerLine, openRecording, textOf } from '../../../../helpers/builders/recording.ts'
import { recordedApp } from '../../../../helpers/dashboard/app.ts'
import { openRecorder } from '../../../../helpers/dashboard/open-recorder.ts'
import { atEnd } from '../../../../helpers/process/at-end.ts'
import { waitFor } from '../../../../helpers/process/wait-for.ts'
import { everySecretReading, everySecretResources, PLANTS, SECRETS } from '../../../../helpers/texts/every-secret.ts'

const MIB = 2 ** 20

async function recordTo(file: string, options: Parameters<typeof openRecorder>[1] = {}) {
  const recorder = await openRecorder(file, options)
  const app = recordedApp((event, before, after) => recorder.observe(event, before, after))
  return { recorder, app }
}

async function getRefusal(file: string): Promise<string> {
  const opened = await openFlightRecorder({ file, sizeBytes: 64 * MIB, tool: '0.1.0' })
  assert.ok(!opened.ok)
  return opened.text.replaceAll(file, basename(file))
}

async function linesOf(file: string): Promise<readonly RecordedLine[]> {
  const opened = await openRecording(file)
  assert.ok(opened.ok, opened.ok ? '' : opened.text)
  assert.deepEqual(opened.notices, [])
  return opened.lines
}

/** The state after each line that changes it. */
function statesOf(lines: readonly RecordedLine[]): readonly RecordedState[] {
  let state: RecordedState | null = null
  return lines.flatMap(line => {
    if (line.kind === 'full') state = line.state
    else if (line.kind === 'difference' && state !== null) state = applyPatch(state, line.patch)
    else return []
    return state === null ? [] : [state]
  })
}

const kindsOf = (lines: readonly RecordedLine[]): readonly string[] => lines.map(({ kind }) => kind)

/** A reading with `count` tasks of the service web, taken at this second. */
const webReading = (count: number, seconds: number) => ({
  info: { SystemTime: new Date(NOW + seconds * 1000).toISOString() },
  services: [apiService({ name: 'web', replicas: count, status: [count, count] })],
  tasks: Array.from({ length: count }, (_, index) => apiTask({ service: 'web', slot: index + 1, node: 'w1' })),
})

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  test(`${name}: records all readings and events in order`, async context => {
    const file = folderWith(context)(name)
    const { recorder, app } = await recordTo(file)
    const readings = [troubledReading, webReading(2, 1), webReading(3, 2)].map(fields => apiReading(fields))
    for (const reading of readings) app.readNext(reading)
    app.pass(1000).fail({ kind: 'refused', address: 'm1:2375' })
    await recorder.whenWritten()
    await recorder.close()
    const lines = await linesOf(file)
    assert.deepEqual(kindsOf(lines).slice(0, 3), ['header', 'full', 'link'])
    const expected = readings.map(reading => JSON.parse(JSON.stringify(recordState(reading))))
    const states = statesOf(
      lines.filter(line => line.kind === 'full' || (line.kind === 'difference' && line.reading !== null)),
    )
    assert.deepEqual(
      states.map(({ specs: _, ...state }) => state),
      expected.map(({ specs: _, ...state }) => state),
    )
    const entries = lines.flatMap(line => (line.kind === 'told' ? line.entries : []))
    assert.deepEqual(
      entries.map(({ kind }) => kind),
      [...app.state.swarm.journal.flatMap(({ kind, repeated }) => Array<string>(repeated?.times ?? 1).fill(kind))],
    )
    assert.deepEqual(lines.at(-1)?.kind, 'link')
    assert.equal(existsSync(`${file}.lock`), false)
  })

  test(`${name}: only the owner can read the file, whatever the umask is`, async context => {
    const path = folderWith(context, { old: '' })
    const before = process.umask(0)
    atEnd(context, () => process.umask(before))
    for (const file of [path(name), path('old')]) {
      const { recorder, app } = await recordTo(file)
      app.readNext(troubledReading)
      await recorder.close()
      assert.equal(statSync(file).mode & 0o777, 0o600)
    }
  })

  test(`${name}: stays within the size limit, and each segment can be read alone`, async context => {
    const path = folderWith(context)
    const sizeBytes = name.endsWith('.gz') ? 25_000 : 100_000
    const { recorder, app } = await recordTo(path(name), { sizeBytes })
    for (let second = 0; second < 360; second += 1) {
      app.readNext(webReading(10 + (second % 7), second))
      await recorder.whenWritten()
      if (second % 50 !== 0) continue
      const total = sizesOf(path(name)).reduce((sum, size) => sum + size, 0)
      assert.ok(total <= sizeBytes, `${total} bytes after ${second} readings`)
    }
    await recorder.close()
    const names = readdirSync(dirname(path(name))).toSorted()
    assert.ok(names.length >= 4 && names.includes(`${name}.1`), names.join(' '))
    for (const segment of names) {
      assert.ok(statSync(path(segment)).size <= sizeBytes / 7)
      const lines = await linesOf(path(segment))
      assert.deepEqual(kindsOf(lines).slice(0, 2), ['header', 'full'])
    }
    const lines = await linesOf(path(name))
    const headers = lines.filter(line => line.kind === 'header')
    assert.equal(new Set(headers.map(({ begunAt }) => begunAt)).size, 1)
    const last = statesOf(lines).at(-1)
    assert.deepEqual(last?.info.SystemTime, new Date(NOW + 359_000).toISOString())
    assert.equal(Object.keys(last?.tasks ?? {}).length, 10 + (359 % 7))
  })

  test(`${name}: the next run continues the file`, async context => {
    const file = folderWith(context)(name)
    for (const count of [2, 3]) {
      const { recorder, app } = await recordTo(file)
      app.readNext(webReading(count, count)).readNext(webReading(count, count + 1))
      await recorder.close()
    }
    const lines = await linesOf(file)
    assert.deepEqual(
      kindsOf(lines).filter(kind => kind === 'header' || kind === 'full' || kind === 'difference'),
      ['header', 'full', 'difference', 'header', 'full', 'difference'],
    )
    assert.deepEqual(
      statesOf(lines).map(({ tasks }) => Object.keys(tasks).length),
      [2, 2, 3, 3],
    )
    assert.equal(existsSync(`${file}.1`), false)
  })

  test(`${name}: the next run continues the file after a run that was killed while writing`, async context => {
    const file = folderWith(context)(name)
    const first = await recordTo(file)
    first.app.readNext(webReading(2, 1)).readNext(webReading(4, 2))
    await first.recorder.close()
    truncateSync(file, statSync(file).size - 9)
    const second = await recordTo(file)
    second.app.readNext(webReading(3, 3))
    await second.recorder.close()
    const opened = await openRecording(file)
    assert.ok(opened.ok)
    assert.equal(Object.keys(statesOf(opened.lines).at(-1)?.tasks ?? {}).length, 3)
    assert.ok(opened.lines.filter(({ kind }) => kind === 'full').length === 2)
    const again = await recordTo(file)
    await again.recorder.close()
  })

  test(`${name}: the next run continues the file after a power failure that left zeros at its end`, async context => {
    const file = folderWith(context)(name)
    const counts = [2, 3]
    for (const count of counts) {
      const { recorder, app } = await recordTo(file)
      app.readNext(webReading(count, count))
      await recorder.close()
      appendFileSync(file, Buffer.alloc(4096))
    }
    const opened = await openRecording(file)
    assert.deepEqual(opened.ok && statesOf(opened.lines).map(({ tasks }) => Object.keys(tasks).length), counts)
  })

  test(`${name}: contains no secrets`, async context => {
    const file = folderWith(context)(name)
    const { recorder, app } = await recordTo(file)
    app.readNext(everySecretReading).pass(1).fetched(everySecretResources)
    const [failing] = everySecretReading.tasks
    app.readNext({ ...everySecretReading, tasks: [], services: [] })
    app.readNext({ ...everySecretReading, tasks: failing === undefined ? [] : [failing, { ...failing, ID: 'again' }] })
    app.happen({
      kind: 'operation-failed',
      requestId: 1,
      operation: { kind: 'force-update', serviceId: 'x', name: 'x' },
      problem: { kind: 'http', status: 500, message: SECRETS.unheardOf },
    })
    app.press('2', 'down').pass(100)
    const secretLabel = 'sTypedLabel1'
    app
      .press(':')
      .type(`label api-token=${secretLabel} pwd=${secretLabel} plain=https://me:${secretLabel}@example.com`)
      .press('enter')
    app.consider().press('y').pass(1000)
    const requestId = app.state.swarm.operations.running[0]?.id ?? 0
    const operation = app.state.swarm.operations.running[0]?.operation
    assert.ok(operation?.kind === 'label-node' || operation?.kind === 'label-service', 'a label is being set')
    app.happen({
      kind: 'operation-answered',
      requestId,
      operation,
      outcome: { kind: 'refused', detail: { kind: 'refused', text: `no: https://me:${secretLabel}@example.com` } },
    })
    for (const stderr of Object.values(PLANTS))
      app.pass(1000).fail({ kind: 'ssh', target: 'm1', stderr, exitCode: 255 })
    app.pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: `https://me:${SECRETS.taskError}@m1 is gone` })
    await recorder.close()
    const raw = readFileSync(file)
    const text = (name.endsWith('.gz') ? gunzipSync(raw) : raw).toString('utf8')
    for (const [where, secret] of Object.entries({ ...SECRETS, secretLabel })) {
      assert.ok(!text.includes(secret) && !raw.includes(secret), `${where}: ${secret}`)
    }
    assert.deepEqual(text.match(/sPlant\w+/g), null)
    assert.ok(text.includes('"label-') && text.includes('api-token') && text.includes(NOT_RECORDED))
    assert.ok(text.includes('"no-answer"') && text.includes('"networks":{"is"') && text.includes('"swarm":{"is"'))
  })
}

/** One run of swarmtop. Returns the size of the recording afterwards, and how much the run has deleted. */
async function recordReadings(file: string, count: number, options: Parameters<typeof openRecorder>[1]) {
  const { recorder, app } = await recordTo(file, options)
  for (let second = 0; second < count; second += 1) {
    app.readNext(webReading(10 + (second % 7), second))
    await recorder.whenWritten()
  }
  await recorder.close()
  return { bytes: sizesOf(file).reduce((sum, size) => sum + size, 0), deletedBytes: recorder.deletedBytes }
}

test('the default limit deletes nothing of a larger recording, and a given limit reports what it deletes', async context => {
  const file = folderWith(context)('night.jsonl')
  const large = await recordReadings(file, 300, { sizeBytes: 2_000_000 })
  assert.ok(large.bytes > 200_000, `${large.bytes} bytes`)
  const continued = await recordReadings(file, 2, { sizeBytes: 100_000, canRaiseSize: true })
  assert.deepEqual([continued.bytes > large.bytes, continued.deletedBytes], [true, 0])
  const shortened = await recordReadings(file, 2, { sizeBytes: 100_000 })
  assert.deepEqual([shortened.bytes <= 100_000, shortened.deletedBytes >= large.bytes], [true, true])
})

test('restarts do not raise the default limit', async context => {
  const file = folderWith(context)('night.jsonl')
  for (let run = 0; run < 4; run += 1) {
    const { bytes, deletedBytes } = await recordReadings(file, 150, { sizeBytes: 100_000, canRaiseSize: true })
    assert.ok(bytes <= 100_000 && deletedBytes > 0, `${bytes} bytes after run ${run}`)
  }
})

test('a restart does not raise the default limit if the newest segment has just become full', async context => {
  const file = folderWith(context)('night.jsonl')
  const options = { sizeBytes: 100_000, canRaiseSize: true }
  await recordReadings(file, 150, options)
  for (let run = 0; run < 12; run += 1) {
    const { bytes } = await recordReadings(file, 2, options)
    assert.ok(bytes <= 100_000, `${bytes} bytes after run ${run}`)
  }
})

function sizesOf(file: string): readonly number[] {
  const folder = dirname(file)
  return readdirSync(folder)
    .filter(name => name.startsWith(basename(file)) && !name.endsWith('.lock'))
    .map(name => statSync(`${folder}/${name}`).size)
}

test('every line can be read again, even if the engine sends odd values', async context => {
  const file = folderWith(context)('night.jsonl')
  const { recorder, app } = await recordTo(file)
  const longError = 'token=a '.repeat(8000)
  app.readNext(webReading(1, 1))
  app.readNext({
    ...webReading(1, 2),
    tasks: [apiTask({ service: 'web', slot: 1, state: 'failed', exitCode: 1.5, error: longError })],
  })
  app.pass(1000).fail({ kind: 'http', status: 500, message: 'no '.repeat(100_000) })
  await recorder.close()
  const entries = (await linesOf(file)).flatMap(line => (line.kind === 'told' ? line.entries : []))
  assert.ok(entries.some(entry => entry.kind === 'happening' && entry.happening.kind === 'task-ended'))
  assert.ok(entries.some(entry => entry.kind === 'no-answer'))
})

test('another swarm starts another run', async context => {
  const file = folderWith(context)('night.jsonl')
  const { recorder, app } = await recordTo(file)
  app.readNext(webReading(2, 1))
  const other = { ...webReading(5, 2), info: { Swarm: { Cluster: { ID: 'other' } } } }
  app.readNext(other)
  await recorder.whenWritten()
  await recorder.close()
  const lines = await linesOf(file)
  const headers = lines.filter(line => line.kind === 'header')
  assert.deepEqual(
    headers.map(({ clusterId }) => clusterId),
    [headers[0]?.clusterId, 'other'],
  )
})

test('recording continues while the user looks back', async context => {
  const file = folderWith(context)('night.jsonl')
  const { recorder, app } = await recordTo(file)
  app.readNext(webReading(2, 1)).press(',')
  assert.notEqual(app.state.past, null)
  app.readNext(webReading(3, 2))
  await recorder.whenWritten()
  await recorder.close()
  const lines = await linesOf(file)
  assert.deepEqual(
    statesOf(lines).map(({ tasks }) => Object.keys(tasks).length),
    [2, 3],
  )
  const entries = lines.flatMap(line => (line.kind === 'told' ? line.entries : []))
  assert.ok(entries.some(entry => entry.kind === 'happening' && entry.happening.kind === 'service-scaled'))
})

test('a file that is not a recording is refused and not changed', async context => {
  const path = folderWith(context, {
    diary: 'Dear diary,\nnothing happened.\n',
    'torn diary': '{"kind":"entry"',
    'torn later': JSON.stringify(headerLine({ format: 9, tool: '9.9.9' })),
    'broken pack': new Uint8Array([0x1f, 0x8b, 1, 2, 3]),
    later: textOf([headerLine({ format: 9, tool: '9.9.9' })]),
    scrubbed: textOf([headerLine({ isScrubbed: true })]),
    'night.jsonl': textOf([headerLine()]),
    'night.jsonl.2': 'Dear diary,\n',
  })
  mkdirSync(path('folder'))
  symlinkSync(path('diary'), path('link'))
  symlinkSync(path('nowhere'), path('dangling'))
  const before = readFileSync(path('diary'), 'utf8')
  const notRecording = 'is not a recording and was not changed: record to another file'
  assert.equal(await getRefusal(path('diary')), `diary ${notRecording}`)
  assert.equal(await getRefusal(path('torn diary')), `torn diary ${notRecording}`)
  assert.match(await getRefusal(path('torn later')), /was recorded by a newer swarmtop/)
  assert.equal(await getRefusal(path('broken pack')), `broken pack ${notRecording}`)
  assert.equal(await getRefusal(path('later')), 'later was recorded by a newer swarmtop, 9.9.9: record to another file')
  assert.equal(await getRefusal(path('scrubbed')), 'scrubbed is an anonymised copy: record to another file')
  assert.equal(await getRefusal(path('folder')), 'folder is not a regular file: record to another file')
  assert.equal(await getRefusal(path('link')), 'link is a symbolic link: use the path of its target')
  assert.equal(await getRefusal(path('dangling')), 'dangling is a symbolic link: use the path of its target')
  assert.equal(await getRefusal(path('night.jsonl')), `night.jsonl.2 ${notRecording}`)
  assert.equal(await getRefusal(path('diary/below')), "Can't record to below: part of the path is not a folder")
  assert.equal(await getRefusal(path('missing/below')), "Can't record to below: no such folder")
  assert.equal(readFileSync(path('diary'), 'utf8'), before)
  const left = readdirSync(dirname(path('diary')))
  assert.deepEqual(
    left.filter(name => name.endsWith('.lock')),
    [],
  )
})

test('a recording starts again if a killed run has not finished the first line', async context => {
  const path = folderWith(context)
  const header = JSON.stringify(headerLine())
  const packed = gzipSync(textOf([headerLine()]))
  const torn = [1, 12, 40, header.length].map(length => ({ name: 'night.jsonl', left: header.slice(0, length) }))
  const cut = [1, 2, 9, 12, 30, 60].map(length => ({ name: 'night.jsonl.gz', left: packed.subarray(0, length) }))
  for (const { name, left } of [...torn, ...cut, { name: 'night.jsonl.gz', left: gzipSync('') }]) {
    writeFileSync(path(name), left)
    const { recorder, app } = await recordTo(path(name))
    app.readNext(webReading(2, 1))
    await recorder.close()
    assert.deepEqual(kindsOf(await linesOf(path(name))).slice(0, 2), ['header', 'full'])
    assert.equal(existsSync(path(`${name}.1`)), false)
  }
})

test('continuing a recording reads only a small part of it', async context => {
  const large = gzipSync(textOf([headerLine(), { noise: randomBytes(4 * MIB).toString('base64') }]))
  const path = folderWith(context, { 'a.gz': large, 'a.gz.1': large, 'a.gz.2': large })
  let read = 0
  const reading = context.mock.method(ReadStream.prototype, 'push', function (this: ReadStream, chunk: Buffer | null) {
    read += chunk?.length ?? 0
    return Readable.prototype.push.call(this, chunk)
  })
  const { recorder, app } = await recordTo(path('a.gz'))
  reading.mock.restore()
  assert.ok(read > 0 && read <= 3 * 512 * 1024, `${read} bytes of ${3 * large.length}`)
  app.readNext(webReading(2, 1))
  await recorder.close()
  assert.deepEqual(readdirSync(dirname(path('x'))).toSorted(), ['a.gz', 'a.gz.1', 'a.gz.2', 'a.gz.3'])
})

test('continuing a recording makes its segments unreadable for other users', async context => {
  const text = textOf([headerLine()])
  const path = folderWith(context, { a: text, 'a.1': text, 'a.3': gzipSync(text), 'b.gz': text })
  for (const name of ['a', 'a.1', 'a.3', 'b.gz']) chmodSync(path(name), 0o644)
  for (const name of ['a', 'b.gz']) {
    const { recorder, app } = await recordTo(path(name))
    app.readNext(webReading(2, 1))
    await recorder.close()
  }
  const modes = readdirSync(dirname(path('x'))).map(name => [name, statSync(path(name)).mode & 0o777])
  const names = ['a', 'a.1', 'a.2', 'b.gz', 'b.gz.1']
  assert.deepEqual(
    modes.toSorted(),
    names.map(name => [name, 0o600]),
  )
})

test('a file that replaces the recording while it is being opened is not changed', async context => {
  const path = folderWith(context, { diary: 'Dear diary,\n' })
  chmodSync(path('diary'), 0o644)
  const changes: Readonly<Record<string, (name: string) => void>> = {
    'it is a symbolic link': name => symlinkSync(path('diary'), name),
    'another file has just replaced it': name => linkSync(path('diary'), name),
  }
  for (const [why, put] of Object.entries(changes)) {
    const file = path('night.jsonl')
    writeFileSync(file, textOf([headerLine()]))
    const openFile: OpenFile = async (name, flags, mode) => {
      if (name === file) {
        rmSync(file)
        put(file)
      }
      return open(name, flags, mode)
    }
    const opened = await openFlightRecorder({ file, sizeBytes: MIB, tool: '0.1.0', openFile })
    assert.deepEqual(opened, { ok: false, text: `Can't record to ${file}: ${why}`, cause: why })
    assert.equal(readFileSync(path('diary'), 'utf8'), 'Dear diary,\n')
    assert.equal(statSync(path('diary')).mode & 0o777, 0o644)
    rmSync(file)
  }
})

test('two runs cannot record to the same file', async context => {
  const path = folderWith(context)
  const first = await recordTo(path('night.jsonl'))
  assert.equal(
    await getRefusal(path('night.jsonl')),
    `night.jsonl is in use by another swarmtop, process ${process.pid}: record to another file`,
  )
  await first.recorder.close()
  const second = await recordTo(path('night.jsonl'))
  await second.recorder.close()
  assert.deepEqual(readdirSync(dirname(path('x'))), [])
})

test('the lock of a killed run is taken over', async context => {
  const path = folderWith(context)
  const child = spawn(process.execPath, ['-e', ''])
  await once(child, 'exit')
  const old = { ...(await ownLock(path('own'))), pid: child.pid, started: '1' }
  const locks = {
    dead: JSON.stringify(old),
    'process ID reused': JSON.stringify({ ...old, pid: process.pid }),
    'incomplete and old': '{"pid"',
    'of another machine, not renewed': JSON.stringify({ ...old, host: 'elsewhere' }),
    'of another container, not renewed': JSON.stringify({ ...old, namespace: 'pid:[1]' }),
  }
  for (const [name, lock] of Object.entries(locks)) {
    writeFileSync(path(`${name}.lock`), lock)
    if (!name.startsWith('dead')) await setTime(path(`${name}.lock`), Date.now() - 120_000)
    const { recorder } = await recordTo(path(name))
    await recorder.close()
  }
})

test('the lock of a process on another machine or in another container is respected while it is renewed', async context => {
  const path = folderWith(context)
  const own = await ownLock(path('own'))
  const locks = {
    'another machine': { ...own, started: '1', host: 'elsewhere' },
    'another container': { ...own, started: '1', namespace: 'pid:[1]' },
  }
  for (const [name, lock] of Object.entries(locks)) {
    writeFileSync(path(`${name}.lock`), JSON.stringify(lock))
    assert.match(
      await getRefusal(path(name)),
      RegExp(`by a swarmtop on ${lock.host}, process \\d+: record to another file$`),
    )
  }
})

/** The lock that this process writes. */
async function ownLock(file: string): Promise<{ readonly host: string }> {
  const { recorder } = await recordTo(file)
  const lock = readFileSync(`${file}.lock`, 'utf8')
  await recorder.close()
  return JSON.parse(lock)
}

async function setTime(file: string, time: number): Promise<void> {
  const handle = await open(file, 'r+')
  await handle.utimes(time / 1000, time / 1000)
  await handle.close()
}

test('a lock without a start time is taken over if it is not renewed', async context => {
  const path = folderWith(context)
  const lock = JSON.stringify({ ...(await ownLock(path('own'))), started: '' })
  writeFileSync(path('night.jsonl.lock'), lock)
  assert.match(await getRefusal(path('night.jsonl')), /by another swarmtop, process/)
  await setTime(path('night.jsonl.lock'), Date.now() - 120_000)
  const { recorder } = await recordTo(path('night.jsonl'))
  await recorder.close()
})

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  test(`${name}: a run that lost its lock stops recording and reports it`, async context => {
    context.mock.timers.enable({ apis: ['setInterval'] })
    const path = folderWith(context)
    const { recorder, app } = await recordTo(path(name))
    app.readNext(webReading(2, 1))
    await recorder.whenWritten()
    const other = JSON.stringify({ pid: 1, host: 'elsewhere', started: '1' })
    writeFileSync(path(`${name}.lock`), other)
    const before = readFileSync(path(name))
    context.mock.timers.tick(15_000)
    const text = `Stopped recording to ${path(name)}: another swarmtop is recording to it`
    assert.equal((await recorder.whenStopped).text, text)
    app.readNext(webReading(3, 2))
    await recorder.close()
    assert.deepEqual(readFileSync(path(name)), before)
    assert.equal(readFileSync(path(`${name}.lock`), 'utf8'), other)
  })

  test(`${name}: a run that was suspended checks its lock before it writes`, async context => {
    context.mock.timers.enable({ apis: ['setInterval', 'Date'], now: NOW })
    const path = folderWith(context)
    const { recorder, app } = await recordTo(path(name))
    app.readNext(webReading(2, 1))
    await recorder.whenWritten()
    writeFileSync(path(`${name}.lock`), JSON.stringify({ pid: 1, host: 'elsewhere', started: '1' }))
    const before = readFileSync(path(name))
    context.mock.timers.setTime(NOW + 600_000)
    app.readNext(webReading(3, 2))
    await recorder.close()
    assert.match((await recorder.whenStopped).text, /another swarmtop is recording to it$/)
    assert.deepEqual(readFileSync(path(name)), before)
  })
}

test('recording stops with a message when the file is deleted', async context => {
  const file = folderWith(context)('night.jsonl')
  const { recorder, app } = await recordTo(file)
  app.readNext()
  await recorder.whenWritten()
  rmSync(file)
  app.readNext()
  assert.equal((await recorder.whenStopped).text, `Stopped recording to ${file}: the file was deleted`)
})

test('a full disk leaves no lock behind', async context => {
  const path = folderWith(context)
  const file = path('night.jsonl')
  const opened = await openFlightRecorder({
    file,
    sizeBytes: MIB,
    tool: '0.1.0',
    openFile: openOnFullDisk(9, 'ENOSPC'),
  })
  assert.deepEqual(opened, { ok: false, text: `Can't record to ${file}: the disk is full`, cause: 'the disk is full' })
  assert.deepEqual(readdirSync(dirname(file)), [])
  const { recorder } = await recordTo(file)
  await recorder.close()
})

test('nothing is recorded or left behind on a file system without permissions', async context => {
  const path = folderWith(context)
  const opened: FileHandle[] = []
  const openFile: OpenFile = async (name, flags, mode) => {
    const handle = await open(name, flags, mode)
    opened.push(handle)
    handle.chmod = () => Promise.reject(Object.assign(new Error('EPERM'), { code: 'EPERM' }))
    return handle
  }
  const { ok } = await openFlightRecorder({ file: path('a.jsonl'), sizeBytes: MIB, tool: '0.1.0', openFile })
  assert.equal(ok, false)
  assert.deepEqual(readdirSync(dirname(path('x'))), [])
  assert.deepEqual(new Set(opened.map(({ fd }) => fd)), new Set([-1]))
})

test('locking works on a file system without hard links', async context => {
  const path = folderWith(context)
  const linking = failLinks(context, 'EPERM')
  const first = await recordTo(path('night.jsonl'))
  assert.deepEqual(readdirSync(dirname(path('x'))).toSorted(), ['night.jsonl', 'night.jsonl.lock'])
  assert.match(await getRefusal(path('night.jsonl')), /by another swarmtop, process/)
  await first.recorder.close()
  assert.equal(linking.mock.callCount() > 1, true)
})

test('no lock is created if linking fails for another reason, because it could be incomplete', async context => {
  const file = folderWith(context)('night.jsonl')
  failLinks(context, 'EIO')
  const opened = await openFlightRecorder({ file, sizeBytes: MIB, tool: '0.1.0' })
  assert.equal(opened.ok, false)
  assert.deepEqual(readdirSync(dirname(file)), [])
})

function failLinks(context: TestContext, code: string) {
  const linking = context.mock.method(promises, 'link', async () => {
    throw Object.assign(new Error(code), { code, syscall: 'link' })
  })
  syncBuiltinESMExports()
  atEnd(context, () => {
    linking.mock.restore()
    syncBuiltinESMExports()
  })
  return linking
}

/** Opens files on a disk with `room` free bytes. The write that fills the disk is cut short, and the next one fails. */
function openOnFullDisk(room: number, code: string): OpenFile {
  let left = room
  return async (name, flags, mode) => {
    const handle = await open(name, flags, mode)
    return new Proxy(handle, {
      get: (target, property) => {
        const value = Reflect.get(target, property)
        if (property === 'writeFile') {
          return async (text: string) => {
            await target.write(text.slice(0, left))
            if (text.length > left) throw Object.assign(new Error(code), { code, syscall: 'write' })
          }
        }
        if (property !== 'write') return typeof value === 'function' ? value.bind(target) : value
        return async (bytes: Buffer, offset: number, length: number, position: number) => {
          if (left === 0) throw Object.assign(new Error(code), { code, syscall: 'write' })
          const written = Math.min(left, length)
          left -= written
          return target.write(bytes, offset, written, position)
        }
      },
    }) as FileHandle
  }
}

test('closing gives up at its limit if the disk hangs', async context => {
  const file = folderWith(context)('night.jsonl')
  const disk = Promise.withResolvers<void>()
  const openFile: OpenFile = async (name, flags, mode) =>
    Object.assign(await open(name, flags, mode), { datasync: () => disk.promise })
  const { recorder, app } = await recordTo(file, { openFile })
  app.readNext(webReading(2, 1))
  await recorder.close(1)
  assert.equal(existsSync(`${file}.lock`), true)
  disk.resolve()
  await waitFor('the lock to be released', () => !existsSync(`${file}.lock`))
})

test('the file is synced to disk every five seconds, and readings do not wait for it', async context => {
  context.mock.timers.enable({ apis: ['setTimeout'] })
  const disk = Promise.withResolvers<void>()
  let synced = 0
  const openFile: OpenFile = async (name, flags, mode) =>
    Object.assign(await open(name, flags, mode), {
      datasync: () => {
        synced += 1
        return disk.promise
      },
    })
  const { recorder, app } = await recordTo(folderWith(context)('night.jsonl'), { openFile })
  const after: number[] = []
  for (const second of [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]) {
    app.readNext(webReading(second, second))
    await recorder.whenWritten()
    context.mock.timers.tick(1000)
    after.push(synced)
  }
  assert.deepEqual(after, [0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1])
  disk.resolve()
  await setImmediate()
  // Lines written during the sync are synced five seconds later, even if no more lines follow.
  context.mock.timers.tick(5000)
  assert.equal(synced, 2)
  await recorder.close()
})

for (const [code, why] of [
  ['ENOSPC', 'the disk is full'],
  ['EIO', 'disk error'],
  ['EFBIG', 'the file has reached its largest size'],
] as const) {
  for (const name of ['night.jsonl', 'night.jsonl.gz']) {
    test(`${name}: ${code} is reported once, and everything written before can be read`, async context => {
      const file = folderWith(context)(name)
      const { recorder, app } = await recordTo(file, {
        openFile: openOnFullDisk(name.endsWith('.gz') ? 3_000 : 12_000, code),
      })
      const stopped: string[] = []
      void recorder.whenStopped.then(({ text }) => {
        stopped.push(text)
        assert.equal(app.happen({ kind: 'recording-stopped', recorder: 'record', text }).notice, text)
      })
      for (let second = 0; second < 200; second += 1) {
        app.readNext(webReading(3 + (second % 5), second))
        await recorder.whenWritten()
      }
      await recorder.close()
      for (let second = 200; second < 210; second += 1) app.readNext(webReading(3, second))
      await recorder.whenWritten()
      await recorder.close()
      const text = `Stopped recording to ${file}: ${why}`
      assert.deepEqual(stopped, [text])
      assert.equal(app.state.settings.recording?.stopReason, text)
      const opened = await openRecording(file)
      assert.ok(opened.ok)
      assert.ok(statesOf(opened.lines).length > 1)
      assert.equal(existsSync(`${file}.lock`), false)
    })
  }
}

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  test(`${name}: a size limit that is too small for the swarm is reported before anything is written`, async context => {
    const file = folderWith(context)(name)
    const { recorder, app } = await recordTo(file, { sizeBytes: name.endsWith('.gz') ? 5_000 : 50_000 })
    let hasBegun = false
    void recorder.whenFirstWritten.then(() => {
      hasBegun = true
    })
    app.readNext(largeReading)
    const text = (await recorder.whenStopped).text.replace(/takes \d[\d.]* [KM]iB/, 'takes …')
    assert.equal(
      text,
      `Recording needs --record-size 1: one state of this swarm takes …, and two must fit. Not recording to ${file}`,
    )
    await recorder.close()
    assert.deepEqual([hasBegun, readdirSync(dirname(file))], [false, []])
  })

  test(`${name}: if the swarm becomes too large for the size limit, the earlier lines stay`, async context => {
    const file = folderWith(context)(name)
    const sizeBytes = name.endsWith('.gz') ? 5_000 : 50_000
    const { recorder, app } = await recordTo(file, { sizeBytes })
    app.readNext(troubledReading)
    await recorder.whenFirstWritten
    app.readNext(largeReading)
    assert.match((await recorder.whenStopped).text, /^Recording needs --record-size 1: .* Stopped recording to /)
    await recorder.close()
    assert.ok(sizesOf(file).reduce((sum, size) => sum + size, 0) <= sizeBytes)
    assert.ok(statesOf(await linesOf(file)).length === 1)
  })
}

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  test(`${name}: the first failed write ends the recording, and everything before it can be read`, async context => {
    const file = folderWith(context)(name)
    const { recorder, app } = await recordTo(file, { openFile: openWithFailingWrite(5) })
    let written = 0
    for (let isStopped = false; !isStopped;) {
      app.readNext(webReading(3, written))
      await recorder.whenWritten()
      isStopped = await Promise.race([recorder.whenStopped.then(() => true), setImmediate(false)])
      if (!isStopped) written += 1
    }
    await recorder.close()
    const opened = await openRecording(file)
    assert.ok(opened.ok, opened.ok ? '' : opened.text)
    const isReading = (line: RecordedLine) => 'reading' in line && line.reading !== null
    assert.equal(opened.lines.filter(isReading).length, written)
    assert.ok(written > 2)
  })
}

/** Opens files whose write with this number fails. */
function openWithFailingWrite(number: number): OpenFile {
  let writes = 0
  return async (name, flags, mode) => {
    const handle = await open(name, flags, mode)
    const write = handle.write.bind(handle) as (...values: unknown[]) => Promise<unknown>
    return Object.assign(handle, {
      write: async (...values: unknown[]) => {
        writes += 1
        if (writes === number) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' })
        return write(...values)
      },
    }) as FileHandle
  }
}

test('a run without any reading leaves no new file behind', async context => {
  const path = folderWith(context, { empty: '' })
  for (const name of ['night.jsonl', 'empty']) {
    const { recorder } = await recordTo(path(name))
    await recorder.close()
  }
  assert.deepEqual(readdirSync(dirname(path('x'))), ['empty'])
})

const asRoot = process.getuid?.() === 0 ? {} : { skip: 'only root can make a file of another user' }
const OTHER_USER = 65534

for (const foreignFile of ['night.jsonl', 'night.jsonl.1', 'night.jsonl.3', 'night.jsonl.lock']) {
  test(`${foreignFile} of another user is refused, and no file is changed`, asRoot, async context => {
    const names = ['night.jsonl', 'night.jsonl.1', 'night.jsonl.3', 'night.jsonl.lock']
    const path = folderWith(context, Object.fromEntries(names.map(name => [name, textOf([headerLine()])])))
    if (foreignFile !== 'night.jsonl.lock') rmSync(path('night.jsonl.lock'))
    for (const name of readdirSync(path('.'))) chmodSync(path(name), 0o644)
    chownSync(path(foreignFile), OTHER_USER, OTHER_USER)
    const readFileStats = () =>
      readdirSync(path('.')).map(name => {
        const { ino, mode, uid, mtimeMs, ctimeMs } = statSync(path(name))
        return { name, ino, mode, uid, mtimeMs, ctimeMs }
      })
    const before = readFileStats()
    const reason = foreignFile.endsWith('.lock') ? 'may be recording' : 'could read the recording'
    assert.equal(
      await getRefusal(path('night.jsonl')),
      `${foreignFile} belongs to another user (ID ${OTHER_USER}), who ${reason}: record to another file`,
    )
    assert.deepEqual(readFileStats(), before)
  })
}

test('root can record to a new file in the folder of another user', asRoot, async context => {
  const path = folderWith(context)
  chownSync(path('.'), OTHER_USER, OTHER_USER)
  for (const count of [1, 2]) {
    const { recorder, app } = await recordTo(path('night.jsonl'))
    app.readNext(webReading(count, count))
    await recorder.close()
  }
  const { uid, mode } = statSync(path('night.jsonl'))
  assert.deepEqual([uid, mode & 0o777], [0, 0o600])
})

test('a copy next to a recording is not changed', async context => {
  const path = folderWith(context, {
    'night.jsonl': textOf([headerLine()]),
    'night.jsonl.1127': textOf([headerLine()]),
  })
  const { recorder, app } = await recordTo(path('night.jsonl'), { sizeBytes: 40_000 })
  for (let second = 0; second < 60; second += 1) {
    app.readNext(webReading(10 + (second % 7), second))
    await recorder.whenWritten()
  }
  await recorder.close()
  assert.ok(existsSync(path('night.jsonl.1')))
  assert.equal(readFileSync(path('night.jsonl.1127'), 'utf8'), textOf([headerLine()]))
})

test('a recording is refused if a new segment would overwrite another file', async context => {
  const copy = textOf([headerLine()])
  const path = folderWith(context, { 'night.jsonl': copy, 'night.jsonl.3': copy })
  assert.equal(
    await getRefusal(path('night.jsonl')),
    'night.jsonl.3 would be overwritten: move it, or record to another file',
  )
  const opened = await openRecording(path('night.jsonl'))
  assert.deepEqual(opened.ok && opened.notices, [
    `Skipped ${path('night.jsonl.3')}: parts between it and the others are missing`,
  ])
})

test('the next run closes a gap between segments that a killed run left', async context => {
  const segment = textOf([
    headerLine(),
    { kind: 'full', at: NOW, state: recordState(apiReading(webReading(1, 0))), reading: FACTS },
  ])
  const path = folderWith(context, { 'night.jsonl.1': segment, 'night.jsonl.3': segment })
  const { recorder, app } = await recordTo(path('night.jsonl'))
  app.readNext(webReading(2, 1))
  await recorder.close()
  assert.deepEqual(readdirSync(dirname(path('x'))).toSorted(), ['night.jsonl', 'night.jsonl.1', 'night.jsonl.2'])
  assert.equal((await linesOf(path('night.jsonl'))).filter(({ kind }) => kind === 'header').length, 3)
})

test('the number of segments stays within its limit after killed runs', async context => {
  const segment = textOf([
    headerLine(),
    { kind: 'full', at: NOW, state: recordState(apiReading(webReading(1, 0))), reading: FACTS },
  ])
  const ages = Array.from({ length: 99 }, (_, index) => `night.jsonl.gz.${index + 1}`)
  const path = folderWith(context, Object.fromEntries(['night.jsonl.gz', ...ages].map(name => [name, segment])))
  const { recorder, app } = await recordTo(path('night.jsonl.gz'))
  app.readNext(webReading(2, 1))
  await recorder.close()
  assert.deepEqual(readdirSync(dirname(path('x'))).toSorted(), ['night.jsonl.gz', ...ages].toSorted())
})

const FACTS = { roundTripMs: 1, host: 'm1', pace: 1, running: 0, desired: 0, short: 0 }

test('while recording, the resources of all screens are read about once a minute', async context => {
  const { recorder, app } = await recordTo(folderWith(context)('night.jsonl'))
  const fetched: string[] = []
  for (let second = 0; second < 130; second += 1) {
    app.readNext(everySecretReading).fetched(everySecretResources)
    fetched.push(...app.effects.flatMap(effect => (effect.kind === 'fetch' ? [effect.ref.kind] : [])))
    app.effects = []
    assert.equal(app.state.swarm.resources.swarm?.value ?? null, null, 'join tokens are not kept')
  }
  assert.deepEqual(Map.groupBy(fetched, kind => kind).size, 5)
  assert.equal(fetched.length, 15)
  app.press(':').type('swarm').press('enter').pass(1)
  assert.deepEqual(
    app.effects.flatMap(effect => (effect.kind === 'fetch' ? [effect.ref.kind] : [])),
    ['swarm'],
  )
  app.fetched(everySecretResources)
  assert.deepEqual(app.state.swarm.resources.swarm?.value, everySecretResources.swarm)
  await recorder.close()
})

test('a compressed recording continues an uncompressed one', async context => {
  const path = folderWith(context)
  const { recorder, app } = await recordTo(path('a'))
  app.readNext(webReading(2, 1))
  await recorder.close()
  writeFileSync(path('b.gz'), readFileSync(path('a')))
  const other = await recordTo(path('b.gz'))
  other.app.readNext(webReading(3, 2))
  await other.recorder.close()
  assert.equal(existsSync(path('b.gz.1')), true)
  assert.deepEqual(
    statesOf(await linesOf(path('b.gz'))).map(({ tasks }) => Object.keys(tasks).length),
    [2, 3],
  )
})
