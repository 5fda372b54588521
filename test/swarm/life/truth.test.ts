import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { sweepRuns } from '../../helpers/sweeps.ts'
import { compareAlerts, findFalseAlerts } from './judge-alerts.ts'
import { compareCauses } from './judge-past.ts'
import { compareSlots, findMissedTasks } from './judge-slots.ts'
import { compareSummaries } from './judge-summaries.ts'
import {
  briefTraces,
  dropUnnoticedReboots,
  healthyHistories,
  healthyUpdates,
  histories,
  play,
  slowRestarts,
} from './play-history.ts'

/**
 * Too rare in random histories: a service is down for many seconds before that is a problem. The crash then overwrites
 * the time of the long start.
 */
const SLOW_REPLACEMENT = {
  seed: 1,
  clockS: 0,
  steps: [
    { change: { kind: 'update', service: 'db', image: 'slow:1' }, pauseS: 70 },
    { change: { kind: 'crash', service: 'db' }, pauseS: 10 },
  ],
} as const

/** node4 is back and fails again while the watcher sleeps. Its sleep begins just after it has lost its link. */
const UNSEEN_RETURN = {
  seed: 1,
  clockS: 0,
  loginS: 1,
  steps: [
    { change: { kind: 'stop', machine: 'node4', seconds: 75 }, pauseS: 45 },
    { change: { kind: 'prune', machine: 'node5' }, hit: { fault: 'cut', seconds: 8 }, pauseS: 5 },
    { change: { kind: 'prune', machine: 'node5' }, hit: { fault: 'sleep', seconds: 100 }, pauseS: 45 },
    { change: { kind: 'stop', machine: 'node4', seconds: 120 }, pauseS: 10 },
  ],
} as const

/** node3 dates a crash of web again. The next crashes fill the history, and Swarm deletes the successor of that task. */
const DELETED_SUCCESSOR = {
  seed: 996,
  clockS: 30,
  steps: [
    { change: { kind: 'update', service: 'web', image: 'shaky:1' }, pauseS: 10 },
    { change: { kind: 'crash', service: 'web' }, pauseS: 10 },
    { change: { kind: 'poweroff', machine: 'node4', seconds: 120 }, pauseS: 70 },
    { change: { kind: 'stop', machine: 'node3', seconds: 5 }, pauseS: 45 },
  ],
} as const

/** db runs for 15 s between two drains, while the watcher has no data. */
const UNSEEN_RECOVERY = {
  seed: 111,
  clockS: 0,
  loginS: 28,
  steps: [
    { change: { kind: 'drain', machine: 'node4', seconds: 40 }, pauseS: 10 },
    { change: { kind: 'prune', machine: 'node2' }, hit: { fault: 'silence', seconds: 50 }, pauseS: 45 },
    { change: { kind: 'drain', machine: 'node4', seconds: 75 }, pauseS: 45 },
  ],
} as const

/** A drain replaces an old task during a start-first update. Its successor waits, unlike the tasks of the update. */
const DRAIN_IN_UPDATE = {
  seed: 645,
  clockS: 0,
  steps: [
    { change: { kind: 'update', service: 'api', image: 'slow:1' }, pauseS: 10 },
    { change: { kind: 'drain', machine: 'node3', seconds: 40 }, pauseS: 70 },
  ],
} as const

/** A service runs for a few seconds between two outages of its node. They stay two. */
const BRIEF_RECOVERY = {
  seed: 327,
  clockS: 7200,
  loginS: 1,
  steps: [
    { change: { kind: 'update', service: 'worker', image: 'shaky:1' }, pauseS: 45 },
    { change: { kind: 'cut', machine: 'node4', seconds: 40 }, pauseS: 45 },
    { change: { kind: 'poweroff', machine: 'node4', seconds: 75 }, pauseS: 10 },
    { change: { kind: 'stop', machine: 'node3', seconds: 5 }, pauseS: 45 },
  ],
} as const

const EXAMPLES = [SLOW_REPLACEMENT, UNSEEN_RETURN, DELETED_SUCCESSOR, UNSEEN_RECOVERY, DRAIN_IN_UPDATE, BRIEF_RECOVERY]

/** One history can be mostly unknown to a latecomer. In this many, about a tenth of the running time is, with any seed. */
const USUAL_RUNS = 20

test('the slots and the summaries show what really ran, for a dashboard that watched and for one that starts afterwards', async () => {
  const counts = { watcher: {}, latecomer: {} } as Record<'watcher' | 'latecomer', Record<string, number>>
  const summaries = { outages: 0, silences: 0, recoveries: 0, ranges: 0 }
  let historyCount = 0
  await fc.assert(
    fc.property(histories, async history => {
      // Caches hold their weak references until the event loop turns.
      await setImmediate()
      const played = play(history)
      historyCount += 1
      assert.deepEqual(findMissedTasks(played), [])
      // No slot is known while all machines are off.
      const isCounted = history.steps.every(({ change }) => change.kind !== 'all off')
      const wrong = [
        ...compareSlots(played, 'watcher', isCounted ? counts.watcher : {}),
        ...compareSlots(played, 'latecomer', isCounted ? counts.latecomer : {}),
        ...compareAlerts(played, summaries),
        ...compareCauses(played),
        ...(await compareSummaries(played, summaries)),
      ]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(USUAL_RUNS), examples: EXAMPLES.map(history => [history]), endOnFailure: true },
  )
  if (historyCount >= USUAL_RUNS) {
    for (const { running = 0, unknown = 0 } of Object.values(counts))
      assert.ok(unknown < running / 4, 'unknown time is the exception')
  }
  if (!HAS_USUAL_CASES) return
  assert.ok(summaries.outages >= 5, 'the histories have outages')
  assert.ok(summaries.recoveries >= 5 && summaries.ranges >= 5, 'the reports have exact recoveries and ranges')
  assert.ok(summaries.silences >= 3, 'the histories have long times without data')
  for (const { waiting = 0, lost = 0, failed = 0, unknown = 0 } of Object.values(counts))
    assert.ok(waiting > 0 && lost > 0 && failed > 0 && unknown > 0, 'the histories have all kinds of trouble')
})

/** Two elections in a row: node4 is dead, and no leader lasts long enough to mark it as down. */
const TWO_ELECTIONS = {
  seed: 0,
  clockS: 7200,
  steps: [
    { change: { kind: 'poweroff', machine: 'node3', seconds: 5 }, pauseS: 10 },
    { change: { kind: 'poweroff', machine: 'node4', seconds: 75 }, pauseS: 10 },
    { change: { kind: 'cut', machine: 'node1', seconds: 40 }, pauseS: 45 },
    { change: { kind: 'stop', machine: 'node2', seconds: 40 }, pauseS: 70 },
  ],
} as const

test('the slots have every task that was listed for two intervals, with a low history limit and no restart delay', async () => {
  await fc.assert(
    fc.property(histories, briefTraces, async (history, traces) => {
      await setImmediate()
      const crash = { change: { kind: 'crash', service: 'web' }, pauseS: 10 } as const
      const played = play(dropUnnoticedReboots({ ...history, steps: [crash, ...history.steps] }, traces), traces)
      assert.deepEqual(findMissedTasks(played), [])
      const wrong = [
        ...compareSlots(played, 'watcher', {}),
        ...compareAlerts(played, {}),
        ...compareCauses(played),
        ...(await compareSummaries(played, {})),
      ]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(sweepRuns(10)), examples: [[TWO_ELECTIONS, { historyLimit: 1, restart: {} }]], endOnFailure: true },
  )
})

test('healthy rolling updates raise no alert, also if the watcher sleeps', async () => {
  await fc.assert(
    fc.property(healthyUpdates, async history => {
      await setImmediate()
      const played = play(history)
      assert.deepEqual([...played.watched.flatMap(({ alerts }) => alerts), ...(await compareSummaries(played, {}))], [])
    }),
    { ...seeded(sweepRuns(5)), endOnFailure: true },
  )
})

test('new services, slow starts, scales, drains and exits with 0 raise an alert only for a service without a task or a node', async () => {
  await fc.assert(
    fc.property(healthyHistories, async history => {
      await setImmediate()
      assert.deepEqual(findFalseAlerts(play(history)), [])
    }),
    { ...seeded(sweepRuns(12)), endOnFailure: true },
  )
})

test('a slow start after a scale to 0 is not blamed on an older crash', async () => {
  await fc.assert(
    fc.property(slowRestarts, async history => {
      await setImmediate()
      assert.deepEqual(compareCauses(play(history)), [])
    }),
    { ...seeded(sweepRuns(2)), endOnFailure: true },
  )
})
