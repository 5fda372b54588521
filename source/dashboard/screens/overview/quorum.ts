import { formatShortDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import type { Quorum, QuorumMember } from '../../../swarm/cluster/cluster.ts'
import { BORDER_COLUMNS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { joinRows, justifyRows, type Row, rowWidth, span, takeFitting } from '../../components/text/row.ts'
import { removeNodeDomain } from '../../components/text/short-names.ts'
import { DANGER, GOOD, glyphsOf, type Looks, PLAIN, QUIET, titleLook, WARNING } from '../../components/theme/theme.ts'
import { displayNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'
import { type PanelContext, type PanelDefinition, WITHOUT_ROWS } from '../panel.ts'

/** Shows whether the swarm tolerates the loss of another manager. The panel cannot have the focus. */
export const QUORUM: PanelDefinition<never, 'quorum'> = {
  name: 'quorum',
  worksWithoutTasks: true,
  title: 'Quorum',
  ...WITHOUT_ROWS,
  draw: drawQuorum,
}

function drawQuorum({ state, area, looks }: PanelContext): DrawnPanel {
  const note = joinRows([...drawLeaderAge(state), ...drawTips(state)], separator(looks))
  return drawPanel({
    area,
    title: [span('Quorum', titleLook(false))],
    note,
    rows: quorumRows(state, area.width, looks),
  })
}

/** The quorum for the border of another panel, with as much detail as fits into `width`. */
export function drawQuorumNote(state: State, width: number, looks: Looks): Row {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return []
  const majority = majorityRow(state, quorum, looks)
  const full = joinRows([majority, ...drawTips(state)], separator(looks))
  return [full, majority].find(row => rowWidth(row, looks) <= width) ?? majority.slice(-1)
}

/** The number of tips, and the command that lists them. */
function drawTips(state: State): readonly Row[] {
  const count = diagnosisOf(state).filter(({ severity }) => severity === 'advice').length
  return count === 0 ? [] : [[span(`${formatCount(count, 'tip')}  :doctor`, QUIET)]]
}

/** The rows of the panel on a screen with this many columns: the managers, the tolerated losses and advice. */
export function quorumRows(state: State, columns: number, looks: Looks): readonly Row[] {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return [[span('No data about managers yet', QUIET)]]
  const members = quorum.members.toSorted(compareReachability).map(member => memberRow(member, state, looks))
  const majority = majorityRow(state, quorum, looks)
  return [
    ...placeMembers(members, majority, columns - BORDER_COLUMNS, looks),
    ...quorumAdviceRows(state, columns - BORDER_COLUMNS, looks),
  ]
}

/** At most one row. Advice helps to avoid the loss of the leader, so it is too late without one. */
export function quorumAdviceRows({ swarm: { reading, polling } }: State, width: number, looks: Looks): readonly Row[] {
  const advice = reading?.cluster.problems.filter(({ object }) => object.kind === 'quorum') ?? []
  if (reading === null || advice.length === 0 || polling.link.kind === 'no-leader') return []
  const { quorum } = reading.cluster
  if (isSingle(quorum)) return [advice.map(({ text }) => span(text, QUIET))]
  const texts = advice.map(({ text, severity }) => [span(text, severity === 'critical' ? DANGER : WARNING)])
  return [
    [
      span(`${glyphsOf(looks).warning} `, quorum.hasQuorum ? WARNING : DANGER),
      ...takeFitting(texts, separator(looks), width - 2, looks),
    ],
  ]
}

/** Many swarms have one manager on purpose, so that is no reason for a warning. */
const isSingle = ({ members, hasQuorum }: Quorum): boolean => members.length === 1 && hasQuorum

const GAP = span('   ')
const separator = (looks: Looks) => span(` ${glyphsOf(looks).separator} `, QUIET)

/** Names lose their domain before managers are left out. */
function placeMembers(members: readonly Row[], majority: Row, width: number, looks: Looks): readonly Row[] {
  const room = width - rowWidth([GAP], looks) - rowWidth(majority, looks)
  const all = removeNodeDomain(joinRows(members, GAP), room, looks)
  if (rowWidth(all, looks) <= room) return [justifyRows(all, majority, width, looks)]
  const short = members.map(member => removeNodeDomain(member, 0, looks))
  return [...wrapMembers(short, width, looks), majority]
}

/** Wraps the managers to at most two rows. The last row ends with the number of managers that do not fit. */
function wrapMembers(members: readonly Row[], width: number, looks: Looks): readonly Row[] {
  const first = countFitting(members, width, looks)
  const rest = members.slice(first)
  if (rest.length === 0) return [joinRows(members, GAP)]
  const second = countFitting(rest, width, looks)
  if (second === rest.length) return [joinRows(members.slice(0, first), GAP), joinRows(rest, GAP)]
  const shown = countFitting(rest, width - MORE_COLUMNS, looks)
  const more: Row = [span(`and ${rest.length - shown} more`, QUIET)]
  return [joinRows(members.slice(0, first), GAP), joinRows([...rest.slice(0, shown), more], GAP)]
}

const MORE_COLUMNS = 15

function countFitting(rows: readonly Row[], width: number, looks: Looks): number {
  const firstTooMany = rows.findIndex((_, index) => rowWidth(joinRows(rows.slice(0, index + 1), GAP), looks) > width)
  return firstTooMany < 0 ? rows.length : Math.max(1, firstTooMany)
}

/** Sorts unreachable managers first, so that they are never left out. */
function compareReachability(one: QuorumMember, other: QuorumMember): number {
  return Number(one.isReachable) - Number(other.isReachable)
}

function memberRow(member: QuorumMember, state: State, looks: Looks): Row {
  const { dot, circle } = glyphsOf(looks)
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
function majorityRow({ swarm: { polling } }: State, quorum: Quorum, looks: Looks): Row {
  const { members, reachable, majority, toleratedLosses } = quorum
  const count = formatCount(members.length, 'manager')
  const between = separator(looks)
  if (polling.link.kind === 'no-leader') {
    const text = polling.link.phase === 'no-quorum' ? 'quorum lost' : 'electing a leader'
    const look = polling.link.phase === 'no-quorum' ? DANGER : WARNING
    return joinRows([[span(text, look)], [span(`majority ${majority} of ${count}`)]], between)
  }
  const rest =
    toleratedLosses < 0
      ? span('no majority', DANGER)
      : span(`can lose ${toleratedLosses}`, toleratedLosses === 0 && !isSingle(quorum) ? WARNING : PLAIN)
  return joinRows([[span(`${reachable} of ${count}`)], [span(`majority ${majority}`)], [rest]], between)
}
