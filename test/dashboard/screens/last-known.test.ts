import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { App } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const RUNNING_NOW = /Running \d+ (s|min|h|days?)\b|is running on/

test('without a leader, tasks are last known, and unknown on a machine that is off', async context => {
  const program = await startDashboard(context, 'lost-quorum')
  await program.pass(70_000)
  await program.press('escape')
  for (const [command, texts] of [
    [':overview', [/node3 .*Unknown/, /node4 .*Was running/, /node3 +\(off\).* \?+ /, /web .*●+\?+ /, /was 10\/10/]],
    [':services', [/last known/, /web .*●+\?+ /]],
    [':tasks', [/node3 .*Unknown/, /node4 .*Was running/]],
    [':top', [/Was running/]],
    [':matrix', [/was running +\? unknown/]],
    [':nodes node3', [/tasks? in an unknown state/]],
    [':nodes node4', [/\d running \(last known\)/]],
  ] as const) {
    await program.enter(command)
    assert.doesNotMatch(program.screen(), RUNNING_NOW, command)
    for (const text of texts) assert.match(program.screen(), text)
  }
  const slotOn = (name: string): string => {
    const cluster = program.state().swarm.reading?.cluster
    const slots = cluster?.services.flatMap(({ slots }) => slots) ?? []
    return slots.find(({ liveTask }) => cluster?.nodeById.get(liveTask?.nodeId ?? '')?.name === name)?.name ?? ''
  }
  await program.enter(`:why ${slotOn('node3')}`)
  assert.match(program.screen(), /state +Unknown: node3 has stopped\. web\.\d was running there at \d\d:\d\d:\d\d/)
  await program.enter(`:why ${slotOn('node4')}`)
  assert.match(program.screen(), /state +\w+\.\d was running on node4 at \d\d:\d\d:\d\d\. There is no newer data/)
  assert.match(program.screen(), /\d of \d were running/)
  await program.press('t')
  assert.match(program.screen(), /Was running on node4/)
  assert.doesNotMatch(program.screen(), RUNNING_NOW)
})

const connect = (): App => new App({}, { screen: 'tasks' }).readNext(wellReading).pass(1000)

test('tasks are last known while the connection has failed, and run again with the next reading', () => {
  const app = connect().fail({ kind: 'refused', address: 'm1' })
  assert.match(frameOf(app.state), /Was running/)
  assert.doesNotMatch(frameOf(app.state), RUNNING_NOW)
  assert.match(frameOf(app.readNext(wellReading).state), RUNNING_NOW)
})

test('tasks are last known when a ping has no answer for 5 s', () => {
  const app = connect().pass(2000)
  assert.match(frameOf(app.pass(4999).state), RUNNING_NOW)
  assert.doesNotMatch(frameOf(app.pass(1).state), RUNNING_NOW)
})
