import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import { quantile, type Report } from './figures.ts'
import { memoryMb, pause, timeKeys } from './processes.ts'
import { PRESSES } from './settings.ts'
import { startSimulation } from './simulation.ts'

const SIZES = [
  { world: { nodes: 5, services: 20, tasks: 100 }, mostMs: 33 },
  { world: { nodes: 1_000, services: 500, tasks: 10_000 }, mostMs: 50 },
] as const

const CRASHES = ['{ at: 3s, every: 20s, crash: [svc0001, svc0002, svc0003], exit-code: 1 }']

/**
 * How one gets to each screen from the overview, and the two keys that are pressed in turn there. Not Esc: Ink waits for 20 ms
 * whether it begins another key.
 */
const SCREENS: readonly {
  readonly name: string
  readonly way: readonly string[]
  readonly keys?: readonly [string, string]
}[] = [
  { name: 'overview', way: [] },
  { name: 'nodes', way: ['2'] },
  { name: 'services', way: ['3'] },
  { name: 'tasks', way: ['4'] },
  { name: 'stacks', way: ['5'], keys: ['?', '?'] },
  { name: 'swarm', way: ['6'] },
  { name: 'time line', way: ['7'], keys: ['?', '?'] },
  { name: 'matrix', way: ['8'] },
  { name: 'trends', way: ['9'], keys: ['<', '>'] },
  { name: 'one node', way: ['2', 'enter'] },
  { name: 'one service', way: ['3', 'enter'] },
  { name: 'one slot', way: ['3', 'enter', 'shift+tab', 'enter'], keys: ['tab', 'tab'] },
  { name: 'slots through time', way: ['3', 't'] },
  { name: 'logs', way: ['3', 'l'], keys: ['f', 'f'] },
  { name: 'inspect', way: ['3', 'i'] },
  { name: 'networks', way: [': n e t w o r k s enter'], keys: ['?', '?'] },
  { name: 'help', way: ['?'] },
]

const UP_AND_DOWN: readonly [string, string] = ['down', 'up']

/** From a key to its frame on every screen, in a small and in a large simulated swarm that is a process of its own. */
export async function benchScreens(report: Report): Promise<void> {
  for (const { world, mostMs } of SIZES) {
    const simulation = await startSimulation(world, CRASHES)
    try {
      for (const { name, way, keys = UP_AND_DOWN } of SCREENS) {
        const terminal = openDashboard(simulation.socket)
        await terminal.waitForScreen(/● live/)
        for (const step of way) {
          terminal.press(step)
          await pause(400)
        }
        await pause(1_500)
        const times = await timeKeys(terminal, keys, PRESSES)
        const [value, bar] = [quantile(times, 0.95), { atMost: mostMs }]
        report({ what: `${name}, key to frame, 95 of 100`, world, value, unit: 'ms', bar })
        report({ what: `${name}, memory`, world, value: memoryMb(terminal.pid, 'VmRSS'), unit: 'MB' })
        await terminal.close()
      }
    } finally {
      simulation.end()
    }
  }
}

function openDashboard(socket: string): Terminal {
  return openTerminal({
    command: [process.execPath, 'dist/cli.js', '--host', `unix://${socket}`],
    columns: 120,
    rows: 36,
  })
}
