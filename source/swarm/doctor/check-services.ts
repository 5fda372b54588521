import { memoize } from '../../basics/memoize.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { getField } from '../../basics/objects.ts'
import { formatCount } from '../../basics/text.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService, JoinedParts } from '../cluster/cluster.ts'
import { isServiceAccepted } from '../cluster/data/accepted-risk.ts'
import type { MissingData } from '../cluster/data/local-data.ts'
import {
  explainMissingData,
  explainUncheckedMove,
  findMissingData,
  findUncheckedVolumes,
  isOnlyCache,
  isPath,
} from '../cluster/data/local-data.ts'
import { hasNamedVolume, withNodeVolumes } from '../cluster/data/node-volumes.ts'
import { findSharedData } from '../cluster/data/shared-data.ts'
import { findSharedNames } from '../cluster/data/shared-names.ts'
import { findNotableServices } from '../cluster/notable.ts'
import { KEEPS_RUNNING_LABEL } from '../cluster/service-kind.ts'
import { hasUnfinishedUpdate } from '../cluster/updates/update-progress.ts'
import type { Service } from '../snapshot/service.ts'
import { type CheckResult, type DiagnosisContext, type Explanations, groupIntoFinding } from './finding.ts'
import { formatSubjects, type Subject, serviceSubject, slotSubject } from './subject.ts'

/**
 * Finds image tags that run with several digests. The docker CLI stores the digest of a tag when a service is created
 * or updated. Images without a stored digest cannot be compared.
 */
export function checkImages({ services }: JoinedParts): readonly CheckResult[] {
  return [...findMovedTags(services), ...services.flatMap(findMixedDigests)]
}

const findMovedTags = (services: readonly ClusterService[]): readonly CheckResult[] =>
  findTagsWithSeveralDigests(services.map(service => ({ service, image: service.service.image }))).flatMap(
    ([tag, entries]) =>
      groupIntoFinding(
        entries.map(({ service, digest }) => serviceSubject(service, { detail: shortDigest(digest) })),
        { id: `moved-tag ${tag}`, kind: 'moved-tag', severity: 'advice', image: tag },
      ),
  )

/** During an update, even a paused one, different digests are expected. */
const findMixedDigests = memoize((service: ClusterService): readonly CheckResult[] => {
  if (hasUnfinishedUpdate(service.service)) return []
  const running = service.slots.flatMap(slot => {
    const [task] = slot.runningTasks
    return task === undefined ? [] : [{ slot, image: task.image }]
  })
  return findTagsWithSeveralDigests(running).flatMap(([tag, entries]) =>
    groupIntoFinding(
      entries.map(({ slot, digest }) => slotSubject(service, slot, { detail: shortDigest(digest) })),
      {
        id: `mixed-digests ${service.service.id} ${tag}`,
        kind: 'mixed-digests',
        service: service.service.name,
        severity: 'advice',
        image: tag,
      },
    ),
  )
})

/** Returns the tags that stand for different images, each with all entries that use it. */
function findTagsWithSeveralDigests<Entry extends { readonly image: string }>(entries: readonly Entry[]) {
  if (entries.every(({ image }) => image === entries[0]?.image)) return []
  const pinned = entries
    .map(entry => ({ ...entry, ...splitImage(entry.image) }))
    .filter(({ tag, digest }) => tag !== '' && digest !== '')
  return [...Map.groupBy(pinned, ({ tag }) => tag)].filter(
    ([, sameTag]) => new Set(sameTag.map(({ digest }) => digest)).size > 1,
  )
}

/** Returns the name with its tag, such as `nginx:1.27`, and the digest. Each is `''` if the image has none. */
function splitImage(image: string): { readonly tag: string; readonly digest: string } {
  const [name = '', digest = ''] = image.split('@')
  const hasTag = name.slice(name.lastIndexOf('/') + 1).includes(':')
  return { tag: hasTag ? name : '', digest }
}

/** `sha256:` and twelve digits. */
const shortDigest = (digest: string): string => digest.slice(0, 19)

export const checkLabels = ({ services }: JoinedParts): readonly CheckResult[] =>
  services.flatMap(entry => {
    const value = getField(entry.service.labels, KEEPS_RUNNING_LABEL)
    if (value === undefined || /^(?:true|false)$/i.test(value)) return []
    const id = `invalid-label ${entry.service.id}`
    return [{ id, kind: 'invalid-label', severity: 'advice', subjects: [serviceSubject(entry)], value }]
  })

/** Finds well-known stores whose running tasks write to the same data. */
export function checkSharedData({ services }: JoinedParts): readonly CheckResult[] {
  const listNodeIds = (service: Service): readonly string[] =>
    (services.find(entry => entry.service === service)?.slots ?? []).flatMap(({ runningTasks }) =>
      runningTasks.map(({ nodeId }) => nodeId),
    )
  const all = services.map(({ service }) => service)
  return findSharedData(all, listNodeIds).flatMap(({ place, mount, services: writers, hasOldOptions }) =>
    groupIntoFinding(
      writers.map(service => serviceSubject({ service })),
      { id: `shared-data ${place}`, kind: 'shared-data', severity: 'advice', source: mount.source, hasOldOptions },
    ),
  )
}

/** Finds well-known stores of different stacks that answer to one name. */
export const checkSharedNames = ({ snapshot }: Cluster, { networks }: DiagnosisContext): readonly CheckResult[] =>
  findSharedNames(snapshot.services).flatMap(({ name, networkId, services }) =>
    groupIntoFinding(
      services.map(service => serviceSubject({ service })),
      {
        id: `shared-name ${networkId} ${name}`,
        kind: 'shared-name',
        severity: 'advice',
        name,
        network: networks.find(({ id }) => id === networkId)?.name ?? null,
      },
    ),
  )

/** Finds services that do not run on the nodes with their data. */
export const checkLocalData = (cluster: Cluster): readonly CheckResult[] =>
  findNotableServices(cluster.services).flatMap(entry => {
    const [first, ...others] = entry.slots.flatMap(slot => findMissingData(slot, cluster) ?? [])
    if (first === undefined) return []
    return groupIntoFinding(
      [first, ...others].map(({ slot, evidence, dataNode, currentNodeName }) =>
        slotSubject(entry, slot, {
          detail: `on ${currentNodeName}, ${evidence === 'visited' ? 'earlier' : 'data'} on ${dataNode.name}`,
        }),
      ),
      {
        id: `data-left ${entry.service.id}`,
        kind: 'data-left',
        severity: isFreshLoss(first, cluster) ? 'degraded' : 'advice',
        service: entry.service.name,
        missing: [first, ...others],
      },
    )
  })

/** The findings of left data that the volumes of an engine may refute. Earlier answers don't count: they may be outdated. */
export const listLeftVolumes = (cluster: Cluster): readonly CheckResult[] =>
  checkLocalData(withNodeVolumes(cluster, undefined)).filter(
    found => found.kind === 'data-left' && hasNamedVolume(found.missing[0].entry.service),
  )

/** Finds the slots that have moved with a shared volume, which their new node may lack. */
export const checkMovedVolumes = (cluster: Cluster): readonly CheckResult[] =>
  findNotableServices(cluster.services)
    .filter(entry => cluster.snapshot.nodeVolumes !== undefined && hasNamedVolume(entry.service))
    .flatMap(({ slots }) => slots.flatMap(slot => findUncheckedVolumes(slot, cluster) ?? []))
    .map(moved => ({
      id: `unchecked-volume ${moved.entry.service.id} ${moved.slot.key}`,
      kind: 'unchecked-volume',
      severity: 'advice',
      subjects: [slotSubject(moved.entry, moved.slot, { detail: `on ${moved.currentNodeName}` })],
      moved,
    }))

/** A path may be on shared storage, several replicas may copy their data, and a cache fills again. Those cases stay tips. */
function isFreshLoss(missing: MissingData, { snapshot }: Cluster): boolean {
  const { entry, mounts, movedAt, evidence } = missing
  if (evidence === 'visited' || entry.kind !== 'server' || entry.desired !== 1) return false
  if (mounts.every(isPath) || isOnlyCache(missing)) return false
  return snapshot.takenAt - movedAt < HOUR_MS && !isServiceAccepted(entry.service)
}

export const SERVICE_EXPLANATIONS = {
  'moved-tag': ({ image, subjects }) => ({
    text: `${formatCount(subjects.length, 'service')} use different builds of ${image}`,
    why: 'The tag changed between their updates. The next update of one of them can change its image without notice',
  }),
  'mixed-digests': ({ image, subjects }) => ({
    text: `${formatCount(subjects.length, 'slot')} run different builds of ${image}`,
    why: "The tag changed between their starts, so the replicas of this service don't run the same code",
  }),
  'mixed-versions': ({ subjects, newVersion, renewed }) => ({
    text: `${formatSubjects(subjects, 'service', 'has', 'have')} an older version than ${newVersion}`,
    why: `${newVersion} is in use in ${formatNames(renewed)}, so a rotation may be unfinished. Keep the old content valid until it is done`,
  }),
  'shared-data': ({ source, subjects, hasOldOptions }) => ({
    text: `${formatCount(subjects.length, 'database')} ${hasOldOptions ? 'may still ' : ''}write to the same data in ${source}`,
    why: hasOldOptions
      ? 'That can destroy it. A node that has a volume keeps its old options'
      : 'That can destroy it. Without --prune, a service that is renamed in a stack file also runs under its old name',
  }),
  'unsafe-database': ({ subjects }) => ({
    text: formatSubjects(subjects, 'database', 'can lose its data', 'can lose their data'),
    why: `${formatHarms(subjects)}. A crash, a reboot or a deploy replaces a task without a confirmation`,
  }),
  'shared-name': ({ name, network, subjects }) => ({
    text: `${formatCount(subjects.length, 'database')} answer to the name ${name} on ${network ?? 'one network'}`,
    why: 'A client that uses this name may reach the database of another stack',
  }),
  'invalid-label': ({ value, subjects: [first] }) => ({
    text: `The label ${KEEPS_RUNNING_LABEL} of ${first.name} is ignored: "${value}" is not true or false`,
    why: 'The spec and the tasks decide whether the service is meant to keep running',
  }),
  'data-left': ({ service, subjects, missing: [missing, ...others] }, now) =>
    others.length === 0
      ? { text: explainMissingData(missing, now), why: `${DATA_STAYS}. ${explainChoice(missing)}` }
      : {
          text: `${formatCount(subjects.length, 'slot')} of ${service} run without data that stayed on other nodes`,
          why: `${DATA_STAYS}. Data that they write now stays on their new nodes`,
        },
  'unchecked-volume': ({ moved }) => ({
    text: explainUncheckedMove(moved),
    why: 'A volume that was created by hand must exist on each node. Where it is missing, Docker creates an empty local one',
  }),
} satisfies Partial<Explanations>

/** `For bus, each new task starts empty`, once for each harm. */
const formatHarms = (subjects: readonly Subject[]): string =>
  [...Map.groupBy(subjects, ({ detail }) => detail)]
    .map(([harm, alike]) => `For ${formatNames(alike.map(({ name }) => name))}, ${harm}`)
    .join('. ')

const DATA_STAYS = "Local data doesn't move with a task"

const explainChoice = ({ entry, evidence, dataNode, currentNodeName }: MissingData): string =>
  evidence === 'home'
    ? `Data that ${entry.service.name} writes on ${currentNodeName} also stays there when it moves back to ${dataNode.name}`
    : "The task history doesn't show which node has the right data"
