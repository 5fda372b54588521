import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Report } from './figures.ts'
import { benchKeys } from './keys-and-pauses.ts'
import { serviceNames, startSimulation } from './simulation.ts'

/** `busy`: services are updated one after the other all the time. */
export type RecordedSize = {
  readonly nodes: number
  readonly services: number
  readonly replicas: number
  readonly readings: number
  readonly isBusy: boolean
}

export type RecordingFigures = {
  /** Of a reading, on average, once the first full state is written; `name`: that of the file, which says how it is written. */
  readonly files: readonly {
    readonly name: string
    readonly bytes: number
    readonly fullBytes: number
    readonly cpuMs: number
  }[]
  readonly open: readonly {
    readonly name: string
    readonly mebibytes: number
    readonly ms: number
    readonly longestHoldMs: number
  }[]
}

const SMALL = { nodes: 5, services: 20, replicas: 5, readings: 300 }
const LARGE = { nodes: 1000, services: 500, replicas: 20, readings: 20 }

/** What the flight recorder costs, each size in a process of its own; an hour has 3,600 readings. */
export async function benchRecording(report: Report): Promise<void> {
  for (const size of [
    { ...SMALL, isBusy: false },
    { ...SMALL, isBusy: true },
    { ...LARGE, isBusy: false },
    { ...LARGE, isBusy: true },
  ]) {
    const { files, open } = await measureRecording(size)
    const world = { nodes: size.nodes, services: size.services, tasks: size.services * size.replicas }
    const pace = size.isBusy ? 'busy' : 'quiet'
    for (const { name, bytes, fullBytes, cpuMs } of files) {
      const what = `${pace}, ${name}`
      report({ what: `${what}, an hour`, world, value: (bytes * 3600) / 1e6, unit: 'MB' })
      report({ what: `${what}, the whole state`, world, value: fullBytes / 1e3, unit: 'kB' })
      report({ what: `${what}, a reading`, world, value: cpuMs, unit: 'ms of processor time' })
    }
    for (const { name, mebibytes, ms, longestHoldMs } of open) {
      const remark = `${mebibytes.toFixed(0)} MiB`
      report({ what: `${pace}, ${name}, opened`, world, value: ms / 1000, unit: 's', remark })
      report({ what: `${pace}, ${name}, others wait for it`, world, value: longestHoldMs, unit: 'ms' })
    }
  }
  for (const size of [SMALL, LARGE]) await benchScreen(report, size)
}

/** Whether a person notices that all is written down. */
async function benchScreen(report: Report, { nodes, services, replicas }: typeof SMALL): Promise<void> {
  const world = { nodes, services, tasks: services * replicas }
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const simulation = await startSimulation(world)
  try {
    const watched = { world, socket: simulation.socket, serviceNames: serviceNames(world), worker: 'w1' }
    const recorded = ['--record', join(folder, 'recording.jsonl')]
    await benchKeys(figure => report({ ...figure, what: `recorded, ${figure.what}`, world }), watched, recorded)
  } finally {
    simulation.end()
    rmSync(folder, { recursive: true })
  }
}

async function measureRecording(size: RecordedSize): Promise<RecordingFigures> {
  const script = fileURLToPath(new URL('measure-recording.ts', import.meta.url))
  const child = fork(script, [JSON.stringify(size)])
  const [figures] = (await once(child, 'message')) as [RecordingFigures]
  return figures
}
