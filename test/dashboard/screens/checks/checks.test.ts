import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const readTab = app => /\[(Doctor|What if|Network)/.exec(frameOf(app.state))?.[1]
const listReadNodes = app => app.nodeReads.map(({ target }) => target.node.name)
const enter = (app, command) => app.press(':').type(command).press('enter')

for (const [key, tabs] of [
  ['!', ['What if', 'Network', 'Doctor']],
  ['right', ['What if', 'Network', 'Doctor']],
  ['left', ['Network', 'What if', 'Doctor']],
  ['tab', ['Doctor', 'What if', 'Network', 'Network', 'Doctor']],
]) {
  test(`${key} goes through the tabs, and starts nothing`, () => {
    const app = appWith(wellReading).press('!')
    assert.equal(readTab(app), 'Doctor')
    assert.deepEqual(
      tabs.map(() => readTab(app.press(key).pass(10))),
      tabs,
    )
    assert.deepEqual(
      app.effects.filter(({ kind }) => kind !== 'fetch' && kind !== 'watch'),
      [],
    )
    assert.deepEqual(listReadNodes(app), ['m1'])
    assert.equal(app.press('esc').view.screen.kind, 'overview')
  })
}

test('the doctor logs in to other nodes after :doctor or R, until the user leaves', () => {
  const app = enter(appWith(wellReading), 'checks')
  assert.match(frameOf(app.state), /read on 0 of \d nodes; R logs in to the others/)
  assert.ok(listReadNodes(app.press('R')).includes('m2'))
  assert.ok(listReadNodes(enter(appWith(wellReading), 'doctor')).includes('m2'))
  assert.ok(listReadNodes(appWith(wellReading, {}, { screen: 'doctor' }).pass(10)).includes('m2'))
  assert.equal(app.press('esc', '!').state.swarm.nodeRequests.needs.health.length, 1)
})

test('the keys of a finding do not work in another tab', () => {
  const app = appWith(wellReading).press('!', 'space', 'right', 'd')
  assert.equal(enter(app, 'drain').state.swarm.operations.question, null)
})

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
]) {
  test(`three keys lead from the overview to the loss of a zone and to the network check, at ${columns} columns`, async t => {
    const { press, screen, state } = await startDashboard(t, 'two-zones', { columns, rows, speed: 0.01 })
    assert.match(screen(), /! checks/)
    await press('! right')
    assert.match(screen(), /Enter simulates the loss of each node and zone/)
    await press('enter')
    assert.match(screen(), /✗ +zone a +lost/)
    await press('1 ! left')
    if (columns === 80) expectFrame('network-untested.80x24', state())
    await press('enter')
    assert.match(screen(), /tables .* at \d\d:/)
  })
}

test(':check lists the commands that it matches', () => {
  assert.match(
    frameOf(appWith(wellReading).type(':check').press('enter').state),
    /"check" matches checks.*check-network/,
  )
})
