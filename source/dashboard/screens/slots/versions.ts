import { memoizeLast, memoizePair } from '../../../basics/memoize.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { findVersion, findWantedVersion } from '../../../swarm/cluster/updates/task-version.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Version } from '../../components/slots/slot-bar.ts'

/** The versions of a service's tasks. Equal versions are the same object. */
export type Versions = { readonly names: readonly string[]; readonly versionOf: (task: Task) => Version }

/** The version in the spec of the service comes first, then the others by their newest tasks. */
export const versionsOf = memoizePair(
  (service: Service, bySlot: ReadonlyMap<string, readonly ObservedTask[]>): Versions => {
    const tasks = [...bySlot.values()].flatMap(observed => listNewestOfVersions(observed, service))
    const latestFirst = tasks.toSorted((one, other) => other.createdAt - one.createdAt)
    const images = new Map([
      [findWantedVersion(service, tasks), service.image],
      ...latestFirst.map(task => [findVersion(task, service), task.image] as const),
    ])
    const nameOf = nameImages([...new Set(images.values())])
    const versions = new Map([...images].map(([key, image], age) => [key, { name: nameOf(image), age }]))
    return {
      names: [...new Set([...versions.values()].map(({ name }) => name))],
      versionOf: task => versions.get(findVersion(task, service)) ?? { name: '', age: 0 },
    }
  },
)

/** The newest task of each version in a slot. */
const listNewestOfVersions = memoizeLast((tasks: readonly ObservedTask[], service: Service): readonly Task[] => {
  const newest = new Map<string, Task>()
  for (const { task } of tasks) {
    const version = findVersion(task, service)
    if (task.createdAt > (newest.get(version)?.createdAt ?? -1)) newest.set(version, task)
  }
  return [...newest.values()]
})

/** The tag, with the name of the repository or the start of the digest if the tag alone is ambiguous. */
function nameImages(images: readonly string[]): (image: string) => string {
  const hasOneRepository = new Set(images.map(image => formatShortImage(image).split(':')[0])).size === 1
  return image => {
    const name = hasOneRepository ? (formatShortImage(image).split(':')[1] ?? 'latest') : formatShortImage(image)
    const digest = /@sha256:(\w{6})/.exec(image)?.[1]
    const isAmbiguous = images.some(other => other !== image && formatShortImage(other) === formatShortImage(image))
    return isAmbiguous && digest !== undefined ? `${name}@${digest}` : name
  }
}
