import type { ConnectionStatus } from '../../../recording/entry.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { isLastingProblem } from '../../../swarm/doctor/finding.ts'
import { needsUser } from '../../screens/maintenance/maintenance-text.ts'
import { type Problems, problemsOf } from '../../screens/problems/problems.ts'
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
  return state.swarm.reading !== before.swarm.reading && hasNewProblem(problemsOf(state), problemsOf(before))
}

const hasFailed = ({ kind }: ConnectionStatus): boolean => kind === 'failed' || kind === 'no-leader'

/** Whether an object is newly broken, has become critical, or has more problems than before. */
const hasNewProblem = (problems: Problems, before: Problems): boolean =>
  [...problems.values()].some(problem => {
    const known = before.get(problem.id)
    if (known === undefined || countLasting(problem) > countLasting(known)) return true
    return problem.severity === 'critical' && known.severity !== 'critical'
  })

const countLasting = ({ findings }: BrokenObject): number => findings.filter(isLastingProblem).length
