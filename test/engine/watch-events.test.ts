import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { test } from 'node:test'
import { openForTest, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'

/** Watches the events of an engine. `until` resolves after this number of calls. */
async function startWatching(context: Parameters<typeof startFakeEngine>[0]) {
  const stream = Promise.withResolvers<ServerResponse>()
  const fake = await startFakeEngine(context, {
    '/events': (_request, response) => {
      response.writeHead(200).flushHeaders()
      stream.resolve(response)
    },
  })
  const engine = openForTest(context, fake.endpoint)
  const stop = new AbortController()
  const calls: string[] = []
  let onCall = () => {}
  const record = (what: string) => () => {
    calls.push(what)
    onCall()
  }
  engine.watchEvents(stop.signal, record('event'), record('end'))
  const until = (count: number) =>
    new Promise<void>(resolve => {
      onCall = () => calls.length >= count && resolve()
      onCall()
    })
  return { ...fake, engine, stop, calls, until, stream: await stream.promise }
}

const EVENT = JSON.stringify({ Type: 'node', Action: 'update', scope: 'swarm' })

test('Each event of the swarm is reported, wherever the chunks end', async context => {
  const { stream, calls, until, requests } = await startWatching(context)
  stream.write(`${EVENT}\n${EVENT.slice(0, 9)}`)
  await until(1)
  stream.write(`${EVENT.slice(9)}\n{}\nno JSON\nnull\n${EVENT}\n`)
  await until(3)

  assert.deepEqual(calls, ['event', 'event', 'event'])
  assert.equal(decodeURIComponent(requests[0] ?? ''), 'GET /events?filters={"scope":["swarm"]}')
})

test('The end of the stream is reported once', async context => {
  const { stream, calls, until } = await startWatching(context)
  stream.end(`${EVENT}\n`)
  await until(2)
  assert.deepEqual(calls, ['event', 'end'])
})

test('A broken connection is reported as the end', async context => {
  const { stream, calls, until } = await startWatching(context)
  stream.destroy()
  await until(1)
  assert.deepEqual(calls, ['end'])
})

test('A line without an end is reported as the end', async context => {
  const { stream, calls, until } = await startWatching(context)
  stream.on('error', () => {})
  stream.write('x'.repeat(2 * 1024 * 1024))
  await until(1)
  assert.deepEqual(calls, ['end'])
})

test('Aborting frees the connection and is not reported as the end', async context => {
  const { stream, calls, stop, engine } = await startWatching(context)
  const closed = new Promise(resolve => stream.once('close', resolve))
  stop.abort()
  await closed
  await engine.ping(new AbortController().signal)
  assert.deepEqual(calls, [])
})

test('Calls do not wait for the stream', async context => {
  const { engine } = await startWatching(context)
  const answer = await engine.readSwarm(new AbortController().signal, () => {})
  assert(answer.ok)
})

test('A refused stream is reported as the end', async context => {
  const { endpoint } = await startFakeEngine(context, { '/events': refusal(503, 'no') })
  const engine = openForTest(context, endpoint)
  await new Promise<void>(resolve => engine.watchEvents(new AbortController().signal, () => {}, resolve))
})

test('A stream without an answer is reported as the end', async context => {
  const { endpoint } = await startFakeEngine(context, { '/events': request => request.socket.destroy() })
  const engine = openForTest(context, endpoint)
  await new Promise<void>(resolve => engine.watchEvents(new AbortController().signal, () => {}, resolve))
})
