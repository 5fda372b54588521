import type { ReactNode } from 'react'
import { parseTime } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { Bar } from '../components/bar.tsx'
import { useDashboardState, useTypesetter, useWidth } from '../components/contexts.ts'
import { addMargins, joinRows, type Row, type Span, span } from '../components/text/row.ts'
import { typesetterOf } from '../components/text/typesetter.ts'
import { BADGE, DANGER, PLAIN, QUIET, STRONG, WARNING } from '../components/theme/theme.ts'
import { pastBadge } from '../features/history/past-text.ts'
import { problemsOf } from '../screens/problems/problems.ts'
import { formatClockTime } from '../state/calendar.ts'
import { formatHostNumber } from '../state/hosts.ts'
import { machineOfSocket } from '../state/journal-text.ts'
import { isSimulated } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { linkRow } from './connection-text.ts'

/**
 * The name and size of the swarm and the state of the connection. Parts with a high rank are left out if the terminal
 * is narrow.
 */
export function Header(): ReactNode {
  const state = useDashboardState()
  const { measure, glyphs } = useTypesetter()
  const { rule } = glyphs
  const status = addMargins(statusRow(state))
  const between = span(` ${rule} `, QUIET)
  const room = useWidth() - measure(status) - 2
  const parts = useFittingParts(headerParts(state), between.text.length, room)
  return <Bar left={addMargins(joinRows(parts, between))} filling={span(rule, QUIET)} right={status} />
}

/** The state of the connection. In history, a mark and the connection problem at that time. */
function statusRow(state: State): Row {
  const { past } = state
  const { polling } = state.swarm
  if (past === null) return linkRow(state)
  const link = polling.link.kind === 'live' || past.moment === null ? [] : [...linkRow(state), span(' ')]
  return [...link, pastBadge(state, past)]
}

/** Parts with the highest rank are left out first. Parts with a `minWidth` are cut to that before. */
type Part = { readonly rank: number; readonly row: Row; readonly minWidth?: number }

function headerParts(state: State): readonly Part[] {
  const { settings } = state
  const { reading } = state.swarm
  const { preferences } = state.ui
  return [
    { rank: isSimulated(state) ? 3 : 5, row: [span('swarmtop', STRONG)] },
    ...(isSimulated(state) ? [{ rank: 0, row: simulationRow(state) }] : []),
    ...nameParts(state),
    ...(preferences.timeZone === 'utc' ? [{ rank: 4, row: [span('UTC')] }] : []),
    ...recordingParts(state),
    ...(settings.isReadOnly ? [{ rank: 1, row: [span(' read-only ', BADGE)] }] : []),
    ...(reading === null ? [] : [{ rank: 6, row: [span(`Engine ${reading.cluster.snapshot.engineVersion}`)] }]),
    ...(reading === null ? [] : [{ rank: 4, row: countsRow(reading.cluster, problemsOf(state).size > 0) }]),
  ]
}

/** Shows that the session is being recorded, or that the recording has stopped. */
function recordingParts(state: State): readonly Part[] {
  const { recording } = state.settings
  if (recording === undefined || (recording.startedAt === null && recording.stopReason === null)) return []
  const { dot } = typesetterOf(state).glyphs
  return [
    {
      rank: 1,
      row: [recording.stopReason === null ? span(`${dot} rec`, DANGER) : span('▲ rec stopped', WARNING)],
    },
  ]
}

/** The name of a scenario comes first. The path of its sockets matters least. */
function nameParts(state: State): readonly Part[] {
  const { settings } = state
  const { polling, reading } = state.swarm
  const scenario = reading?.cluster.snapshot.scenario ?? ''
  if (scenario === '') return [{ rank: 2, row: [sourceNameSpan(state)], minWidth: MIN_NAME_WIDTH }]
  const host = settings.hosts[polling.host] ?? ''
  const other = span(`${machineOfSocket(host)} (${formatHostNumber(settings, polling.host)})`, WARNING)
  return [
    { rank: 2, row: [span(scenario, STRONG)], minWidth: MIN_NAME_WIDTH },
    ...(polling.host === 0 ? [] : [{ rank: 2, row: [other], minWidth: MIN_NAME_WIDTH }]),
    ...(settings.source.kind === 'simulator' || polling.host > 0
      ? []
      : [{ rank: 7, row: [span(settings.source.name)], minWidth: MIN_NAME_WIDTH }]),
  ]
}

/** The speed and time of a simulation and whether it is paused, as soon as they are known. */
function simulationRow(state: State): Row {
  const status = state.swarm.simulation?.status ?? null
  if (status === null) return [span(' SIMULATION ', BADGE)]
  const speed = `${typesetterOf(state).glyphs.times}${status.speed}`
  const now = parseTime(status.now)
  const time = now === 0 ? '' : `${formatClockTime(now, state.ui.preferences.timeZone)} `
  return [span(` SIMULATION ${status.isPaused ? `paused ${speed}` : speed} ${time}`, BADGE)]
}

function countsRow(cluster: Cluster, hasProblems: boolean): Row {
  const { nodes, services, running, desired } = cluster
  const counts: readonly Row[] = [
    [span(formatCount(nodes.length, 'node'))],
    [span(formatCount(services.length, 'service'))],
    [span(`${running}/${desired} tasks`, hasProblems && running < desired ? WARNING : PLAIN)],
  ]
  return joinRows(counts)
}

/** The name from the command line or the context; the host while a fallback host answers. */
function sourceNameSpan({ settings, swarm: { polling } }: State): Span {
  if (polling.host === 0) return span(settings.source.name, STRONG)
  return span(`${settings.hosts[polling.host] ?? ''} (${formatHostNumber(settings, polling.host)})`, WARNING)
}

/** Fits the start and end of a long path, which are enough to recognise a host. */
const MIN_NAME_WIDTH = 24

/** The most important parts that fit, in their usual order. Names are cut to the remaining width. */
function useFittingParts(parts: readonly Part[], gap: number, room: number): readonly Row[] {
  const { measure, keepEnds } = useTypesetter()
  const minWidthOf = ({ row, minWidth = Number.POSITIVE_INFINITY }: Part) => Math.min(measure(row), minWidth)
  const kept = new Set<Part>()
  let left = room + gap
  for (const part of parts.toSorted((one, other) => one.rank - other.rank)) {
    const needed = minWidthOf(part) + gap
    if (needed > left && kept.size > 0) continue
    kept.add(part)
    left -= needed
  }
  return parts.flatMap(part => {
    if (!kept.has(part)) return []
    const width = Math.min(measure(part.row), minWidthOf(part) + Math.max(0, left))
    left -= width - minWidthOf(part)
    return [part.row.map(({ text, look }) => span(keepEnds(text, width), look))]
  })
}
