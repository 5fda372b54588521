import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { askForSequence } from '../../../../source/dashboard/features/operations/ask-question.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { Operation } from '../../../../source/operations/operation.ts'
import type { Confirmation } from '../../../../source/operations/questions/question.ts'
import type { Sequence } from '../../../../source/operations/sequence.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiNode, apiService, apiTasks, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { danger } from '../../../helpers/builders/risk.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const question = (app: App) => app.state.swarm.operations.question?.question

/** Returns the operations that were sent since the last call: `drain w1`. */
function takeSent(app: App): readonly string[] {
  const operations = app.effects.flatMap(effect => (effect.kind === 'operate' ? [effect.operation] : []))
  app.effects = []
  return operations.map(({ kind, name }) => `${kind} ${name}`)
}

/** The healthy swarm with some nodes changed, added, or removed (`null`). */
function changeNodes(change: Readonly<Record<string, ReturnType<typeof apiNode> | null>>): Partial<ApiReading> {
  const known = wellReading.nodes ?? []
  const nameOf = (node: (typeof known)[number]) => node.Description?.Hostname ?? ''
  const kept = known.flatMap(node => {
    const changed = change[nameOf(node)]
    return changed === undefined ? [node] : changed === null ? [] : [changed]
  })
  const added = Object.entries(change).filter(([name]) => !known.some(node => nameOf(node) === name))
  return { ...wellReading, nodes: [...kept, ...added.flatMap(([, node]) => node ?? [])] }
}

/** Opens a question about draining w2 that needs this confirmation. */
function askWith(confirmation: Confirmation): App {
  const app = appWith(wellReading).press('2', 'G', 'd').consider()
  const openQuestion = app.state.swarm.operations.question
  assert.ok(openQuestion)
  const changed = { ...openQuestion, question: { ...openQuestion.question, confirmation } }
  app.state = withSwarm(app.state, { operations: { ...app.state.swarm.operations, question: changed } })
  return app.pass(0)
}

describe('a question that needs a typed name', () => {
  const askForName = () => askWith({ kind: 'type', name: 'w2' })

  test('accepts all letters as text, even those that answer other questions', () => {
    assert.deepEqual(takeSent(askForName().type('y').press('enter')), [])
    assert.deepEqual(takeSent(askForName().type('w2').press('enter')), ['drain w2'])
    assert.deepEqual(takeSent(askForName().type('nqw').press('backspace', 'ctrl+u').type('w2').press('enter')), [
      'drain w2',
    ])
  })

  test('explains a missing or wrong name and sends nothing', () => {
    const app = askForName().press('enter')
    assert.match(app.notice, /^Type "w2" to confirm, or press Esc to cancel$/)
    app.type('w1').press('enter')
    assert.match(app.notice, /^"w1" doesn't match. Type "w2" to confirm/)
    assert.deepEqual(takeSent(app), [])
    assert.equal(app.state.swarm.operations.question?.typedName, 'w1')
  })

  test('accepts a pasted name, whose line break does not count as Enter', () => {
    const app = askForName().happen({ kind: 'pasted', text: 'w2\n' })
    assert.deepEqual(takeSent(app), [])
    assert.deepEqual(takeSent(app.press('enter')), ['drain w2'])
  })

  test('limits the length of pasted text', () => {
    const app = askForName().happen({ kind: 'pasted', text: 'w2\n'.repeat(1000) })
    assert.ok((app.state.swarm.operations.question?.typedName.length ?? 0) <= 100)
    assert.deepEqual(takeSent(app.press('enter')), [])
  })

  test('is cancelled with Esc', () => {
    assert.equal(askForName().type('w2').press('esc').state.swarm.operations.question, null)
  })
})

test('pasted text does not answer a question', () => {
  for (const kind of ['enter', 'default-no'] as const) {
    const app = askWith({ kind }).happen({ kind: 'pasted', text: 'y\n' })
    assert.notEqual(app.state.swarm.operations.question, null)
    assert.deepEqual(takeSent(app), [])
  }
})

describe('an operation on marked objects', () => {
  const appWithMarks = (...keys: string[]) => appWith(wellReading).press('2', 'G', 'up', 'space', 'space', ...keys)

  test('asks one question and starts with the first object', () => {
    const app = appWithMarks('b')
    assert.equal(question(app)?.title, 'Pause w1 and w2?')
    assert.deepEqual(question(app)?.commands, [
      'docker node update --availability pause w1',
      'docker node update --availability pause w2',
    ])
    assert.deepEqual(takeSent(app.consider().press('y')), ['pause w1'])
    assert.deepEqual(app.state.swarm.operations.sequences[0]?.sequence.title.names, ['w1', 'w2'])
  })

  test('clears the marks when it starts, and keeps them when it is cancelled', () => {
    assert.deepEqual(appWithMarks('b').consider().press('y').view.marks.nodes, [])
    assert.equal(appWithMarks('b').consider().press('n').view.marks.nodes?.length, 2)
  })

  test('gives a reason for each skipped object, and is no sequence if only one remains', () => {
    const app = appWith(changeNodes({ w1: apiNode({ name: 'w1', availability: 'pause' }) }))
    app.press('2', 'G', 'up', 'space', 'space', 'b')
    assert.equal(question(app)?.title, 'Pause w2?')
    assert.ok(question(app)?.consequences.some(({ text }) => text === 'skipped: w1 is already paused'))
    app.consider().press('y')
    assert.deepEqual(app.state.swarm.operations.sequences, [])
    assert.deepEqual(takeSent(app), ['pause w2'])
  })

  test('is refused if it can change none of them', () => {
    assert.equal(question(appWithMarks('a')), undefined)
    assert.match(appWithMarks('a').notice, /w1 is already active; w2 is already active/)
  })

  test('shows a common reason only once when it is refused', () => {
    const app = appWith(wellReading, { isReadOnly: true }).press('2', 'G', 'up', 'space', 'space', 'b')
    assert.equal(app.notice, 'Nothing can be changed: swarmtop was started with --read-only')
  })

  test('names all marked services in its question', () => {
    const services = ['api', 'db', 'web'].map(name => apiService({ name }))
    const app = appWith({ ...wellReading, services, tasks: apiTasks('api', ['w1']) })
    app.press('3', 'space', 'space', 'space', 'f')
    assert.equal(question(app)?.title, 'Force update api, db and web?')
  })
})

describe('an open question about nodes', () => {
  const askToDrain = () => appWith(wellReading).press('2', 'G', 'd').consider()

  test('still acts on the same node after the list has changed', () => {
    const app = askToDrain()
    app.readNext(changeNodes({ a0: apiNode({ name: 'a0' }), w1: null, w3: apiNode({ name: 'w3' }) }))
    const [effect] = app
      .consider()
      .press('y')
      .effects.filter(({ kind }) => kind === 'operate')
    assert.equal(effect?.kind === 'operate' && 'nodeId' in effect.operation && effect.operation.nodeId, nodeIdOf('w2'))
  })

  test('closes when the node leaves the swarm', () => {
    const app = askToDrain().readNext(changeNodes({ w2: null }))
    assert.equal(question(app), undefined)
    assert.match(app.notice, /Node w2 is no longer in the swarm/)
  })

  test('closes when the node is renamed', () => {
    const renamed = { ...apiNode({ name: 'w9' }), ID: nodeIdOf('w2') }
    const app = askToDrain().readNext(changeNodes({ w2: renamed }))
    assert.equal(question(app), undefined)
    assert.match(app.notice, /Node w2 is now called w9/)
  })

  test('closes when another node with the same name replaces the node', () => {
    const app = askToDrain().readNext(changeNodes({ w2: { ...apiNode({ name: 'w2' }), ID: 'another' } }))
    assert.equal(question(app), undefined)
    assert.match(app.notice, /Node w2 is no longer in the swarm/)
    assert.deepEqual(takeSent(app.press('y')), [])
  })

  test('skips a node that has left the swarm and needs a new answer', () => {
    const app = appWith(wellReading).press('2', 'G', 'up', 'space', 'space', 'd').consider()
    app.readNext(changeNodes({ w1: null }))
    assert.equal(question(app)?.title, 'Drain w2?')
    assert.match(app.newNotes, /^skipped: Node w1 is no longer in the swarm/)
    assert.deepEqual(takeSent(app.press('y')), [])
    assert.deepEqual(takeSent(app.consider().press('y')), ['drain w2'])
  })
})

describe('a sequence', () => {
  const on = (kind: 'pause' | 'drain', name: string): Operation => ({ kind, nodeId: nodeIdOf(name), name })
  const gracefulDrain: Sequence = {
    kind: 'sequence',
    title: { action: 'drain-gracefully', names: ['w2'], isUndo: false },
    operations: [on('pause', 'w2'), on('drain', 'w2')],
    undo: [],
  }
  const askForDrain = (extraConsequences: Parameters<typeof askForSequence>[2] = [], reading = wellReading) => {
    const app = appWith(reading)
    const { state, effects } = askForSequence(app.state, gracefulDrain, extraConsequences)
    app.state = state
    app.effects.push(...effects)
    return app
  }

  test('asks one question and starts with its first operation', () => {
    const app = askForDrain()
    assert.equal(question(app)?.title, 'Drain w2 gracefully?')
    assert.deepEqual(takeSent(app.consider().press('y')), ['pause w2'])
  })

  test('shows extra consequences, and preselects No if one of them is a danger', () => {
    const app = askForDrain([danger('api cannot be renewed before it stops')])
    assert.equal(question(app)?.consequences[0]?.text, 'api cannot be renewed before it stops')
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
  })

  test('skips an operation that is already done, but is refused if one is impossible', () => {
    assert.deepEqual(
      takeSent(
        askForDrain([], changeNodes({ w2: apiNode({ name: 'w2', availability: 'pause' }) }))
          .consider()
          .press('y'),
      ),
      ['drain w2'],
    )
    const removed = askForDrain([], changeNodes({ w2: null }))
    assert.equal(question(removed), undefined)
    assert.match(removed.notice, /w2 is no longer in the swarm/)
  })
})

describe('a change by someone else', () => {
  test('to the node of an open question is reported and needs a new answer', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider()
    app.readNext(changeNodes({ w2: apiNode({ name: 'w2', labels: { zone: 'b' } }) }))
    assert.equal(app.remarks, 'New while you were reading: someone else changed w2')
    assert.deepEqual(takeSent(app.press('y')), [])
    assert.match(app.remarks, /^Not done yet, this is new: someone else changed w2. Press y again to confirm$/)
    assert.deepEqual(takeSent(app.consider().press('y')), ['drain w2'])
  })

  test('to another node does not affect an open question', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider()
    app.readNext(changeNodes({ w1: apiNode({ name: 'w1', labels: { zone: 'b' } }) }))
    assert.equal(app.remarks, '')
    assert.deepEqual(takeSent(app.press('y')), ['drain w2'])
  })

  test('to the service of an open question is reported', () => {
    const app = appWith(wellReading).press('3', 'f').consider()
    app.readNext({ ...wellReading, services: [apiService({ name: 'api', replicas: 5 })] })
    assert.match(app.remarks, /someone else changed api/)
  })

  test('is not reported if the same reading completes our own operation', () => {
    const app = appWith(changeNodes({ w2: apiNode({ name: 'w2', availability: 'drain' }) }))
      .press('2', 'G', 'a')
      .consider()
    app.press('y')
    const { id = 0, operation } = app.state.swarm.operations.running[0] ?? {}
    assert.ok(operation)
    const outcome = { kind: 'accepted', version: 11, forceUpdate: null, warnings: [] } as const
    app.happen({ kind: 'operation-answered', requestId: id, operation, outcome })
    app.press('p')
    assert.match(question(app)?.title ?? '', /Promote w2/)
    app.answer(changeNodes({ w2: apiNode({ name: 'w2', availability: 'active', version: 12 }) }))
    assert.deepEqual(app.state.swarm.operations.running, [])
    assert.doesNotMatch(app.remarks, /someone else/)
  })

  test('to a node that is being drained is reported as a failed operation', () => {
    const app = appWith(wellReading).press('2', 'G', 'd').consider().press('y')
    const { id = 0, operation } = app.state.swarm.operations.running[0] ?? {}
    assert.ok(operation)
    const outcome = { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] } as const
    app.happen({ kind: 'operation-answered', requestId: id, operation, outcome })
    app.answer(changeNodes({ w2: apiNode({ name: 'w2', availability: 'active', version: 12 }) }))
    assert.match(app.journal().join('\n'), /drain w2 failed: w2 was set to active by someone else/)
  })
})
