import { createContext, type ReactNode, use } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import type { LogTailRef } from '../../../swarm/api/references.ts'
import { findNotableNodes } from '../../../swarm/cluster/notable.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { formatSubjects } from '../../../swarm/doctor/subject.ts'
import { isLastingTip } from '../../../swarm/doctor/warnings.ts'
import { addMargins, joinRows, type Row, span, textOfRow } from '../../../text/row.ts'
import { GOOD, KEY, QUIET, titleLook, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS, NOTE_MARGIN, titleWidth } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, ListRows } from '../../components/table/list.tsx'
import { listWidth, visibleWindow } from '../../components/table/list-size.ts'
import { Unfaded } from '../../components/unfaded.tsx'
import { explainFailure, explainOtherManagers, formatLoginHint } from '../../state/explain-failure.ts'
import { formatKey } from '../../state/key-groups.ts'
import { keyHint, listChangeBindings } from '../../state/key-hints.ts'
import { isUnderWay } from '../../state/maintenance.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { emptyText, findSelectedId, findSelectedRow, listRows } from '../panels/rows.ts'
import { useClickableRows } from '../panels/use-list.ts'
import { formatDownServices } from '../problems/down-services.ts'
import { findNextErrorLog } from '../problems/error-line.ts'
import { groupProblems, listNodesToActivate, type ProblemGroup } from '../problems/problem-groups.ts'
import { adviseWithoutLeader, type ListedProblem, listProblems } from '../problems/problem-list.ts'
import { problemLook } from '../problems/problems.ts'
import { findShownNodeId } from '../shown-service.ts'
import { drawProblems, measureProblemRows } from './problem-lines.ts'
import { drawQuorumNote, isQuorumAlarming, quorumAdviceRows } from './quorum.tsx'

/**
 * Names each broken service and node, with the age and the cause of its problem, and tips below them. Problems with one
 * cause share an entry until the panel has the focus.
 */
export const PROBLEMS: PanelDefinition<ListedProblem, 'problems'> = {
  name: 'problems',
  title: 'Problems',
  isCounted: true,
  isSkippedIfEmpty: true,
  isUnsettled: state => currentView(state).focus !== 'problems',
  worksWithoutTasks: true,
  rows: listProblems,
  idOf: ({ id }) => id,
  fieldsOf: ({ name, explain }, state) => ({ name, problem: explain(state).text }),
  keys: state => {
    const { kind, id } = findSelectedRow(state, PROBLEMS) ?? {}
    // The keys of a node or service act on the selection in its own list.
    return (kind === 'node' || kind === 'service') && currentView(state).selection[`${kind}s`] === id ? [kind] : []
  },
  inspects: ({ kind, id }) => ({ kind, id: kind === 'swarm' ? '' : id }),
  empty: '',
  Component: ProblemsPanel,
}

/** A problem of the connection. Other screens have it in a row of its own, which would move all panels here. */
export const BannerContext = createContext<Row | null>(null)

function ProblemsPanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { measure, fitDomain, truncate } = useTypesetter()
  const banner = use(BannerContext)
  const width = listWidth(pane)
  const room = pane.height - BORDER_ROWS
  const emptyRows = drawEmpty(state, banner !== null)
  const bannerRows = layOutBanner(state, banner, { width, height: room - emptyRows.length }, pane.isFocused)
  const { lines, hidden } = layOutProblems(state, { width, height: room - bannerRows.length }, pane.isFocused)
  useClickableRows(PROBLEMS.name, { top: BORDER_ROWS / 2, ids: lines.map(({ id }) => id) })
  const title = drawTitle(state, pane)
  const hasQuorumPanel = pane.width < state.ui.size.columns
  const notes = [drawActivateHint(state), nameHidden(hidden, width)].filter(({ length }) => length > 0)
  const borderArea = { width: notes.length === 0 ? width : Math.floor(width / 2), height: 1 }
  const isBannerInBorder = banner !== null && bannerRows.length === 0
  const captions = isBannerInBorder ? [...drawBanner(state, banner, borderArea), ...notes] : notes
  // Without its own panel, the quorum has the upper border.
  const lower = captions.length > 0 || hasQuorumPanel ? joinRows(captions) : drawChecksHint(state)
  const caption = truncate(fitDomain(lower, width), width)
  return (
    <Unfaded>
      <Panel
        {...pane}
        title={title}
        isAlarming={!hasQuorumPanel && isQuorumAlarming(state)}
        note={
          hasQuorumPanel
            ? drawChecksHint(state)
            : drawQuorumNote(state, titleWidth(pane) - measure(title) - NOTE_MARGIN)
        }
        caption={caption.length === 0 ? [] : addMargins(caption)}
      >
        {lines.length > 0 && (
          <List
            rows={lines}
            idOf={({ id, index }) => (index === 0 ? id : `${id} ${index}`)}
            selectedId={pane.isFocused ? findSelectedId(state, PROBLEMS) : null}
            isFocused={pane.isFocused}
          >
            {({ row }) => <ListRow>{row}</ListRow>}
          </List>
        )}
        <ListRows rows={[...emptyRows, ...bannerRows]} />
        <ListRows rows={listTips(state, { width, height: room }).map(tip => fitDomain(tip, width))} />
      </Panel>
    </Unfaded>
  )
}

/** The title in the colour of the worst problem. Above a service that is down, it has no count of 0. */
function drawTitle(state: State, { title, isFocused }: PaneProps): Row {
  if (isFocused) return title
  const worst = PROBLEMS.rows(state).find(({ severity }) => severity === 'critical') ?? PROBLEMS.rows(state)[0]
  if (worst !== undefined) return [span(textOfRow(title), problemLook(worst))]
  return formatDownServices(state) === null ? title : [span('Problems', titleLook(isFocused))]
}

/**
 * The row of the panel while it has no problems. The check mark needs current data, also from each node: a new leader
 * lists the tasks of a dead node as running.
 */
export function drawNoProblems(state: State): Row {
  const down = formatDownServices(state)
  if (down !== null) return [span(down)]
  const nodes = findNotableNodes(state.swarm.reading?.cluster.nodes ?? [])
  if (nodes.some(({ node }) => node.state === 'unknown')) return [span('Waiting for nodes to report', QUIET)]
  return state.swarm.polling.link.kind === 'live' ? [span(`${typesetterOf(state).glyphs.done} No problems`, GOOD)] : []
}

/** A banner replaces the check mark. */
function drawEmpty(state: State, hasBanner: boolean): readonly Row[] {
  if (listRows(state, PROBLEMS).length > 0) return []
  if (PROBLEMS.rows(state).length > 0) return [[span(emptyText(state, PROBLEMS), QUIET)]]
  return hasBanner && formatDownServices(state) === null ? [] : [drawNoProblems(state)]
}

/**
 * Decides the height of the banner, and draws it. A banner without rows goes into the lower border.
 * - Without a leader, or if no other manager takes over, the banner says what to do. That matters more than the
 *   problems in the old data, which keep one row.
 * - If the connection is the only trouble, the banner may use all rows.
 * - Otherwise it gets one row, if the problems leave one.
 */
function layOutBanner(state: State, banner: Row | null, area: Area, isFocused: boolean): readonly Row[] {
  if (banner === null) return []
  const draw = (height: number) => (height > 0 ? drawBanner(state, banner, { width: area.width, height }) : [])
  const { kind } = state.swarm.polling.link
  const problems = (isFocused ? listRows(state, PROBLEMS) : groupProblems(state)).slice(0, area.height)
  const isUrgent = kind === 'no-leader' || (problems.length > 0 && explainOtherManagers(state) !== null)
  if (isUrgent) return draw(area.height - 1)
  if (kind !== 'live' && problems.length === 0) return draw(area.height)
  const problemRows = sum(measureProblemRows(state, problems, area, false))
  return draw(Math.min(1, area.height - problemRows))
}

function drawBanner(state: State, banner: Row, { width, height }: Area): readonly Row[] {
  const { wrap, truncate, measure } = typesetterOf(state)
  const whole = [span('▲ ', WARNING), ...banner]
  const rows = wrap(whole, width, { maxRows: height })
  if (width < MIN_WIDTH_FOR_HINT || wrap(whole, width, { maxRows: height + 1 }).length <= height) return rows
  const hint = [span(' more in :swarm', QUIET)]
  return rows.with(-1, [...truncate(rows.at(-1) ?? [], width - measure(hint)), ...hint])
}

const MIN_WIDTH_FOR_HINT = 50

/** `id`: of the problem. `index`: the number of its lines above this one. */
type ProblemLine = { readonly id: string; readonly index: number; readonly row: Row }
type ProblemLayout = { readonly lines: readonly ProblemLine[]; readonly hidden: readonly ProblemGroup[] }

function layOutProblems(state: State, area: Area, isFocused: boolean): ProblemLayout {
  const { shown, hidden } = chooseProblems(state, area.height, isFocused)
  const drawn = drawProblems(state, shown, area)
  const lines = shown.flatMap(({ id }, place) => (drawn[place] ?? []).map((row, index) => ({ id, index, row })))
  return { lines, hidden }
}

function chooseProblems(
  state: State,
  rows: number,
  isFocused: boolean,
): Record<'shown' | 'hidden', readonly ProblemGroup[]> {
  const problems = isFocused ? listRows(state, PROBLEMS) : groupProblems(state)
  const selected = isFocused ? findSelectedRow(state, PROBLEMS) : null
  const { first, end } = visibleWindow(problems.length, rows, selected === null ? 0 : problems.indexOf(selected))
  return { shown: problems.slice(first, end), hidden: [...problems.slice(end), ...problems.slice(0, first)] }
}

/** A log for one of the problems that are in sight. `height`: of the panel. */
export function findProblemLog(state: State, height: number): readonly LogTailRef[] {
  const { shown } = chooseProblems(state, height - BORDER_ROWS, currentView(state).focus === PROBLEMS.name)
  return findNextErrorLog(
    state,
    shown.map(problem => problem.explain(state)),
  )
}

/**
 * The height that shows every cause, and the advice of the banner, within `limit`. One other problem asks for none,
 * so that it moves no panel. A group names all its services only if the list of services, with `serviceRows` rows, is too
 * short for them.
 */
export function measureProblems(state: State, limit: Area, serviceRows: number): number {
  const problems = listProblems(state)
  const inner = { width: listWidth(limit), height: limit.height - BORDER_ROWS }
  const adviceRows = measureAdvice(state, inner.width)
  if (problems.length < 2 && adviceRows === 0) return 0
  const hasMembers = problems.filter(({ kind }) => kind === 'service').length >= serviceRows
  const groups = groupProblems(state).slice(0, inner.height)
  const problemRows = sum(measureProblemRows(state, groups, inner, hasMembers))
  return Math.min(limit.height, BORDER_ROWS + problemRows + adviceRows)
}

/**
 * The rows that the panel asks for, so that a banner with advice can be shown whole. 0 for other banners. The age and
 * the retry have their widest form, so that the panel keeps its height.
 */
function measureAdvice(state: State, width: number): number {
  const countRows = (advice: string) =>
    typesetterOf(state).wrap([span(`▲ Data is 99 min old · ${advice}`)], width).length
  const { link } = state.swarm.polling
  const otherManagers = explainOtherManagers(state)
  if (link.kind === 'failed' && otherManagers !== null)
    return countRows(
      `retry in 10 s · ${formatLoginHint(state)} · ${explainFailure(state, link.problem)} · ${otherManagers}`,
    )
  // Without a quorum, the recovery card has the advice until the user closes it.
  const hasAdvice = link.kind === 'no-leader' && (link.phase === 'election' || state.swarm.recovery.isCardClosed)
  return hasAdvice ? countRows(adviseWithoutLeader(state, link)) : 0
}

function nameHidden(hidden: readonly ProblemGroup[], width: number): Row {
  const names = hidden.slice(0, width).map(({ name }) => name)
  return hidden.length === 0 ? [] : [span(`and ${hidden.length} more: ${names.join(', ')}`, WARNING)]
}

/** The key acts on the selected or the marked nodes. Any other node needs the command. A maintenance activates its nodes itself. */
function drawActivateHint(state: State): Row {
  const nodes = listNodesToActivate(state)
  const bindings = listChangeBindings(state)
  const selected = nodes.find(({ node }) => node.id === findShownNodeId(state))
  const name = (selected ?? nodes[0])?.name
  if (name === undefined || bindings.length === 0 || isUnderWay(state.swarm.maintenance.run)) return []
  const key = bindings.find(binding => binding.name === 'activate')?.overviewKeys?.[0]
  const hasKey = key !== undefined && selected !== undefined && (currentView(state).marks.nodes ?? []).length === 0
  return hasKey
    ? [span('press '), span(formatKey(key), KEY), span(` to activate ${name}`)]
    : [span('type '), span(`:activate ${name}`, KEY)]
}

/** A problem that has just ended is still in the list above. */
const findTips = (state: State): readonly Finding[] =>
  diagnosisOf(state).filter(({ severity, phase }) => severity === 'advice' && phase === undefined)

/** `4 tips · ! checks` */
function drawChecksHint(state: State): Row {
  const tipCount = findTips(state).length
  const key = keyHint(state, 'checks', own => `${own} `) || ':'
  return [
    span(tipCount === 0 ? '' : `${formatCount(tipCount, 'tip')} · `, QUIET),
    span(key, KEY),
    span('checks', QUIET),
  ]
}

/**
 * Services that have recovered come first, then warnings about the quorum, which replace the doctor's tips about the
 * managers. Lasting tips are only counted in the border.
 */
function listTips(state: State, { width, height: count }: Area): readonly Row[] {
  const advice = quorumAdviceRows(state, listProblems(state).length === 0 ? 'Tip:' : '▲')
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const { takenAt } = cluster.snapshot
  const tips = findTips(state)
    .filter(tip => !isLastingTip(tip, cluster.quorum))
    .filter(({ subjects: [{ kind }] }) => kind !== 'managers' || advice.length === 0)
  const recovered = tips.filter(({ kind }) => kind === 'recovered').slice(0, count)
  const others = tips.filter(({ kind }) => kind !== 'recovered').slice(0, count)
  return [
    ...recovered.map(finding => [span(explainFinding(finding, takenAt).text, QUIET)]),
    ...advice,
    ...others.map(tip => [span(formatTip(state, tip, takenAt, width), QUIET)]),
  ]
}

/** With as many whole names as fit. */
function formatTip(state: State, tip: Finding, now: number, width: number): string {
  if (tip.kind === 'idle-node') {
    const start = keyHint(state, 'rebalance', key => `press ${key} to rebalance`) || 'type :rebalance'
    return `Tip: ${formatSubjects(tip.subjects, 'node', 'is', 'are')} idle; ${start}`
  }
  const text = `Tip: ${explainFinding(tip, now).text}`
  if (tip.subjects.length === 1) return text
  const names = tip.subjects.map(({ name }) => name)
  const choices = [5, 4, 3, 2, 1].map(max => `${text}: ${formatNames(names, max)}`)
  return choices.find(choice => typesetterOf(state).measure(choice) <= width) ?? text
}
