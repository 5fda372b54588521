import { CopyOnWrite } from '../basics/copy-on-write.ts'
import { clipPeriods, type TimeSpan, type VisibilityPeriod } from '../dashboard/features/history/replay/visibility.ts'
import { listOutages, type NodeAbsences, observeTask, updateNodeAbsences } from '../dashboard/state/node-absences.ts'
import type { HeaderLine, ReadingFacts, RecordedEntry, RecordedLine } from '../recording/line.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import { findSwarmEvents, nameJoinedNode } from '../swarm/cluster/events.ts'
import { estimateClockOffset } from '../swarm/life/node-times.ts'
import type { Task } from '../swarm/snapshot/task.ts'
import { nameChangedSettings } from './changed-settings.ts'
import { trackUpdates } from './changes.ts'
import { trackCommands } from './commands.ts'
import { listHidingGaps } from './data-gaps.ts'
import type { ChangedSettings, ReportFacts, SwarmChange, TrackedReading } from './facts.ts'
import { trackFailures } from './failures.ts'
import { type ClusterDiff, IncrementalCluster } from './incremental-cluster.ts'
import { trackProblems } from './problems.ts'
import { trackShortages } from './shortages.ts'

/**
 * Gathers the facts about one swarm from the lines of its recording. The lines must start at the beginning of the
 * recording, and their times must never go back. Readings before the span only build up the state; readings in the span
 * are compared.
 */
export function createFactGatherer(periods: readonly VisibilityPeriod[], span: TimeSpan) {
  const periodsInSpan = clipPeriods(periods, span)
  const unrecorded = periodsInSpan.filter(({ visibility }) => visibility === 'unseen')
  const gaps = listHidingGaps(periods)
  const cluster = new IncrementalCluster()
  const problems = trackProblems()
  const services = trackShortages()
  const failures = trackFailures()
  const commands = trackCommands(span.from)
  const updates = trackUpdates()
  const changes: SwarmChange[] = []
  const specChanges: ChangedSettings[] = []
  const journalEntries: { readonly at: number; readonly entry: RecordedEntry }[] = []
  const leaders: TrackedReading['leaders'][number][] = []
  const hosts = new Set<string>()
  let header: HeaderLine | null = null
  let lastLineAt = 0
  /** The time of the last reading, even if nothing had changed. `null` before the first reading in the span. */
  let readAt: number | null = null
  let hasState = false
  /** A full state, with which each run of the recorder begins, has not been compared yet. */
  let isStateReplaced = false
  let readingCount = 0
  let hasCustomPace = false
  let absences: NodeAbsences = new Map()

  const compareWithLast = (at: number, roundTripMs = 0) => {
    const diff = cluster.takeDiff()
    const { troubledParts } = cluster
    const { snapshot } = troubledParts
    absences = updateNodeAbsences(absences, snapshot.nodes, snapshot, new CopyOnWrite())
    if (diff !== null) {
      const nodeId = troubledParts.quorum.leader?.nodeId
      if (nodeId !== leaders.at(-1)?.nodeId) leaders.push({ since: at, nodeId })
      const { heartbeatMs } = snapshot.swarm
      const observe = (task: Task) => observeTask({ nodeAbsences: absences, heartbeatMs }, task)
      const clockOffsetMs = estimateClockOffset(at, roundTripMs, snapshot.takenAt)
      const reading = { at, readAt, clockOffsetMs, observe, heartbeatMs, gaps, leaders }
      services.add(diff, reading)
      failures.add(diff, reading)
      if (readAt !== null) addEvents(diff, at, readAt)
    }
    problems.add(troubledParts, at, listOutages(absences))
    readAt = at
    isStateReplaced = false
  }
  const addEvents = (diff: ClusterDiff, at: number, previousAt: number) => {
    const earliestAt = unrecorded.find(({ from, to }) => from < at && to > previousAt)?.from ?? null
    const events = findSwarmEvents(diff.before, diff.after)
    updates.add(diff, events, at)
    for (const { service } of diff.after.services) {
      const older = diff.before.serviceById.get(service.id)?.service
      const settings = older === undefined ? [] : nameChangedSettings(older, service, isStateReplaced)
      if (settings.length > 0) specChanges.push({ at, earliestAt, service: service.name, settings })
    }
    for (const event of events) if (isChange(event)) changes.push({ at, earliestAt, event })
  }
  const addReading = (reading: ReadingFacts, at: number) => {
    compareWithLast(at, reading.roundTripMs)
    readingCount += 1
    hosts.add(reading.host)
    if (reading.pace !== 1) hasCustomPace = true
  }
  const addJournalEntries = (entries: readonly RecordedEntry[], at: number) => {
    for (const entry of entries) {
      if (entry.kind === 'operation') commands.add(entry, at)
      else if (at >= span.from && OWN_ACTIONS.has(entry.kind)) journalEntries.push({ at, entry })
    }
  }

  const add = (line: RecordedLine) => {
    const { at } = line
    // The state at the start of the span is the first one to compare with.
    if (at > span.from && readAt === null && hasState) compareWithLast(span.from)
    if (at > span.to) return
    switch (line.kind) {
      case 'header':
        if (header !== null && header.begunAt !== line.begunAt) commands.stopTracking(lastLineAt)
        header = line
        break
      case 'full':
        cluster.replace(line.state)
        hasState = true
        isStateReplaced = true
        if (at >= span.from) addReading(line.reading, at)
        break
      case 'difference':
        cluster.patch(line.patch)
        if (line.reading !== null && at >= span.from) addReading(line.reading, at)
        break
      case 'told':
        addJournalEntries(line.entries, at)
        break
      case 'link':
      case 'node':
        break
    }
    lastLineAt = at
  }
  /** `null` if there were no lines. */
  const result = (): ReportFacts | null => {
    if (header === null) return null
    const shortages = services.result(span, periodsInSpan)
    return {
      header,
      span,
      readingCount,
      hosts: [...hosts],
      hasCustomPace,
      visibilityPeriods: periodsInSpan,
      size: readAt === null ? null : cluster.size,
      problems: problems.result(periodsInSpan, shortages),
      services: shortages,
      ...failures.result(cluster.nodeNames),
      changes: changes.flatMap(change => {
        const event = nameJoinedNode(change.event, cluster.nodeNames)
        return event === null ? [] : { ...change, event }
      }),
      specChanges,
      updates: updates.result(),
      commands: commands.result(),
      journalEntries,
    }
  }
  return { add, result }
}

/** Failures have their own section. Normal starts and ends of tasks are left out. */
const isChange = (event: SwarmEvent): boolean => event.kind !== 'task-ended' && !('count' in event)

/** The other entries are left out: readings and links already contain the same facts. */
const OWN_ACTIONS: ReadonlySet<RecordedEntry['kind']> = new Set([
  'sequence',
  'maintenance',
  'shell',
  'fault',
  'new-cluster',
  'membership',
])
