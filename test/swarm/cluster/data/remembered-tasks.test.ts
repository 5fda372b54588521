import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { buildCluster } from '../../../../source/swarm/cluster/build-cluster.ts'
import { findMissingData } from '../../../../source/swarm/cluster/data/local-data.ts'
import { listSlotHistory, rememberTasks } from '../../../../source/swarm/cluster/data/remembered-tasks.ts'
import { readTask } from '../../../../source/swarm/snapshot/task.ts'
import { apiManager, apiNode, apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { volume } from '../../../helpers/builders/mounts.ts'

const AGE_MS = 60 * DAY_MS
const OLD = { createdAgoMs: AGE_MS, updatedAgoMs: AGE_MS }
const LEFT_AGO_MS = 5 * MINUTE_MS

/** db has just started on w2, and Swarm lists no other task. */
const readSwarm = (mounts = [volume('dbdata')]) =>
  clusterOf({
    nodes: [
      apiManager('m1', { isLeader: true, ...OLD }),
      apiNode({ name: 'w1', ...OLD }),
      apiNode({ name: 'w2', ...OLD }),
    ],
    services: [apiService({ name: 'db', mounts, ...OLD })],
    tasks: [apiTask({ service: 'db', node: 'w2', slot: 1, createdAgoMs: LEFT_AGO_MS, stateAgoMs: LEFT_AGO_MS })],
  })

/** Tasks that follow each other until db has started on w2. Each run is `[count, node, state, lifetime]`; the first takes the rest. */
function listPast(...runs) {
  const later = runs.flatMap(([count, ...run]) => Array(count).fill(run))
  let agoMs = AGE_MS
  const firstMs = AGE_MS - LEFT_AGO_MS - later.reduce((ms, run) => ms + run[2], 0)
  return [['w1', 'shutdown', firstMs], ...later].map(([node, state, lifetimeMs], index) => {
    const times = { createdAgoMs: agoMs, stateAgoMs: agoMs - lifetimeMs, updatedAgoMs: agoMs - lifetimeMs }
    agoMs -= lifetimeMs
    return readTask(
      apiTask({
        id: `past${index}`,
        service: 'db',
        node,
        slot: 1,
        state,
        forceUpdate: state === 'shutdown' ? index : 0,
        ...times,
      }),
    )
  })
}

function remember(past, { snapshot, serviceById } = readSwarm()) {
  const rememberedTasks = past.reduce((known, task) => rememberTasks(known, [task], NOW, serviceById), new Map())
  const cluster = buildCluster(snapshot, { rememberedTasks })
  const missing = findMissingData(cluster.services[0].slots[0], cluster)
  const count = [...rememberedTasks.values()].flatMap(slots => [...slots.values()].flat()).length
  return { count, place: missing && `${missing.evidence} ${missing.dataNode.name}`, rememberedTasks }
}

for (const [what, runs, count, place] of [
  ['two days of rejected tasks', [[34_560, 'w2', 'rejected', 5_000]], 2, 'home w1'],
  ['two days of crashes', [[3_456, 'w2', 'failed', 50_000]], 2, 'home w1'],
  ['a night of crashes after a minute of work', [[400, 'w1', 'failed', 70_000]], 20, 'home w1'],
  ['fifty daily deploys', [[50, 'w1', 'shutdown', DAY_MS]], 20, 'home w1'],
  ['three days of hourly deploys', [[72, 'w1', 'shutdown', HOUR_MS]], 20, 'left w1'],
])
  test(`after ${what}, ${count} tasks are remembered, and show the data`, () => {
    const result = remember(listPast(...runs))
    assert.deepEqual([result.count, result.place], [count, place])
  })

test('a time without readings between two failed tries stays a gap', () => {
  const past = listPast([1, 'w2', 'failed', 5_000], [1, 'w2', 'shutdown', 2 * DAY_MS], [1, 'w2', 'failed', 5_000])
  assert.equal(remember(past.toSpliced(2, 1)).place, 'visited w1')
})

test('the last task of a day or more outlasts the limit, also if it is not the oldest', () => {
  const past = listPast([1, 'w2', 'shutdown', HOUR_MS], [1, 'w1', 'shutdown', 2 * DAY_MS], [40, 'w1', 'failed', 70_000])
  const [kept] = [...remember(past).rememberedTasks.values()].map(slots => slots.get(1))
  assert.deepEqual([kept[0].id, kept.length], ['past2', 20])
})

for (const [ageMs, place] of [
  [30 * DAY_MS, 'w1'],
  [30_000, null],
])
  test(`a task that was last seen running for ${ageMs / 1000} s ${place ? 'has' : 'has not'} worked`, () => {
    const { snapshot, serviceById } = readSwarm()
    const task = readTask(apiTask({ service: 'db', node: 'w1', slot: 1, createdAgoMs: LEFT_AGO_MS + ageMs }))
    const rememberedTasks = rememberTasks(new Map(), [task, task], NOW - LEFT_AGO_MS, serviceById)
    const cluster = buildCluster(snapshot, { rememberedTasks })
    assert.equal(findMissingData(cluster.services[0].slots[0], cluster)?.dataNode.name ?? null, place)
  })

test('a task counts in the very reading that no longer lists it, after the live one', () => {
  const past = listPast([2, 'w2', 'failed', 5_000])
  const cluster = { ...readSwarm(), lastTasksByService: Map.groupBy(past, ({ serviceId }) => serviceId) }
  const [entry] = cluster.services
  const ids = listSlotHistory(entry.slots[0], entry, cluster).map(({ id }) => id)
  assert.deepEqual(ids, [entry.slots[0].liveTask.id, 'past2', 'past1', 'past0'])
})

test('nothing is remembered of a service without local data, or of a removed one', () => {
  const past = listPast([3, 'w2', 'failed', 5_000])
  assert.equal(remember(past, readSwarm([])).count, 0)
  assert.equal(rememberTasks(remember(past).rememberedTasks, past.slice(-1), NOW, new Map()).size, 0)
})
