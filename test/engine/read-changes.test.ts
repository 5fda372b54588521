import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import { type TestContext, test } from 'node:test'
import { openEngine } from '../../source/engine/open-engine.ts'
import { apiInfo, apiManager, apiService, apiTask, NOW } from '../helpers/builders/api.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { type Reply, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'

const running = apiTask({ id: 'a', service: 'api', slot: 1, node: 'm1' })
const failed = apiTask({ id: 'a', service: 'api', slot: 1, node: 'm1', state: 'failed' })
const waiting = { ...apiTask({ id: 'b', service: 'api', slot: 1, node: 'm1', state: 'ready' }), DesiredState: 'ready' }
const other = apiTask({ id: 'c', service: 'db', slot: 1, node: 'm1' })

/** A manager behind a proxy that removes all filters, after its first reading. The test may change its `replies`. */
async function startManager(context: TestContext) {
  const clock = new HeldClock(NOW + 3_600_000)
  const replies: Record<string, Reply> = {
    '/info': apiInfo(),
    '/nodes': [apiManager('m1', { isLeader: true })],
    '/services': [apiService({ name: 'api' }), apiService({ name: 'db' })],
    '/tasks': [running, other],
  }
  const { endpoint, requests } = await startFakeEngine(context, replies)
  const engine = openEngine(endpoint, { clock })
  atEnd(context, engine.close)
  const read = async () => {
    const start = requests.length
    clock.advance(1000)
    const answer = await engine.readSwarm(context.signal, () => {}, { kind: 'changes', intervalMs: 1000 })
    const calls = requests.slice(start).map(request => decodeURIComponent(request.slice('GET '.length)))
    return { ...answer, calls, isFull: calls.includes('/tasks') }
  }
  const first = await read()
  assert.ok(first.ok && first.isFull)
  return { clock, replies, engine, read, first: first.value }
}

test('a failure is found although a proxy removes the filters, and other tasks stay the same objects', async context => {
  const { replies, read, first } = await startManager(context)
  replies['/tasks'] = [failed, waiting, other]
  const next = await read()
  assert.ok(next.ok && !next.isFull)
  assert.deepEqual(next.value.tasks, [failed, waiting, other])
  assert.equal(next.value.tasks[2], first.tasks[1])
})

test("the engine's time advances between two calls of /info, which are ten intervals apart", async context => {
  const { read } = await startManager(context)
  for (let second = 1; second < 10; second += 1) {
    const next = await read()
    assert.ok(next.ok && !next.calls.includes('/info'))
    assert.equal(Date.parse(next.value.info.SystemTime ?? ''), NOW + second * 1000)
  }
  assert.ok((await read()).calls.includes('/info'))
})

test('the engine is asked for its time after this machine has slept, and another swarm is read in full', async context => {
  const { clock, replies, read } = await startManager(context)
  const [wokeAt, sleptAt] = [clock.now() + 20_000, clock.monotonicNow()]
  Object.assign(clock, { now: () => wokeAt, monotonicNow: () => sleptAt })
  replies['/info'] = apiInfo({ Swarm: { Cluster: { ID: 'other' } } })
  assert.ok((await read()).isFull)
})

test('the ended tasks that an engine keeps of a removed job are not asked for', async context => {
  const { replies, read } = await startManager(context)
  replies['/services'] = [apiService({ name: 'db' })]
  replies['/tasks'] = [{ ...running, Status: { State: 'complete' }, DesiredState: 'complete' }, other]
  for (let count = 0; count < 4; count += 1) await read()
  const next = await read()
  assert.equal(next.ok && next.value.tasks[0]?.DesiredState, 'complete')
  assert.deepEqual(
    next.calls.filter(call => call.startsWith('/tasks')),
    ['/tasks?filters={"desired-state":["ready"]}'],
  )
})

test('a change of the managers leads to a full reading', async context => {
  const { replies, read } = await startManager(context)
  replies['/nodes'] = [apiManager('m1'), apiManager('m2', { isLeader: true })]
  assert.ok((await read()).isFull)
})

test('a refused filter leads to a full reading', async context => {
  const { replies, read } = await startManager(context)
  replies['/tasks'] = ({ url = '' }, response) =>
    url.includes('filters') ? response.writeHead(403).end() : response.end(JSON.stringify([failed]))
  const next = await read()
  assert.deepEqual(next.ok && next.value.tasks, [failed])
})

test('the cause of a refusal comes from /info', async context => {
  const { replies, read } = await startManager(context)
  replies['/nodes'] = refusal(503, 'not now')
  replies['/info'] = { Swarm: { LocalNodeState: 'locked' } }
  const next = await read()
  assert.equal(!next.ok && next.problem.kind, 'locked')
})

test('a lost connection ends the reading, and the next one is full', async context => {
  const { replies, read, first } = await startManager(context)
  replies['/nodes'] = ({ socket }) => socket.destroy()
  const { ok, calls } = await read()
  assert.deepEqual({ ok, calls }, { ok: false, calls: ['/nodes'] })
  replies['/nodes'] = first.nodes
  assert.ok((await read()).isFull)
})

test('objects that are nested too deeply for a comparison count as changed', async context => {
  const { replies, read } = await startManager(context)
  for (const version of [1, 2]) {
    replies['/services'] =
      `[{"ID":"a","Deep":${'['.repeat(20_000)}${']'.repeat(20_000)},"Version":{"Index":${version}}}]`
    const next = await read()
    assert.equal(next.ok && next.value.services[0]?.Version?.Index, version)
  }
})

test('while events arrive, only the services that they name are read', async context => {
  const { replies, engine, read } = await startManager(context)
  const opened = Promise.withResolvers<ServerResponse>()
  const received = new EventTarget()
  const report = () => received.dispatchEvent(new Event('next'))
  replies['/events'] = (_request, response) => opened.resolve(response)
  engine.watchEvents(context.signal, report, report)
  const stream = await opened.promise
  const readAfter = async (act: () => unknown) => {
    act()
    await once(received, 'next')
    return (await read()).calls.filter(call => call.startsWith('/services'))
  }
  const send = (Type: string) => () => stream.write(`${JSON.stringify({ Type, Actor: { ID: 'x7k2m9q4' } })}\n`)

  assert.deepEqual(await readAfter(send('secret')), ['/services?status=true'], 'earlier events are missing')
  assert.deepEqual(await readAfter(send('secret')), [])
  assert.deepEqual(await readAfter(send('service')), ['/services?status=true&filters={"id":["x7k2m9"]}'])
  assert.deepEqual(await readAfter(() => stream.end()), ['/services?status=true'])
})
