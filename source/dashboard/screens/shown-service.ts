import { listChangeOperations } from '../../operations/remedies/remedy.ts'
import type { Cluster, ClusterService, Slot } from '../../swarm/cluster/cluster.ts'
import { isScaledToZero } from '../../swarm/cluster/stacks.ts'
import type { Subject } from '../../swarm/doctor/subject.ts'
import { swarmNow } from '../state/clock.ts'
import { currentView, type ScreenRef, serviceIdOfScreen } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { DOCTOR_TAB, findChecksTab } from './checks/checks.ts'
import { DOCTOR } from './doctor/doctor.tsx'
import { findRowRemedies } from './doctor/doctor-rows.ts'
import { MAINTENANCE } from './maintenance/maintenance.tsx'
import { MATRIX } from './matrix/matrix-panel.tsx'
import { NODES } from './nodes/nodes.tsx'
import { findSelectedId, findSelectedRow } from './panels/rows.ts'
import { formatTimeAtZero } from './service/change-summary.ts'
import { SERVICES } from './services/services.tsx'

/** The service of the screen, or the selected one. */
export function findShownService(state: State): ClusterService | null {
  const { screen } = currentView(state)
  if (screen.kind === 'checks') return findServiceOfSubject(state)
  const id = serviceIdOfScreen(screen) ?? findSelectedServiceId(state, screen)
  return id === null ? null : (state.swarm.reading?.cluster.serviceById.get(id) ?? null)
}

/** The slot that the screen is about. */
export function findShownSlot(state: State): Slot | null {
  const { ref } = currentView(state).screen
  return ref?.kind === 'slot' ? (findShownService(state)?.slots.find(({ key }) => key === ref.slot) ?? null) : null
}

/** A list has a selection even if the screen does not show it. Keys must not act on that. */
function findSelectedServiceId(state: State, { kind }: ScreenRef): string | null {
  if (kind === 'matrix') return findSelectedId(state, MATRIX)
  return kind === 'overview' || kind === 'services' || kind === 'stack' ? findSelectedId(state, SERVICES) : null
}

/** The node of the screen, or the selected one. */
export function findShownNodeId(state: State): string | null {
  const { screen } = currentView(state)
  if (screen.kind === 'checks') {
    const subject = findShownSubject(state)
    return subject?.kind === 'node' ? subject.id : null
  }
  if (screen.kind === 'node') return screen.ref?.id ?? null
  if (screen.kind === 'maintenance') return findSelectedId(state, MAINTENANCE)
  return screen.kind === 'overview' || screen.kind === 'nodes' ? findSelectedId(state, NODES) : null
}

/** The subject of the selected finding. `null` if there are several, and on all other screens. */
export function findShownSubject(state: State): Subject | null {
  if (findChecksTab(state) !== DOCTOR_TAB) return null
  return findSelectedRow(state, DOCTOR)?.subject ?? null
}

/** The nodes for this key in the selected tip about the managers. `null` without such a tip. */
export function findAdvisedNodeIds(state: State, keyAction: string): readonly string[] | null {
  const row = findShownSubject(state)?.kind === 'managers' ? findSelectedRow(state, DOCTOR) : null
  const remedies = row === null ? [] : findRowRemedies(row, state)
  const changes = remedies.flatMap(remedy => (remedy.keyAction === keyAction ? remedy.changes : []))
  return changes.length === 0 ? null : listChangeOperations(changes).flatMap(one => ('nodeId' in one ? one.nodeId : []))
}

/** The subjects of the marked findings. Empty on all other screens. */
export function listMarkedSubjects(state: State): readonly Subject[] {
  const marked = findChecksTab(state) === DOCTOR_TAB ? (currentView(state).marks.doctor ?? []) : []
  if (marked.length === 0) return []
  return DOCTOR.rows(state).flatMap(({ id, subject, finding }) =>
    marked.includes(id) ? (subject === null ? finding.subjects : [subject]) : [],
  )
}

function findServiceOfSubject(state: State): ClusterService | null {
  const subject = findShownSubject(state)
  const id = subject?.kind === 'service' ? subject.id : subject?.kind === 'slot' ? subject.serviceId : ''
  return state.swarm.reading?.cluster.serviceById.get(id) ?? null
}

/** For the screens about a service: its page, its history and its slots. */
export const hasService = (screen: ScreenRef, cluster: Cluster): boolean =>
  cluster.serviceById.has(serviceIdOfScreen(screen) ?? '')

/** The text of a panel that lists no task of the shown service. */
export function explainNoTasks(state: State): string {
  const service = findShownService(state)?.service
  return service && isScaledToZero(service)
    ? `Scaled to 0 replicas ${formatTimeAtZero(service, swarmNow(state))}`
    : 'No tasks yet'
}
