import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { World } from './figures.ts'

/** A simulated swarm that is a process of its own, as real engines are. */
export type Simulation = { readonly socket: string; readonly pid: number; readonly end: () => void }

/** More settings of a service, in the words of a scenario. */
type SettingsOf = (name: string) => object

/** `timeline`: what happens in it by and by, in the words of a scenario. */
export async function startSimulation(
  world: World,
  timeline: readonly string[] = [],
  settingsOf: SettingsOf = () => ({}),
  zoneCount = 0,
): Promise<Simulation> {
  const folder = createFolder()
  const file = join(folder, 'bench.yaml')
  writeFileSync(file, scenarioOf(world, timeline, settingsOf, zoneCount))
  return startScenario(file, 'm1', folder)
}

const createFolder = (): string => mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))

/** `scenario`: a name or a file. The folder is deleted at the end. */
export async function startScenario(scenario: string, manager: string, folder = createFolder()): Promise<Simulation> {
  const child = spawn(process.execPath, ['dist/cli.js', 'simulate', scenario, '--listen', join(folder, 'sockets')], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  await isReady(child)
  const end = () => {
    child.kill('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  }
  return { socket: join(folder, 'sockets', `${manager}.sock`), pid: child.pid ?? 0, end }
}

async function isReady({ stdout }: ChildProcess): Promise<void> {
  if (stdout === null) return
  for await (const line of createInterface({ input: stdout })) if (line === 'ready') return
}

/** So old that the ages on the screen stand still. */
function scenarioOf(world: World, timeline: readonly string[], settingsOf: SettingsOf, zoneCount: number): string {
  const replicas = world.tasks / world.services
  return [
    'machines:',
    '  - { name: m, count: 3, role: manager }',
    ...listWorkers(world.nodes - 3, zoneCount),
    'history: 3h',
    'services:',
    ...serviceNames(world).map(
      name => `  ${name}: ${JSON.stringify({ image: `registry.local/${name}:1.0`, replicas, ...settingsOf(name) })}`,
    ),
    ...(timeline.length === 0 ? [] : ['timeline:', ...timeline.map(step => `  - ${step}`)]),
    '',
  ].join('\n')
}

function listWorkers(count: number, zoneCount: number): readonly string[] {
  if (zoneCount === 0) return [`  - { name: w, count: ${count} }`]
  return Array.from(
    { length: zoneCount },
    (_, zone) =>
      `  - { name: z${zone}-w, count: ${Math.floor((count + zone) / zoneCount)}, labels: { zone: z${zone} } }`,
  )
}

export const serviceNames = ({ services }: Pick<World, 'services'>): readonly string[] =>
  Array.from({ length: services }, (_, index) => `svc${String(index + 1).padStart(4, '0')}`)
