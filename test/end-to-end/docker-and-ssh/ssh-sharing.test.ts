import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { LIMITS } from '../../../source/basics/limits.ts'
import { openEngines } from '../../../source/connections/engines.ts'
import { UNATTENDED_LOGINS } from '../../../source/connections/log-in.ts'
import { explainEngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'

const IGNORE = () => {}

async function start(t: TestContext, serverSettings: readonly string[] = [], options = {}) {
  const fake = await startFakeEngine(t, { '/events': (_, response) => response.write('{"Type":"node"}\n') })
  assert(fake.endpoint.kind === 'unix')
  const ssh = await startSshServer(t, serverSettings)
  const { user, port } = ssh
  const socketPath = fake.endpoint.path
  const name = `ssh://${user}@127.0.0.1:${port}${socketPath}`
  const endpoints = [{ ...SSH_ENDPOINT, name, user, host: '127.0.0.1', port, socketPath }]
  const clock = new HeldClock()
  const engines = openEngines({ kind: 'engine', name, endpoints, close: async () => {} }, { ...options, clock })
  atEnd(t, engines.close)
  const engine = engines.at(0)
  const ping = async () => assert.deepEqual({ ...(await engine.ping(t.signal)), value: 0 }, { ok: true, value: 0 })
  return {
    fake,
    ssh,
    name,
    clock,
    engines,
    engine,
    ping,
    findSocket: () => /ControlPath=(\S+)/.exec(ssh.started().findLast(line => line.startsWith('-N')) ?? '')?.[1] ?? '',
    /** Resolves at the first event. The stream then stays idle. */
    watch: (onEnd = IGNORE) => new Promise(resolve => engine.watchEvents(t.signal, resolve, onEnd)),
    pingPastHangingMaster: async () => {
      clock.advance(2000)
      const answered = ping()
      await waitFor('the probe', () => ssh.started().some(line => line.includes('ProxyCommand=false')))
      clock.advance(LIMITS.sharedLoginMs.replace)
      await answered
    },
    waitForOpenLogins: (count: number) => waitFor(`${count} open logins`, () => ssh.count().open === count),
    /** Returns the user's `ControlPath`. */
    configureSharing: (...lines: readonly string[]) => {
      const folder = temporaryFolder(t)
      const socket = join(folder, String(port))
      ssh.configureClient({
        isHostKnown: true,
        hasKey: true,
        lines: ['ControlMaster auto', `ControlPath ${folder}/%p`, ...lines],
      })
      atEnd(t, () => spawnSync('ssh', ['-S', socket, '-O', 'exit', '127.0.0.1']))
      return socket
    },
  }
}

function findMasterPid(socket: string): number {
  const { stderr } = spawnSync('ssh', ['-S', socket, '-O', 'check', '127.0.0.1'], { encoding: 'utf8' })
  return Number(/pid=(\d+)/.exec(stderr)?.[1] ?? assert.fail(stderr))
}

/** Returns a function that lets the master continue. */
function suspendMaster(t: TestContext, socket: string): () => void {
  const pid = findMasterPid(socket)
  const resume = () => existsSync(`/proc/${pid}`) && process.kill(pid, 'SIGCONT')
  process.kill(pid, 'SIGSTOP')
  atEnd(t, resume)
  return resume
}

function setTemporaryFolder(t: TestContext, folder: string): void {
  const { TMPDIR = '/tmp' } = process.env
  atEnd(t, () => Object.assign(process.env, { TMPDIR }))
  process.env.TMPDIR = folder
}

describe('the shared login', { skip: findSshServerObstacle() }, () => {
  test('serves connections that start together or later, and ends with its engine', async t => {
    const { ssh, engines, engine, clock, ping, watch, findSocket, waitForOpenLogins } = await start(t)
    const again = engines.openAgain(0)
    const [first, second] = await Promise.all([
      engine.readSwarm(t.signal, IGNORE),
      again.readSwarm(t.signal, IGNORE),
      ping(),
      watch(),
    ])
    assert(first.ok && second.ok)
    again.close()
    clock.advance(60_000)
    await ping()
    assert.deepEqual(ssh.count(), { connections: 1, logins: 1, open: 1 })
    const socket = findSocket()
    assert.deepEqual(
      [socket, dirname(socket)].map(path => statSync(path).mode & 0o777),
      [0o600, 0o700],
    )
    await engines.close()
    assert.equal(existsSync(dirname(socket)), false)
    await waitForOpenLogins(0)
  })

  test('is tried once if the key is refused', async t => {
    const { ssh, engine, findSocket } = await start(t)
    ssh.configureClient({ isHostKnown: true, hasKey: false })
    const together = await Promise.all([1, 2, 3].map(() => engine.ping(t.signal)))
    for (const answer of [...together, await engine.ping(t.signal)])
      assert.match(answer.problem.stderr, /Permission denied/)
    assert.equal(ssh.count().connections, 1)
    assert.equal(existsSync(dirname(findSocket())), false)
  })

  test('leaves the sessions above MaxSessions to logins of their own', async t => {
    const { ssh, engine, clock, ping } = await start(t, ['MaxSessions 1'])
    assert((await engine.readSwarm(t.signal, IGNORE)).ok)
    clock.advance(60_000)
    await ping()
    assert.equal(ssh.count().logins, 2)
    assert(ssh.started().every(line => line.startsWith('-G') || line.includes(' -C ')))
  })

  test('is replaced once after it has died', async t => {
    const { ssh, ping, findSocket, waitForOpenLogins } = await start(t)
    await ping()
    process.kill(findMasterPid(findSocket()), 'SIGKILL')
    await waitForOpenLogins(0)
    await Promise.all([ping(), ping(), ping()])
    assert.equal(ssh.count().logins, 2)
  })

  test('gets the terminal only while it is down', async t => {
    const { engines, ping, findSocket } = await start(t)
    assert.deepEqual(engines.listTerminalLogins(), [])
    await ping()
    assert.deepEqual(engines.listTerminalLogins(), [])
    process.kill(findMasterPid(findSocket()), 'SIGKILL')
    await waitFor('the end of the login', () => engines.listTerminalLogins().length === 1)
  })

  test('is replaced if it hangs, and later ends with its streams', async t => {
    const { ssh, clock, watch, findSocket, pingPastHangingMaster, waitForOpenLogins } = await start(t)
    const ended = Promise.withResolvers<void>()
    await watch(ended.resolve)
    suspendMaster(t, findSocket())
    await pingPastHangingMaster()
    assert.equal(ssh.count().open, 2)
    clock.advance(LIMITS.sharedLoginMs.close)
    await ended.promise
    await waitForOpenLogins(1)
  })

  test('keeps its streams if it was only slow', async t => {
    const { ssh, engines, clock, ping, watch, findSocket, pingPastHangingMaster, waitForOpenLogins } = await start(t)
    const onEnd = t.mock.fn()
    await watch(onEnd)
    const socket = findSocket()
    const resume = suspendMaster(t, socket)
    await pingPastHangingMaster()
    resume()
    await waitFor('the old master to stop listening', () => !existsSync(socket))
    clock.advance(LIMITS.sharedLoginMs.close)
    await ping()
    assert.deepEqual([onEnd.mock.callCount(), ssh.count().open], [0, 2])
    await engines.close()
    await waitForOpenLogins(0)
  })

  for (const name of ['x'.repeat(60), 'a %h b']) {
    test(`works with the temporary folder ${name}`, async t => {
      const { ssh, ping } = await start(t)
      const folder = join(temporaryFolder(t), name)
      mkdirSync(folder)
      setTemporaryFolder(t, folder)
      await Promise.all([ping(), ping()])
      assert.equal(ssh.count().logins, 1)
    })
  }

  test('is left out without a temporary folder', async t => {
    const { ping } = await start(t)
    setTemporaryFolder(t, '/nowhere')
    await ping()
  })

  test("ignores the user's RemoteCommand", async t => {
    const { ssh, ping } = await start(t)
    ssh.configureClient({ isHostKnown: true, hasKey: true, lines: ['RemoteCommand tmux attach', 'RequestTTY force'] })
    await Promise.all([ping(), ping()])
    assert.equal(ssh.count().logins, 1)
  })

  test('reports that it was lost if it had worked', async t => {
    const { engine, findSocket } = await start(t)
    assert((await engine.readSwarm(t.signal, IGNORE)).ok)
    process.kill(findMasterPid(findSocket()), 'SIGKILL')
    const { problem } = await engine.readSwarm(t.signal, IGNORE)
    assert.match(explainEngineProblem(problem), /^The connection to \S+ was lost/)
  })

  test('ends with status', async t => {
    const { ssh, name, findSocket, waitForOpenLogins } = await start(t)
    await swarmtop(['status', '--host', name]).run()
    assert.equal(existsSync(dirname(findSocket())), false)
    assert.equal(ssh.count().logins, 1)
    await waitForOpenLogins(0)
  })

  test('ends after kill -9 although it hangs, and so does the login of an idle stream', async t => {
    const { fake, name, findSocket, waitForOpenLogins } = await start(t, ['MaxSessions 1'])
    const program = swarmtop(['watch', '--host', name]).spawn(t)
    await waitFor('the event stream', () => fake.requests.some(request => request.includes('/events')))
    const socket = findSocket()
    suspendMaster(t, socket)
    program.kill('SIGKILL')
    await waitForOpenLogins(0)
    await waitFor('the folder to be removed', () => !existsSync(dirname(socket)))
  })
})

describe('a shared login that needed a passphrase', { skip: findSshServerObstacle() }, () => {
  async function logIn(t: TestContext, serverSettings: readonly string[] = [], options = {}) {
    const stage = await start(t, serverSettings, options)
    execFileSync('ssh-keygen', ['-p', '-a', '1', '-P', '', '-N', 'secret', '-f', stage.ssh.keyFile])
    const askpass = join(temporaryFolder(t), 'askpass')
    writeFileSync(askpass, '#!/bin/sh\necho secret\n', { mode: 0o755 })
    t.mock.property(process, 'env', { ...process.env, SSH_ASKPASS: askpass, SSH_ASKPASS_REQUIRE: 'force' })
    const terminal = { showLine: IGNORE, onConnected: IGNORE }
    const failure = await stage.engine.logins.logInOnTerminal(stage.engines.endpointAt(0), terminal)
    t.mock.restoreAll()
    assert.equal(failure, null)
    return stage
  }

  test('is kept while it hangs', async t => {
    const { ssh, clock, ping, findSocket } = await logIn(t)
    const resume = suspendMaster(t, findSocket())
    clock.advance(2000)
    const answered = ping()
    await waitFor('the ping', () => ssh.started().some(line => line.endsWith('dial-stdio')))
    clock.advance(LIMITS.sharedLoginMs.replace + LIMITS.sharedLoginMs.close)
    resume()
    await answered
    assert.equal(ssh.count().connections, 1)
  })

  for (const [command, options, expected] of [
    ['the dashboard', {}, /^The connection to \S+ was lost$/],
    ['watch', UNATTENDED_LOGINS, /^The connection to \S+ was lost, and swarmtop can't log in again/],
  ]) {
    test(`is reported as lost to ${command} if it ends while a session waits for it`, async t => {
      const { ssh, engine, findSocket } = await logIn(t, [], options)
      const pid = findMasterPid(findSocket())
      suspendMaster(t, findSocket())
      const answer = engine.ping(t.signal)
      await waitFor('the ping', () => ssh.started().some(line => line.endsWith('dial-stdio')))
      process.kill(pid, 'SIGKILL')
      assert.match(explainEngineProblem((await answer).problem), expected)
    })

    test(`is reported as lost to ${command} if it ends just before a session reaches it`, async t => {
      const { ssh, engine, findSocket } = await logIn(t, [], options)
      const pid = findMasterPid(findSocket())
      const hold = join(temporaryFolder(t), 'hold')
      writeFileSync(hold, '')
      const lines = [`Match exec "sh -c 'while [ -e ${hold} ]; do sleep 0.05; done'"`]
      ssh.configureClient({ isHostKnown: true, hasKey: true, lines })
      const answer = engine.ping(t.signal)
      await waitFor('the ping', () => ssh.started().some(line => line.endsWith('dial-stdio')))
      process.kill(pid, 'SIGKILL')
      await waitFor('the socket to be removed', () => !existsSync(findSocket()))
      rmSync(hold)
      assert.match(explainEngineProblem((await answer).problem), expected)
      assert.equal(ssh.count().connections, 1)
    })
  }

  test('is replaced in an unattended command when its key works without a prompt, after the pause', async t => {
    const { ssh, engine, clock, ping, findSocket, waitForOpenLogins } = await logIn(t, [], UNATTENDED_LOGINS)
    process.kill(findMasterPid(findSocket()), 'SIGKILL')
    await waitForOpenLogins(0)
    for (const connections of [1, 2, 2]) {
      assert.match(explainEngineProblem((await engine.ping(t.signal)).problem), /can't log in again.*ssh-add.*restart/)
      assert.equal(ssh.count().connections, connections)
    }
    execFileSync('ssh-keygen', ['-p', '-P', 'secret', '-N', '', '-f', ssh.keyFile])
    clock.advance(UNATTENDED_LOGINS.loginPauseMs - 1)
    assert(!(await engine.ping(t.signal)).ok)
    clock.advance(1)
    await ping()
    assert.deepEqual([ssh.count().connections, engine.logins.needsUser], [3, false])
  })

  test('names MaxSessions instead of logging in again', async t => {
    const { ssh, engine } = await logIn(t, ['MaxSessions 1'])
    assert((await engine.readSwarm(t.signal, IGNORE)).ok)
    assert.match(
      explainEngineProblem((await engine.ping(t.signal)).problem),
      /failed: Session open refused by peer; .*raise MaxSessions/,
    )
    assert((await engine.readSwarm(t.signal, IGNORE)).ok)
    assert.equal(ssh.count().connections, 1)
  })
})

describe("the user's master", { skip: findSshServerObstacle() }, () => {
  test('is used, and stays', async t => {
    const { ssh, name, configureSharing } = await start(t)
    const socket = configureSharing()
    const master = spawn('ssh', ['-N', '-p', String(ssh.port), '127.0.0.1'], { stdio: 'ignore' })
    await waitFor('the master', () => existsSync(socket))
    await swarmtop(['status', '--host', name]).run()
    assert(ssh.started().some(line => line.endsWith('dial-stdio')))
    assert.deepEqual([ssh.count().logins, findMasterPid(socket)], [1, master.pid])
  })

  test('is used if the user starts it after a refusal, as the message says', async t => {
    const { ssh, engine, ping, configureSharing } = await start(t)
    configureSharing('PubkeyAuthentication no')
    assert.match(explainEngineProblem((await engine.ping(t.signal)).problem), /ssh -fNM/)
    execFileSync('ssh', ['-fNM', '-o', 'PubkeyAuthentication=yes', '-p', String(ssh.port), '127.0.0.1'], {
      stdio: 'ignore',
    })
    await ping()
    assert.equal(ssh.count().connections, 2)
  })

  test('is suggested by an unattended command, which does not offer the terminal', async t => {
    const { engine, configureSharing } = await start(t, [], { ...UNATTENDED_LOGINS, hasTerminal: true })
    configureSharing('PubkeyAuthentication no')
    assert.match(explainEngineProblem((await engine.ping(t.signal)).problem), /ssh-add.*ssh -fNM/)
  })

  test('is started once with ControlPersist, and stays', async t => {
    const { ssh, engines, ping, configureSharing } = await start(t)
    const socket = configureSharing('ControlPersist 10m')
    await Promise.all([ping(), ping(), ping()])
    await engines.close()
    assert(findMasterPid(socket))
    assert.equal(ssh.count().logins, 1)
  })

  test('is not started without ControlPersist', async t => {
    const { ssh, ping, configureSharing } = await start(t)
    const socket = configureSharing()
    await Promise.all([ping(), ping()])
    assert.deepEqual([ssh.count().logins, existsSync(socket)], [1, false])
  })

  test('is bypassed if it hangs, and stays', async t => {
    const { ssh, engines, configureSharing, pingPastHangingMaster, waitForOpenLogins } = await start(t)
    const socket = configureSharing('ControlPersist 10m')
    execFileSync('ssh', ['-p', String(ssh.port), '127.0.0.1', 'true'], { stdio: 'ignore' })
    const resume = suspendMaster(t, socket)
    await pingPastHangingMaster()
    await engines.close()
    resume()
    await waitForOpenLogins(1)
    assert(findMasterPid(socket))
  })
})
