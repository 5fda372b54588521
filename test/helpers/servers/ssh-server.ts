import { execFileSync, spawn } from 'node:child_process'
import { accessSync, constants, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { atEnd } from '../process/at-end.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'
import { waitFor } from '../process/wait-for.ts'

type SshServer = {
  readonly user: string
  readonly port: number
  /**
   * Configures `ssh` for this test: whether it knows the server's host key, and whether it has a key that the server
   * accepts.
   */
  readonly configureClient: (options: {
    readonly isHostKnown: boolean
    readonly hasKey: boolean
    /** Whether the client accepts unknown host keys. */
    readonly acceptsNew?: boolean
    /** Lines at the start of the client's configuration. */
    readonly lines?: readonly string[]
  }) => void
  /** The file of the key that the server accepts. */
  readonly keyFile: string
  /** The line of `known_hosts` for the server is in this file. */
  readonly knownHostsFile: string
  /** TCP connections, accepted logins, and the logins that have not ended. */
  readonly count: () => { readonly connections: number; readonly logins: number; readonly open: number }
  /** The arguments of each ssh started so far, one line for each. */
  readonly started: () => readonly string[]
}

const SSHD = '/usr/sbin/sshd'

/** Returns the reason why sshd can't run here; `false` if it can. Throws if the lab is required. */
export function findSshServerObstacle(): string | false {
  const reason = process.getuid?.() === 0 ? (canRun(SSHD) ? false : `there is no ${SSHD}`) : 'sshd wants root'
  if (reason !== false && process.env.SWARMTOP_LAB === 'required') throw new Error(`The lab is required, but ${reason}`)
  return reason
}

function canRun(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/**
 * Starts a real sshd on a port of 127.0.0.1. Users find a `docker` there that supports only `system dial-stdio`, and
 * that fails like the real one if no engine listens. The client is the ssh of this machine.
 * `settings`: lines at the start of the server's configuration.
 */
export async function startSshServer(test: TestContext, settings: readonly string[] = []): Promise<SshServer> {
  const directory = temporaryFolder(test)
  const within = (name: string) => join(directory, name)
  for (const key of ['host', 'client']) {
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', within(key)])
  }
  writeRemoteDocker(within('remote'))
  const port = await freePort()
  const count = await startSshd(test, directory, port, settings)

  const known = `[127.0.0.1]:${port} ${readFileSync(within('host.pub'), 'utf8')}`
  const configureClient: SshServer['configureClient'] = ({ isHostKnown, hasKey, acceptsNew = false, lines = [] }) => {
    writeFileSync(within('known'), isHostKnown ? known : '')
    const identity = hasKey ? `IdentityFile ${within('client')}` : 'PubkeyAuthentication no'
    const checking = `StrictHostKeyChecking ${acceptsNew ? 'accept-new' : 'ask'}`
    const config = [
      ...lines,
      'Host *',
      `UserKnownHostsFile ${within('known')}`,
      'IdentityAgent none',
      identity,
      checking,
    ]
    writeFileSync(within('config'), `${config.join('\n')}\n`)
  }
  configureClient({ isHostKnown: true, hasKey: true })
  putOnPath(test, directory)
  const started = () => readFileSync(within('started'), 'utf8').split('\n').slice(0, -1)
  return {
    user: userInfo().username,
    port,
    configureClient,
    started,
    count,
    keyFile: within('client'),
    knownHostsFile: within('known'),
  }
}

function writeRemoteDocker(directory: string): void {
  const dial = `
    const [, host, ...rest] = process.argv
    const path = host.startsWith('--host') ? rest.shift().slice('unix://'.length) : '/nowhere/docker.sock'
    const engine = require('node:net').connect(path)
    engine.on('error', error => { console.error(error.message); process.exit(1) })
    process.stdin.pipe(engine).pipe(process.stdout)`
  mkdirSync(directory)
  writeFileSync(join(directory, 'dial.cjs'), dial)
  writeScript(join(directory, 'docker'), `exec '${process.execPath}' -e "$(cat '${directory}/dial.cjs')" -- "$@"`)
}

async function startSshd(
  test: TestContext,
  directory: string,
  port: number,
  settings: readonly string[],
): Promise<SshServer['count']> {
  mkdirSync('/run/sshd', { recursive: true })
  copyFileSync(join(directory, 'client.pub'), join(directory, 'authorized'))
  const config = [
    ...settings,
    'LogLevel VERBOSE',
    `Port ${port}`,
    'ListenAddress 127.0.0.1',
    `HostKey ${directory}/host`,
    `AuthorizedKeysFile ${directory}/authorized`,
    // The startup files in the real home folder can take a second for each session.
    `SetEnv PATH=${directory}/remote:/usr/bin:/bin HOME=${directory}`,
    'PasswordAuthentication no',
    'KbdInteractiveAuthentication no',
    'UsePAM no',
    'StrictModes no',
    'PidFile none',
  ]
  writeFileSync(join(directory, 'sshd_config'), config.join('\n'))
  // Unlike a pipe, a file has the line about a login before the client can use that login.
  const log = join(directory, 'log')
  writeFileSync(log, '')
  const sshd = spawn(SSHD, ['-D', '-E', log, '-f', join(directory, 'sshd_config')], {
    stdio: ['ignore', 'ignore', 'ignore'],
  })
  atEnd(test, () => sshd.kill())
  const countLines = (text: string) => readFileSync(log, 'utf8').split(text).length - 1
  await waitFor('sshd to start', () => countLines('Server listening') > 0 || sshd.exitCode !== null)
  if (sshd.exitCode !== null) throw new Error(`sshd did not start: ${readFileSync(log, 'utf8')}`)
  return () => ({
    connections: countLines('Connection from'),
    logins: countLines('Accepted publickey'),
    open: readFileSync(`/proc/${sshd.pid}/task/${sshd.pid}/children`, 'utf8').match(/\d+/g)?.length ?? 0,
  })
}

/** Puts an `ssh` on the PATH that logs its arguments and runs the real one with the configuration of this test. */
function putOnPath(test: TestContext, directory: string): void {
  const { PATH = '' } = process.env
  mkdirSync(join(directory, 'local'))
  writeFileSync(join(directory, 'started'), '')
  const note = `echo "$*" >> '${directory}/started'`
  writeScript(
    join(directory, 'local', 'ssh'),
    `${note}\nexec "$(PATH='${PATH}' command -v ssh)" -F '${directory}/config' "$@"`,
  )
  process.env.PATH = `${directory}/local:${PATH}`
  atEnd(test, () => {
    process.env.PATH = PATH
  })
}

function writeScript(path: string, body: string): void {
  writeFileSync(path, `#!/bin/sh\n${body}\n`, { mode: 0o755 })
}

async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  await new Promise(resolve => server.close(resolve))
  if (typeof address !== 'object' || address === null) throw new Error('The server has no port')
  return address.port
}
