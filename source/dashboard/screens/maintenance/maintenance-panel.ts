import { capitalise } from '../../../basics/text.ts'
import {
  type CheckKind,
  findCurrentNode,
  isNodeUp,
  type NodeCheck,
} from '../../../operations/maintenance/maintenance.ts'
import { formatManagerStatus } from '../../../swarm/cluster/docker-format.ts'
import type { Area } from '../../components/area.ts'
import { paragraph } from '../../components/card-text.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { commandRows } from '../../components/text/command-rows.ts'
import { type Row, type Span, span } from '../../components/text/row.ts'
import {
  availabilityLook,
  DANGER,
  GOOD,
  glyphsOf,
  KEY,
  type Look,
  type Looks,
  nodeStateLook,
  PLAIN,
  QUIET,
  STRONG,
  titleLook,
  WARNING,
} from '../../components/theme/theme.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { CellContext } from '../column.ts'
import { drawTable } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { findSelectedRow, listRows } from '../rows.ts'
import { listNodesToCheck } from './maintenance-inputs.ts'
import { listMaintainedNodes, type MaintenanceRow } from './maintenance-rows.ts'
import {
  findMaintenanceChecks,
  formatMaintenanceStep,
  LINE_LOOKS,
  listMaintenanceSteps,
  maintenanceLines,
} from './maintenance-text.ts'

/** The nodes of a maintenance, and below them what the user has to do and the checks of the selected node. */
export const MAINTENANCE: PanelDefinition<MaintenanceRow, 'maintenance'> = {
  name: 'maintenance',
  title: 'Maintenance',
  isCounted: true,
  hasFixedColumns: true,
  command: { aliases: ['maint'], argument: ['node'], description: 'maintenance of a node or of the marked nodes' },
  keys: ['maintenance'],
  rows: listMaintainedNodes,
  idOf: ({ nodeId }) => nodeId,
  preselected: findNodeInTurn,
  fieldsOf: ({ name, entry, node }) => ({
    name,
    node: name,
    state: entry?.node.state ?? '',
    availability: entry?.node.availability ?? '',
    step: node?.step ?? '',
  }),
  columns: [
    {
      name: 'node',
      title: 'NODE',
      rank: 0,
      minWidth: 12,
      sortBy: ({ name }) => name,
      nameOf: ({ name }) => name,
      cell: ({ name, entry }) => span(`${name}${entry?.isSelf ? ' *' : ''}`, STRONG),
    },
    { name: 'role', title: 'ROLE', rank: 4, sortBy: ({ entry }) => entry?.node.role ?? '', cell: drawRole },
    {
      name: 'status',
      title: 'STATUS',
      rank: 2,
      sortBy: ({ entry }) => entry?.node.state ?? '',
      cell: ({ entry }) =>
        entry === null ? span('removed', DANGER) : span(capitalise(entry.node.state), nodeStateLook(entry.node.state)),
    },
    {
      name: 'avail',
      title: 'AVAIL',
      rank: 3,
      sortBy: ({ entry }) => entry?.node.availability ?? '',
      cell: ({ entry }) =>
        entry === null
          ? span('')
          : span(capitalise(entry.node.availability), availabilityLook(entry.node.availability)),
    },
    {
      name: 'tasks',
      title: 'TASKS',
      rank: 5,
      isRight: true,
      sortBy: ({ entry }) => entry?.running ?? 0,
      cell: ({ entry }) => span(String(entry?.running ?? '')),
    },
    {
      name: 'step',
      title: 'STEP',
      rank: 1,
      minWidth: 14,
      hasNodeNames: true,
      sortBy: ({ node }) => node?.step ?? '',
      cell: (row, { state }) => span(formatMaintenanceStep(state, row), stepLook(row)),
    },
    {
      name: 'checks',
      title: 'CHECKS',
      rank: 6,
      minWidth: 12,
      isOptional: true,
      sortBy: () => 0,
      cell: drawChecks,
    },
  ],
  opens: ({ nodeId }) => screenOf({ kind: 'node', id: nodeId }),
  inspects: ({ nodeId }) => ({ kind: 'node', id: nodeId }),
  nodeNeeds: ({ state }) => ({ health: listNodesToCheck(state) }),
  empty: 'No maintenance running',
  draw: drawMaintenance,
}

function findNodeInTurn({ swarm: { reading, maintenance } }: State): string | null {
  const { run } = maintenance
  return reading === null || run === null ? null : (findCurrentNode(run.maintenance, reading.cluster)?.nodeId ?? null)
}

function drawMaintenance(context: PanelContext): DrawnPanel {
  const { state, area, looks } = context
  const [upper, lower] = shareHeight(area, listRows(state, MAINTENANCE).length)
  const table = drawTable(MAINTENANCE, { ...context, area: upper }, { note: noteManner(state) })
  const details = drawPanel({
    area: lower,
    title: [span('Now', titleLook(false))],
    rows: detailRows(state, lower, looks),
  })
  return { ...table, boxes: [...table.boxes, ...details.boxes] }
}

/** The table is as high as its rows need, up to half of the area. */
function shareHeight({ width, height }: Area, rows: number): readonly [Area, Area] {
  const upper = Math.min(Math.max(3, rows + 1) + BORDER_ROWS, Math.floor(height / 2))
  return [
    { width, height: upper },
    { width, height: height - upper },
  ]
}

function noteManner({ swarm: { maintenance } }: State): Row {
  const { run } = maintenance
  if (run === null) return []
  return [
    span(`${run.maintenance.manner === 'graceful' ? 'graceful' : 'plain'} drain, by ${run.maintenance.by}`, QUIET),
  ]
}

function drawRole({ entry }: MaintenanceRow): Span {
  if (entry === null) return span('')
  const status = formatManagerStatus(entry.node)
  return status === ''
    ? span('Worker')
    : span(status, entry.node.manager?.reachability === 'reachable' ? PLAIN : DANGER)
}

function stepLook({ node }: MaintenanceRow): Look {
  if (node === null) return WARNING
  if (node.step === 'waiting') return QUIET
  if (node.step === 'over') return node.outcome === 'done' ? GOOD : QUIET
  return node.step === 'in-hand' ? KEY : PLAIN
}

/** The names of the checks that are not good. If a node is off, only the other nodes are checked. */
function drawChecks(row: MaintenanceRow, { state }: CellContext): Span {
  const checks = findMaintenanceChecks(state, row)
  const isOnline = row.entry !== null && isNodeUp(row.entry)
  const open = checks.filter(({ verdict }) => verdict !== 'good')
  if (open.length === 0) return span(checks.length === 0 || !isOnline ? '' : 'all good', GOOD)
  return span(
    open.map(({ kind }) => formatCheckName(kind)).join(', '),
    open.some(({ verdict }) => verdict === 'refused') ? DANGER : WARNING,
  )
}

/** `way`: another way into the swarm, by `--host`. */
const formatCheckName = (kind: CheckKind): string => (kind === 'way' ? 'hosts' : kind)

/** The instructions for the user come first, then as many checks as fit. */
function detailRows(state: State, area: Area, looks: Looks): readonly Row[] {
  const width = area.width - BORDER_COLUMNS
  const row = findSelectedRow(state, MAINTENANCE)
  const lines = maintenanceLines(state).filter(({ text }) => text !== '')
  const held = state.swarm.maintenance.run?.maintenance.held?.reason
  const checks = (row === null ? [] : findMaintenanceChecks(state, row)).map(check =>
    check.text === held ? { ...check, text: 'as above' } : check,
  )
  return [
    ...lines.flatMap(({ weight, text }) => paragraph(text, width, looks, LINE_LOOKS[weight])),
    ...(row === null
      ? []
      : [[], ...stepRows(state, row, looks), ...openFirst(checks).flatMap(check => checkRows(check, width, looks))]),
  ]
}

/** Open checks come first, so that their remedies are visible. */
const openFirst = (checks: readonly NodeCheck[]): readonly NodeCheck[] =>
  checks.toSorted((one, other) => Number(one.verdict === 'good') - Number(other.verdict === 'good'))

/** Finished, current and later steps: `√ checks  › drain  empty  your turn`. */
function stepRows({ swarm: { maintenance } }: State, { node, name }: MaintenanceRow, looks: Looks): readonly Row[] {
  const { run } = maintenance
  if (run === null || node === null) return []
  const { done, pointer } = glyphsOf(looks)
  const { steps, at } = listMaintenanceSteps(run, node)
  const parts = steps.flatMap((step, index): Row => {
    const look = index < at ? GOOD : index === at ? { ...KEY, bold: true } : QUIET
    const sign = index < at ? `${done} ` : index === at ? `${pointer} ` : ''
    return [...(index === 0 ? [] : [span('  ')]), span(`${sign}${step}`, look)]
  })
  return [[span(`${name}: `, STRONG), ...parts]]
}

function checkRows(
  { kind, verdict, text, isUnchecked, remedies = [] }: NodeCheck,
  width: number,
  looks: Looks,
): readonly Row[] {
  const { done, warning, waiting } = glyphsOf(looks)
  const sign = isUnchecked ? '?' : verdict === 'good' ? done : verdict === 'waits' ? waiting : warning
  const look = { good: isUnchecked ? QUIET : PLAIN, waits: WARNING, bad: WARNING, refused: DANGER }[verdict]
  return [
    ...paragraph(text, width, looks, look, `${sign} ${formatCheckName(kind).padEnd(9)} `),
    ...remedies.flatMap(remedy => [
      ...paragraph(remedy.text, width, looks, PLAIN, '  '),
      ...commandRows(remedy.command, width, looks),
    ]),
  ]
}
