import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMMAND_ENV } from './commands.ts'
import type { Machine } from './machine.ts'

/** An sshd on port 22 of each machine, with a host key of its own, and an ssh client with a key made for them. */
export type SshServers = {
  /** A PATH whose `ssh` reaches the machines by name. Their addresses can be reached only through a machine. */
  readonly path: string
  /** The number of logins that the machine has accepted. */
  readonly countLogins: (machine: string) => number
  /** The arguments of each ssh started so far. */
  readonly listCommands: () => readonly string[]
  /** Sets the host key that the client expects from the machine. */
  readonly setKnownKey: (machine: string, key: 'own' | 'none' | 'other') => void
  readonly stop: (machine: string) => void
  /** Also ends the logins, as a reboot does. */
  readonly kill: (machine: string) => Promise<void>
  readonly start: (machine: string) => Promise<void>
  readonly stopAll: () => void
}

/**
 * `isOnLan`: the client is in the network of the machines, as on a bastion. It finds their names in `/etc/hosts`, and knows
 * their keys only by these names.
 */
export async function startSshServers(
  machines: readonly Machine[],
  directory: string,
  { isOnLan = false } = {},
): Promise<SshServers> {
  const within = (name: string) => join(directory, name)
  const read = (name: string) => readFileSync(within(name), 'utf8')
  mkdirSync(within('bin'), { recursive: true })
  mkdirSync('/run/sshd', { recursive: true })
  for (const key of ['client', ...machines.map(({ name }) => name)]) {
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', within(key)])
  }
  const knownKeys = new Map(machines.map(({ name }) => [name, read(`${name}.pub`)]))
  const writeKnownKeys = () =>
    writeFileSync(
      within('known'),
      machines
        .map(({ name, address }) =>
          knownKeys.has(name) ? `${isOnLan ? name : `${name},${address}`} ${knownKeys.get(name)}` : '',
        )
        .join(''),
    )
  writeKnownKeys()
  writeClient(machines, directory, isOnLan)
  const servers = new Map(
    await Promise.all(machines.map(async machine => [machine.name, await startSshd(machine, directory)] as const)),
  )
  return {
    path: `${within('bin')}:${process.env.PATH}`,
    countLogins: name =>
      servers
        .get(name)
        ?.readLog()
        .match(/Accepted publickey/g)?.length ?? 0,
    listCommands: () => read('commands').split('\n').slice(0, -1),
    setKnownKey: (name, key) => {
      if (key === 'none') knownKeys.delete(name)
      else knownKeys.set(name, read(`${key === 'own' ? name : 'client'}.pub`))
      writeKnownKeys()
    },
    stop: name => void servers.get(name)?.sshd.kill(),
    kill: async name => {
      const { sshd } = servers.get(name) ?? {}
      if (sshd?.pid === undefined) throw new Error(`${name} has no sshd`)
      killWithChildren(sshd.pid)
      await once(sshd, 'exit')
      sshd.stderr.destroy()
    },
    start: async name => {
      for (const machine of machines) if (machine.name === name) servers.set(name, await startSshd(machine, directory))
    },
    stopAll: () => {
      for (const { sshd } of servers.values()) {
        sshd.kill()
        // A login outlives its server, and would keep this process alive through the pipe.
        sshd.stderr.destroy()
      }
    },
  }
}

function killWithChildren(pid: number): void {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    process.kill(pid, 'SIGKILL')
    for (const child of children) killWithChildren(Number(child))
  } catch {
    // The process has ended by itself.
  }
}

function writeClient(machines: readonly Machine[], directory: string, isOnLan: boolean): void {
  const hosts = machines.map(
    ({ name, namespace, address }) =>
      `Host ${name}\n  ProxyCommand nsenter --net=/run/netns/${namespace} busybox nc ${address} 22`,
  )
  const common = [`UserKnownHostsFile ${directory}/known`, `IdentityFile ${directory}/client`, 'IdentityAgent none']
  // An address must never be tried in the network of this machine.
  const direct = 'ProxyCommand false'
  writeFileSync(
    join(directory, 'config'),
    [...(isOnLan ? common : [...hosts, 'Host *', ...common, direct]), ''].join('\n'),
  )
  writeFileSync(join(directory, 'hosts'), machines.map(({ name, address }) => `${address} ${name}\n`).join(''))
  const lan = machines[0].namespace.replace(/[^-]+$/, 'switch')
  const enterLan = `nsenter --net=/run/netns/${lan} unshare --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' '${directory}/hosts'`
  writeFileSync(join(directory, 'commands'), '')
  const script = `echo "$*" >> '${directory}/commands'\nexec ${isOnLan ? enterLan : ''} /usr/bin/ssh -F '${directory}/config' "$@"`
  writeFileSync(join(directory, 'bin', 'ssh'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
}

async function startSshd({ name, namespace, socket }: Machine, directory: string) {
  const config = [
    `HostKey ${directory}/${name}`,
    `AuthorizedKeysFile ${directory}/client.pub`,
    `SetEnv LAB_MACHINE=${name} DOCKER_HOST=unix://${socket} PATH=${COMMAND_ENV.PATH} HOME=${directory}`,
    'PasswordAuthentication no',
    'KbdInteractiveAuthentication no',
    'UsePAM no',
    'StrictModes no',
    'PidFile none',
  ]
  const file = join(directory, `${name}.config`)
  writeFileSync(file, config.join('\n'))
  const words = [`--net=/run/netns/${namespace}`, '/usr/sbin/sshd', '-D', '-e', '-f', file]
  const sshd = spawn('nsenter', words, { stdio: ['ignore', 'ignore', 'pipe'] })
  let log = ''
  await new Promise<void>((resolve, reject) => {
    sshd.stderr.setEncoding('utf8').on('data', (text: string) => {
      log += text
      if (log.includes('Server listening')) resolve()
    })
    sshd.once('exit', () => reject(new Error(`The sshd of ${name} did not start: ${log}`)))
  })
  return { sshd, readLog: () => log }
}
