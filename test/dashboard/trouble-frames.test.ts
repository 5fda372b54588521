import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../source/basics/time-units.ts'
import { openWhy } from '../../source/dashboard/features/navigation/open-why.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf, timeAgo } from '../helpers/builders/api.ts'
import type { ReportedSwarm } from '../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../helpers/builders/reported-swarms.ts'
import { resourcesWith } from '../helpers/builders/resource.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { createFrameCheck } from '../helpers/rendering/expect-frame.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const nodes = [
  apiManager('m1', { isLeader: true }),
  apiNode({ name: 'w1', address: '10.0.0.2' }),
  apiNode({ name: 'w2', address: '10.0.0.3' }),
]

type Fields<Build extends (fields: never) => unknown> = Partial<Parameters<Build>[0]>

const createReading = (service: Fields<typeof apiService>, ...tasks: readonly Fields<typeof apiTask>[]) => ({
  nodes,
  services: [apiService({ name: 'shop', ...service })],
  tasks: tasks.map(fields => apiTask({ service: 'shop', slot: 1, ...fields })),
})

const createFailures = (fields: Fields<typeof apiTask>) =>
  [1, 2, 3].map(times => ({ createdAgoMs: times * 10 * SECOND_MS, node: 'w1', ...fields }))

const HEALTHCHECK = { Test: ['CMD', 'check'], Interval: 10e9, Retries: 3 }

function withHealthCheck({ services, ...reading }: ReturnType<typeof createReading>) {
  const checked = services.map(service => {
    const template = service.Spec?.TaskTemplate
    const container = { ...template?.ContainerSpec, Healthcheck: HEALTHCHECK }
    return { ...service, Spec: { ...service.Spec, TaskTemplate: { ...template, ContainerSpec: container } } }
  })
  return { ...reading, services: checked }
}

const FAILED_TASK = 'abcdefghijklmnopqrstuvwx1'
const PAUSED = {
  State: 'paused',
  StartedAt: timeAgo(HOUR_MS),
  Message: `update paused due to failure or early termination of task ${FAILED_TASK}`,
}

type Trouble = ReportedSwarm & { readonly service?: string; readonly expectedTexts: readonly RegExp[] }

/** Readings with a problem, the affected service, and the texts that must name the problem and its cause. */
const TROUBLES: Readonly<Record<string, Trouble>> = {
  new: {
    ...REPORTED_SWARMS['stuck-tasks'],
    service: 'tiny_echo',
    expectedTexts: [/[▲✗] New 2 h/, /tiny_default \(10\.135\.0\.0\/30\) has no free address/],
  },
  pending: {
    reading: createReading(
      { constraints: ['node.labels.disk==ssd'] },
      {
        state: 'pending',
        error: 'no suitable node (scheduling constraints not satisfied on 3 nodes)',
        createdAgoMs: HOUR_MS,
      },
    ),
    expectedTexts: [/[▲✗] Pending/, /m1, w1, w2: does not meet node\.labels\.disk==ssd/],
  },
  assigned: {
    ...REPORTED_SWARMS['stuck-tasks'],
    service: 'agent',
    expectedTexts: [/[▲✗] Assigned 3 h: w1 has not accepted it/, /the engine on w1 hangs/],
  },
  preparing: {
    ...REPORTED_SWARMS['stuck-tasks'],
    service: 'queue',
    expectedTexts: [/[▲✗] Preparing 39 min on w1/, /a large image, a slow registry/],
  },
  starting: {
    reading: withHealthCheck(createReading({}, { state: 'starting', node: 'w1', createdAgoMs: 20 * MINUTE_MS })),
    expectedTexts: [/[▲✗] Starting 20 min on w1/, /a health check that cannot pass/],
  },
  rejected: {
    ...REPORTED_SWARMS['slow-and-old'],
    service: 'auth',
    expectedTexts: [/Can't pull reg\.lan:5000\/auth:7/, /registry.* login/],
  },
  failed: {
    reading: createReading(
      {},
      ...createFailures({ state: 'failed', error: 'task: non-zero exit (137)', exitCode: 137, desired: 'shutdown' }),
      { state: 'ready', desired: 'ready', node: 'w1', createdAgoMs: SECOND_MS },
    ),
    expectedTexts: [/[▲✗] Keeps crashing Exit code 137/, /w1 ran out of memory/],
  },
  complete: {
    reading: createReading(
      { restartCondition: 'on-failure', ports: [{ PublishedPort: 80, TargetPort: 80, Protocol: 'tcp' }] },
      { state: 'complete', desired: 'shutdown', node: 'w1', exitCode: 0, createdAgoMs: HOUR_MS },
    ),
    expectedTexts: [/[▲✗] Exited Exit code 0/, /Not restarted/, /the restart condition is on-failure/],
  },
  'removed-node': {
    reading: createReading(
      { mode: { GlobalJob: {} }, jobIteration: 0, status: [0, 1, 2] },
      ...['w1', 'w2'].map(node => ({ slot: 0, node, state: 'complete', desired: 'complete', jobIteration: 0 })),
      { slot: 0, node: 'w9', state: 'pending', desired: 'complete', jobIteration: 0, createdAgoMs: 3 * HOUR_MS },
    ),
    expectedTexts: [/Node node-w9 is no longer in the swarm/, /The job keeps waiting for this node/],
  },
  'stalled-update': {
    ...REPORTED_SWARMS['still-update'],
    expectedTexts: [/stalled 1\/4/, /no progress for about an hour/, /Swarm has probably lost track/],
  },
  'paused-update': {
    reading: {
      nodes,
      services: [apiService({ name: 'shop', image: 'shop:2', replicas: 2, update: PAUSED })],
      tasks: [
        apiTask({ service: 'shop', slot: 1, node: 'w1', image: 'shop:2', createdAgoMs: 50 * MINUTE_MS }),
        apiTask({ service: 'shop', slot: 2, node: 'w2', image: 'shop:1', createdAgoMs: 20 * HOUR_MS }),
        apiTask({
          id: FAILED_TASK,
          service: 'shop',
          slot: 1,
          node: 'w1',
          image: 'shop:2',
          state: 'failed',
          desired: 'shutdown',
          error: 'task: non-zero exit (3)',
          exitCode: 3,
          createdAgoMs: 55 * MINUTE_MS,
        }),
      ],
    },
    expectedTexts: [/The update is paused .* Exit code 3, once on w1/, /1 old task still runs/, /shop\.1 is running/],
  },
  'node-down': {
    ...REPORTED_SWARMS['global-on-dead-node'],
    service: 'agent',
    expectedTexts: [/dead is down, so the state of agent\.dead is unknown/],
  },
}

/** The text on the screen without frames and line ends. */
const textOf = (frame: string) => frame.replace(/[^\p{L}\p{N}\p{P}\p{Sm}$▲✗ ]|[│┃]/gu, ' ').replace(/\s+/g, ' ')

const expectAtSize = createFrameCheck({ none: ['trouble-failed', 'trouble-pending', 'trouble-node-down'] })

for (const [name, { reading, replies = {}, service = 'shop', expectedTexts }] of Object.entries(TROUBLES)) {
  for (const [columns, rows] of [
    [80, 24],
    [120, 36],
  ] as const) {
    test(`w shows the problem and its cause for "${name}" at ${columns}x${rows}`, () => {
      const state = openWhy(
        stateOf({
          columns,
          rows,
          reading,
          change: resourcesWith({ kind: 'networks' }, { value: replies['/networks'] ?? [] }),
          view: { focus: 'services', selection: { services: serviceIdOf(service) } },
        }),
      )
      const frame = frameOf(state)
      for (const text of expectedTexts) assert.match(textOf(frame), text)
      expectAtSize(`trouble-${name}`, state)
    })
  }
}
