import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Header } from '../../../source/dashboard/frame/header.tsx'
import { appWith } from '../../helpers/app.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { renderLines } from '../../helpers/render-component.tsx'

test('the header names the swarm at the left, and the connection at the right', () => {
  const [line, ...more] = renderLines(<Header />, { state: appWith(wellReading).state, columns: 90 })
  assert.match(
    line ?? '',
    /^ swarmtop ─ test ─ Engine [\d.]+ ─ 5 nodes · 1 service · 3\/3 tasks ─+ ● live 1 s · {2}10 ms$/,
  )
  assert.deepEqual([line?.length, more], [89, []])
})

test('a narrow header drops the least important parts first', () => {
  const { state } = appWith(wellReading, { isReadOnly: true })
  assert.match(renderLines(<Header />, { state, columns: 50 })[0] ?? '', /^ test ─ {2}read-only {2}─+ ● live/)
})
