import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { formatCount } from '../../../basics/text.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { addInventoryToCases } from '../../../operations/what-if/add-inventory.ts'
import {
  colourOfImpact,
  colourOfWarning,
  compareBySurprise,
  compareCases,
  formatCaseCounts,
  formatDowntime,
  isCaseRed,
} from '../../../operations/what-if/explain-case.ts'
import type { Outage } from '../../../operations/what-if/outage.ts'
import {
  CASE_RESULTS,
  identifyOutage,
  isUneventful,
  listFullNodes,
  type ServiceImpact,
  type WhatIfCase,
} from '../../../operations/what-if/what-if-case.ts'
import { addMargins, type Row, type Span, span } from '../../../text/row.ts'
import { DANGER, GOOD, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { measureDisplayMs } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { WhatIf } from '../../state/what-if.ts'
import type { CellContext, Column } from '../panels/column.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useTable } from '../panels/use-list.ts'

/** `found`: `null` until the outage has been simulated. */
type CaseRow = { readonly outage: Outage; readonly found: WhatIfCase | null }

/** A row for each outage, with the number of services for each effect. */
export const CASES: PanelDefinition<CaseRow, 'what-if'> = {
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
    { ...nameColumn('lost', 14, ({ outage }) => outage.name), rank: 1 },
    { name: 'quorum', title: 'QUORUM', rank: 2, cell: drawQuorum },
    countColumn('stays-down', 'STAY DOWN', 'DOWN'),
    countColumn('without-data', 'WITHOUT DATA', 'NO DATA'),
    countColumn('stays-short', 'FEWER TASKS', 'FEWER'),
    { name: 'interrupted', title: 'DOWN FOR A TIME', rank: 4, isOptional: true, cell: drawInterrupted },
    { name: 'note', title: 'NOTE', rank: 5, isOptional: true, cell: drawNote },
  ],
  isUnsettled: ({ swarm: { whatIf } }) => whatIf?.presumptions === null,
  empty: state =>
    state.past === null
      ? `${keyHint(state, 'open', key => key) || ':what-if'} simulates the loss of each node and zone, on a copy`
      : 'Cases are not recorded',
  Component: Cases,
}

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
  const state = useDashboardState()
  const error = state.swarm.whatIf?.error
  const caption = error ? addMargins([drawLevel(DANGER, `The simulation failed: ${error}`)]) : drawAge(state)
  const table = useTable(CASES, pane)
  return (
    <Panel {...pane} note={formatProgress(state)} caption={caption} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}

function formatProgress(state: State): string {
  const { whatIf } = state.swarm
  if (whatIf === null) return ''
  const { cases, outages, presumptions, error } = whatIf
  if (presumptions === null)
    return `${error === null ? 'simulated' : 'failed after'} ${cases.length} of ${outages.length}`
  return formatCaseCounts(listCaseRows(whatIf).flatMap(({ found }) => found ?? []))
}

function drawAge(state: State): Row {
  const ageMs = measureDisplayMs(state, state.swarm.whatIf?.readAt ?? state.now)
  const hint = keyHint(state, 'read-now', key => `, ${key} repeats`)
  return ageMs < MINUTE_MS ? [] : [span(` ${formatShortDuration(ageMs - (ageMs % MINUTE_MS))} old${hint} `, QUIET)]
}

function drawSign({ found }: CaseRow, { state }: CellContext): Span {
  if (found === null) return span(' ')
  if (isUneventful(found)) return span(typesetterOf(state).glyphs.done, GOOD)
  return drawLevel(isCaseRed(found) ? DANGER : WARNING)
}

function drawQuorum({ found }: CaseRow): Span {
  if (found === null) return span('…', QUIET)
  const { hasQuorum, reachable, members, isAccepted } = found.quorum
  return hasQuorum ? span(`${reachable} of ${members}`) : span('lost', isAccepted ? WARNING : DANGER)
}

function countColumn(effect: ServiceImpact['effect'], title: string, narrowTitle: string): Column<CaseRow> {
  const cell = (row: CaseRow): Span => {
    const services = listAffected(row, effect)
    return span(String(services.length || ''), services.map(colourOfImpact).includes('red') ? DANGER : WARNING)
  }
  return { name: effect, title, narrowTitle, rank: 3, isRight: true, cell }
}

const listAffected = ({ found }: CaseRow, wanted: ServiceImpact['effect']): readonly ServiceImpact[] =>
  found?.services.filter(({ effect }) => effect === wanted) ?? []

function drawInterrupted(row: CaseRow): Span {
  const times = listAffected(row, 'interrupted').map(({ downMs }) => downMs ?? 0)
  return span(times.length === 0 ? '' : `${times.length}, up to ${formatDowntime(Math.max(...times))}`)
}

function drawNote({ found }: CaseRow): Span {
  if (found === null) return span('')
  const count = found.warnings.length + listFullNodes(found).length
  return count > 0
    ? span(formatCount(count, 'warning'), found.warnings.map(colourOfWarning).includes('red') ? DANGER : WARNING)
    : span(found.sampledFrom.length > 0 ? 'sampled' : '', QUIET)
}
