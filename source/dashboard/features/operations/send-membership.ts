import { formatMembershipCommand, type MembershipChange } from '../../../operations/membership/membership-change.ts'
import type { MembershipResult } from '../../../recording/entry.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, notifyNotDone, withNavigation, withOperations, withPolling } from '../../state/change-state.ts'
import { andThen, type Effect, type Step, stay } from '../../state/effect.ts'
import { createNodeTarget, listUsableHosts } from '../../state/hosts.ts'
import { createInitialState } from '../../state/initial-state.ts'
import { describeMembership } from '../../state/journal-text.ts'
import { keyHint } from '../../state/key-hints.ts'
import { OVERVIEW } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { abandonReading, readNow, stopWatching } from '../connection/polling.ts'

/** Sends the change to the engine that it concerns. */
export function sendMembership(state: State, change: MembershipChange): Step {
  const nodeId = change.action === 'leave' ? change.nodeId : null
  const entry = state.swarm.reading?.cluster.nodeById.get(nodeId ?? '')
  const effect: Effect =
    change.action === 'leave' && entry !== undefined
      ? { kind: 'leave-swarm', target: createNodeTarget(state, entry), change }
      : { kind: 'change-membership', change }
  const sent = report(withOperations(state, { pendingMembership: change }), change, { kind: 'asked' })
  return { state: sent, effects: [effect] }
}

/** `error`: `null` on success. The readings show the rest: a new node, or one that goes down. */
export function onMembershipAnswered(before: State, change: MembershipChange, error: string | null): Step {
  const state = withOperations(before, { pendingMembership: null })
  if (error !== null) {
    const failed = report(state, change, { kind: 'failed', text: error })
    if (change.action !== 'leave' || change.nodeId === null) return readNow(failed)
    return stay(
      notifyNotDone(failed, 'warning', `Run this on ${change.name}. ${error}`, formatMembershipCommand(change)),
    )
  }
  const changed =
    change.action === 'init' || isLastConnection(state, change) ? startOver(state, change.host) : stay(state)
  return andThen(changed, next => readNow(report(next, change, { kind: 'done' })))
}

function report(state: State, { action, name }: MembershipChange, result: MembershipResult): State {
  const entry = { kind: 'membership', action, name, result } as const
  const { text } = describeMembership(entry)
  const hints = [
    keyHint(state, 'join', key => `. ${key} adds a node`),
    keyHint(state, 'create-service', key => `. ${key} creates a service`),
  ]
  const hint = action === 'init' && result.kind === 'done' && hints.some(Boolean) ? `${hints.join('')}.` : ''
  // The next reading reports a new node.
  const entries = action === 'join' && result.kind === 'done' ? [] : [entry]
  const logged = addToJournal(state, entries)
  return result.kind === 'failed' ? notifyNotDone(logged, 'danger', text) : notify(logged, 'info', text + hint)
}

/** Whether the connected engine has left, and no other manager can be asked instead. */
function isLastConnection({ settings, swarm: { reading } }: State, change: MembershipChange): boolean {
  if (change.action !== 'leave' || change.nodeId !== null) return false
  return reading === null || reading.cluster.quorum.members.length === 1 || listUsableHosts(settings).length === 1
}

/** Drops all data of the old swarm, and connects to `host`. Request IDs continue, so that late answers are dropped. */
function startOver(before: State, host: number): Step {
  return andThen(andThen(abandonReading(before), stopWatching), state => {
    const { settings, now, ui } = state
    const { polling, operations, simulation, journal } = state.swarm
    const fresh = createInitialState({ settings, now, ...ui.size }).swarm
    const swarm = { ...fresh, simulation, journal, operations: { ...fresh.operations, lastId: operations.lastId } }
    const home = withNavigation({ ...state, swarm }, { stack: [OVERVIEW], previousStack: null, savedViews: {} })
    const connecting = withPolling(home, { host, lastRequestId: polling.lastRequestId })
    return { state: connecting, effects: state.swarm.log === null ? [] : [{ kind: 'unfollow-logs' }] }
  })
}
