import { runToEnd } from '../../../basics/steps.ts'
import type { RecordedEntry } from '../../../recording/entry.ts'
import type { Cluster, SwarmEvent } from '../../../swarm/cluster/cluster.ts'
import { findSwarmEvents } from '../../../swarm/cluster/events.ts'
import { isDeploy } from '../../../swarm/cluster/updates/versions.ts'
import { processReading } from '../../../swarm/process-reading.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { withSwarm } from '../../state/change-state.ts'
import { displayNow, measureDisplayMs } from '../../state/clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { AppEvent } from '../../state/event.ts'
import { hostUrl, isOtherSwarm } from '../../state/hosts.ts'
import { nameJoinedNodes } from '../../state/journal.ts'
import { observeTask } from '../../state/node-absences.ts'
import type { Reading } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { updateStatusTimes } from '../../state/status-times.ts'
import { addGap, ONLY_REMEMBERED_TASKS, type TaskHistory, updateTaskHistory } from '../../state/task-history.ts'
import { addReadingToTrends } from '../../state/trends.ts'
import { withoutEarlyReading } from '../connection/early-reading.ts'
import { findHostsIfManagersChanged } from '../connection/find-hosts.ts'
import { clusterOptionsOf, failOver, finishReading } from '../connection/polling.ts'
import { detectSimulation } from '../connection/simulation.ts'
import { dateEvents } from './date-events.ts'

type ReceivedReading = Omit<Extract<AppEvent, { readonly kind: 'reading-received' }>, 'kind'>

/** Stores a reading, with the events since the last one. `follow` is not called for a late or refused reading. */
export function onReadingReceived(
  before: State,
  received: ReceivedReading,
  follow: (state: State, before: State, cluster: Cluster) => Step = stay,
): Step {
  if (before.swarm.polling.inFlight?.requestId !== received.requestId) return stay(before)
  const state = withoutEarlyReading(before)
  const cluster = clusterFrom(received, state)
  const { snapshot } = cluster
  if (isOtherSwarm(state, received.host, snapshot.clusterId)) {
    return failOver(state, { kind: 'other-swarm', address: hostUrl(state, received.host) })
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
  const taskHistory = extendHistory(state, reading)
  const events = previous === null ? [] : findSwarmEvents(previous, cluster, task => observeTask(taskHistory, task))
  const hasNewNames = taskHistory.nodeNames !== state.swarm.taskHistory.nodeNames
  const journal = hasNewNames ? nameJoinedNodes(state.swarm.journal, taskHistory.nodeNames) : state.swarm.journal
  const updated: State = withSwarm(addChangesToJournal(withSwarm(state, { journal }), reading, events), {
    reading,
    trends: addReadingToTrends(state, reading, events),
    taskHistory,
    earlierDeploys: addEarlierDeploys(state.swarm.earlierDeploys, previous, cluster),
    statusTimes: updateStatusTimes(state.swarm.statusTimes, cluster, displayNow(withSwarm(state, { reading }))),
    simulation: detectSimulation(state, received.host, snapshot.scenario !== ''),
  })
  return andThen(follow(finishReading(updated), state, cluster), findHostsIfManagersChanged)
}

/** A program without a history still needs to find left data, and a node that keeps failing. */
function extendHistory(
  { swarm, settings: { intervalMs, hasHistory = true }, now }: State,
  { cluster, roundTripMs }: Reading,
): TaskHistory {
  const previous = swarm.reading?.cluster ?? null
  if (!hasHistory) return updateTaskHistory(swarm.taskHistory, previous, cluster, ONLY_REMEMBERED_TASKS)
  const sinceLastMs = now - (swarm.reading?.receivedAt ?? now)
  const arrival = { link: swarm.polling.link, roundTripMs, sinceLastMs, intervalMs }
  const history = addGap(swarm.taskHistory, arrival, previous, cluster)
  return updateTaskHistory(history, previous, cluster)
}

function addEarlierDeploys(known: readonly Service[], before: Cluster | null, after: Cluster): readonly Service[] {
  if (before === null || before.snapshot.services === after.snapshot.services) return known
  const added = after.services.flatMap(({ service }) => {
    const old = before.serviceById.get(service.id)?.service ?? service
    return old !== service && isDeploy(old) && !isDeploy(service) ? old : []
  })
  return added.length === 0 ? known : [...known, ...added].slice(-MAX_EARLIER_DEPLOYS)
}

const MAX_EARLIER_DEPLOYS = 100

/** `processed` is outdated if another reading arrived or a task was restarted in the meantime. The cluster is then built again. */
function clusterFrom({ reading, processed }: ReceivedReading, state: State): Cluster {
  const options = clusterOptionsOf(state)
  const { restartedTaskIds } = state.swarm.operations
  const isCurrent =
    processed !== undefined && processed.previous === options.previous && reading.restartedTaskIds === restartedTaskIds
  if (isCurrent) return processed.cluster
  return runToEnd(processReading({ ...reading, ...(restartedTaskIds && { restartedTaskIds }) }, options)).cluster
}

function addChangesToJournal(state: State, next: Reading, events: readonly SwarmEvent[]): State {
  const { reading, polling } = state.swarm
  if (reading === null) return state
  const { link, pause } = polling
  const wasDisconnected = link.kind === 'no-leader' || link.kind === 'failed'
  const at = displayNow(withSwarm(state, { reading: next }))
  const entries = dateEvents(state, next, events)
  const isMissed = (entry: RecordedEntry) => wasDisconnected && pause === null && entry.at < at
  return addToJournal(state, [
    ...entries.filter(isMissed),
    ...(reading.host === next.host ? [] : [createHostChange(state, reading, next, at)]),
    ...(wasDisconnected ? [{ kind: 'answers-again' as const, at, afterMs: measureDisplayMs(state, link.since) }] : []),
    ...entries.filter(entry => !isMissed(entry)),
    ...(pause === null ? [] : [{ kind: 'resumed' as const, at, pausedMs: pause.durationMs }]),
  ])
}

function createHostChange(state: State, previous: Reading, next: Reading, at: number): RecordedEntry {
  const [from, to] = [previous, next].map(({ cluster }) => cluster.nodeById.get(cluster.snapshot.self.nodeId)?.name)
  const nodes = from !== undefined && to !== undefined && from !== to && { nodes: { from, to } }
  return { kind: 'host-changed', at, from: hostUrl(state, previous.host), to: hostUrl(state, next.host), ...nodes }
}
