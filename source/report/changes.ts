import { formatRoundedDuration } from '../basics/durations.ts'
import { formatNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { SwarmEvent } from '../swarm/cluster/cluster.ts'
import { formatUpdateState } from '../swarm/cluster/docker-format.ts'
import { explainUpdateChange } from '../swarm/cluster/updates/update-progress.ts'
import type { Bounds } from '../swarm/life/node-times.ts'
import { isPausedState, isRollbackState, type UpdateState } from '../swarm/rules/update-states.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { type DataGap, findDataGap, listDataGaps } from './data-gaps.ts'
import { type ChangeTime, measureBetween, type ReportFacts, type SwarmChange, type UpdateProgress } from './facts.ts'
import type { ClusterDiff } from './incremental-cluster.ts'
import { codeSpan, formatReportDuration, type TimeFormat } from './markdown.ts'

/** Collects the steps of each update, from its start to its end. */
export function trackUpdates() {
  const updates: TrackedUpdate[] = []
  const findLatest = (service: string) => updates.findLast(update => update.service === service)
  const addStep = (event: UpdateEvent, at: number, isNewVersion: boolean) => {
    const { service, from, to } = event
    const step = { ...event, at }
    const latest = findLatest(service)
    const isResumed = to === 'updating' && from === 'paused' && latest !== undefined && !isNewVersion
    if (to === 'updating' && !isResumed) updates.push({ service, startedAt: at, steps: [], replaced: null })
    else if (latest === undefined || hasEnded(latest))
      updates.push({ service, startedAt: null, steps: [step], replaced: null })
    else latest.steps.push(step)
  }
  return {
    /** `events`: those between the two readings of the diff. */
    add({ before, after }: ClusterDiff, events: readonly SwarmEvent[], at: number): void {
      for (const { service } of before.services) {
        const by = findReplacement(service, after.serviceById.get(service.id)?.service)
        const latest = by === null ? undefined : findLatest(service.name)
        if (by !== null && latest !== undefined && !hasEnded(latest)) latest.replaced = { at, by }
      }
      const newVersions = new Set(
        events.flatMap(event => (event.kind === 'service-image-changed' ? [event.service] : [])),
      )
      for (const event of events)
        if (event.kind === 'update-changed') addStep(event, at, newVersions.has(event.service))
    },
    result: (): readonly UpdateProgress[] => updates,
  }
}

type UpdateEvent = SwarmEvent & { readonly kind: 'update-changed' }

type TrackedUpdate = {
  readonly service: string
  readonly startedAt: number | null
  readonly steps: UpdateProgress['steps'][number][]
  replaced: UpdateProgress['replaced']
}

function hasEnded({ steps, replaced }: TrackedUpdate): boolean {
  const state = steps.at(-1)?.to
  return state === 'completed' || state === 'rollback_completed' || replaced !== null
}

/**
 * What ended a running update. Swarm drops its status when the service is changed again, and starts another update if
 * there are still tasks to replace.
 */
function findReplacement(before: Service, after: Service | undefined): 'change' | 'removal' | null {
  if (before.update?.state !== 'updating') return null
  if (after === undefined) return 'removal'
  const isSame = after.update?.startedAt === before.update.startedAt || isRollbackState(after.update?.state)
  return isSame ? null : 'change'
}

/** Whether Swarm paused the update or rolled it back. A rollback that a user requested is not a failure. */
export function hasUpdateFailed({ steps }: UpdateProgress): boolean {
  const isRequested = steps.some(({ message }) => message === REQUESTED_ROLLBACK)
  return steps.some(({ to }) => isPausedState(to) || (isRollbackState(to) && !isRequested))
}

/** Source: moby/swarmkit manager/controlapi/service.go (UpdateService) */
const REQUESTED_ROLLBACK = 'manually requested rollback'

/** Formats the changes of services, nodes and leaders, each in order of time. */
export function formatChanges(facts: ReportFacts, time: TimeFormat): readonly string[] {
  const services = [
    ...facts.changes.flatMap(change => createLine(change, formatServiceChange(change.event), time)),
    ...facts.specChanges.flatMap(({ service, settings, ...when }) =>
      createLine(when, `${codeSpan(service)} changed: ${formatNames(settings.map(codeSpan))}`, time),
    ),
    ...facts.updates.map(update => formatUpdate(update, time)),
  ].toSorted(compareTimes)
  const gaps = listDataGaps(facts.visibilityPeriods)
  const nodes = facts.changes.flatMap(change => createLine(change, formatNodeChange(change, facts.changes, gaps), time))
  const leaders = facts.changes.flatMap(change => createLine(change, formatLeaderChange(change, gaps), time))
  const sections = [
    ...formatSection('Services', services),
    ...formatSection('Nodes', nodes),
    ...formatSection('Leaders', leaders),
  ]
  return sections.length === 0 ? [] : ['## What changed', '', ...sections]
}

type Line = { readonly at: number; readonly text: string }

const compareTimes = (one: Line, other: Line) => one.at - other.at

function formatSection(title: string, lines: readonly Line[]): readonly string[] {
  if (lines.length === 0) return []
  const hiddenCount = lines.length - MAX_LINES
  return [
    `### ${title}`,
    '',
    ...lines.slice(0, MAX_LINES).map(({ text }) => `- ${text}`),
    ...(hiddenCount > 0 ? [`- and ${formatCount(hiddenCount, 'more change')}`] : []),
    '',
  ]
}

const MAX_LINES = 200

function createLine({ at, earliestAt }: ChangeTime, text: string | null, time: TimeFormat): readonly Line[] {
  if (text === null) return []
  const when =
    earliestAt === null ? time.format(at) : `between ${time.format(earliestAt)} and ${time.format(at)} (not recorded)`
  return [{ at, text: `${when} ${text}` }]
}

function formatServiceChange(event: SwarmEvent): string | null {
  switch (event.kind) {
    case 'service-created':
      return `${codeSpan(event.service)} was created`
    case 'service-removed':
      return `${codeSpan(event.service)} was removed`
    case 'service-scaled':
      return `${codeSpan(event.service)} was scaled from ${event.from} to ${event.to}`
    case 'service-image-changed':
      return `${codeSpan(event.service)} changed its image: ${codeSpan(event.from)} → ${codeSpan(event.to)}`
    default:
      return null
  }
}

function formatNodeChange(
  change: SwarmChange,
  changes: readonly SwarmChange[],
  gaps: readonly DataGap[],
): string | null {
  const { at, event } = change
  switch (event.kind) {
    case 'node-joined':
      return `${codeSpan(event.node)} joined`
    case 'node-removed':
      return `${codeSpan(event.node)} was removed`
    case 'node-renamed':
      return `${codeSpan(event.from)} was renamed to ${codeSpan(event.node)}`
    case 'node-state-changed': {
      const reason = event.message === '' ? '' : `: ${codeSpan(event.message)}`
      const isSameNodeDown = (other: SwarmEvent) => isNodeDownEvent(other) && other.node === event.node
      const wentDown = changes.findLast(other => other.at < at && isSameNodeDown(other.event))
      const downTime = wentDown && measureBetween(boundNodeChange(wentDown, gaps), boundNodeChange(change, gaps))
      const after = event.from === 'down' && downTime ? ` after ${formatReportDuration(downTime)}` : ''
      return `${codeSpan(event.node)} went from ${event.from} to ${event.to}${after}${reason}`
    }
    case 'node-availability-changed':
      return `${codeSpan(event.node)} was set from ${event.from} to ${event.to}`
    case 'node-role-changed':
      return `${codeSpan(event.node)} became a ${event.to}`
    case 'manager-reachability-changed':
      return `manager ${codeSpan(event.node)} became ${event.isReachable ? 'reachable' : 'unreachable'}`
    default:
      return null
  }
}

/** A change that the first reading after a gap shows has happened in that gap. So has the loss of a node that a new leader misses. */
function boundNodeChange({ at, event }: SwarmChange, gaps: readonly DataGap[]): Bounds {
  const hasMissedLeader = isNodeDownEvent(event) && event.from === 'unknown'
  const gap = hasMissedLeader ? gaps.findLast(({ from }) => from < at) : findDataGap(gaps, at)
  return { earliest: gap?.from ?? at, latest: at }
}

export const isNodeDownEvent = (event: SwarmEvent): event is SwarmEvent & { readonly kind: 'node-state-changed' } =>
  event.kind === 'node-state-changed' && event.to === 'down'

/** Adds how long the swarm did not answer before the new leader was seen. */
function formatLeaderChange({ at, event }: SwarmChange, gaps: readonly DataGap[]): string | null {
  if (event.kind !== 'leader-changed') return null
  const { from, to } = event
  const gap = findDataGap(gaps, at)
  const outageMs = gap === undefined ? 0 : gap.to - gap.from - gap.unrecordedMs
  const after = outageMs === 0 ? '' : `, after ${formatRoundedDuration(outageMs)} without an answer`
  if (to === null) return from === null ? 'no leader' : `${codeSpan(from)} is no longer the leader`
  return from === null
    ? `${codeSpan(to)} became the leader${after}`
    : `the leader changed from ${codeSpan(from)} to ${codeSpan(to)}${after}`
}

/** A reading in an election shows no leader. The same leader after that is no change. */
export function countLeaderChanges(changes: readonly SwarmChange[]): number {
  const leaders = changes
    .flatMap(({ event }) => (event.kind === 'leader-changed' ? [event.from, event.to] : []))
    .filter(name => name !== null)
  return leaders.filter((name, index) => index > 0 && name !== leaders[index - 1]).length
}

function formatUpdate({ service, startedAt, steps, replaced }: UpdateProgress, time: TimeFormat): Line {
  const [first] = steps
  const at = startedAt ?? first?.at ?? 0
  const formatWhen = (stepAt: number) => {
    if (startedAt !== null) return ` after ${formatRoundedDuration(stepAt - startedAt)}`
    return stepAt === at ? '' : ` at ${time.format(stepAt)}`
  }
  const stepTexts = steps.map(step => {
    const { to, below } = step
    const explanation = isRepeatedByMessage(to) ? '' : explainUpdateChange(step)
    const reason = explanation === '' ? '' : ` (${codeSpan(explanation)})`
    const after = formatWhen(step.at)
    const running = below === undefined ? '' : ` with ${below.running} of ${below.desired} running`
    return `${formatNewState(to)}${after}${running}${reason}`
  })
  const end = replaced === null ? [] : [`ended by ${ENDS[replaced.by]}${formatWhen(replaced.at)}`]
  const outcome = stepTexts.length + end.length === 0 ? ['not finished in this time span'] : [...stepTexts, ...end]
  return { at, text: `${time.format(at)} update of ${codeSpan(service)}: ${outcome.join(', ')}` }
}

const ENDS = { change: 'another change of the service', removal: 'the removal of the service' }

/** The messages of these states only repeat the state. */
const isRepeatedByMessage = (to: UpdateState): boolean =>
  to === 'updating' || to === 'completed' || to === 'rollback_completed'

const formatNewState = (state: UpdateState): string => (state === 'updating' ? 'resumed' : formatUpdateState({ state }))
