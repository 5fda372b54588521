import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Report } from './figures.ts'
import { measureCommand } from './measure-command.ts'
import { pause } from './processes.ts'
import { startSimulation } from './simulation.ts'

const SMALL = { nodes: 10, services: 20, tasks: 100 }
const LARGE = { nodes: 1_000, services: 500, tasks: 10_000 }
const RESERVED = { reserve: { memory: '64MiB' } }
const ZONE_COUNT = 3

/** With a volume in each task, no node shares a sampled case. */
const SWARMS = [
  { world: SMALL, what: 'what-if', settings: RESERVED, limitMs: 3_000 },
  { world: LARGE, what: 'what-if', settings: RESERVED, limitMs: 60_000 },
  {
    world: LARGE,
    what: 'what-if with data on each node',
    settings: { ...RESERVED, volumes: ['data:/data'] },
    limitMs: 60_000,
  },
]
const MAX_MEMORY_MB = 1_000

/** Times `swarmtop what-if` for all nodes and zones, against a simulator in another process. */
export async function benchWhatIf(report: Report): Promise<void> {
  for (const { world, what, settings, limitMs } of SWARMS) {
    const simulation = await startSimulation(world, [], () => settings, ZONE_COUNT)
    const host = ['--host', `unix://${simulation.socket}`]
    try {
      const status = measureCommand(['status', ...host])
      const { ms, memoryMb } = measureCommand(['what-if', ...host], world === SMALL ? 3 : 1)
      report({
        what,
        world,
        value: ms,
        unit: 'ms',
        ratio: { times: ms / status.ms, of: 'swarmtop status' },
        bar: { atMost: limitMs },
      })
      report({ what: `memory for ${what}`, world, value: memoryMb, unit: 'MB', bar: { atMost: MAX_MEMORY_MB } })
      if (world === LARGE)
        report({ what: `Ctrl+C in ${what}`, world, value: await measureInterrupt(host, ms / 2), unit: 'ms' })
    } finally {
      simulation.end()
    }
  }
}

async function measureInterrupt(host: readonly string[], afterMs: number): Promise<number> {
  const child = spawn(process.execPath, ['dist/cli.js', 'what-if', ...host], { stdio: 'ignore' })
  const exited = once(child, 'exit')
  await pause(afterMs)
  const sentAt = performance.now()
  if (!child.kill('SIGINT')) throw new Error('swarmtop what-if ended before the signal')
  await exited
  return performance.now() - sentAt
}
