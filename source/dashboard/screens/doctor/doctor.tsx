import type { ReactNode } from 'react'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { SEVERITIES } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import { type Row, span } from '../../../text/row.ts'
import { QUIET, SEVERITY_LOOKS } from '../../../text/theme/theme.ts'
import { TABLE_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import type { KeyGroup } from '../../state/key-groups.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findAllHealth, mayReadNode } from '../../state/node-reports.ts'
import { currentView } from '../../state/screen.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { useClickableRows, useTable } from '../panels/use-list.ts'
import { formatDownServices } from '../problems/down-services.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import {
  type DoctorRow,
  findSlotTask,
  findSubjectObject,
  findSubjectScreen,
  listDoctorRows,
  listFilterFields,
  takenAt,
} from './doctor-rows.ts'
import { drawFinding, drawKey, wrapFindings } from './draw-finding.ts'

/** The findings, the most severe first. Enter lists the subjects of a finding below it. */
export const DOCTOR: PanelDefinition<DoctorRow, 'doctor'> = {
  name: 'doctor',
  title: 'Doctor',
  isCounted: true,
  // Findings that arrive while another tab is open may be worse.
  isUnsettled: state => !['doctor', 'finding'].includes(currentView(state).focus),
  keys: listDoctorKeys,
  rows: listDoctorRows,
  idOf: ({ id }) => id,
  fieldsOf: listFilterFields,
  columns: [
    {
      name: 'severity',
      rank: 0,
      sortBy: ({ finding }) => SEVERITIES.indexOf(finding.severity),
      cell: ({ finding, isPart, isContinuation }) =>
        isPart || isContinuation ? span('') : drawLevel(SEVERITY_LOOKS[finding.severity]),
    },
    {
      name: 'finding',
      title: 'FINDING',
      rank: 1,
      minWidth: 20,
      hasNodeNames: true,
      sortBy: ({ finding }, state) => explainFinding(finding, takenAt(state)).text,
      cell: (row, { state }) => row.line ?? drawFinding(state, row),
    },
    { name: 'key', title: 'FIX', rank: 2, isOptional: true, sortBy: ({ finding }) => finding.kind, cell: drawKey },
  ],
  opens: ({ subject }) => (subject === null ? null : findSubjectScreen(subject)),
  inspects: ({ subject }, state) => (subject === null ? null : findSubjectObject(subject, state)),
  taskOf: ({ subject }, state) => (subject?.kind === 'slot' ? findSlotTask(subject, state) : null),
  nodeNeeds: ({ state }) => ({
    health: listAllNodes(state).filter(id => mayReadAllNodes(state) || mayReadNode(state, id)),
  }),
  measure: ({ state, area }) => measureDoctor(state, area.width),
  empty: state => formatDownServices(state) ?? 'No problems and no tips',
  Component: Doctor,
}

export function listDoctorKeys(state: State): readonly KeyGroup[] {
  return KEYS_FOR_SUBJECT[findSelectedRow(state, DOCTOR)?.subject?.kind ?? 'managers']
}

/** Simulated nodes need no login. */
const mayReadAllNodes = (state: State): boolean => currentView(state).mayLogIn === true || isSimulated(state)

const KEYS_FOR_SUBJECT: Readonly<Record<Subject['kind'], readonly KeyGroup[]>> = {
  node: ['node'],
  service: ['service'],
  slot: ['service', 'task'],
  swarm: [],
  managers: [],
  network: [],
}

function Doctor(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const table = useTable(DOCTOR, pane)
  const rows = wrapFindings(state, listRows(state, DOCTOR), pane.width, table.height)
  const window = rows.length === table.rows.length ? table.window : { first: 0, end: rows.length }
  useClickableRows(DOCTOR.name, { top: TABLE_ROWS - 1, ids: rows.slice(window.first, window.end).map(({ id }) => id) })
  return (
    <Panel {...pane} position={table.position} caption={noteUnreadNodes(state)}>
      <Table {...table} rows={rows} window={window} idOf={({ id, isContinuation }) => (isContinuation ? '' : id)} />
    </Panel>
  )
}

/** The height changes in steps, so that a new finding seldom moves the details. */
function measureDoctor(state: State, width: number): number {
  const { length } = wrapFindings(state, listRows(state, DOCTOR), width, Math.floor(state.ui.size.rows / 3))
  return TABLE_ROWS + 3 * Math.max(1, Math.ceil(length / 3))
}

/** No finding about a disk must not look like a good disk. The page of a node says why it was not read. */
function noteUnreadNodes(state: State): Row {
  const [nodeIds, health] = [listAllNodes(state), findAllHealth(state)]
  const readCount = nodeIds.filter(id => health.has(id)).length
  const isComplete = readCount === nodeIds.length || state.past !== null
  const hint = mayReadAllNodes(state) ? '' : keyHint(state, 'read-now', key => `; ${key} logs in to the others`)
  return isComplete ? [] : [span(` disk and clock read on ${readCount} of ${nodeIds.length} nodes${hint} `, QUIET)]
}
