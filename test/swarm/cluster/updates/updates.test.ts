import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { ApiService } from '../../../../source/swarm/api/service.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { findStalledUpdate } from '../../../../source/swarm/cluster/updates/updates.ts'
import { createStatusReport } from '../../../../source/swarm/status-report.ts'
import { apiManager, apiNode, apiService, apiTask, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, problemsIn, reportAdvice, verdictOf } from '../../../helpers/builders/cluster.ts'
import { reportedCluster } from '../../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'

const nodes = [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3'), apiNode({ name: 'w1' })]

test('an update without progress for three days is a problem, and the doctor says the same', () => {
  const cluster = reportedCluster(REPORTED_SWARMS['stalled-update'])
  const text = 'The update of shop has made no progress for 3 days: 1 of 4 tasks replaced'
  assert.equal(verdictOf(cluster), 'degraded')
  assert.deepEqual(
    problemsIn(cluster).map(problem => problem.text),
    [text],
  )
  const advice = reportAdvice(cluster).find(({ kind }) => kind === 'update-stalled')
  assert.equal(advice?.text, text)
  assert.deepEqual(advice?.commands, [
    'docker service update --force shop',
    'docker service rollback shop',
    'docker service ps --no-trunc shop',
  ])
})

test('the tasks of a service are searched once per reading, not once per frame', () => {
  const cluster = reportedCluster(REPORTED_SWARMS['stalled-update'])
  const [shop] = cluster.services
  assert.ok(shop)
  assert.notEqual(findStalledUpdate(shop, cluster), null)
  assert.equal(findStalledUpdate(shop, cluster), findStalledUpdate(shop, cluster))
})

test('the JSON of a stalled update has its duration', () => {
  const cluster = reportedCluster(REPORTED_SWARMS['stalled-update'])
  const source = { kind: 'engine', name: 'test' } as const
  assert.deepEqual(
    createStatusReport({ cluster, problems: problemsIn(cluster), source, time: '', advice: [] }).problems,
    [
      {
        severity: 'degraded',
        object: 'service shop',
        kinds: ['update-stalled'],
        text: 'The update of shop has made no progress for 3 days: 1 of 4 tasks replaced',
      },
    ],
  )
})

type Case = {
  readonly agoMs: number
  readonly state?: string
  readonly spec?: ApiService['Spec']
  readonly task?: Partial<Parameters<typeof apiTask>[0]>
  readonly others?: readonly ApiTask[]
}

/**
 * The problems of an update of two tasks that began `agoMs` ago. Its first new task has not changed its state since
 * then.
 */
function problemsOf({ agoMs, state = 'updating', spec = {}, task = {}, others }: Case): readonly string[] {
  const service = apiService({
    name: 'web',
    image: 'web:2',
    replicas: 2,
    update: { State: state, StartedAt: timeAgo(agoMs) },
  })
  const cluster = clusterOf({
    nodes,
    services: [{ ...service, UpdatedAt: timeAgo(agoMs), Spec: { ...service.Spec, ...spec } }],
    tasks: [
      apiTask({ service: 'web', slot: 1, node: 'w1', image: 'web:1', createdAgoMs: 2 * DAY_MS, desired: 'shutdown' }),
      apiTask({
        service: 'web',
        slot: 1,
        image: 'web:2',
        createdAgoMs: agoMs,
        ...(task.state === 'pending' ? {} : { node: 'w1' }),
        ...task,
      }),
      ...(others ?? [apiTask({ service: 'web', slot: 2, node: 'w1', image: 'web:1', createdAgoMs: 2 * DAY_MS })]),
    ],
  })
  return problemsIn(cluster)
    .filter(({ text }) => text.includes('no progress'))
    .map(({ text }) => text)
}

describe('slow updates are not a problem', () => {
  const delay = { UpdateConfig: { Delay: 2 * HOUR_MS * 1e6 } }
  const cases: readonly (readonly [name: string, slow: Case])[] = [
    ['ten minutes without a change', { agoMs: 10 * MINUTE_MS }],
    ['a delay of two hours between the tasks', { agoMs: 2 * HOUR_MS, spec: delay }],
    ['an image that is pulled for 50 minutes', { agoMs: 50 * MINUTE_MS, task: { state: 'preparing' } }],
    [
      'a container that has an hour to become healthy',
      {
        agoMs: HOUR_MS,
        task: { state: 'starting' },
        spec: {
          TaskTemplate: { ContainerSpec: { Image: 'web:2', Healthcheck: { StartPeriod: HOUR_MS * 1e6 } } },
        },
      },
    ],
    ['a paused update: it has its own problem', { agoMs: DAY_MS, state: 'paused' }],
    [
      'a task that was replaced a minute ago',
      { agoMs: DAY_MS, others: [apiTask({ service: 'web', slot: 2, node: 'w1', createdAgoMs: MINUTE_MS })] },
    ],
  ]
  for (const [name, slow] of cases) test(name, () => assert.deepEqual(problemsOf(slow), []))
})

describe('the cause is named if a task shows it', () => {
  test('no node accepts the task', () => {
    const task = { state: 'pending', error: 'no suitable node (insufficient resources on 4 nodes)' }
    assert.deepEqual(problemsOf({ agoMs: HOUR_MS, task }), [
      'The update of web has made no progress for about an hour: 0 of 2 tasks replaced; web.1 is pending: no suitable node (insufficient resources on 4 nodes)',
    ])
  })

  test('a node has been preparing the task for hours', () => {
    assert.deepEqual(problemsOf({ agoMs: 3 * HOUR_MS, task: { state: 'preparing' }, state: 'rollback_started' }), [
      'The rollback of web has made no progress for 3 hours: 0 of 2 tasks replaced; web.1 is preparing on w1',
    ])
  })

  test('after the delay has passed', () => {
    const spec = { UpdateConfig: { Delay: 2 * HOUR_MS * 1e6 } }
    assert.deepEqual(problemsOf({ agoMs: 3 * HOUR_MS, spec }), [
      'The update of web has made no progress for 3 hours: 1 of 2 tasks replaced',
    ])
  })
})

test('an update that has replaced all tasks does not change the verdict', () => {
  const tasks = [1, 2].map(slot => apiTask({ service: 'web', slot, node: 'w1', createdAgoMs: DAY_MS - SECOND_MS }))
  const service = apiService({ name: 'web', replicas: 2, update: { State: 'updating', StartedAt: timeAgo(DAY_MS) } })
  const cluster = clusterOf({ nodes, services: [{ ...service, UpdatedAt: timeAgo(DAY_MS) }], tasks })
  assert.equal(verdictOf(cluster), 'healthy')
  assert.deepEqual(
    problemsIn(cluster).map(({ severity, text }) => `${severity}: ${text}`),
    ['advice: The update of web has made no progress for 24 hours: 2 of 2 tasks replaced'],
  )
})
