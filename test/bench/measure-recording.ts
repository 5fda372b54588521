import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import {
  type FlightRecorder,
  openFlightRecorder,
} from '../../source/dashboard/features/history/recorder/flight-recorder.ts'
import { readRecording } from '../../source/recording/read-recording.ts'
import { recordedApp } from '../helpers/dashboard/app.ts'
import { readingOf } from '../helpers/planning-builders.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import type { RecordedSize, RecordingFigures } from './bench-recording.ts'

const NAMES = ['plain.jsonl', 'packed.jsonl.gz']
const MIB = 2 ** 20

/** One size, in a process that does nothing else; says its figures to the one that forked it. */
async function measure(size: RecordedSize): Promise<RecordingFigures> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  try {
    const files: RecordingFigures['files'][number][] = []
    for (const name of NAMES) files.push(await measureFile(join(folder, name), name, size))
    const open = size.isBusy ? [await measureOpening(join(folder, 'plain.jsonl'), 'plain.jsonl')] : []
    return { files, open }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

async function measureFile(file: string, name: string, size: RecordedSize) {
  const opened = await openFlightRecorder({ file, sizeBytes: 1024 * MIB, tool: 'bench' })
  if (!opened.ok) throw new Error(opened.text)
  const { recorder } = opened
  const swarm = fill(size)
  const app = recordedApp((event, before, after) => recorder.observe(event, before, after))
  app.readNext(readingOf(swarm))
  await recorder.whenWritten()
  const fullBytes = statSync(file).size
  let cpuMs = 0
  for (let reading = 0; reading < size.readings; reading += 1) {
    if (size.isBusy && reading % 2 === 0) update(swarm, reading / 2, size)
    swarm.pass(1_000)
    app.readNext(readingOf(swarm)).fetched(resourcesOf(swarm))
    cpuMs += await cpuMsOf(() => recorder.whenWritten())
  }
  await close(recorder)
  const bytes = (statSync(file).size - fullBytes) / size.readings
  return { name, bytes, fullBytes, cpuMs: cpuMs / size.readings }
}

const close = (recorder: FlightRecorder): Promise<void> => recorder.close()

function fill({ nodes, services, replicas }: RecordedSize): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 3, workers: nodes - 3, memoryBytes: 64e9 })
  const update = { Parallelism: 1, Delay: 1e9, Monitor: 5e9, FailureAction: 'pause', Order: 'stop-first' }
  for (let index = 0; index < services; index += 1) swarm.create(serviceSpec(`svc${index}`, { replicas, update }))
  swarm.pass(60_000)
  return swarm
}

/** Two services of a hundred tasks begin to be replaced in ten seconds, task by task. */
function update(swarm: SimulatedSwarm, number: number, { services }: RecordedSize): void {
  const least = services > 100 ? 1 : 5
  if (number % least !== 0) return
  swarm.changeService(`svc${(number / least) % services}`, spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: (spec.TaskTemplate?.ForceUpdate ?? 0) + 1 },
  }))
}

function resourcesOf(swarm: SimulatedSwarm): Readonly<Record<string, unknown>> {
  const names = ['swarm', 'networks', 'volumes', 'secrets', 'configs']
  return Object.fromEntries(names.map(name => [name, swarm.call('GET', `/${name}`).value]))
}

/** A recording of 64 MiB, of what was recorded as often as that takes. */
async function measureOpening(file: string, name: string) {
  const text = readFileSync(file)
  const large = `${file}.large`
  writeFileSync(large, '')
  for (let bytes = 0; bytes < 64 * MIB; bytes += text.length) appendFileSync(large, text)
  let lines = 0
  const start = performance.now()
  const longest = await longestHoldMs(async () => {
    const read = await readRecording(large, () => {
      lines += 1
    })
    if (!read.ok || lines === 0) throw new Error(read.ok ? 'nothing was read' : read.text)
  })
  return { name, mebibytes: statSync(large).size / MIB, ms: performance.now() - start, longestHoldMs: longest }
}

async function cpuMsOf(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** What this thread has computed, whoever else the machine is busy with. */
function threadMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** The longest that this thread computed without giving anybody else their turn, while something was done. */
async function longestHoldMs(work: () => Promise<void>): Promise<number> {
  let isDone = false
  const done = work().finally(() => {
    isDone = true
  })
  let longest = 0
  for (let last = threadMs(); !isDone;) {
    await setImmediate()
    const now = threadMs()
    longest = Math.max(longest, now - last)
    last = now
  }
  await done
  return longest
}

process.send?.(await measure(JSON.parse(process.argv[2] ?? '{}') as RecordedSize))
process.disconnect?.()
