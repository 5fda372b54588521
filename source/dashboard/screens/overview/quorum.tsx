import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import type { Quorum, QuorumMember } from '../../../swarm/cluster/cluster.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { listQuorumWarnings } from '../../../swarm/doctor/warnings.ts'
import { BORDER_COLUMNS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import type { Row, Span } from '../../components/text/row.ts'
import { joinRows, span } from '../../components/text/row.ts'
import { dropDomain, nodeDomain } from '../../components/text/short-names.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { DANGER, FAINT, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import type { Reading } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { WITHOUT_ROWS } from '../panels/panel.ts'

/** A picture of the managers, and whether the swarm tolerates the loss of another one. It cannot have the focus. */
export const QUORUM: PanelDefinition<never, 'quorum'> = {
  name: 'quorum',
  title: 'Quorum',
  worksWithoutTasks: true,
  ...WITHOUT_ROWS,
  Component: QuorumPanel,
}

export function measureQuorumWidth(state: State, maxWidth: number): number {
  const count = state.swarm.reading?.cluster.quorum.members.length ?? 0
  const width = count * measureMember(state) + BORDER_COLUMNS
  return width > maxWidth ? Math.min(maxWidth, WIDTH_WITHOUT_NAMES) : Math.max(MIN_WIDTH, width)
}

/** Fits the title and the longest note. */
const MIN_WIDTH = 46
/** Fits the names of the leader and of one unreachable manager. */
const WIDTH_WITHOUT_NAMES = 56

/** A sign, a name or `unreachable`, and a link to the next manager. */
const measureMember = ({ swarm: { reading } }: State): number =>
  Math.max(
    'unreachable'.length,
    ...(reading?.cluster.quorum.members ?? []).map(member => shortNameOf(reading, member).length + 2),
  ) + 3

const shortNameOf = (reading: Reading | null, { name }: QuorumMember): string =>
  reading === null ? name : dropDomain(name, nodeDomain(reading.cluster))

function QuorumPanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return <Panel {...pane} />
  const hasRoom = quorum.members.length * measureMember(state) <= pane.width - BORDER_COLUMNS
  const picture = hasRoom
    ? drawMembers(state, quorum)
    : [drawSigns(state, quorum, LINK_WIDTH), nameNotableMembers(state, quorum)]
  return (
    <Panel {...pane} note={joinRows([...drawReachable(state, quorum), drawTolerance(state, quorum)])}>
      <Lines rows={[...picture, drawMajority(state, quorum)]} isTable />
    </Panel>
  )
}

const LINK_WIDTH = 2

/** The quorum for the border of another panel, with as much detail as fits into `width`. */
export function drawQuorumNote(state: State, width: number): Row {
  const { reading } = state.swarm
  if (reading === null) return []
  const { quorum } = reading.cluster
  const { measure, glyphs } = typesetterOf(state)
  const named = quorum.members.map(member => [drawMemberSign(state, member), span(` ${shortNameOf(reading, member)}`)])
  const signs = drawSigns(state, quorum, 0)
  const pictures = [
    joinRows(named, span(` ${glyphs.line} `, FAINT)),
    [...signs, span(' '), ...nameNotableMembers(state, quorum)],
    signs,
  ]
  const rows = pictures.map(picture => [
    span('Quorum ', STRONG),
    ...picture,
    span('  '),
    ...drawTolerance(state, quorum),
  ])
  return rows.find(row => measure(row) <= width) ?? drawTolerance(state, quorum)
}

/** Without a leader, the last reading says nothing about the managers. */
export function drawMemberSign(state: State, member: Pick<QuorumMember, 'isLeader' | 'isReachable'>): Span {
  const { star, dot, circle, cross } = typesetterOf(state).glyphs
  if (!member.isReachable) return span(cross, DANGER)
  return isLeaderless(state) ? span(circle, QUIET) : span(member.isLeader ? star : dot, GOOD)
}

const isLeaderless = (state: State): boolean => state.swarm.polling.link.kind === 'no-leader'

/** Two rows: the linked managers, and below each its state. */
function drawMembers(state: State, { members }: Quorum): readonly Row[] {
  const { fit, measure } = typesetterOf(state)
  const width = measureMember(state)
  const heads = members.flatMap((member, index) => {
    const head = [
      drawMemberSign(state, member),
      span(` ${shortNameOf(state.swarm.reading, member)} `, member.isLeader ? STRONG : PLAIN),
    ]
    const next = members[index + 1]
    return next === undefined ? head : [...head, drawLink(state, member, next, width - measure(head) - 1), span(' ')]
  })
  return [heads, members.flatMap(member => fit([span('  '), describeMember(state, member)], width))]
}

function drawSigns(state: State, { members }: Quorum, linkWidth: number): Row {
  return members.flatMap((member, index) => {
    const next = members[index + 1]
    return [drawMemberSign(state, member), ...(next === undefined ? [] : [drawLink(state, member, next, linkWidth)])]
  })
}

function drawLink(state: State, one: QuorumMember, other: QuorumMember, width: number): Span {
  const { line, dotted } = typesetterOf(state).glyphs
  const isUp = one.isReachable && other.isReachable && !isLeaderless(state)
  return span((isUp ? line : dotted).repeat(Math.max(0, width)), isUp ? GOOD : QUIET)
}

function describeMember(state: State, { isLeader, isReachable, isDown }: QuorumMember): Span {
  if (!isReachable) return span('unreachable', DANGER)
  if (isLeaderless(state)) return span(isLeader ? 'was leader' : 'unknown', QUIET)
  if (isLeader) return span('leader', GOOD)
  return isDown ? span('node Down', WARNING) : span('reachable', QUIET)
}

/** `m1 leader, m4 unreachable` */
function nameNotableMembers(state: State, { members }: Quorum): Row {
  const notable = [
    ...members.filter(({ isLeader }) => isLeader),
    ...members.filter(({ isLeader, isReachable, isDown }) => !isLeader && (!isReachable || isDown)),
  ]
  const rows = notable.map(member => [
    span(`${shortNameOf(state.swarm.reading, member)} `),
    describeMember(state, member),
  ])
  return joinRows(rows, span(', ', QUIET))
}

const drawReachable = (state: State, { members, reachable }: Quorum): readonly Row[] =>
  isLeaderless(state) ? [] : [[span(`${reachable} of ${formatCount(members.length, 'manager')}`)]]

function drawTolerance({ swarm: { polling } }: State, quorum: Quorum): Row {
  const { link } = polling
  if (link.kind === 'no-leader')
    return [link.phase === 'no-quorum' ? span('quorum lost', DANGER) : span('electing a leader', WARNING)]
  const { toleratedLosses } = quorum
  if (toleratedLosses < 0) return [span('no majority', DANGER)]
  return [span(`can lose ${toleratedLosses}`, toleratedLosses > 0 ? GOOD : isSingle(quorum) ? PLAIN : WARNING)]
}

/** The time of the election is known only if swarmtop has seen it. */
function drawMajority(state: State, { members, majority }: Quorum): Row {
  const { leader } = state.swarm.statusTimes
  const needed = [span(`${majority} of ${members.length} must be up`, QUIET)]
  if (leader?.isExact !== true || isLeaderless(state)) return needed
  return joinRows([needed, [span(`elected at ${formatClockTime(leader.since, state.ui.preferences.timeZone)}`, QUIET)]])
}

/** Advice helps to avoid the loss of the leader, so it is too late without one. */
export function quorumAdviceRows(state: State, sign: string): readonly Row[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || isLeaderless(state) || isSingle(cluster.quorum)) return []
  const lost = diagnosisOf(state).filter(({ kind }) => kind === 'quorum-lost')
  return [
    ...lost.map(finding => [span(`${sign} ${explainFinding(finding, cluster.snapshot.takenAt).text}`, DANGER)]),
    ...listQuorumWarnings(cluster).map(({ text }) => [span(`${sign} ${text}`, WARNING)]),
  ]
}

/** Many swarms have one manager on purpose, so that is no reason for a warning. */
const isSingle = ({ members, hasQuorum }: Quorum): boolean => members.length === 1 && hasQuorum
