import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { drawTimeLine } from '../../../source/dashboard/components/slots/time-line.ts'
import { createScale, followChanges, scaleStart } from '../../../source/dashboard/components/slots/time-scale.ts'
import { listChanges, showSlot } from '../../../source/dashboard/screens/slots/slot-picture.ts'
import { findObservedTasks, findSlotLives } from '../../../source/dashboard/state/slot-tasks.ts'
import { measureHeapUse } from '../../../source/process/limit-memory.ts'
import { apiInfo, apiService, apiTask, NOW, timeAgo } from '../../helpers/builders/api.ts'
import { serviceNamed, wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const services = [apiService({ name: 'api', replicas: 2 }), apiService({ name: 'web' })]
const web = apiTask({ service: 'web', slot: 1, node: 'w1' })
const second = apiTask({ service: 'api', slot: 2, node: 'w1' })
const deleted = apiTask({ service: 'api', slot: 2, node: 'w1', id: 'old', state: 'shutdown' })

/** The first slot of `api` fails every 10 s, and Swarm lists only its last task. The second slot has one deleted task. */
function watchCrashes(count: number, onReading = (_: App) => {}) {
  const app = appWith({ ...wellReading, services, tasks: [web, second, deleted] })
  for (let left = count; left > 0; left--) {
    const agoMs = left * 10 * SECOND_MS
    const times = { createdAgoMs: agoMs + 9 * SECOND_MS, stateAgoMs: agoMs }
    const failed = apiTask({ service: 'api', slot: 1, node: 'w1', id: `t${left}`, state: 'failed', ...times })
    const info = apiInfo({ SystemTime: timeAgo(agoMs) })
    app.readNext({ ...wellReading, info, services, tasks: [web, second, failed] })
    onReading(app)
  }
  return app
}

const apiOf = ({ state }: App) => serviceNamed(state.swarm.reading?.cluster ?? assert.fail(), 'api')
const tasksOf = (app: App, slot = '1') => findObservedTasks(app.state, apiOf(app), slot)

test('a time span needs only its own tasks, and has the same line as with all', () => {
  const app = watchCrashes(300)
  const livesSince = (at: number) => findSlotLives(app.state, apiOf(app), tasksOf(app), at)
  for (let seconds = 60; seconds < 3000; seconds += 10) {
    const scale = createScale(60, NOW, seconds * SECOND_MS)
    const lives = livesSince(scaleStart(scale))
    assert.ok(lives.length <= seconds / 5 + 6, `${lives.length} lives for ${seconds} s`)
    assert.deepEqual(drawTimeLine(lives, scale, 'server'), drawTimeLine(livesSince(0), scale, 'server'))
  }
})

test('the span that follows the changes needs only the latest ones', () => {
  const app = watchCrashes(300)
  const slots = apiOf(app).slots.map(slot => showSlot(app.state, apiOf(app), slot))
  const [latest, all] = [undefined, 0].map(at => listChanges(app.state, apiOf(app), slots, 80, at))
  assert.ok(latest.times.length < all.times.length / 10)
  assert.deepEqual(followChanges([latest], 80, NOW + MINUTE_MS), followChanges([all], 80, NOW + MINUTE_MS))
})

test('a short span still knows the last task that ran, after many that did not', () => {
  const app = appWith({ ...wellReading, services, tasks: [] })
  for (let left = 50; left >= 0; left--) {
    const state = { 0: 'running', 50: 'failed' }[left] ?? 'rejected'
    const times = { createdAgoMs: (left + 0.9) * MINUTE_MS, stateAgoMs: left * MINUTE_MS }
    const tasks = [apiTask({ service: 'api', slot: 1, node: 'w1', id: `t${left}`, state, ...times })]
    app.readNext({ ...wellReading, info: apiInfo({ SystemTime: timeAgo(times.stateAgoMs) }), services, tasks })
  }
  const lives = findSlotLives(app.state, apiOf(app), tasksOf(app), NOW - MINUTE_MS)
  assert.ok(lives.length < 12)
  assert.equal(lives.at(-1)?.before?.id, 't50')
})

test('a slot keeps its list while another one fails', () => {
  const lists = new Set()
  watchCrashes(5, app => lists.add(tasksOf(app, '2')))
  assert.equal(lists.size, 1)
})

test('a slot keeps its last 1,000 deleted tasks, which share their equal parts', () => {
  const [, ...tasks] = tasksOf(watchCrashes(1005)).map(({ task }) => task)
  assert.deepEqual([tasks.length, tasks.at(-1)?.id], [1000, 't1001'])
  assert.equal(new Set(tasks.map(({ ports }) => ports)).size, 1)
})

test('the histories that the past keeps do not keep what was drawn from them', async () => {
  const moments = []
  const app = watchCrashes(20, one => {
    frameOf(one.state)
    moments.push({ history: one.state.swarm.taskHistory, drawn: new WeakRef(tasksOf(one)) })
  })
  app.effects = []
  await setImmediate()
  measureHeapUse()
  assert.ok(moments.filter(({ drawn }) => drawn.deref() !== undefined).length <= 3)
  assert.equal(tasksOf(app).length, 20)
})
