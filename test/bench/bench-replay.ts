import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { BusySwarm } from './busy-recording.ts'
import { median, quantile, type Report } from './figures.ts'

export type ReplayFigures = {
  readonly megabytes: number
  /** How long the recorded time is. */
  readonly hours: number
  readonly openMs: number
  /** The longest that nothing else had its turn meanwhile. */
  readonly longestPauseMs: number
  /** To what was known at some moment, and until that is joined to a cluster as a screen needs it. */
  readonly jumpsMs: readonly number[]
  readonly drawnMs: readonly number[]
  readonly memoryMb: number
}

const SWARMS: readonly BusySwarm[] = [
  { nodes: 5, services: 20, replicas: 5, failures: 2 },
  { nodes: 1000, services: 500, replicas: 20, failures: 20 },
]

/** Opens a recording as large as they become and jumps about in it, of a small and of a large swarm, each in a process of its own. */
export async function benchReplay(report: Report): Promise<void> {
  for (const swarm of SWARMS) {
    const script = fileURLToPath(new URL('measure-replay.ts', import.meta.url))
    const child = fork(script)
    child.send(swarm)
    const [figures] = (await once(child, 'message')) as [ReplayFigures]
    const { megabytes, hours, openMs, longestPauseMs, jumpsMs, drawnMs, memoryMb } = figures
    const { nodes, services, replicas } = swarm
    const world = { nodes, services, tasks: services * replicas }
    const size = `${megabytes.toFixed(0)} MiB, ${hours.toFixed(1)} hours`
    report({ what: 'replay, open', world, value: openMs / 1000, unit: 's', remark: size })
    report({ what: 'replay, open, longest pause', world, value: longestPauseMs, unit: 'ms' })
    const bar = nodes === 5 ? { bar: { atMost: 100 } } : {}
    report({ what: 'replay, jump, at most', world, value: quantile(jumpsMs, 1), unit: 'ms', ...bar })
    report({ what: 'replay, jump and join, in the middle', world, value: median(drawnMs), unit: 'ms' })
    report({ what: 'replay, jump and join, at most', world, value: quantile(drawnMs, 1), unit: 'ms' })
    report({ what: 'replay, memory', world, value: memoryMb, unit: 'MB' })
  }
}
