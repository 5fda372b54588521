import { runToEnd } from '../../../basics/steps.ts'
import { findCreatedService } from '../../../operations/create-service.ts'
import type { ApiReading } from '../../../swarm/api/info.ts'
import type { Cluster, SwarmEvent } from '../../../swarm/cluster/cluster.ts'
import { findSwarmEvents } from '../../../swarm/cluster/events.ts'
import { type ProcessedReading, processReading } from '../../../swarm/process-reading.ts'
import { findSelectedRow } from '../../screens/panels/rows.ts'
import { allIds, focusedPanel } from '../../screens/registry.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, withNavigation, withSwarm, withView } from '../../state/change-state.ts'
import { displayNow } from '../../state/clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { isOtherSwarm } from '../../state/hosts.ts'
import type { Reading } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { updateStatusTimes } from '../../state/status-times.ts'
import { addGap, updateTaskHistory } from '../../state/task-history.ts'
import { addReadingToTrends } from '../../state/trends.ts'
import { withoutEarlyReading } from '../connection/early-reading.ts'
import { hostName } from '../connection/explain-failure.ts'
import { findHostsIfManagersChanged } from '../connection/find-hosts.ts'
import { clusterOptionsOf, failOver, finishReading } from '../connection/polling.ts'
import { detectSimulation } from '../connection/simulation.ts'
import { planAgainIfOutdated } from '../deploy/plan-command.ts'
import { dropRevertedDeploy } from '../deploy/revert-deploy.ts'
import { hasLostSelection, selectRow, storeSelections } from '../navigation/views.ts'
import { confirmIfDue, refreshQuestion } from '../operations/ask-question.ts'
import { followOperations } from '../operations/send-operation.ts'
import { withdrawFailures } from '../operations/withdraw-failures.ts'
import { updateRecovery } from '../recovery/recovery.ts'
import { dateEvents } from './date-events.ts'

type ReceivedReading = {
  readonly requestId: number
  readonly host: number
  readonly reading: ApiReading
  readonly roundTripMs: number
  readonly tasksAgeMs?: number
  readonly processed?: ProcessedReading
}

/** Applies a reading: finds the events since the last one, and updates the progress of our own operations. */
export function onReadingReceived(before: State, received: ReceivedReading): Step {
  if (before.swarm.polling.inFlight?.requestId !== received.requestId) return stay(before)
  const state = withoutEarlyReading(before)
  const cluster = clusterFrom(received, state)
  const { snapshot } = cluster
  if (isOtherSwarm(state, received.host, snapshot.clusterId)) {
    return failOver(state, { kind: 'other-swarm', address: hostName(state, received.host) })
  }
  const reading: Reading = {
    cluster,
    receivedAt: state.now,
    roundTripMs: received.roundTripMs,
    clockOffsetMs: snapshot.takenAt === 0 ? 0 : state.now - snapshot.takenAt,
    host: received.host,
    tasksAgeMs: received.tasksAgeMs ?? 0,
  }
  const previous = state.swarm.reading?.cluster ?? null
  const events = previous === null ? [] : findSwarmEvents(previous, cluster)
  const updated: State = withSwarm(addChangesToJournal(state, reading, events), {
    reading,
    trends: addReadingToTrends(state, reading, events),
    taskHistory:
      state.settings.hasHistory === false
        ? state.swarm.taskHistory
        : updateTaskHistory(
            addGap(
              state.swarm.taskHistory,
              { link: state.swarm.polling.link, roundTripMs: received.roundTripMs },
              previous,
              cluster,
            ),
            previous,
            cluster,
          ),
    statusTimes: updateStatusTimes(state.swarm.statusTimes, cluster, displayNow(withSwarm(state, { reading }))),
    simulation: detectSimulation(state, received.host, snapshot.scenario !== ''),
  })
  const recovered = updateRecovery(finishReading(updated), previous, cluster)
  const followed = refreshQuestion(followOperations(withdrawFailures(recovered)), state.swarm.operations.running)
  const refreshed = [confirmIfDue, planAgainIfOutdated, dropRevertedDeploy].reduce(andThen, followed)
  return andThen(
    { state: selectNewService(keepPosition(refreshed.state, state), state), effects: refreshed.effects },
    findHostsIfManagersChanged,
  )
}

/** `processed` is outdated if another reading arrived in the meantime. The cluster is then built again. */
function clusterFrom({ reading, processed }: ReceivedReading, state: State): Cluster {
  const options = clusterOptionsOf(state)
  const isCurrent = processed !== undefined && processed.previous === options.previous
  return (isCurrent ? processed : runToEnd(processReading(reading, options))).cluster
}

/**
 * Keeps the selection on its object. If the object is gone, a warning says that keys now apply to another one. If the
 * reading also closed a question, the message about the question stays instead.
 */
function keepPosition(state: State, before: State): State {
  const kept = removeStaleMarks(storeSelections(state, before))
  if (before.swarm.reading === null || !hasLostSelection(state, before)) return kept
  if (before.swarm.operations.question !== null && state.swarm.operations.question === null) return kept
  return notify(kept, 'warning', `The selected item is gone${formatSelected(kept)}`)
}

/** Selects a service that the user has just created, in the first reading that has it. */
function selectNewService(state: State, previous: State): State {
  const [before, after] = [previous.swarm.reading?.cluster, state.swarm.reading?.cluster]
  if (before === undefined || after === undefined) return state
  const [created] = previous.swarm.operations.running.flatMap(({ operation }) => {
    if (operation.kind === 'create-service') return findCreatedService(operation, { before, after }) ?? []
    const isCreation = operation.kind === 'run-command' && operation.name === 'docker service create'
    return isCreation ? after.services.filter(({ service }) => !before.serviceById.has(service.id)) : []
  })
  if (created === undefined) return state
  const done = withNavigation(state, { serviceDraft: null })
  return state.ui.navigation.prompt === null ? selectRow(done, 'services', created.service.id) : done
}

/** `. Now selected: web`, or `''` if nothing is left to select. */
function formatSelected(state: State): string {
  const panel = focusedPanel(state)
  const row = findSelectedRow(state, panel)
  return row === null ? '' : `. Now selected: ${panel.fieldsOf(row, state).name ?? panel.idOf(row)}`
}

/** Marks of deleted objects would count in the next operation on all marked ones. */
function removeStaleMarks(state: State): State {
  const { marks } = currentView(state)
  const lists = Object.entries(marks)
  if (lists.every(([, ids]) => (ids ?? []).length === 0)) return state
  const remaining = lists.map(([panel, ids]) => {
    const existingIds = allIds(state, panel)
    return [panel, ids?.filter(id => existingIds.has(id))]
  })
  return withView(state, { marks: Object.fromEntries(remaining) })
}

function addChangesToJournal(state: State, next: Reading, events: readonly SwarmEvent[]): State {
  const { now } = state
  const { reading, polling } = state.swarm
  if (reading === null) return state
  const { link, pause } = polling
  const wasDisconnected = link.kind === 'no-leader' || link.kind === 'failed'
  const at = displayNow(withSwarm(state, { reading: next }))
  return addToJournal(state, [
    ...(reading.host === next.host
      ? []
      : [
          {
            kind: 'host-changed' as const,
            at,
            from: hostName(state, reading.host),
            to: hostName(state, next.host),
          },
        ]),
    ...(wasDisconnected ? [{ kind: 'answers-again' as const, at, afterMs: now - link.since }] : []),
    ...dateEvents(state, next, events),
    ...(pause === null ? [] : [{ kind: 'resumed' as const, at, pausedMs: pause.durationMs }]),
  ])
}
