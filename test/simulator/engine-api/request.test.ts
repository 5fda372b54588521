import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { seeded } from '../../helpers/properties.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const SPEC = {
  ...serviceSpec('api', { ports: [8081], update: { Parallelism: 2, Delay: 1e9, FailureAction: 'rollback' } }),
  TaskTemplate: {
    ContainerSpec: {
      Image: 'api:1',
      Env: ['A=1'],
      Labels: { a: 'b' },
      Mounts: [{ Type: 'volume', Source: 'a', Target: '/a' }],
      Healthcheck: { Test: ['CMD', 'true'], Interval: 1e9, Retries: 3 },
      Privileges: { CredentialSpec: { File: 'a' } },
      StopGracePeriod: 1e9,
      Hosts: ['10.0.0.1 a'],
      Ulimits: [{ Name: 'nofile', Hard: 1, Soft: 1 }],
    },
    Resources: { Limits: { NanoCPUs: 1e9 }, Reservations: { MemoryBytes: 1e8, GenericResources: [] } },
    RestartPolicy: { Condition: 'any', Delay: 1e9, MaxAttempts: 1, Window: 1e9 },
    Placement: { Constraints: ['node.role==worker'], Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.a' } }] },
    Networks: [{ Target: 'host', Aliases: ['a'] }],
    LogDriver: { Name: 'json-file' },
    ForceUpdate: 1,
  },
}

const VALID_BODIES: Readonly<Record<string, unknown>> = {
  '/services/create': SPEC,
  '/services/web/update?version=WEB': { ...SPEC, Name: 'web' },
  '/networks/create': {
    Name: 'net',
    Driver: 'overlay',
    IPAM: { Driver: 'default', Config: [{ Subnet: '10.9.0.0/24', Gateway: '10.9.0.1', IPRange: '10.9.0.0/25' }] },
    Options: { a: 'b' },
    Labels: { a: 'b' },
    Attachable: true,
  },
  '/secrets/create': { Name: 'key', Labels: { a: 'b' }, Data: 'aGVsbG8=', Templating: { Name: 'golang' } },
  '/configs/create': { Name: 'key', Labels: { a: 'b' }, Data: 'aGVsbG8=' },
  '/nodes/node4/update?version=NODE': { Name: '', Labels: { a: 'b' }, Role: 'worker', Availability: 'drain' },
  '/swarm/init': { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '10.0.1.1', ForceNewCluster: true, Spec: { Labels: {} } },
  '/swarm/join': { ListenAddr: '0.0.0.0', RemoteAddrs: ['10.0.1.1:2377'], JoinToken: 'SWMTKN-1-a-b' },
  '/swarm/unlock': { UnlockKey: 'SWMKEY-1-a' },
  '/swarm/update?version=10': {
    Name: 'default',
    Orchestration: { TaskHistoryRetentionLimit: 2 },
    Raft: {},
    Dispatcher: {},
  },
}

/** Values that are invalid for almost every field. */
const INVALID_VALUES = fc.oneof(
  fc.constantFrom<unknown>(
    ...[null, true, false, 0, -1, 1, 1.5, 1e9, 2 ** 53, 1.8e19, -9e18, 1e308],
    ...['', '-', '\0', '__proto__', 'constructor', '../../etc', 'a'.repeat(300), 'ä💥', '{{.Service', '[[', '(a+)+$'],
    ...[[], {}, [[]], [null], { '': '' }, { a: null }, ['a', 1], { length: -1 }],
  ),
  fc.jsonValue({ maxDepth: 3 }).map(value => value as unknown),
)

test('no request body causes an exception, and a refused body changes nothing', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...Object.keys(VALID_BODIES)),
      fc.array(fc.tuple(fc.nat(), INVALID_VALUES), { maxLength: 4 }),
      (path, replacements) => {
        const swarm = simulatedSwarm()
        swarm.create(serviceSpec('web'))
        const body = replacements.reduce(
          (value, [where, wrong]) => replacePart(value, where, wrong),
          VALID_BODIES[path],
        )
        const before = JSON.stringify(swarm.simulator.world)
        const reply = post(swarm.simulator, withVersions(swarm, path), JSON.stringify(body))
        if (reply.kind !== 'answer') return
        assert.ok(reply.status < 300 || JSON.parse(reply.body).message.length > 0, reply.body)
        assert.ok(!reply.body.includes('simulator'), reply.body)
        if (reply.status >= 400) assert.equal(JSON.stringify(swarm.simulator.world), before, reply.body)
        swarm.pass(2_000)
      },
    ),
    seeded(150),
  )
})

test('valid bodies are accepted', () => {
  for (const path of ['/services/create', '/services/web/update?version=WEB', '/networks/create', '/secrets/create']) {
    const swarm = simulatedSwarm()
    swarm.create(serviceSpec('web'))
    const reply = post(swarm.simulator, withVersions(swarm, path), JSON.stringify(VALID_BODIES[path]))
    const expected = path.includes('update') ? 200 : 201
    assert.equal(statusOf(reply), expected, JSON.stringify(reply))
  }
})

test('a body that is not JSON, or has a field of the wrong type, is refused with the reason', () => {
  const cases: readonly (readonly [body: string, message: string])[] = [
    ['{b', 'invalid JSON'],
    ['  ', 'invalid JSON'],
    ['{} {}', 'invalid JSON'],
    ['[]', 'invalid JSON: json: cannot unmarshal array into Go value of type swarm.ServiceSpec'],
    [
      '{"Name":1}',
      'invalid JSON: json: cannot unmarshal number 1 into Go struct field ServiceSpec.Name of type string',
    ],
    [
      '{"Mode":{"Replicated":{"Replicas":-1}}}',
      'invalid JSON: json: cannot unmarshal number -1 into Go struct field ServiceSpec.Mode.Replicated.Replicas of type uint64',
    ],
    [
      '{"TaskTemplate":{"ContainerSpec":{"Args":"sleep"}}}',
      'invalid JSON: json: cannot unmarshal string into Go struct field ServiceSpec.TaskTemplate.ContainerSpec.Args of type []string',
    ],
  ]
  const { simulator } = simulatedSwarm()
  for (const [body, message] of cases) {
    const reply = post(simulator, '/services/create', body)
    assert.equal(statusOf(reply), 400, body)
    assert.deepEqual(reply.kind === 'answer' && JSON.parse(reply.body), { message }, body)
  }
})

test('a body can be deep and long, and its keys can be any text', () => {
  const { simulator } = simulatedSwarm()
  const deep = `{"Name":"a","Deep":${'['.repeat(100_000)}${']'.repeat(100_000)}}`
  assert.equal(statusOf(post(simulator, '/configs/create', deep)), 400)
  const name = `${'a'.repeat(60_000)}!`
  assert.equal(statusOf(post(simulator, '/services/create', JSON.stringify({ ...SPEC, Name: name }))), 400)
  const labels = `{"name":"x","DATA":"aGk=","labels":{"__proto__":"p","constructor":"c"}}`
  assert.equal(statusOf(post(simulator, '/configs/create', labels)), 201)
  const reply = simulator.handle({ machine: 'node1', method: 'GET', path: '/configs/x', headers: {}, body: '' })
  assert.match(reply.kind === 'answer' ? reply.body : '', /"Labels":\{"__proto__":"p","constructor":"c"\}/)
  const filters = encodeURIComponent('{"label":{"__proto__":true},"__proto__":{"a":true}}')
  assert.equal(statusOf(get(simulator, `/configs?filters=${filters}`)), 400)
})

test('a service with too many replicas is refused', () => {
  const { simulator } = simulatedSwarm()
  for (const [replicas, status] of [
    [1e9, 501],
    [1.8e19, 400],
    [100_001, 501],
  ] as const) {
    const spec = { ...serviceSpec('web'), Mode: { Replicated: { Replicas: replicas } } }
    assert.equal(statusOf(post(simulator, '/services/create', JSON.stringify(spec))), status)
  }
})

/** Inserts the current versions: an update with an old version is refused whatever its body. */
function withVersions(swarm: SimulatedSwarm, path: string): string {
  const web = swarm.services().find(({ Spec }) => Spec?.Name === 'web')?.Version?.Index
  const node = swarm.nodes().find(({ Description }) => Description?.Hostname === 'node4')?.Version?.Index
  return path.replace('WEB', String(web)).replace('NODE', String(node))
}

type Simulator = ReturnType<typeof simulatedSwarm>['simulator']

function post(simulator: Simulator, path: string, body: string) {
  return simulator.handle({
    machine: 'node1',
    method: 'POST',
    path,
    headers: { 'content-type': 'application/json' },
    body,
  })
}

function get(simulator: Simulator, path: string) {
  return simulator.handle({ machine: 'node1', method: 'GET', path, headers: {}, body: '' })
}

function statusOf(reply: ReturnType<typeof post>): number {
  return reply.kind === 'answer' ? reply.status : 0
}

/** Replaces one part of `value` with `wrong`, or adds it. `where` selects the part. */
function replacePart(value: unknown, where: number, wrong: unknown): unknown {
  if (typeof value !== 'object' || value === null) return wrong
  const entries = Object.entries(value)
  const chosen = where % (entries.length + 1)
  if (chosen === entries.length) return Array.isArray(value) ? [...value, wrong] : { ...value, extra: wrong }
  const next = Math.floor(where / (entries.length + 1))
  const changed = entries.map(
    ([key, one], index) => [key, index === chosen ? replacePart(one, next, wrong) : one] as const,
  )
  return Array.isArray(value) ? changed.map(([, one]) => one) : Object.fromEntries(changed)
}

test('an API version that is too new is refused as JSON, and one that is too old as plain text', () => {
  const { simulator, call } = simulatedSwarm()
  const tooNew = 'client version 1.99 is too new. Maximum supported API version is 1.50'
  assert.deepEqual(call('GET', '/v1.99/nodes').value, { message: tooNew })
  const reply = simulator.handle({ machine: 'node1', method: 'GET', path: '/v1.12/nodes', headers: {}, body: '' })
  assert.ok(reply.kind === 'answer')
  assert.equal(reply.headers['Content-Type'], 'text/plain; charset=utf-8')
  assert.match(reply.body, /^client version 1\.12 is too old\. Minimum supported API version is 1\.24, please upgrade/)
})

test('endpoints that are not simulated answer 501, and unknown ones 404', () => {
  const { call } = simulatedSwarm()
  const cases: readonly (readonly [status: number, method: string, path: string])[] = [
    [501, 'POST', '/images/create'],
    [501, 'POST', '/v1.41/containers/web/pause'],
    [501, 'GET', '/images/library/redis:8/history'],
    [501, 'POST', '/build'],
    [501, 'GET', '/plugins/privileges'],
    [501, 'POST', '/volumes/create'],
    [501, 'POST', '/session'],
    [404, 'POST', '/containers/web/nosuch'],
    [404, 'PUT', '/nodes'],
    [404, 'GET', '/secrets/'],
    [404, 'GET', '/'],
  ]
  for (const [status, method, path] of cases) assert.equal(call(method, path).status, status, `${method} ${path}`)
  assert.deepEqual(call('POST', '/v1.41/containers/web/pause').value, {
    message: 'POST /containers/{id}/pause is not simulated',
  })
})

test('a body needs a content type, and an empty body does not', () => {
  const { simulator } = simulatedSwarm()
  const post = (body: string, type?: string) => {
    const headers = { 'content-type': type }
    const reply = simulator.handle({ machine: 'node1', method: 'POST', path: '/configs/create', headers, body })
    return reply.kind === 'answer' ? JSON.parse(reply.body).message : ''
  }
  assert.equal(post('{}'), 'malformed Content-Type header (): mime: no media type')
  assert.equal(post('{}', 'text/plain'), "unsupported Content-Type header (text/plain): must be 'application/json'")
  const nameless = 'rpc error: code = InvalidArgument desc = name must be provided'
  for (const type of [undefined, 'application/json', 'application/json; charset=utf-8'])
    assert.equal(post('', type), nameless)
})

test('clients with an API version below 1.41 get no ServiceStatus', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('web'))
  assert.doesNotMatch(swarm.call('GET', '/v1.40/services?status=nonsense').body, /ServiceStatus/)
  assert.match(swarm.call('GET', '/v1.41/services?status=1').body, /ServiceStatus/)
})

test('info contains only the fields of the requested API version', () => {
  const { call } = simulatedSwarm()
  const info = (version: string) => call('GET', `/v${version}/info`).value as Readonly<Record<string, unknown>>
  assert.deepEqual(
    ['1.41', '1.46', '1.50'].map(version => [
      'Containerd' in info(version),
      'FirewallBackend' in info(version),
      'BridgeNfIptables' in info(version),
    ]),
    [
      [false, false, true],
      [true, false, true],
      [true, true, false],
    ],
  )
  const { Components } = call('GET', '/version').value as { readonly Components: readonly { readonly Name: string }[] }
  assert.deepEqual(
    Components.map(({ Name }) => Name),
    ['Engine', 'containerd', 'runc', 'docker-init'],
  )
})

test('filters can be lists or sets, and nothing else', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('web'))
  const status = (filters: string) => swarm.call('GET', `/services?filters=${encodeURIComponent(filters)}`).status
  for (const filters of ['{}', 'null', '{"name":["web"]}', '{"name":{"web":true}}', '{"name":null}']) {
    assert.equal(status(filters), 200, filters)
  }
  for (const filters of [
    '[]',
    '1',
    '{"name":"web"}',
    '{"name":{"web":1}}',
    '{"name":[1]}',
    '{"name":["a"],"id":{"b":true}}',
  ]) {
    assert.equal(status(filters), 400, filters)
  }
})
