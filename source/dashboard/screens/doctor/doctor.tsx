import type { ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import { MAX_SHOWN_NAMES } from '../../../basics/name-lists.ts'
import type { Remedy } from '../../../operations/remedies/remedy.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { findMostRelevantTask } from '../../../swarm/cluster/slot-task.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding, explainSubject } from '../../../swarm/doctor/explain-finding.ts'
import { type Finding, SEVERITIES } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { KEY, QUIET, SEVERITY_LOOKS } from '../../../text/theme/theme.ts'
import { TABLE_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { COLUMN_GAP } from '../../components/table/place-columns.ts'
import { Table } from '../../components/table/table.tsx'
import type { KeyGroup } from '../../state/key-groups.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findAllHealth, mayReadNode } from '../../state/node-reports.ts'
import { currentView, type ScreenRef, screenOf, type View } from '../../state/screen.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { CellContext } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows } from '../panels/rows.ts'
import { useClickableRows, useTable } from '../panels/use-list.ts'
import { formatDownServices } from '../problems/down-services.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import { diagnosisOf, findShownRemedies } from './diagnosis.ts'

/** A finding, or one of its subjects. */
export type DoctorRow = {
  readonly id: string
  readonly finding: Finding
  /** The object that Enter opens and that keys act on. `null` for a finding with several subjects. */
  readonly subject: Subject | null
  /** Whether the row is one of several subjects, below their finding. */
  readonly isPart: boolean
  /** One line of a wrapped text. Only the first line has the other cells. */
  readonly line?: { readonly text: Row; readonly index: number }
}

/** The findings, the most severe first. Enter lists the subjects of a finding below it. */
export const DOCTOR: PanelDefinition<DoctorRow, 'doctor'> = {
  name: 'doctor',
  title: 'Doctor',
  isCounted: true,
  // Findings that arrive while another tab is open may be worse.
  isUnsettled: state => !['doctor', 'finding'].includes(currentView(state).focus),
  keys: listDoctorKeys,
  rows: state => listFindings(diagnosisOf(state), currentView(state).selectedParts.doctor ?? '', takenAt(state)),
  idOf: ({ id }) => id,
  fieldsOf: ({ finding, subject }, state) => {
    const subjects = subject === null ? finding.subjects : [subject]
    const namesOf = (kind: Subject['kind']) =>
      subjects.flatMap(({ kind: other, name }) => (other === kind ? [name] : [])).join(' ')
    return {
      name: subjects.map(({ name }) => name).join(' '),
      finding: explainFinding(finding, takenAt(state)).text,
      kind: finding.kind,
      severity: finding.severity,
      node: namesOf('node'),
      service: namesOf('service'),
      task: namesOf('slot'),
    }
  },
  columns: [
    {
      name: 'severity',
      rank: 0,
      sortBy: ({ finding }) => SEVERITIES.indexOf(finding.severity),
      cell: ({ finding, isPart, line }) =>
        isPart || line?.index ? span('') : drawLevel(SEVERITY_LOOKS[finding.severity]),
    },
    {
      name: 'finding',
      title: 'FINDING',
      rank: 1,
      minWidth: 20,
      hasNodeNames: true,
      sortBy: ({ finding }, state) => explainFinding(finding, takenAt(state)).text,
      cell: (row, { state }) => row.line?.text ?? drawFinding(state, row),
    },
    { name: 'key', title: 'FIX', rank: 2, isOptional: true, sortBy: ({ finding }) => finding.kind, cell: drawKey },
  ],
  opens: ({ subject }) => (subject === null ? null : findSubjectScreen(subject)),
  inspects: ({ subject }, state) => {
    if (subject?.kind === 'slot') {
      const task = findSlotTask(subject, state)
      return task === null ? null : { kind: 'task', id: task.id }
    }
    if (subject?.kind === 'swarm') return { kind: 'swarm', id: '' }
    if (subject?.kind !== 'node' && subject?.kind !== 'service' && subject?.kind !== 'network') return null
    return { kind: subject.kind, id: subject.id }
  },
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

/** Selects the first finding of an object. A finding about several nodes is unfolded, because each has its own fixes. */
export function selectFindingOf(state: State, { kind, findings: [own] }: BrokenObject): Partial<View> {
  const isShared =
    kind === 'node' && diagnosisOf(state).some(({ id, subjects }) => id === own?.id && subjects.length > 1)
  if (own === undefined || !isShared) return { selection: { doctor: own?.id ?? '' } }
  return { selection: { doctor: partOf(own, own.subjects[0]).id }, selectedParts: { doctor: own.id } }
}

/** The row of several slots has the remedies of the first. */
export function findRowRemedies({ finding, subject, isPart }: DoctorRow, state: State): readonly Remedy[] {
  return subject === null ? NO_REMEDIES : findShownRemedies(finding, isPart ? subject : finding.subjects[0], state)
}

const NO_REMEDIES: readonly Remedy[] = []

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

function findSlotTask({ serviceId, slot: key }: Subject & { readonly kind: 'slot' }, { swarm: { reading } }: State) {
  const slots: readonly Slot[] = reading?.cluster.serviceById.get(serviceId)?.slots ?? []
  const slot = slots.find(other => other.key === key)
  return slot === undefined ? null : findMostRelevantTask(slot)
}

function findSubjectScreen(subject: Subject): ScreenRef {
  switch (subject.kind) {
    case 'node':
    case 'service':
      return screenOf({ kind: subject.kind, id: subject.id })
    case 'slot':
      return screenOf({ kind: 'slot', serviceId: subject.serviceId, slot: subject.slot })
    case 'swarm':
      return { kind: 'swarm' }
    case 'managers':
      return { kind: 'nodes' }
    case 'network':
      return { kind: 'networks' }
  }
}

function Doctor(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const table = useTable(DOCTOR, pane)
  const rows = wrapFindings(state, pane.width, table.height)
  const window = rows.length === table.rows.length ? table.window : { first: 0, end: rows.length }
  useClickableRows(DOCTOR.name, { top: TABLE_ROWS - 1, ids: rows.slice(window.first, window.end).map(({ id }) => id) })
  return (
    <Panel {...pane} position={table.position} caption={noteUnreadNodes(state)}>
      <Table {...table} rows={rows} window={window} idOf={({ id, line }) => (line?.index ? '' : id)} />
    </Panel>
  )
}

/** The height changes in steps, so that a new finding seldom moves the details. */
function measureDoctor(state: State, width: number): number {
  const { length } = wrapFindings(state, width, Math.floor(state.ui.size.rows / 3))
  return TABLE_ROWS + 3 * Math.max(1, Math.ceil(length / 3))
}

/** A row for each line of the findings. They wrap from the top until they have `maxLines`, and the others are cut. */
function wrapFindings(state: State, panelWidth: number, maxLines: number): readonly DoctorRow[] {
  const { wrap, measure, fitDomain } = typesetterOf(state)
  const rows = listRows(state, DOCTOR)
  let spare = maxLines - rows.length
  if (spare <= 0) return rows
  const keysWidth = Math.max(0, ...rows.map(row => measure([drawKey(row, { state })])))
  const width = listWidth({ width: panelWidth }) - '✗'.length - keysWidth - 2 * COLUMN_GAP
  return rows.flatMap(row => {
    if (row.isPart) return row
    const lines = wrap(fitDomain([drawFinding(state, row)], width), width, { maxRows: Math.min(3, 1 + spare) })
    spare -= lines.length - 1
    return lines.map((text, index) => ({ ...row, line: { text, index } }))
  })
}

/** No finding about a disk must not look like a good disk. The page of a node says why it was not read. */
function noteUnreadNodes(state: State): Row {
  const [nodeIds, health] = [listAllNodes(state), findAllHealth(state)]
  const readCount = nodeIds.filter(id => health.has(id)).length
  const isComplete = readCount === nodeIds.length || state.past !== null
  const hint = mayReadAllNodes(state) ? '' : keyHint(state, 'read-now', key => `; ${key} logs in to the others`)
  return isComplete ? [] : [span(` disk and clock read on ${readCount} of ${nodeIds.length} nodes${hint} `, QUIET)]
}

const takenAt = ({ swarm: { reading } }: State): number => reading?.cluster.snapshot.takenAt ?? 0

/** The texts that the filter searches contain ages, so each reading has a list of its own. */
const listFindings = memoizeLast(
  (findings: readonly Finding[], unfolded: string, _takenAt: number): readonly DoctorRow[] =>
    findings.flatMap(finding => {
      const { id, subjects } = finding
      const [first] = subjects
      if (subjects.length === 1) return [{ id, finding, subject: first, isPart: false }]
      if (first.kind === 'slot') return [{ id, finding, subject: serviceOf(finding, first), isPart: false }]
      const parts = id === unfolded ? subjects.map(subject => partOf(finding, subject)) : []
      return [{ id, finding, subject: null, isPart: false }, ...parts]
    }),
)

/** Slots in one finding belong to one service. Its page shows them all. */
const serviceOf = (finding: Finding, { serviceId }: Subject & { kind: 'slot' }): Subject => ({
  kind: 'service',
  id: serviceId,
  name: 'service' in finding ? finding.service : serviceId,
})

const partOf = (finding: Finding, subject: Subject): DoctorRow => ({
  id: JSON.stringify([finding.id, identityOf(subject)]),
  finding,
  subject,
  isPart: true,
})

function identityOf(subject: Subject): string {
  if (subject.kind === 'slot') return `${subject.serviceId} ${subject.slot}`
  return 'id' in subject ? subject.id : subject.kind
}

function drawFinding(state: State, row: DoctorRow): Span {
  const { finding, subject, isPart } = row
  if (isPart && subject !== null) return span(`  ${subject.name}  ${explainSubject(finding, subject, takenAt(state))}`)
  const { text } = explainFinding(finding, takenAt(state))
  const names = listSubjectNames(row)
  return span(names.length === 0 || names.length > MAX_SHOWN_NAMES ? text : `${text}: ${names.join(', ')}`)
}

/** The subjects that the text of a row only counts. The row names a few, and its details name many. */
export const listSubjectNames = ({ finding, subject }: DoctorRow): readonly string[] =>
  subject !== null || finding.kind === 'network-fault' ? [] : finding.subjects.map(({ name }) => name)

/** The key of the first remedy. A later remedy is no substitute: a node that is down should be started, not removed. */
function drawKey(row: DoctorRow, { state }: Pick<CellContext, 'state'>): Span {
  if (row.line?.index) return span('')
  const [first, ...others] = findRowRemedies(row, state)
  const action = first?.keyAction || (others.some(({ keyAction }) => keyAction === 'why') ? 'why' : '')
  const hint = keyHint(state, action, key => `${key} ${action.replaceAll('-', ' ')}`)
  return span(hint, KEY)
}
