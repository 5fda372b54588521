import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { listStaysOfSlot } from '../../../../source/swarm/cluster/data/local-data.ts'
import { findHome, findHomeToKeep, predatesMounts } from '../../../../source/swarm/cluster/data/slot-home.ts'
import { DATA_NODES_LABEL, REPLICAS_LABEL } from '../../../../source/swarm/cluster/stacks.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'
import { history, readingOf } from './slot-history.ts'

/** `node5 2, gap 0-1`: each stay with its hours, or with their bounds if they differ. */
function describeStays(situation) {
  const cluster = clusterOf(readingOf(situation))
  const entry = serviceNamed(cluster, 'db')
  const describeStay = ({ nodeId, leastMs, mostMs }) => {
    const bounds = new Set([leastMs, mostMs].map(ms => Math.round(ms / HOUR_MS)))
    return `${cluster.nodeById.get(nodeId)?.name ?? 'gap'} ${[...bounds].join('-')}`
  }
  return listStaysOfSlot(entry.slots[0], entry, cluster).map(describeStay).join(', ')
}

const onNode = (node, hours, fields = {}) => [node, hours * HOUR_MS, fields]
const deleted = hours => onNode(null, hours)
const CRASH = { state: 'failed', exitCode: 1 }

describe('the stays of a slot', () => {
  const [first, second] = [onNode('node5', 2), onNode('node4', 1)]
  const crashOn = (node, seconds) => [node, seconds * 1000, CRASH]
  for (const [rule, expected, ...runs] of [
    ['follow its moves', 'node5 2, node4 1', first, second],
    ['add up the tasks on one node', 'node5 4, node4 1', onNode('node5', 2, CRASH), first, second],
    ['begin with a gap if Swarm has deleted the first task', 'gap 0-3, node4 1', deleted(3), second],
    ['have a gap for a later deleted task', 'node5 2, gap 0-3, node4 1', first, deleted(3), second],
    [
      'leave out a task that never ran',
      'node4 1',
      onNode('node5', 2, { state: 'rejected', error: 'No such image' }),
      second,
    ],
    ['leave out a task that crashed within a minute', 'node4 1', crashOn('node5', 50), second],
    ['include a task that crashed later', 'node5 0, node4 1', crashOn('node5', 80), second],
    ['include a task that was stopped within a minute', 'node5 0, node4 1', ['node5', 50_000], second],
    ['leave out the first minute after a crash', 'node5 2', onNode('node5', 2, CRASH), ['node4', 50_000]],
    [
      'do not trust the end of an orphaned task',
      'node5 0-2, gap 0-5, node4 1',
      onNode('node5', 2, { state: 'orphaned' }),
      deleted(3),
      second,
    ],
  ]) {
    test(rule, () => assert.equal(describeStays({ tasks: history(...runs) }), expected))
  }

  test('do not trust the end before a gap if a restart of the node may have dated it again', () => {
    const situation = { tasks: history(first, deleted(3), second), node5: { updatedAgoMs: 4 * HOUR_MS } }
    assert.equal(describeStays(situation), 'node5 0-2, gap 0-5, node4 1')
  })

  test('reach back beyond the last update', () => {
    const situation = { tasks: history(deleted(3), first, second), service: { updatedAgoMs: HOUR_MS } }
    assert.equal(describeStays(situation), 'gap 0-3, node5 2, node4 1')
  })

  test('include a task that the clock of another leader has dated before its service', () => {
    const service = { createdAgoMs: 3 * HOUR_MS - MINUTE_MS }
    assert.equal(describeStays({ tasks: history(first, second), service }), 'node5 2, node4 1')
  })

  test('end for a task that has exited and is not restarted', () => {
    const tasks = history(onNode('node5', 3, { state: 'complete', desired: 'running', stateAgoMs: HOUR_MS }))
    assert.equal(describeStays({ tasks }), 'node5 2')
  })

  test('end for a task on a lost node when Swarm has replaced it', () => {
    const lost = { state: 'running', desired: 'shutdown', stateAgoMs: 3 * HOUR_MS, updatedAgoMs: HOUR_MS }
    const tasks = history(onNode('node5', 2, lost), second)
    assert.equal(describeStays({ tasks, node5: { state: 'down' } }), 'node5 2, node4 1')
  })

  test('have no gap while a start-first update leaves the old task running', () => {
    const tasks = history(onNode('node5', 2, { state: 'running', stateAgoMs: 3 * HOUR_MS }), second)
    assert.equal(describeStays({ tasks }), 'node5 3, node4 1')
  })

  test('end with a gap after a scale to 0, which deletes the running task', () => {
    const tasks = history(first, deleted(3))
    assert.equal(describeStays({ tasks, service: { replicas: 0 } }), 'node5 2, gap 0-3')
    assert.equal(describeStays({ tasks }), 'node5 2')
  })
})

describe('a task whose end was reported late', () => {
  const updated = { updatedAgoMs: HOUR_MS }
  const lost = { state: 'failed', exitCode: 255 }
  for (const [hasGap, reason, end, lateS, { node = 'node4', service = updated, restarts = 0 } = {}] of [
    [false, 'nothing can have deleted its successor', lost, 600, { service: {} }],
    [true, 'an update may have deleted its successor', lost, 600],
    [true, 'a full history may have lost its successor', lost, 600, { service: {}, restarts: 3 }],
    [false, 'the next task is on the same node', lost, 600, { node: 'node5' }],
    [false, 'it has used its grace period', {}, 30],
    [true, 'it has crashed, which needs no grace period', lost, 30],
  ]) {
    test(`is followed by ${hasGap ? 'a' : 'no'} gap if ${reason}`, () => {
      const late = onNode('node5', 2, { ...end, stateAgoMs: HOUR_MS - lateS * 1000 })
      const later = Array(restarts + 1).fill([node, HOUR_MS / (restarts + 1)])
      assert.equal(describeStays({ service, tasks: history(late, ...later) }).includes('gap'), hasGap)
    })
  }
})

describe('after the stop and the start of its stack, a slot', () => {
  /** Started an hour ago. The oldest task has ended before the stop. */
  function describeRestarted({ nodes = 'node5', replicas = 1, stoppedReplicas = 0, updatedAgoMs = HOUR_MS, tasks }) {
    const previous = { replicas: stoppedReplicas, labels: { [REPLICAS_LABEL]: '1', [DATA_NODES_LABEL]: nodes } }
    return describeStays({
      service: { replicas, previous, updatedAgoMs },
      tasks: tasks ?? history(onNode('node1', 2), deleted(3), onNode('node4', 1)),
    })
  }
  const ONLY_TASKS = 'node1 2, gap 0-3, node4 1'
  for (const [rule, expected, fields] of [
    ['has worked for a day on the node in the label, and nowhere before', 'node5 24, node4 1', {}],
    [
      'keeps the stays since the start',
      'node5 24, node1 2, node4 1',
      { updatedAgoMs: 3 * HOUR_MS, tasks: history(onNode('node1', 2), onNode('node4', 1)) },
    ],
    ['keeps a live task that is older than the last update', 'node5 24, node4 1', { updatedAgoMs: MINUTE_MS }],
    ['ignores a label with two nodes', ONLY_TASKS, { nodes: 'node5,node1' }],
    ['ignores a label with an unknown node', ONLY_TASKS, { nodes: 'node9' }],
    ['ignores the label beside a second replica', ONLY_TASKS, { replicas: 2 }],
    ['ignores the label after a later update', ONLY_TASKS, { stoppedReplicas: 1 }],
  ]) {
    test(rule, () => assert.equal(describeRestarted(fields), expected))
  }
})

describe('the home', () => {
  const stay = (nodeId, leastHours, mostHours = leastHours) => ({
    nodeId,
    leastMs: leastHours * HOUR_MS,
    mostMs: mostHours * HOUR_MS,
  })
  const gap = hours => stay(null, 0, hours)
  for (const [rule, home, kept, ...stays] of [
    ['is unknown without a stay', null, null],
    ['is the first node', 'a', 'a', stay('a', 2), stay('b', 2)],
    ['is not worth a return after a longer time away', 'a', null, stay('a', 2), stay('b', 3)],
    ['adds up its stays against the time away', 'a', 'a', stay('a', 2), stay('b', 3), stay('a', 1)],
    ['does not count the time before it as away', 'b', 'b', stay('a', 23), gap(23), stay('b', 24), stay('c', 1)],
    ['is the last node with a day of work', 'b', 'b', stay('a', 100), stay('b', 24), stay('c', 1)],
    ['is unknown if a later stay may have lasted a day', null, null, stay('a', 100), stay('b', 23, 24)],
    ['is the first node, however long that stay was', 'a', 'a', stay('a', 1, 24)],
    ['is unknown if the first tasks are deleted', null, null, gap(1), stay('a', 2)],
    ['outlasts a gap of hours', 'a', 'a', stay('a', 100), gap(12), stay('b', 11)],
    ['is unknown if a gap and the next stay may be one day', null, null, stay('a', 100), gap(12), stay('b', 12)],
    ['outlasts a day on two other nodes', 'a', 'a', stay('a', 100), stay('c', 12), stay('b', 12)],
  ]) {
    test(rule, () => {
      const expected = stays.find(({ nodeId }) => home !== null && nodeId === home) ?? null
      assert.deepEqual([findHome(stays), findHomeToKeep(stays)], [expected, kept])
    })
  }
})

test('a task predates the mounts only if a later task has added all of them', () => {
  const taskWith = mountSources => ({ template: { mountSources } })
  const predates = (old, later) => predatesMounts(taskWith(old), taskWith(later), [{ source: 'a' }, { source: 'b' }])
  assert.deepEqual([predates([], ['a', 'b']), predates(['a'], ['a', 'b']), predates([], ['a'])], [true, false, false])
})
