import { basename } from 'node:path'
import { kindOf, needsEngines, needsProgram, testsComponent } from './kinds.ts'
import type { Batch } from './run-batch.ts'

/** Batches of which `processes` run at a time. */
export type Phase = { readonly batches: readonly Batch[]; readonly processes: number }

/**
 * Phases run one after the other. Programs wait much of their time, so more of them than processors run at once. Real
 * engines run beside no other tests, because managers that have to wait for a processor lose their leader.
 */
export function schedulePhases(files: readonly string[], processors: number): readonly Phase[] {
  const { fast = [], steady = [], lab = [], extra = [] } = Object.groupBy(files, kindOf)
  const { programs = [], inProcess = [] } = Object.groupBy(steady, file =>
    needsProgram(file) || ALONE.test(file) ? 'programs' : 'inProcess',
  )
  const phases = [
    { batches: batchInProcess(fast, processors), processes: processors + 1 },
    { batches: [...batchPrograms(programs), ...batchInProcess(inProcess, processors)], processes: processors * 2 },
    { batches: batchEngines(lab), processes: 1 },
    { batches: batchPrograms(extra.filter(file => !needsEngines(file))), processes: processors * 2 },
    { batches: batchEngines(extra.filter(needsEngines)), processes: processors },
  ]
  return phases.filter(({ batches }) => batches.length > 0)
}

/** Loading the source takes as long as the tests of about eight files. */
function batchInProcess(files: readonly string[], processors: number): readonly Batch[] {
  const deal = (some: readonly string[], most: number) => dealOut(some, Math.min(most, Math.ceil(some.length / 8)))
  const { components = [], others = [] } = Object.groupBy(files, file =>
    testsComponent(file) ? 'components' : 'others',
  )
  return [...deal(others, processors * 2), ...deal(components, processors)]
}

/** These take longest, and begin first. The long runs also count what their process has open. */
const ALONE = /^test\/(stored\/tapes|end-to-end\/(program\/(maintenance|installation)|long-runs\/))/

function batchPrograms(files: readonly string[]): readonly Batch[] {
  const { alone = [], others = [] } = Object.groupBy(files, file => (ALONE.test(file) ? 'alone' : 'others'))
  return [...alone.toReversed().map(file => [file]), ...dealOut(others, Math.ceil(others.length / 4))]
}

/** Neighbours come into different batches, because the files of a folder often take long together. */
function dealOut(files: readonly string[], count: number): readonly Batch[] {
  return Array.from({ length: count }, (_, batch) => files.filter((_, index) => index % count === batch))
}

/** The files of a row share the engines of a process. A row takes about as long as the others; the last one has all other files. */
const ENGINE_ROWS = [
  ['simulator', 'interrupted-operations', 'journeys', 'nodes'],
  ['operations-by-keys', 'elections'],
  ['dashboard', 'start-lab', 'plan'],
]

function batchEngines(files: readonly string[]): readonly Batch[] {
  const rowOf = (file: string): number => ENGINE_ROWS.findIndex(names => names.includes(basename(file, '.test.ts')))
  return [...Map.groupBy(files, rowOf).values()]
}
