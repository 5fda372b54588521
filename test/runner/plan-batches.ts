import { basename } from 'node:path'
import type { Batch } from './run-files.ts'

/** Loading the source takes as long as the tests of about eight files. */
export function planFast(files: readonly string[], processors: number): readonly Batch[] {
  return dealOut(files, Math.min(processors * 3, Math.ceil(files.length / 8)))
}

/** These take longest, mostly waiting, and begin first. Those in `test/long` also count what their process has open. */
const ALONE = /^test\/(walkthroughs\/tutorial|terminal\/(maintenance|installation)|long\/)/

export function planPrograms(files: readonly string[]): readonly Batch[] {
  const { alone = [], others = [] } = Object.groupBy(files, file => (ALONE.test(file) ? 'alone' : 'others'))
  return [...alone.toReversed().map(file => [file]), ...dealOut(others, Math.ceil(others.length / 4))]
}

/** Neighbours come into different batches, because the files of a folder often take long together. */
function dealOut(files: readonly string[], count: number): readonly Batch[] {
  return Array.from({ length: count }, (_, batch) => files.filter((_, index) => index % count === batch))
}

/** The files of a row share the engines of a process. A row takes about as long as the others; the last one has all other files. */
const ENGINE_ROWS = [
  ['twins', 'operating', 'journeys', 'nodes'],
  ['operations-by-keys', 'elections'],
  ['dashboard', 'lab', 'plan'],
]

export function planEngines(files: readonly string[]): readonly Batch[] {
  const rowOf = (file: string): number => ENGINE_ROWS.findIndex(names => names.includes(basename(file, '.test.ts')))
  return [...Map.groupBy(files, rowOf).values()]
}
