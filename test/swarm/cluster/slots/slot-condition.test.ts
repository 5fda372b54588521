import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { buildCluster } from '../../../../source/swarm/cluster/build-cluster.ts'
import {
  estimateRestartMs,
  hasBrokenSlot,
  isRecycling,
  judgeSlot,
} from '../../../../source/swarm/cluster/slots/slot-condition.ts'
import { SLOT_PROOF } from '../../../../source/swarm/cluster/slots/stability.ts'
import { readSnapshot } from '../../../../source/swarm/snapshot/snapshot.ts'
import {
  apiInfo,
  apiManager,
  apiNode,
  apiReading,
  apiService,
  apiTask,
  timeAgo,
} from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { withTemplate } from '../../../helpers/builders/placement.ts'

const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2', state: 'down' })]

/** A task that was created `created` seconds ago, and has had its state for `changed` seconds. */
const task = (state, created, changed = created, more = {}) =>
  apiTask({
    service: 'api',
    slot: 1,
    node: 'w1',
    state,
    createdAgoMs: created * 1000,
    stateAgoMs: changed * 1000,
    ...more,
  })
const crash = (created, ended) => task('failed', created, ended, { exitCode: 1, error: 'task: non-zero exit (1)' })
const unplaced = created => task('pending', created, created, { node: undefined, error: 'no suitable node' })

function swarmWith(tasks, fields = {}) {
  const cluster = clusterOf({ nodes, services: [apiService({ name: 'api', ...fields })], tasks })
  return { cluster, entry: serviceNamed(cluster, 'api') }
}

const judgeIn = (swarm, proof) => judgeSlot(swarm.entry.slots[0], { proof: SLOT_PROOF[proof], ...swarm })
const judge = (proof, tasks, fields) => judgeIn(swarmWith(tasks, fields), proof)

describe('without a demand, a slot', () => {
  for (const [expected, reason, tasks, fields] of [
    ['working', 'its task runs after crashes', [task('running', 1), crash(3, 1), crash(5, 3), crash(7, 5)]],
    ['starting', 'its task is pulled', [task('preparing', 600)]],
    ['starting', 'its task is pending without an error', [task('pending', 1, 1, { node: undefined })]],
    ['waiting', 'no node accepts its task', [unplaced(1)]],
    ['waiting', 'it has no task', []],
    ['failing', 'its last task has crashed', [task('ready', 1), crash(3600, 1)]],
    ['ended', 'its crash is not restarted', [crash(3600, 1)], { restartCondition: 'none' }],
    ['unknown', 'its node is down', [task('running', 60, 60, { node: 'w2' })]],
    ['finished', 'its only run has completed', [task('complete', 60, 50)], { restartCondition: 'none' }],
  ]) {
    test(`is ${expected} if ${reason}`, () =>
      assert.equal(judgeSlot(swarmWith(tasks, fields).entry.slots[0]), expected))
  }
})

describe('the proof', () => {
  /** The task has run for `seconds`, after crashes of tasks that have each lived for `life` seconds. */
  const after = (crashes, life, seconds) => [
    task('running', seconds),
    ...Array.from({ length: crashes }, (_, index) => crash(seconds + (index + 1) * life, seconds + index * life)),
  ]
  for (const [proof, crashes, life, seconds, expected] of [
    ['screen', 2, 40, 1, 'working'],
    ['screen', 3, 40, 59, 'unproven'],
    ['screen', 3, 40, 60, 'working'],
    ['alert', 1, 40, 1, 'working'],
    ['alert', 2, 40, 79, 'unproven'],
    ['alert', 2, 40, 80, 'working'],
    ['alert', 2, 3600, 899, 'unproven'],
    ['alert', 2, 3600, 900, 'working'],
    ['maintenance', 1, 2, 1, 'working'],
    ['maintenance', 2, 2, 117, 'unproven'],
    ['maintenance', 2, 2, 118, 'working'],
    ['step', 0, 2, 4, 'starting'],
    ['step', 0, 2, 5, 'working'],
    ['step', 1, 2, 4, 'failing'],
    ['step', 1, 2, 5, 'unproven'],
    ['step', 1, 3600, 4, 'unproven'],
    ['crashFree', 1, 2, 299, 'unproven'],
    ['crashFree', 1, 2, 300, 'working'],
  ]) {
    test(`${proof}: ${expected} ${seconds} s after ${crashes} crashes of ${life} s each`, () =>
      assert.equal(judge(proof, after(crashes, life, seconds)), expected))
  }

  test('of no caller trusts a crash loop, however slow it is', () => {
    for (const proof of ['screen', 'broken', 'maintenance', 'alert', 'step', 'crashFree'])
      assert.equal(judge(proof, after(3, 200, 60)), 'unproven', proof)
  })

  test('of an alert is not given by a task that only starts, but by one that has recycled itself', () => {
    const crashes = [crash(104, 102), crash(106, 104)]
    assert.equal(judge('alert', [task('preparing', 1), task('shutdown', 102, 1), ...crashes]), 'failing')
    assert.equal(judge('alert', [task('running', 1), task('complete', 102, 1, { exitCode: 0 }), ...crashes]), 'working')
  })

  test('is not needed from a slot that gets no further task', () => {
    assert.equal(judge('step', [crash(3600, 1)], { restartCondition: 'none' }), 'ended')
  })

  test('is not needed from a slot that has completed at the second try', () => {
    const tasks = [task('complete', 60, 50, { exitCode: 0 }), crash(62, 60)]
    assert.equal(judge('crashFree', tasks, { restartCondition: 'on-failure' }), 'finished')
  })

  test('of a step forgets a crash before a drain, unless the slot must be crash-free', () => {
    const tasks = [task('preparing', 60), task('shutdown', 200, 60), crash(202, 200)]
    assert.deepEqual([judge('step', tasks), judge('crashFree', tasks)], ['starting', 'failing'])
  })
})

describe('a task that has worked until a moment ago', () => {
  for (const [what, tasks, step, isBroken] of [
    ['is restarted', [task('ready', 2), crash(3600, 2)], 'unproven', false],
    [
      'is restarted, and its successor crashes at once',
      [task('ready', 1), crash(3, 1), crash(3600, 3)],
      'failing',
      false,
    ],
    ['is drained, and its successor finds no node', [unplaced(2), task('shutdown', 3600, 2)], 'working', true],
    ['is replaced by another version', [task('ready', 2, 2, { image: 'api:2' }), crash(3600, 2)], 'failing', false],
    ['has no successor after the usual time', [task('ready', 41), crash(3600, 41)], 'failing', true],
  ]) {
    test(what, () => {
      const { entry, cluster } = swarmWith(tasks)
      assert.deepEqual([judge('step', tasks), hasBrokenSlot(entry, cluster)], [step, isBroken])
    })
  }

  test('does not count on the screen, which shows the crash', () => {
    assert.equal(judge('screen', [task('ready', 2), crash(3600, 2)]), 'failing')
  })

  test('counts for longer if its successor has to pass a health check', () => {
    const estimate = service => estimateRestartMs(serviceNamed(clusterOf({ services: [service] }), 'api').service)
    const plain = apiService({ name: 'api' })
    const Healthcheck = { Test: ['CMD', 'true'], StartPeriod: 60e9, Interval: 10e9 }
    assert.equal(estimate(withTemplate(plain, { ContainerSpec: { Healthcheck } })) - estimate(plain), 70_000)
  })

  for (const [state, created, seenSince, expected] of [
    ['running', 10, 7, 'unproven'],
    ['running', 600, 6, 'failing'],
    ['starting', 600, 590, 'failing'],
  ]) {
    test(`is ${expected} if it was created ${created} s ago, and was seen ${state} for ${seenSince - 2} s`, () => {
      const read = (ago, tasks) =>
        apiReading({
          info: apiInfo({ SystemTime: timeAgo(ago * 1000) }),
          nodes,
          services: [apiService({ name: 'api' })],
          tasks,
        })
      const crashed = crash(created, 2)
      const before = readSnapshot(read(3, [task(state, created, seenSince, { id: crashed.ID })]))
      const cluster = buildCluster(readSnapshot(read(0, [task('ready', 2), crashed]), before))
      assert.equal(judgeIn({ cluster, entry: serviceNamed(cluster, 'api') }, 'step'), expected)
    })
  }
})

describe('a slot', () => {
  const recycled = task('complete', 600, 2, { exitCode: 0, desired: 'shutdown' })
  for (const [expected, reason, tasks] of [
    [true, 'the successor of a worker that has exited with 0 starts', [task('preparing', 2), recycled]],
    [false, 'that successor runs', [task('running', 2), recycled]],
    [false, 'its last task was stopped', [task('preparing', 2), task('shutdown', 600, 2)]],
    [false, 'its first task starts', [task('preparing', 2)]],
  ]) {
    test(`is ${expected ? '' : 'not '}recycling if ${reason}`, () =>
      assert.equal(isRecycling(swarmWith(tasks).entry.slots[0]), expected))
  }
})
