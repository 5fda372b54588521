import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readPanel, readRows } from '../helpers/rendering/read-panels.ts'
import { readRoles } from '../helpers/rendering/read-roles.ts'
import { startDashboard } from '../helpers/start-dashboard.ts'

test('a slot without an event is quiet beside one that has failed, and an update has the colour of a start', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.pass(24_000)
  const slotOf = (service: string) => new RegExp(`${service} +1 (━) (\\S+) .* (node\\d) +(Running)`)
  assert.deepEqual(readRoles(dashboard, slotOf('orders-db')), ['calm', 'quiet', 'quiet', 'quiet'])
  assert.deepEqual(readRoles(dashboard, slotOf('mailer')), ['good', 'good', 'plain', 'plain'])
  assert.deepEqual(readRoles(dashboard, /(updating) \d\/6/), ['warning'])
})

test('the closed tabs of a panel are quiet', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.press('3 enter')
  assert.deepEqual(readRoles(dashboard, /\[(Tasks) \d+\] +(Progress) +(Details)/), ['key', 'quiet', 'quiet'])
})

describe('the key bar', () => {
  test('has a quiet promote for a manager, and p still offers the workers', async t => {
    const dashboard = await startDashboard(t, 'quiet-day')
    assert.deepEqual(readRoles(dashboard, /node1: (d) drain +(p) promote/), ['key', 'quiet'])
    await dashboard.press('p')
    assert.match(dashboard.screen(), /Promote a worker to manager/)
    await dashboard.press('esc left end')
    assert.deepEqual(readRoles(dashboard, /node5: (d) drain +(p) promote/), ['key', 'key'])
  })

  test('has at most ten keys on the left', async t => {
    const { press, screen } = await startDashboard(t, 'quiet-day', { columns: 200, rows: 24 })
    await press('2')
    const [left] = screen().split('\n').at(-1).trim().split(/ {3,}/)
    assert.equal(left.split('  ').length, 10, left)
  })
})

test('an event counts many nodes and keeps its cause, and a filter still finds them', async t => {
  const { pass, press, enter, screen } = await startDashboard(t, 'crash-loop', { columns: 80, rows: 24 })
  await pass(59_000)
  assert.match(screen(), /importer \(3 slots\) failed on \d nodes: task: non-zero exit \(1\)$/m)
  await press('7')
  await enter('/node3')
  assert.match(screen(), /importer \(3 slots\) failed on \d nodes/)
})

test('with long names, the nodes have a word for a manager, plain counts, and each percentage once', async t => {
  const { press, pass, dispatch, screen } = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  const rows = readRows(screen(), 'Nodes')
  assert.match(rows.at(-1), /^mgr-nbg1-02 Ready mgr \d+% \d+% \d+$/)
  assert.doesNotMatch(rows.join(), /●/)

  await dispatch({ kind: 'resized', columns: 100, rows: 50 })
  await press('2')
  await pass(12_000)
  assert.match(readRows(screen(), 'Nodes')[1], /[■·]+ \d+% [■·]+ \d+%/)
  const details = readPanel(screen(), 'Node prod-app-fsn1-01').rows.join('\n')
  assert.match(details, /CPU used +[\d.]+ of 16/)
  assert.doesNotMatch(details, /■|hostname|availability|Tasks/)
})

test('headings have a blank row above them only if the whole page fits', async t => {
  const { press, dispatch, screen } = await startDashboard(t, 'quiet-day')
  await press('6')
  const countBlanks = () => readPanel(screen(), 'Swarm').rows.filter(row => row.trim() === '').length
  assert.match(readPanel(screen(), 'Swarm').rows.join('\n'), /\n +\n +Managers.*\n +\n +Join commands.*show tokens/s)
  await dispatch({ kind: 'resized', columns: 120, rows: 31 })
  assert.equal(countBlanks(), 0)
})
