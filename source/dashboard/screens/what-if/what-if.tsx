import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { ALL_NAMES, formatList } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../../basics/text.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { addInventoryToCases } from '../../../operations/what-if/add-inventory.ts'
import {
  ACCEPTANCE_HINT,
  compareBySurprise,
  compareCases,
  explainCaseBriefly,
  formatCaseCounts,
  formatCaseLine,
  formatQuorumImpact,
  summariseCase,
} from '../../../operations/what-if/explain-case.ts'
import type { Outage } from '../../../operations/what-if/outage.ts'
import {
  CASE_RESULTS,
  identifyOutage,
  isUneventful,
  type WhatIfCase,
} from '../../../operations/what-if/what-if-case.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { BLANK_LINE, type Passage } from '../../components/text/passage.ts'
import { type Span, span } from '../../components/text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import type { WhatIf } from '../../state/what-if.ts'
import { textDetail } from '../details/details.tsx'
import { type Detail, type PanelDefinition, type PaneProps, screenWith } from '../panels/panel.ts'
import { findSelectedRow, measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'

/** `found`: `null` until the outage has been simulated. */
type CaseRow = { readonly outage: Outage; readonly found: WhatIfCase | null }

const CASES: PanelDefinition<CaseRow, 'what-if'> = {
  name: 'what-if',
  title: 'What if',
  rows: ({ swarm: { whatIf } }) => (whatIf === null ? NO_ROWS : listCaseRows(whatIf)),
  idOf: ({ outage }) => identifyOutage(outage),
  fieldsOf: ({ outage, found }) => ({
    name: outage.name,
    result: found?.result ?? '',
    node: outage.nodes.map(({ name }) => name).join(' '),
    service: found?.services.map(({ name }) => name).join(' ') ?? '',
  }),
  hasFixedColumns: true,
  columns: [
    {
      name: 'result',
      rank: 0,
      sortBy: ({ found }) => (found === null ? CASE_RESULTS.length : CASE_RESULTS.indexOf(found.result)),
      cell: drawSign,
    },
    {
      name: 'lost',
      title: 'LOST',
      rank: 1,
      minWidth: 18,
      hasNodeNames: true,
      sortBy: ({ outage }) => outage.name,
      cell: ({ outage }) => span(outage.name, STRONG),
    },
    {
      name: 'effect',
      title: 'EFFECT',
      rank: 2,
      minWidth: 12,
      hasNodeNames: true,
      cell: ({ found }) => (found === null ? span('…', QUIET) : drawEffect(found)),
    },
  ],
  isUnsettled: ({ swarm: { whatIf } }) => whatIf?.presumptions === null,
  // The causes and remedies are below the list.
  measure: ({ state, area }) => Math.min(measureList(state, CASES), Math.ceil(area.height / 2)),
  empty: ({ past }) => (past === null ? ':what-if simulates the loss of each node and zone' : 'Cases are not recorded'),
  Component: Cases,
}

export const WHAT_IF_SCREEN = { ...screenWith(CASES), details: listCaseDetails } as const

const NO_ROWS: readonly CaseRow[] = []

/** The worst first, and the outages without a result last. */
const listCaseRows = memoize(({ outages, cases, cluster, inventory }: WhatIf): readonly CaseRow[] => {
  const casesById = new Map(
    addInventoryToCases(cases, outages, cluster, inventory).map(one => [identifyOutage(one), one]),
  )
  return outages
    .map(outage => ({ outage, found: casesById.get(identifyOutage(outage)) ?? null }))
    .toSorted(({ found: one }, { found: other }) =>
      one === null || other === null
        ? Number(one === null) - Number(other === null)
        : compareBySurprise(one, other) || compareCases(one, other),
    )
})

function Cases(pane: PaneProps): ReactNode {
  const note = formatProgress(useDashboardState())
  const table = useTable(CASES, pane)
  return (
    <Panel {...pane} note={note} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}

function formatProgress(state: State): string {
  const { whatIf } = state.swarm
  if (whatIf === null) return ''
  const { cases, outages, presumptions, error, readAt } = whatIf
  if (presumptions === null)
    return `${error === null ? 'simulated' : 'failed after'} ${cases.length} of ${outages.length}`
  const ageMs = state.now - readAt
  const age = `${formatShortDuration(ageMs - (ageMs % MINUTE_MS))} old${keyHint(state, 'read-now', key => `, ${key} repeats`)}`
  const counts = formatCaseCounts(listCaseRows(whatIf).flatMap(({ found }) => found ?? []))
  return ageMs < MINUTE_MS ? counts : `${counts} · ${age}`
}

function drawSign({ found }: CaseRow): Span {
  if (found === null || isUneventful(found)) return span(' ')
  return found.result === 'harmful' ? span('x', DANGER) : span('▲', WARNING)
}

const drawEffect = memoize((found: WhatIfCase): Span => span(summariseCase(found), isUneventful(found) ? GOOD : PLAIN))

function listCaseDetails(state: State): readonly Detail[] {
  const [row, { whatIf }] = [findSelectedRow(state, CASES), state.swarm]
  if (row === null || whatIf === null) return []
  const passages = [
    ...(whatIf.error === null ? [] : [{ text: `The simulation failed: ${whatIf.error}`, look: DANGER }]),
    ...(row.found === null ? [{ text: 'Not simulated yet', look: QUIET }] : describeCase(row.found)),
    ...((whatIf.presumptions ?? []).length === 0 ? [] : [BLANK_LINE, { text: 'Presumed:', look: QUIET }]),
    ...(whatIf.presumptions ?? []).map(text => ({ text, look: QUIET, sign: '· ' })),
  ]
  return [textDetail(state, `Without ${row.outage.name}`, () => passages)]
}

/** Lines with the same remedy stand together above it, but no obvious effect moves up to a surprise. */
const describeCase = memoize((one: WhatIfCase): readonly Passage[] => {
  const { quorum, kind, lost, result, sampledFrom } = one
  const facts = [
    result === 'survives' && one.warnings.length === 0 && 'All services keep running',
    quorum.hasQuorum && capitaliseFirstLetter(formatQuorumImpact(quorum)),
    kind !== 'node' && `Lost: ${formatList(lost)}`,
    sampledFrom.length > 0 && `This is the result of ${formatList(sampledFrom)}`,
    result === 'harmful' && ACCEPTANCE_HINT,
  ]
  return [
    ...[...Map.groupBy(explainCaseBriefly(one), ({ isObvious, remedy }) => `${isObvious} ${remedy}`).values()].flatMap(
      lines => [
        ...lines.map(line => ({
          text: formatCaseLine(line, ALL_NAMES),
          sign: line.isHarmful ? 'x ' : '▲ ',
          signLook: line.isHarmful ? DANGER : WARNING,
        })),
        ...(lines[0]?.remedy ? [{ text: lines[0].remedy, sign: '  Remedy: ', signLook: STRONG }] : []),
      ],
    ),
    ...facts.flatMap(text => (text === false ? [] : { text })),
  ]
})
