import { MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import { measureRequestCpuNs } from '../load.ts'
import type { RouteResult } from '../state/call.ts'
import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import { deriveShortHexId } from '../state/random.ts'
import { formatTime, ZERO_TIME } from '../state/time.ts'
import { findContainer } from './containers.ts'
import { type Call, readLooseBoolean } from './request.ts'
import { errorResult, jsonResult, toResult } from './result.ts'

/**
 * Returns one measurement at once. Without `one-shot`, it includes the CPU time of a second earlier.
 * Source: moby/moby daemon/stats.go (ContainerStats), api/types/container/stats.go
 * Leaves out: the stream of samples that `docker stats` asks for by default, network and disk traffic.
 */
export function readContainerStats(call: Call): RouteResult {
  if (!call.query.has('stream') || readLooseBoolean(call, 'stream')) {
    return errorResult(501, 'docker stats is simulated only with --no-stream')
  }
  return toResult(findContainer(call.machine, call.id), container => jsonResult(renderStats(call, container)))
}

function renderStats(call: Call, container: Container): object {
  const { world, machine } = call
  const { id, name, state } = container
  const empty = { id, name: `/${name}`, num_procs: 0, blkio_stats: {}, storage_stats: {} }
  const first = { preread: ZERO_TIME, precpu_stats: NO_CPU_STATS }
  if (state !== 'running')
    return { ...empty, ...first, read: ZERO_TIME, pids_stats: {}, cpu_stats: NO_CPU_STATS, memory_stats: {} }
  const load = findLoad(machine, container)
  const renderCpu = (at: number) => ({
    cpu_usage: { ...NO_CPU_STATS.cpu_usage, total_usage: measureContainerCpuNs(call, container, load, at) },
    system_cpu_usage: Math.round(((at - (container.startedAt ?? at) + UPTIME_MS) * machine.nanoCpus) / SECOND_MS),
    online_cpus: machine.nanoCpus / 1e9,
    throttling_data: {},
  })
  const before = world.now - SECOND_MS
  return {
    ...empty,
    ...(readLooseBoolean(call, 'one-shot')
      ? first
      : { preread: formatTime(world, before), precpu_stats: renderCpu(before) }),
    read: formatTime(world, world.now),
    pids_stats: { current: 1 },
    cpu_stats: renderCpu(world.now),
    memory_stats: {
      usage: measureMemoryBytes(load, world.now) + CACHE_BYTES,
      limit: load.limitBytes,
      stats: { inactive_file: CACHE_BYTES },
    },
    networks: { eth0: { rx_bytes: 0, tx_bytes: 0 } },
  }
}

function measureContainerCpuNs({ world, machine }: Call, container: Container, load: Load, at: number): number {
  const task = machine.tasks[container.taskId]
  const requestNs = task === undefined ? 0 : measureRequestCpuNs(world, task, at)
  return START_CPU_NS + measureCpuNs(load, at - (container.startedAt ?? at)) + requestNs
}

/** The use of all containers in the last second, and of the engine and the system beside them. */
export function measureMachine(call: Call): { readonly nanoCpus: number; readonly memoryBytes: number } {
  const { world, machine } = call
  let [nanoCpus, memoryBytes] = [SYSTEM_NANO_CPUS, SYSTEM_BYTES]
  for (const container of Object.values(machine.containers).filter(({ state }) => state === 'running')) {
    const load = findLoad(machine, container)
    const measureAt = (at: number): number => measureContainerCpuNs(call, container, load, at)
    nanoCpus += measureAt(world.now) - measureAt(world.now - SECOND_MS)
    memoryBytes += measureMemoryBytes(load, world.now)
  }
  return { nanoCpus: Math.min(nanoCpus, machine.nanoCpus), memoryBytes: Math.min(memoryBytes, machine.memoryBytes) }
}

const SYSTEM_NANO_CPUS = 0.04e9
const SYSTEM_BYTES = 160 * 2 ** 20

const NO_CPU_STATS = {
  cpu_usage: { total_usage: 0, usage_in_kernelmode: 0, usage_in_usermode: 0 },
  throttling_data: {},
}
/** The uptime of a machine at the start of a container. */
const UPTIME_MS = MINUTE_MS
/** Every process needs some time to start. A total of 0 would mean an engine without control groups. */
const START_CPU_NS = 1e7
const CACHE_BYTES = 512 * 1024

/** The use of a container swings between its peak and a lower value. `phase`: from 0 to 2π. */
type Load = {
  readonly peakNanoCpus: number
  readonly peakBytes: number
  readonly limitBytes: number
  readonly phase: number
}

/** Without settings, the name of the image decides, so that no random number is drawn. */
function findLoad({ tasks, memoryBytes, nanoCpus }: Machine, { id, taskId, image, plain }: Container): Load {
  const { assigned, behaviour } = plain ?? tasks[taskId] ?? {}
  const { MemoryBytes, NanoCPUs } = assigned?.spec.Resources?.Limits ?? {}
  const limitBytes = Number(MemoryBytes || memoryBytes)
  const share = deriveShare(image)
  return {
    peakNanoCpus: Math.min(behaviour?.nanoCpus ?? (0.01 + 0.07 * share) * 1e9, Number(NanoCPUs || nanoCpus)),
    peakBytes: behaviour?.memoryBytes || Math.min((12 + 84 * share) * 2 ** 20, 0.6 * limitBytes),
    limitBytes,
    phase: 2 * Math.PI * deriveShare(id),
  }
}

const deriveShare = (text: string): number => Number.parseInt(deriveShortHexId(text), 16) / 16 ** 12

const RADIANS_PER_MS = (2 * Math.PI) / 170_000

/** The integral of a rate that swings between half of its peak and its peak. */
function measureCpuNs({ peakNanoCpus, phase }: Load, ranMs: number): number {
  const ms = Math.max(0, ranMs)
  const swingMs = (Math.cos(phase) - Math.cos(phase + ms * RADIANS_PER_MS)) / RADIANS_PER_MS
  return Math.round(((0.75 * ms + 0.25 * swingMs) * peakNanoCpus) / SECOND_MS)
}

const measureMemoryBytes = ({ peakBytes, phase }: Load, at: number): number =>
  Math.round(peakBytes * (0.98 + 0.02 * Math.sin(phase + at * RADIANS_PER_MS)))
