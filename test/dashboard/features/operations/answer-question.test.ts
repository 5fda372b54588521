import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { draw, drawBelow, drawWithin, seedRandom } from '../../../../source/simulator/state/random.ts'
import { apiNode } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { listSeeds } from '../../../helpers/properties.ts'

const askToDrain = () => appWith(wellReading).press('2', 'G', 'd')
const askToActivate = () =>
  appWith({
    ...wellReading,
    nodes: [...(wellReading.nodes ?? []), apiNode({ name: 'w3', availability: 'drain' })],
  }).press('2', 'G', 'a')

/** The names of the objects on which operations were sent to the engine. */
const listTargets = (app: App) =>
  app.effects.flatMap(effect => (effect.kind === 'operate' ? [effect.operation.name] : []))

/** Lets time pass before each key. */
function pressSlowly(app: App, keys: readonly string[], gapMs: number): App {
  for (const key of keys) {
    app.now += gapMs
    app.press(key)
  }
  return app
}

describe('keys pressed before the user can have read a question', () => {
  test('do not answer it, and the card says so', () => {
    const app = askToDrain().press('y').plan()
    assert.deepEqual(listTargets(app), [])
    assert.equal(app.remarks, 'y came before you could read this. Press it again.')
    app.now += 250
    assert.deepEqual(listTargets(app.press('y')), ['w2'])
  })

  test('do not answer it if a slow connection delivers them late', () => {
    const app = askToDrain().consider()
    for (const key of ['y', 'enter']) app.happen({ kind: 'key-pressed', key, isBatched: true })
    assert.deepEqual(listTargets(app), [])
    assert.notEqual(app.state.swarm.operations.question, null)
  })

  test('are not inserted into the name that confirms it', () => {
    const app = appWith(wellReading).press('3', 'ctrl+d').type('api').press('enter')
    assert.deepEqual(listTargets(app), [])
    assert.match(app.remarks, /^Enter came before you could read this. Type the name now.$/)
    app.consider()
    assert.deepEqual(listTargets(app.type('api').press('enter')), ['api'])
  })
})

describe('a question that the user has had time to read', () => {
  test('is confirmed with y', () => {
    const app = askToDrain().plan()
    app.now += 300
    assert.deepEqual(listTargets(app.press('y')), ['w2'])
  })

  test('is cancelled with n even if an earlier y waits for the plan', () => {
    const app = askToDrain()
    app.now += 400
    app.press('y', 'n').plan()
    assert.deepEqual([listTargets(app), app.state.swarm.operations.question], [[], null])
    assert.match(app.notice, /^Cancelled: /)
  })

  test('gets the preselected answer with Enter, and a notice if that was No', () => {
    assert.deepEqual(listTargets(askToActivate().consider().press('enter')), ['w3'])
    const app = askToDrain().consider().press('enter')
    assert.deepEqual(listTargets(app), [])
    assert.equal(app.notice, 'Cancelled (No was selected)')
  })

  test('gets the answer selected with Tab when the user presses Enter', () => {
    assert.deepEqual(listTargets(askToDrain().consider().press('tab', 'enter')), ['w2'])
  })
})

describe('text typed into a question', () => {
  test('does not answer it, even if it contains the keys for Yes and No', () => {
    for (const command of [':only', 'sly', ':svc hly', 'xn', 'eq']) {
      const app = pressSlowly(askToActivate().consider(), [...command, 'enter'], 1500)
      assert.deepEqual(listTargets(app), [], command)
      assert.notEqual(app.state.swarm.operations.question, null, command)
      assert.match(app.remarks, /^Typed text is ignored. Press y twice to confirm, or Esc to cancel.$/)
    }
  })

  test('makes the user press y or n twice, while Esc cancels at once', () => {
    assert.equal(askToDrain().consider().press(':', 'esc').state.swarm.operations.question, null)
    assert.notEqual(askToDrain().consider().press(':', 'n').state.swarm.operations.question, null)
    assert.equal(askToDrain().consider().press(':', 'n', 'n').state.swarm.operations.question, null)
    const app = askToDrain().consider().press('x', 'y')
    assert.deepEqual(listTargets(app), [])
    assert.equal(app.remarks, 'Press y once more to confirm, or Esc to cancel')
    assert.deepEqual(listTargets(app.press('y')), ['w2'])
  })

  test('does not withdraw a y that waits for the plan', () => {
    const app = askToDrain()
    app.now += 400
    assert.deepEqual(listTargets(app.press('y').type(':n').plan()), ['w2'])
  })
})

/** The next input of a user who believes that the question is answered. */
const NEXT_COMMANDS: readonly (readonly string[])[] = [
  [...':scale api 5', 'enter'],
  [...':deploy', 'tab', 'enter'],
  [...':svc yy-proxy'.replace('yy', 'my'), 'enter'],
  [...'/only', 'enter'],
  [...':drain w1', 'enter'],
  ['down', 'd', 'y'],
  ['j', 'j', 'f', 'y'],
  ['tab', 'enter'],
  ['down', 'enter'],
  ['l', 'space', 'enter'],
  ['s', '5', 'enter'],
  ['e', ...'1.9-hey', 'enter'],
  ['enter'],
]

test('the next input of the user does not confirm a question that changed just before y', () => {
  for (const seed of listSeeds(300)) {
    const random = seedRandom(seed)
    const appWithQuestion = draw(random) < 0.5 ? askToDrain() : askToActivate()
    const { title = '' } = appWithQuestion.state.swarm.operations.question?.question ?? {}
    const app = appWithQuestion.consider()
    const name = title.includes('w2') ? 'w2' : 'w3'
    const changed = apiNode({ name, availability: name === 'w3' ? 'drain' : 'active', labels: { zone: 'b' } })
    const others = (wellReading.nodes ?? []).filter(({ ID }) => ID !== changed.ID)
    app.readNext({ ...wellReading, nodes: [...others, changed] })
    // The user has not noticed the change, which makes this answer invalid.
    app.now += drawWithin(random, [0, 900])
    app.press('y')
    for (let count = 0; count < 4; count += 1) {
      for (const key of NEXT_COMMANDS[drawBelow(random, NEXT_COMMANDS.length)] ?? []) {
        if (app.state.swarm.operations.question?.question.title !== title) break
        app.now += drawWithin(random, [20, 2500])
        app.press(key)
        assert.deepEqual(listTargets(app), [], `seed ${seed}, after ${key}`)
      }
    }
  }
})
