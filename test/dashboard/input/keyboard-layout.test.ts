import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const NOTICE = 'Your keyboard layout is not Latin. Switch it, then press the key again.'
const SIZE = { columns: 80, rows: 24 }

test('a key of another script says to switch the layout', () => {
  for (const key of [...'цЦїㅈ한ςש؟ص٣あー中、ไัहｊ？\u3000', 'ctrl+в']) {
    assert.equal(appWith(wellReading).press('3', key).notice, NOTICE, key)
  }
})

test('Latin letters and shared signs get the usual notice', () => {
  for (const key of 'éüßñłığơµ§°€´¿·') {
    assert.equal(appWith(wellReading).press('3', key).notice, `${key} does nothing here. ? opens the menu.`)
  }
})

test('a key that the configuration binds works, and says where', () => {
  const app = appWith(wellReading, { bindings: rebindKeys(KEY_ACTIONS, { trends: ['ц'], wrap: ['ж'], left: ['р'] }) })
  assert.match(app.press('3', 'ж').notice, /^ж only works in logs/)
  assert.match(app.press('р').notice, /^р does nothing here/)
  assert.equal(app.press('ц').view.screen.kind, 'trends')
})

test('the Space or Enter that an input method sends with its text does nothing', () => {
  const { state } = appWith(wellReading).press('3')
  for (const last of ['space', 'enter']) {
    const next = ['한', '글', last].reduce((before, key) => pressKey(before, key, true).state, state)
    assert.equal(next.ui.navigation.notice?.text, NOTICE)
    assert.deepEqual([currentView(next).screen.kind, currentView(next).marks.services ?? []], ['services', []])
    assert.notEqual(pressKey(next, last).state.ui.navigation.notice?.text, NOTICE)
  }
})

for (const [layer, scenario, seconds, keys, isShown] of [
  ['logs', 'quiet-day', 0, '3 l', true],
  ['the past', 'quiet-day', 5, ', ,', true],
  ['a question', 'quiet-day', 0, '2 G d', true],
  ['the recovery card', 'lost-quorum', 100, 'j', true],
  ['a filter', 'quiet-day', 0, '3 /', false],
  ['a name to confirm', 'quiet-day', 0, '5 ctrl+d', false],
] as const) {
  test(`${layer} ${isShown ? 'shows the whole notice in 80 columns' : 'takes the letter as text'}`, async t => {
    const program = await startDashboard(t, scenario, SIZE)
    await program.pass(seconds * 1000)
    await program.press(keys)
    await program.pass(2000)
    await program.press('н')
    assert.equal(program.screen().includes(NOTICE), isShown, program.screen())
    assert.equal(program.screen().includes('н'), !isShown)
  })
}
