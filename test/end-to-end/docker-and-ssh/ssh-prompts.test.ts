import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { STILL_SWARM, simulate, swarmtop } from '../../helpers/built-program.ts'
import { contextFiles, dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { callSocket } from '../../helpers/servers/served-world.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'
import { confirmQuestion } from '../../helpers/terminal/answer-question.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'

const PASSPHRASE = 'Zq7-horse-staple'
const PROMPT = 'Enter passphrase for key'
const LIVE = '● live'
const skip = findSshServerObstacle()

/** A simulated swarm behind a real sshd. The client's key has a passphrase. */
async function start(t: TestContext, { passphrase = PASSPHRASE, server = [] } = {}) {
  const socket = join((await simulate(t, STILL_SWARM)).directory, 'node1.sock')
  const ssh = await startSshServer(t, server)
  execFileSync('ssh-keygen', ['-p', '-a', '1', '-P', '', '-N', passphrase, '-f', ssh.keyFile])
  const host = `ssh://${ssh.user}@127.0.0.1:${ssh.port}${socket}`
  const program = (words: readonly string[] = [], options = {}) => swarmtop([...words, '--host', host], options)
  const findControlPath = () => /.*ControlPath=(\S+)/.exec(ssh.started().findLast(line => line.startsWith('-N')))[1]
  return {
    ssh,
    host,
    socket,
    program,
    findControlPath,
    configure: (...lines: readonly string[]) => ssh.configureClient({ isHostKnown: true, hasKey: true, lines }),
    cutLogin: () => execFileSync('ssh', ['-S', findControlPath(), '-O', 'exit', '127.0.0.1'], { stdio: 'ignore' }),
    waitForLogout: () => waitFor('the end of all logins', () => ssh.count().open === 0),
    openDashboard: async (words: readonly string[] = [], options = {}) => {
      const terminal = program(words, options).open(t)
      await answerPrompt(terminal, 1)
      await terminal.waitForScreen(LIVE)
      return terminal
    },
  }
}

const countPrompts = (terminal: Terminal): number => terminal.rawOutput().split(PROMPT).length - 1

async function answerPrompt(terminal: Terminal, number: number, keys = `${PASSPHRASE}\r`): Promise<void> {
  await terminal.waitForScreen(() => countPrompts(terminal) === number)
  terminal.type(keys)
}

/** OpenSSH misses a Ctrl+C between printing its prompt and reading the answer, so this waits until ssh is blocked. */
async function cancelPrompt(terminal: Terminal, number: number, typed = ''): Promise<void> {
  await terminal.waitForScreen(() => countPrompts(terminal) === number)
  await waitFor('ssh to read the terminal', () => hasBlockedSsh(terminal.pid))
  terminal.type(`${typed}\u0003`)
}

const hasBlockedSsh = (pid: number): boolean =>
  readFileSync(`/proc/${pid}/stat`, 'utf8').includes('(ssh) S') || listChildren(pid).some(hasBlockedSsh)

const listChildren = (pid: number): number[] =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g)?.map(Number) ?? []

async function openShell(t: TestContext): Promise<Terminal> {
  const env = { HOME: temporaryFolder(t), PS1: 'shell ', PAGER: 'echo in the pager; exec sleep 3000 #' }
  const terminal = openTerminal({ command: ['bash', '--norc', '--noprofile', '-i'], columns: 300, rows: 40, env })
  atEnd(t, async () => {
    terminal.hangUp()
    await terminal.exited
  })
  await terminal.waitForScreen('shell')
  return terminal
}

describe('the first login', { skip }, () => {
  test('asks for the host key and the passphrase before the dashboard opens, and ends with it', async t => {
    const { ssh, program, waitForLogout } = await start(t)
    ssh.configureClient({ isHostKnown: false, hasKey: true })
    const terminal = program().open(t)
    await terminal.waitForScreen('Are you sure you want to continue connecting')
    terminal.type('yes\r')
    await terminal.waitForScreen(/Permanently added.*\nEnter passphrase.*: ?$/)
    assert(!terminal.isAlternateScreen() && !terminal.rawOutput().includes('\u001b]11;?'))
    await answerPrompt(terminal, 1, 'wrong\r')
    await answerPrompt(terminal, 2)
    await terminal.waitForScreen(LIVE)
    terminal.press('R q')
    assert.equal((await terminal.exited).exitCode, 0)
    assert.doesNotMatch(terminal.rawOutput(), /debug1|OpenSSH/)
    assert.deepEqual([ssh.count().connections, countPrompts(terminal)], [1, 2])
    await waitForLogout()
  })

  for (const [words, output, code] of [
    ['status --json --host HOST', '"services"', 0],
    ['plan --host HOST -- docker service scale web=6', 'web', 2],
  ]) {
    test(`asks for ${words}, also with the output in a file`, async t => {
      const { ssh, host, waitForLogout } = await start(t)
      const file = join(temporaryFolder(t), 'output')
      const wrapper = ['sh', '-c', `exec "$@" >${file}`, 'sh']
      const terminal = swarmtop(words.replace('HOST', host).split(' '), { wrapper }).open(t)
      await answerPrompt(terminal, 1)
      assert.equal((await terminal.exited).exitCode, code, terminal.screen())
      assert(readFileSync(file, 'utf8').includes(output))
      assert.equal(ssh.count().connections, 1)
      await waitForLogout()
    })
  }

  test('is not repeated after three wrong answers', async t => {
    const { ssh, program } = await start(t)
    const terminal = program(['status'], { columns: 300 }).open(t)
    for (const number of [1, 2, 3]) await answerPrompt(terminal, number, 'wrong\r')
    assert.equal((await terminal.exited).exitCode, 3)
    assert.match(terminal.screen(), /Permission denied \(publickey\); the server needs a key/)
    assert.equal(ssh.count().connections, 1)
  })

  test('ends with Ctrl+C at the prompt, and leaves the terminal as it was', async t => {
    const { ssh, program, findControlPath, waitForLogout } = await start(t)
    const terminal = await openShell(t)
    terminal.type(`${program().commandLine}; echo "code $?"; stty -a\r`)
    await cancelPrompt(terminal, 1, 'half')
    await terminal.waitForScreen(/code 130.* echo /s)
    await waitForLogout()
    assert.deepEqual([ssh.count().connections, existsSync(dirname(findControlPath()))], [1, false])
  })

  test('ends after kill -9 at the prompt of a jump host', async t => {
    const banner = join(temporaryFolder(t), 'banner')
    writeFileSync(banner, 'Welcome\n')
    const { ssh, program, configure, waitForLogout } = await start(t, { server: [`Banner ${banner}`] })
    configure('Host bastion', 'HostName 127.0.0.1', `Port ${ssh.port}`, 'Host 127.0.0.1', 'ProxyJump bastion')
    // The shell keeps the terminal open.
    const terminal = program([], { wrapper: ['sh', '-c', '"$@"; sleep 3000', 'sh'] }).open(t)
    await terminal.waitForScreen(/Welcome.*Enter passphrase/s)
    process.kill(listChildren(terminal.pid)[0], 'SIGKILL')
    await waitForLogout()
    assert.equal(ssh.count().connections, 1)
  })

  test('goes to the next host if the first is down', async t => {
    const { openDashboard } = await start(t)
    const terminal = await openDashboard(['--host', 'ssh://127.0.0.1:1'])
    assert.match(terminal.screen(), /host 2/)
  })

  for (const ending of ['& wait', '</dev/null', '2>&1 | cat']) {
    test(`asks nothing for status ${ending}`, async t => {
      const { ssh, program } = await start(t, { server: ['PasswordAuthentication yes'] })
      const terminal = await openShell(t)
      terminal.type(`${program(['status']).commandLine} ${ending}\r`)
      await terminal.waitForScreen(/in a terminal to type a password, or log in first with ssh -fNM/)
      assert.deepEqual([ssh.count().connections, countPrompts(terminal)], [1, 0])
    })
  }
})

describe('a login that needed an answer', { skip }, () => {
  test('waits for R after it is lost, and no file has the answer', async t => {
    const { ssh, openDashboard, cutLogin } = await start(t)
    const [cast, recording] = ['demo.cast', 'night.jsonl'].map(name => join(temporaryFolder(t), name))
    const terminal = await openDashboard(['--cast', cast, '--record', recording])
    cutLogin()
    await terminal.waitForScreen(/press R to log in.*was lost/s)
    assert.equal(ssh.count().connections, 1)
    terminal.press('R')
    await cancelPrompt(terminal, 2)
    await terminal.waitForScreen(/press R to log in.*cancelled/s)
    terminal.press('R')
    await answerPrompt(terminal, 3)
    await terminal.waitForScreen(LIVE)
    terminal.press('q')
    await terminal.exited
    assert.equal(ssh.count().connections, 3)
    const texts = [terminal.rawOutput(), ...[cast, recording].map(file => readFileSync(file, 'utf8'))]
    for (const text of texts) assert(text.includes('node1') && !text.includes(PASSPHRASE))
    assert.equal((await swarmtop(['report', recording]).run()).error, '')
  })

  test('is lost under watch, whose alert says what helps', async t => {
    const { program, cutLogin } = await start(t)
    const terminal = program(['watch', '--for', '0s'], { columns: 300 }).open(t)
    await answerPrompt(terminal, 1)
    await terminal.waitForScreen('watching')
    cutLogin()
    await terminal.waitForScreen(/begin critical: .* can't log in again .* ssh-add, or restart swarmtop/)
    assert.doesNotMatch(terminal.screen(), /mux_/)
    assert.equal(countPrompts(terminal), 1)
  })

  test('waits for R in another context', async t => {
    const { host, socket } = await start(t)
    const env = { DOCKER_CONFIG: await dockerConfig(t, contextFiles('prod', host)) }
    const terminal = swarmtop(['--host', `unix://${socket}`], { env }).open(t)
    await terminal.waitForScreen(LIVE)
    terminal.type(':context prod\r')
    await terminal.waitForScreen('Press R to log in')
    assert.equal(countPrompts(terminal), 0)
    terminal.press('R')
    await answerPrompt(terminal, 1)
    await terminal.waitForScreen(LIVE)
  })

  for (const [way, logins, hasMaster = false] of [
    ['ProxyJump none', 1],
    ['ProxyJump 127.0.0.2', 2],
    ['ProxyJump bastion,bastion', 3],
    ['ProxyCommand ssh -W %h:%p bastion', 2],
    ['ProxyCommand busybox nc %h %p', 1],
    ['ProxyJump bastion', 1, true],
  ]) {
    test(`outlives Ctrl+C in a pager and Ctrl+Z, and ends after kill -9: ${way}${hasMaster ? ' and its master' : ''}`, async t => {
      const { ssh, program, configure, findControlPath } = await start(t)
      const jump = ['HostName 127.0.0.1', `Port ${ssh.port}`, `ControlPath ${temporaryFolder(t)}/master`]
      configure('Host bastion 127.0.0.2', ...jump, 'Host 127.0.0.1', way)
      atEnd(t, () => spawnSync('ssh', ['-O', 'exit', 'bastion']))
      const masters = Number(hasMaster)
      const terminal = await openShell(t)
      terminal.type(`${hasMaster ? 'ssh -fNM bastion; ' : ''}${program().commandLine}\r`)
      for (let number = 1; number <= masters + logins; number += 1) await answerPrompt(terminal, number)
      await terminal.waitForScreen(LIVE)
      terminal.press('2 i')
      await terminal.waitForScreen('Availability:')
      terminal.press('P')
      await terminal.waitForScreen('in the pager')
      terminal.press('ctrl+c')
      await terminal.waitForScreen(LIVE)
      terminal.press('ctrl+z')
      await terminal.waitForScreen('Stopped')
      terminal.type(`ssh -n -S ${findControlPath()} 127.0.0.1 'echo answer $((6 * 7))'; kill -9 $(jobs -p)\r`)
      await terminal.waitForScreen('answer 42')
      await waitFor('the end of its logins', () => ssh.count().open === masters)
      assert.equal(ssh.count().connections, masters + logins)
    })
  }

  test("becomes the user's master with ControlPersist, and stays after kill -9", async t => {
    const { ssh, program, configure, openDashboard, cutLogin } = await start(t)
    configure('ControlMaster auto', 'ControlPersist 10m', `ControlPath ${temporaryFolder(t)}/master`)
    atEnd(t, cutLogin)
    await (await openDashboard()).close()
    assert.equal((await program(['status']).open(t).exited).exitCode, 0)
    assert.equal((await program(['status']).run()).code, 0)
    assert.equal(ssh.count().connections, 1)
  })

  for (const end of ['q', 'a closed terminal']) {
    test(`serves the docker CLI of :deploy, which finishes after ${end}`, async t => {
      const { ssh, socket, openDashboard, waitForLogout } = await start(t)
      const folder = temporaryFolder(t)
      const [file, hold, held] = ['stack.yml', 'hold', 'held'].map(name => join(folder, name))
      writeFileSync(file, 'version: "3.8"\nservices:\n  cache:\n    image: redis:7\n')
      const docker = `while [ -e ${hold} ]; do touch ${held}; sleep 0.05; done; PATH='${process.env.PATH}' exec docker "$@"`
      writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${docker}\n`, { mode: 0o755 })
      const terminal = await openDashboard([], { env: { PATH: `${folder}:${process.env.PATH}` } })
      terminal.type(`:deploy shop ${file}\r`)
      await terminal.waitForScreen('shop_cache')
      writeFileSync(hold, '')
      await confirmQuestion(terminal)
      await waitFor('the docker CLI', () => existsSync(held))
      if (end === 'q') {
        terminal.press('q')
        await terminal.waitForScreen('Quit again')
        terminal.press('q')
        await terminal.waitForScreen('waiting for a docker command')
      } else terminal.hangUp()
      rmSync(hold)
      await waitForLogout()
      assert.equal((await callSocket(socket, 'GET', '/services/shop_cache')).status, 200)
      assert.equal(ssh.count().connections, 1)
    })
  }
})

test('R shows the link of a server that holds the login, and Ctrl+C returns', { skip }, async t => {
  const folder = temporaryFolder(t)
  const [banner, hold, key] = ['banner', 'hold', 'key'].map(name => join(folder, name))
  const server = [
    `Banner ${banner}`,
    'AuthorizedKeysFile none',
    `AuthorizedKeysCommand /bin/sh -c "while [ -e ${hold} ]; do sleep 0.05; done; cat ${key}"`,
    'AuthorizedKeysCommandUser root',
  ]
  const { ssh, program, cutLogin } = await start(t, { passphrase: '', server })
  copyFileSync(`${ssh.keyFile}.pub`, key)
  const terminal = program().open(t)
  await terminal.waitForScreen(LIVE)
  writeFileSync(hold, '')
  writeFileSync(banner, 'Open https://login.example/1\n')
  cutLogin()
  await waitFor('the login without a terminal', () => ssh.count().connections >= 2)
  await terminal.waitForScreen(/failed for|no answer for/)
  terminal.press('R')
  await terminal.waitForScreen('https://login.example/1')
  writeFileSync(banner, 'Open https://login.example/2\n')
  terminal.press('ctrl+c')
  await terminal.waitForScreen(/failed for|no answer for/)
  terminal.press('R')
  await terminal.waitForScreen('https://login.example/2')
  rmSync(hold)
  await terminal.waitForScreen(LIVE)
  await waitFor('the end of the other logins', () => ssh.count().open === 1)
})

describe('a lost login is replaced without R', { skip }, () => {
  async function assertReplaced(terminal: Terminal, { ssh, cutLogin }): Promise<void> {
    await terminal.waitForScreen(LIVE)
    const { logins } = ssh.count()
    cutLogin()
    await waitFor('another login', () => ssh.count().logins > logins)
    await terminal.waitForScreen(LIVE)
  }

  test('if ssh asked only for the host key', async t => {
    const stage = await start(t, { passphrase: '' })
    stage.ssh.configureClient({ isHostKnown: false, hasKey: true })
    const terminal = stage.program().open(t)
    await terminal.waitForScreen('Are you sure')
    terminal.type('yes\r')
    await assertReplaced(terminal, stage)
  })

  test('if ssh has added the key to the agent, or found it there', async t => {
    const stage = await start(t)
    const socket = join(temporaryFolder(t), 'agent')
    const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: 'ignore' })
    atEnd(t, () => agent.kill())
    await waitFor('the agent', () => existsSync(socket))
    stage.configure(`IdentityAgent ${socket}`, 'AddKeysToAgent yes')
    await assertReplaced(await stage.openDashboard(), stage)
    await assertReplaced(stage.program().open(t), stage)
  })
})
