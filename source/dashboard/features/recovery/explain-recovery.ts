import { formatAlternatives, formatNames } from '../../../basics/name-lists.ts'
import { formatLocked } from '../../../swarm/cluster/autolock.ts'
import type { QuorumRecovery } from '../../../swarm/cluster/recovery.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { DANGER, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { findLostAddressRisk } from '../../state/lost-address.ts'
import type { State } from '../../state/state.ts'
import { formatUnlockCommand, type RecoveryCardContent } from './recovery.ts'

/** The card shows the most detailed version that fits. */
export const DETAILS = ['whole', 'brief', 'minimal'] as const
export type RecoveryDetail = (typeof DETAILS)[number]

/** The text of the card about a lost quorum. It begins with the danger, or with the unlock if autolock is on. */
export function explainRecovery(
  state: State,
  { recovery, choices }: LostContent,
  detail: RecoveryDetail,
): readonly Passage[] {
  const { command, survivor, locked, left } = recovery
  const isTight = detail === 'minimal' && choices.length > 0
  const onlyInWhole = (...passages: readonly Passage[]) => (detail === 'whole' ? passages : [])
  const where = survivor?.name ?? 'one running manager (replace ADDRESS with its address)'
  const lastResort = `Last resort, on ${where} only${formatCondition(recovery)}:`
  const lostAddress = findLostAddressRisk(state)
  return [
    ...(lostAddress === null
      ? []
      : [{ text: `${lostAddress.text}. The command below keeps the old one.`, look: WARNING }]),
    ...(locked === null
      ? []
      : [
          { text: explainUnlock(recovery, locked), look: STRONG },
          { command: formatUnlockCommand(state, locked) },
          ...onlyInWhole(BLANK_LINE),
        ]),
    ...left.map(({ name }) => ({ text: `${name} has left the swarm.`, look: WARNING })),
    { text: formatDanger(recovery, detail), look: DANGER },
    ...(canQuorumReturn(recovery)
      ? onlyInWhole(BLANK_LINE, { text: `${locked === null ? 'First' : 'Then'}: bring managers back`, look: STRONG })
      : []),
    // If machines can be started from the card, its choices say so in fewer lines.
    ...(isTight
      ? []
      : [{ text: explainReturn(recovery) }, ...onlyInWhole(BLANK_LINE), { text: lastResort, look: STRONG }]),
    { command },
    ...onlyInWhole({
      text: 'It keeps services, networks, secrets, configs and workers. Tasks on this manager restart.',
    }),
    ...(detail === 'minimal' ? [] : [{ text: explainFollowUp(recovery), look: WARNING }]),
    ...onlyInWhole(BLANK_LINE),
  ]
}

type LostContent = RecoveryCardContent & { readonly kind: 'lost' }

const canQuorumReturn = ({ up, missing, majority }: QuorumRecovery): boolean => up.length + missing.length >= majority

function explainUnlock({ missing }: QuorumRecovery, locked: readonly string[]): string {
  if (locked.length > 0) return `First: unlock. ${formatLocked(locked)}. Run there, and enter the key:`
  const where = missing.length === 0 ? 'there' : `on ${formatNames(missing.map(({ name }) => name))}`
  return `First: unlock. With autolock, a restarted manager waits for its key. Run ${where}:`
}

function formatCondition({ otherManagers: [first, ...more] }: QuorumRecovery): string {
  if (first === undefined) return ''
  return more.length === 0 ? `, if you can't bring ${first.name} back` : ", if you can't bring the others back"
}

/** A manager that is cut off looks exactly like the only one left. */
function formatDanger({ survivor, otherManagers }: QuorumRecovery, detail: RecoveryDetail): string {
  const only = `Maybe only ${survivor?.name ?? 'one manager'} is cut off.`
  if (otherManagers.length === 0)
    return `${survivor?.name ?? 'This node'} is the only manager, but it isn't the leader.`
  const named = otherManagers
    .slice(0, MAX_NAMED[detail])
    .map(({ name, address }) => `${name}${address && ` (${address})`}`)
  const more = otherManagers.length > named.length ? ` or ${otherManagers.length - named.length} more` : ''
  return detail === 'minimal'
    ? `${only} Run docker node ls on ${named.join(', ')}${more} first. If it works, the command below deletes what the swarm has done since.`
    : `${only} To check, run docker node ls on another manager: ${named.join(', ')}${more}. If it works, don't run the command below: it deletes what the swarm has done since.`
}

const MAX_NAMED: Readonly<Record<RecoveryDetail, number>> = { whole: 6, brief: 4, minimal: 2 }

function explainReturn(recovery: QuorumRecovery): string {
  const { members, majority, up, missing, neededCount, locked } = recovery
  if (!canQuorumReturn(recovery))
    return `Too few machines are left: ${majority} of ${members} managers are needed, and one that has left never votes again.`
  if (missing.length === 0) return 'Restart its engine.'
  const names = missing.map(({ name }) => name)
  const which =
    neededCount === names.length
      ? names.join(' and ')
      : neededCount === 1
        ? formatAlternatives(names)
        : `${neededCount} of ${names.join(', ')}`
  const runningText =
    up.length === 0 ? '' : ` (${up.map(({ name }) => name).join(', ')} ${up.length === 1 ? 'is' : 'are'} up)`
  const areAllLocked = names.every(name => locked?.includes(name))
  const verb = areAllLocked ? 'Unlock' : locked === null ? 'Start or reconnect' : 'Start, reconnect or unlock'
  return `${verb} ${which}. The swarm recovers automatically when ${majority} of ${members} managers are connected${runningText}.`
}

function explainFollowUp({ otherManagers, survivor }: QuorumRecovery): string {
  const only = `After that, ${survivor?.name ?? 'it'} is the only manager.`
  if (otherManagers.length === 0) return `${only} Promote nodes until you have three.`
  const returning =
    otherManagers.length === 1
      ? 'The old manager joins again when it returns. If it is lost, remove it'
      : "Don't start several old managers together: they can form a second swarm. Remove lost ones"
  return `${only} ${returning} with docker node rm. Promote nodes until you have three managers.`
}
