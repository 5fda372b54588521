import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const onWorker = () => appWith(wellReading).press('2', 'G')

const FIELDS = {
  'a command': () => onWorker().press(':'),
  'a filter': () => onWorker().press('/'),
  'the search of the help': () => onWorker().press('?', '/'),
  'the value of an operation': () => onWorker().press('L'),
  'a form': () => appWith(wellReading).press('3', 'n'),
  'the name that confirms a removal': () => appWith(wellReading).press('3', 'ctrl+d').consider(),
}

for (const [name, open] of Object.entries(FIELDS)) {
  describe(`in ${name}`, () => {
    for (const [keys, shown] of [
      ['alt+b', 'w1 zône=▏a'],
      ['alt+B alt+left', 'w1 ▏zône=a'],
      ['alt+b alt+b alt+b alt+b', '▏w1 zône=a'],
      ['ctrl+a alt+f', 'w1▏ zône=a'],
      ['ctrl+a alt+f alt+right', 'w1 zône▏=a'],
      ['ctrl+a alt+f alt+d', 'w1▏=a'],
      ['alt+backspace alt+backspace x', 'w1 x▏'],
      ['alt+f alt+d alt+p alt+M alt+space alt++', 'w1 zône=a▏'],
    ]) {
      test(`${keys} leaves ${shown}`, () => {
        const app = open()
          .type('w1 zône=a')
          .press(...keys.split(' '))
        assert.ok(frameOf(app.state).includes(shown), frameOf(app.state))
      })
    }
  })
}

test('Alt+B and Enter in a command ask about that command', () => {
  const app = onWorker().type(':label w1 zone=a').press('alt+b', 'enter')
  assert.match(app.state.swarm.operations.question?.question.title ?? '', /labels .*w1/)
})

test('outside a text field, Alt is Esc and the key', () => {
  const stateAfter = (...keys) => onWorker().press('enter', ...keys).state
  assert.deepEqual(stateAfter('alt+b'), stateAfter('esc', 'b'))
  assert.deepEqual(stateAfter('alt+left'), stateAfter('left'))
  assert.deepEqual(stateAfter('d', 'alt+j'), stateAfter('d', 'esc', 'j'))
})

test('Esc that arrives together with the key of a screen or a command still closes a field', () => {
  const app = onWorker().type('/w1').press('alt+3')
  assert.deepEqual([app.state.ui.navigation.prompt, app.view.focus], [null, 'services'])
  assert.equal(onWorker().type('/w1').press('alt+:').state.ui.navigation.prompt?.kind, 'command')
})
