import { createWriteStream } from 'node:fs'
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { pipeline } from 'node:stream/promises'
import { setImmediate } from 'node:timers/promises'
import { loadTimeline } from '../../source/dashboard/features/history/replay/load-timeline.ts'
import type { Timeline } from '../../source/dashboard/features/history/replay/timeline.ts'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import type { ReplayFigures } from './bench-replay.ts'
import { type BusySwarm, busyRecording } from './busy-recording.ts'

const SIZE = 64 * 2 ** 20
const JUMPS = 200

async function measure(swarm: BusySwarm): Promise<ReplayFigures> {
  const folder = await mkdtemp(join(tmpdir(), 'swarmtop-bench-'))
  const file = join(folder, 'recording')
  await pipeline(linesOf(swarm), createWriteStream(file))
  const { size } = await stat(file)
  const delay = monitorEventLoopDelay({ resolution: 1 })
  delay.enable()
  const startedAt = performance.now()
  const loaded = await loadTimeline(file)
  const openMs = performance.now() - startedAt
  delay.disable()
  await rm(folder, { recursive: true })
  if (!loaded.ok) throw new Error(loaded.text)
  const { timeline } = loaded
  const jumpsMs = await timeJumps(timeline, at => timeline.momentAt(at))
  const drawnMs = await timeJumps(timeline, at => {
    const { reading } = timeline.momentAt(at)
    if (reading !== null) buildCluster(readSnapshot(reading.api))
  })
  const { from, to } = timeline.outline()
  return {
    megabytes: size / 2 ** 20,
    hours: (to - from) / 3_600_000,
    openMs,
    longestPauseMs: delay.max / 1e6,
    jumpsMs,
    drawnMs,
    memoryMb: Math.round(process.memoryUsage().rss / 1e6),
  }
}

function* linesOf(swarm: BusySwarm): Generator<string> {
  let size = 0
  for (const line of busyRecording(swarm)) {
    const text = `${JSON.stringify(line)}\n`
    size += text.length
    if (size > SIZE) return
    yield text
  }
}

function* places(moments: Timeline): Generator<number> {
  const { from, to } = moments.outline()
  let state = 7
  for (let count = 0; count < JUMPS; count += 1) {
    state = (state * 1103515245 + 12345) % 2 ** 31
    yield from + ((to - from) * state) / 2 ** 31
  }
}

/** Each jump has its own turn of the event loop, as a key has. Weak references hold their objects until a turn ends. */
async function timeJumps(timeline: Timeline, jump: (at: number) => unknown): Promise<readonly number[]> {
  const times: number[] = []
  for (const at of places(timeline)) {
    await setImmediate()
    const startedAt = performance.now()
    jump(at)
    times.push(performance.now() - startedAt)
  }
  return times
}

process.on('message', (swarm: BusySwarm) => {
  void measure(swarm).then(figures => {
    process.send?.(figures)
    process.disconnect()
  })
})
