import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KeyBar } from '../../../source/dashboard/frame/key-bar.tsx'
import { notify } from '../../../source/dashboard/state/change-state.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const bar = (state, columns = 70) => renderLines(<KeyBar />, { state, columns })

test('the key bar has as many useful keys as fit, and always the fixed ones', () => {
  const { state } = appWith(wellReading).press('3')
  assert.deepEqual(bar(state, 85), [
    ' l logs  s scale  f force update  e edit       Esc back  / filter  : command  ? help',
  ])
  assert.deepEqual(bar(state, 60), [' l logs  s scale      Esc back  / filter  : command  ? help'])
})

test('on the overview, the fixed keys give way to drain, demote and force update', () => {
  const { state } = appWith(wellReading)
  assert.deepEqual(bar(state), [' d drain  p promote  f force update       / filter  : command  ? help'])
  assert.deepEqual(bar(state, 60), [' d drain  p promote  f force update       : command  ? help'])
})

test('a wide key bar names the node and the service that its keys act on', () => {
  const app = appWith(wellReading)
  assert.match(bar(app.state, 120)[0] ?? '', /^ m1: d drain {2}p promote {2}api: f force update /)
  app.press('shift+tab', 'space', 'space')
  assert.match(bar(app.state, 120)[0] ?? '', /^ 2 nodes: d drain .* api: f force update /)
})

test('a notice replaces the useful keys, and a long one the fixed keys too', () => {
  const barWith = (text: string) => bar(notify(appWith(wellReading).state, 'warning', text), 50)
  assert.deepEqual(barWith('x'.repeat(17)), [` ▲ ${'x'.repeat(17)}  / filter  : command  ? help`])
  assert.deepEqual(barWith('x'.repeat(18)), [` ▲ ${'x'.repeat(18)}`])
  assert.deepEqual(barWith('x'.repeat(60)), [` ▲ ${'x'.repeat(46)}…`])
})

test('the key bar is an empty line while a question has the keys', () => {
  assert.deepEqual(bar(appWith(wellReading).press('2', 'end', 'd').state), [''])
})
