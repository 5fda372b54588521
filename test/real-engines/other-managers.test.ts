import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { confirmQuestion } from '../helpers/terminal/answer-question.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { newSwarm } from './lab/process-lab.ts'
import { startSshServers } from './lab/ssh-servers.ts'

/** Three managers, whose host keys are known only by their names. The dashboard and `watch` are connected to node3. */
async function start(t: TestContext, knownKeys = {}, watchFlags = ['--for', '5s']) {
  const lab = await newSwarm({ nodes: 3 })
  const directory = temporaryFolder(t)
  const ssh = await startSshServers(lab.machines.slice(0, 3), directory, { isOnLan: true })
  atEnd(t, ssh.stopAll)
  for (const [name, key] of Object.entries(knownKeys)) ssh.setKnownKey(name, key)
  const open = (...words: readonly string[]) =>
    swarmtop([...words, '--host', 'ssh://root@node3'], { columns: 200, env: { PATH: ssh.path } }).open(t)
  const [dashboard, watch] = [open(), open('watch', ...watchFlags)]
  await dashboard.waitForScreen(allShown('● live', '3 of 3 managers'))
  // Each program opens its event stream after its first reading.
  await waitFor('both event streams', () => ssh.listCommands().filter(line => line.endsWith('dial-stdio')).length >= 4)
  return { lab, ssh, dashboard, watch, readKnownHosts: () => readFileSync(join(directory, 'known'), 'utf8') }
}

test('after the named manager loses power, the dashboard and watch continue on another one', async t => {
  const { lab, ssh, dashboard, watch, readKnownHosts } = await start(t, { node1: 'other' })
  const known = readKnownHosts()
  await lab.poweroff('node3')
  await dashboard.waitForScreen(
    allShown('● live', 'node2 (found)', 'connected to node2 instead of node3', /node3 +Down/),
  )
  await watch.waitForScreen(/begin \w+: node3 is down/)
  assert.doesNotMatch(watch.screen(), /begin critical/)
  assert.deepEqual([ssh.countLogins('node1'), readKnownHosts()], [0, known])

  // The ssh of the docker CLI would not know the key of that address.
  const file = join(temporaryFolder(t), 'stack.yml')
  writeFileSync(file, 'version: "3.8"\nservices:\n  web:\n    image: swarmtop-lab:1\n')
  dashboard.type(`:deploy shop ${file}\r`)
  await dashboard.waitForScreen('shop_web')
  await confirmQuestion(dashboard)
  await waitFor('the new service', async () => (await lab.docker('node1', 'service', 'ls')).includes('shop_web'))
})

test('a wrong or unknown key is refused, and the dashboard and watch say so', async t => {
  const { lab, ssh, dashboard, watch, readKnownHosts } = await start(t, { node1: 'other', node2: 'none' })
  const known = readKnownHosts()
  await lab.poweroff('node3')
  const reasons = ['node1 (the ssh host key has changed)', 'node2 (unknown ssh host key)', 'one -H for each manager']
  const hasReasons = (screen: string) =>
    reasons.every(reason => screen.replace(/\s+/g, '').includes(reason.replaceAll(' ', '')))
  dashboard.press('6')
  await Promise.all([dashboard, watch].map(terminal => terminal.waitForScreen(hasReasons)))
  assert.deepEqual([ssh.countLogins('node1'), ssh.countLogins('node2'), readKnownHosts()], [0, 0, known])
})

test('while two of three managers are off, watch sends one alert, and ends it when they are back', async t => {
  const { lab, watch } = await start(t, {}, [])
  const lost = ['node3', 'node1']
  const offAt = Date.now()
  await Promise.all(lost.map(name => lab.poweroff(name)))
  const alert = /(\S+) begin critical: (.*)/
  const [, time, text] = alert.exec(await watch.waitForScreen(alert))
  t.diagnostic(`after ${(Date.parse(time) - offAt) / 1000} s: ${text}`)
  await Promise.all(lost.map(name => lab.start(name)))
  assert.equal((await watch.waitForScreen('end critical')).match(/begin critical/g).length, 1)
})
