import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { pointedAt } from '../../../helpers/terminal/dashboard-screen.ts'

describe('x', () => {
  test('opens a shell in the selected task, and returns to the same row', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.press('4 down down x')
    assert.equal(program.screen(), 'bash in api.2 of the service api on node2; exit returns to swarmtop\n/ # ')
    await program.enter('echo typed-in-private')
    assert.match(program.screen(), /\ntyped-in-private\n/)
    await program.enter('exit')
    assert.match(program.screen(), pointedAt('api\\.2'))
    assert.match(program.screen(), /opened a shell in api\.2 on node2/)
    assert.doesNotMatch(JSON.stringify(program.state().swarm.journal), /typed-in-private/)
  })

  test('on a service chooses a running task, and sh if there is no bash', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.press('3 end x')
    assert.match(program.screen(), /^sh in search\.1 of the service search on node1;/)
  })

  test('on a stopped task says so', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.press('4 down x')
    assert.match(program.screen(), /This task of api\.1 is not running \(shutdown\): choose one that runs/)
  })

  test('is refused with --read-only and in the past', async t => {
    const program = await startDashboard(t, 'full-disk', { isReadOnly: true })
    await program.press('4 x')
    assert.match(program.screen(), /A shell can change anything, and swarmtop was started with --read-only/)
    const other = await startDashboard(t, 'full-disk')
    await other.pass(20_000)
    await other.press('4 , x')
    assert.equal(other.drawShell(), null)
    assert.equal(other.state().ui.nodeCall, null)
  })
})

describe(':exec', () => {
  test('runs a command, and keeps its output until a key is pressed', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':exec api.3 -- echo typed-in-private; false')
    assert.match(program.screen(), /^Command in api\.3 of the service api on node4\ntyped-in-private\n+Exit code 1\./)
    await program.press('q')
    assert.match(program.screen(), /ran a command in api\.3 on node4/)
    assert.doesNotMatch(JSON.stringify(program.state().swarm.journal), /typed-in-private/)
  })

  test("shows the engine's error for a program that does not exist", async t => {
    const program = await startDashboard(t, 'full-disk', { columns: 160 })
    await program.enter(':exec api.1 -- nosuch')
    assert.match(program.screen(), /"nosuch": executable file not found.*\n+Exit code 126\./)
  })

  test('answers each mistake with one sentence', async t => {
    const program = await startDashboard(t, 'full-disk', { columns: 160 })
    const table = [
      [':exec edge.1', 'edge.1 has no bash, ash or sh: run a program with :exec edge.1 -- PROGRAM'],
      [':exec apj.1', 'There is no task "apj.1": '],
      [':exec -it api.1', ':exec takes a task and then the command'],
      [":exec api.1 -- echo 'open", 'The command has a quote that is not closed'],
    ] as const
    for (const [line, sentence] of table) {
      await program.enter(line)
      assert.ok(program.screen().includes(sentence), program.screen())
      assert.equal(program.state().ui.nodeCall, null)
    }
  })
})

test('C copies the whole command line, with --read-only too', async t => {
  const program = await startDashboard(t, 'full-disk', { isReadOnly: true })
  await program.press('4 C')
  assert.match(program.clipboard(), /^docker --host unix:\/\/\/swarm\/node3\.sock exec -it [0-9a-f]{12} sh$/)
})

describe('in a swarm with a Windows node', () => {
  function start(t: TestContext) {
    const path = join(temporaryFolder(t), 'mixed.yaml')
    const machines = [
      { name: 'm1', role: 'manager' },
      { name: 'win1', os: 'windows' },
    ]
    const services = {
      iis: { image: 'shop/iis:2022', constraints: ['node.platform.os==windows'] },
      web: { image: 'shop/web:1', constraints: ['node.platform.os==linux'] },
    }
    writeFileSync(path, JSON.stringify({ history: '5m', machines, services }))
    return startDashboard(t, path)
  }

  test("C copies the shell of the task's node", async t => {
    const program = await start(t)
    await program.press('3 C')
    assert.match(program.clipboard(), /win1\.sock exec -it \w+ cmd$/)
    await program.press('down C')
    assert.match(program.clipboard(), /m1\.sock exec -it \w+ sh$/)
  })

  test('x starts cmd', async t => {
    const program = await start(t)
    await program.press('3 x')
    assert.match(program.screen(), /^cmd in iis\.1 of the service iis on win1;/)
  })

  test(':exec runs a command in cmd, where only double quotes join words', async t => {
    const program = await start(t)
    await program.enter(`:exec iis -- echo   it's "C:\\two  spaces\\" %PATH%`)
    assert.match(program.screen(), /^Command in iis\.1 .*\nit's C:\\two {2}spaces\\ %PATH%\n/)
    await program.press('q')
    await program.enter(':exec iis -- exit 3')
    assert.match(program.screen(), /Exit code 3\./)
    await program.press('q')
    await program.enter(':exec iis -- dir "C:')
    assert.match(program.screen(), /The command has a quote that is not closed/)
  })
})
