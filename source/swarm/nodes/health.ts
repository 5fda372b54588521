import { formatMemory, formatPercent } from '../../basics/amounts.ts'
import { formatShortDuration } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'

/** Each part is `null` if the node does not report it. */
export type NodeHealth = {
  readonly disk: DiskSpace | null
  readonly images: UnusedImages | null
  readonly clock: ClockDifference | null
  /** Missing for the connected engine, which reports it with each reading. */
  readonly lacksMemoryCgroup?: true
  /** The names of running containers that are no tasks. Missing if the engine has not listed them, and in recordings. */
  readonly otherContainers?: readonly string[]
  /** The IDs of ended tasks whose containers run, as after `docker restart`. Recordings leave them out. */
  readonly leftoverTaskIds?: readonly string[]
  /** The machine's IP addresses, only for the connected manager. Recordings leave them out. */
  readonly addresses?: readonly string[]
}

/**
 * The file system of Docker's root folder, or of containerd's. As in `df`, space that is reserved for root counts in
 * neither number.
 */
export type DiskSpace = { readonly freeBytes: number; readonly totalBytes: number; readonly isContainerd?: true }

/** `isUpperBound`: the engine does not report shared layers, so `bytes` counts them once for each image. */
export type UnusedImages = { readonly count: number; readonly bytes: number; readonly isUpperBound: boolean }

/** The node's clock minus the connected manager's. The true value is within `errorMs` of `offsetMs`. */
export type ClockDifference = { readonly offsetMs: number; readonly errorMs: number }

const GIB = 2 ** 30

/** A tenth of a large disk still holds many images. */
export const isDiskLow = ({ freeBytes, totalBytes }: DiskSpace): boolean =>
  freeBytes < Math.min(0.1 * totalBytes, 10 * GIB)

/** Both folders are usually on one disk, which changes between the two measurements. So small differences don't count. */
export function chooseFullerDisk(docker: DiskSpace | null, containerd: DiskSpace | null): DiskSpace | null {
  if (containerd === null) return docker
  return docker === null || isFuller(containerd, docker) ? { ...containerd, isContainerd: true } : docker
}

const isFuller = (one: DiskSpace, other: DiskSpace): boolean =>
  isDiskLow(one) === isDiskLow(other) ? freeShareOf(one) < freeShareOf(other) - 0.005 : isDiskLow(one)

const freeShareOf = ({ freeBytes, totalBytes }: DiskSpace): number => freeBytes / Math.max(1, totalBytes)

export const isWorthPruning = ({ bytes, isUpperBound }: UnusedImages): boolean => bytes >= (isUpperBound ? 10 : 5) * GIB

/** True only if the difference is certain, however slow the connection is. */
export const isClockOff = ({ offsetMs, errorMs }: ClockDifference): boolean => Math.abs(offsetMs) - errorMs >= 2_000

/** `3.2 GiB free of 40 GiB (8%)` */
export function formatDiskSpace(disk: DiskSpace): string {
  const amounts = `${formatMemory(disk.freeBytes)} free of ${formatMemory(disk.totalBytes)}`
  return `${amounts} (${formatPercent(freeShareOf(disk))})${disk.isContainerd ? ' for containerd' : ''}`
}

/** `5 unused images, 6.5 GiB` */
export const formatUnusedImages = ({ count, bytes, isUpperBound }: UnusedImages): string =>
  count === 0
    ? 'no unused images'
    : `${formatCount(count, 'unused image')}, ${isUpperBound ? 'up to ' : ''}${formatMemory(bytes)}`

/** `42 s ahead` */
export const formatClockOffset = ({ offsetMs }: ClockDifference): string =>
  `${formatSeconds(Math.abs(offsetMs))} ${offsetMs > 0 ? 'ahead' : 'behind'}`

/** `42 s ahead of the connected manager`, or `within 0.3 s of …` if the measurement shows no difference. */
export function formatClockComparison(clock: ClockDifference): string {
  const { offsetMs, errorMs } = clock
  const distanceMs = Math.abs(offsetMs)
  if (distanceMs - errorMs < 100)
    return `within ${formatSeconds(Math.max(100, distanceMs + errorMs))} of the connected manager`
  return `${formatClockOffset(clock)}${offsetMs > 0 ? ' of' : ''} the connected manager`
}

const formatSeconds = (ms: number): string =>
  ms < 9_950 ? `${(ms / SECOND_MS).toFixed(1)} s` : formatShortDuration(Math.round(ms / SECOND_MS) * SECOND_MS)
