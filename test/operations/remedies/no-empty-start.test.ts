/* A bad deploy of a database that may run on any node. The simulator knows where its data is. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { HOME, WatchedDatabase, withImage } from './watch-database.ts'

const FAULTS = {
  'missing image': withImage('postgres:16-typo'),
  crash: withImage('postgres:16-crash'),
  'slow crash': withImage('postgres:16-slow'),
  'late crash': withImage('postgres:16-late'),
  'clean exit': withImage('postgres:16-quit'),
  'image and variable': ({ ContainerSpec }) =>
    Object.assign(ContainerSpec, { Image: 'postgres:16-crash', Env: ['MODE=new'] }),
  'health check': ({ ContainerSpec }) =>
    Object.assign(ContainerSpec, {
      Image: 'postgres:16-sick',
      Healthcheck: { Test: ['CMD', 'false'], Interval: 5e9, Retries: 2 },
    }),
  'low limit': template => Object.assign(template, { Resources: { Limits: { MemoryBytes: 2 ** 27 } } }),
  'high reservation': template => Object.assign(template, { Resources: { Reservations: { MemoryBytes: 9e9 } } }),
}

const story = fc.record({
  seed: fc.nat(),
  ageMs: fc.constantFrom(30 * MINUTE_MS, 5 * HOUR_MS, 3 * DAY_MS, 30 * DAY_MS),
  deploys: fc.constantFrom(0, 0, 2, 10),
  busyTasks: fc.nat(3),
  historyLimit: fc.constantFrom(5, 5, 5, 2, 1),
  fault: fc.constantFrom(...Object.keys(FAULTS)),
  outageSeconds: fc.oneof(fc.integer({ min: 10, max: 90 }), fc.integer({ min: 90, max: 900 })),
  intervalSeconds: fc.constantFrom(1, 5),
  isHomePaused: fc.constantFrom(false, false, false, true),
  // The first fix, or the key for a rollback.
  key: fc.constantFrom('enter', 'u'),
})

/** Swarm has deleted the first tasks before the observers began, and the rest shows little work. This excuses only a problem. */
const hasShortKnownPast = ({ ageMs, deploys, historyLimit }) =>
  deploys >= historyLimit && (ageMs / (deploys + 1)) * historyLimit < 1.1 * HOUR_MS

const WARNING = /start(?:s)? (?:empty|without its data)|what it has written/

const isDataAlert = alert => alert.startsWith('begin data-left')

/** Follows the fix, and judges what the user has seen by the node that the database gets. Returns the outcome. */
function playStory({ fault, outageSeconds, intervalSeconds, isHomePaused, key, ...past }): string {
  const db = new WatchedDatabase(past)
  db.update(FAULTS[fault]).pass(outageSeconds, intervalSeconds)
  if (isHomePaused) db.swarm.changeNode(HOME, { Availability: 'pause' })
  db.pass(1)
  // A version that fails late has no fix while its first task runs.
  if (key === 'enter' && db.listFixes().length === 0) return 'no fix'
  const [eventCount, alertCount] = [db.dashboard.app.journal().length, db.alerts.length]
  const page = db.why()
  const question = `${db.ask(key)}\n${db.confirm()}`
  db.pass(180, intervalSeconds)
  const { node, findings, alerts } = db
  const seen = [page, question, ...findings, ...alerts].join('\n')
  if (key === 'enter' && /^fix: .*In the same update/m.test(page))
    assert.doesNotMatch(question, /same data|empty|without its data|No rollback/, `false warning\n${seen}`)
  if (node === null) return 'down'
  const problems = findings.filter(text => text.startsWith('degraded'))
  if (node === HOME) {
    const events = db.dashboard.app.journal().slice(eventCount)
    const doubts = events.filter(text => text.includes('may have started'))
    assert.deepEqual(
      [...problems, ...alerts.slice(alertCount).filter(isDataAlert), ...doubts],
      [],
      `false alarm\n${seen}`,
    )
    return `${key} home`
  }
  // A version that fails late may have left the data already. Its first fix then prepares the return.
  if (!question.startsWith(`Activate ${HOME}?`)) assert.match(question, WARNING, `no warning\n${seen}`)
  if (hasShortKnownPast(past)) {
    assert.notDeepEqual(findings, [], `no tip\n${seen}`)
    return 'excused'
  }
  const namesHome = text => text.includes(`stayed on ${HOME}`)
  assert.ok(problems.some(namesHome), `no problem\n${seen}`)
  assert.ok(alerts.filter(isDataAlert).some(namesHome), `no alert\n${seen}`)
  return `${key} elsewhere`
}

test('after a bad deploy, a database returns to its data, or the user is warned and learns where the data is', async context => {
  const outcomes = []
  const property = fc.property(story, input => void outcomes.push(playStory(input)))
  await fc.assert(property, seeded(12))
  const counts = Map.groupBy(outcomes, outcome => outcome)
  context.diagnostic(Array.from(counts, ([outcome, { length }]) => `${outcome}: ${length}`).join(', '))
  if (!HAS_USUAL_CASES) return
  for (const outcome of ['enter home', 'u home', 'u elsewhere']) assert.ok(counts.has(outcome), outcome)
})
