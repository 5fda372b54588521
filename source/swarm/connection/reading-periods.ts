/** `changes`: reads only what may have changed since the last reading. `intervalMs`: the usual time between readings. */
export type ReadingScope = { readonly kind: 'full' } | { readonly kind: 'changes'; readonly intervalMs: number }

/**
 * How often each answer is read as a whole although nothing points to a change. `intervals`: the shortest period, in
 * the user's intervals. `perInterval`: a longer list is read less often, so that it costs this many objects on average.
 */
const PERIODS = {
  nodes: { intervals: 2, perInterval: 5 },
  info: { intervals: 10, perInterval: 1 },
  services: { intervals: 10, perInterval: 10 },
  tasks: { intervals: 30, perInterval: 100 },
} as const

const MAX_INTERVALS = 300

export function findPeriodMs(name: keyof typeof PERIODS, objectCount: number, intervalMs: number): number {
  const { intervals, perInterval } = PERIODS[name]
  return Math.min(MAX_INTERVALS, Math.max(intervals, objectCount / perInterval)) * intervalMs
}
