import { memoizeLast } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { ConnectionStatus } from '../../../recording/entry.ts'
import type { ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatLocked, UNLOCK_COMMAND } from '../../../swarm/cluster/managers/autolock.ts'
import { evaluatePlacement } from '../../../swarm/cluster/placement/placement.ts'
import { type BrokenObject, isLackOfNode } from '../../../swarm/doctor/broken-objects.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { machineOfSocket } from '../../state/journal-text.ts'
import {
  findManagerMachines,
  listLockedManagers,
  type ManagerMachine,
  measureLeaderlessMs,
} from '../../state/lost-quorum.ts'
import { isMajorityMissing, listKnownManagers } from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'
import type { Cause } from './cause.ts'
import { quoteErrorLine } from './error-line.ts'
import { explainProblem } from './explain-problem.ts'
import { type Problems, problemsOf } from './problems.ts'

/** A problem on the overview. Its cause is explained only if it is drawn. */
export type ListedProblem = Pick<BrokenObject, 'kind' | 'id' | 'name' | 'severity'> & {
  readonly explain: (state: State) => Cause
}

/** A missing leader, then the nodes that break other things, then the other broken objects, the worst first. */
export function listProblems(state: State): readonly ListedProblem[] {
  const {
    polling: { link },
    reading,
  } = state.swarm
  const problems = problemsOf(state)
  const sorted =
    reading === null || problems.size === 0
      ? NONE
      : putCausesFirst(problems, reading.cluster.nodes, reading.cluster.serviceById)
  if (link.kind !== 'no-leader') return listCached(sorted, null)
  return listCached(sorted, link.phase === 'no-quorum' || isMajorityMissing(state) ? 'critical' : 'degraded')
}

const NONE: readonly BrokenObject[] = []

/** `severity`: of the missing leader; `null` if there is a leader. */
const listCached = memoizeLast(
  (problems: readonly BrokenObject[], severity: ListedProblem['severity'] | null): readonly ListedProblem[] => {
    const broken = problems.map(problem => ({
      ...problem,
      explain: (state: State) => quoteErrorLine(state, explainProblem(state, problem)),
    }))
    if (severity === null) return broken
    return [{ kind: 'swarm', id: NO_LEADER_ID, name: 'managers', severity, explain: explainMissingLeader }, ...broken]
  },
)

export const NO_LEADER_ID = 'no leader'

/** Other nodes are not put first: many swarms list old nodes that are down, and those would hide a broken service. */
const putCausesFirst = memoizeLast(
  (problems: Problems, nodes: readonly ClusterNode[], serviceById: ReadonlyMap<string, ClusterService>) => {
    const all = [...problems.values()]
    const absent = new Set(nodes.flatMap(({ node, isAbsent }) => (isAbsent ? node.id : [])))
    const needed = new Set(
      absent.size === 0 ? [] : all.flatMap(one => listNeededNodeIds(one, serviceById.get(one.id), nodes)),
    )
    const isCause = ({ id, findings }: BrokenObject) =>
      (absent.has(id) && needed.has(id)) || findings.some(({ kind }) => CAUSES.has(kind))
    return [...all.filter(isCause), ...takeTurns(all.filter(one => !isCause(one)))]
  },
)

const CAUSES: ReadonlySet<Finding['kind']> = new Set([
  'manager-down',
  'manager-unreachable',
  'manager-moved',
  'agent-stuck',
  'engine-restarted',
])

/** The nodes with tasks of the broken slots. If a service waits and no node that it may use is available, also those. */
function listNeededNodeIds(
  { slots, findings }: BrokenObject,
  entry: ClusterService | undefined,
  nodes: readonly ClusterNode[],
): readonly string[] {
  const ids = slots.flatMap(({ tasks }) => tasks.flatMap(({ state, nodeId }) => (isTerminal(state) ? [] : nodeId)))
  if (entry === undefined || !findings.some(isLackOfNode)) return ids
  const { availableNodes, unavailableNodes } = evaluatePlacement(entry.service, nodes)
  return availableNodes.length > 0 ? ids : [...ids, ...unavailableNodes.map(({ node }) => node.id)]
}

/** Services and nodes take turns, so that many broken objects of one kind do not hide the others. */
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

export function adviseWithoutLeader(
  state: State,
  { phase }: ConnectionStatus & { readonly kind: 'no-leader' },
): string {
  if (phase === 'election') return explainElection(state)
  return state.swarm.recovery.isCardClosed
    ? 'changes fail; :recovery shows what to do'
    : 'changes fail; tasks on machines that are up keep running'
}

/**
 * Names the managers that the last leader did not reach. Elections may fail until they, or the leader's own network,
 * are back.
 */
function explainElection(state: State): string {
  const { settings } = state
  const { simulation, polling, reading } = state.swarm
  const machine = machineOfSocket(settings.hosts[polling.host] ?? '')
  if (simulation?.status?.machines.some(({ name, isCut }) => isCut && name === machine)) {
    return `${machine} is cut off: heal its network, or connect to another manager`
  }
  const locked = listLockedManagers(state)
  if (locked.length > 0) return `${formatLocked(locked)}: run ${UNLOCK_COMMAND} there`
  if (reading?.cluster.snapshot.swarm.isAutolocked && simulation?.status == null)
    return `run ${UNLOCK_COMMAND} on restarted managers`
  const silent = listKnownManagers(state).flatMap(({ name, condition }) => (condition === 'unreachable' ? name : []))
  if (silent.length === 0 || !isMajorityMissing(state)) return 'tasks on machines that are up keep running'
  return `${silent.join(', ')} didn't answer: check their engines and the network`
}
