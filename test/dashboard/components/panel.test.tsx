import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Line } from '../../../source/dashboard/components/line.tsx'
import { Panel } from '../../../source/dashboard/components/panel.tsx'
import { DEFAULT_PREFERENCES } from '../../../source/dashboard/state/initial-state.ts'
import { readCells } from '../../../source/dashboard/terminal/styled-cells.ts'
import { span } from '../../../source/text/row.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const panel = (props, ...texts: string[]) => (
  <Panel width={20} title={[span('Nodes')]} {...props}>
    {texts.map(text => (
      <Line key={text}>{text}</Line>
    ))}
  </Panel>
)

test('a panel has its title and its note in the border, and cuts its lines', () => {
  assert.deepEqual(renderLines(panel({ height: 5, note: [span('1-2')] }, 'm1', 'a-worker-with-a-long-name')), [
    '┌─ Nodes ──── 1-2 ─┐',
    '│ m1               │',
    '│ a-worker-with-a… │',
    '│                  │',
    '└──────────────────┘',
  ])
})

test('the note gives way to the title, and a long title is cut', () => {
  const topOf = props => renderLines(panel(props))[0]
  assert.equal(topOf({ note: [span('123456')] }), '┌─ Nodes ─ 123456 ─┐')
  assert.equal(topOf({ note: [span('1234567')] }), '┌─ Nodes ──────────┐')
  assert.equal(topOf({ title: [span('Slots of a-long-name')] }), '┌─ Slots of a-lon…─┐')
})

test('the focus is visible without colours, also in ASCII', () => {
  assert.deepEqual(renderLines(panel({ isFocused: true })), ['┏━ Nodes ━━━━━━━━━━┓', '┗━━━━━━━━━━━━━━━━━━┛'])
  assert.equal(renderLines(panel({ isFocused: true }), { isAscii: true })[0], '+= Nodes ==========+')
  assert.equal(renderLines(panel({}), { isAscii: true })[0], '+- Nodes ----------+')
})

test('a border is heavy for a card, an alarm, and a focus that has no colour', () => {
  const cornerOf = (props, depth, theme = 'safe') => {
    const state = stateOf({ change: { preferences: { ...DEFAULT_PREFERENCES, theme } } })
    return readCells(renderLines(panel(props), { depth, state })[0]).text[0]
  }
  assert.equal(cornerOf({ isFocused: true }, 256), '┌')
  assert.equal(cornerOf({ isFocused: true }, 16), '┌')
  assert.equal(cornerOf({ isFocused: true }, 16, 'light'), '┏')
  assert.equal(cornerOf({ isFocused: true }, 16, 'high-contrast'), '┏')
  assert.equal(cornerOf({ isFocused: true, isCard: true }, 256), '┏')
  assert.equal(cornerOf({ isAlarming: true }, 256), '┏')
  assert.equal(cornerOf({}, 1), '┌')
})

test('the border has the colour of keys in focus, and is faint otherwise', () => {
  const stylesOf = (props, depth) => [...new Set(readCells(renderLines(panel(props), { depth })[1] ?? '').styles)]
  assert.deepEqual(stylesOf({ isFocused: true }, 256), ['1;38;5;117'])
  assert.deepEqual(stylesOf({}, 256), ['38;5;240'])
  assert.deepEqual(stylesOf({}, 16), ['2'])
})

test('a caption lies over the lower border, and is cut before the corner', () => {
  const linesWith = (text: string) => renderLines(panel({ height: 3, caption: [span(text)] }, 'm1')).slice(1)
  assert.deepEqual(linesWith(' 2 more '), ['│ m1               │', '└─ 2 more ─────────┘'])
  assert.equal(linesWith('1234567890123456')[1], '└─1234567890123456─┘')
  assert.equal(linesWith('12345678901234567')[1], '└─123456789012345…─┘')
})

test('a caption stays in the border of a panel with a footer', () => {
  const lines = renderLines(panel({ height: 3, caption: [span(' now ')], footer: [[span('exit code 1')]] }))
  assert.deepEqual(lines.slice(1), ['└─ now ────────────┘', ' exit code 1'])
})

test('a panel never takes more rows than it is given', () => {
  const below = <Line>below</Line>
  const linesAt = props =>
    renderLines(
      <>
        {panel(props, 'a', 'b', 'c')}
        {below}
      </>,
    ).map(line => line.slice(0, 3))
  assert.deepEqual(linesAt({ maxHeight: 9 }), ['┌─ ', '│ a', '│ b', '│ c', '└──', 'bel'])
  assert.deepEqual(linesAt({ maxHeight: 4 }), ['┌─ ', '│ a', '│ b', '└──', 'bel'])
  assert.deepEqual(linesAt({ height: 2 }), ['┌─ ', '└──', 'bel'])
  assert.deepEqual(linesAt({ height: 1 }), ['┌─ ', 'bel'])
  assert.deepEqual(linesAt({ height: 0 }), ['bel'])
})
