import type { ReactNode } from 'react'
import { createContext, use } from 'react'
import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS, titleWidth } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import type { Row } from '../../components/text/row.ts'
import { addMargins, span, textOfRow } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { GOOD, QUIET, WARNING } from '../../components/theme/theme.ts'
import { Unfaded } from '../../components/unfaded.tsx'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf } from '../doctor/diagnosis.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import type { ListedProblem } from '../problems/problem-list.ts'
import { listProblems } from '../problems/problem-list.ts'
import { problemLook } from '../problems/problems.ts'
import { drawQuorumNote, isQuorumAlarming, NOTE_MARGIN, quorumAdviceRows } from './quorum.tsx'

/** Names each broken service and node, with the age and the cause of its problem. Tips fill the rows that are left. */
export const PROBLEMS: PanelDefinition<ListedProblem, 'problems'> = {
  name: 'problems',
  title: 'Problems',
  isCounted: true,
  isSkippedIfEmpty: true,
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
  empty: 'No problems',
  Component: ProblemsPanel,
}

/** A problem of the connection. Other screens have it in a row of its own, which would move all panels here. */
export const BannerContext = createContext<Row | null>(null)

function ProblemsPanel(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { measure, fitDomain, wrap, truncate } = useTypesetter()
  const banner = use(BannerContext)
  const width = listWidth(pane)
  const room = pane.height - BORDER_ROWS
  // Without a leader, the banner says what to do. That matters more than the problems in the old data.
  const isBannerFirst = state.swarm.polling.link.kind === 'no-leader' && !pane.isFocused
  const maxBannerRows = isBannerFirst ? room : Math.max(1, room - Math.min(1, PROBLEMS.rows(state).length))
  const bannerRows = banner === null ? [] : wrap([span('▲ ', WARNING), ...banner], width, { maxRows: maxBannerRows })
  const list = useList(PROBLEMS, pane, { above: bannerRows.length, ...(!pane.isFocused && { selectedId: null }) })
  const shown = list.rows.slice(list.window.first, list.window.end)
  const rows = drawProblems(state, shown, { width, height: list.height })
  const [worst] = PROBLEMS.rows(state)
  const title = pane.isFocused || worst === undefined ? pane.title : [span(textOfRow(pane.title), problemLook(worst))]
  const hasQuorumPanel = pane.width < state.ui.size.columns
  const hidden = [...list.rows.slice(list.window.end), ...list.rows.slice(0, list.window.first)]
  return (
    <Unfaded>
      <Panel
        {...pane}
        title={title}
        isAlarming={!hasQuorumPanel && isQuorumAlarming(state)}
        note={hasQuorumPanel ? noteTips(state) : drawQuorumNote(state, titleWidth(pane) - measure(title) - NOTE_MARGIN)}
        caption={hidden.length === 0 ? [] : addMargins(truncate(nameHidden(state, hidden, width), width))}
      >
        <ListRows rows={bannerRows} />
        {shown.length > 0 && (
          <List {...list} height={0} marks={[]}>
            {problem => <ListRow>{rows[shown.indexOf(problem)] ?? []}</ListRow>}
          </List>
        )}
        {list.rows.length === 0 && banner === null && <ListRow>{drawEmpty(state, list.emptyText)}</ListRow>}
        <ListRows rows={[...rows.slice(shown.length), ...listTips(state, room).map(tip => fitDomain(tip, width))]} />
      </Panel>
    </Unfaded>
  )
}

const drawEmpty = (state: State, text: string): Row =>
  PROBLEMS.rows(state).length > 0 ? [span(text, QUIET)] : [span(`${typesetterOf(state).glyphs.done} ${text}`, GOOD)]

function nameHidden(state: State, hidden: readonly ListedProblem[], width: number): Row {
  const names = hidden.slice(0, width).map(({ name }) => name)
  return typesetterOf(state).fitDomain([span(`and ${hidden.length} more: ${names.join(', ')}`, WARNING)], width)
}

/** A row for each problem. Rows that are left continue the cause of the last one. */
function drawProblems(state: State, problems: readonly ListedProblem[], { width, height }: Area): readonly Row[] {
  const { measure, fit, fitDomain, shorten, wrap } = typesetterOf(state)
  const shortName = shorten(
    problems.map(({ name }) => name),
    Math.max(MIN_NAME_WIDTH, Math.floor(width / 4)),
  )
  const names = problems.map(problem => [span(`▲ ${shortName(problem.name)} `, problemLook(problem))])
  const nameWidth = Math.max(0, ...names.map(measure))
  return problems.flatMap((problem, index) => {
    const { text, age } = problem.explain(state)
    const time = age === null ? '' : `${formatShortDuration(age.ms)}${age.isMinimum ? '+' : ''}`
    // The causes begin in the same column at every age.
    const start = [...fit(names[index] ?? [], nameWidth), span(`${time.padStart(AGE_WIDTH)}  `, QUIET)]
    const indent = measure(start)
    const cause = fitDomain([span(text.slice(0, MAX_CAUSE_LENGTH))], width - indent)
    const maxRows = index === problems.length - 1 ? height - index : 1
    return wrap(cause, width - indent, { maxRows }).map((line, number) => [
      ...(number === 0 ? start : [span(' '.repeat(indent))]),
      ...line,
    ])
  })
}

const MIN_NAME_WIDTH = 16
const AGE_WIDTH = SHORT_DURATION_WIDTH + '+'.length
/** Errors can have thousands of characters. */
const MAX_CAUSE_LENGTH = 1_000

/** A problem that has just ended is still in the list above. */
const findTips = (state: State): readonly Finding[] =>
  diagnosisOf(state).filter(({ severity, phase }) => severity === 'advice' && phase === undefined)

/** The number of tips, and the command that lists them. */
function noteTips(state: State): string {
  const { length } = findTips(state)
  return length === 0 ? '' : `${formatCount(length, 'tip')} in :doctor`
}

/**
 * Services that have recovered come first, then warnings about the quorum, which replace the doctor's tips about the
 * managers.
 */
function listTips(state: State, count: number): readonly Row[] {
  const advice = quorumAdviceRows(state, listProblems(state).length === 0 ? 'Tip:' : '▲')
  const takenAt = state.swarm.reading?.cluster.snapshot.takenAt ?? 0
  const tips = findTips(state).filter(({ subjects: [{ kind }] }) => kind !== 'managers' || advice.length === 0)
  const recovered = tips.filter(({ kind }) => kind === 'recovered').slice(0, count)
  const others = tips.filter(({ kind }) => kind !== 'recovered').slice(0, count)
  return [
    ...recovered.map(finding => [span(explainFinding(finding, takenAt).text, QUIET)]),
    ...advice,
    ...others.map(tip => [span(`Tip: ${formatTip(tip, takenAt)}`, QUIET)]),
  ]
}

function formatTip(tip: Finding, now: number): string {
  const { text } = explainFinding(tip, now)
  return tip.subjects.length === 1 ? text : `${text}: ${formatNames(tip.subjects.map(({ name }) => name))}`
}
