import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import type { ApiServiceSpec } from '../../api/service.ts'
import type { ApiTaskSpec } from '../../api/task.ts'
import { dateDeletedTasks } from '../../life/date-tasks.ts'
import { isMissingImage } from '../../life/outcome.ts'
import { isTerminal } from '../../rules/task-states.ts'
import { isRollbackState } from '../../rules/update-states.ts'
import { diffSpecs, type SettingChange, whyNothingDiffers } from '../../snapshot/diff-specs.ts'
import type { Mount } from '../../snapshot/mount.ts'
import { asObject } from '../../snapshot/read-field.ts'
import { isJob, readServiceVersion, type Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'

/** The version of a task: equal for tasks with the same spec, whatever their placement. Never show or store it. */
export const findVersion = ({ template, createdAt }: Task, service: Service): string =>
  createdAt < findHiddenUpdate(service) ? `${template.version} before` : template.version

/** Whether two tasks were created from the same spec, placement included, and for the same run of a job. */
export const isSameVersion = (one: Task, other: Task, service: Service): boolean =>
  findVersion(one, service) === findVersion(other, service) &&
  one.template.placement === other.template.placement &&
  one.jobIteration === other.jobIteration

/**
 * The version that the service asks for. Some engines report fields in a service that they leave out in its tasks. The
 * newest task then stands for the service, unless it is known to be older.
 */
export function findWantedVersion(service: Service, tasks: readonly Task[]): string {
  const { template, image, forceUpdate, update, hasPreviousSpec } = service
  const isKnown = tasks.some(task => task.template.version === template.version)
  if (isKnown || update?.state === 'rollback_started') return template.version
  const since = update?.state === 'updating' ? (update.startedAt ?? 0) : 0
  const previous = hasPreviousSpec ? readPreviousVersion(service).template.version : ''
  const [newest] = tasks
    .filter(task => task.image === image && task.forceUpdate === forceUpdate)
    .filter(task => task.createdAt >= since && task.template.version !== previous)
    .sort((one, other) => other.createdAt - one.createdAt)
  return (newest ?? service).template.version
}

/** Selects the tasks of the version that the service asks for. */
export function createWantedFilter({
  service,
  slots,
}: Pick<ClusterService, 'service' | 'slots'>): (task: Task) => boolean {
  const wanted = findWantedVersion(
    service,
    slots.flatMap(({ tasks }) => tasks),
  )
  return task => findVersion(task, service) === wanted
}

/** The tasks that Swarm has deleted since an earlier reading. Each keeps the state in which it was last seen. */
export const listDeletedTasks = memoizeLast((entry: ClusterService, cluster: Cluster): readonly Task[] => {
  const { service, slots } = entry
  const listedIds = new Set(cluster.tasksByService.get(service.id)?.map(({ id }) => id))
  const latest = cluster.lastTasksByService?.get(service.id) ?? []
  const listedBySlot = new Map(slots.map(({ key, tasks }) => [key, tasks]))
  const older = [...(cluster.deletedTasks?.get(service.id)?.slots ?? [])].flatMap(([key, deleted]) => {
    const listed = listedBySlot.get(key)?.map(task => ({ task, removedAt: null, nodeLostAt: null }))
    return dateDeletedTasks([...(listed ?? []), ...deleted], service).map(({ task }) => task)
  })
  return [...latest, ...older].filter(({ id }) => !listedIds.has(id))
})

/** The listed tasks, and the deleted ones that were seen to end. */
export const listKnownTasks = (entry: ClusterService, cluster: Cluster): readonly Task[] => [
  ...entry.slots.flatMap(({ tasks }) => tasks),
  ...listDeletedTasks(entry, cluster).filter(({ state }) => isTerminal(state)),
]

/** The tasks of the previous spec, also from before a force update of it. */
export function listPreviousTasks(entry: ClusterService, cluster: Cluster): readonly Task[] {
  const isWanted = createWantedFilter(entry)
  const previous = readPreviousVersion(entry.service)
  const { placement } = previous.template
  // A version does not include the placement.
  const hasOldPlacement = ({ template }: Task): boolean =>
    template.placement === placement && placement !== entry.service.template.placement
  const others = listKnownTasks(entry, cluster).filter(task => !isWanted(task) || hasOldPlacement(task))
  const version = findWantedVersion(previous, others)
  const { unforcedVersion } = (others.find(({ template }) => template.version === version) ?? previous).template
  return others.filter(({ template }) => template.unforcedVersion === unforcedVersion)
}

/**
 * When an update began that the specs of its tasks do not show; otherwise 0. They have no ports, and old recordings do
 * not show whether two variables differ.
 */
const findHiddenUpdate = memoize((service: Service): number => {
  const { update, hasPreviousSpec, template } = service
  if (update === null || !hasPreviousSpec || isJob(service)) return 0
  const previous = readPreviousVersion(service)
  const looksEqual =
    previous.template.version === template.version && previous.template.placement === template.placement
  return looksEqual && !haveSameTasks(previous, service) ? (update.startedAt ?? 0) - ADDED_TASKS_MS : 0
})

/** If a change also adds replicas, Swarm creates their tasks just before it begins the update. */
const ADDED_TASKS_MS = SECOND_MS

/** The service with its previous spec. */
export const readPreviousVersion = memoize(
  (service: Service): Service => readServiceVersion(service.id, service.specs.previous as ApiServiceSpec),
)

/** Whether the two versions have the same tasks. In a recording, values that were left out may differ. */
export const haveSameTasks = (one: Service, other: Service): boolean =>
  whyNothingDiffers(taskSpecOf(one), taskSpecOf(other)) === 'same'

/** Whether the last update has changed nothing in the tasks but the counter of force updates. */
export const isOnlyForced = memoize((service: Service): boolean => {
  if (!service.hasPreviousSpec) return false
  return service.forceUpdate !== readPreviousVersion(service).forceUpdate && hasOnlyChanged(service, same => same)
})

/** Whether the last update has only raised the memory limit. */
export function hasOnlyMoreMemory(service: Service): boolean {
  const oldLimit = readPreviousVersion(service).settings.limits.memoryBytes
  const isRaised = oldLimit > 0 && oldLimit < service.settings.limits.memoryBytes
  const maskLimit = ({ Resources, ...rest }: ApiTaskSpec): ApiTaskSpec => ({
    ...rest,
    Resources: { ...Resources, Limits: { ...Resources?.Limits, MemoryBytes: 0 } },
  })
  return isRaised && hasOnlyChanged(service, maskLimit)
}

/** Whether the tasks of the last update have no other change than their image. */
export const hasOnlyNewImage = (service: Service): boolean =>
  hasOnlyChanged(service, template => ({ ...template, ContainerSpec: { ...template.ContainerSpec, Image: '' } }))

/** Whether the tasks of the last update have no other change than their constraints. */
export const hasOnlyNewConstraints = (service: Service): boolean =>
  hasOnlyChanged(service, template => ({ ...template, Placement: { ...template.Placement, Constraints: [] } }))

/** Whether the present and the previous tasks are equal, apart from force updates and the settings that `mask` overwrites. */
function hasOnlyChanged(service: Service, mask: (template: ApiTaskSpec) => ApiTaskSpec): boolean {
  const [present, previous] = [service, readPreviousVersion(service)]
    .map(taskSpecOf)
    .map(spec => withoutForceUpdate({ ...spec, TaskTemplate: mask(asObject(spec.TaskTemplate)) }))
  return haveSameSettings(previous, present)
}

/** The mounts that the error of a rejected task names. Empty if it was not rejected for a mount. */
export const findRejectedMounts = ({ state, error }: Task, { mounts }: Service): readonly Mount[] =>
  state === 'rejected' && /\bmount/.test(error) ? mounts.filter(({ source }) => source && error.includes(source)) : []

/** Whether a task of `service` could not start for its image or for mounts, and the version `other` has the same. */
export function wouldBeRejectedToo(task: Task, service: Service, other: Service): boolean {
  if (isMissingImage(task.error)) return task.image === other.image
  const targets = findRejectedMounts(task, service).map(({ target }) => target)
  const changesMount = ({ listItem, before, after }: SettingChange): boolean =>
    before !== after && listItem?.field === 'Mounts' && targets.includes(listItem.name)
  return targets.length > 0 && !diffSpecs(service.specs.present, other.specs.present).some(changesMount)
}

/** Whether a rollback would undo a deploy: the last change was more than a scale or a force update, and is in place. */
export const hasDeployToUndo = memoize(({ hasPreviousSpec, update, specs }: Service): boolean => {
  if (!hasPreviousSpec || isRollbackState(update?.state)) return false
  const [present, previous] = [specs.present, specs.previous]
    .map(spec => asObject(spec as ApiServiceSpec))
    .map(spec => ({ ...withoutForceUpdate(spec), Mode: {} }))
  return !haveSameSettings(previous, present)
})

const withoutForceUpdate = (spec: { readonly TaskTemplate?: object | null | undefined }): object => ({
  ...spec,
  TaskTemplate: { ...asObject(spec.TaskTemplate), ForceUpdate: 0 },
})

/** The docker CLI also sends empty fields, which are no settings. */
const haveSameSettings = (one: unknown, other: unknown): boolean =>
  diffSpecs(one, other).every(({ before, after }) => before === after)

/** Source: moby/swarmkit manager/orchestrator/task.go (IsTaskDirty) */
function taskSpecOf({ specs }: Service): Readonly<Record<'TaskTemplate' | 'EndpointSpec', object | null | undefined>> {
  const { TaskTemplate, EndpointSpec } = asObject(specs.present as ApiServiceSpec)
  return { TaskTemplate, EndpointSpec }
}
