import type { Labels } from '../../swarm/api/field.ts'
import type { ApiPort } from '../../swarm/api/service.ts'
import type { ImageBehaviour } from './images.ts'
import type { StoredTask } from './objects.ts'

/** The container of a task exists until the task object is deleted, whether it runs or not. */
export type Container = {
  readonly id: string
  readonly name: string
  /** `''` for a plain container. */
  readonly taskId: string
  /** Only for a plain container: a container of `docker run`, which belongs to no swarm. */
  readonly plain?: Workload
  /** The streams of the clients that wait for the exit. */
  waitStreams?: readonly string[]
  readonly image: string
  /** As typed in a shell. */
  readonly command: string
  readonly labels: Labels
  /** Overlay networks only. */
  readonly networks: readonly { readonly id: string; readonly name: string }[]
  /** Host-mode ports. If the service does not set the published port, the engine chooses one at the start. */
  ports: readonly ApiPort[]
  /** Its address in `Bridge`, as a number. `null` if the container is not running or not attached to the bridge. */
  bridgeHost: number | null
  readonly healthCheck: ContainerHealthCheck | null
  readonly log: ContainerLog
  readonly createdAt: number
  state: 'created' | 'running' | 'exited'
  pid: number
  startedAt: number | null
  finishedAt: number | null
  exitCode: number
  isOutOfMemory: boolean
  health: 'none' | 'starting' | 'healthy' | 'unhealthy'
  plan: ContainerSchedule
}

/** The part of an agent's task that a container needs. The `serviceId` of a plain container is `''`. */
export type Workload = {
  readonly assigned: Pick<StoredTask, 'serviceId' | 'spec' | 'endpointSpec'>
  readonly behaviour: ImageBehaviour
}

/** Source: moby/moby daemon/health.go */
export type ContainerHealthCheck = {
  readonly intervalMs: number
  readonly startIntervalMs: number
  readonly startPeriodMs: number
  readonly retries: number
  /** The command can only fail. The results of any other command follow from the container's scheduled events. */
  readonly alwaysFails: boolean
  /** The result of each check that fails. */
  readonly failure: { readonly exitCode: number; readonly output: string }
}

/** The events scheduled for a running container. `null` if an event never happens. Events in the past have happened. */
export type ContainerSchedule = {
  readonly exitAt: number | null
  readonly exitCode: number
  readonly isOutOfMemory: boolean
  readonly healthyAt: number | null
  readonly unhealthyAt: number | null
}

/**
 * The rules from which `logs/lines.ts` computes a container's log. Lines with the prefix `2> ` go to standard error.
 */
export type ContainerLog = {
  readonly firstLines: readonly TimedLine[]
  /** Repeats after the first lines until the container exits. */
  readonly loop: LogLoop | null
  /** The width of the random shift of each line in the loop. A line moves by up to half of it, earlier or later. */
  readonly jitterMs: number
  /** Written just before the container exits by itself. */
  readonly lastLines: readonly string[]
  readonly isTty: boolean
  /** `false` if the engine cannot read back the lines of this log driver. */
  readonly isReadable: boolean
}

/** `afterMs` counts from the container's start, or from the beginning of the round in a loop. */
export type TimedLine = { readonly afterMs: number; readonly text: string }

/** Lines that repeat every `periodMs`. The first round begins `fromMs` after the container's start. */
export type LogLoop = { readonly fromMs: number; readonly periodMs: number; readonly lines: readonly TimedLine[] }

export const EMPTY_SCHEDULE: ContainerSchedule = {
  exitAt: null,
  exitCode: 0,
  isOutOfMemory: false,
  healthyAt: null,
  unhealthyAt: null,
}
