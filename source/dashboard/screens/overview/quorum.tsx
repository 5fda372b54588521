import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import type { Quorum, QuorumMember } from '../../../swarm/cluster/cluster.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { joinRows, type Row, SEPARATOR, span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { DANGER, GOOD, PLAIN, QUIET, WARNING } from '../../components/theme/theme.ts'
import { displayNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'

/** Shows whether the swarm tolerates the loss of another manager. The panel cannot have the focus. */
export function QuorumPanel({ width, height }: Area): ReactNode {
  const state = useDashboardState()
  return (
    <Panel width={width} height={height} title="Quorum" note={joinRows([...drawLeaderAge(state), ...drawTips(state)])}>
      <Lines rows={quorumRows(state, width)} isTable />
    </Panel>
  )
}

export const measureQuorumHeight = (state: State, width: number): number =>
  Math.min(quorumRows(state, width).length, MAX_QUORUM_ROWS) + BORDER_ROWS

const MAX_QUORUM_ROWS = 4

/** The quorum for the border of another panel, with as much detail as fits into `width`. */
export function drawQuorumNote(state: State, width: number): Row {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return []
  const majority = majorityRow(state, quorum)
  const full = joinRows([majority, ...drawTips(state)])
  return [full, majority].find(row => typesetterOf(state).measure(row) <= width) ?? majority.slice(-1)
}

/** The number of tips, and the command that lists them. */
function drawTips(state: State): readonly Row[] {
  const count = diagnosisOf(state).filter(({ severity }) => severity === 'advice').length
  return count === 0 ? [] : [[span(`${formatCount(count, 'tip')}  :doctor`, QUIET)]]
}

/** The rows of the panel on a screen with this many columns: the managers, the tolerated losses and advice. */
function quorumRows(state: State, columns: number): readonly Row[] {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return [[span('No data about managers yet', QUIET)]]
  const members = quorum.members.toSorted(compareReachability).map(member => memberRow(member, state))
  const majority = majorityRow(state, quorum)
  return [
    ...placeMembers(state, members, majority, columns - BORDER_COLUMNS),
    ...quorumAdviceRows(state, columns - BORDER_COLUMNS),
  ]
}

/** At most one row. Advice helps to avoid the loss of the leader, so it is too late without one. */
export function quorumAdviceRows(state: State, width: number): readonly Row[] {
  const { reading, polling } = state.swarm
  const advice = reading?.cluster.problems.filter(({ object }) => object.kind === 'quorum') ?? []
  if (reading === null || advice.length === 0 || polling.link.kind === 'no-leader') return []
  const { quorum } = reading.cluster
  if (isSingle(quorum)) return [advice.map(({ text }) => span(text, QUIET))]
  const texts = advice.map(({ text, severity }) => [span(text, severity === 'critical' ? DANGER : WARNING)])
  return [
    [span('▲ ', quorum.hasQuorum ? WARNING : DANGER), ...typesetterOf(state).takeFitting(texts, SEPARATOR, width - 2)],
  ]
}

/** Many swarms have one manager on purpose, so that is no reason for a warning. */
const isSingle = ({ members, hasQuorum }: Quorum): boolean => members.length === 1 && hasQuorum

const GAP = span('   ')
/**
 * The managers beside the majority, or in at most two rows above it. Names lose their domain before managers are left
 * out. The last row then ends with the number of the others.
 */
function placeMembers(state: State, members: readonly Row[], majority: Row, width: number): readonly Row[] {
  const { measure, fit, fitDomain, countFitting } = typesetterOf(state)
  const room = width - GAP.text.length - measure(majority)
  const all = fitDomain(joinRows(members, GAP), room)
  if (measure(all) <= room) return [[...fit(all, room), GAP, ...majority]]
  const short = members.map(member => fitDomain(member, 0))
  const rest = short.slice(countFitting(short, GAP, width))
  const first = joinRows(short.slice(0, short.length - rest.length), GAP)
  if (rest.length === 0) return [first, majority]
  if (countFitting(rest, GAP, width) === rest.length) return [first, joinRows(rest, GAP), majority]
  const shown = countFitting(rest, GAP, width - MORE_COLUMNS)
  const more = [span(`and ${rest.length - shown} more`, QUIET)]
  return [first, joinRows([...rest.slice(0, shown), more], GAP), majority]
}

const MORE_COLUMNS = 15

/** Sorts unreachable managers first, so that they are never left out. */
function compareReachability(one: QuorumMember, other: QuorumMember): number {
  return Number(one.isReachable) - Number(other.isReachable)
}

function memberRow(member: QuorumMember, state: State): Row {
  const { dot, circle } = typesetterOf(state).glyphs
  if (!member.isReachable) return [span(`${circle} ${member.name} unreachable`, DANGER)]
  if (state.swarm.polling.link.kind === 'no-leader') {
    return [span(`${circle} `, QUIET), span(member.name), span(member.isLeader ? ' was leader' : ' was reachable')]
  }
  const text = member.isLeader ? 'leader' : member.isDown ? 'reachable, node Down' : 'reachable'
  return [span(`${dot} `, GOOD), span(member.name), span(` ${text}`, member.isDown ? WARNING : PLAIN)]
}

/** `leader for ≥ 5 min`: the node was the leader already when swarmtop first read the swarm. */
function drawLeaderAge(state: State): readonly Row[] {
  const { leader } = state.swarm.statusTimes
  const age = leader === null ? 0 : roundAge(displayNow(state) - leader.since)
  if (leader === null || age <= 0 || state.swarm.polling.link.kind === 'no-leader') return []
  return [[span(`leader for ${leader.isExact ? '' : '≥ '}${formatShortDuration(age)}`, QUIET)]]
}

/** Rounds down to 10 s, or to a minute for longer times, so that the row is not drawn again every second. */
function roundAge(ms: number): number {
  const step = ms < 60_000 ? 10_000 : 60_000
  return Math.floor(ms / step) * step
}

/** Without a leader, the number of reachable managers is unknown. */
function majorityRow({ swarm: { polling } }: State, quorum: Quorum): Row {
  const { members, reachable, majority, toleratedLosses } = quorum
  const count = formatCount(members.length, 'manager')
  if (polling.link.kind === 'no-leader') {
    const text = polling.link.phase === 'no-quorum' ? 'quorum lost' : 'electing a leader'
    const look = polling.link.phase === 'no-quorum' ? DANGER : WARNING
    return joinRows([[span(text, look)], [span(`majority ${majority} of ${count}`)]])
  }
  const rest =
    toleratedLosses < 0
      ? span('no majority', DANGER)
      : span(`can lose ${toleratedLosses}`, toleratedLosses === 0 && !isSingle(quorum) ? WARNING : PLAIN)
  return joinRows([[span(`${reachable} of ${count}`)], [span(`majority ${majority}`)], [rest]])
}
