import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PROMPT_COMMANDS } from '../../../../source/dashboard/input/commands.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import { liveStateOf } from '../../../../source/dashboard/state/live-state.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { simulatedReading } from '../../../helpers/builders/simulation.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'
import { EVERY_KEY, everyPlace, openScreenAt } from '../../../helpers/dashboard/every-screen.ts'

/** Effects that are allowed in the past. None of them reaches an engine, a simulation or a file of swarmtop. */
const HARMLESS: ReadonlySet<Effect['kind']> = new Set(['seek', 'copy', 'quit', 'open-elsewhere', 'ring'])

function openReplay(reading = wellReading): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(reading).readNext(reading).readNext(reading)
  return replayOf(app)
}

function lookBack(reading = wellReading): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(reading).readNext(reading).readNext(reading)
  app.effects = []
  return app.go(',')
}

/** Back in the present, a screen may read its nodes. */
const forbiddenEffects = (app: AppWithMoments) =>
  [...app.effects, ...(app.state.past === null ? [] : app.nodeReads)]
    .map(({ kind }) => kind)
    .filter(kind => !HARMLESS.has(kind))

for (const [name, open] of [
  ['a replay', openReplay],
  ['the past of a live swarm', lookBack],
] as const) {
  describe(`in ${name}`, () => {
    for (const reading of [wellReading, simulatedReading]) {
      test(`no key on any screen sends anything to a ${reading === wellReading ? 'real' : 'simulated'} swarm`, () => {
        const opened = open(reading)
        for (const { screen, focus } of everyPlace()) {
          for (const key of EVERY_KEY) {
            const app = openScreenAt(opened.copy(), screen, focus)
            // After a return to the present, Enter on a fix may ask.
            if (app.press(key).state.past !== null) app.press('enter', 'y')
            app.settle()
            assert.deepEqual(forbiddenEffects(app), [], `${key} on ${screen.kind}, ${focus}`)
            assert.equal(app.state.swarm.operations.question, null, `${key} on ${screen.kind}, ${focus}`)
            assert.deepEqual(liveStateOf(app.state).swarm.operations.running, [], `${key} on ${screen.kind}, ${focus}`)
          }
        }
      })
    }

    test('no command sends anything', () => {
      const opened = open()
      for (const { name: command } of PROMPT_COMMANDS.filter(({ name }) => name !== 'quit')) {
        for (const argument of ['', ' w1', ' api', ' api 5', ' m1 zone=a', ' on']) {
          const app = opened.copy()
          app.press(':').type(`${command}${argument}`).press('enter', 'enter', 'y').settle()
          assert.deepEqual(forbiddenEffects(app), [], command + argument)
        }
      }
    })

    test('every operation shows why it is not available', () => {
      const [opened, simulated] = [open(), open(simulatedReading)]
      const reason = name === 'a replay' ? /^This is a recording/ : /^This is the past.*End returns to now/
      for (const key of ['d', 'a', 'b', 'p', 'm', 'M', 'L', 'ctrl+d', 'R'])
        assert.match(opened.copy().press('2', key).notice, reason, key)
      for (const key of ['f', 's', 'e', 'u', 'U', 'L']) assert.match(opened.copy().press('3', key).notice, reason, key)
      for (const key of ['K', 'S', 'X']) assert.match(simulated.copy().press('2', key).notice, reason, key)
      for (const key of ['d', 'u', 's', 'K'])
        assert.match(opened.copy().press('9', key).notice, reason, `${key} on trends`)
      assert.match(opened.copy().press('B', 'enter').notice, reason)
      assert.match(opened.copy().press(':').type('drain w1').press('enter').notice, reason)
      assert.match(opened.copy().press(':').type('maintenance w1').press('enter').notice, reason)
      const context = opened.copy().press(':').type('ctx prod').press('enter').notice
      assert.match(context, name === 'a replay' ? /^A recording has no contexts$/ : reason)
    })
  })
}
