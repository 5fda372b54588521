import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { apiManager, apiNode, NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const nodesWith = (w1: 'ready' | 'down', w2: 'ready' | 'down') => ({
  ...wellReading,
  nodes: [
    ...['m1', 'm2', 'm3'].map(name => apiManager(name, { isLeader: name === 'm1' })),
    apiNode({ name: 'w1', state: w1 }),
    apiNode({ name: 'w2', state: w2 }),
  ],
})

/** Records six readings, one per second. w2 is down in the second one, and w1 in the fourth. */
function recordOutages(): AppWithMoments {
  const app = new AppWithMoments().pass(0).answerWith(nodesWith('ready', 'ready'))
  app.readNext(nodesWith('ready', 'down')).readNext(nodesWith('ready', 'ready'))
  app.readNext(nodesWith('down', 'ready')).readNext(nodesWith('ready', 'ready')).readNext(nodesWith('ready', 'ready'))
  app.effects = []
  return app
}

const findEvent = (app: AppWithMoments, text: string) => app.press('/').type(text).go('enter')
const seconds = ({ state }: AppWithMoments) => (state.now - NOW) / 1000

describe('/ in a replay', () => {
  test('finds the next event, and n and N go to the next and the previous one', () => {
    assert.equal(seconds(findEvent(replayOf(recordOutages()), 'w2')), 1)
    assert.equal(seconds(findEvent(replayOf(recordOutages()), 'w2').go('n')), 2)
    assert.equal(seconds(findEvent(replayOf(recordOutages()), 'w2').go('n', 'N')), 1)
  })

  test('finds an earlier event if there is no later one', () => {
    const app = findEvent(replayOf(recordOutages()).go('end'), 'W1')
    assert.equal(seconds(app), 4)
    assert.equal(app.notice, 'Nothing further happened. This is the last one before.')
  })

  test('opens an empty prompt, in which the up arrow restores the last text', () => {
    const app = findEvent(replayOf(recordOutages()), 'w2').go('n', '/')
    assert.equal(app.state.ui.navigation.prompt?.text, '')
    assert.equal(app.press('up').state.ui.navigation.prompt?.text, 'w2')
    assert.equal(app.press('down').state.ui.navigation.prompt?.text, '')
    assert.equal(seconds(app.go('enter')), 2)
    assert.equal(seconds(app.go('N')), 1)
    assert.equal(seconds(app.press('/', 'up').go('enter')), 2)
  })

  test('stays at the event if no other event contains the text', () => {
    const app = findEvent(findEvent(replayOf(recordOutages()), 'w2 is down'), 'w2 is down')
    assert.equal(app.notice, 'This is the only event that contains "w2 is down"')
    assert.equal(seconds(app), 1)
  })

  test('shows a notice if no event contains the text', () => {
    const app = findEvent(replayOf(recordOutages()), 'nothing like it')
    assert.equal(app.notice, 'No event contains "nothing like it"')
    assert.equal(seconds(app), 0)
  })

  test('finds events on list screens too, where :filter filters the list', () => {
    const app = replayOf(recordOutages()).go('2')
    assert.equal(seconds(findEvent(app, 'w2')), 1)
    app.press(':').type('filter w1').press('enter')
    assert.equal(app.view.filter.text, 'w1')
  })

  test('searches the text of an inspected object', () => {
    const app = replayOf(recordOutages()).go('.', '2', 'i', '/').type('worker')
    assert.equal(app.state.ui.navigation.prompt?.kind, 'search')
  })

  test('is suggested by n before the first search, and can be cancelled with Esc', () => {
    const app = replayOf(recordOutages()).press('n')
    assert.equal(app.notice, 'No search yet: press / first')
    assert.equal(seconds(app.press('/').type('w2').go('esc')), 0)
  })

  describe('with several events in one reading', () => {
    const bothDown = new AppWithMoments().pass(0).answerWith(nodesWith('ready', 'ready'))
    bothDown.readNext(nodesWith('down', 'down')).readNext(nodesWith('ready', 'ready'))
    const replay = replayOf(bothDown)

    test('selects the found event on the events screen, even if another one was selected there', () => {
      for (const name of ['w1', 'w2']) {
        const app = findEvent(replay.copy().go('end', '7', 'down', 'esc'), `${name} is down`).go('7')
        const selected = selectedRow(app.state, 'events')
        assert.match(
          selected === null || selected.kind === 'earlier' ? '' : describeEntry(selected).text,
          new RegExp(`^${name} is down`),
        )
      }
    })

    test('shows the found event first in the event line', () => {
      for (const name of ['w1', 'w2']) {
        const app = findEvent(replay.copy(), `${name} is down`).happen({ kind: 'resized', columns: 80, rows: 24 })
        assert.match(frameOf(app.state), new RegExp(`\\n \\S+ ${name} is down`))
      }
    })

    test('shows the newest event again after a step', () => {
      const app = findEvent(replay.copy().go('7'), 'w1 is down').go('.')
      assert.equal(app.view.selection.events, undefined)
      assert.equal(app.state.past?.foundEntry, null)
    })
  })
})

describe(':find', () => {
  test('finds an earlier event from the present', () => {
    const app = recordOutages()
    assert.equal(seconds(app.press(':').type('find w2').go('enter')), 2)
    assert.equal(seconds(app.go('N')), 1)
  })

  test('stays in the present if no event contains the text', () => {
    const app = recordOutages().press(':').type('find nothing like it').go('enter')
    assert.equal(app.notice, 'No event contains "nothing like it"')
    assert.equal(app.state.past, null)
  })
})

test('/ in the present filters the list', () => {
  assert.equal(recordOutages().press('/').state.ui.navigation.prompt?.kind, 'filter')
})
