import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { findServiceKind, isAlwaysServer, type TaskDates } from '../../../source/swarm/cluster/service-kind.ts'
import { readService } from '../../../source/swarm/snapshot/service.ts'
import { apiService } from '../../helpers/builders/api.ts'

type Fields = Partial<Parameters<typeof apiService>[0]> & { delayMs?: number; check?: string[] }

function serviceWith({ delayMs = 5000, check, ...fields }: Fields) {
  const raw = apiService({ name: 'one', ...fields })
  const RestartPolicy = { Condition: fields.restartCondition ?? 'any', Delay: delayMs * 1e6 }
  const ContainerSpec = { Image: 'one:1', ...(check && { Healthcheck: { Test: check } }) }
  return readService({ ...raw, Spec: { ...raw.Spec, TaskTemplate: { RestartPolicy, ContainerSpec } } })
}

const ran = (ms: number, state: TaskDates['state'] = 'complete', createdAt = 0) => ({
  state,
  createdAt,
  stateAt: createdAt + ms,
})
const ONCE = { restartCondition: 'on-failure' } as const
const NEVER = { restartCondition: 'none' } as const
const CRON = { labels: { 'swarm.cronjob.enable': 'true' } }
const GLOBAL = { ...ONCE, mode: { Global: {} } }
/** A task that has run for this long at the time of the test. */
const running = (ms: number) => ran(0, 'running', 3 * HOUR_MS - ms)
const declared = (value: string) => ({ labels: { 'swarmtop.keeps-running': value } })

const CASES: readonly (readonly [string, Fields, readonly TaskDates[], string])[] = [
  ['a job, whatever its label', { mode: { GlobalJob: {} }, ...declared('true') }, [], 'job'],
  ['no task has completed yet', ONCE, [ran(1000, 'running'), ran(1000, 'failed')], 'server'],
  ['on-failure, completed within an hour', ONCE, [ran(HOUR_MS)], 'one-shot'],
  ['on-failure, completed later', ONCE, [ran(HOUR_MS + 1)], 'server'],
  ['none, completed at any time', NEVER, [ran(900 * HOUR_MS)], 'one-shot'],
  ['none, an earlier task was stopped within a day', NEVER, [ran(24 * HOUR_MS, 'shutdown'), ran(1000)], 'one-shot'],
  ['none, an earlier task was stopped later', NEVER, [ran(24 * HOUR_MS + 1, 'shutdown'), ran(1000)], 'server'],
  [
    'an earlier task ran for long',
    ONCE,
    [ran(2 * HOUR_MS, 'shutdown'), ran(MINUTE_MS, 'complete', 2 * HOUR_MS)],
    'server',
  ],
  [
    'another task has been running for long',
    { ...ONCE, mode: { Global: {} } },
    [ran(1000, 'running'), ran(MINUTE_MS)],
    'server',
  ],
  [
    'another task has just started',
    { ...ONCE, mode: { Global: {} } },
    [ran(1000, 'running', 2.5 * HOUR_MS), ran(MINUTE_MS)],
    'one-shot',
  ],
  [
    'global, one has completed, and two have run ten minutes longer',
    GLOBAL,
    [ran(MINUTE_MS), running(11 * MINUTE_MS), running(11 * MINUTE_MS)],
    'server',
  ],
  [
    'global, and a further task has just started',
    GLOBAL,
    [ran(MINUTE_MS), running(11 * MINUTE_MS), running(11 * MINUTE_MS), running(1000)],
    'server',
  ],
  [
    'global, and two have run a little longer',
    GLOBAL,
    [ran(MINUTE_MS), running(11 * MINUTE_MS - 1), running(11 * MINUTE_MS - 1)],
    'one-shot',
  ],
  [
    'global, and a task has completed there before',
    GLOBAL,
    [
      { ...ran(MINUTE_MS), nodeId: 'w1' },
      { ...ran(MINUTE_MS, 'complete', HOUR_MS), nodeId: 'w1' },
      running(11 * MINUTE_MS),
      running(11 * MINUTE_MS),
    ],
    'server',
  ],
  [
    'global, and slow on a node that has joined',
    GLOBAL,
    [ran(MINUTE_MS), ran(MINUTE_MS), running(50 * MINUTE_MS)],
    'one-shot',
  ],
  ['global, and slower on one of two nodes', GLOBAL, [ran(MINUTE_MS), running(50 * MINUTE_MS)], 'one-shot'],
  [
    'global, and slower on one node after failures',
    GLOBAL,
    [ran(MINUTE_MS), ran(1000, 'failed'), ran(1000, 'failed'), running(50 * MINUTE_MS)],
    'one-shot',
  ],
  [
    'an earlier task never ran',
    ONCE,
    [ran(2 * HOUR_MS, 'rejected'), ran(MINUTE_MS, 'complete', 2 * HOUR_MS)],
    'one-shot',
  ],
  ['a port', { ...ONCE, ports: [{ PublishedPort: 80 }] }, [ran(1000)], 'server'],
  ['a route of a proxy', { ...ONCE, labels: { 'traefik.enable': 'true' } }, [ran(1000)], 'server'],
  ['no route of a proxy', { ...ONCE, labels: { 'traefik.enable': 'false' } }, [ran(1000)], 'one-shot'],
  ['a health check', { ...ONCE, check: ['CMD', 'true'] }, [ran(1000)], 'server'],
  ['a disabled health check', { ...ONCE, check: ['NONE'] }, [ran(1000)], 'one-shot'],
  ['two replicas', { ...ONCE, replicas: 2 }, [ran(1000)], 'server'],
  ['the label of a scheduler', { ...NEVER, ...CRON, replicas: 2 }, [], 'cron'],
  ...['1', 't', 'T', 'True'].map(value => [
    `the value ${value} for a scheduler`,
    { ...NEVER, labels: { 'swarm.cronjob.enable': value } },
    [],
    'cron',
  ]),
  ...['0', 'yes', 'tRuE', ''].map(value => [
    `the value "${value}" for a scheduler`,
    { ...NEVER, labels: { 'swarm.cronjob.enable': value } },
    [],
    'server',
  ]),
  ['the value 1 for a proxy', { ...ONCE, labels: { 'traefik.enable': '1' } }, [ran(1000)], 'server'],
  ['the label of a scheduler, but restarted', CRON, [ran(1000)], 'server'],
  ['a delay of a minute', { delayMs: MINUTE_MS }, [ran(1000)], 'timer'],
  ['a shorter delay', { delayMs: MINUTE_MS - 1 }, [ran(1000)], 'server'],
  ['a long delay, and only failures', { delayMs: HOUR_MS }, [ran(1000, 'failed')], 'server'],
  ['a long delay, and a run of an hour after it', { delayMs: MINUTE_MS }, [ran(MINUTE_MS + HOUR_MS)], 'timer'],
  [
    'a long delay, and the last run was longer',
    { delayMs: MINUTE_MS },
    [ran(1000), ran(2 * HOUR_MS, 'complete', 1000)],
    'server',
  ],
  [
    'a long delay, and an earlier task ran for long',
    { delayMs: MINUTE_MS },
    [ran(2 * HOUR_MS, 'shutdown'), ran(1000, 'complete', 2 * HOUR_MS)],
    'server',
  ],
  [
    'a long delay, and a task has been running for long',
    { delayMs: MINUTE_MS },
    [ran(1000), ran(1000, 'running', 1000)],
    'server',
  ],
  ['a delay of ten minutes, however long a task has lived', { delayMs: 10 * MINUTE_MS }, [ran(48 * HOUR_MS)], 'timer'],
  ['declared to keep running', { ...NEVER, ...declared('True') }, [ran(1000)], 'server'],
  ['declared to end', { ...ONCE, replicas: 2, ...declared('false') }, [], 'one-shot'],
  ['declared to end, and restarted', declared('false'), [], 'timer'],
]

for (const [name, fields, tasks, kind] of CASES) {
  const placed = tasks.map((task, index) => ({ nodeId: `node${index}`, ...task }))
  test(`${name}: ${kind}`, () => assert.equal(findServiceKind(serviceWith(fields), placed, 3 * HOUR_MS), kind))
}

test('the spec alone decides for some servers', () => {
  const fields: Fields[] = [{}, { ...ONCE, replicas: 2 }, ONCE, { delayMs: HOUR_MS }]
  assert.deepEqual(
    fields.map(one => isAlwaysServer(serviceWith(one))),
    [true, true, false, false],
  )
})
