import type { ReactNode } from 'react'
import { parseTime } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { Bar } from '../components/bar.tsx'
import { useDashboardState, useLooks, useWidth } from '../components/contexts.ts'
import { addMargins, cutMiddle, joinRows, type Row, rowWidth, type Span, span } from '../components/text/row.ts'
import { visibleText } from '../components/text/visible-text.ts'
import { BADGE, DANGER, glyphsOf, type Looks, PLAIN, QUIET, STRONG, WARNING } from '../components/theme/theme.ts'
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
  const looks = useLooks()
  const { rule } = glyphsOf(looks)
  const status = addMargins(statusRow(state, looks))
  const between = span(` ${rule} `, QUIET)
  const room = useWidth() - rowWidth(status, looks) - 2
  const parts = fitParts(headerParts(state, looks), between.text.length, room, looks)
  return <Bar left={addMargins(joinRows(parts, between))} filling={span(rule, QUIET)} right={status} />
}

/** The state of the connection. In history, a mark and the connection problem at that time. */
function statusRow(state: State, looks: Looks): Row {
  const { past } = state
  const { polling } = state.swarm
  if (past === null) return linkRow(state, looks)
  const link = polling.link.kind === 'live' || past.moment === null ? [] : [...linkRow(state, looks), span(' ')]
  return [...link, pastBadge(state, past)]
}

/** Parts with the highest rank are left out first. Parts with a `minWidth` are cut to that before. */
type Part = { readonly rank: number; readonly row: Row; readonly minWidth?: number }

function headerParts(state: State, looks: Looks): readonly Part[] {
  const { settings } = state
  const { reading } = state.swarm
  const { preferences } = state.ui
  return [
    { rank: isSimulated(state) ? 3 : 5, row: [span('swarmtop', STRONG)] },
    ...(isSimulated(state) ? [{ rank: 0, row: simulationRow(state, looks) }] : []),
    ...nameParts(state),
    ...(preferences.timeZone === 'utc' ? [{ rank: 4, row: [span('UTC')] }] : []),
    ...recordingParts(state, looks),
    ...(settings.isReadOnly ? [{ rank: 1, row: [span(' read-only ', BADGE)] }] : []),
    ...(reading === null ? [] : [{ rank: 6, row: [span(`Engine ${reading.cluster.snapshot.engineVersion}`)] }]),
    ...(reading === null ? [] : [{ rank: 4, row: countsRow(reading.cluster, problemsOf(state).size > 0, looks) }]),
  ]
}

/** Shows that the session is being recorded, or that the recording has stopped. */
function recordingParts({ settings }: State, looks: Looks): readonly Part[] {
  const { recording } = settings
  if (recording === undefined || (recording.startedAt === null && recording.stopReason === null)) return []
  const { dot, warning } = glyphsOf(looks)
  return [
    {
      rank: 1,
      row: [recording.stopReason === null ? span(`${dot} rec`, DANGER) : span(`${warning} rec stopped`, WARNING)],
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
function simulationRow({ swarm: { simulation }, ui: { preferences } }: State, looks: Looks): Row {
  const status = simulation?.status ?? null
  if (status === null) return [span(' SIMULATION ', BADGE)]
  const speed = `${glyphsOf(looks).times}${status.speed}`
  const now = parseTime(status.now)
  const time = now === 0 ? '' : `${formatClockTime(now, preferences.timeZone)} `
  return [span(` SIMULATION ${status.isPaused ? `paused ${speed}` : speed} ${time}`, BADGE)]
}

function countsRow(cluster: Cluster, hasProblems: boolean, looks: Looks): Row {
  const { nodes, services, running, desired } = cluster
  const counts: readonly Row[] = [
    [span(formatCount(nodes.length, 'node'))],
    [span(formatCount(services.length, 'service'))],
    [span(`${running}/${desired} tasks`, hasProblems && running < desired ? WARNING : PLAIN)],
  ]
  return joinRows(counts, span(` ${glyphsOf(looks).separator} `, QUIET))
}

/** The name from the command line or the context; the host while a fallback host answers. */
function sourceNameSpan({ settings, swarm: { polling } }: State): Span {
  if (polling.host === 0) return span(settings.source.name, STRONG)
  return span(`${settings.hosts[polling.host] ?? ''} (${formatHostNumber(settings, polling.host)})`, WARNING)
}

/** Fits the start and end of a long path, which are enough to recognise a host. */
const MIN_NAME_WIDTH = 24

/** The most important parts that fit, in their usual order. Names are cut to the remaining width. */
function fitParts(parts: readonly Part[], gap: number, room: number, looks: Looks): readonly Row[] {
  const minWidthOf = ({ row, minWidth = Number.POSITIVE_INFINITY }: Part) => Math.min(rowWidth(row, looks), minWidth)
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
    const width = Math.min(rowWidth(part.row, looks), minWidthOf(part) + Math.max(0, left))
    left -= width - minWidthOf(part)
    return [
      part.row.map(piece => ({ ...piece, text: cutMiddle(visibleText(piece.text, looks.isAscii), width, looks) })),
    ]
  })
}
