import { kindOf, LIMITS, type Limits, needsEngines, testsComponent } from './kinds.ts'

/** Test files that share a process, because loading and optimising the source takes longer than most files. */
export type Batch = readonly string[]

/** One run of `node --test`, with `processes` batches at a time. */
export type Phase = Limits & { readonly batches: readonly Batch[]; readonly processes: number }

/**
 * Phases run one after the other. Programs wait much of their time, so there are more processes than processors. Real
 * engines run beside no other tests, because managers that have to wait for a processor lose their leader.
 */
export function schedulePhases(files: readonly string[], processors: number): readonly Phase[] {
  const { fast = [], steady = [], lab = [], extra = [] } = Object.groupBy(files, kindOf)
  const alone = extra.filter(file => !needsEngines(file)).map(file => [file])
  const phases = [
    { ...LIMITS.fast, batches: batchByWork(fast, processors), processes: processors * 3 },
    { ...LIMITS.steady, batches: batchByWork(steady, processors), processes: processors * 3 },
    { ...LIMITS.lab, batches: dealToPairs(lab, 1), processes: 1 },
    { ...LIMITS.extra, batches: alone, processes: processors * 2 },
    { ...LIMITS.extra, batches: dealToPairs(extra.filter(needsEngines), 1), processes: Math.min(processors, 2) },
  ]
  return phases.filter(({ batches }) => batches.length > 0)
}

/** The long runs count what their process has open. */
const RUNS_ALONE = /^test\/end-to-end\/long-runs\//
const WAITS_FOR_PROGRAMS = /^test\/(end-to-end\/(program|docker-and-ssh)|runner|helpers|engine\/run-program)[/.]/

/** Components need the other build of React. Files that wait for programs would leave a processor idle. */
function batchByWork(files: readonly string[], processors: number): readonly Batch[] {
  const { alone = [], ...groups } = Object.groupBy(files, file => {
    if (RUNS_ALONE.test(file)) return 'alone'
    if (testsComponent(file)) return 'components'
    return WAITS_FOR_PROGRAMS.test(file) ? 'programs' : 'others'
  })
  const shared = Object.values(groups).flatMap(group => dealToPairs(group, Math.ceil(processors / 2)))
  return [...shared, ...alone.map(file => [file])]
}

/**
 * Two batches get the same files in opposite orders, and end together where they meet. With one queue for all, chance
 * would decide which files run before a file in its process. Here, there are only two such orders.
 */
function dealToPairs(files: readonly string[], pairCount: number): readonly Batch[] {
  const shares = Map.groupBy(files, (_, index) => index % pairCount)
  return [...shares.values()].flatMap(share => [share, share.toReversed()])
}
