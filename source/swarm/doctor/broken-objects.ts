import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findNotableServices } from '../cluster/notable.ts'
import { findJustFailedSlots } from '../cluster/slots/crash-loops.ts'
import { findLastingBlocks, findProblemSlots } from '../cluster/slots/shortage.ts'
import { type Finding, isLastingProblem } from './finding.ts'
import type { Subject } from './subject.ts'

/** A service, a node, a network or the swarm itself with everything that is wrong with it. Tips do not count. */
export type BrokenObject = {
  readonly kind: 'service' | 'node' | 'network' | 'swarm'
  /** `''` for the swarm. A network fault lies between nodes, so it counts for the swarm, with the ID of its finding. */
  readonly id: string
  /** Untrusted text. */
  readonly name: string
  readonly severity: 'critical' | 'degraded'
  /** The most severe first, each with only the subjects that belong to this object. */
  readonly findings: readonly Finding[]
  /** The slots of a service that have just failed or keep failing, or that do not run and are not simply starting. */
  readonly slots: readonly Slot[]
}

/**
 * The objects that the dashboard shows as broken, by their IDs: critical ones first, then services before nodes. They
 * include those whose problem has just ended.
 */
export function findBrokenObjects(cluster: Cluster, findings: readonly Finding[]): ReadonlyMap<string, BrokenObject> {
  const shown = findings.filter(finding => isLastingProblem(finding) || finding.phase === 'just-ended')
  const byOwner = groupByOwner(shown.filter(({ kind }) => kind !== 'network-fault'))
  const faults = shown.flatMap(one =>
    one.kind === 'network-fault' ? createObject('swarm', one.id, 'network', [one]) : [],
  )
  const services = listServicesWithFindings(cluster, byOwner).map(entry => {
    const { id, name } = entry.service
    const own = byOwner.get(id) ?? []
    return createObject('service', id, name, own, collectSlots(entry, own, cluster))
  })
  const nodes = [...byOwner.keys()]
    .flatMap(id => cluster.nodeById.get(id) ?? [])
    .toSorted(compareNodes)
    .map(({ node: { id }, name }) => createObject('node', id, name, byOwner.get(id) ?? []))
  const others = [...byOwner].flatMap(([id, own]) => {
    const subject = own[0]?.subjects[0]
    return subject?.kind === 'network' || subject?.kind === 'swarm'
      ? [createObject(subject.kind, id, subject.name, own)]
      : []
  })
  const all = [...services, ...nodes, ...faults, ...others]
  const isCritical = ({ severity }: BrokenObject) => Number(severity === 'critical')
  return new Map(all.toSorted((one, other) => isCritical(other) - isCritical(one)).map(object => [object.id, object]))
}

/** The services with findings. Those without a node come first, because they often make their clients crash. */
export function listServicesWithFindings(
  { services }: Cluster,
  byOwner: ReadonlyMap<string, readonly Finding[]>,
): readonly ClusterService[] {
  const lacksNode = ({ service }: ClusterService): boolean => byOwner.get(service.id)?.some(isLackOfNode) === true
  const affected = findNotableServices(services).filter(({ service }) => byOwner.has(service.id))
  return [...affected.filter(lacksNode), ...affected.filter(entry => !lacksNode(entry))]
}

export const isLackOfNode = ({ kind }: Finding): boolean => kind === 'pending' || kind === 'no-node'

function createObject(
  kind: BrokenObject['kind'],
  id: string,
  name: string,
  findings: readonly Finding[],
  slots: readonly Slot[] = [],
): BrokenObject {
  const isCritical = findings.some(finding => finding.severity === 'critical')
  return { kind, id, name, findings, slots, severity: isCritical ? 'critical' : 'degraded' }
}

/** By the ID of the service, node or network; `''` for the swarm. Each finding keeps only the subjects of its owner. */
export function groupByOwner(findings: readonly Finding[]): ReadonlyMap<string, readonly Finding[]> {
  const byOwner = new Map<string, Finding[]>()
  for (const finding of findings) {
    for (const [id, [first, ...others]] of Map.groupBy(finding.subjects, findOwnerId)) {
      if (first !== undefined) byOwner.getOrInsert(id, []).push({ ...finding, subjects: [first, ...others] })
    }
  }
  return byOwner
}

function findOwnerId(subject: Subject): string {
  if (subject.kind === 'slot') return subject.serviceId
  return 'id' in subject ? subject.id : ''
}

/** The slots of these findings run: they have a task too many, or lack their data. */
const RUNNING_KINDS: ReadonlySet<Finding['kind']> = new Set(['stop-overdue', 'duplicate-task', 'data-left'])

function collectSlots(entry: ClusterService, findings: readonly Finding[], cluster: Cluster): readonly Slot[] {
  const subjects = findings.flatMap(({ kind, subjects }) => (RUNNING_KINDS.has(kind) ? [] : subjects))
  const now = cluster.snapshot.takenAt
  const others = [...findProblemSlots(entry, now), ...findJustFailedSlots(entry, now), ...findLastingBlocks(entry, now)]
  const keys = new Set([
    ...subjects.flatMap(one => (one.kind === 'slot' ? [one.slot] : [])),
    ...others.map(({ key }) => key),
  ])
  return entry.slots.filter(({ key }) => keys.has(key))
}
