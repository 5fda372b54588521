import { A_MOMENT, formatRoughDuration } from '../../basics/durations.ts'
import { formatList, formatOneOf } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import { formatPinnedImage } from '../../swarm/cluster/docker-format.ts'
import { type Consequence, info, toDurationLine } from '../consequences/consequence.ts'
import { describeNoSpareManager, formatToleranceChange, type Tolerance } from '../consequences/tolerance.ts'
import { targetKeyOf } from '../operation.ts'
import { formatResultDetail } from '../progress/result-detail.ts'
import { danger, SWARM, warning } from '../risks/risk.ts'
import type { Plan, PlannedAssumption } from './plan.ts'

/** Refusals, the quorum and missing objects. */
export const explainObstacles = (plan: Plan): readonly Consequence[] => [
  ...explainRefusals(plan),
  ...explainBlock(plan),
  ...explainQuorum(plan),
  ...explainLeader(plan),
  ...plan.missingObjects.map(({ serviceId, service, kind, name }) =>
    danger(
      'missing-object',
      { id: serviceId, name: service },
      `New tasks of ${service} can't start: the ${kind} ${name} no longer exists`,
    ),
  ),
  ...explainRollbackLimits(plan),
]

/** The reasons to doubt the plan. */
export const explainLimits = (plan: Plan): readonly Consequence[] => [
  ...plan.assumptions.map(explainAssumption),
  ...explainDuration(plan),
  ...explainEstimate(plan),
]

const explainEstimate = ({ estimateReason }: Plan): readonly Consequence[] =>
  estimateReason === null
    ? []
    : [{ ...warning('estimate', SWARM, `This is only an estimate: ${estimateReason}`), isOngoing: true }]

/** If a rolled back service uses a removed object, the swarm refuses every later change that keeps the object. */
function explainRollbackLimits({ operations, missingObjects, refusals }: Plan): readonly Consequence[] {
  if (refusals.length > 0) return []
  const rolledBack = operations.flatMap(({ kind, name }) => (kind === 'roll-back' ? [name] : []))
  return rolledBack.flatMap(name => {
    const removed = missingObjects.filter(({ service }) => service === name)
    const [first] = removed
    if (first === undefined) return []
    const subject = { id: first.serviceId, name }
    return removed.some(({ kind }) => kind === 'network')
      ? [danger('unchangeable', subject, `After this, you can't change ${name}, only remove it and create it again`)]
      : [
          danger(
            'unchangeable',
            subject,
            `After this, you can't change ${name} until you create the ${first.kind} ${first.name} again and replace it`,
          ),
        ]
  })
}

/** Whether the swarm has a quorum now and would lose it during the operations or after them. */
export function losesQuorum(plan: Plan): boolean {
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

function explainAssumption({ serviceId, service, image, failingServices }: PlannedAssumption): Consequence {
  if (failingServices.length > 0)
    return warning(
      'may-fail',
      { id: serviceId, name: service },
      max =>
        `${formatPinnedImage(image)} keeps failing in ${formatList(failingServices, max)}. This plan assumes that it works in ${service}.`,
    )
  return info(`Assumes that ${formatPinnedImage(image)} starts: no task of ${service} has used it yet`)
}

function explainRefusals({ refusals, operations }: Plan): readonly Consequence[] {
  return refusals.map(({ operation, detail }) => {
    const laterCount = operations.length - operations.indexOf(operation) - 1
    const rest = laterCount > 0 ? `; ${formatCount(laterCount, 'later operation')} will not start` : ''
    return danger(
      'refused',
      { id: targetKeyOf(operation), name: operation.name },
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
      'blocked',
      SWARM,
      max =>
        `${formatCount(laterCount, 'later operation')} will not start until all tasks of ${formatList(blocked.services, max)} run`,
    ),
  ]
}

export function explainQuorum(plan: Plan): readonly Consequence[] {
  const { before, after } = plan.quorum
  const during = toleranceDuring(plan)
  const leastTolerance = Math.min(during.canLose, after.canLose)
  if (before.members === after.members && leastTolerance >= before.canLose) return []
  const lowest =
    during.canLose < Math.min(before.canLose, after.canLose) ? `, ${Math.max(0, during.canLose)} in between` : ''
  const change = `${formatToleranceChange(before, after)}${lowest}`
  if (losesQuorum(plan))
    return [
      danger(
        'quorum-lost',
        SWARM,
        `Loses the quorum: you can't change the swarm, and stopped tasks are not replaced (${change})`,
      ),
    ]
  return leastTolerance > 0 || after.canLose > before.canLose
    ? [info(capitaliseFirstLetter(change))]
    : [describeNoSpareManager(capitaliseFirstLetter(change), before, after)]
}

function explainLeader({ leaderChange }: Plan): readonly Consequence[] {
  if (leaderChange === null) return []
  const { from, to } = leaderChange
  const leader = { id: from.nodeId, name: from.name }
  if (to === null)
    return [danger('leader-change', leader, `${from.name} is the leader, and no other manager can take over`)]
  const next = formatOneOf(to.map(({ name }) => name))
  return [
    warning(
      'leader-change',
      leader,
      `${from.name} is the leader: ${next} takes over. The swarm may not answer for a few seconds.`,
    ),
  ]
}

/** Gives no duration for operations that wait for a suitable node, because their end is unknown. */
export function explainDuration({ end, moves, updates, blocked, isOpenEnded }: Plan): readonly Consequence[] {
  const span = formatRoughDuration(end.afterMs)
  if (end.kind === 'limit') return [warning('unsettled', SWARM, `Not finished after ${span}, the limit of this plan`)]
  const isEndless = isOpenEnded || blocked !== undefined || updates.some(({ state }) => state === 'unfinished')
  return moves.length === 0 || isEndless
    ? []
    : [toDurationLine(span === A_MOMENT ? `Takes ${span}` : `Takes about ${span}`)]
}
