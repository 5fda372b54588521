import { formatAlternatives, formatList, formatNames } from '../../../basics/name-lists.ts'
import { formatLocked } from '../../../swarm/cluster/managers/autolock.ts'
import type { QuorumRecovery } from '../../../swarm/cluster/managers/recovery.ts'
import { RESCUE_MANAGER } from '../../../swarm/connection/engine-problem.ts'
import { BLANK_LINE, type Passage, type Prose } from '../../../text/passage.ts'
import { span } from '../../../text/row.ts'
import { DANGER, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { listDroppedManagers } from '../../state/dropped-managers.ts'
import { findLostAddressRisk } from '../../state/lost-address.ts'
import type { State } from '../../state/state.ts'
import { formatUnlockCommand, type RecoveryCardContent, suggestWithoutReading } from './recovery.ts'

/** The card shows the most detailed version that fits. */
export const RECOVERY_DETAILS = ['whole', 'brief', 'minimal'] as const
export type RecoveryDetail = (typeof RECOVERY_DETAILS)[number]

/** The numbered steps of the card about a lost quorum, the safest first. */
export function explainRecovery(
  state: State,
  { recovery, choices }: RecoveryCardContent & { readonly kind: 'lost' },
  detail: RecoveryDetail,
): readonly Passage[] {
  // If machines can be started from the card, its choices say so in fewer lines.
  const isReturnImplied = detail === 'minimal' && choices.length > 0 && recovery.autolock !== 'on'
  const dropped = listDroppedManagers(state).map(({ name }) => name)
  const steps = [
    ...(dropped.length > 0 ? [explainRescue(dropped)] : []),
    // The check protects from the forced cluster, which autolock rules out.
    ...(dropped.length > 0 && recovery.autolock === 'on' ? [] : explainCheck(recovery, dropped, detail)),
    ...(isReturnImplied ? [] : [explainReturn(state, recovery, detail)]),
    recovery.autolock === 'on' ? explainRestore(recovery, detail) : explainNewCluster(state, recovery, detail),
  ]
  return [...recovery.left.map(({ name }) => toWarning(`${name} has left the swarm.`)), ...numberSteps(steps, detail)]
}

export const listHarmlessSteps = (state: State, recovery: QuorumRecovery): readonly Passage[] =>
  numberSteps([...explainCheck(recovery, [], 'brief'), explainReturn(state, recovery, 'brief')], 'brief')

/**
 * The steps that do no harm during an election, before the first reading. The only manager has none: a restart would
 * interrupt its start.
 */
export function explainHarmlessRecovery(state: State): readonly Passage[] {
  const { link } = state.swarm.polling
  const recovery = suggestWithoutReading(state, link.kind === 'no-leader' ? (link.problem?.managers ?? []) : [])
  return recovery.missing.length === 0 ? [] : listHarmlessSteps(state, recovery)
}

/** The second page of the card: what a forced new cluster does, and the steps after it. */
export function explainAfterNewCluster(
  { survivor, otherManagers }: QuorumRecovery,
  detail: RecoveryDetail,
): readonly Passage[] {
  const name = survivor?.name ?? 'that manager'
  // Before the first reading, a manager's name is its address, which `docker node rm` does not accept.
  const others = survivor?.address ? formatList(otherManagers.map(({ name }) => name)) : 'the lost managers'
  const returning =
    otherManagers.length === 1
      ? 'If it returns before that, it joins again.'
      : "Until then, don't start them together: they can form a second swarm."
  const remove: RecoveryAdvice = {
    action: `Remove ${others}`,
    rest: ` with docker node rm, which deletes a node's labels. ${returning}`,
  }
  const promote: RecoveryAdvice = { action: 'Promote workers', rest: ' until you have three managers.' }
  return [
    { text: 'Services, networks, secrets, configs and workers stay.' },
    { text: `The tasks on ${name} restart.` },
    toWarning(`The command drops --data-path-addr. If you use it, add it again.`),
    ...(detail === 'whole' ? [BLANK_LINE] : []),
    ...numberSteps(otherManagers.length === 0 ? [promote] : [remove, promote], detail),
  ]
}

/** One step. Its sentence is `action`, which is emphasised, and `rest`. */
type RecoveryAdvice = { readonly action: string; readonly rest: string; readonly below?: readonly Passage[] }

const numberSteps = (steps: readonly RecoveryAdvice[], detail: RecoveryDetail): readonly Passage[] =>
  steps.flatMap(({ action, rest, below = [] }, index) => [
    { sign: `${index + 1}. `, signLook: STRONG, text: [span(action, STRONG), span(rest)] },
    ...below,
    ...(detail === 'whole' ? [BLANK_LINE] : []),
  ])

const toWarning = (text: string): Prose => ({ sign: '▲ ', signLook: WARNING, text })

const explainRescue = (dropped: readonly string[]): RecoveryAdvice => ({
  action: `On ${formatList(dropped)}, ${RESCUE_MANAGER}`,
  rest: '. It reports no swarm, but may have the last copy.',
  below: [{ sign: '✗ ', text: 'An init or a join there deletes that copy.', look: DANGER }],
})

/** A manager that is cut off looks exactly like the only one left. A locked or dropped manager can't answer. */
function explainCheck(
  { survivor, otherManagers, locked }: QuorumRecovery,
  dropped: readonly string[],
  detail: RecoveryDetail,
): readonly RecoveryAdvice[] {
  const others = otherManagers
    .filter(({ name }) => !locked.includes(name) && !dropped.includes(name))
    .map(({ name, address }) => (address === '' || detail === 'minimal' ? name : `${name} (${address})`))
  if (others.length === 0) return []
  const result =
    survivor === null
      ? 'the swarm runs: connect to that manager, and'
      : `only ${survivor.name} is cut off: fix its network, and`
  return [
    {
      action: 'Run docker node ls',
      rest: ` on ${formatList(others, MAX_NAMED[detail])}. If one answers, ${result} stop here.`,
    },
  ]
}

const MAX_NAMED: Readonly<Record<RecoveryDetail, number>> = { whole: 6, brief: 4, minimal: 2 }

function explainReturn(state: State, recovery: QuorumRecovery, detail: RecoveryDetail): RecoveryAdvice {
  const { members, majority, up, missing, autolock, locked } = recovery
  if (up.length + missing.length < majority)
    return { action: 'Too few managers are left', rest: `: ${majority} of ${members} are needed.` }
  if (missing.length === 0) return { action: 'Restart the engine', rest: ': its manager runs, but is not the leader.' }
  const which = formatReturning(recovery)
  const goal =
    detail === 'minimal' ? '.' : `. The swarm recovers when ${majority} of ${members} managers are connected.`
  if (autolock === 'off') return { action: `Start or reconnect ${which}`, rest: goal }
  if (autolock === 'unknown') return { action: `Start, reconnect or unlock ${which}`, rest: goal }
  const areAllLocked = missing.every(({ name }) => locked.includes(name))
  const known = locked.length === 0 || areAllLocked ? '' : ` ${formatLocked(locked)}.`
  return {
    action: `${areAllLocked ? 'Unlock' : 'Start and unlock'} ${which}`,
    rest: `.${known} This command waits there until ${majority} of ${members} managers are unlocked:`,
    below: [{ command: formatUnlockCommand(state, locked) }],
  }
}

/** `m2 or m3`, `m2 and m3`, `2 of m2, m3, m4, m5`. */
function formatReturning({ missing, neededCount, survivor }: QuorumRecovery): string {
  const names = missing.map(({ name }) => name)
  if (survivor === null) return 'managers'
  if (neededCount === names.length) return formatList(names)
  return neededCount === 1 ? formatAlternatives(names) : `${neededCount} of ${formatNames(names)}`
}

function explainNewCluster(state: State, recovery: QuorumRecovery, detail: RecoveryDetail): RecoveryAdvice {
  const { survivor, otherManagers, autolock, command } = recovery
  const lostAddress = findLostAddressRisk(state)
  const danger =
    otherManagers.length === 0
      ? `Restarts all tasks on ${survivor?.name ?? 'it'}.`
      : 'If the other managers still work, this deletes their recent changes.'
  return {
    action: 'Last resort',
    rest: `, on ${survivor === null ? 'one manager, with its address' : `${survivor.name} only`}${formatCondition(recovery)}:`,
    below: [
      ...(lostAddress === null ? [] : [toWarning(`${lostAddress.text}. The command keeps the old one.`)]),
      ...(autolock === 'unknown'
        ? [toWarning(detail === 'minimal' ? 'Not with autolock: Docker refuses then.' : AUTOLOCK_WARNING)]
        : []),
      { command },
      { sign: '✗ ', text: danger, look: DANGER },
    ],
  }
}

const AUTOLOCK_WARNING =
  'Not with autolock, which is on if this file says ENCRYPTED: /var/lib/docker/swarm/certificates/swarm-node.key'

const explainRestore = (recovery: QuorumRecovery, detail: RecoveryDetail): RecoveryAdvice => ({
  action: 'Last resort',
  rest: `${formatCondition(recovery)}: restore a backup that was made without autolock. See swarmtop manual troubleshooting.`,
  below: [
    toWarning(`Don't force a new cluster${detail === 'minimal' ? '' : ': with autolock, that stops the manager'}.`),
  ],
})

function formatCondition({ otherManagers: [first, ...more] }: QuorumRecovery): string {
  if (first === undefined) return ''
  return more.length === 0 ? `, if ${first.name} is lost for good` : ', if the others are lost for good'
}
