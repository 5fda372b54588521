import type { ReactNode } from 'react'
import { sum } from '../../basics/amounts.ts'
import { parseTime } from '../../basics/durations.ts'
import { joinRows, type Row, type Span, span } from '../../text/row.ts'
import { BADGE, DANGER, type Look, QUIET, STRONG, WARNING } from '../../text/theme/theme.ts'
import { Bar } from '../components/bar.tsx'
import { useDashboardState } from '../components/contexts.ts'
import { pastBadge } from '../features/history/past-text.ts'
import { formatClockTime } from '../state/calendar.ts'
import { displayNow } from '../state/clock.ts'
import { formatHostNumber, hostUrl, nameHost } from '../state/hosts.ts'
import { machineOfSocket } from '../state/journal-text.ts'
import { isSimulated } from '../state/simulation.ts'
import type { State } from '../state/state.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { linkRow } from './connection-text.ts'
import { layoutTabs, type TabPart } from './tabs.ts'

/** The tabs, the name of the swarm and the state of the connection. */
export function Header(): ReactNode {
  const { tabs, right } = layoutHeader(useDashboardState())
  return <Bar left={tabs.flatMap(({ row }) => row)} right={right} />
}

/** `tabs`: from the first column on. */
type HeaderLayout = { readonly tabs: readonly TabPart[]; readonly right: Row }

/** The parts up to `NEEDED_RANK` shorten the tabs. The others get the room that the tabs leave. */
export function layoutHeader(state: State): HeaderLayout {
  const { measure } = typesetterOf(state)
  const status = [...statusRow(state), span(' ')]
  const parts = headerParts(state)
  const room = state.ui.size.columns - measure(status) - GAP.text.length
  const neededWidth = sum(parts.filter(({ rank }) => rank <= NEEDED_RANK).map(part => measureLeast(state, part)))
  const tabs = layoutTabs(state, Math.max(MIN_TABS_WIDTH, room - neededWidth))
  const fitting = fitParts(state, parts, room - measure(tabs.flatMap(({ row }) => row)))
  const [brand = [], ...others] = parts.map(part => fitting.get(part) ?? [])
  return {
    tabs: [{ row: [span(' '), ...brand, span(brand.length === 0 ? '' : ' ')], target: null }, ...tabs],
    right: joinRows([...others.filter(({ length }) => length > 0), status], GAP),
  }
}

const GAP = span('  ')
const USUAL_COLUMNS = 80
const NEEDED_RANK = 2
/** Parts from this rank on are left out before a name is cut. */
const SPARE_RANK = 6
const MIN_TABS_WIDTH = 14

/** The state of the connection. In history, a mark and the connection problem at that time. */
function statusRow(state: State): Row {
  const { past } = state
  const { polling } = state.swarm
  if (past === null) return linkRow(state)
  const link = polling.link.kind === 'live' || past.moment === null ? [] : [...linkRow(state), span(' ')]
  // The badge of a replay ends with its time.
  const hasZone = past.live === null && past.moment !== null && state.ui.preferences.timeZone === 'utc'
  return [...link, pastBadge(state, past), ...(hasZone ? [span('UTC ', BADGE)] : [])]
}

/** Parts with the highest rank are left out first. Parts with a `minWidth` are cut to that before. */
type Part = { readonly rank: number; readonly row: Row; readonly minWidth?: number }

/** The first part stands before the tabs. */
function headerParts(state: State): readonly Part[] {
  const { settings } = state
  const { reading } = state.swarm
  return [
    {
      rank: isSimulated(state) && state.ui.size.columns >= USUAL_COLUMNS ? NEEDED_RANK : 4,
      row: [span('swarmtop', STRONG)],
    },
    ...(reading === null ? [] : [{ rank: 6, row: [span(`Engine ${reading.cluster.snapshot.engineVersion}`, QUIET)] }]),
    ...nameParts(state),
    ...(isSimulated(state) ? [{ rank: 0, row: simulationRow(state) }] : []),
    ...clockParts(state),
    ...recordingParts(state),
    ...(settings.isReadOnly ? [{ rank: 1, row: [span(' read-only ', BADGE)] }] : []),
  ]
}

/**
 * The clock of a simulation, or the time of day, which reveals a screen that has frozen with its ssh link. That has no
 * seconds: each would cost a frame.
 */
function clockParts(state: State): readonly Part[] {
  const { timeZone } = state.ui.preferences
  const zone = timeZone === 'utc' ? ' UTC' : ''
  const { now, isPaused = false } = state.swarm.simulation?.status ?? {}
  const time = parseTime(now)
  if (time !== 0) {
    // The user steps through a paused simulation, and needs its clock.
    return [{ rank: isPaused ? NEEDED_RANK : 5, row: [span(`${formatClockTime(time, timeZone)}${zone}`, QUIET)] }]
  }
  if (state.past !== null || (zone === '' && isSimulated(state))) return []
  const minute = formatClockTime(displayNow(state), timeZone).slice(0, 'hh:mm'.length)
  const hasRoom = state.swarm.polling.link.kind === 'live' && state.ui.size.columns >= USUAL_COLUMNS
  const isNeeded = !isSimulated(state) && (zone !== '' || hasRoom)
  return [{ rank: isNeeded ? NEEDED_RANK : 5, row: [span(`${minute}${zone}`, QUIET)] }]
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
  // After a failure, the hosts are tried in turn. The name stays that of the data on the screen.
  const host = polling.link.kind === 'failed' ? (reading?.host ?? 0) : polling.host
  const scenario = reading?.cluster.snapshot.scenario ?? ''
  if (scenario === '') return [{ rank: 2, row: [sourceNameSpan(state, host)], minWidth: MIN_NAME_WIDTH }]
  const other = span(`${machineOfSocket(hostUrl(state, host))} (${formatHostNumber(settings, host)})`, WARNING)
  return [
    { rank: 3, row: [span(scenario, STRONG)], minWidth: MIN_NAME_WIDTH },
    ...(host === 0 ? [] : [{ rank: 2, row: [other], minWidth: MIN_NAME_WIDTH }]),
    ...(settings.source.kind === 'simulator' || host > 0
      ? []
      : [{ rank: 7, row: [span(settings.source.name)], minWidth: MIN_NAME_WIDTH }]),
  ]
}

/** With the speed, unless it is that of real time. The state of a live connection says if the simulation is paused. */
function simulationRow(state: State): Row {
  const { speed = 1, isPaused = false } = state.swarm.simulation?.status ?? {}
  const paused = isPaused && state.swarm.polling.link.kind !== 'live' ? ' paused' : ''
  const text = `SIMULATION${paused}${speed === 1 ? '' : ` ${typesetterOf(state).glyphs.times}${speed}`}`
  return [state.settings.playedOutage === undefined ? span(text, SIMULATION_LOOK) : span(` ${text} `, COPY_LOOK)]
}

const SIMULATION_LOOK: Look = { role: 'series-4' }
/** A copy has the names of the user's swarm, so it could be taken for it. */
const COPY_LOOK: Look = { ...SIMULATION_LOOK, inverse: true }

/** The name from the command line or the context; that of the manager while a fallback host answers. */
function sourceNameSpan(state: State, host: number): Span {
  if (host === 0) return span(state.settings.source.name, STRONG)
  return span(`${nameHost(state, host)} (${formatHostNumber(state.settings, host)})`, WARNING)
}

/** Fits the start and end of a long path, which are enough to recognise a host. */
const MIN_NAME_WIDTH = 20

/** With the gap after it. */
const measureLeast = (state: State, { row, minWidth = Number.POSITIVE_INFINITY }: Part): number =>
  Math.min(typesetterOf(state).measure(row), minWidth) + GAP.text.length

/** The rows of the most important parts that fit. Names are cut to the remaining width. */
function fitParts(state: State, parts: readonly Part[], room: number): ReadonlyMap<Part, Row> {
  const { measure, keepEnds } = typesetterOf(state)
  const kept: Part[] = []
  let left = room
  for (const part of parts.toSorted((one, other) => one.rank - other.rank)) {
    const cutWidth = sum(kept.map(other => measure(other.row) + GAP.text.length - measureLeast(state, other)))
    if (measureLeast(state, part) + (part.rank >= SPARE_RANK ? cutWidth : 0) > left) continue
    kept.push(part)
    left -= measureLeast(state, part)
  }
  return new Map(
    kept.map(part => {
      const least = measureLeast(state, part) - GAP.text.length
      const width = Math.min(measure(part.row), least + left)
      left -= width - least
      return [part, part.row.map(({ text, look }) => span(keepEnds(text, width), look))]
    }),
  )
}
