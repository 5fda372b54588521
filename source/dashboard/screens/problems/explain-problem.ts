import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { formatShortageCause } from '../../../swarm/cluster/slots/shortage.ts'
import { findMostRelevantTask } from '../../../swarm/cluster/slots/slot-task.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { explainNetworkFault } from '../../../swarm/network/explain-fault.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { type Cause, measureAge } from './cause.ts'
import { listNodeCauses } from './node-causes.ts'
import { problemsOf } from './problems.ts'
import { listServiceCauses } from './service-causes.ts'

/** All causes in one line, with the age of the oldest. */
export const explainProblem = (state: State, problem: BrokenObject): Cause => joinCauses(problem, state)

/** Cached, because the filter of the tasks asks for each of them. */
const joinCauses = memoizeLast((problem: BrokenObject, state: State): Cause => {
  const causes = listCauses(state, problem)
  const [age = null] = causes.flatMap(({ age }) => age ?? []).toSorted((one, other) => other.ms - one.ms)
  const text = causes.map(({ text }) => text).join('; ')
  const { failure, guess } = causes.at(-1) ?? {}
  const others = causes
    .slice(0, -1)
    .map(({ text }) => text)
    .join('; ')
  return { text, age, guess, failure: failure && { ...failure, others } }
})

function listCauses(state: State, problem: BrokenObject): readonly Cause[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const service = problem.kind === 'service' ? cluster.serviceById.get(problem.id) : undefined
  if (service !== undefined) return listServiceCauses(state, problem, service, cluster)
  const node = cluster.nodeById.get(problem.id)
  if (node !== undefined) return listNodeCauses(state, problem, node, cluster)
  return problem.findings.map(finding => {
    if (finding.kind === 'network-fault')
      return { text: explainNetworkFault(finding.fault).text, age: measureAge(state, finding.since, true) }
    const hasExpired = finding.kind === 'root-ends' && finding.remainingMs <= 0
    return {
      text: explainFinding(finding, swarmNow(state)).text,
      age: hasExpired ? measureAge(state, finding.expiresAt) : null,
    }
  })
}

/** The text for filters; `''` if the service or node is not broken. */
export function formatProblem(state: State, id: string): string {
  const problem = problemsOf(state).get(id)
  return problem === undefined ? '' : explainProblem(state, problem).text
}

/** The text for filters. A slot that runs at the moment has that of its service. */
export function formatSlotProblem(state: State, serviceId: string, slot: Slot): string {
  const cluster = state.swarm.reading?.cluster
  const problem = problemsOf(state).get(serviceId)
  const service = cluster?.serviceById.get(serviceId)?.service
  if (cluster === undefined || service === undefined || problem === undefined || !slotSet(problem).has(slot)) return ''
  return formatShortageCause({ service, slots: [slot] }, cluster) || explainProblem(state, problem).text
}

/** Only the task that shows the state of a broken slot has a problem. Older failures are history. */
export function formatTaskProblem(state: State, task: Task): string {
  const problem = problemsOf(state).get(task.serviceId)
  const slot = problem === undefined ? undefined : slotsByTask(problem).get(task)
  return slot === undefined ? '' : formatSlotProblem(state, task.serviceId, slot)
}

const slotSet = memoize(({ slots }: BrokenObject): ReadonlySet<Slot> => new Set(slots))
const slotsByTask = memoize(({ slots }: BrokenObject) => new Map(slots.map(slot => [findMostRelevantTask(slot), slot])))
