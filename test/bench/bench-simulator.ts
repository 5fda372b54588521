import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { median, type Report } from './figures.ts'
import { MOST_TASKS } from './settings.ts'

/** A swarm to measure. Up to ten of its services are rolled over at once, again and again. */
export type SimulatedSize = {
  readonly nodes: number
  readonly services: number
  readonly replicas: number
  /** How many simulated seconds are measured. */
  readonly seconds: number
}

const SIZES: readonly SimulatedSize[] = [
  { nodes: 5, services: 20, replicas: 5, seconds: 3_600 },
  { nodes: 50, services: 50, replicas: 20, seconds: 600 },
  { nodes: 1_000, services: 500, replicas: 20, seconds: 120 },
  { nodes: 5_000, services: 2_000, replicas: 50, seconds: 30 },
]

export type SimulatorFigures = {
  readonly ratio: number
  /** In a second period of the same length, when V8 has compiled the code. */
  readonly warmRatio: number
  readonly memoryMb: number
  readonly heapMb: number
}

/** How fast simulated time may go while ten services are updated; each size in a process of its own. */
export async function benchSimulator(report: Report): Promise<void> {
  for (const size of SIZES.filter(({ services, replicas }) => services * replicas <= MOST_TASKS)) {
    const { nodes, services, replicas } = size
    const world = { nodes, services, tasks: services * replicas }
    const runs: SimulatorFigures[] = []
    for (let run = 0; run < (world.tasks > 10_000 ? 1 : 5); run++) runs.push(await measureApart(size))
    const middle = (figure: keyof SimulatorFigures) => median(runs.map(run => run[figure]))
    const speed = { world, unit: '× real time', bar: { atLeast: nodes === 5 ? 2_900 : 1 } }
    report({ what: 'speed', value: middle('ratio'), ...speed })
    report({ what: 'speed, warm', value: middle('warmRatio'), ...speed })
    report({ what: 'a simulated minute', world, value: 60_000 / middle('ratio'), unit: 'ms' })
    report({ what: 'memory', world, value: middle('memoryMb'), unit: 'MB' })
    report({ what: 'memory in use', world, value: middle('heapMb'), unit: 'MB' })
  }
}

async function measureApart(size: SimulatedSize): Promise<SimulatorFigures> {
  // Without the loader of the tests, which gives every function its name anew and costs a quarter of the time.
  const script = fileURLToPath(new URL('measure-simulator.ts', import.meta.url))
  const child = fork(script, [JSON.stringify(size)], {
    execArgv: ['--expose-gc', '--disable-warning=ExperimentalWarning'],
  })
  const [figures] = (await once(child, 'message')) as [SimulatorFigures]
  return figures
}
