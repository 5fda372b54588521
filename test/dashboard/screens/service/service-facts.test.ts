import assert from 'node:assert/strict'
import { test } from 'node:test'
import { serviceFacts } from '../../../../source/dashboard/screens/service/service-facts.ts'
import type { ApiService, ApiServiceSpec } from '../../../../source/swarm/api/service.ts'
import { apiManager, apiNode, apiService, serviceIdOf } from '../../../helpers/builders/api.ts'
import type { StateChange } from '../../../helpers/builders/state.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { answered, linesOf, textsUnder } from '../../../helpers/rendering/fact-lines.ts'

const nodes = [
  apiManager('m1', { isLeader: true, labels: { zone: 'a' } }),
  apiNode({ name: 'w1', labels: { zone: 'a' } }),
  apiNode({ name: 'w2', labels: { zone: 'b' } }),
  apiNode({ name: 'w3', labels: { zone: 'b' }, availability: 'drain' }),
]

const factsOf = (service: ApiService, change: StateChange = {}) =>
  serviceFacts(
    stateOf({
      reading: { nodes, services: [service] },
      view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }, focus: 'service-facts' },
      change,
    }),
  )

type Template = NonNullable<ApiServiceSpec['TaskTemplate']>

function withTemplate(template: Template, spec: Partial<ApiServiceSpec> = {}): ApiService {
  const service = apiService({ name: 'api' })
  const { Spec } = service
  return { ...service, Spec: { ...Spec, ...spec, TaskTemplate: { ...Spec?.TaskTemplate, ...template } } }
}

const withConstraints = (constraints: readonly string[]) => factsOf(apiService({ name: 'api', constraints }))

test('each constraint lists the nodes that meet it, and the nodes for tasks meet all of them', () => {
  const facts = withConstraints(['node.role==worker', 'node.labels.zone!=a'])
  assert.deepEqual(textsUnder(facts, 'constraints'), [
    'node.role==worker  3 of 4 nodes: w1, w2, w3; not m1',
    'node.labels.zone!=a  2 of 4 nodes: w2, w3; not m1, w1',
  ])
  assert.deepEqual(textsUnder(facts, 'nodes'), ['1 of 4 nodes: w2'])
  assert.deepEqual(textsUnder(facts, 'unavailable'), ['w3: drained'])
})

test('a constraint may match no node or be invalid', () => {
  const none = withConstraints(['node.labels.zone==c'])
  assert.deepEqual(textsUnder(none, 'constraints'), ['node.labels.zone==c'])
  assert.deepEqual(textsUnder(none, 'nodes'), ['0 of 4 nodes meet all constraints'])
  const bad = withConstraints(['zone=c'])
  assert.deepEqual(textsUnder(bad, 'constraints'), ['zone=c'])
  assert.deepEqual(textsUnder(bad, 'nodes'), ['none: constraint expected one operator from ==, !='])
  assert.deepEqual(textsUnder(withConstraints([]), 'constraints'), ['none'])
})

test('only the first eight of many nodes are named', () => {
  const many = Array.from({ length: 300 }, (_, index) => apiNode({ name: `w${index + 1}` }))
  const state = stateOf({
    reading: { nodes: many, services: [apiService({ name: 'api', constraints: ['node.role==worker'] })] },
    view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } } },
  })
  assert.deepEqual(textsUnder(serviceFacts(state), 'nodes'), [
    '300 of 300 nodes: w1, w2, w3, w4, w5, w6, w7, w8 and 292 more',
  ])
})

test('the image and its digest have separate lines, but are copied together', () => {
  const facts = factsOf(apiService({ name: 'api', image: 'shop/api:1.9@sha256:0123' }))
  assert.deepEqual(textsUnder(facts, 'image'), ['shop/api:1.9'])
  assert.deepEqual(textsUnder(facts, 'digest'), ['sha256:0123'])
  assert.equal(facts.find(({ label }) => label === 'image')?.copies, 'shop/api:1.9@sha256:0123')
})

test('a network is shown by ID until its name is loaded, and can be opened', () => {
  const service = withTemplate({ Networks: [{ Target: 'net1' }, { Target: 'net2' }] })
  assert.deepEqual(textsUnder(factsOf(service), 'networks'), ['net1', 'net2'])
  const resources = answered({ kind: 'networks' }, [{ Id: 'net1', Name: 'front' }])
  const facts = factsOf(service, { resources })
  assert.deepEqual(textsUnder(facts, 'networks'), ['front', 'net2'])
  const [first] = facts.filter(({ label }) => label === 'networks')
  assert.deepEqual(first?.opens, { kind: 'inspect', ref: { kind: 'network', id: 'net1' } })
})

test('ports, mounts, secrets and configs have one line each', () => {
  const service = withTemplate({
    ContainerSpec: {
      Image: 'api:1',
      Mounts: [
        { Type: 'volume', Source: 'data', Target: '/data' },
        { Type: 'bind', Source: '/etc', Target: '/host', ReadOnly: true },
        { Type: 'tmpfs', Target: '/scratch', TmpfsOptions: { SizeBytes: 1048576 } },
        { Type: 'volume', Target: '/cache' },
      ],
      Hosts: ['10.1.2.3 extra'],
      DNSConfig: { Nameservers: ['9.9.9.9'] },
      Secrets: [{ SecretID: 's', SecretName: 'key', File: { Name: 'key.pem' } }],
      Configs: [{ ConfigID: 'c', ConfigName: 'conf', File: { Name: '/etc/api.yaml' } }],
    },
  })
  const Ports = [
    { Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' },
    { Protocol: 'udp', TargetPort: 53, PublishMode: 'host' },
  ]
  const facts = factsOf({ ...service, Endpoint: { Ports } })
  assert.deepEqual(textsUnder(facts, 'ports'), [
    '8080 → 80/tcp  ingress: on every node',
    'any free port → 53/udp  host: on the nodes with a task',
  ])
  assert.deepEqual(textsUnder(facts, 'mounts'), [
    'volume data → /data',
    'bind /etc → /host  read-only',
    'tmpfs → /scratch  at most 1 MiB',
    'volume anonymous → /cache',
  ])
  assert.deepEqual(textsUnder(facts, 'hosts file'), ['10.1.2.3 extra'])
  assert.deepEqual(textsUnder(facts, 'name servers'), ['9.9.9.9'])
  assert.deepEqual(textsUnder(facts, 'secrets'), ['key → /run/secrets/key.pem'])
  assert.deepEqual(textsUnder(facts, 'configs'), ['conf → /etc/api.yaml'])
})

test('values of variables and of secret log options are masked', () => {
  const facts = factsOf(
    withTemplate({
      ContainerSpec: { Image: 'api:1', Args: ['serve', '--name', "it's"], Env: ['TOKEN=hush', 'LEVEL=hush'] },
      LogDriver: { Name: 'splunk', Options: { 'splunk-token': 'hush', 'splunk-url': 'https://logs' } },
    }),
  )
  assert.deepEqual(textsUnder(facts, 'environment'), ['TOKEN=•••', 'LEVEL=•••'])
  assert.deepEqual(textsUnder(facts, 'arguments'), [`serve --name 'it'\\''s'`])
  assert.deepEqual(textsUnder(facts, 'log options'), ['splunk-token=•••', 'splunk-url=https://logs'])
  assert.doesNotMatch(linesOf(facts).join('\n'), /hush/)
})

test('the health check shows its interval during the start if the engine supports one', () => {
  const paceOf = (Healthcheck: object, version = '28.2.2') => {
    const facts = serviceFacts(
      stateOf({
        reading: {
          nodes: nodes.map(node => ({
            ...node,
            Description: { ...node.Description, Engine: { EngineVersion: version } },
          })),
          services: [withTemplate({ ContainerSpec: { Image: 'api:1', Healthcheck } })],
        },
        view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }, focus: 'service-facts' },
      }),
    )
    return facts.find(({ id }) => id === 'health check pace')?.parts[0]?.text.split(', timeout')[0]
  }
  const check = { Test: ['CMD', 'true'], Interval: 45e9, StartPeriod: 20e9, StartInterval: 2e9 }
  assert.equal(paceOf(check), 'every 2 s while starting, then every 45 s')
  assert.equal(paceOf({ ...check, StartInterval: 0 }), 'every 5 s while starting, then every 45 s')
  assert.equal(paceOf({ ...check, StartPeriod: 0 }), 'every 45 s')
  assert.equal(paceOf({ ...check, StartInterval: 0 }, '24.0.9'), 'every 45 s')
})

test('the limits include the swap that a task may use', () => {
  const limitsOf = (SwapBytes: number) =>
    factsOf(withTemplate({ Resources: { Limits: { MemoryBytes: 2 ** 29 }, SwapBytes, MemorySwappiness: 10 } }))
  assert.deepEqual(textsUnder(limitsOf(2 ** 28), 'limits'), ['512 MiB, 256 MiB swap'])
  assert.deepEqual(textsUnder(limitsOf(-1), 'limits'), ['512 MiB, unlimited swap'])
  assert.deepEqual(textsUnder(limitsOf(-1), 'swappiness'), ['10'])
})

test('the settings for restarts, stops, resources, updates and rollbacks are explained', () => {
  const facts = factsOf(
    withTemplate(
      {
        RestartPolicy: { Condition: 'on-failure', Delay: 2e9, MaxAttempts: 3, Window: 60e9 },
        ContainerSpec: { Image: 'api:1', StopGracePeriod: 90e9, StopSignal: 'SIGINT', Healthcheck: { Test: ['NONE'] } },
        Resources: { Limits: { NanoCPUs: 5e8, Pids: 100 }, Reservations: { MemoryBytes: 2 ** 28 } },
      },
      {
        UpdateConfig: { Parallelism: 2, Delay: 10e9, FailureAction: 'rollback', MaxFailureRatio: 0.25, Monitor: 30e9 },
      },
    ),
  )
  assert.deepEqual(textsUnder(facts, 'restart'), ['on failure, delay 2 s, at most 3 times in 1 min'])
  assert.deepEqual(textsUnder(facts, 'stop'), ['SIGINT, SIGKILL after 1 min 30 s'])
  assert.deepEqual(textsUnder(facts, 'health check'), ['disabled'])
  assert.deepEqual(textsUnder(facts, 'reservations'), ['256 MiB'])
  assert.deepEqual(textsUnder(facts, 'limits'), ['0.5 CPU, 100 PIDs'])
  const lines = linesOf(facts)
  assert.deepEqual(lines.slice(lines.indexOf('# Update'), lines.indexOf('# Rollback') + 4), [
    '# Update',
    'pace: 2 at a time, delay 10 s',
    'order: old task stops first',
    'on failure: roll back if more than 25% of the new tasks fail within 30 s',
    '# Rollback',
    'pace: 1 at a time, no delay',
    'order: old task stops first',
    'on failure: pause if a new task fails within 5 s',
  ])
})

test('every line of the page has a unique ID', () => {
  const service = withTemplate(
    {
      ContainerSpec: {
        Image: 'api:1',
        Env: ['A=1', 'A=2'],
        Labels: { a: 'x' },
        Mounts: [{ Target: '/a' }, { Target: '/a' }],
      },
      Networks: [{ Target: 'n' }],
      Placement: { Constraints: ['node.role==worker', 'node.role==worker'] },
    },
    { Labels: { a: 'x', image: 'y' } },
  )
  const facts = factsOf(service)
  assert.equal(new Set(facts.map(({ id }) => id)).size, facts.length)
})

test('the facts stay the same object while only the time changes', () => {
  const state = stateOf({ view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } } } })
  assert.equal(serviceFacts(state), serviceFacts({ ...state, now: state.now + 1 }))
})

test('secrets in labels are masked, on the screen and in copies', () => {
  const labels = { 'traefik.token': 'hunter2', proxy: 'https://me:hunter2@proxy' }
  const facts = factsOf(withTemplate({ ContainerSpec: { Image: 'api:1', Labels: labels } }, { Labels: labels }))
  const text = JSON.stringify(facts)
  assert.ok(!text.includes('hunter2') && text.includes('proxy=https://me:•••@proxy'))
})
