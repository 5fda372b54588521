import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { openEngines } from '../../source/connections/engines.ts'
import { createNodeLinks } from '../../source/connections/node-links.ts'
import { explainNodeProblem } from '../../source/swarm/nodes/node-problem.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { startFakeEngine } from '../helpers/servers/fake-engine.ts'

const W1 = { id: 'w1', name: 'w1', hostname: 'w1', address: '10.0.0.4', engineVersion: '28.2.2', isSelf: false }

async function startLinks(t: TestContext) {
  const manager = await startFakeEngine(t)
  const worker = await startFakeEngine(t, { '/info': { Swarm: { NodeID: 'w1' } } })
  const clock = new HeldClock()
  const engines = openEngines({ kind: 'engine', name: 'm1', endpoints: [manager.endpoint], close: async () => {} })
  const links = createNodeLinks(
    engines,
    { rules: [{ pattern: '*', url: worker.endpoint.name }], environment: {} },
    clock,
  )
  atEnd(t, () => {
    links.close()
    return engines.close()
  })
  /** Resolves with the sentence of the problem, or with `''`. */
  const use = async (node = {}) => {
    const target = { host: 0, node: { ...W1, ...node }, isSimulated: false }
    const used = await links.use(target, link => link.identify(new AbortController().signal))
    return used.ok ? '' : explainNodeProblem(target.node.name, used.problem).text
  }
  return { manager, worker, clock, engines, use }
}

test('a connection opens on first use, stays while it is used, and closes after three idle minutes', async t => {
  const { worker, clock, use } = await startLinks(t)
  const counts = [worker.connections()]
  for (const idleMs of [0, 170_000, 170_000, 180_000]) {
    clock.advance(idleMs)
    assert.equal(await use(), '')
    counts.push(worker.connections())
  }
  assert.deepEqual(counts, [0, 1, 1, 1, 2])
})

test('the connected engine gets no second connection, whatever the rules say', async t => {
  const { manager, worker, engines, use } = await startLinks(t)
  await engines
    .at(0)
    .client.send({ method: 'GET', path: '/info', signal: new AbortController().signal })
    .then(async answer => {
      if (answer.ok) await answer.value.toArray()
    })
  assert.equal(await use({ isSelf: true }), '')
  assert.deepEqual([manager.connections(), worker.connections()], [1, 0])
})

test('an engine that is another node gets no further request', async t => {
  const { worker, use } = await startLinks(t)
  assert.match(await use({ id: 'w2', name: 'w2' }), /is not the engine of w2: correct "nodes:" in the configuration$/)
  assert.deepEqual(worker.requests, ['GET /info'])
})

test('an engine that is too old gets one sentence and no connection', async t => {
  const { worker, use } = await startLinks(t)
  assert.equal(
    await use({ engineVersion: '17.06.2-ce' }),
    'The engine of w1 is too old: update it from 17.06.2-ce to 18.09 or later',
  )
  assert.equal(worker.connections(), 0)
  for (const engineVersion of ['18.09.0', '20.10.24+dfsg1', 'dev']) assert.equal(await use({ engineVersion }), '')
})
