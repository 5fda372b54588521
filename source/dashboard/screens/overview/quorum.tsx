import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import type { Quorum } from '../../../swarm/cluster/cluster.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { isLastingTip, listQuorumWarnings } from '../../../swarm/doctor/warnings.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { dropDomain } from '../../../text/short-names.ts'
import { ALARM, DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_COLUMNS, BORDER_ROWS, NOTE_MARGIN, titleWidth } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { Unfaded } from '../../components/unfaded.tsx'
import { formatClockTime } from '../../state/calendar.ts'
import { isEndOfPause } from '../../state/journal.ts'
import { isElectionOverdue, isQuorumLost } from '../../state/lost-quorum.ts'
import { isMajorityMissing, isQuorumOutdated, listKnownManagers, mayVote } from '../../state/manager-states.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'
import { type PanelDefinition, type PaneProps, WITHOUT_ROWS } from '../panels/panel.ts'
import { drawManagerChain, drawManagerSigns, fitManagerChain, nameNotableManagers } from './manager-chain.ts'

/** A picture of the managers, and whether the swarm tolerates the loss of another one. It cannot have the focus. */
export const QUORUM: PanelDefinition<never, 'quorum'> = {
  name: 'quorum',
  title: 'Quorum',
  worksWithoutTasks: true,
  ...WITHOUT_ROWS,
  Component: QuorumPanel,
}

/** Long names and many managers get more room. The width does not depend on their health. */
export function measureQuorumWidth(state: State, maxWidth: number): number {
  const { measure, domain } = typesetterOf(state)
  const members = state.swarm.reading?.cluster.quorum.members ?? []
  const width = members.reduce((sum, { name }) => sum + measure(dropDomain(name, domain)) + BESIDE_NAME, 0)
  const inOneRow = width + ' leader'.length + BORDER_COLUMNS
  const inTwoRows = Math.ceil((width / members.length) * Math.ceil(members.length / 2)) + BORDER_COLUMNS
  return Math.min(maxWidth, Math.max(MIN_WIDTH, inOneRow <= maxWidth ? inOneRow : inTwoRows))
}

/** Fits the title and the longest note. */
const MIN_WIDTH = 46
/** The sign, and the link to the next manager. */
const BESIDE_NAME = 5

function QuorumPanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return <Panel {...pane} />
  const { measure } = typesetterOf(state)
  const inner = { width: pane.width - BORDER_COLUMNS, height: pane.height - BORDER_ROWS }
  const picture = fitManagerChain(state, inner) ?? [drawManagerSigns(state), nameNotableManagers(state)]
  const note = listSummaries(state, quorum).find(
    row => measure(row) + measure(pane.title) + NOTE_MARGIN <= titleWidth(pane),
  )
  const panel = (
    <Panel {...pane} note={note} isAlarming={isQuorumAlarming(state)}>
      <Lines rows={[...picture, drawMajority(state, quorum)]} isTable />
    </Panel>
  )
  // While an answer is only late, "can lose 1" fades like all other data.
  return <Unfaded isCurrent={isQuorumOutdated(state) || isQuorumAlarming(state)}>{panel}</Unfaded>
}

/** The quorum for the border of another panel, with as much detail as fits into `width`. */
export function drawQuorumNote(state: State, width: number): Row {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined) return []
  const summaries = listSummaries(state, quorum)
  const signs = drawManagerSigns(state)
  const pictures = [
    ...drawManagerChain(state, { hasWords: false }),
    [...signs, span(' '), ...nameNotableManagers(state)],
    signs,
  ]
  const rows = pictures.flatMap(picture =>
    summaries.map(summary => [span('Quorum ', STRONG), ...picture, span('  '), ...summary]),
  )
  return [...rows, ...summaries].find(row => typesetterOf(state).measure(row) <= width) ?? []
}

export const isQuorumAlarming = (state: State): boolean => isQuorumLost(state) || isMajorityMissing(state)

const isLeaderless = (state: State): boolean => state.swarm.polling.link.kind === 'no-leader'

/** The health of the quorum in several lengths, the longest first. */
function listSummaries(state: State, quorum: Quorum): readonly Row[] {
  const { members, reachable, toleratedLosses } = quorum
  if (isQuorumAlarming(state)) {
    const votes = formatMissingVotes(state, quorum)
    const verdict = isQuorumLost(state) ? 'quorum lost' : 'no majority'
    return [`${verdict}: ${votes}`, votes].map(text => [span(` ${text} `, ALARM)])
  }
  if (isElectionOverdue(state)) return [[span('no leader', DANGER)]]
  if (isLeaderless(state)) return [[span('electing a leader', WARNING)]]
  if (isQuorumOutdated(state)) return [[span('last known', WARNING)]]
  if (members.length === 0) return []
  const look = toleratedLosses > 0 ? GOOD : isSingle(quorum) ? PLAIN : WARNING
  const tolerance = [span(`can lose ${toleratedLosses}`, look)]
  const totals = [formatCount(members.length, 'manager'), members.length]
  const withNoun = [span(`can lose ${formatCount(toleratedLosses, 'manager')}`, look)]
  return [...totals.map(total => joinRows([[span(`${reachable} of ${total}`)], tolerance])), withNoun, tolerance]
}

/** `1 of 3, need 2`. Without a leader, the managers that may vote are only an upper limit. */
function formatMissingVotes(state: State, { members, majority }: Quorum): string {
  const voters = listKnownManagers(state).filter(mayVote)
  const count = Math.min(voters.length, majority - 1)
  const isLimit = count > 1 && voters.some(({ condition }) => condition === 'unknown')
  return `${isLimit ? 'at most ' : ''}${count} of ${members.length}, need ${majority}`
}

/** The time of the election is known only if swarmtop has seen it. */
function drawMajority(state: State, { members, majority }: Quorum): Row {
  const { leader } = state.swarm.statusTimes
  const needed = [span(`${majority} of ${members.length} must be up`, QUIET)]
  if (leader?.isExact !== true || isQuorumOutdated(state) || isEndOfPause(state.swarm.journal, leader.since))
    return needed
  return joinRows([needed, [span(`elected at ${formatClockTime(leader.since, state.ui.preferences.timeZone)}`, QUIET)]])
}

/** Advice helps to avoid the loss of the leader, so it is too late without one. */
export function quorumAdviceRows(state: State, sign: string): readonly Row[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || isLeaderless(state)) return []
  const lost = diagnosisOf(state).filter(({ kind }) => kind === 'quorum-lost')
  const warnings = listQuorumWarnings(cluster).filter(
    ({ kinds }) => !kinds.some(kind => isLastingTip({ kind }, cluster.quorum)),
  )
  return [
    ...lost.map(finding => [drawLevel(DANGER, explainFinding(finding, cluster.snapshot.takenAt).text)]),
    ...warnings.map(({ text }) => [span(`${sign} ${text}`, WARNING)]),
  ]
}

/** Many swarms have one manager on purpose, so that is no reason for a warning. */
const isSingle = ({ members, hasQuorum }: Quorum): boolean => members.length === 1 && hasQuorum
