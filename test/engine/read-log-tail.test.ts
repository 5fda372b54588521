import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { LIMITS } from '../../source/basics/limits.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { logFrame, logPayload } from '../helpers/builders/log-frame.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { endlessReply, type Reply, startFakeEngine } from '../helpers/servers/fake-engine.ts'

const PATH = '/tasks/t1/logs'
const PREFIX = { time: '2026-11-21T12:00:00.000000001Z', origin: { serviceId: 's1', taskId: 't1', nodeId: 'n1' } }

async function startEngine(context: TestContext, reply: Reply, endedAt = null) {
  const fake = await startFakeEngine(context, { [PATH]: reply })
  const clock = new HeldClock()
  const engine = openEngine(fake.endpoint, { clock })
  atEnd(context, engine.close)
  return { fake, clock, read: () => engine.fetchResource({ kind: 'log-tail', taskId: 't1', endedAt }, context.signal) }
}

const sending =
  (body: Buffer | string): Reply =>
  (_, response) =>
    response.end(body)

test('The end of a log has both streams, and a last line without a line break', async context => {
  const frames = [
    logFrame({ ...PREFIX, text: 'starts' }),
    logFrame({ ...PREFIX, text: 'panic', stream: 2, ending: '' }),
  ]
  const { fake, read } = await startEngine(context, sending(Buffer.concat(frames)))
  assert.deepEqual(await read(), { ok: true, value: { lines: ['starts', 'panic'], errorIndex: -1, missingLogs: '' } })
  const query = new URLSearchParams(fake.requests.at(-1)?.split('?')[1])
  assert.deepEqual([query.get('follow'), query.get('tail')], ['false', '100'])
})

test('The times of the engine and the end of the task decide which line is the error', async context => {
  const at = (second, text) => logFrame({ ...PREFIX, time: `2026-11-21T12:00:${second}.000000001Z`, text })
  const body = Buffer.concat([at('00', 'ERROR refused'), at('40', 'ERROR step 3'), at('41', 'bye')])
  const findError = async end =>
    (await (await startEngine(context, sending(body), Date.parse(end))).read()).value.errorIndex
  assert.deepEqual([await findError('2026-11-21T12:00:42Z'), await findError('2026-11-21T12:05:00Z')], [1, -1])
})

test('The log of a task with a terminal has no frames', async context => {
  const { read } = await startEngine(context, sending(logPayload({ ...PREFIX, text: 'panic', ending: '\r\n' })))
  assert.deepEqual(await read(), { ok: true, value: { lines: ['panic'], errorIndex: -1, missingLogs: '' } })
})

test('A message of the engine is not a line', async context => {
  const { read } = await startEngine(context, sending(logFrame({ text: 'node n1 is not available', stream: 3 })))
  assert.deepEqual(await read(), {
    ok: true,
    value: { lines: [], errorIndex: -1, missingLogs: 'node n1 is not available' },
  })
})

test('The logs of further tasks need no new connection', async context => {
  const { fake, read } = await startEngine(context, sending(''))
  await read()
  const before = fake.connections()
  await read()
  assert.equal(fake.connections(), before)
})

test('An endless log ends at the size limit', async context => {
  const { read } = await startEngine(context, endlessReply())
  const problem = { kind: 'over-limit', path: PATH, limit: 'size', amount: 2 ** 20 }
  assert.deepEqual(await read(), { ok: false, problem })
})

test('A silent node ends the call at the time limit', async context => {
  const asked = Promise.withResolvers<void>()
  const { clock, read } = await startEngine(context, (_, response) => {
    response.writeHead(200).flushHeaders()
    asked.resolve()
  })
  const answer = read()
  await asked.promise
  clock.advance(LIMITS.callsMs.logTail)
  assert.deepEqual(await answer, {
    ok: false,
    problem: { kind: 'over-limit', path: PATH, limit: 'time', amount: 15_000 },
  })
})

/** Reads an answer that sends these bytes and never ends. */
async function readUntilSilent(context: TestContext, body: Buffer) {
  const { clock, read } = await startEngine(context, (_, response) => response.write(body))
  const waits = Promise.withResolvers<void>()
  const after = clock.after.bind(clock)
  context.mock.method(clock, 'after', (delayMs, call) => {
    if (delayMs === LIMITS.callsMs.logTailSilence) waits.resolve()
    return after(delayMs, call)
  })
  const answer = read()
  await waits.promise
  clock.advance(LIMITS.callsMs.logTailSilence)
  return answer
}

test('An answer that never ends gives the lines that have arrived', async context => {
  const frame = logFrame({ ...PREFIX, text: 'panic' })
  assert.deepEqual(await readUntilSilent(context, frame), {
    ok: true,
    value: { lines: ['panic'], errorIndex: -1, missingLogs: '' },
  })
  assert.equal((await readUntilSilent(context, frame.subarray(0, 12))).problem.limit, 'time')
})
