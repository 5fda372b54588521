import v8 from 'node:v8'
import vm from 'node:vm'
import { lazy } from '../basics/memoize.ts'

/** The start leaves much garbage. The sooner it is collected, the less memory the process keeps. */
const FIRST_CHECK_MS = 2_000
const CHECK_EVERY_MS = 20_000
/** The heap for a swarm of a thousand tasks. Collecting it takes 10 ms. Ten times that would delay the screen. */
const SMALL_BYTES = 40 * 2 ** 20
/** A small swarm with a full history. */
const AGED_BYTES = 100 * 2 ** 20
/** By default, V8 lets the heap grow to several times the memory in use. A low value delays keys in large swarms. */
const HEAP_GROWING_PERCENT = { small: 25, aged: 10, large: 100 } as const

/**
 * Keeps the process small. The program runs for days and makes little garbage per second, and V8 would keep far more
 * garbage than data. A forced collection costs as much as half a minute at rest, so there is one only after the start,
 * and when the heap is nearly full.
 *
 * `onShort` is called when the data that remains after a collection nearly fills the heap. Returns a function that
 * stops this.
 */
export function watchMemory(onShort?: () => void): () => void {
  limitHeapGrowth()
  optimizeOnlyHotCode()
  const hasBecomeShort = createShortageDetector()
  let heap: HeapSize = 'large'
  let timer = setTimeout(check, FIRST_CHECK_MS, true)
  function check(isFirst: boolean): void {
    timer = setTimeout(check, CHECK_EVERY_MS, false)
    const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics()
    heap = rateHeap(used, heap)
    limitHeapGrowth(heap)
    const isDue = (isFirst && heap === 'small') || used >= shortageThreshold(limit)
    if (hasBecomeShort(isDue ? measureHeapUse() : used, limit)) onShort?.()
  }
  return () => clearTimeout(timer)
}

type HeapSize = keyof typeof HEAP_GROWING_PERCENT

/** A heap that began small has grown by its history, and makes as little garbage as before. */
export function rateHeap(usedBytes: number, before: HeapSize): HeapSize {
  if (usedBytes <= SMALL_BYTES) return 'small'
  return before !== 'large' && usedBytes <= AGED_BYTES ? 'aged' : 'large'
}

/** The objects of a frame or a reading are garbage by the next one, but V8 would let them fill a hundred megabytes. */
export function limitHeapGrowth(heap: HeapSize = 'large'): void {
  v8.setFlagsFromString('--semi-space-growth-factor=1')
  v8.setFlagsFromString(`--heap-growing-percent=${HEAP_GROWING_PERCENT[heap]}`)
}

/**
 * A frame runs much code a few times. Optimizing that code costs more time than it saves, and the compiler's threads
 * keep their memory. Loops over large swarms and logs soon reach these counts.
 */
function optimizeOnlyHotCode(): void {
  v8.setFlagsFromString('--invocation-count-for-maglev=4000')
  v8.setFlagsFromString('--invocation-count-for-turbofan=100000')
}

/**
 * Whether most of the heap is in use by data that is loaded step by step. Collects garbage first, but only when the
 * heap is nearly full: with much data in it, this takes seconds.
 */
export function isHeapFull(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics()
  return used >= shortageThreshold(limit) && measureHeapUse() >= shortageThreshold(limit) * FULL_SHARE
}

/** Lower than what starts a collection. Otherwise each step would need one. */
const FULL_SHARE = 0.8

/** Collects garbage and returns the bytes that data still uses. */
export function measureHeapUse(): number {
  findCollector()()
  return v8.getHeapStatistics().used_heap_size
}

/** The bytes that data can use before memory is short. */
export const maxHeapBytes = (): number => shortageThreshold(v8.getHeapStatistics().heap_size_limit)

const findCollector = lazy((): (() => void) => {
  v8.setFlagsFromString('--expose-gc')
  const collect: unknown = vm.runInNewContext('gc')
  return () => {
    if (typeof collect === 'function') collect({ type: 'major', flavor: 'last-resort' })
  }
})

/**
 * V8's heap limit includes the young generation, which long-lived data can't use. V8 does not report how much that is.
 * This is the maximum.
 */
const MAX_YOUNG_GENERATION = 192 * 2 ** 20

const SHORT_SHARE = 0.75

/**
 * Dropping history does not help if other data fills the heap. Memory is reported as short again only after this
 * growth.
 */
const GROWTH_SHARE = 0.02

/**
 * The returned function says after each collection whether memory has become short, or shorter than last reported. In
 * bytes.
 */
export function createShortageDetector(): (used: number, limit: number) => boolean {
  let reportedUse: number | null = null
  return (used, limit) => {
    if (used < shortageThreshold(limit)) reportedUse = null
    else if (reportedUse === null || used > reportedUse + maxOldGeneration(limit) * GROWTH_SHARE) {
      reportedUse = used
      return true
    }
    return false
  }
}

/** Memory is short from this use on. */
const shortageThreshold = (limit: number): number => maxOldGeneration(limit) * SHORT_SHARE

const maxOldGeneration = (limit: number): number => Math.max(limit - MAX_YOUNG_GENERATION, limit / 2)
