import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { createSessionHistory } from '../../../source/dashboard/runtime/session-history.ts'
import type { PastMoment } from '../../../source/dashboard/state/observations.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { App } from '../../helpers/dashboard/app.ts'

/** Returns the last moment after the recorder has processed all events. It works in steps. */
async function lastMomentOf(history: ReturnType<typeof createSessionHistory>): Promise<PastMoment> {
  for (let turn = 0; turn < 20; turn += 1) await setImmediate()
  const last = history.seek({ kind: 'last' })
  assert.ok(typeof last !== 'string', String(last))
  return last
}

test('the user can look back to the first reading', async () => {
  const history = createSessionHistory()
  const app = new App()
  app.observe = history.observe
  app.pass(0).answer(wellReading)
  assert.equal(history.seek({ kind: 'last' }), 'No history yet')
  await history.start()
  app.readNext({ ...wellReading, tasks: [] })
  const last = await lastMomentOf(history)
  const first = history.seek({ kind: 'first' })
  assert.ok(typeof first !== 'string')
  assert.deepEqual([first.at, first.reading?.api.tasks.length], [NOW, 3])
  assert.deepEqual([last.at, last.reading?.api.tasks.length], [NOW + SECOND_MS, 0])
  assert.deepEqual(last.taskHistory, app.state.swarm.taskHistory)
  assert.deepEqual(last.journal, app.state.swarm.journal)
})

test('live events are recorded while the user looks back', async () => {
  const history = createSessionHistory()
  const app = new App()
  app.observe = history.observe
  await history.start()
  app.pass(0).answer(wellReading).press('left')
  await lastMomentOf(history)
  app.pass(SECOND_MS).happen({
    kind: 'reading-failed',
    requestId: app.state.past?.live?.polling.inFlight?.requestId ?? app.state.swarm.polling.inFlight?.requestId ?? -1,
    host: 0,
    problem: { kind: 'refused', address: 'm1' },
  })
  const last = await lastMomentOf(history)
  assert.equal(last.link.kind, 'failed')
  assert.equal(last.journal.at(-1)?.kind, 'no-answer')
})
