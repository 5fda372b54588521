import { Box } from 'ink'
import type { ReactNode } from 'react'
import { capitalise } from '../../../basics/text.ts'
import { isRed } from '../../../operations/consequences/consequence.ts'
import { type CheckKind, isNodeUp, type NodeCheck } from '../../../operations/maintenance/maintenance.ts'
import { formatAvailability } from '../../../swarm/cluster/docker-format.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import {
  availabilityLook,
  DANGER,
  GOOD,
  KEY,
  type Look,
  nodeStateLook,
  PLAIN,
  QUIET,
  STRONG,
  WARNING,
} from '../../../text/theme/theme.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawEffectAndCause, levelSign } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Passages } from '../../components/passages.tsx'
import { Table } from '../../components/table/table.tsx'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { drawRole } from '../nodes/manager-status.ts'
import { drawTaskCount } from '../nodes/nodes.tsx'
import type { CellContext } from '../panels/column.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { listNodesToRecheck } from './leftovers.ts'
import { findMaintenanceChecks, findRestartNotes } from './maintenance-checks.ts'
import { listNodesToCheck } from './maintenance-inputs.ts'
import { toMaintenancePassage } from './maintenance-line.ts'
import { findNodeInTurn, listMaintainedNodes, type MaintenanceRow } from './maintenance-rows.ts'
import { formatMaintenanceStep, listMaintenanceSteps } from './maintenance-steps.ts'
import { maintenanceLines, needsUser } from './maintenance-text.ts'
import { formatNodeTrouble, listNodeResult } from './result-text.ts'
import { WorkPanel } from './work-panel.tsx'

/** The nodes of a maintenance, and below them what the user has to do and the checks of the selected node. */
export const MAINTENANCE: PanelDefinition<MaintenanceRow, 'maintenance'> = {
  name: 'maintenance',
  title: 'Maintenance',
  isCounted: true,
  hasFixedColumns: true,
  command: {
    aliases: ['maint'],
    argument: ['node'],
    description: 'one at a time: NODES [--if TEST] [--reboot] [-- COMMAND]',
  },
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
      ...nameColumn('node', 12, ({ name }) => name),
      cell: ({ name, entry }) => span(`${name}${entry?.isSelf ? ' *' : ''}`),
    },
    {
      name: 'role',
      title: 'ROLE',
      rank: 4,
      sortBy: ({ entry }) => entry?.node.role ?? '',
      cell: ({ entry }, { state }) => (entry === null ? [] : drawRole(state, entry.node, '  ')),
    },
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
        entry === null ? span('') : span(formatAvailability(entry), availabilityLook(entry.node.availability)),
    },
    {
      name: 'tasks',
      title: 'TASKS',
      rank: 5,
      isRight: true,
      sortBy: ({ entry }) => entry?.running ?? 0,
      cell: ({ entry }, { state }) => (entry === null ? span('') : drawTaskCount(state, entry)),
    },
    {
      name: 'step',
      title: 'STEP',
      rank: 1,
      minWidth: 14,
      isOptional: true,
      hasNodeNames: true,
      sortBy: ({ node }) => node?.step ?? '',
      cell: (row, { state }) => span(formatMaintenanceStep(state, row), stepLook(state, row)),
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
  nodeNeeds: ({ state }) => ({
    health: [...listNodesToCheck(state), ...listNodesToRecheck(state).map(({ nodeId }) => nodeId)],
  }),
  measure: ({ state, area }) => measureTable(state, area) + measureNow(state, area),
  empty: 'No maintenance running',
  Component: Maintenance,
}

/** The table is as high as its rows need, up to half of the screen. */
function Maintenance(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { run } = state.swarm.maintenance
  const lowerHeight = pane.hasDetails ? measureNow(state, pane) : pane.height - measureTable(state, pane)
  const table = useTable(MAINTENANCE, pane, { below: lowerHeight })
  const workHeight = run?.maintenance.work === undefined ? 0 : measureWork(state, pane)
  const manner = run?.maintenance.manner === 'graceful' ? 'graceful' : 'plain'
  const reboot = run?.maintenance.work?.reboot ? ' and reboot' : ''
  const note = run === null ? '' : `${manner} drain${reboot}, by ${run.maintenance.by}`
  return (
    <Box flexDirection="column">
      <Panel {...pane} height={pane.height - lowerHeight} note={note} position={table.position}>
        <Table {...table} />
      </Panel>
      <Panel width={pane.width} height={lowerHeight - workHeight} title="Now">
        <Passages passages={describeNow(state)} maxRows={lowerHeight - workHeight - BORDER_ROWS} />
      </Panel>
      {run !== null && workHeight > 0 && <WorkPanel run={run} width={pane.width} height={workHeight} />}
    </Box>
  )
}

const measureTable = (state: State, { height }: Area): number =>
  Math.min(measureList(state, MAINTENANCE), Math.floor(height * (hasWork(state) ? 0.4 : 0.5)))

export const hasWork = ({ swarm }: State): boolean => swarm.maintenance.run?.maintenance.work !== undefined

/** The panel gets the room that "Now" leaves. It may cut the checks there, but not the instructions. */
export function measureWork(state: State, area: Area): number {
  const { width } = area
  const height = area.height - measureTable(state, area)
  const { layOut } = typesetterOf(state)
  const leftBy = (passages: readonly Passage[]): number =>
    height - BORDER_ROWS - Math.max(MIN_NOW_ROWS, layOut(passages, width - BORDER_COLUMNS).length)
  const least = Math.min(BORDER_ROWS + MIN_WORK_ROWS, leftBy(listInstructions(state)))
  const left = Math.max(least, leftBy(describeNow(state)))
  return left > BORDER_ROWS ? left : 0
}

const MIN_NOW_ROWS = 3
const MIN_WORK_ROWS = 3

/** The height changes in steps, because the checks change with each step of the maintenance. */
function measureNow(state: State, { width }: Area): number {
  const rows = typesetterOf(state).layOut(describeNow(state), width - BORDER_COLUMNS).length
  return BORDER_ROWS + Math.ceil(rows / NOW_STEP_ROWS) * NOW_STEP_ROWS
}

const NOW_STEP_ROWS = 6

function stepLook(state: State, { node }: MaintenanceRow): Look {
  if (node === null) return WARNING
  if (node.step === 'waiting') return QUIET
  if (node.step === 'over' && formatNodeTrouble(state, node) !== '') return WARNING
  if (node.step === 'over') return node.outcome === 'done' ? GOOD : QUIET
  return node.step === 'in-hand' || (node.step === 'confirming' && needsUser(state)) ? KEY : PLAIN
}

/** The names of the checks that are not good. If a node is off, only the other nodes are checked. */
function drawChecks(row: MaintenanceRow, { state }: CellContext): Span | Row {
  const checks = findRowChecks(state, row)
  const isOnline = row.entry !== null && isNodeUp(row.entry)
  const open = checks.filter(check => check.verdict !== 'good' || isSuspicion(check))
  if (open.length === 0) return span(checks.length === 0 || !isOnline ? '' : 'all good', GOOD)
  const names = Array.from(Map.groupBy(open, formatOpenCheck), ([name, same]) => [
    span(name, same.map(checkLook).includes(DANGER) ? DANGER : WARNING),
  ])
  return joinRows(names, span(', ', QUIET))
}

const findRowChecks = (state: State, row: MaintenanceRow | null): readonly NodeCheck[] =>
  row?.node == null ? [] : findMaintenanceChecks(state, row.node)

/** `room` and `disk` alone would read as good news. */
function formatOpenCheck({ kind, verdict }: NodeCheck): string {
  if (verdict === 'waits' && ['room', 'disk', 'image'].includes(kind)) return 'checking'
  if (verdict === 'good') return `${kind}?`
  if (kind !== 'room' && kind !== 'disk') return formatCheckName(kind)
  return kind === 'room' ? 'no room' : 'low disk'
}

function checkLook(check: NodeCheck): Look {
  if (check.verdict === 'refused' || check.risks?.some(isRed)) return DANGER
  if (check.verdict !== 'good' || isSuspicion(check)) return WARNING
  return check.isUnchecked ? QUIET : PLAIN
}

/** It passes, but is no good news. */
const isSuspicion = ({ kind, isUnchecked }: NodeCheck): boolean => kind !== 'disk' && isUnchecked === true

/** `way`: another way into the swarm, by `--host`. */
const formatCheckName = (kind: CheckKind): string => (kind === 'way' ? 'hosts' : kind)

/** The instructions for the user come first, then as many checks as fit. */
function describeNow(state: State): readonly Passage[] {
  const { glyphs } = typesetterOf(state)
  const row = findSelectedRow(state, MAINTENANCE)
  const instructions = maintenanceLines(state).map(({ text }) => text)
  const isInReason = state.swarm.maintenance.run?.maintenance.held?.by === 'check' && row?.node?.step === 'checks'
  const isAbove = ({ verdict, text }: NodeCheck): boolean =>
    verdict !== 'waits' && instructions.some(line => line.includes(text))
  const checks = findRowChecks(state, row).flatMap(check => {
    if (check.remedies?.length) return isAbove(check) ? { ...check, text: 'as above' } : check
    return isAbove(check) || (isInReason && hasWork(state)) ? [] : check
  })
  if (row !== null && hasWork(state)) {
    const failed = checks.filter(({ verdict }) => verdict === 'bad' || verdict === 'refused')
    return [
      ...listInstructions(state),
      ...failed.flatMap(check => describeCheck(check, glyphs)),
      ...describeProgress(state, row),
    ]
  }
  if (row === null) return listInstructions(state)
  // Open checks come first, so that their remedies are visible.
  const { open = [], good = [] } = Object.groupBy(checks, ({ verdict }) => (verdict === 'good' ? 'good' : 'open'))
  return [
    ...listInstructions(state),
    BLANK_LINE,
    ...describeSteps(state, row),
    ...open.flatMap(check => describeCheck(check, glyphs)),
    ...findRestartNotes(state, row.node === null ? [] : [row.node]).map(text => ({ text, sign: NOTE_SIGN })),
    ...good.flatMap(check => describeCheck(check, glyphs)),
  ]
}

/** While commands are under way: the steps of the node, or its result. */
function describeProgress(state: State, row: MaintenanceRow): readonly Passage[] {
  const { run } = state.swarm.maintenance
  if (run?.phase !== 'going' || row.node === null) return []
  const result = row.node.step === 'over' || row.node.step === 'confirming' ? listNodeResult(state, run, row.node) : []
  return result.length > 0 ? result.map(toMaintenancePassage) : describeSteps(state, row)
}

const listInstructions = (state: State): readonly Passage[] =>
  maintenanceLines(state).flatMap(line => (line.text === '' ? [] : toMaintenancePassage(line)))

const NOTE_SIGN = '  note      '

/** Finished, current and later steps: `√ checks  › drain  empty  your turn`. */
function describeSteps(state: State, { node, name }: MaintenanceRow): readonly Passage[] {
  const { reading } = state.swarm
  const { run } = state.swarm.maintenance
  if (run === null || node === null || reading === null) return []
  const { done, pointer } = typesetterOf(state).glyphs
  const { steps, at } = listMaintenanceSteps(run, node, reading.cluster)
  const parts = steps.flatMap((step, index): Row => {
    const look = index < at ? GOOD : index === at ? { ...KEY, bold: true } : QUIET
    const sign = index < at ? `${done} ` : index === at ? `${pointer} ` : ''
    return [...(index === 0 ? [] : [span('  ')]), span(`${sign}${step}`, look)]
  })
  return [{ line: [span(`${name}: `, STRONG), ...parts] }]
}

function describeCheck(check: NodeCheck, { done, waiting }: Glyphs): readonly Passage[] {
  const { kind, verdict, text, isUnchecked, remedies = [] } = check
  const look = checkLook(check)
  const sign = isUnchecked ? '?' : verdict === 'good' ? done : verdict === 'waits' ? waiting : levelSign(look)
  return [
    {
      text: look === QUIET ? text : drawEffectAndCause(text, look),
      look,
      sign: `${sign} ${formatCheckName(kind).padEnd(9)} `,
    },
    ...remedies.flatMap(remedy => [
      ...(remedy.text === '' ? [] : [{ text: remedy.text, sign: '  fix       ' }]),
      { command: remedy.command },
    ]),
  ]
}
