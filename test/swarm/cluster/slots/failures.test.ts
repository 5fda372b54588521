import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { normaliseError } from '../../../../source/swarm/cluster/slots/failure-series.ts'
import { formatFailureTiming, groupFailures } from '../../../../source/swarm/cluster/slots/failures.ts'
import { formatFailureReason } from '../../../../source/swarm/cluster/slots/task-end.ts'
import type { Task } from '../../../../source/swarm/snapshot/task.ts'
import { apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'

const cluster = clusterOf({ ...wellReading, services: [apiService({ name: 'api' })] })
const groupSlot = tasks => groupFailures([tasks], cluster.services[0].service, cluster)

/** A task in slot 1 that failed `agoMs` ago, after running for two seconds. */
function failure(agoMs: number, overrides: Partial<Parameters<typeof apiTask>[0]> = {}): Task {
  const wire = apiTask({
    service: 'api',
    slot: 1,
    node: 'w1',
    state: 'failed',
    error: 'task: non-zero exit (137)',
    exitCode: 137,
    createdAgoMs: agoMs + 10 * SECOND_MS,
    stateAgoMs: agoMs,
    ...overrides,
  })
  const [task] = clusterOf({ ...wellReading, tasks: [wire] }).snapshot.tasks
  assert.ok(task)
  const earlier = { ...task.seen, state: 'running', at: task.stateAt - 2 * SECOND_MS } as const
  return { ...task, seen: { ...task.seen, earlier } }
}

test('equal errors form one group with their count, nodes, times, interval and runtime', () => {
  const tasks = [0, 1, 2, 3].map(times => failure(times * 40 * SECOND_MS, { node: times % 2 === 0 ? 'w2' : 'w1' }))
  assert.deepEqual(groupSlot(tasks), [
    {
      key: 'service-api failed 137 task: non-zero exit (137)',
      state: 'failed',
      error: 'task: non-zero exit (137)',
      exitCode: 137,
      lostWith: null,
      count: 4,
      isMinimum: true,
      nodes: ['w1', 'w2'],
      images: ['api:1'],
      firstAt: NOW - 2 * MINUTE_MS,
      lastAt: NOW,
      hasSeveralSlots: false,
      typicalIntervalMs: 40 * SECOND_MS,
      typicalRuntimeMs: 2 * SECOND_MS,
    },
  ])
})

test('different exit codes, errors and states form different groups, the latest first', () => {
  const tasks = [
    failure(MINUTE_MS),
    failure(2 * MINUTE_MS, { exitCode: 1, error: 'task: non-zero exit (1)' }),
    failure(SECOND_MS, { state: 'rejected', error: 'No such image: api:2' }),
    failure(3 * MINUTE_MS, { state: 'running' }),
  ]
  assert.deepEqual(
    groupSlot(tasks).map(({ state, exitCode, count }) => [state, exitCode, count]),
    [
      ['rejected', 137, 1],
      ['failed', 137, 1],
      ['failed', 1, 1],
    ],
  )
})

test('a single failure has no interval, and a task without an observed start has no runtime', () => {
  const [group] = groupSlot([{ ...failure(0), seen: { ...failure(0).seen, earlier: null } }])
  assert.deepEqual([group?.typicalIntervalMs, group?.typicalRuntimeMs], [null, null])
})

test('tasks that fail at the same time have no interval', () => {
  const [group] = groupSlot([failure(0), failure(0), failure(0), failure(MINUTE_MS)])
  assert.ok(group)
  assert.equal(formatFailureTiming(group), 'after running for 2 s')
})

const ID = 'abcdefghijklmnopqrstuvwx1'
const HEX = '0123456789abcdef'.repeat(4)

const ERRORS: readonly (readonly [one: string, other: string, areEqual: boolean])[] = [
  [`network ${ID} not found`, `network ${ID.slice(1)}2 not found`, true],
  [`image sha256:${HEX} is gone`, `image sha256:${HEX.slice(1)} is gone`, true],
  [`container ${HEX.slice(0, 12)} died`, `container ${HEX.slice(4, 16)} died`, true],
  [`endpoint gateway_${HEX.slice(0, 12)}: in use`, `endpoint gateway_${HEX.slice(4, 16)}: in use`, true],
  ['host (veth1a2b3c4) failed', 'host (veth5d6e7f8) failed', true],
  ['dial tcp 10.0.0.1:5432: refused', 'dial tcp 10.0.0.22:5432: refused', true],
  ['dial tcp [fd00::1]:5432: refused', 'dial tcp [fd00::2]:5432: refused', true],
  ['Bind for 0.0.0.0:8443 failed', 'Bind for :::8443 failed', true],
  ['port 30001 is in use', 'port 30002 is in use', true],
  ['timed out after 1.5s', 'timed out after 20ms', true],
  ['at 2026-11-21T12:00:00.123Z it broke', 'at 2026-11-21T12:00:01Z it broke', true],
  ['No such image: api:1.9', 'No such image: api:1.10', false],
  ['task: non-zero exit (1)', 'task: non-zero exit (2)', false],
]

for (const [one, other, areEqual] of ERRORS) {
  test(`${JSON.stringify(one)} and ${JSON.stringify(other)} are ${areEqual ? '' : 'not '}equal`, () => {
    assert.equal(normaliseError(one) === normaliseError(other), areEqual)
  })
}

test('a reason contains the meaning of the exit code, and the code itself if the error does not name it', () => {
  assert.equal(
    formatFailureReason({ error: 'task: non-zero exit (137)', exitCode: 137 }),
    'task: non-zero exit (137), killed (SIGKILL), often out of memory',
  )
  assert.equal(formatFailureReason({ error: 'starting container failed', exitCode: 128 }), 'starting container failed')
  assert.equal(formatFailureReason({ error: 'port 1024 is taken', exitCode: 1 }), 'port 1024 is taken, exit code 1')
  assert.equal(formatFailureReason({ error: 'No such container: w1', exitCode: 0 }), 'No such container: w1')
  assert.equal(formatFailureReason({ error: '', exitCode: null }), 'no reason given')
})

test('old crashes do not hide the pace of a present loop, and two failures have no pace', () => {
  const timing = (...seconds) => {
    const tasks = seconds.map(ago => failure(ago * SECOND_MS))
    return formatFailureTiming(groupSlot(tasks)[0]).match(/about every [^,]*/)?.[0] ?? ''
  }
  assert.equal(timing(1, 7, 1447), 'about every 6 s')
  assert.equal(timing(1, 7, 13, 1447, 3000, 6000), 'about every 6 s')
  assert.equal(timing(1, 1441), '')
})
