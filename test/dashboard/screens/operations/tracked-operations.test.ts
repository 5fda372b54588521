import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  formatTrackedProgress,
  trackedOperations,
} from '../../../../source/dashboard/screens/operations/tracked-operations.ts'
import { selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import type { Outcome } from '../../../../source/operations/changes/calls.ts'
import { apiNode } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const ACCEPTED: Outcome = { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] }

/** Answers each operation that was sent. */
function accept(app: App, outcome: Outcome = ACCEPTED): App {
  for (const { id, operation, phase } of app.state.swarm.operations.running) {
    if (phase === 'sent') app.happen({ kind: 'operation-answered', requestId: id, operation, outcome })
  }
  return app
}

const names = (app: App) => trackedOperations(app.state).map(({ name }) => name)
const sentOperations = (app: App) =>
  app.effects.flatMap(effect => (effect.kind === 'operate' ? [effect.operation.name] : []))

/** Starts to pause w1 and then w2. The engine has accepted the first step. */
const pauseTwoNodes = () =>
  accept(appWith(wellReading).press('2', 'G', 'up', 'space', 'space', 'b').consider().press('y'))

describe('tracked operations', () => {
  test('contain a sequence as one operation', () => {
    assert.deepEqual(names(pauseTwoNodes()), ['pause w1 and w2'])
  })

  test('start with the latest one', () => {
    const app = pauseTwoNodes().press('g', 'd').consider().press('y')
    assert.deepEqual(names(app), ['drain m1', 'pause w1 and w2'])
  })

  test('show the current step of a sequence', () => {
    const app = appWith(wellReading).press('2', 'G', 'up', 'space', 'space', 'b').consider().press('y')
    accept(app)
    const nodes = (wellReading.nodes ?? []).map(node =>
      node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', availability: 'pause', version: 11 }) : node,
    )
    app.answer({ ...wellReading, nodes })
    const [tracked] = trackedOperations(app.state)
    assert.ok(tracked)
    assert.match(formatTrackedProgress(tracked), /^w2: sent/)
  })

  test('stay when another screen is opened', () => {
    const app = pauseTwoNodes().press('1', '3', '7')
    assert.deepEqual(names(app), ['pause w1 and w2'])
  })
})

describe('Esc on the overview', () => {
  test('stops a sequence after the current step, and says what is cancelled', () => {
    const app = pauseTwoNodes().press('esc', 'esc')
    assert.match(app.notice, /^Stopping after pause w1: 1 more cancelled, finished steps stay$/)
    assert.match(formatTrackedProgress(trackedOperations(app.state)[0] ?? assert.fail()), /^stopping after this: w1/)
  })

  test('stops tracking the previous operation when pressed again', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider().press('y')
    accept(app).press('g', 'space', 'space', 'b').consider().press('y')
    accept(app).press('1', 'esc')
    assert.equal(names(app).length, 2)
    app.press('esc')
    assert.equal(names(app).length, 1)
    assert.match(app.journal().join('\n'), /stopped tracking: drain w2/)
    assert.equal(app.notice, 'No longer tracking: drain w2. It continues in the swarm.')
  })

  test('keeps tracking an operation that the engine has not answered', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider().press('y').press('1', 'esc')
    assert.deepEqual(names(app), ['drain w2'])
  })
})

describe('the list of operations', () => {
  const open = (app: App) => app.type(':operations').press('enter')
  const rows = (app: App) => rowsOf(app.state, 'operations').map(({ name, state }) => `${name}: ${state}`)

  test('contains running operations, and finished ones below them', () => {
    const app = pauseTwoNodes().press('g', 'd').consider().press('y')
    accept(app, { kind: 'refused', detail: { kind: 'refused', text: 'update out of sequence' } })
    assert.deepEqual(rows(open(app)), ['pause w1 and w2: running', 'drain m1: failed'])
  })

  test('can be filtered by state', () => {
    const app = pauseTwoNodes().press('g', 'd').consider().press('y')
    accept(app, { kind: 'refused', detail: { kind: 'refused', text: 'update out of sequence' } })
    open(app).type('/state:failed').press('enter')
    assert.equal(selectedRow(app.state, 'operations')?.name, 'drain m1')
  })

  test('opens the node of the selected operation, and stops the operation', () => {
    const app = open(pauseTwoNodes())
    assert.equal(app.press('enter').view.screen.kind, 'node')
    app.press('esc', 'x')
    assert.deepEqual(rows(app), ['pause w1 and w2: stopping'])
    assert.match(app.press('x').notice, /is already stopping/)
  })

  test('cannot stop a finished operation', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider().press('y')
    accept(app, { kind: 'refused', detail: { kind: 'refused', text: 'no' } })
    assert.match(open(app).press('x').notice, /already finished/)
  })
})

test('a stopped sequence does not send its next step', () => {
  const app = pauseTwoNodes().press('1', 'esc')
  app.effects = []
  const nodes = (wellReading.nodes ?? []).map(node =>
    node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', availability: 'pause', version: 11 }) : node,
  )
  app.answer({ ...wellReading, nodes })
  assert.deepEqual(sentOperations(app), [])
  assert.match(app.journal().join('\n'), /pause w1 and w2 stopped after 1 of 2: on request/)
})

describe('quitting while operations are tracked', () => {
  test('shows what happens to them, and needs a second key press', () => {
    const app = pauseTwoNodes().press('g', 'd').consider().press('y')
    app.effects = []
    app.press('ctrl+c')
    assert.match(
      app.notice,
      /^The last step of pause w1 and w2 would not run; drain m1 will continue in the background. Quit again to confirm.$/,
    )
    assert.deepEqual(app.asked(), [])
    assert.deepEqual(app.press('ctrl+c').asked(), ['quit'])
  })

  test('needs a new confirmation after 20 seconds', () => {
    const app = pauseTwoNodes().press('ctrl+c')
    app.now += 20_000
    app.effects = []
    assert.deepEqual(app.press('ctrl+c').asked(), [])
  })

  test('needs no confirmation after a signal, or if nothing is tracked', () => {
    const app = pauseTwoNodes()
    app.effects = []
    assert.deepEqual(app.happen({ kind: 'quit-requested' }).asked(), ['quit'])
    assert.deepEqual(appWith(wellReading).press('q').asked(), ['quit'])
  })
})
