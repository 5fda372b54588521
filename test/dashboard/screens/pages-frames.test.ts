import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiService, ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import {
  apiManager,
  apiNode,
  apiService,
  apiTask,
  apiTasks,
  nodeIdOf,
  serviceIdOf,
  timeAgo,
} from '../../helpers/builders/api.ts'
import { largeReading, strangeReading, troubledReading } from '../../helpers/builders/readings.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import type { StateChange } from '../../helpers/builders/state.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { createFrameCheck } from '../../helpers/rendering/expect-frame.ts'
import { answered } from '../../helpers/rendering/fact-lines.ts'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

type PageFields = { readonly reading: Partial<ApiReading>; readonly change?: StateChange }

const expectAtSize = createFrameCheck({
  both: ['pages-node-tasks', 'pages-stack'],
  wide: [
    'pages-nodes-down',
    'pages-services-updating',
    'pages-node-facts',
    'pages-node-drained',
    'pages-node-down',
    'pages-service-spec',
    'pages-service-global',
    'pages-service-progress',
    'pages-service-paused',
    'pages-service-change',
    'pages-service-job',
  ],
  none: ['pages-overview', 'pages-stacks', 'pages-nodes-large', 'pages-nodes-strange', 'pages-service-tasks'],
})

function testFrames(name: string, screen: ScreenRef, focus: string, { reading, change = {} }: PageFields) {
  for (const [columns, rows] of SIZES) {
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, reading, change, view: { screen, focus } })
      expectAtSize(`pages-${name}`, state)
    })
  }
}

const GIB = 2 ** 30
const SHOP = { 'com.docker.stack.namespace': 'shop' }

type Template = NonNullable<ApiServiceSpec['TaskTemplate']>

function withSpec(service: ApiService, template: Template, spec: Partial<ApiServiceSpec> = {}): ApiService {
  return {
    ...service,
    Spec: { ...service.Spec, ...spec, TaskTemplate: { ...service.Spec?.TaskTemplate, ...template } },
  }
}

const reservations = { NanoCPUs: 5e8, MemoryBytes: GIB }

/** The update of web is half done, the update of api is paused, and a job is running. */
const web = withSpec(
  apiService({
    name: 'shop_web',
    replicas: 6,
    status: [6, 6],
    labels: { ...SHOP, team: 'front' },
    constraints: ['node.role==worker', 'node.labels.zone!=c'],
    reservations,
    ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }],
    update: { State: 'updating', StartedAt: timeAgo(2 * MINUTE_MS), Message: 'update in progress' },
  }),
  {
    Networks: [{ Target: 'net-front' }, { Target: 'net-back' }],
    ContainerSpec: {
      Image: 'registry.example.com/shop/web:2.4@sha256:5f3c9a0b1d2e',
      Args: ['serve', '--port', '80'],
      Env: ['API_URL=http://api', 'SESSION_KEY=hush'],
      Mounts: [{ Type: 'volume', Source: 'assets', Target: '/srv/assets', ReadOnly: true }],
      Secrets: [{ SecretID: 'secret-tls', SecretName: 'tls-key', File: { Name: 'tls.key' } }],
      Configs: [{ ConfigID: 'config-web', ConfigName: 'web.conf', File: { Name: '/etc/web.conf' } }],
      StopGracePeriod: 30e9,
      Healthcheck: { Test: ['CMD-SHELL', 'wget -q -O- localhost/health'], Interval: 5e9, Retries: 2 },
    },
    RestartPolicy: { Condition: 'on-failure', Delay: 5e9, MaxAttempts: 3, Window: 120e9 },
  },
  { UpdateConfig: { Parallelism: 2, Delay: 10e9, Monitor: 30e9, FailureAction: 'rollback', Order: 'start-first' } },
)

const api = apiService({
  name: 'shop_api',
  replicas: 3,
  status: [2, 3],
  labels: SHOP,
  update: {
    State: 'paused',
    StartedAt: timeAgo(10 * MINUTE_MS),
    Message: 'update paused due to failure or early termination of task 8zq1y2failedfailedfailed00',
  },
})

const job = apiService({
  name: 'reindex',
  mode: { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 4 } },
  status: [2, 2, 1],
  jobIteration: 3,
})

const shopReading: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true, address: '10.0.0.1', labels: { zone: 'a' } }),
    apiManager('m2', { address: '10.0.0.2', labels: { zone: 'b' } }),
    apiManager('m3', {
      address: '10.0.0.3',
      labels: { zone: 'c' },
      state: 'down',
      reachability: 'unreachable',
      message: 'heartbeat failure',
    }),
    apiNode({
      name: 'w1',
      address: '10.0.0.4',
      labels: { zone: 'a', disk: 'ssd' },
      engineLabels: { rack: '7' },
      resources: { NanoCPUs: 4e9, MemoryBytes: 8 * GIB },
    }),
    apiNode({ name: 'w2', address: '10.0.0.5', labels: { zone: 'b' } }),
    apiNode({ name: 'w3', address: '10.0.0.6', labels: { zone: 'b' }, availability: 'drain' }),
  ],
  services: [
    web,
    {
      ...api,
      PreviousSpec: {
        ...api.Spec,
        TaskTemplate: {
          ...api.Spec.TaskTemplate,
          ContainerSpec: { ...api.Spec.TaskTemplate.ContainerSpec, User: 'api' },
        },
      },
    },
    job,
    apiService({ name: 'agent', mode: { Global: {} }, status: [4, 4], constraints: ['node.hostname==w1'] }),
  ],
  tasks: [
    ...['w1', 'w2', 'w1'].map((node, index) =>
      apiTask({
        service: 'shop_web',
        slot: index + 1,
        node,
        reservations,
        createdAgoMs: 90 * SECOND_MS,
        stateAgoMs: 80 * SECOND_MS,
      }),
    ),
    apiTask({
      service: 'shop_web',
      slot: 4,
      node: 'w2',
      state: 'preparing',
      reservations,
      createdAgoMs: 6 * SECOND_MS,
    }),
    ...[4, 5, 6].map(slot =>
      apiTask({ service: 'shop_web', slot, node: 'w3', reservations, createdAgoMs: 5 * HOUR_MS }),
    ),
    ...apiTasks('shop_api', ['m1', 'm2']),
    apiTask({
      id: '8zq1y2failedfailedfailed00',
      service: 'shop_api',
      slot: 3,
      node: 'w1',
      state: 'failed',
      error: 'task: non-zero exit (1): cannot read /etc/api.yaml: no such file or directory',
      exitCode: 1,
      createdAgoMs: 9 * MINUTE_MS,
      stateAgoMs: 8 * MINUTE_MS,
    }),
    apiTask({
      service: 'shop_api',
      slot: 3,
      node: 'w1',
      state: 'ready',
      desired: 'ready',
      createdAgoMs: 4 * SECOND_MS,
    }),
    apiTask({
      service: 'reindex',
      slot: 0,
      node: 'w1',
      state: 'complete',
      desired: 'complete',
      jobIteration: 3,
      createdAgoMs: 5 * MINUTE_MS,
    }),
    apiTask({ service: 'reindex', slot: 1, node: 'w1', jobIteration: 3, createdAgoMs: MINUTE_MS }),
    apiTask({ service: 'reindex', slot: 2, node: 'w2', jobIteration: 3, createdAgoMs: MINUTE_MS }),
    ...['m1', 'm2', 'w1', 'w2'].map(node => apiTask({ service: 'agent', node })),
  ],
}

const previousSpec: ApiServiceSpec = {
  ...web.Spec,
  Labels: SHOP,
  TaskTemplate: {
    ...web.Spec?.TaskTemplate,
    ContainerSpec: {
      ...web.Spec?.TaskTemplate?.ContainerSpec,
      Image: 'registry.example.com/shop/web:2.3@sha256:77aa01020304',
      Env: ['SESSION_KEY=other', 'API_URL=http://api'],
    },
  },
}

const resources = {
  ...answered({ kind: 'networks' }, [
    { Id: 'net-front', Name: 'shop_front', Driver: 'overlay', Scope: 'swarm', Labels: SHOP },
    { Id: 'net-back', Name: 'shop_back', Driver: 'overlay', Scope: 'swarm', Labels: SHOP },
  ]),
  ...answered(
    { kind: 'node', id: nodeIdOf('w1') },
    {
      Description: {
        Engine: {
          Plugins: [
            { Type: 'Network', Name: 'bridge' },
            { Type: 'Network', Name: 'overlay' },
            { Type: 'Volume', Name: 'local' },
          ],
        },
        TLSInfo: { CertIssuerSubject: 'MBMxETAPBgNVBAMTCHN3YXJtLWNh' },
      },
    },
  ),
}

const shop: PageFields = { reading: shopReading, change: { resources } }
const serviceScreen = (name: string): ScreenRef => ({
  kind: 'service',
  ref: { kind: 'service', id: serviceIdOf(name) },
})
const nodeScreen = (name: string): ScreenRef => ({ kind: 'node', ref: { kind: 'node', id: nodeIdOf(name) } })

testFrames('overview', { kind: 'overview' }, 'services', shop)
testFrames('overview-empty', { kind: 'overview' }, 'services', {
  reading: { nodes: [apiManager('m1', { isLeader: true })] },
})
testFrames('nodes-down', { kind: 'nodes' }, 'nodes', shop)
testFrames('nodes-large', { kind: 'nodes' }, 'nodes', { reading: largeReading })
testFrames('nodes-strange', { kind: 'nodes' }, 'nodes', { reading: strangeReading })
testFrames('node-tasks', nodeScreen('w1'), 'tasks', shop)
testFrames('node-facts', nodeScreen('w1'), 'node-facts', shop)
testFrames('node-drained', nodeScreen('w3'), 'node-facts', shop)
testFrames('moved-network', { kind: 'overview' }, 'nodes', { reading: REPORTED_SWARMS['moved-network'].reading })
testFrames('node-down', nodeScreen('m3'), 'node-facts', shop)
testFrames('node-gone', nodeScreen('gone'), 'tasks', shop)
testFrames('node-strange', nodeScreen('🐳-whale'), 'node-facts', { reading: strangeReading })
testFrames('services-updating', { kind: 'services' }, 'services', shop)
testFrames('services-none', { kind: 'services' }, 'services', {
  reading: { nodes: [apiManager('m1', { isLeader: true })] },
})
testFrames('service-slots', serviceScreen('shop_web'), 'slots', shop)
testFrames('service-tasks', serviceScreen('shop_web'), 'tasks', shop)
testFrames('service-progress', serviceScreen('shop_web'), 'progress', shop)
testFrames('service-spec', serviceScreen('shop_web'), 'service-facts', shop)
testFrames('service-change', serviceScreen('shop_web'), 'spec-diff', {
  ...shop,
  reading: { ...shopReading, services: [{ ...web, PreviousSpec: previousSpec }, ...shopReading.services.slice(1)] },
})
testFrames('service-paused', serviceScreen('shop_api'), 'progress', shop)
testFrames('service-job', serviceScreen('reindex'), 'progress', shop)
testFrames('service-global', serviceScreen('agent'), 'service-facts', shop)
testFrames('service-at-rest', serviceScreen('agent'), 'progress', { reading: troubledReading })
testFrames('service-strange', serviceScreen('two\nlines\tand tab'), 'progress', { reading: strangeReading })
testFrames('stacks', { kind: 'stacks' }, 'stacks', shop)
testFrames('stacks-none', { kind: 'stacks' }, 'stacks', { reading: troubledReading })
testFrames('stack', { kind: 'stack', ref: { kind: 'stack', id: 'shop' } }, 'services', shop)
testFrames('stack-tasks', { kind: 'stack', ref: { kind: 'stack', id: 'shop' } }, 'tasks', shop)
testFrames('stack-networks', { kind: 'stack', ref: { kind: 'stack', id: 'shop' } }, 'networks', shop)

const manySlots: Partial<ApiReading> = {
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
  services: [apiService({ name: 'many', replicas: 300, update: { State: 'updating', StartedAt: timeAgo(MINUTE_MS) } })],
  tasks: Array.from({ length: 300 }, (_, index) =>
    apiTask({ service: 'many', slot: index + 1, node: 'w1', createdAgoMs: index < 40 ? 30 * SECOND_MS : HOUR_MS }),
  ),
}

testFrames('service-300-slots', serviceScreen('many'), 'progress', { reading: manySlots })
