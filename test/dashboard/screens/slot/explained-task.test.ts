import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const SLOT = { service: 'api', slot: 1, node: 'w1' }
const CRASH = { ...SLOT, state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 } as const

/** Three crashes before `current`. The latest one is `crash-0`. */
function afterCrashes(current: Partial<Parameters<typeof apiTask>[0]>, sinceMs = 2 * SECOND_MS) {
  const crashes = [0, 1, 2].map(index => {
    const stateAgoMs = sinceMs + index * 7 * SECOND_MS
    return apiTask({ ...CRASH, id: `crash-${index}`, stateAgoMs, createdAgoMs: stateAgoMs + 2 * SECOND_MS })
  })
  const tasks = [apiTask({ ...SLOT, id: 'current', createdAgoMs: sinceMs, ...current }), ...crashes]
  return { ...wellReading, services: [apiService({ name: 'api' })], tasks }
}

const waiting = afterCrashes({ state: 'ready', desired: 'ready' })
const betweenCrashes = afterCrashes({})
const repaired = afterCrashes({}, 20 * MINUTE_MS)

const SIZE = { columns: 120, rows: 50 }
const open = (screen: string): App => appWith(waiting, {}, { screen, ...SIZE }).press('w')
const describedTask = (app: App): string | undefined => frameOf(app.state).match(/ Task api\.1 .*? ID +(\S+)/s)?.[1]

describe('the lower panel of w', () => {
  for (const screen of ['services', 'tasks']) {
    test(`has the failed task until the slot works again, coming from the ${screen}`, () => {
      const app = open(screen)
      assert.equal(describedTask(app), 'crash-0')
      assert.equal(describedTask(app.readNext(betweenCrashes)), 'crash-0')
      assert.equal(describedTask(app.readNext(repaired)), 'current')
    })
  }

  test('keeps a task that the user has chosen, until w opens the page again', () => {
    const app = open('services').press('tab', 'down').readNext(repaired)
    assert.equal(describedTask(app), 'crash-1')
    assert.equal(describedTask(app.press('esc').readNext(waiting).press('w')), 'crash-0')
  })

  test('follows the slot after w on its waiting task, or on an earlier task with the same failure', () => {
    for (const keys of [[], ['end']]) {
      const app = appWith(waiting, {}, { screen: 'services', ...SIZE }).press('enter', ...keys, 'w')
      assert.equal(describedTask(app), 'crash-0')
      assert.equal(describedTask(app.readNext(repaired)), 'current')
    }
  })

  test('has the old task on which w was pressed, if the slot works', () => {
    const app = appWith(repaired, {}, { screen: 'services', ...SIZE }).press('enter', 'end', 'w')
    assert.equal(describedTask(app), 'crash-2')
  })
})

test('l opens the log of the failed task until the slot works again', () => {
  const logAfter = reading => open('services').readNext(reading).press('l').view.screen.ref
  assert.deepEqual(logAfter(betweenCrashes), { kind: 'task', id: 'crash-0' })
  assert.deepEqual(logAfter(repaired), { kind: 'task', id: 'current' })
})
