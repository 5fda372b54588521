import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { addToJournal } from '../../../source/dashboard/state/add-to-journal.ts'
import type { RunningOperation } from '../../../source/dashboard/state/operations.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

/** The events below the panels, from left to right. */
const readStrip = (app: App): readonly string[] =>
  (frameOf(app.state).split('\n').at(-2) ?? '').split(' · ').map(entry => entry.trim().replace(/^\d\d:\d\d:\d\d /, ''))

const addPendingTask = (app: App, service: string) => {
  const happening = { at: app.now, kind: 'task-pending', task: `${service}.1`, error: 'full' } as const
  app.state = addToJournal(app.state, [{ kind: 'happening', happening }])
}

test('the result of an operation stays before newer events until a key is pressed', () => {
  const app = appWith(wellReading).happen({ kind: 'resized', columns: 80, rows: 20 })
  const operation = { kind: 'scale', serviceId: 'service-api', name: 'api', replicas: 3 } as const
  const result = { kind: 'converged', detail: { kind: 'text', text: '3 of 3 running' }, afterMs: 0 } as const
  app.state = addToJournal(app.state, [{ kind: 'operation', operation, command: '', result }])
  for (const service of ['a', 'b', 'c', 'd', 'e', 'f']) addPendingTask(app, service)
  const resultText = 'scale api to 3: 3 of 3 running'
  assert.deepEqual(readStrip(app).slice(0, 2), [resultText, 'f.1 pending: full'])
  app.press('down')
  assert.equal(readStrip(app)[0], 'f.1 pending: full')
  assert.ok(!readStrip(app).includes(resultText))
})

describe('the event strip', () => {
  const size = { columns: 80, rows: 24 }
  const changeImage = (name: string) =>
    ({ kind: 'change-image', serviceId: `service-${name}`, name, image: 'registry.example.com/shop/web:2' }) as const
  const setRunning = (app: App, ...names: readonly string[]) => {
    const { reading } = app.state.swarm
    assert.ok(reading !== null)
    const running = names.map(
      (name, index): RunningOperation => ({
        id: index + 1,
        operation: changeImage(name),
        command: '',
        startedAt: app.now,
        clusterBefore: reading.cluster,
        phase: 'watched',
        version: 1,
        forceUpdate: null,
        progress: { kind: 'running', text: '1 of 4 tasks replaced', done: 1, total: 4 },
        sequenceId: null,
      }),
    )
    app.state = {
      ...app.state,
      ui: { ...app.state.ui, size },
      swarm: { ...app.state.swarm, operations: { ...app.state.swarm.operations, running } },
    }
  }
  const readLastLine = (app: App) => frameOf(app.state).split('\n').at(-2)?.trim()

  test('shows the latest running operation and the number of the others', () => {
    const app = appWith(wellReading)
    setRunning(app, 'api', 'db')
    assert.equal(readLastLine(app), 'change image db ■■■······· 1 of 4 tasks replaced · 0 s · 1 more in :operations')
  })

  test('shows a new result and the number of running operations until a key is pressed', () => {
    const app = appWith(wellReading)
    setRunning(app, 'api', 'db')
    const result = { kind: 'failed', detail: { kind: 'text', text: 'update paused due to failure' } } as const
    app.state = addToJournal(app.state, [{ kind: 'operation', operation: changeImage('web'), command: '', result }])
    assert.equal(readLastLine(app), '12:00:00 change image web failed: update paused due to failure')
    app.happen({ kind: 'resized', columns: 90, rows: 24 })
    assert.match(readLastLine(app), /paused due to failure · 2 more in :operations$/)
    app.happen({ kind: 'resized', columns: 80, rows: 24 })
    app.press('down')
    assert.equal(readLastLine(app), 'change image db ■■■······· 1 of 4 tasks replaced · 0 s · 1 more in :operations')
  })
})
