import assert from 'node:assert/strict'
import { test } from 'node:test'
import { UPDATE_PROOF } from '../../../../source/swarm/cluster/slots/stability.ts'
import {
  isServiceFailing,
  isUpdateFailing,
  judgeUpdate,
} from '../../../../source/swarm/cluster/updates/update-condition.ts'
import { apiManager, apiService, apiTask, NOW, timeAgo } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'

/** A task that was created `created` seconds ago, and has had its state for `changed` seconds. */
const task = (slot, state, created, changed = created) =>
  apiTask({ service: 'api', slot, node: 'm1', state, createdAgoMs: created * 1000, stateAgoMs: changed * 1000 })

/** A service with two slots, whose update began `seconds` ago. */
function clusterWith(State, tasks, seconds = 1000, fields = {}) {
  const update = State && { State, StartedAt: timeAgo(seconds * 1000) }
  const services = [apiService({ name: 'api', replicas: 2, update, ...fields })]
  return clusterOf({ nodes: [apiManager('m1', { isLeader: true })], services, tasks })
}

const updated = (...input) => serviceNamed(clusterWith(...input), 'api')

const old = task(2, 'running', 9000)
const crash = task(1, 'failed', 1000, 998)

for (const [proof, state, expected, reason, tasks] of [
  ['version', undefined, 'none', 'there is none', [crash, old]],
  ['version', 'updating', 'untried', 'its task has run for under 5 minutes', [task(1, 'running', 299), old]],
  ['version', 'updating', 'working', 'its task has run for 5 minutes', [task(1, 'running', 300), old]],
  ['version', 'completed', 'failing', 'a crash is not outlived', [task(1, 'running', 299), crash]],
  ['version', 'completed', 'done', 'a crash is outlived', [task(1, 'running', 300), crash]],
  [
    'version',
    'completed',
    'failing',
    'a late crash is not outlived',
    [task(1, 'running', 599), task(1, 'failed', 900, 600)],
  ],
  ['version', 'paused', 'failing', 'its failure is deleted', [task(1, 'running', 299), old]],
  ['version', 'completed', 'failing', 'the task of a server has exited with 0', [task(1, 'complete', 900, 898)]],
  ['version', 'paused', 'failing', 'only old tasks are left', [task(1, 'running', 9000), old]],
  ['version', 'paused', 'failing', 'one of two tasks works', [task(1, 'running', 300), task(2, 'running', 10)]],
  ['version', 'paused', 'working', 'an old task is left', [task(1, 'running', 300), crash, old]],
  ['version', 'paused', 'done', 'all slots work', [task(1, 'running', 300), crash, task(2, 'running', 300)]],
  ['recentUpdate', 'completed', 'failing', 'a slow start has run briefly', [task(1, 'running', 900, 119), crash]],
  ['recentUpdate', 'completed', 'done', 'a task has run for 2 minutes', [task(1, 'running', 120), crash]],
  ['recentUpdate', 'completed', 'done', 'a task has crashed after 2 minutes', [task(1, 'failed', 900, 780)]],
  ['recentUpdate', 'paused', 'failing', 'a task has crashed after 2 minutes', [task(1, 'failed', 900, 780), old]],
  ['recentUpdate', 'completed', 'failing', 'a task has only waited', [task(1, 'pending', 900, 1), crash]],
  ['recentUpdate', 'completed', 'failing', 'a task is rejected after a long wait', [task(1, 'rejected', 900, 1)]],
  ['recentUpdate', 'completed', 'failing', 'a task is pulled after a long wait', [task(1, 'preparing', 900, 1), crash]],
  ['downService', 'completed', 'failing', 'a task has lived for under 5 minutes', [task(1, 'failed', 900, 601)]],
  ['downService', 'completed', 'done', 'a task has lived for 5 minutes', [task(1, 'failed', 900, 600)]],
]) {
  test(`${proof}: an update that is ${state} is ${expected} if ${reason}`, () =>
    assert.equal(judgeUpdate(updated(state, tasks), NOW, UPDATE_PROOF[proof]), expected))
}

test('an update is recent for an hour', () => {
  const judge = seconds => judgeUpdate(updated('completed', [crash], seconds), NOW, UPDATE_PROOF.recentUpdate)
  assert.deepEqual([judge(3599), judge(3600)], ['failing', 'none'])
})

test('the update of a service that is meant to end is done once a task has completed', () => {
  const oneShot = { replicas: 1, labels: { 'swarmtop.keeps-running': 'false' }, restartCondition: 'none' }
  const judge = state => judgeUpdate(updated('completed', [task(1, state, 900, 898)], 1000, oneShot), NOW)
  assert.deepEqual([judge('complete'), judge('failed')], ['done', 'failing'])
})

test('a rollback that fails is no failing update', () => {
  const entry = updated('rollback_completed', [crash])
  assert.deepEqual([judgeUpdate(entry, NOW), isUpdateFailing(entry, NOW)], ['failing', false])
})

const runningFor = seconds => [task(1, 'running', seconds), task(2, 'running', seconds)]

for (const [expected, reason, state, tasks] of [
  [false, 'its update has had no failure', 'completed', runningFor(10)],
  [true, 'a crash of its update is not outlived', 'completed', [...runningFor(10), crash]],
  [true, 'a pause has left an old task', 'paused', [task(1, 'running', 300), crash, old]],
  [false, 'a pause has left nothing to do', 'paused', [...runningFor(300), crash]],
  [true, 'a slot is broken without an update', undefined, [task(1, 'failed', 3, 1), old]],
]) {
  test(`a service is ${expected ? '' : 'not '}failing if ${reason}`, () => {
    const cluster = clusterWith(state, tasks)
    assert.equal(isServiceFailing(serviceNamed(cluster, 'api'), cluster), expected)
  })
}
