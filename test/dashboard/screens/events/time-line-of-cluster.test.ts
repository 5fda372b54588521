import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { apiService, apiTask, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const services = [apiService({ name: 'api', replicas: 100 })]
const runningTask = (slot: number, image: string, node: string) =>
  apiTask({ id: `${image}-${slot}`, service: 'api', slot, node, image, createdAgoMs: 0 })
const stoppedTask = (slot: number) =>
  apiTask({
    id: `api:1-${slot}`,
    service: 'api',
    slot,
    node: 'w1',
    image: 'api:1',
    state: 'shutdown',
    stateAgoMs: SECOND_MS,
  })

const SLOTS = Array.from({ length: 100 }, (_, index) => index + 1)

describe('events of tasks that start and stop', () => {
  test('an update of 100 tasks creates two events, however many readings it takes', () => {
    const app = appWith({ ...wellReading, services, tasks: SLOTS.map(slot => runningTask(slot, 'api:1', 'w1')) })
    for (const done of SLOTS) {
      const tasks = SLOTS.map(slot =>
        slot <= done
          ? [stoppedTask(slot), runningTask(slot, 'api:2', slot % 2 === 0 ? 'w1' : 'w2')]
          : [runningTask(slot, 'api:1', 'w1')],
      )
      app.readNext({ ...wellReading, services, tasks: tasks.flat() })
    }
    assert.deepEqual(app.journal(), ['api: 100 tasks stopped on w1', 'api: 100 tasks started on w1, w2'])
  })

  test('a task that starts a minute later has its own event', () => {
    const app = appWith({ ...wellReading, services, tasks: [] })
    app.readNext({ ...wellReading, services, tasks: [runningTask(1, 'api:1', 'w1')] })
    app.now += 60_000
    app.readNext({ ...wellReading, services, tasks: [runningTask(1, 'api:1', 'w1'), runningTask(2, 'api:1', 'w1')] })
    assert.deepEqual(app.journal(), ['api: 1 task started on w1', 'api: 1 task started on w1'])
  })

  test('a crash loop has one event for its starts and one for its failures', () => {
    const app = appWith({ ...wellReading, services, tasks: [] })
    for (let round = 1; round <= 20; round++) {
      const fields = { service: 'api', slot: 1, node: 'w1', id: `t${round}` }
      app.readNext({ ...wellReading, services, tasks: [apiTask(fields)] })
      const failed = apiTask({ ...fields, state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 })
      app.readNext({ ...wellReading, services, tasks: [failed] })
    }
    assert.deepEqual(app.journal(), [
      'api: 20 tasks started on w1',
      'api.1 failed on w1: task: non-zero exit (1) (20 times)',
    ])
  })

  test('appear on the events screen, but not on the overview', () => {
    const app = appWith({ ...wellReading, services, tasks: [] })
    app.readNext({ ...wellReading, services, tasks: [runningTask(1, 'api:1', 'w1')] })
    assert.equal(rowsOf(app.state, 'events').length, 0)
    app.press('7')
    assert.equal(rowsOf(app.state, 'events').length, 1)
  })

  test('a completed task of a job is reported as finished', () => {
    const job = [apiService({ name: 'job', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } })]
    const task = (state: string) =>
      apiTask({ service: 'job', slot: 1, node: 'w2', id: 'j', state, desired: 'complete' })
    const app = appWith({ ...wellReading, services: job, tasks: [task('running')] })
    app.readNext({ ...wellReading, services: job, tasks: [task('complete')] })
    assert.deepEqual(app.journal(), ['job: 1 task finished on w2'])
  })
})

describe('Enter on an event', () => {
  const task = (state: string, node = 'w1') => apiTask({ service: 'api', slot: 1, node, id: 't', state, exitCode: 1 })
  const oneService = { ...wellReading, services: [apiService({ name: 'api' })] }

  test('opens the slot of a failed task', () => {
    const app = appWith({ ...oneService, tasks: [task('running')] }).readNext({
      ...oneService,
      tasks: [task('failed')],
    })
    assert.deepEqual(app.press('7', 'enter').view.screen, {
      kind: 'slot',
      ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' },
    })
  })

  test('opens the service of started tasks, and the node of a new leader', () => {
    const app = appWith({ ...oneService, tasks: [] }).readNext({ ...oneService, tasks: [task('running')] })
    assert.deepEqual(app.press('7', 'enter').view.screen, {
      kind: 'service',
      ref: { kind: 'service', id: serviceIdOf('api') },
    })
    const nodes = (leader: string) =>
      (wellReading.nodes ?? []).map(node =>
        node.ManagerStatus
          ? { ...node, ManagerStatus: { ...node.ManagerStatus, Leader: node.ID === nodeIdOf(leader) } }
          : node,
      )
    const newLeader = appWith({ ...oneService, nodes: nodes('m1') }).readNext({ ...oneService, nodes: nodes('m2') })
    newLeader.press('7')
    const leaderEvent = newLeader.journal().findIndex(text => text.startsWith('leader'))
    assert.ok(leaderEvent >= 0)
    for (let up = 0; up < newLeader.journal().length - 1 - leaderEvent; up++) newLeader.press('down')
    assert.deepEqual(newLeader.press('enter').view.screen, { kind: 'node', ref: { kind: 'node', id: nodeIdOf('m2') } })
  })

  test('shows a notice if the object was removed', () => {
    const app = appWith({ ...oneService, tasks: [] }).readNext({ ...oneService, tasks: [], services: [] })
    assert.match(app.press('7', 'enter').notice, /Nothing to open/)
  })
})
