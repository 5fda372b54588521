import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTasks, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const managers = (count: number, leader = 'm1') =>
  Array.from({ length: count }, (_, index) => apiManager(`m${index + 1}`, { isLeader: leader === `m${index + 1}` }))

const selectWorker = (reading: Partial<ApiReading> = wellReading) => appWith(reading).press('2', 'G')

describe('an operation', () => {
  test('opens a question before anything is sent', () => {
    const app = selectWorker().press('d')
    assert.match(app.state.swarm.operations.question?.question.title ?? '', /w2/)
    assert.deepEqual(app.asked(), [])
  })

  test('acts on the object that the question named, even if the list has changed', () => {
    const app = selectWorker().press('d')
    app.readNext({ ...wellReading, nodes: [...(wellReading.nodes ?? []), apiNode({ name: 'w9' })] })
    app.effects = []
    app.consider().press('y')
    const [effect] = app.effects
    assert.equal(
      effect?.kind === 'operate' && effect.operation.kind === 'drain' && effect.operation.nodeId,
      nodeIdOf('w2'),
    )
  })

  test('is cancelled with n or Esc, and other keys do not confirm it', () => {
    for (const key of ['n', 'esc']) {
      const app = selectWorker().press('d').consider().press('x', 'down', key)
      assert.deepEqual(app.asked(), [])
      assert.equal(app.state.swarm.operations.question, null)
    }
  })

  test('adds its command and its result to the journal', () => {
    const app = selectWorker().press('a').press('d').consider().press('y')
    const { id = 0, operation } = app.state.swarm.operations.running[0] ?? {}
    assert.ok(operation)
    app.happen({
      kind: 'operation-answered',
      requestId: id,
      operation,
      outcome: { kind: 'accepted', version: 10, forceUpdate: null, warnings: [] },
    })
    const drained = (wellReading.nodes ?? []).map(node =>
      node.ID === nodeIdOf('w2') ? apiNode({ name: 'w2', availability: 'drain', version: 11 }) : node,
    )
    app.answer({ ...wellReading, nodes: drained, tasks: apiTasks('api', ['m1', 'w1', 'm2']) })
    assert.deepEqual(app.state.swarm.operations.running, [])
    assert.match(app.journal().join('\n'), /docker node update --availability drain w2[\s\S]*drain w2: /)
  })

  test('shows the error of the engine if it is refused', () => {
    const app = selectWorker().press('d').consider().press('y')
    const { id = 0, operation } = app.state.swarm.operations.running[0] ?? {}
    assert.ok(operation)
    app.happen({
      kind: 'operation-answered',
      requestId: id,
      operation,
      outcome: { kind: 'refused', detail: { kind: 'refused', text: 'update out of sequence' } },
    })
    assert.match(app.journal().at(-1) ?? '', /drain w2 failed: update out of sequence/)
  })
})

describe('a yes', () => {
  const hosts = ['unix:///m1.sock', 'unix:///m2.sock']
  const GONE = { kind: 'unreachable', address: '', detail: 'gone' }
  const NO_LEADER = { kind: 'no-leader', how: 'quorum', detail: '' }
  const operated = app => app.asked().filter(effect => effect.startsWith('operate'))
  const askToPromote = () => appWith(wellReading, { hosts }).press('2', 'G', 'p').consider()

  /** m2 serves, and the first reading after the return to m1 has not arrived yet. */
  function returnToFirstHost(app) {
    while (app.state.swarm.polling.probe === null) app.readNext(wellReading)
    const { requestId } = app.state.swarm.polling.probe
    app.happen({ kind: 'probe-answered', requestId, clusterId: app.state.swarm.reading.cluster.snapshot.clusterId })
    assert.deepEqual([app.state.swarm.polling.host, app.state.swarm.reading.host], [0, 1])
    return app
  }
  const onSecondHost = () => appWith(wellReading, { hosts }).pass(1000).fail(GONE).answer(wellReading).press('2', 'G')

  test('during the return to the preferred manager goes to the manager of the question', () => {
    const app = returnToFirstHost(onSecondHost().press('p').consider())
    assert.deepEqual(operated(app.keepFresh().press('y')), ['operate 1'])
  })

  test('can be asked for during that return, and goes to the manager of the fresh reading', () => {
    assert.deepEqual(operated(returnToFirstHost(onSecondHost()).press('p').consider().press('y')), ['operate 0'])
  })

  test('waits for the next manager if the connected one has just failed', () => {
    const app = askToPromote().pass(0).fail(GONE).press('y')
    assert.match(frameOf(app.state), /Yes, once the swarm responds/)
    assert.deepEqual(operated(app), [])
    assert.deepEqual(operated(app.answer(wellReading)), ['operate 1'])
  })

  test('that waits is taken back by Esc, and by a change that someone else has made', () => {
    assert.deepEqual(operated(askToPromote().pass(0).fail(GONE).press('y', 'esc').answer(wellReading)), [])
    const nodes = wellReading.nodes.map(node =>
      node.ID === nodeIdOf('w2') ? apiNode({ name: 'w2', availability: 'pause' }) : node,
    )
    const app = askToPromote()
      .pass(0)
      .fail(GONE)
      .press('y')
      .answer({ ...wellReading, nodes })
    assert.deepEqual(operated(app), [])
    assert.match(app.remarks, /someone else changed w2/)
  })

  test('is refused after 10 s without a reading, and the refusal stays until a key is pressed', () => {
    const app = askToPromote().pass(0).fail(NO_LEADER).press('y').refuse(9)
    assert.equal(app.state.swarm.operations.question?.isConfirmed, true)
    assert.match(app.refuse(1).notice, /^Not done\. The swarm isn't responding/)
    const withoutSelected = { ...wellReading, nodes: wellReading.nodes.filter(({ ID }) => ID !== nodeIdOf('w2')) }
    app.refuse(60).readNext(withoutSelected).pass(60_000)
    assert.match(frameOf(app.state), /Not done/)
    assert.deepEqual(operated(app), [])
    assert.equal(app.press('k').notice, '')
  })
})

describe('a question that the user has not read yet', () => {
  test('is not confirmed by keys that were typed ahead', () => {
    const app = appWith(wellReading).type('fy')
    assert.deepEqual(app.asked(), [])
    assert.notEqual(app.state.swarm.operations.question, null)
  })

  test('closes with Esc at once, so that the next key cannot confirm it', () => {
    const app = appWith(wellReading).press('f', 'esc')
    assert.equal(app.state.swarm.operations.question, null)
    assert.ok(!app.consider().press('enter').asked().includes('operate 0'))
  })

  test('does not open in a terminal that is too small to show it', () => {
    const app = selectWorker().happen({ kind: 'resized', columns: 40, rows: 10 }).press('d')
    assert.equal(app.state.swarm.operations.question, null)
    assert.deepEqual(app.press('q').asked(), ['quit'])
  })
})

describe('an operation that is not possible', () => {
  test('says that the node is already drained', () => {
    const nodes = [...managers(3), apiNode({ name: 'w1', availability: 'drain' })]
    assert.match(selectWorker({ ...wellReading, nodes }).press('d').notice, /already drained/)
  })

  test('says that the session is read-only', () => {
    const app = appWith(wellReading, { isReadOnly: true }).press('2', 'G', 'd')
    assert.match(app.notice, /[Rr]ead-only/)
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('says that the swarm is not responding', () => {
    const app = selectWorker().pass(1000).fail({ kind: 'no-leader', how: 'quorum', detail: '' }).press('d')
    assert.match(app.notice, /isn't responding/)
  })

  test('says that another operation on the node still waits for an answer', () => {
    const app = selectWorker().press('d').consider().press('y').press('b')
    assert.match(app.notice, /drain w2 is still waiting for an answer/)
  })

  test('says that the swarm is not responding if a slow reading leaves the data outdated', () => {
    const app = selectWorker().pass(1000)
    for (let second = 0; second < 12; second += 1) {
      app
        .pass(1000)
        .happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    }
    assert.match(app.press('d').notice, /isn't responding/)
  })

  test('says that its key needs a selected node', () => {
    assert.equal(appWith(wellReading).press('3', 'b').notice, 'b pauses a node. Go to the nodes with 2 first.')
    assert.equal(appWith(wellReading).press('b').notice, 'b pauses a node. Go to the nodes with ← first.')
  })

  test('closes its question if the node has been drained in the meantime', () => {
    const app = selectWorker().press('d')
    const nodes = (wellReading.nodes ?? []).map(node =>
      node.ID === nodeIdOf('w2') ? apiNode({ name: 'w2', availability: 'drain' }) : node,
    )
    app.readNext({ ...wellReading, nodes })
    assert.equal(app.state.swarm.operations.question, null)
    assert.match(app.notice, /already drained/)
  })
})

describe('an operation that reduces redundancy', () => {
  const nodes = [...managers(3), apiNode({ name: 'w1' })]
  const reading = { ...wellReading, nodes, services: [apiService({ name: 'api' })], tasks: apiTasks('api', ['w1']) }

  test('preselects No, so that Enter sends nothing', () => {
    const app = appWith(reading).press('2', 'down', 'm')
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
    assert.deepEqual(app.consider().press('enter').asked(), [])
  })

  test('is sent when the user selects Yes', () => {
    const app = appWith(reading).press('2', 'down', 'm').consider().press('left', 'enter')
    assert.deepEqual(app.asked(), ['operate 0'])
  })

  test('needs a new answer if the risk appears while the question is open', () => {
    const fiveManagers = { ...reading, nodes: [...managers(5), apiNode({ name: 'w1' })] }
    const app = appWith(fiveManagers).press('2', 'down', 'm')
    app.consider().readNext(reading)
    app.effects = []
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
    assert.match(app.newNotes, /^2 managers are no safer than 1\. Use an odd number\.$/)
    assert.deepEqual(app.press('y').consider().press('enter').asked(), [])
  })
})
