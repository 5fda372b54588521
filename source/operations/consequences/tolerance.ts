import { formatNames } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import type { Quorum, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { checkManagerCount, faultToleranceOf, MAX_MANAGERS, majorityOf } from '../../swarm/rules/quorum.ts'
import type { NodeState } from '../../swarm/snapshot/node.ts'
import { danger, isRisk, note, type Risk, SWARM, warning } from '../risks/risk.ts'
import { type Consequence, guess, info } from './consequence.ts'

/** How many managers a swarm can lose, now or after a change. `members`: the raft members. */
export type Tolerance = {
  readonly members: number
  readonly reachable: number
  readonly majority: number
  /** How many reachable members can still fail; negative without a majority. */
  readonly canLose: number
}

export function toleranceOf(members: number, reachable: number): Tolerance {
  return { members, reachable, majority: majorityOf(members), canLose: faultToleranceOf(members, reachable) }
}

export const toleranceNow = ({ members, reachable }: Quorum): Tolerance => toleranceOf(members.length, reachable)

/** Members that are switched off still count. */
export const toleranceWithoutHosts = ({ members, reachable }: Quorum, lost: readonly QuorumMember[]): Tolerance =>
  toleranceOf(members.length, reachable - lost.filter(({ canVote }) => canVote).length)

/** A demoted member no longer counts. */
export const toleranceWithoutMember = ({ members, reachable }: Quorum, demoted: QuorumMember): Tolerance =>
  toleranceOf(members.length - 1, reachable - (demoted.canVote ? 1 : 0))

/** A new member joins by itself, so it is reachable. */
export const toleranceWithNewMember = ({ members, reachable }: Quorum): Tolerance =>
  toleranceOf(members.length + 1, reachable + 1)

/** `2 of 3 managers reachable, majority 2, can lose 0`. */
export function formatTolerance({ members, reachable, majority, canLose }: Tolerance): string {
  const loss = canLose < 0 ? 'too few' : `can lose ${canLose}`
  return `${reachable} of ${members} managers reachable, majority ${majority}, ${loss}`
}

/** `managers 3 → 2, majority 2 → 2, can lose 1 → 0`. */
export const formatToleranceChange = (before: Tolerance, after: Tolerance): string =>
  `managers ${before.members} → ${after.members}, majority ${before.majority} → ${after.majority}, can lose ${Math.max(0, before.canLose)} → ${Math.max(0, after.canLose)}`

/** A risk if no manager can fail afterwards, unless that is an improvement. */
export function explainToleranceChange(before: Tolerance, after: Tolerance): Consequence {
  const change = capitaliseFirstLetter(formatToleranceChange(before, after))
  return after.canLose > Math.min(0, before.canLose) ? info(change) : describeNoSpareManager(change, before, after)
}

/** `change`: the start of the sentence. */
export function describeNoSpareManager(change: string, before: Tolerance, after: Tolerance): Risk {
  const text = `${change}${explainNextLoss(after)}`
  return before.canLose > 0 ? danger('no-spare-manager', SWARM, text) : warning('still-no-spare-manager', SWARM, text)
}

/** Returns the end of a sentence about managers that can't lose another one. */
export function explainNextLoss({ members, reachable }: Tolerance): string {
  const next = members === 1 ? 'the last one' : reachable < members ? 'one more' : 'one'
  return `: if ${next} fails, you can't change the swarm`
}

/** Uses the same rule as the doctor. `explainNextLoss` covers a single manager. */
export function explainManagerCount({ members }: Tolerance): readonly Risk[] {
  switch (checkManagerCount(members)) {
    case 'too-many':
      return [
        warning('manager-count', SWARM, `More than ${MAX_MANAGERS} managers slow down every change. Use 3, 5 or 7.`),
      ]
    case 'even': {
      const text = `${members} managers are no safer than ${members - 1}. Use an odd number.`
      // Two managers can lose none.
      return [{ ...note('manager-count', SWARM, text), size: members === 2 ? 1 : 0 }]
    }
    default:
      return []
  }
}

/**
 * The consequences of several promotions or demotions. `each`: those of the single ones, whose numbers of managers hold
 * only in between.
 */
export function explainRoleChanges(
  each: readonly Consequence[],
  before: Tolerance,
  after: Tolerance,
): readonly Consequence[] {
  const others = each.filter(isRisk).filter(({ kind }) => !COUNTING_KINDS.includes(kind))
  return [
    guess(explainToleranceChange(before, after)),
    ...explainManagerCount(after),
    ...new Map(others.map(risk => [risk.text, risk])).values(),
  ]
}

const COUNTING_KINDS: readonly Risk['kind'][] = ['no-spare-manager', 'still-no-spare-manager', 'manager-count']

/** Why a promoted node is not yet a manager. */
export const explainNotJoined = (state: NodeState): string =>
  state === 'down' ? 'it joins the managers when it is back' : 'it has not joined the managers yet'

/** `one of m2, m3`, or the name of a single member. */
export const formatOneOfMembers = (members: readonly QuorumMember[]): string =>
  members.length > 1
    ? `one of ${formatNames(members.map(({ name }) => name))}`
    : formatNames(members.map(({ name }) => name))
