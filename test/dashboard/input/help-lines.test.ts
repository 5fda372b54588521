import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { helpHeight, listHelpLines, maxHelpOffset } from '../../../source/dashboard/input/help-lines.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import { appWith } from '../../helpers/app.ts'
import { AppWithMoments, replayOf } from '../../helpers/app-with-moments.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { frameOf } from '../../helpers/frame.tsx'
import { stateOf } from '../../helpers/state-builders.ts'

describe('the help', () => {
  test('shows all descriptions in full at every width', () => {
    for (const columns of [60, 80, 120, 200]) {
      const lines = listHelpLines(stateOf({ columns, rows: 24 }))
      const text = lines.map(line => ('text' in line ? line.text : '.')).join(' ')
      for (const { description } of KEY_ACTIONS) assert.ok(text.includes(description), description)
      const state = stateOf({ columns, rows: 200 })
      const frame = frameOf(withUi(state, { navigation: { ...state.ui.navigation, isHelpOpen: true } }))
      assert.doesNotMatch(frame.slice(frame.indexOf('Help')), /…/)
    }
  })

  test('starts with the time keys in the past and omits keys that do nothing there', () => {
    const app = new AppWithMoments().pass(0).answerWith(wellReading).readNext(wellReading)
    for (const past of [replayOf(app), app.go('3', ',')]) {
      const [title, ...lines] = listHelpLines(past.state)
      assert.deepEqual(title, { title: 'In replays and the past' })
      assert.deepEqual(
        lines.slice(0, 8).map(line => ('keys' in line ? line.keys : '')),
        ['\\', '[', ']', '.', ',', '←', '→', 'End'],
      )
      const text = lines.map(line => ('text' in line ? line.text : line.title)).join('\n')
      assert.match(text, /why it isn't running/)
      assert.doesNotMatch(text, /force update|drain: |remove|kill|On a service|In logs/)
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
    test(`finds ${keys.join(' and ')} for ${search}`, () => {
      const lines = listHelpLines(appWith(wellReading).press('?', '/').type(search).state)
      const found = lines.flatMap(line => ('keys' in line && line.keys !== '' ? line.keys : []))
      for (const key of keys) assert.ok(found.includes(key), `${found}`)
      assert.ok(found.length <= 6, `${found}`)
    })
  }

  test('says if a search finds nothing; Esc clears the search, then closes', () => {
    const app = appWith(wellReading).press('?', 'G', '/').type('zebra').press('enter')
    assert.match(frameOf(app.state), /No key or command matches "zebra"/)
    assert.match(frameOf(app.press('esc').state), /Help .* 1-\d+ of /)
    assert.equal(app.press('esc').state.ui.navigation.isHelpOpen, false)
    assert.equal(app.view.filter.text, '')
  })

  test('scrolls while a search is typed, closes for a command, and opens without the last search', () => {
    const app = appWith(wellReading).press('?', '/', 'down')
    assert.equal(app.state.ui.navigation.helpOffset, 1)
    assert.equal(app.type('nodes').press('enter', ':').type('nodes').press('enter').view.screen.kind, 'nodes')
    assert.doesNotMatch(frameOf(app.press('1', '?').state), /<\/nodes>/)
  })

  test('scrolls to its last line and no further', () => {
    const app = appWith(wellReading).press('?', 'G')
    const end = app.state.ui.navigation.helpOffset
    assert.equal(end, maxHelpOffset(app.state))
    const all = listHelpLines(app.state).length
    assert.ok(frameOf(app.state).includes(` ${end + 1}-${all} of ${all} `))
    assert.equal(app.press('j', 'pagedown', 'G', 'k').state.ui.navigation.helpOffset, end - 1)
  })

  test('scrolls by one page minus one line', () => {
    const app = appWith(wellReading).press('?', 'pagedown')
    assert.equal(app.state.ui.navigation.helpOffset, helpHeight(app.state) - 1)
    assert.equal(app.press('pageup', 'pageup').state.ui.navigation.helpOffset, 0)
  })
})
