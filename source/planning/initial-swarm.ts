import { parseTime } from '../basics/durations.ts'
import { memoize } from '../basics/memoize.ts'
import { isJsonObject } from '../basics/objects.ts'
import type { ImageBehaviour } from '../simulator/state/images.ts'
import type { ApiCluster, ApiReading } from '../swarm/api/info.ts'
import type { ApiNetwork } from '../swarm/api/network.ts'
import type { ApiSecret } from '../swarm/api/secret.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiTask, ApiTaskSpec } from '../swarm/api/task.ts'
import { asObject, asText } from '../swarm/snapshot/read-field.ts'

/** The recorded state of a swarm, from which a simulation starts. The data is untrusted. `null`: not recorded. */
export type InitialSwarm = {
  readonly reading: ApiReading
  readonly cluster: ApiCluster | null
  readonly networks: readonly ApiNetwork[] | null
  readonly secrets: readonly ApiSecret[] | null
  readonly configs: readonly ApiSecret[] | null
  /** False if the swarm had no quorum. `reading` is then from the time before. */
  readonly hasQuorum: boolean
}

/** Changes the task templates of all services and tasks. A template that several tasks share stays shared. */
export function mapTemplates(reading: ApiReading, change: (template: ApiTaskSpec) => ApiTaskSpec): ApiReading {
  const changeOnce = memoize(change)
  const mapTemplate = (template: ApiTaskSpec | undefined) => (isJsonObject(template) ? changeOnce(template) : template)
  const mapSpec = (spec: ApiServiceSpec) =>
    ({ ...spec, TaskTemplate: mapTemplate(spec.TaskTemplate) }) as ApiServiceSpec
  return {
    ...reading,
    services: reading.services.map(service => ({
      ...service,
      ...(service.Spec && { Spec: mapSpec(service.Spec) }),
      ...(service.PreviousSpec && { PreviousSpec: mapSpec(service.PreviousSpec) }),
    })),
    tasks: reading.tasks.map(task => ({ ...task, Spec: mapTemplate(task.Spec) }) as ApiTask),
  }
}

/** The IDs of the objects that exist. `null` for a list that was not read. */
export type ExistingIds = Readonly<Record<'networks' | 'secrets' | 'configs', readonly string[] | null>>

/** The behaviour of containers, used where the tasks of the reading do not show it. */
export type BehaviourDefaults = {
  /** By `name:tag` or `name`. Missing fields have their usual values. */
  readonly images?: Readonly<Record<string, Partial<ImageBehaviour>>>
}

/** The time of a reading. `at` converts a timestamp to milliseconds relative to it, so past times are negative. */
export type ReadingClock = { readonly epochMs: number; readonly at: (text: unknown) => number }

/** If the engine does not report its time, the newest `UpdatedAt` is used. */
export function createReadingClock({ info, nodes, services, tasks }: ApiReading): ReadingClock {
  const parsedTimes = new Map<unknown, number>()
  const readingMs = parseTime(asText(info.SystemTime)) || latestUpdateMs([...nodes, ...services, ...tasks])
  return {
    epochMs: readingMs,
    at: text => {
      // Cached: a large swarm has tens of thousands of timestamps, and many are equal.
      const time = parsedTimes.getOrInsertComputed(text, () => parseTime(asText(text)))
      return time === 0 ? 0 : time - readingMs
    },
  }
}

function latestUpdateMs(objects: readonly { readonly UpdatedAt?: string }[]): number {
  return objects.reduce((last, object) => Math.max(last, parseTime(asText(asObject(object).UpdatedAt))), 0)
}
