import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DEFAULT_PREFERENCES } from '../../../../source/dashboard/state/initial-state.ts'
import { apiService, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const withBell = { preferences: { ...DEFAULT_PREFERENCES, hasBell: true } }

/** A reading in which `count` of the three replicas run. */
const readingWithReplicas = (count: number) => ({
  ...wellReading,
  services: [apiService({ name: 'api', replicas: 3, status: [count, 3] })],
  tasks: apiTasks('api', ['m1', 'w1', 'w2'].slice(0, count)),
})

const countRings = (app: App): number => app.asked().filter(kind => kind === 'ring').length

describe('the bell', () => {
  test('rings once for all new problems of a reading', () => {
    const app = appWith(wellReading, {}, withBell).readNext(troubledReading)
    assert.equal(countRings(app), 1)
  })

  test('does not ring for a problem that persists', () => {
    const app = appWith(troubledReading, {}, withBell).readNext(troubledReading)
    assert.equal(countRings(app), 0)
  })

  test('rings when a service goes down, but not when its replica count changes otherwise', () => {
    const app = appWith(readingWithReplicas(2), {}, withBell)
    assert.equal(countRings(app.pass(20_000).answer(readingWithReplicas(1))), 0)
    assert.equal(countRings(app.pass(20_000).answer(readingWithReplicas(0))), 1)
    assert.equal(countRings(app.pass(20_000).answer(readingWithReplicas(1))), 0)
    assert.equal(countRings(app.pass(20_000).answer(readingWithReplicas(3))), 0)
  })

  test('rings once for a service that fails repeatedly within a few seconds', () => {
    const app = appWith(readingWithReplicas(3), {}, withBell)
    for (let second = 0; second < 8; second += 2) app.readNext(readingWithReplicas(2)).readNext(readingWithReplicas(3))
    assert.equal(countRings(app), 1)
  })

  test('rings when the engine refuses the connection', () => {
    const app = appWith(wellReading, {}, withBell).pass(1000).fail({ kind: 'refused', address: 'm1' })
    assert.equal(countRings(app), 1)
  })

  test('is off by default', () => {
    assert.equal(countRings(appWith(wellReading).readNext(troubledReading)), 0)
  })
})
