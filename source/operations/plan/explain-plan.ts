import { A_MOMENT, formatRoughDuration } from '../../basics/durations.ts'
import { formatList, formatOneOf } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import { type Consequence, compareBySeverity, danger, info, warning } from '../consequences/consequence.ts'
import { explainNextLoss, formatToleranceChange, type Tolerance } from '../consequences/tolerance.ts'
import { explainPlannedData } from '../data/explain-planned-data.ts'
import { isCommandOperation, type Operation } from '../operation.ts'
import { formatResultDetail } from '../progress/result-detail.ts'
import { confirmByTypedName } from '../questions/confirmation.ts'
import type { Confirmation, Question, RequestedAction } from '../questions/question.ts'
import { findEffects, isRisk, rankRisks } from '../questions/summary.ts'
import { explainPlannedServices } from './explain-planned-services.ts'
import type { Plan, PlannedAssumption } from './plan.ts'
import { summarisePlannedMoves, summarisePlannedRisks } from './summarise-plan.ts'

/**
 * Replaces the guessed consequences of a question with those of its plan. If the plan is only an estimate, the guesses
 * stay too. If the swarm would refuse an operation, No is preselected. If the quorum would be lost, the user has to
 * type the name.
 */
export function addPlanToQuestion(question: Question, plan: Plan): Question {
  const kept = question.consequences.filter(
    ({ isGuess, needsObjects }) =>
      (isGuess !== true || plan.estimateReason !== null) && (needsObjects !== true || plan.missingObjects.length === 0),
  )
  const data = explainPlannedData(plan, question.data ?? [])
  const mayAffectTasks = kept.some(({ hasUnplannedTasks }) => hasUnplannedTasks)
  const isShown = (consequence: Consequence): boolean => !mayAffectTasks || consequence !== NO_TASKS_AFFECTED
  return {
    ...question,
    consequences: [...data, ...kept, ...explainPlan(plan)].filter(isShown).toSorted(compareBySeverity),
    summary: {
      effects: summariseEffects(plan, findEffects(question.consequences)).filter(isShown),
      risks: rankRisks([data, explainObstacles(plan), kept, ...summarisePlannedRisks(plan), explainLimits(plan)]),
    },
    confirmation: chooseConfirmation(plan, question),
  }
}

/** `Replicas: 3 → 5`, `Starts 2 tasks`, `Takes about 6 s`. `own`: the effects that the question had without the plan. */
function summariseEffects(plan: Plan, own: readonly Consequence[]): readonly Consequence[] {
  const known = own.filter(({ isGuess }) => isGuess !== true)
  const isCounted = known.length > 0 && plan.operations.every(({ kind }) => kind === 'force-update')
  const isCreation = plan.operations.some(({ kind }) => kind === 'create-service')
  const tasks = isCounted ? [] : summarisePlannedMoves(plan)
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
    case 'prune':
      return []
    case 'sequence':
      return action.operations
    default:
      return isCommandOperation(action) ? [] : [action]
  }
}

/** Explains a plan, with one line for each service. Texts contain names and reasons from the cluster: untrusted. */
export function explainPlan(plan: Plan): readonly Consequence[] {
  const services = explainPlannedServices(plan)
  return [
    ...explainObstacles(plan),
    ...services,
    ...plan.stillFailing.map(name => info(`${name}: tasks that fail now keep failing`)),
    ...plan.assumptions.map(explainAssumption),
    ...(services.length + plan.stillFailing.length === 0 && isComplete(plan) ? [NO_TASKS_AFFECTED] : []),
    ...explainDuration(plan),
    ...explainEstimate(plan),
  ]
}

/** Refusals, the quorum and missing objects. */
const explainObstacles = (plan: Plan): readonly Consequence[] => [
  ...explainRefusals(plan),
  ...explainBlock(plan),
  ...explainQuorum(plan),
  ...explainLeader(plan),
  ...plan.missingObjects.map(({ service, kind, name }) =>
    danger(`New tasks of ${service} can't start: the ${kind} ${name} no longer exists`),
  ),
  ...explainRollbackLimits(plan),
]

/** The reasons to doubt the plan. */
const explainLimits = (plan: Plan): readonly Consequence[] => [
  ...plan.assumptions.map(explainAssumption),
  ...explainDuration(plan),
  ...explainEstimate(plan),
]

const explainEstimate = ({ estimateReason }: Plan): readonly Consequence[] =>
  estimateReason === null ? [] : [warning(`This is only an estimate: ${estimateReason}`)]

/** If a rolled back service uses a removed object, the swarm refuses every later change that keeps the object. */
function explainRollbackLimits({ operations, missingObjects, refusals }: Plan): readonly Consequence[] {
  if (refusals.length > 0) return []
  const rolledBack = operations.flatMap(({ kind, name }) => (kind === 'roll-back' ? [name] : []))
  return rolledBack.flatMap(name => {
    const removed = missingObjects.filter(({ service }) => service === name)
    const [first] = removed
    if (first === undefined) return []
    return removed.some(({ kind }) => kind === 'network')
      ? [danger(`After this, you can't change ${name}, only remove it and create it again`)]
      : [
          danger(
            `After this, you can't change ${name} until you create the ${first.kind} ${first.name} again and replace it`,
          ),
        ]
  })
}

/** A promotion may wait for an unreachable manager. A plan cannot show that, so it is not complete then. */
const isComplete = ({ operations, quorum, refusals, end, estimateReason }: Plan): boolean =>
  refusals.length === 0 &&
  end.kind === 'converged' &&
  estimateReason === null &&
  !(quorum.before.reachable < quorum.before.members && operations.some(({ kind }) => kind === 'promote'))

/** Whether the swarm has a quorum now and would lose it during the operations or after them. */
function losesQuorum(plan: Plan): boolean {
  const { before, after } = plan.quorum
  return before.canLose >= 0 && Math.min(toleranceDuring(plan).canLose, after.canLose) < 0
}

/**
 * A plan with a drain assumes that the drained managers are switched off for a while. The question about the drain
 * explains that separately, so it is ignored here.
 */
function toleranceDuring({ operations, quorum }: Plan): Tolerance {
  return operations.some(({ kind }) => kind === 'drain') && quorum.before.members === quorum.after.members
    ? quorum.after
    : quorum.during
}

function explainAssumption({ service, image, failingServices }: PlannedAssumption): Consequence {
  if (failingServices.length > 0)
    return warning(
      `${image} keeps failing in ${formatList(failingServices)}. This plan assumes that it works in ${service}.`,
    )
  return info(`Assumes that ${image} starts: no task of ${service} has used it yet`)
}

function explainRefusals({ refusals, operations }: Plan): readonly Consequence[] {
  return refusals.map(({ operation, detail }) => {
    const laterCount = operations.length - operations.indexOf(operation) - 1
    const rest = laterCount > 0 ? `; ${formatCount(laterCount, 'later operation')} will not start` : ''
    return danger(
      `The swarm will refuse this${operation.name && ` for ${operation.name}`}: ${formatResultDetail(detail)}${rest}`,
    )
  })
}

/** A sequence continues only after all tasks run, so that it does not stop even more of them. */
function explainBlock({ blocked, operations }: Plan): readonly Consequence[] {
  if (blocked === undefined) return []
  const laterCount = operations.length - operations.indexOf(blocked.operation) - 1
  return [
    warning(
      `${formatCount(laterCount, 'later operation')} will not start until all tasks of ${formatList(blocked.services)} run`,
    ),
  ]
}

function explainQuorum(plan: Plan): readonly Consequence[] {
  const { before, after } = plan.quorum
  const during = toleranceDuring(plan)
  const leastTolerance = Math.min(during.canLose, after.canLose)
  if (before.members === after.members && leastTolerance >= before.canLose) return []
  const lowest =
    during.canLose < Math.min(before.canLose, after.canLose) ? `, ${Math.max(0, during.canLose)} in between` : ''
  const change = `${formatToleranceChange(before, after)}${lowest}`
  if (losesQuorum(plan))
    return [danger(`Loses the quorum: you can't change the swarm, and stopped tasks are not replaced (${change})`)]
  return leastTolerance > 0 || after.canLose > before.canLose
    ? [info(capitaliseFirstLetter(change))]
    : [danger(`${capitaliseFirstLetter(change)}${explainNextLoss(after)}`)]
}

function explainLeader({ leaderChange }: Plan): readonly Consequence[] {
  if (leaderChange === null) return []
  const { from, to } = leaderChange
  if (to === null) return [danger(`${from.name} is the leader, and no other manager can take over`)]
  const next = formatOneOf(to.map(({ name }) => name))
  return [warning(`${from.name} is the leader: ${next} takes over. The swarm may not answer for a few seconds.`)]
}

/** Gives no duration for operations that wait for a suitable node, because their end is unknown. */
function explainDuration({ end, moves, updates, blocked }: Plan): readonly Consequence[] {
  const span = formatRoughDuration(end.afterMs)
  if (end.kind === 'limit') return [warning(`Not finished after ${span}, the limit of this plan`)]
  const isEndless = blocked !== undefined || updates.some(({ state }) => state === 'unfinished')
  return moves.length === 0 || isEndless ? [] : [info(span === A_MOMENT ? `Takes ${span}` : `Takes about ${span}`)]
}
