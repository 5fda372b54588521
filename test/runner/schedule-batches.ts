import { basename } from 'node:path'
import { kindOf, needsEngines, testsComponent } from './kinds.ts'
import type { Batch } from './run-batch.ts'

/** Batches of which `processes` run at a time. */
export type Phase = { readonly batches: readonly Batch[]; readonly processes: number }

/**
 * Phases run one after the other. Programs wait much of their time, so more of them than processors run at once. Real
 * engines run beside no other tests, because managers that have to wait for a processor lose their leader.
 */
export function schedulePhases(files: readonly string[], processors: number): readonly Phase[] {
  const { fast = [], steady = [], lab = [], extra = [] } = Object.groupBy(files, kindOf)
  const phases = [
    { batches: batchByWork(fast, processors, 1), processes: processors * 2 },
    { batches: batchByWork(steady, processors, processors + 1), processes: processors * 2 + 1 },
    { batches: batchEngines(lab), processes: 1 },
    { batches: batchExtra(extra.filter(file => !needsEngines(file))), processes: processors * 2 },
    { batches: batchEngines(extra.filter(needsEngines)), processes: processors },
  ]
  return phases.filter(({ batches }) => batches.length > 0)
}

/**
 * Each process loads the source and optimises it again, which takes as long as the tests of dozens of files. So there
 * is one for each processor, and tests of components get their own for the other build of React.
 */
function batchInProcess(files: readonly string[], processors: number): readonly Batch[] {
  const deal = (some: readonly string[], most: number) => dealToPairs(some, Math.min(most, Math.ceil(some.length / 8)))
  const { components = [], others = [] } = Object.groupBy(files, file =>
    testsComponent(file) ? 'components' : 'others',
  )
  return [...deal(others, processors), ...deal(components, Math.ceil(processors / 2))]
}

/** The long runs count what their process has open. Among the extra files, these take longest and begin first. */
const ALONE = /^test\/end-to-end\/(program\/installation|long-runs\/)/
const WAITS_FOR_PROGRAMS = /^test\/(end-to-end\/(program|docker-and-ssh)|runner|helpers|engine\/run-program)[/.]/

/** Files that wait for programs get their own batches, so that no processor is idle meanwhile. */
function batchByWork(files: readonly string[], processors: number, programBatches: number): readonly Batch[] {
  const {
    alone = [],
    programs = [],
    inProcess = [],
  } = Object.groupBy(files, file =>
    ALONE.test(file) ? 'alone' : WAITS_FOR_PROGRAMS.test(file) ? 'programs' : 'inProcess',
  )
  return [
    ...dealOut(programs, Math.min(programBatches, programs.length)),
    ...batchInProcess(inProcess, processors),
    ...alone.map(file => [file]),
  ]
}

function batchExtra(files: readonly string[]): readonly Batch[] {
  const { alone = [], others = [] } = Object.groupBy(files, file => (ALONE.test(file) ? 'alone' : 'others'))
  return [...alone.toReversed().map(file => [file]), ...dealOut(others, Math.ceil(others.length / 4))]
}

/**
 * Two batches get the same files in opposite orders, and end together where they meet. With one queue for all, chance
 * would decide which files run before a file in its process. Here, there are only two such orders.
 */
function dealToPairs(files: readonly string[], count: number): readonly Batch[] {
  const shares = dealOut(files, count)
  return shares.map((_, index) => {
    const first = index - (index % 2)
    const ofPair = shares
      .slice(first, first + 2)
      .flat()
      .toSorted()
    return index === first ? ofPair : ofPair.toReversed()
  })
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
