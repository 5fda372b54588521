import { fork, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { HOUR_MS, MINUTE_MS } from '../../source/basics/time-units.ts'
import { median, type Report } from './figures.ts'
import { cpuSeconds, memoryMb, pause } from './processes.ts'
import { serviceNames, startSimulation } from './simulation.ts'

/** Of each simulated day. `heapMb`: after a garbage collection. `largestMib`: the most that the files had together. */
export type DayFigures = { readonly heapMb: number; readonly largestMib: number }

const WORLD = { nodes: 5, services: 20, tasks: 100 }
const MEASURED_MS = 5 * MINUTE_MS

/** The cost of `watch --record`, a simulated week of it, and how soon its last hour opens. */
export async function benchNight(report: Report): Promise<void> {
  const about: Report = figure => report({ ...figure, world: WORLD })
  await Promise.all([compareWatches(about, 'quiet'), compareWatches(about, 'busy')])
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  try {
    await recordWeek(about, join(folder, 'week.jsonl'))
    compareReplays(about, join(folder, 'week.jsonl'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** A busy swarm gets an update every 20 s. */
async function compareWatches(report: Report, pace: 'quiet' | 'busy'): Promise<void> {
  const updates = serviceNames(WORLD).map(
    (name, index) => `{ at: ${20 * index + 5}s, image: { ${name}: "registry.local/${name}:2.0" } }`,
  )
  const simulation = await startSimulation(WORLD, pace === 'busy' ? updates : [])
  const file = join(dirname(simulation.socket), 'night.jsonl')
  const watches = [[], ['--record', file]].map(flags =>
    spawn(process.execPath, ['dist/cli.js', 'watch', '--host', `unix://${simulation.socket}`, ...flags], {
      stdio: 'ignore',
    }),
  )
  try {
    await pause(MINUTE_MS)
    const [before, bytesBefore] = [watches.map(({ pid }) => cpuSeconds(pid)), statSync(file).size]
    await pause(MEASURED_MS)
    const cpu = watches.map(({ pid }, index) => (100_000 * (cpuSeconds(pid) - before[index])) / MEASURED_MS)
    const [plainMb, recordingMb] = watches.map(({ pid }) => memoryMb(pid, 'VmRSS'))
    const ratio = { times: cpu[1] / cpu[0], of: 'watch without it' }
    report({
      what: `${pace}, --record, CPU time`,
      value: cpu[1],
      unit: '% of a core',
      ratio,
      bar: { atMostTimes: 1.25 },
    })
    const added = { value: recordingMb - plainMb, unit: 'MB', bar: { atMost: 20 }, remark: `to ${plainMb} MB` }
    report({ what: `${pace}, --record, added memory`, ...added })
    const bytesPerHour = ((statSync(file).size - bytesBefore) * HOUR_MS) / MEASURED_MS
    report({ what: `${pace}, --record, an hour`, value: bytesPerHour / 1e6, unit: 'MB' })
  } finally {
    for (const watch of watches) watch.kill('SIGKILL')
    simulation.end()
  }
}

async function recordWeek(report: Report, file: string): Promise<void> {
  const child = fork(fileURLToPath(new URL('measure-week.ts', import.meta.url)), [file])
  const [days] = (await once(child, 'message')) as [readonly DayFigures[]]
  const heaps = days.map(({ heapMb }) => heapMb)
  report({
    what: 'a week, heap at its end',
    value: heaps.at(-1),
    unit: 'MB',
    ratio: { times: heaps.at(-1) / heaps[1], of: 'the second day' },
    remark: `each day: ${heaps.map(heap => heap.toFixed(1)).join(', ')}`,
  })
  const value = Math.max(...days.map(({ largestMib }) => largestMib))
  report({ what: 'a week, files at most', value, unit: 'MiB', bar: { atMost: 64 } })
}

/** Without a terminal, each command prints a status and ends. */
function compareReplays(report: Report, file: string): void {
  const timeReplay = (...flags: string[]): number => {
    const startedAt = performance.now()
    const { status } = spawnSync(process.execPath, ['dist/cli.js', 'replay', file, ...flags])
    if (status > 2) throw new Error(`replay ${flags.join(' ')} has exited with ${status}`)
    return (performance.now() - startedAt) / 1000
  }
  const rounds = [1, 2, 3].map(() => [timeReplay(), timeReplay('--from', '-1h')])
  const [whole, last] = [0, 1].map(column => median(rounds.map(round => round[column])))
  const ratio = { times: last / whole, of: `the whole, ${whole.toFixed(1)} s` }
  report({ what: 'replay --from -1h', value: last, unit: 's', ratio, bar: { atMostTimes: 1 / 3 } })
}
