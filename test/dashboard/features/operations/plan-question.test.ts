import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toleranceOf } from '../../../../source/operations/consequences/tolerance.ts'
import { listOperations } from '../../../../source/operations/plan/explain-plan.ts'
import { apiNode, apiService, apiTask, apiTasks } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { gap, move, planOf } from '../../../helpers/builders/plan.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const askToDrain = () => appWith(wellReading).press('2', 'G', 'd')

const texts = (app: App) => app.state.swarm.operations.question?.question.consequences.map(({ text }) => text) ?? []
const effectKinds = (app: App) => app.effects.map(({ kind }) => kind)
const countPlanRequests = (app: App) => app.effects.filter(({ kind }) => kind === 'request-plan').length

const harmless = planOf({ moves: [move('api.3', 'w2', 'w1')], shortages: [gap('api', 2, 3, 6_000)] })
const outage = planOf({ moves: [move('api.3', 'w2', 'w1')], shortages: [gap('api', 0, 1, 6_000)] })

/** The healthy swarm with one more task. */
const changedReading = {
  ...wellReading,
  tasks: [...(wellReading.tasks ?? []), apiTask({ service: 'db', slot: 1, node: 'w1' })],
}

describe('a plan', () => {
  test('is requested with the question and replaces the estimate', () => {
    const app = askToDrain()
    assert.deepEqual(effectKinds(app), ['request-plan'])
    assert.ok(texts(app).some(text => /to other nodes/.test(text)))
    app.plan(harmless)
    assert.ok(texts(app).includes('api.3: 2 of 3 running for 6 s → w1'))
    assert.ok(!texts(app).some(text => /to other nodes/.test(text)))
  })

  test('is cancelled if its question closes before it arrives', () => {
    assert.deepEqual(effectKinds(askToDrain().press('esc')), ['request-plan', 'cancel-plan'])
    assert.deepEqual(effectKinds(askToDrain().plan(harmless).press('esc')), ['request-plan'])
  })

  test('holds back an earlier yes until it arrives', () => {
    const app = askToDrain()
    app.now += 400
    app.press('y')
    assert.equal(app.state.swarm.operations.question?.isConfirmed, true)
    assert.deepEqual(app.asked(), [])
    assert.deepEqual(app.plan(harmless).asked(), ['operate 0'])
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('that is late or fails no longer holds back a yes', () => {
    const slow = askToDrain()
    slow.now += 400
    assert.ok(!slow.press('y').pass(1000).asked().includes('operate 0'))
    assert.ok(slow.keepFresh().pass(600).asked().includes('operate 0'))
    const failing = askToDrain()
    const requestId = failing.state.swarm.operations.question?.planRequest?.requestId ?? -1
    failing.now += 400
    failing.press('y').happen({ kind: 'plan-failed', requestId, text: 'no data yet' })
    assert.deepEqual(failing.asked(), ['operate 0'])
  })

  test('that shows a new risk withdraws an earlier yes and names the risk', () => {
    const app = askToDrain()
    app.now += 400
    app.press('y').plan(outage)
    assert.deepEqual(app.asked(), [])
    assert.match(app.remarks, /^Not done yet, see the note marked NEW. Press y again to confirm$/)
    app.now += 1200
    assert.deepEqual(app.keepFresh().press('y').asked(), ['operate 0'])
  })

  test('that only adds how long a single task is down keeps an earlier yes', () => {
    const single = {
      ...wellReading,
      services: [apiService({ name: 'db', replicas: 1, status: [1, 1] })],
      tasks: apiTasks('db', ['w2']),
    }
    const app = appWith(single).press('2', 'G', 'd')
    app.now += 400
    const down = planOf({ moves: [move('db.1', 'w2', 'w1')], shortages: [gap('db', 0, 1, 13_000)] })
    assert.deepEqual(app.press('y').plan(down).asked(), ['operate 0'])
  })

  test('does not hold back a no, and Esc withdraws an earlier yes', () => {
    const app = askToDrain()
    app.now += 400
    assert.equal(app.press('n').state.swarm.operations.question, null)
    const other = askToDrain()
    other.now += 400
    other.press('y', 'esc')
    assert.equal(other.notice, 'Cancelled: Drain w2?')
    assert.ok(!other.pass(3000).asked().includes('operate 0'))
  })

  test('does not change the preselected answer if it arrives before the user can have read the question', () => {
    const app = askToDrain()
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
    app.consider(harmless)
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
    const pause = appWith(wellReading).press('2', 'G', 'b')
    assert.equal(pause.state.swarm.operations.question?.selectedAnswer, 'yes')
    pause.consider(outage)
    assert.equal(pause.state.swarm.operations.question?.selectedAnswer, 'yes')
  })

  test('selects No if the swarm would refuse the operation', () => {
    const app = appWith(wellReading).press('2', 'G', 'b')
    const [operation] = listOperations(app.state.swarm.operations.question?.question.action ?? assert.fail())
    assert.ok(operation)
    app.consider(
      planOf({
        operations: [operation],
        refusals: [{ operation, detail: { kind: 'refused', text: 'secret not found: key' } }],
      }),
    )
    assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
  })

  test('that shows a danger prevents a yes with Enter', () => {
    const app = appWith(wellReading).press('2', 'G', 'b').consider(outage).press('enter')
    assert.deepEqual(app.asked(), [])
    assert.match(app.remarks, /^Enter isn't an answer. Press y or n.$/)
    assert.deepEqual(app.press('y').asked(), ['operate 0'])
  })

  test('that shows a new risk selects No as soon as the risk is reported', () => {
    const pause = () => appWith(wellReading).press('2', 'G', 'b')
    const late = pause().pass(2500).plan(outage)
    assert.match(late.newNotes, /^api is down for 6 s/)
    assert.equal(late.state.swarm.operations.question?.selectedAnswer, 'no')
    const overtaken = pause().plan(outage)
    overtaken.now += 400
    assert.match(overtaken.press('y').remarks, /^Not done yet, see the note marked NEW/)
    assert.equal(overtaken.state.swarm.operations.question?.selectedAnswer, 'no')
  })

  test('that arrives late with a new risk reports it and needs a new answer', () => {
    const app = askToDrain().pass(2500)
    app.effects = []
    assert.match(app.plan(outage).newNotes, /^api is down for 6 s/)
    assert.deepEqual(app.press('y').asked(), [])
    assert.notEqual(app.state.swarm.operations.question, null)
  })

  test('that loses the quorum needs a typed name', () => {
    const quorum = { before: toleranceOf(3, 3), during: toleranceOf(3, 1), after: toleranceOf(3, 1) }
    const app = askToDrain().consider(planOf({ quorum }))
    assert.deepEqual(app.state.swarm.operations.question?.question.confirmation, { kind: 'type', name: 'w2' })
    assert.deepEqual(app.press('y', 'enter').asked(), [])
    assert.deepEqual(app.press('backspace').type('w2').press('enter').asked(), ['operate 0'])
  })

  test('that has failed does not hold back a later yes', () => {
    const app = askToDrain()
    const requestId = app.state.swarm.operations.question?.planRequest?.requestId ?? -1
    app.happen({ kind: 'plan-failed', requestId, text: 'no data yet' })
    app.now += 400
    assert.deepEqual(app.press('y').asked(), ['operate 0'])
  })

  test('for an earlier question is ignored', () => {
    const app = askToDrain()
    const requestId = app.state.swarm.operations.question?.planRequest?.requestId ?? -1
    app.now += 400
    app.press('n', 'up', 'd').happen({ kind: 'plan-received', requestId, plan: outage })
    assert.equal(app.state.swarm.operations.question?.planRequest?.result, null)
  })
})

describe('the plan on the screen', () => {
  test('stays visible while a new one is requested after a change in the swarm', () => {
    const app = askToDrain().consider(harmless)
    app.effects = []
    app.pass(2000).answer(changedReading)
    assert.equal(countPlanRequests(app), 1)
    assert.ok(texts(app).includes('api.3: 2 of 3 running for 6 s → w1'))
  })

  test('is not requested again without a change, or in the first second', () => {
    const app = askToDrain().consider(harmless)
    app.effects = []
    app.pass(2000).answer(wellReading)
    assert.equal(countPlanRequests(app), 0)
    const other = askToDrain().consider(harmless)
    other.effects = []
    other.pass(500).answer(changedReading)
    assert.equal(countPlanRequests(other), 0)
  })

  test('needs no new answer if tasks only move to other nodes than before', () => {
    const app = askToDrain().consider(harmless).pass(2000).answer(changedReading)
    app.plan(planOf({ ...harmless, moves: [move('api.3', 'w2', 'm1')] }))
    assert.ok(texts(app).includes('api.3: 2 of 3 running for 6 s → m1'))
    assert.equal(app.notice, '')
    assert.deepEqual(app.press('y').answer(changedReading).asked().includes('operate 0'), true)
  })

  test('needs a new answer and selects No if it shows a new risk', () => {
    const app = askToDrain().consider(harmless).pass(2000).answer(changedReading).plan(outage)
    assert.match(app.newNotes, /^api is down for 6 s/)
    app.effects = []
    assert.deepEqual(app.press('y', 'enter').asked(), [])
    assert.equal(app.state.swarm.operations.question, null)
  })

  test('keeps the stricter confirmation after a risk has disappeared', () => {
    const app = askToDrain().consider(outage).pass(2000).answer(changedReading).plan(harmless)
    assert.equal(app.state.swarm.operations.question?.question.confirmation.kind, 'default-no')
  })

  test('is discarded when one of its nodes leaves the swarm', () => {
    const app = appWith(wellReading).press('2', 'G', 'up', 'space', 'space', 'd').consider(outage)
    const nodes = (wellReading.nodes ?? []).filter(({ Description }) => Description?.Hostname !== 'w1')
    app.pass(1000).answer({ ...wellReading, nodes: [...nodes, apiNode({ name: 'w3' })] })
    assert.ok(!texts(app).some(text => /Moves api\.3/.test(text)))
    assert.equal(app.state.swarm.operations.question?.planRequest?.result, null)
  })
})

describe('a question about a service whose tasks keep failing', () => {
  const failed = (slot: number, minutes: number) =>
    apiTask({ service: 'bad', slot, node: 'w1', state: 'failed', error: 'exit (1)', createdAgoMs: minutes * 60_000 })
  const slots = [1, 2, 3]
  /** The service while only these slots run. */
  const running = (...runningSlots: number[]) => ({
    ...wellReading,
    services: [apiService({ name: 'bad', replicas: 3, status: [runningSlots.length, 3] })],
    tasks: slots.flatMap(slot => [
      apiTask({
        service: 'bad',
        slot,
        node: 'w1',
        state: runningSlots.includes(slot) ? 'running' : 'ready',
        createdAgoMs: 1000,
      }),
      ...[1, 2, 3].map(minutes => failed(slot, minutes)),
    ]),
  })
  const moves = slots.map(slot => ({ ...move(`bad.${slot}`, 'w1', 'w2'), fails: 'before' as const }))

  test('selects No and reports nothing new, whichever tasks run at the moment', () => {
    for (const runningSlots of [[], [2], slots]) {
      const app = appWith(running(...runningSlots))
        .type(':force bad')
        .press('enter')
      assert.equal(app.state.swarm.operations.question?.selectedAnswer, 'no')
      app.consider(planOf({ moves }))
      for (const next of [[1, 3], [], [2], slots, [3]]) {
        app.pass(2000).answer(running(...next))
        app.plan(planOf({ moves, shortages: next.length === 0 ? [] : [gap('bad', 0, 3, 6_000)] }))
        assert.equal(app.remarks, '', `${runningSlots} then ${next}`)
      }
      app.effects = []
      assert.ok(app.keepFresh().press('y').asked().includes('operate 0'))
    }
  })

  test('reports a task that starts to fail, and tasks that no longer run afterwards', () => {
    const healthy = { ...running(...slots), tasks: apiTasks('bad', ['w1', 'w1', 'w2']) }
    const app = appWith(healthy).type(':force bad').press('enter').consider()
    const [, ...others] = healthy.tasks
    app.pass(2000).answer({ ...healthy, tasks: [failed(1, 1), ...others] })
    assert.match(app.newNotes, /^Already below target: 2 of 3 running, missing bad\.1/)
    const lasting = appWith(running()).type(':force bad').press('enter').consider(planOf({ moves }))
    lasting
      .pass(2000)
      .answer(running(1))
      .plan(planOf({ moves, shortages: [gap('bad', 0, 3, null)] }))
    assert.match(lasting.newNotes, /^bad stays down/)
  })
})

describe('a question that is longer than the screen', () => {
  const long = planOf({
    moves: Array.from({ length: 30 }, (_, index) => move(`service-${index}.1`, 'w2', `n${index}`)),
  })
  const offset = (app: App) => app.state.swarm.operations.question?.scrollOffset

  test('scrolls and stops at both ends', () => {
    const app = askToDrain().happen({ kind: 'resized', columns: 80, rows: 24 }).consider(long)
    assert.equal(offset(app.press('up')), 0)
    assert.equal(offset(app.press('down', 'j')), 2)
    const lastOffset = offset(app.press('G'))
    assert.ok(lastOffset !== undefined && lastOffset > 5)
    assert.equal(offset(app.press('down')), lastOffset)
    assert.equal(offset(app.press('up')), lastOffset - 1)
    assert.equal(offset(app.press('pageup', 'pageup', 'pageup')), 0)
  })
})
