import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { Engine, LogStart } from '../../source/engine/engine.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import type { LogSource } from '../../source/swarm/api/references.ts'
import type { EngineProblem } from '../../source/swarm/connection/engine-problem.ts'
import type { LogLine } from '../../source/swarm/logs/line.ts'
import { logFrame, logPayload } from '../helpers/builders/log-frame.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { openForTest, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'
import { servedWorld } from '../helpers/servers/served-world.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const ALL: LogStart = { since: '', tail: 'all' }
const SERVICE: LogSource = { kind: 'service', id: 's1' }
const TIME = '2026-11-21T12:00:00.000000001Z'
const ORIGIN = { serviceId: 's1', taskId: 't1', nodeId: 'n1' }

type Received = {
  readonly lines: LogLine[]
  readonly messages: string[]
  readonly ends: (EngineProblem | null)[]
  /** Resolves when `isEnough` returns true. */
  readonly until: (isEnough: (received: Received) => boolean) => Promise<void>
  readonly stop: () => void
}

function follow(t: TestContext, engine: Engine, source = SERVICE, start = ALL): Received {
  const abort = new AbortController()
  let onReceived = () => {}
  const received: Received = {
    lines: [],
    messages: [],
    ends: [],
    until: isEnough =>
      new Promise(resolve => {
        onReceived = () => isEnough(received) && resolve()
        onReceived()
      }),
    stop: () => abort.abort(),
  }
  engine.followLogs(source, start, abort.signal, {
    onOpen: () => record(() => received.messages.push('open')),
    onLines: lines => record(() => received.lines.push(...lines)),
    onEngineError: text => record(() => received.messages.push(text)),
    onEnd: problem => record(() => received.ends.push(problem)),
  })
  atEnd(t, received.stop)
  return received

  function record(note: () => void) {
    note()
    onReceived()
  }
}

/** Follows a log that the test writes to `stream`. */
async function startLog(t: TestContext) {
  const stream = Promise.withResolvers<ServerResponse>()
  const fake = await startFakeEngine(t, {
    '/services/s1/logs': (_request, response) => {
      response.writeHead(200).flushHeaders()
      stream.resolve(response)
    },
  })
  const engine = openForTest(t, fake.endpoint)
  const received = follow(t, engine)
  return { ...fake, engine, received, stream: await stream.promise }
}

test('Codes that erase or move are dropped, and hide no text', async t => {
  const { received, stream } = await startLog(t)
  const table = {
    'pull  10%\rpull  60%\r\x1b[Kpull 100%': 'pull  10% pull  60% pull 100%',
    '\x1b[2K\x1b[1G\x1b[?25lcleared\x1b[?25h': 'cleared',
    'a \x1b[01;31m\x1b[Kfound\x1b[m\x1b[K word': 'a \x1b[01;31mfound\x1b[m word',
    '\x1b7up\x1b[2Adown\x1b8\x1b[2J\x1b[H': 'up down',
    'wait |\b/\b-': 'wait |/-',
    '\x1b]0;title\x07': '\x1b]0;title\x07',
  }
  for (const text of Object.keys(table)) stream.write(logFrame({ time: TIME, origin: ORIGIN, text }))
  await received.until(({ lines }) => lines.length === Object.keys(table).length)
  assert.deepEqual(
    received.lines.map(({ text }) => text),
    Object.values(table),
  )
})

test('New lines are followed, with their times and origins', async t => {
  const { received, stream, requests } = await startLog(t)
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: 'one' }))
  await received.until(({ lines }) => lines.length === 1)
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: 'two', stream: 2 }))
  await received.until(({ lines }) => lines.length === 2)

  assert.deepEqual(received.lines, [
    { time: TIME, origin: ORIGIN, text: 'one', isError: false },
    { time: TIME, origin: ORIGIN, text: 'two', isError: true },
  ])
  assert.deepEqual(received.messages, ['open'])
  assert.equal(
    requests.at(-1),
    'GET /services/s1/logs?follow=true&stdout=true&stderr=true&timestamps=true&details=true',
  )
})

test('Characters that arrive in two chunks are complete', async t => {
  const { received, stream } = await startLog(t)
  const bytes = logFrame({ time: TIME, origin: ORIGIN, text: '漢字 🚀' })
  stream.write(bytes.subarray(0, bytes.length - 4))
  await new Promise(resolve => setImmediate(resolve))
  stream.write(bytes.subarray(bytes.length - 4))
  await received.until(({ lines }) => lines.length === 1)
  assert.equal(received.lines[0]?.text, '漢字 🚀')
})

test('A line that the engine has cut is joined', async t => {
  const { received, stream } = await startLog(t)
  const part = 'x'.repeat(16 * 1024)
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: part, ending: '' }))
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: 'second half' }))
  await received.until(({ lines }) => lines.length === 1)
  assert.equal(received.lines[0]?.text, `${part}second half`)
})

test('The last output of a program is a line, also without a line break', async t => {
  const { received, stream } = await startLog(t)
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: 'no such file', ending: '' }))
  await received.until(({ lines }) => lines.length === 1)
  assert.equal(received.lines[0]?.text, 'no such file')
})

test('An error of the engine in the log is reported', async t => {
  const { received, stream } = await startLog(t)
  stream.end(logFrame({ text: 'Error grabbing logs: node n9 is not available', stream: 3 }))
  await received.until(({ ends }) => ends.length === 1)
  assert.deepEqual(received.messages, ['open', 'Error grabbing logs: node n9 is not available'])
  assert.deepEqual([received.lines, received.ends], [[], [null]])
})

test('A log without frames is read line by line', async t => {
  const { received, stream } = await startLog(t)
  stream.write(logPayload({ time: TIME, origin: ORIGIN, text: '\u001b[31mred\u001b[0m', ending: '\r\n' }))
  await received.until(({ lines }) => lines.length === 1)
  assert.deepEqual(received.lines, [{ time: TIME, origin: ORIGIN, text: '\u001b[31mred\u001b[0m', isError: false }])
})

test('A broken connection is reported once', async t => {
  const { received, stream } = await startLog(t)
  stream.write(logFrame({ time: TIME, origin: ORIGIN, text: 'one' }))
  await received.until(({ lines }) => lines.length === 1)
  stream.destroy()
  await received.until(({ ends }) => ends.length === 1)
  assert.equal(received.ends[0]?.kind, 'closed')
})

test('A stream that is not a log is a bad answer', async t => {
  const { received, stream } = await startLog(t)
  stream.on('error', () => {})
  stream.write(Buffer.from([1, 2, 3, 4, 5, 6, 7, 8, 9]))
  await received.until(({ ends }) => ends.length === 1)
  assert.equal(received.ends[0]?.kind, 'bad-answer')
})

test('The refusal of a log is reported', async t => {
  const { endpoint } = await startFakeEngine(t, { '/services/s1/logs': refusal(404, 'service s1 not found') })
  const received = follow(t, openForTest(t, endpoint))
  await received.until(({ ends }) => ends.length === 1)
  assert.deepEqual(received.ends, [{ kind: 'http', status: 404, message: 'service s1 not found' }])
  assert.deepEqual(received.messages, [])
})

test('Aborting frees the connection and is not reported; calls do not wait for a log', async t => {
  const { received, stream, engine } = await startLog(t)
  assert((await engine.readSwarm(new AbortController().signal, () => {})).ok)
  const closed = new Promise(resolve => stream.once('close', resolve))
  received.stop()
  await closed
  await engine.ping(new AbortController().signal)
  assert.deepEqual(received.ends, [])
})

test('Closing the engine is not reported as the end of its logs', async t => {
  const { received, stream, engine } = await startLog(t)
  const closed = new Promise(resolve => stream.once('close', resolve))
  engine.close()
  await closed
  const after = follow(t, engine)
  await new Promise(resolve => setImmediate(resolve))
  assert.deepEqual([received.ends, after.ends], [[], []])
})

const SPEED = 10

/** Serves a swarm with three tasks of a service that write two lines per second. */
async function servedLog(t: TestContext, spec: object = {}) {
  const swarm = simulatedSwarm({ images: { loud: { log: { everyMs: [500, 500], lines: ['tick {n}'] } } } })
  const service = serviceSpec('loud', { image: 'loud:1', replicas: 3 })
  swarm.create({
    ...service,
    TaskTemplate: {
      ...service.TaskTemplate,
      ContainerSpec: { ...service.TaskTemplate?.ContainerSpec, ...spec },
    },
  })
  swarm.pass(20_000)
  const { directory } = await servedWorld(t, swarm.simulator, SPEED)
  const path = join(directory, 'node1.sock')
  const engine = openEngine({ kind: 'unix', name: `unix://${path}`, context: '', path })
  atEnd(t, engine.close)
  const [{ ID: serviceId } = assert.fail('There is no service')] = swarm.services()
  return { swarm, engine, serviceId }
}

test('The log of a simulated service has the lines of all its tasks, with their nodes', async t => {
  const { swarm, engine, serviceId } = await servedLog(t)
  const received = follow(t, engine, { kind: 'service', id: serviceId }, { since: '', tail: 2 })
  await received.until(({ lines }) => lines.length >= 9)
  const tasks = new Map(swarm.tasks().map(({ ID, NodeID }) => [ID, NodeID]))
  assert.deepEqual(new Set(received.lines.map(({ origin }) => origin.taskId)), new Set(tasks.keys()))
  for (const { origin, time, text } of received.lines) {
    assert.equal(origin.nodeId, tasks.get(origin.taskId))
    assert.match(time, /^2026-11-21T12:0\d:\d\d\.\d{9}Z$/)
    assert.match(text, /^tick \d+$/)
  }
})

test('The log of a simulated task with a terminal has only its own lines', async t => {
  const { swarm, engine } = await servedLog(t, { TTY: true })
  const [{ ID: taskId } = assert.fail('There is no task')] = swarm.tasks()
  const received = follow(t, engine, { kind: 'task', id: taskId }, { since: '', tail: 2 })
  await received.until(({ lines }) => lines.length >= 3)
  assert.deepEqual(new Set(received.lines.map(({ origin }) => origin.taskId)), new Set([taskId]))
  assert.match(received.lines[0]?.text ?? '', /^tick \d+$/)
})

test('The log of a service includes tasks that start later', async t => {
  const { swarm, engine, serviceId } = await servedLog(t)
  const received = follow(t, engine, { kind: 'service', id: serviceId }, { since: '', tail: 0 })
  await received.until(({ lines }) => lines.length > 0)
  const before = new Set(swarm.tasks().map(({ ID }) => ID))
  swarm.changeService('loud', spec => ({ ...spec, Mode: { Replicated: { Replicas: 4 } } }))
  await received.until(({ lines }) => lines.some(({ origin }) => !before.has(origin.taskId)))
})
