import assert from 'node:assert/strict'
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, truncateSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { describe, type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { keepRecording } from '../../../../source/cli/commands/watch/keep-recording.ts'
import { openFlightRecorder } from '../../../../source/dashboard/features/history/recorder/flight-recorder.ts'
import { HEADLESS_LOGIC } from '../../../../source/dashboard/headless.ts'
import { lockRecording } from '../../../../source/recording/recording-lock.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { folderWith, openRecording } from '../../../helpers/builders/recording.ts'
import { recordedApp } from '../../../helpers/dashboard/app.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'
import { atEnd } from '../../../helpers/process/at-end.ts'
import { waitFor } from '../../../helpers/process/wait-for.ts'

/** The recorder of `watch`, on a disk whose writes fail while `disk.isFull`. */
function start(context: TestContext, file: string, { whenMounted = Promise.resolve(), isFull = false } = {}) {
  const [clock, printed, disk] = [new HeldClock(), [], { isFull }]
  const openFile = async (...given) => {
    const handle = await open(...given)
    for (const name of ['write', 'writeFile']) {
      const write = handle[name].bind(handle)
      handle[name] = (...data) => (disk.isFull ? Promise.reject({ code: 'ENOSPC' }) : write(...data))
    }
    return handle
  }
  let opening = null
  const recorder = keepRecording({
    file,
    open: () => {
      opening = whenMounted.then(() => openFlightRecorder({ file, sizeBytes: 2 ** 26, tool: '0', openFile }))
      return opening
    },
    clock,
    print: text => printed.push(text.replaceAll(file, 'FILE')),
  })
  atEnd(context, recorder.close)
  const app = Object.assign(recordedApp(recorder.observe), { logic: HEADLESS_LOGIC })
  const read = async () => {
    app.readNext(wellReading)
    await (await opening).recorder?.whenWritten()
    await setImmediate()
  }
  const retry = async (times = 1) => {
    for (let time = 0; time < times; time += 1) {
      clock.advance(2 * MINUTE_MS)
      await read()
    }
  }
  return { recorder, clock, app, printed, disk, read, retry }
}

const RETRY = '. Trying again every 2 min'
const AGAIN = 'Recording to FILE again'

async function countReadings(file: string): Promise<number> {
  const { lines = [] } = await openRecording(file)
  return lines.filter(line => line.reading).length
}

describe('20 failed tries print one line, and recording resumes:', () => {
  test('a missing folder', async context => {
    const path = folderWith(context)
    const listeners = process.listenerCount('exit')
    const { printed, read, retry } = start(context, path('logs/night.jsonl'))
    await read()
    await retry(20)
    assert.deepEqual(printed, [`Can't record to FILE: no such folder${RETRY}`])
    assert.equal(process.listenerCount('exit'), listeners)
    mkdirSync(path('logs'))
    await retry()
    await waitFor('the message', () => printed.length > 1)
    assert.deepEqual([printed.slice(1), await countReadings(path('logs/night.jsonl'))], [[AGAIN], 1])
  })

  for (const name of ['night.jsonl', 'night.jsonl.gz']) {
    test(`a disk that becomes full twice under ${name}`, async context => {
      const file = folderWith(context)(name)
      const { printed, disk, read, retry } = start(context, file)
      await read()
      await waitFor('the first reading', () => countReadings(file))
      for (const round of [1, 2]) {
        disk.isFull = true
        await read()
        await retry(20)
        disk.isFull = false
        await retry()
        await waitFor('the message', () => printed.length === 2 * round)
      }
      const stopped = `Stopped recording to FILE: the disk is full${RETRY}`
      assert.deepEqual([printed, await countReadings(file)], [[stopped, AGAIN, stopped, AGAIN], 3])
    })
  }

  test('the lock of another process', async context => {
    const file = folderWith(context)('night.jsonl')
    const { lock } = await lockRecording(file)
    const { printed, read, retry } = start(context, file)
    await read()
    await retry(20)
    assert.equal(printed.length, 1)
    assert.match(printed[0], /^FILE is in use by another swarmtop, process \d+/)
    await lock.release()
    await retry()
    await waitFor('the message', () => printed.length > 1)
    assert.deepEqual([printed.slice(1), await countReadings(file)], [[AGAIN], 1])
  })
})

/** The ways in which logrotate makes FILE.1 of FILE, with the cause that `watch` prints. */
const ROTATIONS = {
  copytruncate: {
    cause: 'the file was emptied',
    rotate: (file: string) => {
      copyFileSync(file, `${file}.1`)
      truncateSync(file)
    },
  },
  create: {
    cause: 'the file was replaced',
    rotate: (file: string) => {
      renameSync(file, `${file}.1`)
      writeFileSync(file, '')
    },
  },
  nocreate: { cause: 'the file was renamed', rotate: (file: string) => renameSync(file, `${file}.1`) },
}

for (const name of ['night.jsonl', 'night.jsonl.gz']) {
  for (const [option, { cause, rotate }] of Object.entries(ROTATIONS)) {
    test(`${name}: logrotate's ${option} prints one line, recording resumes at once, and all parts can be read`, async context => {
      const file = folderWith(context)(name)
      const { recorder, clock, printed, read } = start(context, file)
      await read()
      await waitFor('the first reading', () => countReadings(file))
      for (const round of [1, 2]) {
        if (round === 2) renameSync(`${file}.1`, `${file}.2`)
        rotate(file)
        await read()
        await waitFor('the stop', () => printed.length === 2 * round - 1)
        clock.advance(0)
        await read()
        await waitFor('the message', () => printed.length === 2 * round)
      }
      await recorder.close()
      const stopped = `Stopped recording to FILE: ${cause}`
      assert.deepEqual([printed, await countReadings(file)], [[stopped, AGAIN, stopped, AGAIN], 3])
      const next = start(context, file)
      await next.read()
      await next.recorder.close()
      assert.deepEqual([next.printed, await countReadings(file)], [[], 4])
    })
  }
}

test('a file that replaces the recording is reported and not changed', async context => {
  const path = folderWith(context, { diary: 'Dear diary,\n' })
  const file = path('night.jsonl')
  const { printed, read, retry } = start(context, file)
  await read()
  await waitFor('the first reading', () => countReadings(file))
  renameSync(path('diary'), file)
  await read()
  await retry(3)
  assert.deepEqual(printed, [
    `Stopped recording to FILE: the file was replaced`,
    `FILE is not a recording and was not changed: record to another file${RETRY}`,
  ])
  assert.equal(readFileSync(file, 'utf8'), 'Dear diary,\n')
})

test('another cause gets another line', async context => {
  const path = folderWith(context)
  const { printed, read, retry } = start(context, path('logs/night.jsonl'), { isFull: true })
  await read()
  mkdirSync(path('logs'))
  await retry(3)
  assert.deepEqual(printed.slice(1), [`Can't record to FILE: the disk is full${RETRY}`])
})

test('readings that arrive while the file opens are recorded', async context => {
  const [file, mounted] = [folderWith(context)('night.jsonl'), Promise.withResolvers()]
  const { app, printed } = start(context, file, { whenMounted: mounted.promise })
  app.readNext(wellReading).readNext(wellReading)
  mounted.resolve()
  await waitFor('both readings', async () => (await countReadings(file)) === 2)
  assert.deepEqual(printed, [])
})

test('closing waits only a second for a disk that hangs, and nothing is opened afterwards', async context => {
  const path = folderWith(context)
  const mounted = Promise.withResolvers()
  const hanging = start(context, path('none/a.jsonl'), { whenMounted: mounted.promise })
  const whenClosed = hanging.recorder.close()
  hanging.clock.advance(1000)
  await whenClosed.then(mounted.resolve)
  const { recorder, read, retry } = start(context, path('logs/b.jsonl'))
  await read()
  await recorder.close()
  mkdirSync(path('logs'))
  await retry()
  assert.equal(existsSync(path('logs/b.jsonl')), false)
})

test('the state keeps no join tokens, and no lists that only the recording needs', async context => {
  const { app, read } = start(context, folderWith(context)('night.jsonl'))
  await read()
  const fetches = app.pass(1000).effects.filter(({ kind }) => kind === 'fetch')
  for (const { ref, requestId } of fetches)
    app.happen({ kind: 'fetched', key: ref.kind, requestId, value: ref.kind === 'swarm' ? { JoinTokens: {} } : [] })
  const values = Object.entries(app.state.swarm.resources).map(([key, { value }]) => [key, value])
  assert.deepEqual(Object.fromEntries(values), {
    swarm: null,
    networks: [],
    volumes: null,
    secrets: null,
    configs: null,
  })
})
