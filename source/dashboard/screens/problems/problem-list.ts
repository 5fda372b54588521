import { memoizeLast } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { findManagerMachines, type ManagerMachine, measureLeaderlessMs } from '../../state/lost-quorum.ts'
import { isMajorityMissing } from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'
import type { Cause } from './cause.ts'
import { explainProblem } from './explain-problem.ts'
import { type Problems, problemsOf } from './problems.ts'

/** A problem on the overview. Its cause is explained only if it is drawn. */
export type ListedProblem = Pick<BrokenObject, 'kind' | 'id' | 'name' | 'severity'> & {
  readonly explain: (state: State) => Cause
}

/** A missing leader, then the broken objects, the worst first. */
export function listProblems(state: State): readonly ListedProblem[] {
  const { link } = state.swarm.polling
  if (link.kind !== 'no-leader') return listCached(problemsOf(state), null)
  return listCached(problemsOf(state), link.phase === 'no-quorum' || isMajorityMissing(state) ? 'critical' : 'degraded')
}

/** `severity`: of the missing leader; `null` if there is a leader. */
const listCached = memoizeLast(
  (problems: Problems, severity: ListedProblem['severity'] | null): readonly ListedProblem[] => {
    const broken = takeTurns([...problems.values()]).map(problem => ({
      ...problem,
      explain: (state: State) => explainProblem(state, problem),
    }))
    if (severity === null) return broken
    return [{ kind: 'swarm', id: NO_LEADER_ID, name: 'managers', severity, explain: explainMissingLeader }, ...broken]
  },
)

export const NO_LEADER_ID = 'no leader'

/** Services and nodes take turns, so that many broken services do not hide the node that broke them. */
const takeTurns = (problems: readonly BrokenObject[]): readonly BrokenObject[] =>
  [...Map.groupBy(problems, ({ kind }) => kind).values()]
    .flatMap(alike => alike.map((problem, turn) => ({ problem, turn })))
    .toSorted((one, other) => one.turn - other.turn)
    .map(({ problem }) => problem)

/** Only a simulation reports its machines. A real swarm without a leader reports nothing. */
function explainMissingLeader(state: State): Cause {
  const { absent } = findManagerMachines(state)
  const last = state.swarm.reading?.cluster.quorum.leader?.name
  const machines = [...Map.groupBy(absent, machine => machine.state)].map(
    ([key, all]) =>
      `${formatList(all.map(({ name }) => name))} ${all.length === 1 ? 'is' : 'are'} ${MACHINE_STATES[key]}`,
  )
  const reason = machines.join(', ') || (last === undefined ? '' : `the last one was ${last}`)
  return { text: `no leader${reason && `: ${reason}`}`, age: { ms: measureLeaderlessMs(state), isMinimum: false } }
}

const MACHINE_STATES: Readonly<Record<ManagerMachine['state'], string>> = {
  up: 'up',
  booting: 'booting',
  off: 'off',
  cut: 'cut off',
  left: 'outside the swarm',
  locked: 'locked',
}
