import { memoizePair } from '../../../basics/memoize.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import type { ObservedTask } from '../../../swarm/cluster/task-life.ts'
import { isUpdating } from '../../../swarm/cluster/update-progress.ts'
import { isLive, isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Version } from '../../components/slots/slot-bar.ts'

/** The versions of a service's tasks. Equal versions are the same object. */
export type Versions = { readonly names: readonly string[]; readonly versionOf: (task: Task) => Version }

/**
 * The API reports no version of a task. Tasks differ by their image and their `ForceUpdate` counter. After an update
 * of other settings, only its start time tells them apart.
 */
export const versionsOf = memoizePair(
  (service: Service, bySlot: ReadonlyMap<string, readonly ObservedTask[]>): Versions => {
    const tasks = [...bySlot.values()].flatMap(observed => observed.map(({ task }) => task))
    const isReplaced = createSettingsFilter(service, tasks)
    const keyOf = (task: Task) => (isReplaced(task) ? `${specKey(task)} before` : specKey(task))
    const latestFirst = tasks.toSorted((one, other) => other.createdAt - one.createdAt)
    const images = new Map([
      [specKey(service), service.image],
      ...latestFirst.map(task => [keyOf(task), task.image] as const),
    ])
    const nameOf = nameImages([...new Set(images.values())])
    const versions = new Map([...images].map(([key, image], age) => [key, { name: nameOf(image), age }]))
    return {
      names: [...new Set([...versions.values()].map(({ name }) => name))],
      versionOf: task => versions.get(keyOf(task)) ?? { name: '', age: 0 },
    }
  },
)

export const specKey = ({ image, forceUpdate }: Pick<Task, 'image' | 'forceUpdate'>): string =>
  `${image} ${forceUpdate}`

/** Selects the tasks that the last update replaces, if it has changed neither the image nor the counter. */
function createSettingsFilter(service: Service, tasks: readonly Task[]): (task: Task) => boolean {
  const { startedAt = null, completedAt = null } = service.update ?? {}
  if (startedAt === null || isJob(service)) return () => false
  const isOfUpdate = (task: Task) => isLive(task.desired) || task.stateAt >= startedAt
  if (tasks.some(task => isOfUpdate(task) && specKey(task) !== specKey(service))) return () => false
  const isGone = (task: Task) => isTerminal(task.state) && task.stateAt <= (completedAt ?? task.stateAt)
  return task =>
    task.createdAt < startedAt && specKey(task) === specKey(service) && (isUpdating(service) || isGone(task))
}

/** The tag, with the name of the repository or the start of the digest if the tag alone is ambiguous. */
function nameImages(images: readonly string[]): (image: string) => string {
  const nameOf = (image: string) => formatImage(image).replace(/^.*\//, '')
  const hasOneRepository = new Set(images.map(image => nameOf(image).split(':')[0])).size === 1
  return image => {
    const name = hasOneRepository ? (nameOf(image).split(':')[1] ?? 'latest') : nameOf(image)
    const digest = /@sha256:(\w{6})/.exec(image)?.[1]
    const isAmbiguous = images.some(other => other !== image && nameOf(other) === nameOf(image))
    return isAmbiguous && digest !== undefined ? `${name}@${digest}` : name
  }
}
