import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KeyBar } from '../../../source/dashboard/frame/key-bar.tsx'
import { notify } from '../../../source/dashboard/state/change-state.ts'
import { appWith } from '../../helpers/app.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { renderLines } from '../../helpers/render-component.tsx'

const bar = (state, columns = 70) => renderLines(<KeyBar />, { state, columns })

test('the key bar has as many useful keys as fit, and always the fixed ones', () => {
  const { state } = appWith(wellReading)
  assert.deepEqual(bar(state), [' l logs  s scale  r restart  e image      / filter  : command  ? help'])
  assert.deepEqual(bar(state, 50), [' l logs  s scale      / filter  : command  ? help'])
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
