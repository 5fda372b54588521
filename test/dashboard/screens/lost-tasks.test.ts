import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { drawMoments, findApiLives } from '../../helpers/rendering/slot-pictures.ts'

const LEADERSHIP_CHANGE = 'Node moved to "unknown" state due to leadership change in cluster'

const reading = (agoMs: number, w1: ApiNode | null, tasks: readonly ApiTask[], mode = {}): Partial<ApiReading> => ({
  ...wellReading,
  info: apiInfo({ SystemTime: timeAgo(agoMs) }),
  nodes: [apiManager('m1', { isLeader: true }), ...(w1 === null ? [] : [w1]), apiNode({ name: 'w2' })],
  services: [apiService({ name: 'api', ...mode })],
  tasks,
})

const w1 = (state: 'ready' | 'down' | 'unknown', updatedAgoMs: number, message = ''): ApiNode =>
  apiNode({ name: 'w1', state, message, updatedAgoMs })

const draw = (app: App, slot = '1'): string => drawMoments(findApiLives(app.state, slot))

const oldTask = (fields: Partial<Parameters<typeof apiTask>[0]> = {}) => ({
  ...apiTask({ service: 'api', slot: 1, node: 'w1', id: 'old', ...fields }),
  // The leader gives the task up when its node is down.
  ...(fields.desired === 'shutdown' && { UpdatedAt: timeAgo(8 * MINUTE_MS) }),
})
const nextTask = (fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
  apiTask({ service: 'api', slot: 1, node: 'w2', id: 'next', createdAgoMs: 8 * MINUTE_MS, ...fields })

describe('the time line of a slot whose node goes down', () => {
  const watched = appWith(reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [oldTask()]))
  watched.readNext(reading(8 * MINUTE_MS, w1('down', 8 * MINUTE_MS), [oldTask({ desired: 'shutdown' }), nextTask()]))

  test('has a gap before the replacement task', () => {
    assert.equal(draw(watched), '#####?#########')
  })

  test('keeps the gap when the node returns and reports the old task as failed', () => {
    const failed = oldTask({ state: 'failed', stateAgoMs: 3 * MINUTE_MS, exitCode: 255 })
    watched.readNext(reading(3 * MINUTE_MS, w1('ready', 3 * MINUTE_MS), [failed, nextTask()]))
    assert.equal(draw(watched), '#####?#########')
    watched.readNext(reading(0, w1('ready', 3 * MINUTE_MS), [nextTask()]))
    assert.equal(draw(watched), '#####?#########')
  })

  test('has a gap until the node returns if the service is global', () => {
    const global = { mode: { Global: {} } }
    const agent = (fields: Partial<Parameters<typeof apiTask>[0]> = {}) => oldTask({ slot: 0, ...fields })
    const app = appWith(reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [agent()], global))
    const stopped = agent({ desired: 'shutdown' })
    app.readNext(reading(8 * MINUTE_MS, w1('down', 8 * MINUTE_MS), [stopped], global))
    assert.equal(draw(app, 'node-w1'), '#####??????????')
    app.readNext(reading(7 * MINUTE_MS, w1('down', 7 * MINUTE_MS), [stopped], global))
    assert.equal(draw(app, 'node-w1'), '#####??????????', 'a label that changes does not bring the machine back')
    const ended = agent({ state: 'failed', stateAgoMs: 3 * MINUTE_MS })
    const after = agent({ id: 'next', createdAgoMs: 3 * MINUTE_MS })
    app.readNext(reading(3 * MINUTE_MS, w1('ready', 3 * MINUTE_MS), [ended, after], global))
    assert.equal(draw(app, 'node-w1'), '#####??????####')
  })

  test('ends with a gap if the node is removed', () => {
    const app = appWith(reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [oldTask()]))
    app.readNext(reading(5 * MINUTE_MS, null, [oldTask()]))
    assert.equal(draw(app), '########???????')
  })

  test('has a gap from the last state change on if the node was removed before the first reading', () => {
    assert.equal(
      draw(appWith(reading(0, null, [oldTask({ createdAgoMs: 7 * MINUTE_MS, stateAgoMs: 5 * MINUTE_MS })]))),
      '       ++??????',
    )
  })
})

describe('after a leadership change', () => {
  test('a node that reports to the new leader leaves no gap', () => {
    const app = appWith(reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [oldTask()]))
    app.readNext(reading(8 * MINUTE_MS, w1('unknown', 8 * MINUTE_MS, LEADERSHIP_CHANGE), [oldTask()]))
    assert.equal(draw(app), '###############')
    app.readNext(reading(7.9 * MINUTE_MS, w1('ready', 7.9 * MINUTE_MS), [oldTask()]))
    app.readNext(
      reading(2 * MINUTE_MS, w1('ready', 7.9 * MINUTE_MS), [
        oldTask({ state: 'shutdown', stateAgoMs: 2.5 * MINUTE_MS }),
      ]),
    )
    assert.equal(draw(app), '###########|   ')
  })

  test('a node that does not report leaves a gap from the change on', () => {
    const app = appWith(reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [oldTask()]))
    app.readNext(reading(8 * MINUTE_MS, w1('unknown', 8 * MINUTE_MS, LEADERSHIP_CHANGE), [oldTask()]))
    app.readNext(
      reading(6 * MINUTE_MS, w1('down', 6 * MINUTE_MS), [
        oldTask({ desired: 'shutdown' }),
        nextTask({ createdAgoMs: 6 * MINUTE_MS }),
      ]),
    )
    assert.equal(draw(app), '#####???#######')
  })
})

test('an unreachable old leader leaves a gap from the leadership change on', () => {
  const leader = (state: 'ready' | 'unknown', reachability: 'reachable' | 'unreachable') =>
    apiManager('w1', { state, reachability, message: LEADERSHIP_CHANGE, updatedAgoMs: 4 * MINUTE_MS })
  const app = appWith(reading(5 * MINUTE_MS, leader('ready', 'reachable'), [oldTask()]))
  app.readNext(reading(4 * MINUTE_MS, leader('unknown', 'unreachable'), [oldTask()]))
  assert.equal(draw(app), '#########??????')
})

test('a task that stopped before its node went down leaves no gap', () => {
  const app = appWith(
    reading(9 * MINUTE_MS, w1('ready', HOUR_MS), [oldTask({ state: 'shutdown', stateAgoMs: 9.5 * MINUTE_MS })]),
  )
  app.readNext(
    reading(5 * MINUTE_MS, w1('down', 5 * MINUTE_MS), [oldTask({ state: 'shutdown', stateAgoMs: 9.5 * MINUTE_MS })]),
  )
  assert.equal(draw(app), '####|          ')
})

test('the task history stays the same object while no node or task changes', () => {
  const app = appWith(reading(SECOND_MS, w1('down', MINUTE_MS), [oldTask()]))
  const { taskHistory } = app.state.swarm
  assert.equal(app.readNext(reading(0, w1('down', MINUTE_MS), [oldTask()])).state.swarm.taskHistory, taskHistory)
})
