import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { checkNode, checkQuorumWithoutNode } from '../../../operations/maintenance/check-node.ts'
import { findChangesMeanwhile } from '../../../operations/maintenance/find-changes.ts'
import { findForeignLock } from '../../../operations/maintenance/lock.ts'
import {
  findCurrentNode,
  type MaintainedNode,
  type Maintenance,
  type NodeCheck,
} from '../../../operations/maintenance/maintenance.ts'
import { decideNextAction } from '../../../operations/maintenance/next-action.ts'
import { locksOnRestart, UNLOCK_COMMAND, UNLOCK_KEY_COMMAND } from '../../../swarm/cluster/autolock.ts'
import { DANGER, GOOD, KEY, type Look, PLAIN, QUIET, WARNING } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { maintenanceInputOf } from './maintenance-inputs.ts'
import type { MaintenanceRow } from './maintenance-rows.ts'
import { canSkipCheck, describeWait } from './maintenance-wait.ts'

/** `text` may contain names from the cluster. */
export type MaintenanceLine = {
  readonly weight: 'plain' | 'quiet' | 'good' | 'warning' | 'danger' | 'key'
  readonly text: string
}

/** The checks of a node, for the cluster as it is now. */
export function findMaintenanceChecks(state: State, { entry, node }: MaintenanceRow): readonly NodeCheck[] {
  const { reading, maintenance } = state.swarm
  if (reading === null || entry === null || node === null || maintenance.run === null) return []
  if (AWAY.has(node.step)) return [checkQuorumWithoutNode(entry, reading.cluster)]
  if (!CHECKED.has(node.step)) return []
  return checkNode(entry, maintenance.run.maintenance, reading.cluster, maintenanceInputOf(state, reading))
}

/** Later steps need no checks: the node is already being taken down. */
const CHECKED: ReadonlySet<MaintainedNode['step']> = new Set(['waiting', 'checks'])

/** While a node may be off, the only question is whether the other managers have a quorum. */
const AWAY: ReadonlySet<MaintainedNode['step']> = new Set(['in-hand', 'returning'])

/** The step of a node in a word or two, or the user who has locked the node. */
export function formatMaintenanceStep(state: State, { node, lock }: MaintenanceRow): string {
  if (node === null) return lock === null ? '' : `by ${lock.by}${formatAge(state, lock.since)}`
  const { run } = state.swarm.maintenance
  switch (node.step) {
    case 'waiting':
      return run?.phase === 'proposed' ? '' : 'waiting'
    case 'checks':
      return 'checking'
    case 'moving':
      return node.renewing === null ? 'moving services' : `moving ${node.renewing.name}`
    case 'draining':
      return 'draining'
    case 'emptying':
      return 'emptying'
    case 'in-hand':
      return 'your turn'
    case 'returning':
      return 'coming back'
    case 'activating':
      return node.before === 'active' ? 'activating' : 'restoring'
    case 'spreading':
      return 'rebalance?'
    case 'over':
      return node.outcome === 'done' ? 'finished' : 'skipped'
    default:
      return assertNever(node.step)
  }
}

function formatAge({ now }: State, since: number): string {
  return since === 0 ? '' : `, ${formatShortDuration(Math.max(0, now - since))}`
}

/** The progress of the maintenance, for other screens; `null` if there is nothing to report. */
export function maintenanceReminder(state: State): MaintenanceLine | null {
  const { reading, maintenance } = state.swarm
  const { run } = maintenance
  const node = run === null || reading === null ? null : findCurrentNode(run.maintenance, reading.cluster)
  if (run === null || node === null || currentView(state).screen.kind === 'maintenance') return null
  if (run.phase === 'found') return line('warning', `unfinished maintenance of ${node.name}`)
  if (run.phase !== 'going') return null
  if (run.failedSave !== null) return line('danger', "maintenance on hold: can't save its progress")
  if (run.maintenance.held !== null)
    return line('warning', `maintenance on hold: ${formatHoldReason(state, run.maintenance)}`)
  const row = { nodeId: node.nodeId, name: node.name, entry: null, node, lock: null }
  return line(
    needsUser(state) ? 'warning' : 'plain',
    `maintenance of ${node.name}: ${formatMaintenanceStep(state, row)}`,
  )
}

export function needsUser({ swarm: { maintenance } }: State): boolean {
  const { run } = maintenance
  if (run?.phase !== 'going') return false
  const { held, nodes } = run.maintenance
  if (held !== null) return held.by !== 'person'
  return run.failedSave !== null || nodes.some(({ step }) => step === 'in-hand' || step === 'spreading')
}

/** The steps for a node and the index of the current one. −1: not started or skipped. The number of steps: done. */
export function listMaintenanceSteps(
  { maintenance }: MaintenanceRun,
  node: MaintainedNode,
): { readonly steps: readonly string[]; readonly at: number } {
  const isGraceful = maintenance.manner === 'graceful'
  const steps = ['checks', ...(isGraceful ? ['move services'] : []), 'drain', 'empty', 'your turn', 'back', 'activate']
  const names: Readonly<Record<MaintainedNode['step'], string>> = {
    waiting: '',
    checks: 'checks',
    moving: 'move services',
    draining: 'drain',
    emptying: 'empty',
    'in-hand': 'your turn',
    returning: 'back',
    activating: 'activate',
    spreading: 'activate',
    over: '',
  }
  const isDone = node.step === 'over' && node.outcome === 'done'
  return { steps, at: isDone ? steps.length : steps.indexOf(names[node.step]) }
}

/** The current situation and the possible actions. The first lines say what the user has to do. */
export function maintenanceLines(state: State): readonly MaintenanceLine[] {
  const { reading, maintenance } = state.swarm
  const { run, fileError } = maintenance
  const errors = fileError === null ? [] : [line('warning', fileError)]
  if (run === null || reading === null) return [...errors, ...noRunLines(state)]
  const node = findCurrentNode(run.maintenance, reading.cluster)
  return [...errors, ...runLines(state, run, node)]
}

function noRunLines(state: State): readonly MaintenanceLine[] {
  if (state.past !== null) {
    return [line('quiet', 'The progress of a maintenance is not recorded. Its steps are in Events.')]
  }
  if (state.settings.isReadOnly)
    return [line('quiet', "Read-only: you can see maintenance by others, but can't start one")]
  const key = keyHint(state, 'maintenance', name => `, then press ${name}`)
  return [line('quiet', `You have no maintenance running. Select or mark nodes${key}.`)]
}

function runLines(state: State, run: MaintenanceRun, node: MaintainedNode | null): readonly MaintenanceLine[] {
  const { maintenance } = run
  if (run.isConfirmingAbort) return abortLines(state, run, node)
  switch (run.phase) {
    case 'proposed':
      return [
        proposalLine(state, maintenance),
        ...unlockKeyLines(state, maintenance.nodes),
        keyLine(
          state,
          ['go-on', 'start'],
          ['change-manner', maintenance.manner === 'plain' ? 'graceful' : 'plain'],
          ['skip', 'skip'],
          ['back', 'cancel'],
        ),
      ]
    case 'found':
      return [
        line(
          'warning',
          `Started by ${maintenance.by} ${formatShortDuration(Math.max(0, state.now - maintenance.startedAt))} ago, stopped ${formatPosition(node)}`,
        ),
        ...changeLines(state, maintenance),
        ...unlockKeyLines(state, maintenance.nodes),
        keyLine(state, ['go-on', 'continue'], ['give-up', 'abort']),
      ]
    case 'elsewhere':
      return [
        line('warning', `${run.otherSession} is running this maintenance`),
        keyLine(state, ['take-over', 'take over']),
      ]
    case 'going':
      return goingLines(state, run, node)
    case 'over':
      return [line('good', formatResult(maintenance)), keyLine(state, ['go-on', 'close'])]
    default:
      return assertNever(run.phase)
  }
}

/** Says "Ready" only if the checks of all nodes pass. */
function proposalLine(state: State, maintenance: Maintenance): MaintenanceLine {
  const { nodes } = maintenance
  const checks = nodes.slice(0, MAX_CHECKED_NODES).flatMap(node => {
    const { nodeId, name } = node
    const entry = state.swarm.reading?.cluster.nodeById.get(nodeId) ?? null
    return findMaintenanceChecks(state, { nodeId, name, entry, node, lock: null })
  })
  const failed = checks.filter(({ verdict }) => verdict === 'bad' || verdict === 'refused').length
  const where = nodes.length > MAX_CHECKED_NODES ? ` on the first ${MAX_CHECKED_NODES} nodes` : ''
  if (failed > 0)
    return line(
      'warning',
      `${formatCount(failed, 'check')} failed${where}. The maintenance will go on hold before the drain.`,
    )
  const isOpen = where !== '' || checks.some(({ verdict }) => verdict === 'waits')
  return line('plain', `${isOpen ? 'No check failed so far' : 'Ready'}. ${formatPlan(maintenance)}`)
}

/** The checks of one node examine all others. */
const MAX_CHECKED_NODES = 30

function goingLines(state: State, run: MaintenanceRun, node: MaintainedNode | null): readonly MaintenanceLine[] {
  const { maintenance, failedSave } = run
  if (failedSave !== null) {
    return [
      line('danger', `On hold, because its progress can't be saved: ${failedSave.error}`),
      keyLine(state, ['go-on', 'retry'], ['take-over', 'overwrite the file']),
    ]
  }
  if (node === null) return []
  if (maintenance.held !== null) return heldLines(state, maintenance, node)
  const text = describeWait(state, run)
  switch (node.step) {
    case 'in-hand':
      return [
        ...(isNeededForQuorum(state, node)
          ? [line('danger', `${node.name} is empty, but keep it on: the quorum needs it`)]
          : [line('good', `${node.name} is empty. Do your work, then continue.`), ...handedOverLines(state, node)]),
        ...unlockLines(state, node),
        keyLine(state, ['go-on', 'continue'], ['skip', 'skip'], ['give-up', 'abort']),
      ]
    case 'spreading':
      return rebalanceLines(state, node)
    default:
      return [
        line('plain', text),
        ...(node.step === 'returning' && node.steadySince === null ? unlockLines(state, node) : []),
        keyLine(
          state,
          ['hold', 'hold'],
          canSkipCheck(state, run) && ['skip-check', 'skip the wait'],
          ['skip', 'skip'],
          ['give-up', 'abort'],
        ),
      ]
  }
}

function unlockKeyLines(state: State, nodes: readonly MaintainedNode[]): readonly MaintenanceLine[] {
  const names = nodes.flatMap(node => (node.step !== 'over' && needsUnlock(state, node) ? node.name : []))
  const text = `Autolock is on: you need the unlock key to restart ${formatNames(names)}. Get it now: ${UNLOCK_KEY_COMMAND}`
  return names.length === 0 ? [] : [line('warning', text)]
}

const unlockLines = (state: State, node: MaintainedNode): readonly MaintenanceLine[] =>
  needsUnlock(state, node) ? [line('warning', `After a restart, run ${UNLOCK_COMMAND} on ${node.name}`)] : []

function needsUnlock({ swarm: { reading } }: State, { nodeId }: MaintainedNode): boolean {
  const entry = reading?.cluster.nodeById.get(nodeId)
  return reading !== null && entry !== undefined && locksOnRestart(entry, reading.cluster)
}

/** Whether another manager has failed since the drain, so that this one must stay on. */
function isNeededForQuorum({ swarm: { reading } }: State, { nodeId }: MaintainedNode): boolean {
  const entry = reading?.cluster.nodeById.get(nodeId)
  return (
    reading !== null &&
    entry?.node.state === 'ready' &&
    reading.cluster.quorum.members.some(member => member.nodeId === nodeId) &&
    checkQuorumWithoutNode(entry, reading.cluster).verdict !== 'good'
  )
}

function rebalanceLines(state: State, { name }: MaintainedNode): readonly MaintenanceLine[] {
  const uneven = state.swarm.reading === null ? [] : maintenanceInputOf(state, state.swarm.reading).unevenServices
  return [
    line('good', `${name} is active again. Its old tasks stay on the other nodes.`),
    line('plain', `Now unbalanced: ${formatNames(uneven)}`),
    keyLine(state, ['rebalance', 'rebalance'], ['go-on', 'skip']),
  ]
}

/** A check that has put the maintenance on hold may pass later. The maintenance still waits for the user then. */
function formatHoldReason(state: State, maintenance: Maintenance): string {
  const { held } = maintenance
  const { reading } = state.swarm
  if (held?.by !== 'check' || reading === null) return held?.reason ?? ''
  if (findCurrentNode(maintenance, reading.cluster)?.step !== 'checks') return held.reason
  const next = decideNextAction({ ...maintenance, held: null }, maintenanceInputOf(state, reading))
  return next.kind === 'changed' && next.maintenance.held === null ? 'the checks pass now' : held.reason
}

function heldLines(state: State, maintenance: Maintenance, node: MaintainedNode): readonly MaintenanceLine[] {
  const { held } = maintenance
  if (held === null) return []
  const entry = state.swarm.reading?.cluster.nodeById.get(node.nodeId)
  // The lock of another user stays on the node until the drain replaces it.
  const isTakenOver = node.accepted.includes('lock') && node.before === null
  const isLocked = entry !== undefined && !isTakenOver && findForeignLock(entry.node, maintenance) !== null
  const isDrainedAgain = node.step === 'draining' && held.cause?.detail.kind === 'availability-changed'
  return [
    line(held.by === 'person' ? 'warning' : 'danger', `On hold: ${formatHoldReason(state, maintenance)}`),
    keyLine(
      state,
      ['go-on', held.by === 'person' ? 'continue' : isDrainedAgain ? 'drain again' : 'retry'],
      held.accepts.length > 0 && ['skip-check', 'continue anyway'],
      isLocked && ['take-over', 'take over'],
      ['skip', 'skip'],
      ['give-up', 'abort'],
    ),
  ]
}

/**
 * The observed state of the machine since it was handed to the user. Swarm marks a node as Down only after missing its
 * heartbeats for a while, so the machine was off for longer than we saw.
 */
function handedOverLines(
  { now, swarm: { reading } }: State,
  { handedOver, nodeId }: MaintainedNode,
): readonly MaintenanceLine[] {
  if (handedOver === null) return []
  const { sawDownAt, sawBackAt, version } = handedOver
  if (sawDownAt !== null && sawBackAt !== null) {
    return [
      line(
        'plain',
        `Back online for ${formatShortDuration(Math.max(0, now - sawBackAt))}, after at least ${formatShortDuration(Math.max(SECOND_MS, sawBackAt - sawDownAt))} offline`,
      ),
    ]
  }
  if (sawDownAt !== null) return [line('warning', `Offline for ${formatShortDuration(Math.max(0, now - sawDownAt))}`)]
  const entry = reading?.cluster.nodeById.get(nodeId)
  return entry !== undefined && entry.node.version > version
    ? [line('plain', 'Online, maybe after a quick restart')]
    : [line('quiet', 'Still online. A reboot is optional.')]
}

function abortLines(
  state: State,
  { maintenance }: MaintenanceRun,
  node: MaintainedNode | null,
): readonly MaintenanceLine[] {
  const hasStarted = node !== null && node.before !== null
  return [
    line('danger', `Abort the maintenance of ${formatCount(maintenance.nodes.length, 'node')}?`),
    keyLine(
      state,
      ['give-up', hasStarted ? `abort and set ${node.name} to ${node.before}` : 'abort'],
      hasStarted && ['leave-as-is', `abort and leave ${node.name} as it is`],
    ),
    line('key', 'Any other key: do not abort'),
  ]
}

function changeLines({ swarm: { reading } }: State, maintenance: Maintenance): readonly MaintenanceLine[] {
  const changes = reading === null ? [] : findChangesMeanwhile(maintenance, reading.cluster)
  return changes.length === 0
    ? [line('plain', 'Nothing has changed since then')]
    : [
        ...changes.slice(0, MAX_CHANGES).map(change => line('danger', `Since then: ${change}`)),
        ...(changes.length > MAX_CHANGES
          ? [line('danger', `and ${formatCount(changes.length - MAX_CHANGES, 'more change')}`)]
          : []),
      ]
}

const MAX_CHANGES = 6

function formatPlan({ nodes, manner }: Maintenance): string {
  const how = `${manner === 'graceful' ? 'drained gracefully' : 'drained'}, handed to you, then activated.`
  const [first] = nodes
  return nodes.length === 1 ? `${first?.name} will be ${how}` : `${nodes.length} nodes, one at a time: each is ${how}`
}

function formatPosition(node: MaintainedNode | null): string {
  return node === null ? 'at the end' : `at ${node.name}`
}

function formatResult({ nodes }: Maintenance): string {
  const done = nodes.filter(({ outcome }) => outcome === 'done').length
  const skipped = nodes.length - done
  if (done === 0) return `Stopped: no nodes done, ${skipped} skipped`
  return `Finished: ${formatCount(done, 'node')}${skipped === 0 ? '' : `, ${skipped} skipped`}`
}

/** `Enter start  x skip`: the keys for these actions, without those that the user has unbound. */
function keyLine(state: State, ...keys: readonly (readonly [name: string, words: string] | false)[]): MaintenanceLine {
  const hints = keys.map(key => (key === false ? '' : keyHint(state, key[0], name => `${name} ${key[1]}`)))
  return line('key', hints.filter(Boolean).join('  '))
}

const line = (weight: MaintenanceLine['weight'], text: string): MaintenanceLine => ({ weight, text })

export const LINE_LOOKS: Readonly<Record<MaintenanceLine['weight'], Look>> = {
  plain: PLAIN,
  quiet: QUIET,
  good: GOOD,
  warning: WARNING,
  danger: DANGER,
  key: KEY,
}
