import { spawn } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { COMMAND_ENV, findCommand } from './commands.ts'
import { killGroup, makeGroup } from './control-group.ts'
import { FETCH_COMMAND, FETCHED_FOLDER } from './fetched-engine.ts'
import { GATEWAY, switchOf } from './network.ts'
import { type LabRecord, labDirectory } from './record.ts'

/** A private registry that only the lab's engines can reach. It is down until it is started. */
export type Registry = {
  /** `10.93.0.254:5000` */
  readonly address: string
  readonly user: string
  readonly password: string
  /** A folder for `DOCKER_CONFIG` or `docker --config` that is logged in. `start` writes it. */
  readonly dockerConfig: string
  readonly start: () => Promise<void>
  /** Connections are refused until the next start. The images are kept. */
  readonly stop: () => Promise<void>
  /** `push('swarmtop-lab:2', 'shop/api:latest')` returns the digest. No engine keeps the new name. */
  readonly push: (image: string, name: string) => Promise<string>
}

export const REGISTRY_ADDRESS = `${GATEWAY}:5000`

/** Its registry refuses the connection. With a host name, Engine 29.7 and later would keep the task Preparing. */
export const MISSING_IMAGE = '127.0.0.1:9/late:1'

const USER = 'deployer'
const PASSWORD = 'lab-s3cret-pw'
/** The registry accepts only bcrypt, which Node lacks. `htpasswd -nB USER` makes such a hash. */
const PASSWORD_HASH = '$2y$04$swarmtoplabregistrysaeaDyZVMBnB04Rwif8K0F4cmnkfnP2I0i'

/** Why the registry can't be started; `null` if it can. */
export function registryObstacle(): string | null {
  return findProgram() === null ? `docker-registry is missing (${FETCH_COMMAND})` : null
}

/** `docker` runs the CLI on the engine that pushes. */
export function openRegistry(record: LabRecord, docker: (...args: string[]) => Promise<string>): Registry {
  const directory = join(labDirectory(record), 'registry')
  const dockerConfig = join(directory, 'login')
  const group = join(record.name, 'registry')
  return {
    address: REGISTRY_ADDRESS,
    user: USER,
    password: PASSWORD,
    dockerConfig,
    start: async () => {
      killGroup(group)
      writeLogin(dockerConfig)
      await startServer(directory, switchOf(record), group)
    },
    stop: async () => killGroup(group),
    push: async (image, name) => {
      const reference = `${REGISTRY_ADDRESS}/${name}`
      await docker('tag', image, reference)
      const output = await docker('--config', dockerConfig, 'push', reference).finally(() => docker('rmi', reference))
      const digest = /digest: (\S+)/.exec(output)?.[1]
      if (digest === undefined) throw new Error(`docker push printed no digest:\n${output}`)
      return digest
    },
  }
}

/** The fetched registry also serves the machine's own engine. */
function findProgram(): string | null {
  const fetched = join(FETCHED_FOLDER, 'docker-registry')
  return existsSync(fetched) ? fetched : findCommand('docker-registry')
}

function writeLogin(folder: string): void {
  const auths = { [REGISTRY_ADDRESS]: { auth: btoa(`${USER}:${PASSWORD}`) } }
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'config.json'), JSON.stringify({ auths }))
}

const SETTINGS = {
  version: '0.1',
  http: { addr: REGISTRY_ADDRESS },
  storage: { filesystem: { rootdirectory: 'data' } },
  auth: { htpasswd: { realm: 'lab', path: 'htpasswd' } },
}

async function startServer(directory: string, namespace: string, group: string): Promise<void> {
  const program = findProgram()
  if (program === null) throw new Error(`No registry can run here: ${registryObstacle()}.`)
  writeFileSync(join(directory, 'htpasswd'), `${USER}:${PASSWORD_HASH}\n`)
  writeFileSync(join(directory, 'settings.json'), JSON.stringify(SETTINGS))
  const log = openSync(join(directory, 'log'), 'w')
  const boot = ['sh', '-c', 'echo $$ > "$1" && exec "$2" serve settings.json', 'boot', makeGroup(group), program]
  const server = spawn('nsenter', [`--net=/run/netns/${namespace}`, ...boot], {
    cwd: directory,
    env: COMMAND_ENV,
    detached: true,
    stdio: ['ignore', log, log],
  })
  closeSync(log)
  server.unref()
  const output = await waitFor('the registry to listen', () => readFileSync(join(directory, 'log'), 'utf8'), {
    until: text => text.includes('listening on') || server.exitCode !== null,
  })
  if (server.exitCode !== null) throw new Error(`the registry ended:\n${output}`)
}
