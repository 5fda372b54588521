import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { sendOperation } from '../../../../source/dashboard/features/operations/send-operation.ts'
import { requestSequenceStop, startSequence } from '../../../../source/dashboard/features/operations/sequences.ts'
import type { Step } from '../../../../source/dashboard/state/effect.ts'
import type { Outcome } from '../../../../source/operations/changes/calls.ts'
import type { Operation } from '../../../../source/operations/operation.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const on = (kind: 'drain' | 'pause' | 'activate', name: string): Operation => ({ kind, nodeId: nodeIdOf(name), name })

const pauseBoth = {
  kind: 'sequence',
  title: { action: 'pause', names: ['w1', 'w2'], isUndo: false },
  operations: [on('pause', 'w1'), on('pause', 'w2')],
  undo: [],
} as const

function applyStep(app: App, { state, effects }: Step): App {
  app.state = state
  app.effects.push(...effects)
  return app
}

const startApp = (
  sequence: Parameters<typeof startSequence>[1] = pauseBoth,
  reading: Partial<ApiReading> = wellReading,
) => {
  const app = appWith(reading)
  return applyStep(app, startSequence(app.state, sequence))
}

/** Returns the operations that were sent since the last call: `pause w1`. */
function takeSent(app: App): readonly string[] {
  const operations = app.effects.flatMap(effect => (effect.kind === 'operate' ? [effect.operation] : []))
  app.effects = []
  return operations.map(({ kind, name }) => `${kind} ${name}`)
}

/** Accepts the last operation and delivers a reading with these availabilities. */
function accept(app: App, availability: Readonly<Record<string, 'pause' | 'drain' | 'active'>>): App {
  answer(app, { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] })
  const nodes = (wellReading.nodes ?? []).map(node => {
    const name = node.Description?.Hostname ?? ''
    return availability[name] === undefined ? node : apiNode({ name, availability: availability[name], version: 11 })
  })
  return app.answer({ ...wellReading, nodes })
}

function answer(app: App, outcome: Outcome): void {
  const running = app.state.swarm.operations.running.at(-1)
  assert.ok(running)
  app.consider().happen({ kind: 'operation-answered', requestId: running.id, operation: running.operation, outcome })
}

describe('a sequence of operations', () => {
  test('sends each operation after the previous one has converged, and reports its end', () => {
    const app = startApp()
    assert.deepEqual(takeSent(app), ['pause w1'])
    accept(app, { w1: 'pause' })
    assert.deepEqual(takeSent(app), ['pause w2'])
    accept(app, { w1: 'pause', w2: 'pause' })
    assert.deepEqual(app.state.swarm.operations.sequences, [])
    assert.match(app.journal().at(-1) ?? '', /^pause w1 and w2: done in /)
  })

  test('skips an operation that is already done', () => {
    const nodes = (wellReading.nodes ?? []).map(node =>
      node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', availability: 'pause' }) : node,
    )
    assert.deepEqual(takeSent(startApp(pauseBoth, { ...wellReading, nodes })), ['pause w2'])
  })

  test('stops when the engine refuses an operation, and shows the error', () => {
    const app = startApp()
    takeSent(app)
    answer(app, { kind: 'refused', detail: { kind: 'refused', text: 'update out of sequence' } })
    assert.deepEqual(takeSent(app), [])
    assert.match(app.journal().at(-1) ?? '', /^pause w1 and w2 stopped after 0 of 2: w1: update out of sequence/)
  })

  test('stops when the next operation has become impossible', () => {
    const app = startApp()
    answer(app, { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] })
    const nodes = [...(wellReading.nodes ?? [])]
      .filter(({ Description }) => Description?.Hostname !== 'w2')
      .map(node =>
        node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', availability: 'pause', version: 11 }) : node,
      )
    app.answer({ ...wellReading, nodes })
    assert.match(app.journal().at(-1) ?? '', /stopped after 1 of 2: Node w2 is no longer in the swarm/)
  })

  test('waits while the swarm is not responding, and shows why', () => {
    const app = appWith(wellReading).pass(1000).fail({ kind: 'no-leader', how: 'quorum', detail: '' })
    app.effects = []
    applyStep(app, startSequence(app.state, pauseBoth))
    assert.deepEqual(takeSent(app), [])
    assert.match(app.state.swarm.operations.sequences[0]?.waitReason ?? '', /isn't responding/)
    app.pass(10_000).answer(wellReading)
    assert.deepEqual(takeSent(app), ['pause w1'])
  })

  test('stops on request after the current operation, and then undoes its changes', () => {
    const gracefulDrain = {
      ...pauseBoth,
      title: { action: 'drain-gracefully', names: ['w1'], isUndo: false },
      undo: [on('activate', 'w1')],
    } as const
    const app = startApp(gracefulDrain)
    takeSent(app)
    applyStep(app, requestSequenceStop(app.state, app.state.swarm.operations.sequences[0]?.id ?? 0))
    assert.deepEqual(takeSent(app), [])
    accept(app, { w1: 'pause' })
    assert.match(app.journal().join('\n'), /drain w1 gracefully stopped after 1 of 2: on request/)
    assert.deepEqual(takeSent(app), ['activate w1'])
  })

  test('stops when another operation on the same object replaces it', () => {
    const app = startApp()
    answer(app, { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] })
    applyStep(app, sendOperation(app.state, on('drain', 'w1')))
    app.pass(10)
    assert.deepEqual(app.state.swarm.operations.sequences, [])
    assert.match(app.journal().join('\n'), /stopped after 0 of 2: w1 is no longer tracked/)
  })
})
