import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity, info } from '../consequences/consequence.ts'
import { explainPlannedData } from '../data/explain-planned-data.ts'
import { isCommandOperation, type Operation } from '../operation.ts'
import { confirmByTypedName } from '../questions/confirmation.ts'
import type { Confirmation, Question, RequestedAction } from '../questions/question.ts'
import { findEffects } from '../questions/summary.ts'
import { findRisks, outlastsPlan } from '../risks/find-risks.ts'
import { findDoubtfulManagers, findPlannedRejections, findPlannedSystemChanges } from '../risks/planned-risks.ts'
import { isRisk, type Risk } from '../risks/risk.ts'
import { countWorstRisks, summariseRisks } from '../risks/summarise-risks.ts'
import { explainDuration, explainLimits, explainObstacles, explainQuorum, losesQuorum } from './explain-obstacles.ts'
import { explainPlannedServices } from './explain-planned-services.ts'
import type { Plan } from './plan.ts'
import { summarisePlannedMoves } from './summarise-plan.ts'

/**
 * Replaces the guessed consequences of a question with those of its plan. If the swarm would refuse an operation, No is
 * preselected. If the quorum would be lost, the user has to type the name.
 */
export function addPlanToQuestion(question: Question, plan: Plan, cluster: Cluster): Question {
  const { action, extraConsequences = [] } = question
  const changes = 'action' in action || action.kind === 'new-cluster' ? [] : [action]
  const risks = [...findRisks(changes, cluster, plan), ...extraConsequences.filter(isRisk)]
  const kept = question.consequences.filter(consequence => outlastsPlan(consequence, plan))
  const rejections = findPlannedRejections(plan, cluster)
  const doubts = risks.filter(({ kind }) => kind === 'no-address' || kind === 'unknown-start')
  const credible = withoutDurations(plan, [...rejections, ...doubts, ...extraConsequences.filter(isRisk)])
  const mayAffectTasks = kept.some(({ hasUnplannedTasks }) => hasUnplannedTasks)
  const isShown = (consequence: Consequence): boolean => !mayAffectTasks || consequence !== NO_TASKS_AFFECTED
  const data = explainPlannedData(plan, cluster)
  const consequences = [
    ...countWorstRisks(risks),
    ...data,
    ...rejections,
    ...findPlannedSystemChanges(plan, cluster),
    ...findDoubtfulManagers(plan, cluster),
    ...kept,
    ...explainPlan(credible),
  ]
  return {
    ...question,
    risks,
    consequences: consequences.filter(isShown).toSorted(compareBySeverity),
    summary: {
      effects: summariseEffects(credible, findEffects(question.consequences), cluster).filter(isShown),
      risks: summariseRisks(risks),
    },
    confirmation: chooseConfirmation(plan, question),
  }
}

/**
 * The plan presumes that tasks start on nodes that reject them and in full networks, and that they are healthy at once. Its
 * times for these services would mislead.
 */
function withoutDurations(plan: Plan, risks: readonly Risk[]): Plan {
  const misleads = ({ kind, weight }: Risk): boolean =>
    kind === 'unknown-start' || (weight === 'danger' && ['may-stay-down', 'rejected', 'no-address'].includes(kind))
  const ids = new Set(risks.filter(misleads).flatMap(({ subjects }) => subjects.map(({ id }) => id)))
  if (ids.size === 0) return plan
  const shortages = plan.shortages.filter(({ serviceId, isPermanent }) => isPermanent || !ids.has(serviceId))
  return { ...plan, shortages, isOpenEnded: true }
}

/** `Replicas: 3 → 5`, `Starts 2 tasks`, `Takes about 6 s`. `own`: the effects that the question had without the plan. */
function summariseEffects(plan: Plan, own: readonly Consequence[], cluster: Cluster): readonly Consequence[] {
  const known = own.filter(({ isGuess }) => isGuess !== true)
  const isCounted = known.length > 0 && plan.operations.every(({ kind }) => kind === 'force-update')
  const isCreation = plan.operations.some(({ kind }) => kind === 'create-service')
  const tasks = isCounted ? [] : summarisePlannedMoves(plan, cluster)
  return [
    ...known,
    ...explainQuorum(plan),
    ...(plan.moves.length === 0 && isComplete(plan) && !isCreation ? [NO_TASKS_AFFECTED] : tasks),
    ...explainDuration(plan),
  ].filter(consequence => !isRisk(consequence))
}

const NO_TASKS_AFFECTED = info('No tasks are affected')

function chooseConfirmation(plan: Plan, { confirmation, action }: Question): Confirmation {
  if (confirmation.kind === 'type') return confirmation
  if (losesQuorum(plan)) return confirmByTypedName(listOperations(action))
  return plan.refusals.length > 0 ? { kind: 'default-no' } : confirmation
}

/**
 * Lists the operations that swarmtop sends to the swarm, in order. Faults and new clusters have none, because they
 * change machines. Commands have a plan of their own. Images are deleted on the engine of their node.
 */
export function listOperations(action: RequestedAction): readonly Operation[] {
  switch (action.kind) {
    case 'fault':
    case 'new-cluster':
    case 'membership':
    case 'probes':
    case 'maintenance':
    case 'prune':
      return []
    case 'sequence':
      return action.operations
    default:
      return isCommandOperation(action) ? [] : [action]
  }
}

/** Explains a plan, with a row for each change of a service. Texts contain names and reasons from the cluster: untrusted. */
export function explainPlan(plan: Plan): readonly Consequence[] {
  const services = explainPlannedServices(plan)
  return [
    ...explainObstacles(plan),
    ...services,
    ...plan.stillFailing.map(name => info(`${name}: tasks that fail now keep failing`)),
    ...(services.length + plan.stillFailing.length === 0 && isComplete(plan) ? [NO_TASKS_AFFECTED] : []),
    ...explainLimits(plan),
  ]
}

/** A promotion may wait for an unreachable manager. A plan cannot show that, so it is not complete then. */
const isComplete = ({ operations, quorum, refusals, end, estimateReason }: Plan): boolean =>
  refusals.length === 0 &&
  end.kind === 'converged' &&
  estimateReason === null &&
  !(quorum.before.reachable < quorum.before.members && operations.some(({ kind }) => kind === 'promote'))
