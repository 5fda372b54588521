import { spawn } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { WAIT_LIMIT_MS, waitFor } from '../../helpers/process/wait-for.ts'
import { COMMAND_ENV, findCommand } from './commands.ts'
import { groupMembers, killGroup, makeGroup, readProcessName } from './control-group.ts'
import { FETCH_COMMAND, FETCHED_FOLDER, GIVEN_FOLDER, readProgramVersion, usesFetchedEngine } from './fetched-engine.ts'
import type { Machine } from './machine.ts'
import type { LabRecord } from './record.ts'
import { REGISTRY_ADDRESS } from './registry.ts'

/**
 * Runs inside the machine's network namespace and becomes its engine. `/run` is the machine's own and empty, as after a
 * boot. Every task start asks a registry for the image; the resolver makes this fail at once instead of after 40 s.
 * A resolv.conf that links into `/run` is missing then, which does the same.
 * Without a bridge a container starts with half the processor time; overlay networks have their own.
 * Managers that have to wait for a processor lose their leader, so engines come before everything else that runs here.
 * After a kill the engine would start two programs for each container that died, to remove the container's network. It does not
 * when its own list of networks is gone.
 * crun refuses machines with both generations of control groups, so the machine gets to see the older one alone.
 */
const BOOT = `
set -e
group=$1 name=$2 directory=$3; shift 3
echo $$ > "$group"
hostname "$name"
mount -t tmpfs tmpfs /run
umount /sys/fs/cgroup/unified 2>/dev/null || true
if [ -e /etc/resolv.conf ]; then
  echo 'nameserver 127.0.0.1' > /run/resolv.conf
  mount --bind /run/resolv.conf /etc/resolv.conf
fi
rm -rf "$directory/data/network"
exec nice -n -10 dockerd --config-file "$directory/daemon.json" --data-root "$directory/data" --exec-root /run/docker \
  --pidfile /run/docker.pid --host "unix://$directory/docker.sock" --bridge none --exec-opt native.cgroupdriver=cgroupfs "$@"`

/**
 * crun runs the containers where it is installed: it takes a third less processor time for one than runc.
 * The crun of Debian 12 and Ubuntu 24.04 refuses the OCI version of newer engines than 20.10.
 */
function daemonSettings({ hasContainerdStore }: LabRecord): object {
  const path = readLabVersion().startsWith('20.') ? findCommand('crun') : null
  return {
    'insecure-registries': [REGISTRY_ADDRESS],
    features: { 'containerd-snapshotter': hasContainerdStore, 'time-namespaces': hasOldRunc() ? false : undefined },
    ...(path === null ? {} : { runtimes: { crun: { path } }, 'default-runtime': 'crun' }),
  }
}

/** Engine 29 gives each container a time namespace, which runc supports since 1.2. Older engines ignore the feature. */
const hasOldRunc = (): boolean => /^1\.[01]\./.test(readProgramVersion(findCommand('runc') ?? 'runc'))

/** The version of the engines that the lab starts: `28.5.2`. */
export const readLabVersion = (): string => readProgramVersion(findCommand('dockerd') ?? 'dockerd')

export function describeEngine(): string {
  const engine = `Real engines: Docker ${readLabVersion()}`
  if (GIVEN_FOLDER !== null) return `${engine}, from ${GIVEN_FOLDER}.`
  if (usesFetchedEngine()) return `${engine}, from ${FETCHED_FOLDER}.`
  if (existsSync(FETCHED_FOLDER)) return `${engine} of this machine, because SWARMTOP_LAB_ENGINE=system.`
  return `${engine} of this machine. To use a current version and a registry: ${FETCH_COMMAND}`
}

/**
 * Starts the engine and waits until it answers. `ip netns exec` would hide the control groups from it
 * ("Devices cgroup isn't mounted"), hence `nsenter`.
 */
export async function startEngine(record: LabRecord, machine: Machine): Promise<void> {
  mkdirSync(machine.directory, { recursive: true })
  writeFileSync(join(machine.directory, 'daemon.json'), JSON.stringify(daemonSettings(record)))
  const log = openSync(machine.log, 'a')
  const namespaces = [
    `--net=/run/netns/${machine.namespace}`,
    'unshare',
    '--uts',
    '--mount',
    '--propagation',
    'private',
  ]
  const group = makeGroup(join(machine.group, 'engine'))
  const parent = `--cgroup-parent=/${join(machine.group, 'containers')}`
  const boot = ['sh', '-c', BOOT, 'boot', group, machine.name, machine.directory, parent]
  const engine = spawn('nsenter', [...namespaces, ...boot], {
    env: COMMAND_ENV,
    detached: true,
    stdio: ['ignore', log, log],
  })
  closeSync(log)
  engine.unref()
  await untilAnswering(machine, () => engine.exitCode !== null || engine.signalCode !== null)
}

/** A manager that finds no quorum keeps everybody waiting for 20 s when it boots. */
async function untilAnswering(machine: Machine, hasEnded: () => boolean): Promise<void> {
  const deadline = Date.now() + WAIT_LIMIT_MS
  while (!(await isAnswering(machine.socket, deadline - Date.now()))) {
    if (hasEnded()) throw new Error(`the engine of ${machine.name} ended:\n${tail(machine.log)}`)
    if (Date.now() > deadline) throw new Error(`the engine of ${machine.name} does not answer:\n${tail(machine.log)}`)
    await sleep(25)
  }
}

/** A socket that takes connections and is silent belongs to an engine that is starting: the answer will come. */
export function isAnswering(socketPath: string, limitMs: number): Promise<boolean> {
  return new Promise(resolve => {
    const ping = request({ socketPath, path: '/_ping', agent: false, timeout: Math.max(1, limitMs) }, response => {
      response.resume()
      resolve(response.statusCode === 200)
    })
    ping.on('timeout', () => ping.destroy())
    ping.on('error', () => resolve(false))
    ping.end()
  })
}

/** As when the machine's power fails, but for its cable: all its processes die at once, and `/run` with them. */
export function killEngine(machine: Machine): void {
  killGroup(machine.group)
}

/** In order, as `systemctl stop docker` does: the engine ends its containers first, for which they have 10 s. */
export async function stopEngine(machine: Machine): Promise<void> {
  const members = groupMembers(machine.group)
  const engine = members.find(pid => readProcessName(pid) === 'dockerd')
  if (engine === undefined) throw new Error(`there is no engine running on ${machine.name}`)
  process.kill(engine, 'SIGTERM')
  await waitFor(`${machine.name} to stop`, () => groupMembers(machine.group), { until: pids => pids.length === 0 })
  killGroup(machine.group)
}

export function isRunning(machine: Machine): boolean {
  return groupMembers(machine.group).length > 0
}

function tail(path: string): string {
  return readFileSync(path, 'utf8').split('\n').slice(-15).join('\n')
}
