import { memoize } from '../../../basics/memoize.ts'
import { secretKindOf } from '../../../operations/operation.ts'
import { addPlanToQuestion, listOperations } from '../../../operations/plan/explain-plan.ts'
import type { Question } from '../../../operations/questions/question.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { isLive } from '../../../swarm/rules/task-states.ts'
import { withOperations } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { OpenQuestion, QuestionPlanRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** After this time the user can answer without a plan. */
const MAX_PLAN_WAIT_MS = 2000
/** Prevents constant planning in a busy swarm. */
const MIN_REPLAN_INTERVAL_MS = 2000

/**
 * Requests a simulation of the operations in the question, unless one is running or the swarm is unchanged since the
 * last one. The previous result stays until the next one arrives.
 */
export function requestPlan(state: State): Step {
  const openQuestion = state.swarm.operations.question
  if (openQuestion === null || state.swarm.reading === null || isLookupAwaited(openQuestion)) return stay(state)
  const operations = listOperations(openQuestion.baseQuestion.action)
  const { planRequest } = openQuestion
  const mayAffectTasks = operations.some(operation => secretKindOf(operation) === undefined)
  if (!mayAffectTasks || (planRequest !== null && !isNewPlanDue(planRequest, state))) return stay(state)
  const requestId = state.swarm.operations.lastId + 1
  const next: QuestionPlanRequest = {
    requestId,
    firstRequestedAt: planRequest?.firstRequestedAt ?? state.now,
    requestedAt: state.now,
    swarmFingerprint: fingerprintSwarm(state.swarm.reading.cluster),
    result: planRequest?.result ?? null,
  }
  return {
    state: withOperations(state, { lastId: requestId, question: { ...openQuestion, planRequest: next } }),
    effects: [{ kind: 'request-plan', requestId, host: state.swarm.reading.host, operations }],
  }
}

function isNewPlanDue(
  { requestId, requestedAt, swarmFingerprint }: QuestionPlanRequest,
  { swarm: { reading }, now }: State,
): boolean {
  if (requestId !== null || now - requestedAt < MIN_REPLAN_INTERVAL_MS) return false
  return reading !== null && fingerprintSwarm(reading.cluster) !== swarmFingerprint
}

/** Ends the simulation of a question that was closed. Runs after every event. */
export function cancelQuestionPlan(state: State, before: State): Step {
  const isUnwanted = isPlanRunning(before) && state.swarm.operations.question === null
  return isUnwanted ? { state, effects: [{ kind: 'cancel-plan' }] } : stay(state)
}

export const isPlanRunning = ({ swarm: { operations } }: State): boolean =>
  (operations.question?.planRequest?.requestId ?? null) !== null

/** The plan and a yes wait for the registry, because its answer decides the digest and the platforms. */
export const isLookupAwaited = ({ request }: OpenQuestion): boolean =>
  request.kind === 'image' && request.lookup === null

/** Whether a yes has to wait for the first plan. It never waits for a later one: a busy swarm always has one due. */
export const isPlanAwaited = (state: State): boolean => findEndOfPlanWait(state) !== null

/** In milliseconds since 1970; `null` if the question does not wait for its plan. */
export function findEndOfPlanWait({ swarm: { operations }, now }: State): number | null {
  const planRequest = operations.question?.planRequest ?? null
  if (planRequest === null || planRequest.result !== null) return null
  const until = planRequest.firstRequestedAt + MAX_PLAN_WAIT_MS
  return now < until ? until : null
}

export function explainWithPlan(base: Question, planRequest: QuestionPlanRequest | null, cluster: Cluster): Question {
  return planRequest?.result?.kind === 'plan' ? addPlanToQuestion(base, planRequest.result.plan, cluster) : base
}

/** Whether the question on the screen requested this plan. Plans for earlier questions are dropped. */
export function hasRequestedPlan(
  openQuestion: OpenQuestion | null,
  requestId: number,
): openQuestion is OpenQuestion & { readonly planRequest: QuestionPlanRequest } {
  return openQuestion?.planRequest?.requestId === requestId
}

/** The parts of the swarm that a plan depends on, as a text. Swarms with equal texts have equal plans. */
const fingerprintSwarm = memoize(({ nodes, services, snapshot }: Cluster): string =>
  JSON.stringify([
    nodes.map(({ node }) => [node.id, node.version, node.state, node.manager?.reachability]),
    services.map(({ service }) => [service.id, service.version]),
    snapshot.tasks.flatMap(({ id, nodeId, state, desired }) =>
      isLive(desired) ? [`${id} ${nodeId} ${state === 'running'}`] : [],
    ),
  ]),
)
