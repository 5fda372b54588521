import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rebindKeys } from '../../../source/cli/configuration/rebind-keys.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { rowIds } from '../../../source/dashboard/screens/registry.ts'
import { formatKey } from '../../../source/dashboard/state/key-groups.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { hasEffect } from '../../helpers/dashboard/key-effect.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

describe('a key of k9s, lazygit or htop', () => {
  for (const [foreign, own] of [
    ['f1', '?'],
    ['f3', '/'],
    ['f4', '/'],
    ['f6', 'o'],
    ['f10', 'ctrl+c'],
    ['ctrl+a', ':'],
    ['ctrl+r', 'R'],
    ['ctrl+l', 'R'],
    ['ctrl+o', 'c'],
  ] as const) {
    test(`${foreign} works like ${own}`, () => {
      const { state } = appWith(wellReading).press('3', 'o')
      assert.deepEqual(pressKey(state, foreign), pressKey(state, own))
    })
  }

  test('names the right key in one line of 80 columns', async t => {
    const program = await startDashboard(t, 'quiet-day', { columns: 80, rows: 24 })
    for (const [place, key, notice] of [
      ['3', 'delete', 'Delete does nothing here. Ctrl+D removes the service.'],
      ['3', 'd', 'd only works on a node. Here, Ctrl+D removes the service, i shows the YAML.'],
      ['3', 'y', 'y does nothing here. i shows the YAML, c copies.'],
      ['3', 'ctrl+k', 'Ctrl+K does nothing here. f force-updates, Ctrl+D removes the service.'],
      ['3', 'a', 'a only works on a node. Here, x opens a shell.'],
      ['3', 'S', 'S only works on a simulated node. Here, o sorts.'],
      ['3', 'N', 'n and N jump between search hits. Lists use / to filter. o sorts.'],
      ['3', '>', 'Time span: last 30 min. o sorts, End goes to the end.'],
      ['3', '=', '= does nothing here. s scales.'],
      ['3', 'ctrl+u', 'Ctrl+U does nothing here. PgUp scrolls up, / filters.'],
      ['3', 'backspace', 'Backspace does nothing here. Esc goes back.'],
      ['3', 'Q', 'Q does nothing here. q quits from the first screen.'],
      ['3', 'h', 'h does nothing here. ? opens the menu.'],
      ['2', '0', '0 only works in logs. Here, 3 lists all services.'],
      ['2', 'x', 'x does nothing here. Ctrl+D removes the node.'],
      ['2', 'f9', `${formatKey('f9')} does nothing here. d drains the node.`],
      ['4', 'delete', "Swarm can't remove one task. :restart-task replaces it, f all of its service."],
      ['3 l', '1', 'Log: from the beginning. For other screens, leave the log with Esc.'],
    ] as const) {
      await program.press(place)
      assert.equal(pressKey(program.state(), key).state.ui.navigation.notice?.text, notice)
      assert.ok(notice.length <= 78, notice)
    }
  })

  test('s opens its prompt without a doubt, because the screen offers it', async t => {
    const program = await startDashboard(t, 'quiet-day', { columns: 80, rows: 24 })
    await program.press('3 s')
    assert.match(program.screen(), /\n Replicas of /)
    assert.equal(program.state().ui.navigation.notice, null)
  })

  test("names the user's own key, and yields to it", () => {
    const bindings = rebindKeys(KEY_ACTIONS, { 'remove-service': ['X'], trends: ['ctrl+o'] })
    const app = appWith(wellReading, { bindings })
    assert.equal(app.press('delete').notice, 'Delete does nothing here. X removes the service.')
    assert.equal(app.press('ctrl+o').view.screen.kind, 'trends')
  })

  test('is never met with silence, and never sends a change', () => {
    const characters = Array.from({ length: 94 }, (_, index) => String.fromCharCode(33 + index))
    const keys = [
      ...characters,
      ...[...'abdefgklnopqrstuvwxy'].map(letter => `ctrl+${letter}`),
      ...Array.from({ length: 12 }, (_, index) => `f${index + 1}`),
      ...['backspace', 'delete', 'tab', 'enter', 'space', 'left', 'right'],
    ]
    // At the first or the last row, a key that moves the selection has nothing to say.
    const moving = ['j', 'k', 'g', 'G', 'ctrl+b', 'ctrl+f']
    for (const screen of '123456789') {
      const { state } = appWith(wellReading).press(screen)
      for (const key of keys.filter(key => !moving.includes(key))) {
        const next = pressKey(state, key)
        assert.ok(hasEffect(state, key) || next.state.ui.navigation.notice !== null, `${key} on screen ${screen}`)
        assert.ok(!next.effects.some(({ kind }) => kind === 'operate'), key)
      }
    }
  })
})

test('the first o changes the order, although the rows are sorted by name', async t => {
  const program = await startDashboard(t, 'quiet-day')
  for (const panel of ['nodes', 'services', 'tasks']) {
    await program.enter(`:${panel}`)
    assert.notDeepEqual(rowIds(pressKey(program.state(), 'o').state, panel), rowIds(program.state(), panel), panel)
  }
})
