import { formatPercent, parseByteSize, sum } from '../../basics/amounts.ts'
import { memoize } from '../../basics/memoize.ts'
import type { Resources } from '../snapshot/node.ts'
import { asList, asNumber, asObject } from '../snapshot/read-field.ts'

/** CPU and memory in use. `null`: not reported, which differs from zero. */
export type Usage = { readonly [Name in keyof Resources]: number | null }

export const NOT_REPORTED: Usage = { nanoCpus: null, memoryBytes: null }

/** One measurement of a node. */
export type NodeUsage = {
  readonly capacity: Resources
  /** The use of all processes of the machine. Omitted if it could not be read. */
  readonly machine?: Resources
  /** The running tasks, by ID. */
  readonly tasks: Readonly<Record<string, Usage>>
}

/** The use of the machine, or else that of its tasks, which is a lower bound. */
export const findUsed = (usage: NodeUsage): Usage => usage.machine ?? sumUsage(usage)

export const isLowerBound = (usage: NodeUsage): boolean => usage.machine === undefined

/** The use of all tasks together. It is not reported if no task reports it. */
export const sumUsage = memoize(({ tasks }: NodeUsage): Usage => {
  const all = Object.values(tasks)
  const sumOf = (name: keyof Usage) => {
    const reported = all.flatMap(usage => usage[name] ?? [])
    return reported.length === 0 && all.length > 0 ? null : sum(reported)
  }
  return { nanoCpus: sumOf('nanoCpus'), memoryBytes: sumOf('memoryBytes') }
})

/** A part of a node's capacity: 1 is all of it. */
export type UsedShare = { readonly share: number; readonly isLowerBound: boolean }

/** `null` if the use or the capacity is not reported. */
export function measureUsedShare(usage: NodeUsage, name: keyof Usage): UsedShare | null {
  const [used, capacity] = [findUsed(usage)[name], usage.capacity[name]]
  return used === null || capacity === 0 ? null : { share: used / capacity, isLowerBound: isLowerBound(usage) }
}

/** `12%`, or `≥ 12%`. A full machine needs no mark. */
export function formatUsedShare({ share, isLowerBound }: UsedShare): string {
  const percent = Math.round(share * 100)
  return isLowerBound && percent < 100 ? `≥ ${percent}%` : formatPercent(share)
}

/** The answer to `GET /containers/{id}/stats`. */
export type ApiStats = {
  readonly cpu_stats?: ApiCpuStats
  readonly precpu_stats?: ApiCpuStats
  readonly memory_stats?: {
    readonly usage?: number
    readonly stats?: { readonly total_inactive_file?: number; readonly inactive_file?: number }
  }
}

export type ApiCpuStats = {
  readonly cpu_usage?: { readonly total_usage?: number; readonly percpu_usage?: readonly number[] }
  readonly system_cpu_usage?: number
  readonly online_cpus?: number
}

/**
 * `earlier`: the CPU times of an earlier answer, for an answer that has only one measurement.
 * Source: docker/cli cli/command/container/stats_helpers.go (calculateCPUPercentUnix, calculateMemUsageUnixNoCache)
 * Leaves out: Windows.
 */
export function calculateUsage(stats: ApiStats, earlier: ApiCpuStats | undefined): Usage {
  const before = readSystemTime(stats.precpu_stats) > 0 ? stats.precpu_stats : earlier
  return { nanoCpus: calculateCpu(stats.cpu_stats, before), memoryBytes: calculateMemory(stats) }
}

function calculateCpu(now: ApiCpuStats | undefined, before: ApiCpuStats | undefined): number | null {
  const systemNs = readSystemTime(now) - readSystemTime(before)
  const containerNs = readContainerTime(now) - readContainerTime(before)
  // An engine without control groups reports no time at all.
  if (readSystemTime(before) === 0 || readContainerTime(now) === 0 || systemNs <= 0 || containerNs < 0) return null
  const { online_cpus: online, cpu_usage: usage } = asObject(now)
  const cpus = asNumber(online) || asList(asObject(usage).percpu_usage).length
  return cpus > 0 ? Math.round((containerNs / systemNs) * cpus * 1e9) : null
}

export const readSystemTime = (cpu: ApiCpuStats | undefined): number => asNumber(asObject(cpu).system_cpu_usage)
const readContainerTime = (cpu: ApiCpuStats | undefined): number =>
  asNumber(asObject(asObject(cpu).cpu_usage).total_usage)

/** The kernel can drop inactive pages of files at any time, so they do not count. */
function calculateMemory({ memory_stats: memory }: ApiStats): number | null {
  const { usage, stats } = asObject(memory)
  const { total_inactive_file: version1, inactive_file: version2 } = asObject(stats)
  const bytes = asNumber(usage)
  if (bytes <= 0) return null
  const inactive = [version1, version2].find(value => typeof value === 'number' && value >= 0 && value < bytes)
  return Math.round(bytes - (inactive ?? 0))
}

/**
 * Parses lines such as `TASK_ID 12.50% 212.3MiB`, with the numbers as `docker stats` prints them. It prints `--` or
 * `0B` for a container that it cannot measure.
 */
export function parseUsageLines(text: string): ReadonlyMap<string, Usage> {
  const lines = text.matchAll(/^(\w+) (?:(\d{1,7}\.\d+)%|--) (\S+)$/gm)
  return new Map(
    Array.from(lines, ([, taskId = '', percent, memory = '']) => {
      const memoryBytes = parseByteSize(memory) || null
      const isCpuReported = percent !== undefined && (memoryBytes !== null || Number(percent) > 0)
      return [taskId, { nanoCpus: isCpuReported ? Math.round(Number(percent) * 1e7) : null, memoryBytes }]
    }),
  )
}
