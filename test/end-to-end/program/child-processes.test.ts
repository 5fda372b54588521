import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

/* Each child sleeps for longer than a test may take. So a program that waits for it fails by the runner's limit. */

const BRIDGE = `const socket = require('net').connect(process.argv[1]); process.stdin.pipe(socket).pipe(process.stdout)`

/** An `ssh` that leaves a process with its standard error behind, as a `ControlPersist` master does. */
async function createSsh(t: TestContext) {
  const { nodes, services, tasks } = wellReading
  const { endpoint } = await startFakeEngine(t, { '/nodes': nodes, '/services': services, '/tasks': tasks })
  let pids = ''
  t.after(() => {
    for (const pid of pids.match(/\d+/g) ?? []) process.kill(Number(pid), 'SIGKILL')
  })
  const folder = temporaryFolder(t)
  const script = `sleep 3000 </dev/null >/dev/null & echo $! >>${folder}/pids
exec '${process.execPath}' -e "${BRIDGE}" '${endpoint.path}'`
  writeFileSync(join(folder, 'ssh'), `#!/bin/sh\n${script}\n`, { mode: 0o700 })
  const assertLeftBehind = () => {
    pids = readFileSync(join(folder, 'pids'), 'utf8')
    assert.equal(process.kill(Number.parseInt(pids, 10), 0), true)
  }
  return { env: { PATH: `${folder}:${process.env.PATH}` }, assertLeftBehind, endpoint }
}

test('status ends while a process that ssh has left behind still runs', { timeout: 120_000 }, async t => {
  const { env, assertLeftBehind } = await createSsh(t)
  const { out } = await swarmtop(['status', '--json', '--host', 'ssh://ops@m1'], { env }).run()
  assert.equal(JSON.parse(out).source.name, 'ssh://ops@m1')
  assertLeftBehind()
})

test('the dashboard ends at Ctrl+C while such a process still runs', { timeout: 120_000 }, async t => {
  const { env, assertLeftBehind } = await createSsh(t)
  const terminal = swarmtop(['--host', 'ssh://ops@m1'], { env }).open(t)
  await terminal.waitForScreen('★ Leader')
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
  assertLeftBehind()
})

test('the dashboard ends at SIGTERM although its pager ignores that signal', { timeout: 120_000 }, async t => {
  const env = { PAGER: "trap '' TERM; echo in the pager; exec sleep 3000 #" }
  const terminal = swarmtop(['--simulate'], { env }).open(t)
  await terminal.waitForScreen('★ Leader')
  terminal.type(':inspect node1\r')
  await terminal.waitForScreen('CreatedAt')
  terminal.press('P')
  await terminal.waitForScreen('in the pager')
  terminal.kill('SIGTERM')
  assert.equal((await terminal.exited).exitCode, 0)
})
