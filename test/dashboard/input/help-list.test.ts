import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PROMPT_COMMANDS } from '../../../source/dashboard/input/commands.ts'
import { listHelpLines } from '../../../source/dashboard/input/help-list.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { AppWithMoments, replayOf } from '../../helpers/dashboard/app-with-moments.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../helpers/rendering/read-panels.ts'

const listCells = (state: State) => listHelpLines(state).flatMap(line => ('cells' in line ? line.cells : []))
const readList = (state: State) => readRows(frameOf(state), 'Help: all keys and commands')
const readSelected = (state: State) => readList(state).find(row => row.startsWith('›'))

test('the list shows all descriptions in full at every width', () => {
  for (const columns of [60, 80, 120, 200]) {
    const { state } = appWith(wellReading).happen({ kind: 'resized', columns, rows: 400 }).press('?', 'tab')
    const text = readList(state).join(' ')
    for (const { description } of [...KEY_ACTIONS, ...PROMPT_COMMANDS])
      assert.ok(text.includes(description), description)
    assert.match(text, /Symbols in the timelines of slots ● new/)
  }
})

test('in the past, the list starts with the time keys and omits keys that do nothing there', () => {
  const app = new AppWithMoments().pass(0).answerWith(wellReading).readNext(wellReading)
  for (const past of [replayOf(app), app.go('3', ',')]) {
    const cells = listCells(past.press('?', 'tab').state)
    assert.equal(readList(past.state)[0], 'In replays and the past')
    assert.deepEqual(
      cells.slice(0, 8).map(({ keys }) => keys.trim()),
      ['\\', '[', ']', '.', ',', '←', '→', 'End'],
    )
    assert.ok(readList(past.state).includes('Symbols on the bar below'))
    const text = cells.map(({ label }) => label).join('\n')
    assert.match(text, /why it isn't running/)
    assert.doesNotMatch(text, /force update|drain: |remove|kill/)
  }
})

for (const [search, keys] of [
  ['restart', ['f r', ':force']],
  ['delete', ['Ctrl+D', ':remove']],
  ['exec', ['x', ':exec']],
  ['describe', ['i', ':inspect']],
  ['cordon', ['b', ':pause']],
  ['CTRL+D', ['Ctrl+D']],
  ['remove stack', ['Ctrl+D', ':remove']],
  [':svc', [':services']],
  ['K', ['K']],
] as const) {
  test(`a search finds ${keys.join(' and ')} for ${search}`, () => {
    const found = listCells(appWith(wellReading).press('?', '/').type(search).state).flatMap(
      cell => cell.keys.trim() || [],
    )
    for (const key of keys) assert.ok(found.includes(key), `${found}`)
    assert.ok(found.length <= 6, `${found}`)
  })
}

test('a search says if it finds nothing; Esc clears it, then closes the help', () => {
  const app = appWith(wellReading).press('?', 'G', '/').type('zebra').press('enter')
  assert.match(frameOf(app.state), /No key or command matches "zebra"/)
  assert.match(frameOf(app.press('esc').state), /Help: menu/)
  assert.equal(app.press('esc').state.ui.navigation.isHelpOpen, false)
  assert.equal(app.view.filter.text, '')
})

test('the help closes for a command, and opens on its menu without the last search', () => {
  const app = appWith(wellReading).press('?', 'tab', '/').type('nodes')
  assert.equal(app.press('enter', ':').type('nodes').press('enter').view.screen.kind, 'nodes')
  assert.match(frameOf(app.press('1', '?').state), /Help: menu ━/)
})

test('the list scrolls by lines and pages, to its last entry and no further', () => {
  const app = appWith(wellReading).press('?', 'tab')
  const readFirstLine = () => Number(/ (\d+)-\d+ of /.exec(readPanel(frameOf(app.state), 'Help').heading)?.[1])
  assert.equal(readSelected(app.press('j', 'j').state), '› s scale: set the number of replicas')
  app.press('pagedown')
  assert.ok(readFirstLine() > 1)
  const last = readSelected(app.press('G').state)
  assert.equal(last, readList(app.state).at(-1))
  assert.equal(readSelected(app.press('j', 'space', 'ctrl+f').state), last)
  app.press('g')
  assert.equal(readFirstLine(), 1)
})

describe('Enter on an entry that was found', () => {
  const choose = (search: string, ...keys: readonly string[]) =>
    appWith(wellReading)
      .press('3', '?', '/')
      .type(search)
      .press(...keys, 'enter')

  test('opens a screen', () => assert.equal(choose(':networks', 'down').view.screen.kind, 'networks'))

  test('opens the prompt for a command that needs a name, and for a key of another list', () => {
    assert.equal(choose('drain-gracefully', 'down').state.ui.navigation.prompt?.text, 'drain-gracefully ')
    assert.equal(choose('promote', 'down').state.ui.navigation.prompt?.text, 'promote ')
  })

  test('says where a key without a command works, and stays open', () => {
    const { navigation } = choose('wrap', 'down').state.ui
    assert.deepEqual([navigation.notice?.text, navigation.isHelpOpen], ['w only does this in logs', true])
  })
})

test('a key in the list only describes: it does not act on the hidden screen', () => {
  const { state } = appWith(wellReading).press('2', '?', 'tab', 'd')
  assert.equal(state.swarm.operations.question, null)
  assert.equal(state.ui.navigation.notice?.text, 'd does nothing here. Esc closes the help.')
})
