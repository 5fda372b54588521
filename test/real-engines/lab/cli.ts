import { spawnSync } from 'node:child_process'
import { parseArgs } from 'node:util'
import { findCommand } from './commands.ts'
import { describeEngine } from './engine.ts'
import { FETCHED_FOLDER, fetchEngine, readProgramVersion } from './fetched-engine.ts'
import { type Lab, openLab, startLab } from './lab.ts'
import { labObstacle } from './obstacle.ts'
import { findRecord } from './record.ts'
import { type Registry, registryObstacle } from './registry.ts'
import { nodeStates } from './swarm.ts'

const HELP = `npm run lab -- COMMAND        a lab of real engines that stays until it is taken down

  fetch                       downloads a current Docker and a registry from Debian; all labs then use them
  up [ENGINES] [MANAGERS]     five engines, three of them managers, unless told; 0 managers: no swarm
     --containerd-store       containerd stores the images, which is the default of Engine 29
  status                      the machines, their sockets, and the swarm as each manager sees it
  docker MACHINE ARGUMENTS…   the docker CLI on a machine's engine
  kill, poweroff, stop, start, cut, heal MACHINE
  registry start|stop
  push IMAGE NAME:TAG         copies an image of the lab to the registry
  down                        removes everything

With SWARMTOP_LAB_ENGINE=system, the lab uses the engine of this machine even after a fetch.
With SWARMTOP_LAB_ENGINE=FOLDER, it uses the dockerd of that folder.

Images on every engine: swarmtop-lab:1 and :2 run, :stubborn ignores SIGTERM, :crash fails after 3 s, :bad at once,
:done ends well after 1 s.
  npm run lab -- docker node1 service create --no-resolve-image --name web --replicas 6 swarmtop-lab:1`

const ID = 'by-hand'
const FAULTS = ['kill', 'poweroff', 'stop', 'start', 'cut', 'heal'] as const

try {
  const [command = 'help', ...rest] = process.argv.slice(2)
  await carryOut(command, rest)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}

async function carryOut(command: string, args: readonly string[]): Promise<void> {
  const fault = FAULTS.find(name => name === command)
  const [first, second] = args
  if (command === 'fetch') return fetchAndReport()
  if (command === 'up') return up(args)
  if (command === 'registry' && (first === 'start' || first === 'stop')) return theLab().registry[first]()
  if (command === 'push' && first && second) return console.log(await theLab().registry.push(first, second))
  if (command === 'down') return theLab().down()
  if (command === 'status') return status(theLab())
  if (command === 'docker') return docker(theLab().socket(first ?? ''), args.slice(1))
  if (fault !== undefined) return theLab()[fault](first ?? '')
  console.log(HELP)
}

function theLab(): Lab {
  const record = findRecord(ID)
  if (record === null) throw new Error('There is no lab; start one with: npm run lab -- up')
  return openLab(record)
}

function fetchAndReport(): void {
  console.log('Fetching Docker and a registry from Debian…')
  fetchEngine()
  console.log(`Docker ${readProgramVersion(`${FETCHED_FOLDER}/dockerd`)} and the registry are in ${FETCHED_FOLDER}.`)
}

async function up(args: readonly string[]): Promise<void> {
  const options = { 'containerd-store': { type: 'boolean' } } as const
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true })
  const [engines = 5, managers = 3] = positionals.map(Number)
  const obstacle = labObstacle()
  if (obstacle !== null) throw new Error(`No lab can run here: ${obstacle}.`)
  if (findRecord(ID) !== null) throw new Error('There is a lab already; take it down with: npm run lab -- down')
  console.log(describeEngine())
  const lab = await startLab({ engines, id: ID, hasContainerdStore: values['containerd-store'] })
  await lab.loadImages()
  if (managers > 0) await lab.formSwarm({ managers: Math.min(managers, engines), hasIngress: true })
  await status(lab)
  if (registryObstacle() === null) {
    await lab.registry.start()
    console.log(formatRegistryHelp(lab.registry))
  }
  console.log(`\nnode dist/cli.js --host unix://${lab.socket('node1')}`)
}

function formatRegistryHelp({ address, user, password, dockerConfig }: Registry): string {
  return `
The registry ${address} has the user ${user} with the password ${password}.
  export DOCKER_CONFIG=${dockerConfig}    # logs in
  npm run lab -- push swarmtop-lab:1 api:latest
  npm run lab -- docker node1 service create --with-registry-auth --name api ${address}/api:latest`
}

function docker(socket: string, args: readonly string[]): void {
  const { status } = spawnSync(findCommand('docker') ?? 'docker', ['--host', `unix://${socket}`, ...args], {
    stdio: 'inherit',
  })
  process.exitCode = status ?? 1
}

async function status(lab: Lab): Promise<void> {
  for (const { name, address, socket } of lab.machines) {
    console.log(`${name}  ${address}  unix://${socket}  ${lab.isRunning(name) ? await swarmOf(lab, name) : 'off'}`)
  }
}

async function swarmOf(lab: Lab, machine: string): Promise<string> {
  try {
    const states = await nodeStates(lab, machine)
    return states
      .map(({ name, status, manager }) => `${name}: ${[status, manager].filter(Boolean).join(' ')}`)
      .join(', ')
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error)
    return text.includes('Worker nodes') ? 'worker' : (text.split('\n').at(-1) ?? '')
  }
}
