/*
 * Local data belongs to a node and the name of a volume, with its template filled in. `db` is one volume for all replicas
 * on a node, and `db-{{.Task.Slot}}` is one for each slot. Confirmations, plans, what-if, events and the doctor use this rule.
 */

import { getField } from '../../../basics/objects.ts'
import type { TemplateValues } from '../../rules/templates.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Service } from '../../snapshot/service.ts'
import type { ClusterService, NodeIndex } from '../cluster.ts'

/** A task that exists, or one that may start. */
type TaskPlace = {
  /** 0 for a global service. */
  readonly slot: number
  readonly nodeId: string
  /** Left out for a task that does not exist yet. */
  readonly id?: string
}

/** A mount whose `source` is the name on the node. */
export type OpenedVolume = Mount & {
  /** Other slots on the node open other volumes. */
  readonly isPerSlot: boolean
}

type MountingService = Pick<Service, 'id' | 'name' | 'mounts'>

/** The local volumes and paths that a task opens, and that outlive it. */
export const listOpenedVolumes = (
  service: MountingService,
  task: TaskPlace,
  nodes: NodeIndex,
): readonly OpenedVolume[] =>
  service.mounts.filter(isPersistent).map(mount => ({
    ...mount,
    source: fillMountSource(mount, service, task, nodes),
    isPerSlot: isPerSlot(mount),
  }))

export const isPersistent = ({ dataAfterMove }: Mount): boolean =>
  dataAfterMove === 'volume' || dataAfterMove === 'path'

/** Whether each slot has its own volume. Needs the mount of the spec, whose template is not filled in. */
export const isPerSlot = ({ source }: Mount): boolean => source.includes('.Task.Slot')

/** These mounts of the spec, with the names that they have for the live tasks. */
export function fillMountsForTasks(
  mounts: readonly Mount[],
  { service, slots }: ClusterService,
  nodes: NodeIndex,
): readonly Mount[] {
  const live = slots.flatMap(({ liveTask }) => liveTask ?? [])
  const tasks = live.length > 0 ? live : [{ slot: 1, nodeId: '' }]
  return dropRepeatedVolumes(
    tasks.flatMap(task => mounts.map(mount => ({ ...mount, source: fillMountSource(mount, service, task, nodes) }))),
  )
}

export const dropRepeatedVolumes = <Volume extends Mount>(volumes: readonly Volume[]): readonly Volume[] => [
  ...new Map(volumes.map(volume => [volume.source, volume])).values(),
]

/**
 * Fills in the fields of a template. In an action with a function, they become quoted arguments.
 * Source: moby/swarmkit template/context.go
 * Leaves out: labels, the platform, and the results of functions.
 */
export function fillMountSource(
  { source }: Mount,
  service: MountingService,
  { slot, nodeId, id }: TaskPlace,
  { nodeById }: NodeIndex,
): string {
  if (!source.includes('{{')) return source
  const slotName = slot === 0 ? nodeId : String(slot)
  const hostname = nodeById.get(nodeId)?.node.hostname
  const values: TemplateValues = {
    '.Service.ID': service.id,
    '.Service.Name': service.name,
    '.Task.Slot': slotName,
    ...(hostname !== undefined && { '.Node.ID': nodeId, '.Node.Hostname': hostname }),
    ...(id !== undefined && { '.Task.ID': id, '.Task.Name': `${service.name}.${slotName}.${id}` }),
  }
  return source
    .replaceAll(PLAIN_FIELD, (action, path: string) => getField(values, path) ?? action)
    .replaceAll(FIELD_IN_ACTION, path => JSON.stringify(getField(values, path)) ?? path)
}

const PLAIN_FIELD = /\{\{-? *([\w.]+) *-?\}\}/g
const FIELD_IN_ACTION = /\.\w+\.\w+(?=[^{]*\}\})/g
