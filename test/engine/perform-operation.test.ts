import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import type { EngineResult } from '../../source/engine/engine.ts'
import type { Outcome } from '../../source/operations/changes/calls.ts'
import type { Operation } from '../../source/operations/operation.ts'
import { formatResultDetail } from '../../source/operations/progress/result-detail.ts'
import { openForTest, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'
import { servedWorld } from '../helpers/servers/served-world.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const NEVER_ABORTED = new AbortController().signal
const DRAIN = { kind: 'drain', nodeId: 'n1', name: 'w1' } as const
const FORCE = { kind: 'force-update', serviceId: 's1', name: 'api' } as const
const OUT_OF_SEQUENCE = 'rpc error: code = Unknown desc = update out of sequence'

/** Starts an engine with an object at `path` and records the updates. `refuse`: how many updates are refused first. */
async function startWithObject(
  context: Parameters<typeof startFakeEngine>[0],
  { path, object, refuse = 0, message = OUT_OF_SEQUENCE, accept = '' }: WithObject,
) {
  const sent: string[] = []
  let refusals = 0
  const fake = await startFakeEngine(context, {
    [path]: object,
    [`${path}/update`]: async (request, response) => {
      let body = ''
      for await (const chunk of request) body += chunk
      sent.push(body)
      const reply = refusal(500, message)
      if (refusals++ < refuse && typeof reply === 'function') reply(request, response)
      else response.end(accept)
    },
  })
  return { ...fake, sent }
}

type WithObject = {
  readonly path: string
  readonly object: object | string
  readonly refuse?: number
  readonly message?: string
  readonly accept?: string
}

const NODE = {
  ID: 'n1',
  Version: { Index: 17 },
  Spec: { Role: 'worker', Availability: 'active', Labels: { disk: 'ssd' } },
}

test('A drain sends the whole spec as the body, and the version alone in the URL', async context => {
  const { endpoint, requests, sent } = await startWithObject(context, { path: '/nodes/n1', object: NODE })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)

  assert.deepEqual(answer, { ok: true, value: { kind: 'accepted', version: 17, forceUpdate: null, warnings: [] } })
  assert.deepEqual(requests, ['GET /nodes/n1', 'POST /nodes/n1/update?version=17'])
  assert.deepEqual(sent, ['{"Role":"worker","Availability":"drain","Labels":{"disk":"ssd"}}'])
})

test('A force update raises the counter, keeps the credentials, and passes the warnings on', async context => {
  const { endpoint, requests, sent } = await startWithObject(context, {
    path: '/services/s1',
    object: {
      ID: 's1',
      Version: { Index: 4 },
      Spec: { Name: 'api', TaskTemplate: { ForceUpdate: 2, Runtime: 'container' } },
    },
    accept: '{"Warnings":["no such image"]}',
  })
  const answer = await openForTest(context, endpoint).performOperation(FORCE, NEVER_ABORTED)

  const warnings = ['no such image']
  assert.deepEqual(answer, { ok: true, value: { kind: 'accepted', version: 4, forceUpdate: 3, warnings } })
  assert.equal(requests[1], 'POST /services/s1/update?version=4&registryAuthFrom=spec')
  assert.deepEqual(sent, ['{"Name":"api","TaskTemplate":{"ForceUpdate":3,"Runtime":"container"}}'])
})

test('Unknown fields and 64-bit integers are sent back unchanged', async context => {
  const spec = '{"Name":"api","New":{"a":[9223372036854775807,0.1,1e30]},"TaskTemplate":{"ForceUpdate":0}}'
  const { endpoint, sent } = await startWithObject(context, {
    path: '/services/s1',
    object: `{"ID":"s1","Version":{"Index":4},"Spec":${spec}}`,
  })
  await openForTest(context, endpoint).performOperation(FORCE, NEVER_ABORTED)

  assert.deepEqual(sent, [
    '{"Name":"api","New":{"a":[9223372036854775807,0.1,1e+30]},"TaskTemplate":{"ForceUpdate":1}}',
  ])
})

test('After a change by another client the object is read again, once', async context => {
  const { endpoint, requests } = await startWithObject(context, { path: '/nodes/n1', object: NODE, refuse: 1 })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)

  assert(answer.ok && answer.value.kind === 'accepted')
  assert.deepEqual(
    requests.map(request => request.split(' ')[0]),
    ['GET', 'POST', 'GET', 'POST'],
  )
})

test('A second change by another client is reported as a refusal', async context => {
  const { endpoint, requests } = await startWithObject(context, { path: '/nodes/n1', object: NODE, refuse: 9 })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)

  assert.deepEqual(answer, {
    ok: true,
    value: { kind: 'refused', detail: { kind: 'refused', text: 'update out of sequence' } },
  })
  assert.equal(requests.length, 4)
})

test("A refusal contains the daemon's message and is not repeated", async context => {
  const message = 'rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm'
  const { endpoint, requests } = await startWithObject(context, { path: '/nodes/n1', object: NODE, refuse: 9, message })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)

  const text = 'attempting to demote the last manager of the swarm'
  assert.deepEqual(answer, { ok: true, value: { kind: 'refused', detail: { kind: 'refused', text } } })
  assert.equal(requests.length, 2)
})

test('A change that a proxy blocks is a refusal', async context => {
  const { endpoint } = await startFakeEngine(context, {
    '/nodes/n1': NODE,
    '/nodes/n1/update': (_request, response) => response.writeHead(403).end('Forbidden'),
  })
  const text = 'A proxy in front of the engine blocks /nodes/n1/update; allow it there, or do without it'
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)
  assert.equal(refusalIn(answer), text)
})

test('A missing object is a refusal', async context => {
  const { endpoint } = await startFakeEngine(context, { '/nodes/n1': refusal(404, 'node n1 not found') })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)
  assert.deepEqual(answer, {
    ok: true,
    value: { kind: 'refused', detail: { kind: 'refused', text: 'node n1 not found' } },
  })
})

for (const [message, kind] of [
  ['rpc error: code = Unknown desc = The swarm does not have a leader. It is possible …', 'no-leader'],
  ['rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status', 'no-leader'],
  ["This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.", 'worker'],
] as const) {
  test(`An engine that cannot serve the swarm is a problem: ${kind}`, async context => {
    const { endpoint } = await startWithObject(context, { path: '/nodes/n1', object: NODE, refuse: 9, message })
    const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)
    assert(!answer.ok)
    assert.equal(answer.problem.kind, kind)
  })
}

test('If the object cannot be read, nothing is changed and the refusal says so', async context => {
  const { endpoint, requests } = await startFakeEngine(context, {
    '/nodes/n1': refusal(500, 'rpc error: code = Unknown desc = The swarm does not have a leader.'),
  })
  const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)
  const text =
    'The swarm has no leader; elections take up to 90 s; if it fails, start or unlock managers until more than half are up (nothing was changed)'
  assert.equal(refusalIn(answer), text)
  assert.deepEqual(requests, ['GET /nodes/n1'])
})

for (const object of [{ ID: 'n1' }, { ID: 'n1', Version: { Index: 1 }, Spec: null }, { ID: 'n1', Spec: {} }, []]) {
  test(`Nothing is sent after reading ${JSON.stringify(object)}`, async context => {
    const { endpoint, requests } = await startWithObject(context, { path: '/nodes/n1', object })
    const answer = await openForTest(context, endpoint).performOperation(DRAIN, NEVER_ABORTED)
    assert.match(
      refusalIn(answer),
      /^The answer to \/nodes\/n1 is not from a Docker engine: .* \(nothing was changed\)$/,
    )
    assert.deepEqual(requests, ['GET /nodes/n1'])
  })
}

test('An ID cannot change the path', async context => {
  const { endpoint, requests } = await startFakeEngine(context)
  await openForTest(context, endpoint).performOperation({ ...DRAIN, nodeId: '../x?y' }, NEVER_ABORTED)
  assert.deepEqual(requests, ['GET /nodes/..%2Fx%3Fy'])
})

function refusalIn(answer: EngineResult<Outcome>): string {
  assert.ok(answer.ok && answer.value.kind === 'refused')
  return formatResultDetail(answer.value.detail)
}

const STACK = { 'com.docker.stack.namespace': 'shop' }

/** Serves a swarm whose service has one earlier spec, and opens the engine of its leader. */
async function openSwarm(context: TestContext) {
  const swarm = simulatedSwarm()
  swarm.call('POST', '/networks/create', { Name: 'shop_net', Driver: 'overlay', Labels: STACK })
  swarm.create({ ...serviceSpec('shop_api', { replicas: 2 }), Labels: { ...STACK, owner: 'team' } })
  swarm.pass(30_000)
  swarm.changeService('shop_api', spec => ({ ...spec, Labels: STACK }))
  swarm.pass(30_000)
  const { pathOf } = await servedWorld(context, swarm.simulator, 10)
  return { swarm, engine: openForTest(context, { kind: 'unix', name: 'node1', context: '', path: pathOf('node1') }) }
}

const nodeId = (swarm: SimulatedSwarm, name: string): string =>
  swarm.nodes().find(({ Description }) => Description?.Hostname === name)?.ID ?? ''

type Target = { readonly serviceId: string; readonly swarm: SimulatedSwarm }

const EVERY_KIND: readonly (readonly [words: string, operation: (target: Target) => Operation])[] = [
  ['scale', ({ serviceId }) => ({ kind: 'scale', serviceId, name: 'api', replicas: 3 })],
  ['change-image', ({ serviceId }) => ({ kind: 'change-image', serviceId, name: 'api', image: 'redis:9' })],
  ['roll-back', ({ serviceId }) => ({ kind: 'roll-back', serviceId, name: 'api' })],
  ['resume-update', ({ serviceId }) => ({ kind: 'resume-update', serviceId, name: 'api' })],
  ['label-service', ({ serviceId }) => ({ kind: 'label-service', serviceId, name: 'api', set: { a: 'b' }, unset: [] })],
  ['remove-service', ({ serviceId }) => ({ kind: 'remove-service', serviceId, name: 'api' })],
  ['remove-stack', () => ({ kind: 'remove-stack', stack: 'shop', name: 'shop' })],
  [
    'label-node',
    ({ swarm }) => ({ kind: 'label-node', nodeId: nodeId(swarm, 'node5'), name: 'node5', set: { a: 'b' }, unset: [] }),
  ],
  [
    'remove-node, a worker',
    ({ swarm }) => ({ kind: 'remove-node', nodeId: nodeId(swarm, 'node5'), name: 'node5', isForced: true }),
  ],
  [
    'remove-node, a manager',
    ({ swarm }) => ({ kind: 'remove-node', nodeId: nodeId(swarm, 'node3'), name: 'node3', isForced: true }),
  ],
  ['set-history-limit', () => ({ kind: 'set-history-limit', limit: 2, name: 'swarm' })],
]

for (const [kind, operation] of EVERY_KIND) {
  test(`An engine accepts ${kind}`, async context => {
    const { swarm, engine } = await openSwarm(context)
    const serviceId = swarm.services()[0]?.ID ?? ''
    const answer = await engine.performOperation(operation({ serviceId, swarm }), NEVER_ABORTED)
    assert.ok(answer.ok)
    assert.equal(answer.value.kind, 'accepted', JSON.stringify(answer))
  })
}

test('The removal of a manager can be aborted while it leaves the raft', async context => {
  const stop = new AbortController()
  const member = { ID: 'n3', Version: { Index: 5 }, Spec: { Role: 'manager' }, ManagerStatus: {} }
  let readCount = 0
  const { endpoint, requests } = await startFakeEngine(context, {
    '/nodes/n3': (_, response) => {
      readCount += 1
      response.end(JSON.stringify(member), () => readCount > 2 && stop.abort())
    },
    '/nodes/n3/update': '',
  })
  const operation = { kind: 'remove-node', nodeId: 'n3', name: 'm3', isForced: false } as const
  const answer = await openForTest(context, endpoint).performOperation(operation, stop.signal)
  assert.equal(answer.ok, false)
  assert.deepEqual(
    requests.filter(request => request.startsWith('DELETE')),
    [],
  )
})
