import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import type { EngineProblem } from '../../source/swarm/connection/engine-problem.ts'
import { apiNode, apiService, apiTasks } from '../helpers/builders/api.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { openForTest, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'

const NEVER_ABORTED = new AbortController().signal
const IGNORE = () => {}

test('A reading contains the answers of five calls', async context => {
  const node = apiNode({ name: 'm1', role: 'manager' })
  const { endpoint, requests } = await startFakeEngine(context, { '/nodes': [node] })
  const engine = openForTest(context, endpoint)

  const answer = await engine.readSwarm(NEVER_ABORTED, IGNORE)

  assert(answer.ok)
  assert.deepEqual(answer.value.nodes, [node])
  assert.equal(answer.value.info.Name, 'm1')
  assert.deepEqual(requests.toSorted(), [
    'GET /info',
    'GET /nodes',
    'GET /services?status=true',
    'GET /tasks',
    'GET /version',
  ])
})

test('The local time is used if a proxy removes the time of the engine', async context => {
  const { endpoint } = await startFakeEngine(context)
  const clock = { ...SYSTEM_CLOCK, now: () => 1_700_000_000_000 }
  const engine = openEngine(endpoint, { clock })
  atEnd(context, () => engine.close())

  const answer = await engine.readSwarm(NEVER_ABORTED, IGNORE)

  assert(answer.ok)
  assert.equal(answer.value.info.SystemTime, '2023-11-14T22:13:20.000Z')
})

test('The version is read once, and connections stay open between readings', async context => {
  const { endpoint, requests, connections } = await startFakeEngine(context)
  const engine = openForTest(context, endpoint)

  await engine.readSwarm(NEVER_ABORTED, IGNORE)
  const opened = connections()
  for (let count = 0; count < 5; count++) assert((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)

  assert.equal(connections(), opened)
  assert.equal(requests.filter(request => request === 'GET /version').length, 1)
})

test('Readings leave no event listeners behind', async context => {
  const warnings: Error[] = []
  const onWarning = (warning: Error) => warnings.push(warning)
  process.on('warning', onWarning)
  atEnd(context, () => process.off('warning', onWarning))
  const { endpoint } = await startFakeEngine(context)
  const engine = openForTest(context, endpoint)
  const { signal } = new AbortController()

  for (let count = 0; count < 30; count++) await engine.readSwarm(signal, IGNORE)

  assert.deepEqual(warnings, [])
})

/** Starts a manager that answers only `/tasks`: first the headers, then each piece passed to `send`. */
async function startAnsweringSlowly(context: TestContext, status = 200) {
  let answer: ServerResponse | undefined
  const { endpoint } = await startFakeEngine(context, {
    '/info': () => {},
    '/nodes': () => {},
    '/services': () => {},
    '/tasks': (_request, response) => {
      answer = response
      response.writeHead(status).flushHeaders()
    },
  })
  return { engine: openForTest(context, endpoint), send: (piece: string) => answer?.write(piece) }
}

for (const status of [200, 500]) {
  test(`Headers with status ${status} and each piece of a body are reported as progress`, async context => {
    let now = 1000
    context.mock.method(performance, 'now', () => now)
    const abortController = new AbortController()
    const { engine, send } = await startAnsweringSlowly(context, status)
    let progressCount = 0

    await engine.readSwarm(abortController.signal, () => {
      progressCount += 1
      now += 250
      if (progressCount < 4) send('[')
      else abortController.abort()
    })

    assert.equal(progressCount, 4)
  })
}

test('Pieces that arrive at the same time are reported once', async context => {
  context.mock.method(performance, 'now', () => 1000)
  const nodes = Array.from({ length: 100 }, (_, index) => ({ ID: `n${index}`, Spec: { Name: 'x'.repeat(10_000) } }))
  const { endpoint } = await startFakeEngine(context, { '/nodes': nodes })
  let progressCount = 0

  assert((await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, () => progressCount++)).ok)

  assert.equal(progressCount, 1)
})

test('/version and an /info without a leader are not progress', async context => {
  const abortController = new AbortController()
  const { endpoint } = await startFakeEngine(context, {
    '/info': { Name: 'm1', Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: '' } } },
    '/nodes': () => {},
    '/services': () => {},
    '/tasks': () => abortController.abort(),
  })
  const engine = openForTest(context, endpoint)
  let progressCount = 0

  await engine.readSwarm(abortController.signal, () => progressCount++)

  assert.equal(progressCount, 0)
})

test('Aborting a call that hangs closes its connection', async context => {
  const abortController = new AbortController()
  const closed = Promise.withResolvers<void>()
  const { endpoint } = await startFakeEngine(context, {
    '/tasks': request => {
      request.socket.once('close', () => closed.resolve())
      abortController.abort()
    },
  })
  const engine = openForTest(context, endpoint)

  const answer = await engine.readSwarm(abortController.signal, IGNORE)
  await closed.promise

  assert.equal(answer.ok, false)
})

test('A reading with an aborted signal ends', async context => {
  const { endpoint } = await startFakeEngine(context)
  const answer = await openForTest(context, endpoint).readSwarm(AbortSignal.abort(), IGNORE)
  assert.equal(answer.ok, false)
})

test('Closing the engine ends a running reading', async context => {
  const { endpoint } = await startFakeEngine(context, { '/tasks': () => engine.close() })
  const engine = openForTest(context, endpoint)
  const answer = await engine.readSwarm(NEVER_ABORTED, IGNORE)
  assert.equal(answer.ok, false)
})

test('A ping is answered while all other calls hang', async context => {
  const abortController = new AbortController()
  const asked = Promise.withResolvers<void>()
  const hang = () => asked.resolve()
  const { endpoint } = await startFakeEngine(context, {
    '/info': hang,
    '/version': hang,
    '/nodes': hang,
    '/services': hang,
    '/tasks': hang,
  })
  const engine = openForTest(context, endpoint)
  const reading = engine.readSwarm(abortController.signal, IGNORE)
  await asked.promise

  const answer = await engine.ping(NEVER_ABORTED)
  abortController.abort()
  await reading

  assert(answer.ok)
})

const NO_LEADER =
  "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online."
const TIMEOUT = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
const AS_WORKER =
  "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager."
const OUTSIDE =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.'
const PREPARING =
  'This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.'
const EXPIRED = 'Swarm certificates have expired. To replace them, leave the swarm and join again.'
const REMOTE = [
  { NodeID: 'n1', Addr: '10.0.0.1:2377' },
  { NodeID: 'n2', Addr: '[fd00::2]:2377' },
]

const situations: readonly {
  readonly title: string
  readonly swarm: object | undefined
  readonly refused: string
  readonly problem: EngineProblem
}[] = [
  {
    title: 'An engine outside of any swarm',
    swarm: { LocalNodeState: 'inactive', ControlAvailable: false, RemoteManagers: null },
    refused: OUTSIDE,
    problem: { kind: 'not-a-swarm', node: 'm1' },
  },
  {
    title: 'An engine whose proxy removes the state of the swarm',
    swarm: undefined,
    refused: OUTSIDE,
    problem: { kind: 'not-a-swarm', node: 'm1' },
  },
  {
    title: 'A worker names its managers without the raft port',
    swarm: { LocalNodeState: 'active', ControlAvailable: false, RemoteManagers: REMOTE },
    refused: AS_WORKER,
    problem: { kind: 'worker', node: 'm1', managers: ['10.0.0.1', '[fd00::2]'] },
  },
  {
    title: 'A worker that is becoming a manager',
    swarm: { LocalNodeState: 'active', ControlAvailable: false, RemoteManagers: REMOTE },
    refused: PREPARING,
    problem: { kind: 'not-ready', node: 'm1', detail: PREPARING },
  },
  {
    title: 'A locked manager',
    swarm: { LocalNodeState: 'locked', ControlAvailable: false },
    refused: 'Swarm is encrypted and needs to be unlocked before it can be used.',
    problem: { kind: 'locked', node: 'm1' },
  },
  {
    title: 'A manager that is starting',
    swarm: { LocalNodeState: 'pending', ControlAvailable: true },
    refused: 'something',
    problem: { kind: 'not-ready', node: 'm1', detail: '' },
  },
  {
    title: 'A manager that started without a quorum',
    swarm: { LocalNodeState: 'pending', ControlAvailable: true, Error: NO_LEADER },
    refused: NO_LEADER,
    problem: { kind: 'no-leader', how: 'quorum', detail: NO_LEADER.slice('rpc error: code = Unknown desc = '.length) },
  },
  {
    title: 'A manager whose swarm part failed',
    swarm: { LocalNodeState: 'error', Error: 'rpc error: code = Internal desc = disk full' },
    refused: 'something',
    problem: { kind: 'swarm-failed', node: 'm1', detail: 'disk full' },
  },
  {
    title: 'An engine whose certificate has expired',
    swarm: {
      LocalNodeState: 'error',
      Error: 'certificate (1 - m1) not valid after Fri, 02 Oct 2026: x509: certificate has expired or is not yet valid',
    },
    refused: OUTSIDE,
    problem: {
      kind: 'certificate-expired',
      node: 'm1',
      detail:
        'certificate (1 - m1) not valid after Fri, 02 Oct 2026: x509: certificate has expired or is not yet valid',
    },
  },
  {
    title: 'A node that is joining',
    swarm: { LocalNodeState: 'pending', NodeID: '', RemoteManagers: [{ NodeID: '', Addr: '10.0.0.1:2377' }] },
    refused: OUTSIDE,
    problem: { kind: 'joining', node: 'm1', isMember: false, managers: ['10.0.0.1:2377'] },
  },
  {
    title: 'A member that reaches no manager after a restart',
    swarm: { LocalNodeState: 'pending', NodeID: 'n1', RemoteManagers: REMOTE },
    refused: AS_WORKER,
    problem: { kind: 'joining', node: 'm1', isMember: true, managers: ['10.0.0.1:2377', '[fd00::2]:2377'] },
  },
  {
    title: 'A manager with expired certificates',
    swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: 'c1' } },
    refused: EXPIRED,
    problem: { kind: 'certificate-expired', node: 'm1', detail: EXPIRED },
  },
  {
    title: 'A manager without a quorum that lists the other managers',
    swarm: {
      LocalNodeState: 'active',
      ControlAvailable: true,
      Cluster: { ID: '' },
      Error: NO_LEADER,
      RemoteManagers: [{ NodeID: 'a', Addr: '10.0.0.1:2377' }],
    },
    refused: NO_LEADER,
    problem: {
      kind: 'no-leader',
      how: 'quorum',
      detail: NO_LEADER.slice('rpc error: code = Unknown desc = '.length),
      managers: ['10.0.0.1'],
    },
  },
  {
    title: 'A manager that found no leader in its 20 s',
    swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: '' }, Error: TIMEOUT },
    refused: TIMEOUT,
    problem: { kind: 'no-leader', how: 'timeout', detail: 'context deadline exceeded' },
  },
  {
    title: 'A manager that is being demoted',
    swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: 'c1' } },
    refused: 'rpc error: code = Unavailable desc = connection error',
    problem: { kind: 'not-ready', node: 'm1', detail: 'connection error' },
  },
]

for (const { title, swarm, refused, problem } of situations) {
  test(`${title}: ${problem.kind}`, async context => {
    const no = refusal(503, refused)
    const { endpoint } = await startFakeEngine(context, {
      '/info': { Name: 'm1', Swarm: swarm },
      '/nodes': no,
      '/services': no,
      '/tasks': no,
    })
    const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)
    assert.deepEqual(answer, { ok: false, problem })
  })
}

for (const state of ['error', 'pending']) {
  test(`A manager with the state "${state}" is read if it answers all calls`, async context => {
    const swarm = { LocalNodeState: state, ControlAvailable: true, Error: '', Cluster: { ID: 'c1' } }
    const { endpoint } = await startFakeEngine(context, { '/info': { Name: 'm1', Swarm: swarm } })
    assert((await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)).ok)
  })
}

for (const [version, isRead] of [
  ['1.9', false],
  ['1.23', false],
  ['1.24', true],
  ['1.41', true],
  [undefined, true],
] as const) {
  test(`API ${version ?? 'without a version'} is ${isRead ? 'accepted' : 'too old'}`, async context => {
    const { endpoint } = await startFakeEngine(context, { '/version': { ApiVersion: version } })
    const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)
    const problem = { kind: 'api-too-old', found: version, needed: '1.24' }
    if (isRead) assert(answer.ok)
    else assert.deepEqual(answer, { ok: false, problem })
  })
}

for (const [desired, calls] of [
  [2_000, []],
  [2_001, [{ nodes: 1, services: 1, tasks: 0, areTasksRequested: false }]],
] as const) {
  test(`A swarm that wants ${desired} tasks has ${calls.length} early reading before its tasks are requested`, async context => {
    const { endpoint, requests } = await startFakeEngine(context, {
      '/nodes': [apiNode({ name: 'm1' })],
      '/services': [apiService({ name: 'api', replicas: desired, status: [1, desired] })],
      '/tasks': apiTasks('api', ['m1']),
    })
    const earlyReadings: object[] = []

    const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE, { kind: 'full' }, early => {
      const [nodes, services, tasks] = [early.nodes.length, early.services.length, early.tasks.length]
      earlyReadings.push({ nodes, services, tasks, areTasksRequested: requests.includes('GET /tasks') })
    })

    assert.deepEqual(earlyReadings, calls)
    assert.equal(answer.ok && answer.value.tasks.length, 1)
  })
}
