import { formatShellCommand } from '../../../basics/shell-command.ts'
import type { Fault, NewCluster } from '../../../operations/questions/question.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { UNLOCK_COMMAND } from '../../../swarm/cluster/managers/autolock.ts'
import {
  findForcedCluster,
  lacksAddress,
  listRecoverySteps,
  type QuorumRecovery,
  type RecoveryStep,
  suggestRecovery,
  suggestRecoveryByAddresses,
} from '../../../swarm/cluster/managers/recovery.ts'
import type { PromptCommand } from '../../state/action.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, notifyNoEffect, notifyNotDone, withRecovery } from '../../state/change-state.ts'
import { listDroppedManagers } from '../../state/dropped-managers.ts'
import { type Step, stay } from '../../state/effect.ts'
import { findManagerOfHost } from '../../state/hosts.ts'
import {
  findManagerMachines,
  isElectionOverdue,
  isQuorumLost,
  listAddressesForRecovery,
  listLockedManagers,
  type ManagerMachine,
  mayHaveLostQuorum,
} from '../../state/lost-quorum.ts'
import {
  explainMissingMajority,
  isMajorityMissing,
  listKnownManagers,
  OVERDUE_ELECTION_ADVICE,
} from '../../state/manager-states.ts'
import { findAwaitedManager } from '../../state/planned-outage.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { readNow } from '../connection/polling.ts'
import { formatMachineUrl } from '../connection/simulation.ts'
import { copyText } from '../navigation/copy.ts'
import { goTo, push } from '../navigation/views.ts'
import { requestChange } from '../operations/ask-question.ts'

/**
 * `election`: the steps that do no harm while the quorum may return by itself. `lost`: how to restore it. `remaining`: the
 * steps that are left after a new cluster was forced.
 */
export type RecoveryCardContent =
  | { readonly kind: 'election'; readonly recovery: QuorumRecovery }
  | { readonly kind: 'lost'; readonly recovery: QuorumRecovery; readonly choices: readonly RecoveryChoice[] }
  | { readonly kind: 'remaining'; readonly survivor: string; readonly steps: readonly RecoveryStep[] }

/** An action that the card offers in a simulation. */
export type RecoveryChoice = { readonly id: string; readonly text: string; readonly action: Fault | NewCluster }

/** The card on the screen; `null` if there is none, or if the user has closed it. During a planned outage, it opens only on request. */
export function visibleRecoveryCard(state: State): RecoveryCardContent | null {
  const { recovery, operations } = state.swarm
  const isHidden = recovery.isCardClosed || (!recovery.isCardRequested && findAwaitedManager(state) !== null)
  return isHidden || operations.question !== null ? null : findRecoveryCard(state)
}

/** The card, even if the user has closed it. */
export function findRecoveryCard(state: State): RecoveryCardContent | null {
  const { reading, polling, recovery: recoveryState } = state.swarm
  if (reading === null) return findCardWithoutReading(state)
  if (
    isQuorumLost(state) ||
    isSurvivorStopped(state) ||
    (recoveryState.forcingOn !== null && polling.link.kind !== 'live')
  ) {
    const recovery = suggestFromReading(state, reading.cluster)
    return { kind: 'lost', recovery, choices: listChoices(state, recovery) }
  }
  if (recoveryState.isCardRequested && mayHaveLostQuorum(state)) {
    const recovery = suggestFromReading(state, reading.cluster)
    // A restart of the only manager would interrupt its start.
    if (recovery.missing.length > 0) return { kind: 'election', recovery }
  }
  const { forcedCluster } = recoveryState
  if (forcedCluster === null || polling.link.kind !== 'live') return null
  return {
    kind: 'remaining',
    survivor: forcedCluster.survivor.name,
    steps: listRecoverySteps(forcedCluster, reading.cluster),
  }
}

function suggestFromReading(state: State, cluster: Cluster): QuorumRecovery {
  const { present, absent } = findManagerMachines(state)
  return suggestRecovery(cluster, {
    survivorId: findSurvivor(state),
    upIds: present.length + absent.length === 0 ? null : present.map(({ nodeId }) => nodeId),
    leftIds: listLeftManagers(state),
    lockedNames: listLockedManagers(state),
  })
}

/** Whether the manager without a quorum has stopped answering as one: it reports no swarm, or waits for its key. */
function isSurvivorStopped(state: State): boolean {
  const { link, leaderless } = state.swarm.polling
  if (link.kind !== 'failed') return false
  return listDroppedManagers(state).length > 0 || (link.problem.kind === 'locked' && leaderless?.phase === 'no-quorum')
}

function findCardWithoutReading(state: State): RecoveryCardContent | null {
  const addresses = listAddressesForRecovery(state)
  return addresses.length === 0
    ? null
    : { kind: 'lost', recovery: suggestWithoutReading(state, addresses), choices: [] }
}

export function suggestWithoutReading(state: State, addresses: readonly string[]): QuorumRecovery {
  const { link, hasSeenLock } = state.swarm.polling
  const ownAddress = link.kind === 'no-leader' ? link.problem?.ownAddress : undefined
  return suggestRecoveryByAddresses(addresses, ownAddress, listLockedManagers(state), hasSeenLock)
}

/** The node IDs of the managers that can never vote again. A dropped manager may return with a restart. */
function listLeftManagers(state: State): readonly string[] {
  const dropped = listDroppedManagers(state).map(({ host }) => findManagerOfHost(state, host)?.id)
  return listKnownManagers(state).flatMap(({ nodeId, condition }) =>
    condition === 'left' && !dropped.includes(nodeId) ? nodeId : [],
  )
}

/**
 * The node on which a new cluster would be forced: a manager that is known to run, preferably the one we are connected
 * to.
 */
function findSurvivor(state: State): string | null {
  const { reading, polling } = state.swarm
  const { present } = findManagerMachines(state)
  const self = polling.host === reading?.host && !isSurvivorStopped(state) ? reading.cluster.snapshot.self.nodeId : null
  return present.find(({ nodeId }) => nodeId === self)?.nodeId ?? present[0]?.nodeId ?? self
}

function listChoices(state: State, { autolock }: QuorumRecovery): readonly RecoveryChoice[] {
  if (state.settings.isReadOnly) return []
  const { present, absent } = findManagerMachines(state)
  return [...absent.flatMap(choicesForAbsent), ...(autolock === 'on' ? [] : present.map(choiceForPresent))]
}

function choicesForAbsent({ nodeId, machine, state }: ManagerMachine): readonly RecoveryChoice[] {
  if (state === 'booting' || state === 'left' || state === 'locked') return []
  const action = state === 'cut' ? 'heal' : 'start'
  const text = state === 'cut' ? `heal the network of ${machine}` : `start ${machine}`
  return [{ id: `${action} ${nodeId}`, text, action: { kind: 'fault', action, nodeId, machine } }]
}

const choiceForPresent = ({ nodeId, name, machine, address }: ManagerMachine): RecoveryChoice => ({
  id: `force ${nodeId}`,
  text: `force a new cluster on ${name}`,
  action: { kind: 'new-cluster', nodeId, name, machine, address },
})

/** The line that Enter applies to; `null` if no line can be selected. */
export function selectedCardLine(state: State, card: RecoveryCardContent): string | null {
  const ids = selectableLines(card)
  const { selectedLine } = state.swarm.recovery
  return selectedLine !== null && ids.includes(selectedLine) ? selectedLine : (ids[0] ?? null)
}

function selectableLines(card: RecoveryCardContent): readonly string[] {
  if (card.kind === 'remaining') return card.steps.filter(({ isDone }) => !isDone).map(({ id }) => id)
  return card.kind === 'lost' ? card.choices.map(({ id }) => id) : []
}

/** With autolock, Docker refuses a forced new cluster. */
export const offersNewCluster = (card: RecoveryCardContent): boolean =>
  card.kind === 'lost' && card.recovery.autolock !== 'on'

/** After an election has failed, the card still opens by itself. */
export const closeRecoveryCard = (state: State): State =>
  withRecovery(
    state,
    findRecoveryCard(state)?.kind === 'election'
      ? { isCardRequested: false }
      : { isCardClosed: true, hasDetails: false },
  )

/** Handles a key while the card is on the screen; `null` if the key belongs to the screen below. */
export function pressRecoveryKey(state: State, card: RecoveryCardContent, key: string): Step | null {
  if (key === 'esc') return stay(closeRecoveryCard(state))
  if (card.kind === 'election') return null
  if (key === 'c') return card.kind === 'lost' ? copyCommand(state, card.recovery) : null
  const { hasDetails } = state.swarm.recovery
  if (key === 'tab' && offersNewCluster(card)) return stay(withRecovery(state, { hasDetails: !hasDetails }))
  const ids = selectableLines(card)
  if (ids.length === 0 || (hasDetails && offersNewCluster(card))) return null
  const index = ids.indexOf(selectedCardLine(state, card) ?? '')
  switch (key) {
    case 'up':
    case 'k':
      return stay(withRecovery(state, { selectedLine: ids[Math.max(0, index - 1)] ?? null }))
    case 'down':
    case 'j':
      return stay(withRecovery(state, { selectedLine: ids[Math.min(ids.length - 1, index + 1)] ?? null }))
    case 'enter':
      return runSelectedLine(state, card)
    default:
      return null
  }
}

function runSelectedLine(state: State, card: Exclude<RecoveryCardContent, { readonly kind: 'election' }>): Step {
  const line = selectedCardLine(state, card)
  if (card.kind === 'remaining') return stay(openStep(state, card.steps.find(({ id }) => id === line) ?? null))
  const { forcingOn } = state.swarm.recovery
  if (forcingOn !== null) return stay(notify(state, 'info', `Still forcing a new cluster on ${forcingOn}`))
  const action = card.choices.find(({ id }) => id === line)?.action
  return action === undefined ? stay(state) : requestChange(state, action)
}

/** Opens the node of the step, whose keys complete it, or the list of nodes. The banner leads back to the card. */
function openStep(state: State, step: RecoveryStep | null): State {
  const closed = withRecovery(state, { isCardClosed: true })
  const nodeId = step?.nodeId ?? null
  return nodeId === null ? goTo(closed, { kind: 'nodes' }) : push(closed, screenOf({ kind: 'node', id: nodeId }))
}

/** The notice repeats the condition: it may be all that is left on the screen when the user pastes the command. */
function copyCommand(state: State, recovery: QuorumRecovery): Step {
  const { command, survivor, otherManagers, autolock, locked } = recovery
  if (autolock === 'on') {
    const unlock = formatUnlockCommand(state, locked)
    return copyText(state, unlock, `. Run it for each manager that has restarted: ${unlock}`)
  }
  if (lacksAddress(recovery))
    return stay(
      notifyNoEffect(state, 'Not copied: type it with the Node Address of docker info. A wrong one stops the manager'),
    )
  const unlocked = autolock === 'unknown' ? 'autolock is off and ' : ''
  const condition = otherManagers.length === 0 ? 'it' : `only if ${unlocked}docker node ls fails on all managers, and`
  return copyText(
    state,
    command,
    `. Run ${condition} only on ${survivor?.name ?? 'one manager'}: ${command}`,
    'warning',
  )
}

/** A simulated machine has no shell, so the command names its socket. */
export function formatUnlockCommand({ swarm: { simulation } }: State, [first]: readonly string[]): string {
  if (simulation?.status == null || first === undefined) return UNLOCK_COMMAND
  return formatShellCommand(['docker', '-H', formatMachineUrl(simulation, first), 'swarm', 'unlock'])
}

export const RECOVERY_COMMAND: PromptCommand = {
  name: 'recovery',
  aliases: ['quorum'],
  description: 'how to recover a lost quorum',
  run: state => stay(requestRecoveryCard(state)),
}

/** Opens the card, or explains why there is none. */
export function requestRecoveryCard(state: State): State {
  const requested = withRecovery(state, { isCardClosed: false, isCardRequested: true })
  return findRecoveryCard(requested) === null ? notifyNoEffect(state, explainNoCard(state)) : requested
}

function explainNoCard(state: State): string {
  const {
    reading,
    polling: { link },
  } = state.swarm
  const isOnlyManagerSilent = link.kind === 'failed' && reading?.cluster.quorum.members.length === 1
  if (isOnlyManagerSilent || (reading !== null && isMajorityMissing(state))) return explainMissingMajority(state)
  if (link.kind === 'no-leader') {
    if (link.phase === 'no-quorum')
      return 'The quorum is lost. Start, reconnect or unlock more than half of the managers.'
    return isElectionOverdue(state)
      ? OVERDUE_ELECTION_ADVICE
      : 'The managers are electing a leader, which takes up to 90 s. Changes must wait.'
  }
  return reading === null || link.kind === 'failed'
    ? "Can't check the quorum: no data from the swarm"
    : 'Nothing to recover: the swarm has a quorum'
}

/** The engine answers once its manager is running again. `error`: why no new cluster was forced. */
export function onNewClusterAnswered(state: State, { name }: NewCluster, error: string | null): Step {
  const answered = withRecovery(state, { forcingOn: null })
  if (error === null) return readNow(answered)
  const notified = notifyNotDone(answered, 'danger', `Could not force a new cluster: ${error}`)
  return stay(addToJournal(notified, [{ kind: 'new-cluster', name, result: { kind: 'failed', text: error } }]))
}

/** Updates the recovery after each reading: the quorum is back, a new cluster was forced, or its last step is done. */
export function updateRecovery(state: State, before: State, after: Cluster): State {
  const found = before.swarm.reading === null ? null : findForcedCluster(before.swarm.reading.cluster, after)
  if (found !== null) {
    const logged = addToJournal(state, [{ kind: 'new-cluster', name: found.survivor.name, result: { kind: 'seen' } }])
    return withRecovery(logged, { forcedCluster: found, selectedLine: null, isCardClosed: false })
  }
  const { forcedCluster, isCardClosed, isCardRequested, hasDetails } = state.swarm.recovery
  // A leader without a majority still sends readings.
  if (forcedCluster === null && isCardRequested && !after.quorum.hasQuorum) return state
  if (forcedCluster === null)
    return isCardClosed || isCardRequested || hasDetails
      ? withRecovery(state, { isCardClosed: false, isCardRequested: false, hasDetails: false })
      : state
  if (listRecoverySteps(forcedCluster, after).some(({ isDone }) => !isDone)) return state
  const { name } = forcedCluster.survivor
  return addToJournal(withRecovery(state, { forcedCluster: null }), [
    { kind: 'new-cluster', name, result: { kind: 'made-good' } },
  ])
}
