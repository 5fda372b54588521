import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { STILL_SWARM, simulate, swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'
import { IS_WHOLE_SWEEP, sweepCases } from '../../helpers/sweeps.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'

const DIRECT = 'ProxyCommand none'
const JUMPS = ['ProxyJump bastion', 'ProxyCommand ssh -W %h:%p bastion']

/** `shared`: the hosts with `ControlMaster auto`. `open`: the host whose master runs before each login. */
const CONFIGURATIONS = [
  { way: DIRECT },
  { way: DIRECT, shared: 'm1' },
  { way: DIRECT, shared: 'm1', open: 'm1' },
  ...JUMPS.flatMap(way => [
    { way },
    { way, shared: 'bastion' },
    { way, shared: 'bastion', open: 'bastion' },
    { way, shared: '*' },
    { way, shared: '*', open: 'bastion' },
    { way, shared: '*', open: 'm1' },
  ]),
  { way: 'ProxyJump outer,bastion', shared: 'bastion', open: '-J outer bastion' },
]

const ENDS = [terminal => terminal.press('ctrl+c'), terminal => terminal.kill('SIGKILL')]

test('swarmtop logs in wherever plain ssh does', { skip: findSshServerObstacle() }, async suite => {
  const socket = join((await simulate(suite, STILL_SWARM)).directory, 'node1.sock')
  const host = ['--host', `ssh://m1${socket}`]

  for (const [row, { way, shared, open }] of CONFIGURATIONS.entries()) {
    for (const passphrase of sweepCases(['horse-staple', ''])) {
      const sharing = shared === undefined ? 'no master' : `masters for ${shared}, open: ${open ?? 'none'}`
      await suite.test(`${way}; ${sharing}; ${passphrase === '' ? 'a plain key' : 'a passphrase'}`, async t => {
        const user = await setUpUser(t, { way, shared, open, passphrase })
        await user.resetMasters()
        const control = await user.run(() => user.openSsh('m1 true'))
        // The master for m1 keeps its proxy.
        const leftByControl = user.listProcesses().length

        const masters = await user.resetMasters()
        const masterPids = masters.map(user.findPid)
        const status = await user.run(() => swarmtop(['status', ...host]).open(t))
        assert.deepEqual(status, control)

        for (const end of IS_WHOLE_SWEEP ? ENDS : [ENDS[row % 2]]) {
          const dashboard = swarmtop(host).open(t)
          await user.answerPrompts(dashboard, () => dashboard.waitForScreen('● live'))
          end(dashboard)
          await dashboard.exited
          await waitFor('the end of all processes', user.listProcesses, { until: left => left.length <= leftByControl })
          assert.deepEqual(masters.map(user.findPid), masterPids)
        }
      })
    }
  }
})

/** One sshd plays the manager and its jump hosts. */
async function setUpUser(t: TestContext, { way, shared, open, passphrase }) {
  const ssh = await startSshServer(t)
  const folder = temporaryFolder(t)
  execFileSync('ssh-keygen', ['-p', '-a', '1', '-P', '', '-N', passphrase, '-f', ssh.keyFile])
  const sharing = [`Host ${shared}`, 'ControlMaster auto', 'ControlPersist 10m', `ControlPath ${folder}/%n-%C`]
  const lines = ['HostName 127.0.0.1', `Port ${ssh.port}`, 'Host m1', way, ...(shared === undefined ? [] : sharing)]
  ssh.configureClient({ isHostKnown: true, hasKey: true, lines })

  const listMasters = () => readdirSync(folder).map(name => join(folder, name))
  const findPid = (master: string) =>
    /pid=(\d+)/.exec(spawnSync('ssh', ['-S', master, '-O', 'check', 'm1'], { encoding: 'utf8' }).stderr)?.[1]
  /** All processes of ssh, except for the user's masters. */
  const listProcesses = () => {
    const masterPids = listMasters().map(findPid)
    const others = readdirSync('/proc').filter(pid => !masterPids.includes(pid))
    return others.map(readCommandLine).filter(line => line.includes(`${dirname(ssh.keyFile)}/config`))
  }
  const closeMasters = () => {
    for (const master of listMasters()) spawnSync('ssh', ['-S', master, '-O', 'exit', 'm1'])
    return waitFor(
      'the end of all logins',
      () => ssh.count().open + listProcesses().length + listMasters().length === 0,
    )
  }
  atEnd(t, closeMasters)

  // The shell keeps the terminal open: a hang-up would end the proxy of a master.
  const openSsh = (words: string) => {
    const terminal = openTerminal({ command: ['sh', '-c', `ssh ${words}; echo "code $?"; exec sleep 3000`] })
    atEnd(t, terminal.close)
    return {
      ...terminal,
      exited: terminal.waitForScreen(/code \d/).then(text => ({ exitCode: +text.split(' ').at(-1) })),
    }
  }

  /** Types the passphrase at each prompt, until `wait` resolves. */
  async function answerPrompts(terminal: Terminal, wait: () => Promise<unknown>): Promise<number> {
    let prompts = 0
    const timer = setInterval(() => {
      if (terminal.rawOutput().split('Enter passphrase').length - 1 === prompts) return
      prompts += 1
      terminal.type(`${passphrase}\r`)
    }, 10)
    await wait().finally(() => clearInterval(timer))
    return prompts
  }

  async function run(start: () => Terminal) {
    const before = ssh.count().logins
    const terminal = start()
    const prompts = await answerPrompts(terminal, () => terminal.exited)
    assert.equal((await terminal.exited).exitCode, 0, terminal.screen())
    return { prompts, logins: ssh.count().logins - before }
  }

  async function resetMasters(): Promise<readonly string[]> {
    await closeMasters()
    if (open !== undefined) await run(() => openSsh(`${open} true`))
    assert.equal(listMasters().length > 0, open !== undefined)
    return listMasters()
  }

  return { findPid, listProcesses, openSsh, answerPrompts, run, resetMasters }
}

function readCommandLine(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8')
  } catch {
    return ''
  }
}
