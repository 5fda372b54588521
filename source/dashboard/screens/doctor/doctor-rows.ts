import { memoizeLast } from '../../../basics/memoize.ts'
import type { Remedy } from '../../../operations/remedies/remedy.ts'
import type { ObjectKind, Ref } from '../../../swarm/api/references.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { findMostRelevantTask } from '../../../swarm/cluster/slots/slot-task.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import type { Row } from '../../../text/row.ts'
import { currentView, type ScreenRef, screenOf, type View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { diagnosisOf, findShownRemedies } from './diagnosis.ts'

/** A finding, or one of its subjects. */
export type DoctorRow = {
  readonly id: string
  readonly finding: Finding
  /** The object that Enter opens and that keys act on. `null` for a finding with several subjects. */
  readonly subject: Subject | null
  /** Whether the row is one of several subjects, below their finding. */
  readonly isPart: boolean
  /** A finding that is wrapped has a row for each line of its text. */
  readonly line?: Row
  /** Whether the row has a later line of a wrapped finding. Its other cells are empty. */
  readonly isContinuation?: boolean
}

export const listDoctorRows = (state: State): readonly DoctorRow[] =>
  listFindings(diagnosisOf(state), currentView(state).selectedParts.doctor ?? '', takenAt(state))

export const takenAt = ({ swarm: { reading } }: State): number => reading?.cluster.snapshot.takenAt ?? 0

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

/** The texts that the filter searches. */
export function listFilterFields({ finding, subject }: DoctorRow, state: State): Readonly<Record<string, string>> {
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
}

export function findSlotTask(
  { serviceId, slot: key }: Subject & { readonly kind: 'slot' },
  { swarm: { reading } }: State,
) {
  const slots: readonly Slot[] = reading?.cluster.serviceById.get(serviceId)?.slots ?? []
  const slot = slots.find(other => other.key === key)
  return slot === undefined ? null : findMostRelevantTask(slot)
}

export function findSubjectScreen(subject: Subject): ScreenRef {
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

/** The object that `i` inspects. */
export function findSubjectObject(subject: Subject, state: State): Ref<ObjectKind> | null {
  if (subject.kind === 'slot') {
    const task = findSlotTask(subject, state)
    return task === null ? null : { kind: 'task', id: task.id }
  }
  if (subject.kind === 'swarm') return { kind: 'swarm', id: '' }
  if (subject.kind !== 'node' && subject.kind !== 'service' && subject.kind !== 'network') return null
  return { kind: subject.kind, id: subject.id }
}
