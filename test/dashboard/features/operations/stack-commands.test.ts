import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { exportRecording } from '../../../../source/cli/commands/export/run-export.ts'
import { reportRecording } from '../../../../source/cli/commands/run-report.ts'
import { openRecorder } from '../../../helpers/dashboard/open-recorder.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function confirm(program) {
  await program.press('y')
  await program.pass(30_000)
}

test('a stop and a start have a plan and a result, and both name the node with the data', async t => {
  const program = await startDashboard(t, 'home-lab')
  await program.enter(':stop home')
  const [, node] = /The data of \S*db stays on (\S+)/.exec(program.screen())
  assert.match(program.screen(), /Overwrites the rollback.*Stops \d tasks/s)
  await confirm(program)
  assert.match(program.screen(), /No problems.*stop stack home: \d services stopped/s)
  await program.enter(`:drain ${node}`)
  await confirm(program)
  await program.press('5')
  assert.match(program.screen(), /home .* stopped/)
  await program.enter(':start')
  assert.match(program.screen(), new RegExp(`starts empty on .* the data of \\S*db is on ${node}`))
  assert.match(program.screen(), /recipes may (not|fail to) start/)
  await confirm(program)
  await program.enter(':operations')
  assert.match(program.screen(), new RegExp(`db starts on \\S+, but its data is on ${node}`))
})

test('a stop stores the node that a database has just left', async t => {
  const program = await startDashboard(t, 'home-lab')
  for (const line of [':drain mini1', ':stop home']) {
    await program.enter(line)
    assert.match(program.screen(), /mini1/)
    await confirm(program)
  }
  await program.enter(':start home')
  assert.match(program.screen(), /the data of db is on mini1/)
  assert.doesNotMatch(JSON.stringify(program.state().swarm.operations.question.question), /has used it yet/)
})

test('a narrow overview says that a stack is stopped, although its global services run', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await program.enter(':stop traefik')
  await confirm(program)
  await program.press('end')
  assert.match(program.screen(), /traefik +stopped/)
})

test('a service that uses all of its possible nodes gets no warning about its data', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.enter(':stop shop')
  assert.match(program.screen(), /shop_redis loses its data/)
  assert.doesNotMatch(program.screen(), /elsewhere/)
})

test('f on a stack updates its servers in a sequence, whose title counts them', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await program.press('5 down f')
  assert.match(program.screen(), /Force update 4 services\?.*In this order: billing_api, billing_invoice-worker,/s)
  await program.press('y')
  assert.match(program.screen(), /force update 4 services · step 1\/4 \S+ billing_api: 0 of 3/)
  await program.pass(200_000)
  assert.match(program.screen(), /force update 4 services: done/)
})

test('marked stacks stop one after another, with the same warnings', async t => {
  const program = await startDashboard(t, 'real-stacks')
  await program.press('5 space down space')
  await program.enter(':stop')
  assert.match(program.screen(), /Overwrites the rollback.*billing\S*: Left alone: migrate-database/s)
  await confirm(program)
  assert.equal(program.screen().match(/stopped +0\/0/g).length, 2)
})

test('a selected service is not taken for its stack', async t => {
  const program = await startDashboard(t, 'home-lab')
  await program.enter(':stop')
  assert.match(program.screen(), /Select a stack, or name one/)
})

test('--read-only refuses all of them', async t => {
  const program = await startDashboard(t, 'real-stacks', { isReadOnly: true })
  for (const line of [':stop shop', ':start shop', ':force shop', ':restart-task billing_api.1']) {
    await program.enter(line)
    assert.match(program.screen(), /started with --read-only/, line)
  }
})

test('a recording has the commands, and a scrubbed copy has no names', async t => {
  const file = join(temporaryFolder(t), 'night.jsonl')
  const recorder = await openRecorder(file)
  const program = await startDashboard(t, 'real-stacks', {
    isRecorded: true,
    observe: (...step) => recorder.observe(...step),
    afterStep: () => recorder.whenWritten(),
  })
  for (const line of [':restart-task billing_api.1', ':stop billing', ':start billing']) {
    await program.enter(line)
    await confirm(program)
  }
  await recorder.close()
  const report = async name => (await reportRecording(name, { from: null, to: null }, 'utc')).markdown
  assert.match(
    await report(file),
    /stop -t 10.*--replicas 0 --label-add swarmtop.replicas=3 billing_api.*4 services run as planned/s,
  )
  const output = `${file}.scrubbed`
  assert.equal(await exportRecording(file, { isScrubbed: true, output }), 0)
  assert.doesNotMatch(readFileSync(output, 'utf8'), /billing|prod-/)
  assert.match(await report(output), /4 services stopped/)
})
