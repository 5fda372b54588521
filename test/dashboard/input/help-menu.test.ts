import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { findHelpPage } from '../../../source/dashboard/input/help-keys.ts'
import { pressKey } from '../../../source/dashboard/input/key-press.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { openPlace, PLACES } from '../../helpers/dashboard/places.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../helpers/rendering/read-panels.ts'

const SMALL = { columns: 80, rows: 24 }

const readMenu = (state: State) => readRows(frameOf(state), 'Help: menu')
const listCells = (state: State) => findHelpPage(state).lines.flatMap(line => ('cells' in line ? line.cells : []))
const pressAll = (state: State, ...keys: readonly string[]) =>
  keys.reduce((next, key) => pressKey(next, key).state, state)

/** The number of different positions at which the keys begin, and the same for the labels. */
function countStarts(state: State): readonly number[] {
  const frame = frameOf(state).split('\n')
  const top = frame.findIndex(line => line.includes('Help: menu')) + 1
  const starts = findHelpPage(state).lines.flatMap((line, index) =>
    ('cells' in line ? line.cells : []).map(({ keys, label }) => {
      const at = frame[top + index].indexOf(`  ${keys}${label}`)
      assert.ok(at >= 0, `${keys}${label} is cut:\n${frame.join('\n')}`)
      return [at, label === '' ? null : at + keys.length]
    }),
  )
  return [0, 1].map(part => new Set(starts.flatMap(start => start[part] ?? [])).size)
}

const resize = (state: State, size: typeof SMALL): State => ({ ...state, ui: { ...state.ui, size } })

describe('the menu has three aligned columns, fits without scrolling and cuts no label', () => {
  for (const place of PLACES) {
    test(place, async t => {
      const program = await openPlace(t, place, 'quiet-day', SMALL)
      const expectFitting = () => {
        for (const size of [SMALL, { columns: 120, rows: 36 }]) {
          const state = pressAll(resize(program.state(), size), '?')
          assert.match(frameOf(state), /Help: menu ━+┓/)
          assert.deepEqual(countStarts(state), [3, 3], frameOf(state))
        }
      }
      const first = currentView(program.state()).focus
      do {
        expectFitting()
        await program.press('tab')
      } while (currentView(program.state()).focus !== first)
      await program.press(',')
      expectFitting()
    })
  }
})

test('the menu has fewer columns if three would cut a label', () => {
  const { state } = appWith(wellReading)
  const bindings = state.settings.bindings.map(binding =>
    ['scale', 'logs', 'inspect'].includes(binding.name)
      ? { ...binding, keys: [`ctrl+shift+${binding.name[0]}`] }
      : binding,
  )
  const changed = resize({ ...state, settings: { ...state.settings, bindings } }, { columns: 80, rows: 36 })
  assert.deepEqual(countStarts(pressAll(changed, '?')), [2, 2])
})

test('the menu has B, which opens the rebalance', () => {
  const app = appWith(wellReading).press('?')
  assert.match(readMenu(app.state).join(), / B rebalance/)
  assert.equal(app.press('B').view.screen.kind, 'rebalance')
})

test('the menu begins with the selected object', async t => {
  for (const [place, title] of [
    ['1', 'Service checkout'],
    ['2 j', 'Node node2'],
    ['2 space space', '2 marked nodes'],
    ['3 enter', 'Task checkout.1'],
    ['5', 'Stack shop'],
    [':secrets', 'Secret db-password'],
    ['3 l', 'Logs'],
  ] as const) {
    const state = pressAll((await openPlace(t, place)).state(), '?')
    assert.equal(readMenu(state)[0], title)
  }
})

test('the menu has the operations, in parentheses where they are impossible', () => {
  const text = (...keys: readonly string[]) => readMenu(appWith(wellReading).press(...keys, '?').state).join('\n')
  for (const [keys, entries] of [
    [
      [],
      [
        'f force update',
        'u (roll back)',
        'w (explain why)',
        'd drain',
        'a (activate)',
        'p promote',
        'm demote',
        'M maintenance',
      ],
    ],
    [
      ['2', 'G'],
      ['p promote', 'm (demote)', 'a (activate)', 'w (explain why)'],
    ],
    [['4'], ['w explain why']],
  ] as const) {
    for (const entry of entries) assert.ok(text(...keys).includes(entry), `${keys}: ${entry}`)
  }
  const readOnly = readMenu(appWith(wellReading, { isReadOnly: true }).press('2', '?').state).join()
  assert.match(readOnly, /d \(drain\)/)
  assert.doesNotMatch(readOnly, /remove|:prune/)
})

test('the menu does not repeat the tabs, but their keys work', () => {
  const app = appWith(wellReading).press('?')
  assert.doesNotMatch(readMenu(app.state).join(), /overview|stacks|matrix|trends/)
  assert.equal(frameOf(app.press('2').state), frameOf(appWith(wellReading).press('2').state))
})

test('the arrows reach every entry, and Enter does what its key does', async t => {
  const before = (await openPlace(t, '2', 'quiet-day', SMALL)).state()
  const reached = new Map([[null as string | null, pressAll(before, '?')]])
  for (const state of reached.values()) {
    for (const next of ['down', 'up', 'left', 'right'].map(key => pressAll(state, key))) {
      if (!reached.has(next.ui.navigation.helpSelection)) reached.set(next.ui.navigation.helpSelection, next)
    }
  }
  for (const { entry } of listCells(pressAll(before, '?'))) {
    const state = reached.get(entry.id)
    assert.ok(state, entry.id)
    assert.ok(readPanel(frameOf(state), 'Help').caption.startsWith(entry.text.slice(0, 40)), entry.id)
    if ('key' in entry.choice)
      assert.equal(frameOf(pressAll(state, 'enter')), frameOf(pressAll(before, entry.choice.key)))
  }
})

test('the key of an entry runs it, and asks first', () => {
  const { state } = appWith(wellReading).press('2', 'G', '?', 'd')
  assert.match(frameOf(state), /Drain w2\?/)
  assert.equal(state.ui.navigation.isHelpOpen, false)
})

test('a key that has another meaning on this screen is replaced by its command', async t => {
  const program = await openPlace(t, '3 l ?')
  assert.match(readMenu(program.state()).join('\n'), / :create new service/)
})

test('Enter without a selection, Esc, q and ? close the menu and do nothing else', () => {
  for (const key of ['enter', 'esc', 'q', '?']) {
    const app = appWith(wellReading).press('3')
    const before = frameOf(app.state)
    assert.equal(frameOf(app.press('?', key).state), before, key)
  }
})

test('an entry that is no longer possible says why', () => {
  const app = appWith(wellReading).press('2', 'G', '?', 'down', 'down')
  assert.match(readMenu(app.state).join(), /› d drain/)
  app.readNext({
    ...wellReading,
    nodes: wellReading.nodes.map(node => ({ ...node, Spec: { ...node.Spec, Availability: 'drain' } })),
  })
  assert.equal(app.press('enter').state.ui.navigation.notice?.text, 'w2 is already drained')
  assert.equal(app.state.swarm.operations.question, null)
})

test('the smallest terminal scrolls the menu to its last entry', () => {
  const app = appWith(wellReading).happen({ kind: 'resized', columns: 60, rows: 16 }).press('?', 'G')
  assert.match(readMenu(app.state).slice(-2).join(), /› Ctrl\+C quit/)
})

test('with marks, each action stands under the object on which it acts', async t => {
  const text = readMenu((await openPlace(t, '2 space j ?')).state()).join('\n')
  const [marked = '', selected = ''] = text.split(/^(?:Node node3|Everywhere)$/m)
  assert.match(marked, /^1 marked node\nd drain/)
  assert.doesNotMatch(marked, /kill|YAML|:prune/)
  for (const label of ['K kill', 'i show as YAML', ':prune']) assert.ok(selected.includes(label), label)
})

test('a key that would scroll runs its entry, because the menu has nothing to scroll', async t => {
  const { swarm } = (await openPlace(t, '2 G M')).state()
  const program = await openPlace(t, '2 G M')
  await program.press('? g')
  assert.deepEqual(
    [swarm, program.state().swarm].map(({ maintenance }) => maintenance.run?.maintenance.manner),
    ['plain', 'graceful'],
  )
})
