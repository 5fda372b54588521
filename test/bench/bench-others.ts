import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import { type Figure, median, type Report } from './figures.ts'
import { installSen } from './install-sen.ts'
import { lookAt, memoryOfAllMb, pause } from './processes.ts'
import { onRealSwarm } from './real-swarm.ts'
import { SCREEN, SECONDS } from './settings.ts'
import { dockerLoop, type Watched } from './watched.ts'

type Program = { readonly command: readonly string[]; readonly env?: Readonly<Record<string, string>> }

const STARTS = 5
/** All of them show the names of services, be it in those of their containers. */
const HAS_DATA = /svc0\d+/

/**
 * What else the registries have that watches an engine from a terminal, and what comes with Docker; one after the other on the
 * same engine. None of them but the loop shows more of a swarm than the containers of this engine.
 */
export async function benchOthers(report: Report): Promise<void> {
  const sen = await installSen()
  try {
    await onRealSwarm((_, watched) => compare(report, watched, programs(watched, sen)))
  } finally {
    rmSync(sen, { recursive: true })
  }
}

const programs = (watched: Watched, sen: string): Readonly<Record<string, Program>> => ({
  swarmtop: { command: [process.execPath, 'dist/cli.js'] },
  'docker loop': { command: dockerLoop(watched) },
  'docker stats': { command: ['docker', 'stats'] },
  sen: {
    command: ['/usr/bin/python3', join(sen, 'usr/bin/sen')],
    env: { PYTHONPATH: join(sen, 'usr/lib/python3/dist-packages'), HOME: sen },
  },
})

async function compare(
  report: Report,
  { socket, world }: Watched,
  programs: Readonly<Record<string, Program>>,
): Promise<void> {
  let ours: Costs | null = null
  for (const [name, { command, env }] of Object.entries(programs)) {
    const start = () => openTerminal({ ...SCREEN, command, env: { DOCKER_HOST: `unix://${socket}`, ...env } })
    const costs = await costsOf(start)
    ours ??= costs
    for (const [what, unit] of COSTS) {
      const ratio: Figure['ratio'] = { times: costs[what] / ours[what], of: 'swarmtop' }
      report({ what: `${name}, ${what}`, world, value: costs[what], unit, ...(costs !== ours && { ratio }) })
    }
  }
}

const COSTS = [
  ['first frame', 'ms'],
  ['processor time', '% of a core'],
  ['bytes', 'a second'],
  ['memory', 'MB'],
] as const

type Costs = Readonly<Record<(typeof COSTS)[number][0], number>>

async function costsOf(start: () => Terminal): Promise<Costs> {
  const starts: number[] = []
  for (let run = 0; run < STARTS; run += 1) {
    const startedAt = performance.now()
    const terminal = start()
    await terminal.waitForScreen(HAS_DATA)
    starts.push(performance.now() - startedAt)
    await terminal.close()
  }
  const terminal = start()
  await terminal.waitForScreen(HAS_DATA)
  await pause(5_000)
  const look = lookAt(terminal)
  let memory = 0
  for (let looks = 0; looks < SECONDS * 10; looks += 1) {
    await pause(100)
    memory = Math.max(memory, memoryOfAllMb(terminal.pid))
  }
  const { cpuPercent, bytesASecond } = look()
  await terminal.close()
  return { 'first frame': median(starts), 'processor time': cpuPercent, bytes: bytesASecond, memory }
}
