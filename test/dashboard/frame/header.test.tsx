import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Header } from '../../../source/dashboard/frame/header.tsx'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

test('the header has the tabs at the left, and the swarm and its connection at the right', () => {
  const [line] = frameOf(appWith(wellReading).happen({ kind: 'resized', columns: 140, rows: 24 }).state).split('\n')
  assert.match(
    line ?? '',
    /^ swarmtop \[1:Overview\] {2}2:Nodes .* 9:Trends +Engine [\d.]+ {2}test {2}12:00 {2}● live$/,
  )
  assert.equal(line?.length, 139)
})

test('a narrow header drops the least important parts first', () => {
  const { state } = appWith(wellReading, { isReadOnly: true })
  assert.match(
    renderLines(<Header />, { state, columns: 60 })[0] ?? '',
    /^ \[1:Overview\] .*-9:more +test {3}read-only {3}● live$/,
  )
})

test('the version of the engine is left out before the name of the swarm is cut', () => {
  const app = appWith(wellReading, { source: { kind: 'engine', name: 'ssh://ops@manager-1.eu.example.com' } })
  const headerAt = (columns: number) =>
    frameOf(app.happen({ kind: 'resized', columns, rows: 24 }).state).split('\n')[0] ?? ''
  assert.match(headerAt(157), /9:Trends +ssh:\/\/ops@manager-1\.eu\.example\.com {2}12:00 {2}● live$/)
  assert.match(headerAt(172), / Engine [\d.]+ {2}ssh:\/\/ops@manager-1\.eu\.example\.com {2}12:00 {2}● live$/)
})

test('a real swarm has the time of day, so that a frozen screen can be recognised', () => {
  const app = appWith(wellReading).happen({ kind: 'resized', columns: 80, rows: 24 })
  assert.match(frameOf(app.pass(60_000).answer(wellReading).state), / 12:01 {2}● live\n/)
})
