import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { Readable } from 'node:stream'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { sleep } from '../../source/basics/clock.ts'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import type { Engine, EngineResult } from '../../source/engine/engine.ts'
import type { EngineClient } from '../../source/engine/http/client.ts'
import { createSwarmReader } from '../../source/engine/read-swarm.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { MANAGER } from '../helpers/servers/fake-engine.ts'

const CLOSED = { ok: false, problem: { kind: 'closed', path: '', detail: 'given up' } } as const
const NO_LEADER = { message: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded' }

/**
 * Creates a manager that answers at once, except for the paths in `silent`, `refused` and `slow`, which has seconds.
 */
function createManager(isOneByOne = false) {
  const clock = new HeldClock()
  const silent = new Set<string>()
  const refused = new Set<string>()
  const slow = new Map<string, number>()
  const bodies: Record<string, unknown> = { ...MANAGER }
  const answer: EngineClient['send'] = async ({ path, signal }) => {
    if (silent.has(path)) {
      await once(signal, 'abort')
      return CLOSED
    }
    if (refused.has(path)) return CLOSED
    const seconds = slow.get(path)
    if (seconds !== undefined) await sleep(clock, seconds * SECOND_MS, signal)
    const body = Readable.from([Buffer.from(JSON.stringify(bodies[path]))])
    const statusCode = bodies[path] === NO_LEADER ? 500 : 200
    return { ok: true, value: Object.assign(body, { statusCode }) as unknown as IncomingMessage }
  }
  let last: Promise<unknown> = Promise.resolve()
  const answerOneByOne: EngineClient['send'] = call => {
    const answered = last.then(() => (call.signal.aborted ? CLOSED : answer(call)))
    last = answered
    return answered
  }
  const client: EngineClient = { address: 'm1', send: isOneByOne ? answerOneByOne : answer }
  const read = createSwarmReader(client, clock, { isOneByOne })
  return { clock, silent, refused, slow, bodies, read }
}

type FakeManager = ReturnType<typeof createManager>

/** Reads the swarm. Aborts the reading after this number of seconds and returns `null`. */
async function readFor(
  seconds: number,
  { clock, read }: FakeManager,
  onEarlyReading?: () => void,
): Promise<Awaited<ReturnType<Engine['readSwarm']>> | null> {
  const abortController = new AbortController()
  let answer: EngineResult<unknown> | null = null
  const reading = read(abortController.signal, () => {}, { kind: 'full' }, onEarlyReading).then(given => {
    answer = given
    return given
  })
  for (let second = 0; second <= seconds; second += 1) {
    for (let turn = 0; turn < 10; turn += 1) await setImmediate()
    if (answer !== null) return reading
    if (second < seconds) clock.advance(SECOND_MS)
  }
  abortController.abort()
  await reading
  return null
}

const hangingProblem = (paths: readonly string[], seconds: number) => ({
  ok: false,
  problem: { kind: 'hanging', node: 'm1', paths, forMs: seconds * SECOND_MS },
})

test('A call without an answer ends the reading with a problem that names it', async () => {
  const engine = createManager()
  engine.silent.add('/tasks')
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/tasks'], 25))
})

test('A call that was refused does not hang', async () => {
  const engine = createManager()
  engine.refused.add('/services')
  engine.silent.add('/tasks')
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/tasks'], 25))
})

test('All calls that hang are named', async () => {
  const engine = createManager()
  for (const path of ['/nodes', '/services', '/tasks']) engine.silent.add(path)
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/nodes', '/services', '/tasks'], 25))
})

test('The time is added up over aborted readings', async () => {
  const engine = createManager()
  engine.silent.add('/tasks')
  for (const seconds of [5, 5, 10]) assert.equal(await readFor(seconds, engine), null)
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/tasks'], 39))
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/tasks'], 58))
})

test('An answer resets the time', async () => {
  const engine = createManager()
  engine.silent.add('/tasks')
  assert.equal(await readFor(20, engine), null)
  engine.silent.clear()
  assert.equal((await readFor(5, engine))?.ok, true)
  engine.silent.add('/tasks')
  assert.equal(await readFor(20, engine), null)
})

test('With one call at a time only the first one can hang', async () => {
  const engine = createManager(true)
  for (const path of ['/services', '/tasks']) engine.silent.add(path)
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/services'], 25))
})

test('With one call at a time the login does not count', async () => {
  const engine = createManager(true)
  engine.slow.set('/info', 40)
  engine.slow.set('/version', 5)
  engine.slow.set('/nodes', 12)
  assert.equal((await readFor(60, engine))?.ok, true)
  engine.slow.clear()
  engine.silent.add('/tasks')
  assert.deepEqual(await readFor(60, engine), hangingProblem(['/tasks'], 25))
})

for (const [path, body] of [
  ['/info', { Swarm: { LocalNodeState: 'active', ControlAvailable: true, Error: NO_LEADER.message } }],
  ['/nodes', NO_LEADER],
] as const) {
  test(`With one call at a time a reading ends when ${path} finds no leader, and has its wait without the login`, async () => {
    const engine = createManager(true)
    engine.slow.set('/version', 7).set(path, 20).set('/services', 20).set('/tasks', 20)
    engine.bodies[path] = body
    const answer = await readFor(27, engine)
    assert.ok(answer?.ok === false)
    assert.deepEqual([answer.problem.kind, answer.waitedMs], ['no-leader', 20_000])
  })
}

test('Without a leader no call hangs: the engine waits for an election', async () => {
  const engine = createManager()
  for (const path of ['/nodes', '/services', '/tasks']) engine.silent.add(path)
  engine.bodies['/info'] = {
    Name: 'm1',
    Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: '' } },
  }
  assert.equal(await readFor(90, engine), null)
})

test('The wait for an early reading does not count for the tasks, which are requested after it', async () => {
  const manager = createManager()
  manager.slow.set('/services', 22).set('/tasks', 8)

  assert.equal((await readFor(40, manager, () => {}))?.ok, true)
})

test('on a slow link, a small swarm is offered before its tasks too', async () => {
  for (const [seconds, DesiredTasks, count] of [
    [2, 51, 1],
    [2, 50, 0],
    [1, 51, 0],
  ] as const) {
    const manager = createManager(true)
    manager.slow.set('/version', seconds)
    manager.bodies['/services'] = [{ ID: 'a', ServiceStatus: { DesiredTasks } }]
    let offers = 0
    await readFor(5, manager, () => offers++)
    assert.equal(offers, count, `${DesiredTasks} tasks after ${seconds} s`)
  }
})
