import type { ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { findMostRelevantTask } from '../../../swarm/cluster/slot-task.ts'
import { explainFinding, explainSubject } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { ListRows } from '../../components/table/list.tsx'
import { Table } from '../../components/table/table.tsx'
import { type Span, span } from '../../components/text/row.ts'
import { DANGER, KEY, QUIET, WARNING } from '../../components/theme/theme.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { CellContext } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, listRows, measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { formatDownServices } from '../problems/down-services.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import { diagnosisOf } from './diagnosis.ts'
import { type DoctorRow, keyOf, useExplanation } from './explanation.ts'

/** The findings, the most severe first. Enter lists the subjects of a finding below it. */
export const DOCTOR: PanelDefinition<DoctorRow, 'doctor'> = {
  name: 'doctor',
  title: 'Doctor',
  isCounted: true,
  command: { aliases: ['dr'], argument: null, description: 'problems and tips' },
  keys: state => KEYS_FOR_SUBJECT[findSelectedRow(state, DOCTOR)?.subject?.kind ?? 'managers'],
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
      cell: ({ finding, isPart }) => (isPart ? span('') : SEVERITY_SIGNS[finding.severity]),
    },
    {
      name: 'finding',
      title: 'FINDING',
      rank: 1,
      minWidth: 20,
      hasNodeNames: true,
      sortBy: ({ finding }, state) => explainFinding(finding, takenAt(state)).text,
      cell: drawFinding,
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
  nodeNeeds: ({ state }) => ({ health: listAllNodes(state) }),
  measure: ({ state }) => measureList(state, DOCTOR, 3),
  empty: state => formatDownServices(state) ?? 'No problems and no tips',
  Component: Doctor,
}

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
  const below = useExplanation(findSelectedRow(state, DOCTOR), listRows(state, DOCTOR).length, pane)
  const explanation = pane.hasDetails ? [] : below
  const table = useTable(DOCTOR, pane, { below: explanation.length })
  return (
    <Panel {...pane} note={noteUnreadNodes(state)} position={table.position}>
      <Table {...table} />
      <ListRows rows={explanation} />
    </Panel>
  )
}

/** No finding about a disk must not look like a good disk. The page of a node says why it was not read. */
function noteUnreadNodes(state: State): string {
  const [nodeIds, health] = [listAllNodes(state), findAllHealth(state)]
  const readCount = nodeIds.filter(id => health.has(id)).length
  const isComplete = readCount === nodeIds.length || state.past !== null
  return isComplete ? '' : `disk and clock read on ${readCount} of ${nodeIds.length} nodes`
}

const SEVERITIES: readonly Finding['severity'][] = ['critical', 'degraded', 'advice']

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

const SEVERITY_SIGNS: Readonly<Record<Finding['severity'], Span>> = {
  critical: span('x', DANGER),
  degraded: span('▲', WARNING),
  advice: span('·', QUIET),
}

function drawFinding({ finding, subject, isPart }: DoctorRow, { state }: CellContext): Span {
  const now = takenAt(state)
  const { text } = explainFinding(finding, now)
  if (subject === null) {
    const names = finding.subjects.slice(0, MAX_NAMES).map(({ name }) => name)
    return span(`${text}: ${names.join(', ')}${finding.subjects.length > MAX_NAMES ? ' …' : ''}`)
  }
  return span(isPart ? `  ${subject.name}  ${explainSubject(finding, subject, now)}` : text)
}

/** More than fit into a line. */
const MAX_NAMES = 20

/**
 * The key of the first remedy, or the way to the screen where it works. Empty if the first remedy has no key: a node that is
 * down should be started, not removed.
 */
function drawKey({ finding, subject }: DoctorRow, { state }: CellContext): Span {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return span('')
  const open = keyOf(state, 'open')
  if (subject === null) return span(open && `${open} list`, QUIET)
  if (subject.kind === 'managers') return span(open && `${open} nodes`, QUIET)
  if (subject.kind === 'network') return span(open && `${open} networks`, QUIET)
  const actions = findRemedies(finding, subject, cluster).map(({ keyAction }) => keyAction)
  // A later operation is no substitute for a first remedy without a key: it may remove a node.
  const action = actions[0] ?? (actions.includes('why') ? 'why' : null)
  const key = action === null ? '' : keyOf(state, action)
  return span(action === null || key === '' ? '' : `${key} ${action.replaceAll('-', ' ')}`, KEY)
}
