import { memoizeLast } from '../../../basics/memoize.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import type { Remedy } from '../../../operations/remedies/remedy.ts'
import type { Cluster, Slot } from '../../../swarm/cluster/cluster.ts'
import { findMostRelevantTask } from '../../../swarm/cluster/task-life.ts'
import { CHECKED_TOPICS } from '../../../swarm/doctor/diagnose.ts'
import { explainFinding, explainSubject } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_ROWS, type DrawnPanel } from '../../components/drawn-panel.ts'
import { listWidth } from '../../components/table/list.ts'
import { commandRows, cutRows, toPrintableCommand } from '../../components/text/command-rows.ts'
import { type Row, rowWidth, type Span, span, wrapRow } from '../../components/text/row.ts'
import {
  DANGER,
  glyphsOf,
  KEY,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  STRONG,
  WARNING,
} from '../../components/theme/theme.ts'
import type { KeyGroup } from '../../state/key-groups.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { CellContext } from '../column.ts'
import { drawTable } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { findSelectedRow, listRows } from '../rows.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import { diagnosisOf } from './diagnosis.ts'

/** A finding, or one of its subjects. */
export type DoctorRow = {
  readonly id: string
  readonly finding: Finding
  /** The object that Enter opens and that keys act on. `null` for a finding with several subjects. */
  readonly subject: Subject | null
  /** Whether the row is one of several subjects, below their finding. */
  readonly isPart: boolean
}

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
      cell: drawSeverity,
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
  empty: 'No tips',
  draw: drawDoctor,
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

function drawDoctor(context: PanelContext): DrawnPanel {
  const { state, area, looks } = context
  const cluster = state.swarm.reading?.cluster
  const selected = findSelectedRow(state, DOCTOR)
  const below =
    selected === null || cluster === undefined
      ? drawCheckedTopics(area, looks)
      : drawExplanation(context, cluster, selected)
  return drawTable(DOCTOR, context, { below, note: drawUnreadNodes(state), showsPosition: true })
}

/** No finding about a disk must not look like a good disk. The page of a node says why it was not read. */
function drawUnreadNodes(state: State): Row {
  const [nodeIds, health] = [listAllNodes(state), findAllHealth(state)]
  const readCount = nodeIds.filter(id => health.has(id)).length
  const isComplete = readCount === nodeIds.length || state.past !== null
  return isComplete ? [] : [span(`disk and clock read on ${readCount} of ${nodeIds.length} nodes`, QUIET)]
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

const SEVERITY_LOOKS: Readonly<Record<Finding['severity'], Look>> = {
  critical: DANGER,
  degraded: WARNING,
  advice: QUIET,
}

function drawSeverity({ finding, isPart }: DoctorRow, { looks }: CellContext): Span {
  const { failed, warning, separator } = glyphsOf(looks)
  const signs = { critical: failed, degraded: warning, advice: separator }
  return isPart ? span('') : span(signs[finding.severity], SEVERITY_LOOKS[finding.severity])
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
  if (subject === null) return span(open && `${open} each`, QUIET)
  if (subject.kind === 'managers') return span(open && `${open} nodes`, QUIET)
  if (subject.kind === 'network') return span(open && `${open} networks`, QUIET)
  const [first] = findRemedies(finding, subject, cluster)
  const action = first?.keyAction ?? null
  const key = action === null ? '' : keyOf(state, action)
  return span(action === null || key === '' ? '' : `${key} ${action.replaceAll('-', ' ')}`, KEY)
}

/** Explains why the selected finding matters, and lists its remedies. */
function drawExplanation({ state, area, looks }: PanelContext, cluster: Cluster, row: DoctorRow): readonly Row[] {
  const { finding, subject } = row
  const width = listWidth(area)
  const { text, why } = explainFinding(finding, cluster.snapshot.takenAt)
  const title = row.isPart && subject !== null ? `${subject.name}: ${text}` : text
  const remedies = findRemedies(finding, subject ?? finding.subjects[0], cluster)
  const rows = [
    ...wrapRow([span(title, STRONG)], width, looks),
    ...wrapRow([span(`${why}.`)], width, looks),
    ...remedies.flatMap(remedy => remedyRows(remedy, subject, state, width, looks)),
  ]
  return fitToPanel(
    [[span(glyphsOf(looks).border.top.repeat(width), QUIET)], ...rows],
    area,
    listRows(state, DOCTOR).length,
  )
}

/** Puts the command into the same row if it fits. For several subjects, it is left out, because it names only the first. */
function remedyRows(
  { keyAction, instruction, command }: Remedy,
  subject: Subject | null,
  state: State,
  width: number,
  looks: Looks,
): readonly Row[] {
  const isElsewhere = subject === null || subject.kind === 'managers'
  const key = keyAction === null ? '' : keyOf(state, keyAction)
  const pressed = key !== '' && isElsewhere ? formatKeyAfterOpen(state, key) : key
  const sign = pressed === '' ? span(`${glyphsOf(looks).separator} `, QUIET) : span(`${pressed}  `, KEY)
  const text = [sign, span(instruction, PLAIN)]
  if (command === '' || subject === null) return wrapRow(text, width, looks)
  const whole = [...text, span(`  ${toPrintableCommand(command, looks.isAscii)}`, QUIET)]
  return rowWidth(whole, looks) <= width
    ? [whole]
    : [...wrapRow(text, width, looks), ...commandRows(command, width, looks, QUIET)]
}

const keyOf = (state: State, name: string): string => keyHint(state, name, key => key)

const formatKeyAfterOpen = (state: State, key: string): string =>
  [keyOf(state, 'open'), key].filter(Boolean).join(', then ')

const drawCheckedTopics = (area: Area, looks: Looks): readonly Row[] =>
  fitToPanel(
    [
      [span('Checked:', QUIET)],
      ...CHECKED_TOPICS.flatMap(line =>
        wrapRow([span(`${glyphsOf(looks).separator} ${line}`, QUIET)], listWidth(area), looks),
      ),
    ],
    area,
    0,
  )

/** The same number of rows for every finding, so that the list does not move with the selection. */
function fitToPanel(rows: readonly Row[], { height }: Area, listed: number): readonly Row[] {
  const room = height - BORDER_ROWS
  const unused = Math.min(ROWS_FOR_COMMANDS, room - TITLE_ROWS - listed)
  const count = Math.max(0, unused, Math.min(MAX_USUAL_ROWS, Math.floor(room * MAX_SHARE)))
  const shown = cutRows(rows, count)
  return Array.from({ length: count }, (_, index) => shown[index] ?? [])
}

const MAX_USUAL_ROWS = 9
const ROWS_FOR_COMMANDS = 12
const MAX_SHARE = 0.4
const TITLE_ROWS = 1
