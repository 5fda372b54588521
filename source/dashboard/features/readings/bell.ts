import type { ConnectionStatus } from '../../../recording/entry.ts'
import type { Cluster, SwarmProblem } from '../../../swarm/cluster/cluster.ts'
import { needsUser } from '../../screens/maintenance/maintenance-text.ts'
import { withUi } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'

/** A service in a crash loop has a new problem every few seconds and would ring all the time. */
const MIN_INTERVAL_MS = 10_000

/** Rings the bell if it is enabled and there is a new problem, or if a maintenance needs the user. */
export function ringIfWorse(state: State, before: State): Step {
  if (!state.ui.preferences.hasBell || Math.abs(state.now - state.ui.lastBellAt) < MIN_INTERVAL_MS) return stay(state)
  return isWorse(state, before)
    ? { state: withUi(state, { lastBellAt: state.now }), effects: [{ kind: 'ring' }] }
    : stay(state)
}

/** Problems in the first reading do not ring, because the user sees them on the screen. */
function isWorse(state: State, before: State): boolean {
  if (state.swarm.reading === null || before.swarm.reading === null || lacksTasks(before)) return false
  if (needsUser(state) && !needsUser(before)) return true
  if (hasFailed(state.swarm.polling.link) && !hasFailed(before.swarm.polling.link)) return true
  return (
    state.swarm.reading !== before.swarm.reading &&
    hasNewProblem(state.swarm.reading.cluster, before.swarm.reading.cluster)
  )
}

const hasFailed = ({ kind }: ConnectionStatus): boolean => kind === 'failed' || kind === 'no-leader'

/**
 * Whether an object has more problems than before, or a more severe one. Texts are not compared, because they contain
 * numbers that change.
 */
function hasNewProblem(cluster: Cluster, before: Cluster): boolean {
  const ratingsBefore = rateObjects(before.problems)
  return Array.from(rateObjects(cluster.problems)).some(([object, { count, worst }]) => {
    const ratingBefore = ratingsBefore.get(object)
    return ratingBefore === undefined || count > ratingBefore.count || worst > ratingBefore.worst
  })
}

type Rating = { readonly count: number; readonly worst: number }

function rateObjects(problems: readonly SwarmProblem[]): ReadonlyMap<string, Rating> {
  const weights = new Map<string, Rating>()
  for (const { severity, object } of problems) {
    if (severity === 'advice') continue
    const key = object.kind === 'quorum' ? object.kind : `${object.kind} ${object.id}`
    const { count, worst } = weights.get(key) ?? { count: 0, worst: 0 }
    weights.set(key, { count: count + 1, worst: Math.max(worst, severity === 'critical' ? 2 : 1) })
  }
  return weights
}
