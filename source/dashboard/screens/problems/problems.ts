import { createReuser, memoize, memoizeLast } from '../../../basics/memoize.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { type BrokenObject, findBrokenObjects } from '../../../swarm/doctor/broken-objects.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Look } from '../../../text/theme/theme.ts'
import { SEVERITY_LOOKS } from '../../../text/theme/theme.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'

/** The broken services and nodes of the last reading by their IDs, the worst first. */
export type Problems = ReadonlyMap<string, BrokenObject>

/** Cached for each state, because a frame asks for every cell of a table. */
export const problemsOf = memoize((state: State): Problems => {
  const { reading } = state.swarm
  return reading === null || lacksTasks(state) ? NONE : findCached(reading.cluster, diagnosisOf(state))
})

const NONE: Problems = new Map()

/** All healthy swarms share one result, so that lists and filters stay cached. */
const findCached = memoizeLast((cluster: Cluster, findings: readonly Finding[]): Problems => {
  const problems = findBrokenObjects(cluster, findings)
  return problems.size === 0 ? NONE : indexById(reuserOf(cluster)([...problems.values()]))
})

const reuserOf = memoizeUntilChanged(createReuser<readonly BrokenObject[]>)
const indexById = memoize((problems: readonly BrokenObject[]): Problems => new Map(problems.map(one => [one.id, one])))

export const problemLook = ({ severity }: Pick<BrokenObject, 'severity'>): Look => SEVERITY_LOOKS[severity]

/** The overview shows this many nodes and services without scrolling. They keep their places when a problem begins. */
export const MAX_FIXED_ROWS = 6

/** The broken rows in the order of the problems, then all others. */
export function putProblemsFirst<T>(rows: readonly T[], idOf: (row: T) => string, state: State): readonly T[] {
  return sortCached(rows, idOf as (row: unknown) => string, problemsOf(state)) as readonly T[]
}

const sortCached = memoizeLast((rows: readonly unknown[], idOf: (row: unknown) => string, problems: Problems) => {
  if (problems.size === 0) return rows
  const broken = new Map(rows.filter(row => problems.has(idOf(row))).map(row => [idOf(row), row]))
  if (broken.size === 0) return rows
  return [...[...problems.keys()].flatMap(id => broken.get(id) ?? []), ...rows.filter(row => !broken.has(idOf(row)))]
})
