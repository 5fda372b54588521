import { sum } from '../../basics/amounts.ts'
import { type Clock, sleep, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Resources } from '../../swarm/snapshot/node.ts'
import { type NodeLink, readInfo } from './node-link.ts'
import { readDriverBytes, readDriverStatus } from './read-disk.ts'

/** The CPU and memory that all processes of a node's machine use. Resolves with `null` if they cannot be read. */
export type MachineReader = (link: NodeLink, capacity: Resources, signal: AbortSignal) => Promise<Resources | null>

/** The CPU time of all cores since the boot, and the memory. */
type Counters = {
  readonly busyTicks: number
  readonly totalTicks: number
  readonly usedBytes: number
  readonly totalBytes: number
}

/** An older sample would give the average of a long time. A failed one is not repeated within this time. */
const MAX_AGE_MS = 2 * MINUTE_MS
/** The kernel counts in steps of 10 ms, so a shorter time would be too coarse. */
const FIRST_INTERVAL_MS = 500

/** The CPU use is the average since the previous call for the same link. The first call takes two samples. */
export function createMachineReader(clock: Clock): MachineReader {
  const samples = new WeakMap<NodeLink, { readonly at: number; readonly counters: Counters | null }>()

  async function takeSample(link: NodeLink, signal: AbortSignal): Promise<Counters | null> {
    const read = (limit: AbortSignal): Promise<string> => link.readProc(AbortSignal.any([signal, limit]))
    const counters = await withTimeout(clock, LIMITS.callsMs.procRead, read).then(parseCounters, () => null)
    samples.set(link, { at: clock.monotonicNow(), counters })
    return counters
  }

  return async (link, capacity, signal) => {
    const known = samples.get(link)
    const isRecent = known !== undefined && clock.monotonicNow() - known.at < MAX_AGE_MS
    const before = isRecent ? known.counters : await takeSample(link, signal)
    if (before === null || isOtherMachine(before, capacity)) return null
    const remainingMs = FIRST_INTERVAL_MS - (isRecent ? clock.monotonicNow() - known.at : 0)
    if (remainingMs > 0) await sleep(clock, remainingMs, signal)
    const after = await takeSample(link, signal)
    // A reboot resets the counters.
    if (after === null || after.totalTicks <= before.totalTicks) return null
    const share = (after.busyTicks - before.busyTicks) / (after.totalTicks - before.totalTicks)
    return { nanoCpus: Math.round(Math.min(1, Math.max(0, share)) * capacity.nanoCpus), memoryBytes: after.usedBytes }
  }
}

/** The socket of a login may lead to an engine in a virtual machine, which has another amount of memory. */
const isOtherMachine = ({ totalBytes }: Counters, { memoryBytes }: Resources): boolean =>
  Math.abs(totalBytes - memoryBytes) > 0.1 * memoryBytes

/**
 * Parses the lines of `/proc/stat` and `/proc/meminfo`. A core that waits for a disk is idle. The two columns for
 * guests are left out, because the first two include them.
 * Source: proc_stat(5), proc_meminfo(5)
 */
function parseCounters(text: string): Counters | null {
  const [, columns] = /^cpu +((?:\d{1,15} ){7}\d{1,15})/m.exec(text) ?? []
  const [, totalKib] = /^MemTotal: +(\d{1,12}) kB/m.exec(text) ?? []
  const [, availableKib] = /^MemAvailable: +(\d{1,12}) kB/m.exec(text) ?? []
  if (columns === undefined || totalKib === undefined || availableKib === undefined) return null
  const ticks = columns.split(' ').map(Number)
  const [, , , idle = 0, iowait = 0] = ticks
  return {
    busyTicks: sum(ticks) - idle - iowait,
    totalTicks: sum(ticks),
    usedBytes: Math.max(0, Number(totalKib) - Number(availableKib)) * 1024,
    totalBytes: Number(totalKib) * 1024,
  }
}

/** A simulated machine has no `/proc`. It reports its use beside its disk. */
export const readSimulatedMachine: MachineReader = async ({ client }, _capacity, signal) => {
  const info = await readInfo(client, signal)
  if (!info.ok) return null
  const cores = Number.parseFloat(readDriverStatus(info.value, 'Machine CPUs Used'))
  const memoryBytes = readDriverBytes(info.value, 'Machine Memory Used')
  return cores >= 0 && memoryBytes !== null ? { nanoCpus: Math.round(cores * 1e9), memoryBytes } : null
}
