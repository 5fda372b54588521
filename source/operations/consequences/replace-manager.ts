import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, Quorum, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { canBePromoted } from '../../swarm/cluster/managers/quorum.ts'
import { checkManagerCount } from '../../swarm/rules/quorum.ts'
import { note, type Risk, SWARM } from '../risks/risk.ts'

/*
 * A dead manager is replaced in two steps: its demotion, and then a promotion. In the other order, the new manager raises
 * the majority while the dead one still counts.
 */

/** `keyAction`: the name of the key binding that takes the step. */
type NextStep = { readonly text: string; readonly keyAction: 'promote' | 'demote' | 'join' }

/** How the managers reach an odd number again after this demotion. `null` if the member can vote, or if they need no other. */
export function findStepAfterDemotion(demoted: QuorumMember, { quorum, nodes }: Cluster): NextStep | null {
  const needsSuccessor = !demoted.canVote && checkManagerCount(quorum.members.length - 1) === 'even'
  if (!needsSuccessor) return null
  const [other] = quorum.members.filter(member => member !== demoted && !member.canVote)
  if (other !== undefined) return { text: `bring ${other.name} back, or select and demote it too`, keyAction: 'demote' }
  return nodes.some(canBePromoted)
    ? { text: 'select a worker, and promote it', keyAction: 'promote' }
    : { text: 'add a machine as a manager', keyAction: 'join' }
}

/** The step that belongs before a promotion while managers can't vote. `null` if all can. */
export function findStepBeforePromotion({ members }: Quorum): NextStep | null {
  const lost = members.filter(({ canVote }) => !canVote)
  if (lost.length === 0) return null
  const names = formatList(lost.map(({ name }) => name))
  const text = lost.every(({ successor }) => successor !== null)
    ? `demote the old entry ${names}`
    : `bring ${names} back. If ${lost.length === 1 ? 'it is' : 'one is'} lost for good, select and demote it`
  return { text, keyAction: 'demote' }
}

export const explainNextStep = (order: 'First' | 'Next,', { text, keyAction }: NextStep): Risk => ({
  ...note('next-step', SWARM, `${order} ${text}`),
  keyAction,
})
