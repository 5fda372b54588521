import {
  int,
  labels,
  list,
  META_FIELDS,
  nullable,
  object,
  objectVersion,
  recordedAsKey,
  scrubbedAway,
  textAbout,
  type ValueOf,
} from './field.ts'
import { GENERIC_RESOURCES, PORTS, TASK_SPEC } from './service-spec.ts'

/**
 * An item of the answer to `GET /tasks`. There is no `Slot` if it is 0, for global tasks and the first task of a
 * replicated job, and no `NodeID` until the scheduler has chosen a node.
 * Source: moby/moby api/types/swarm/task.go
 */
export interface ApiTask extends ValueOf<typeof TASK_FIELDS> {
  readonly ID: string
}

/** The task template of a service, and the copy of it in each task. `TASK_SPEC` lists the fields. */
export interface ApiTaskSpec extends ValueOf<typeof TASK_SPEC> {}

/** A mount of the type `cluster` is a volume that the swarm manages. */
export type ApiMount = NonNullable<NonNullable<ApiTaskSpec['ContainerSpec']>['Mounts']>[number]

export const TASK_FIELDS = object({
  ID: textAbout('task ID'),
  ...META_FIELDS,
  Labels: labels,
  Spec: recordedAsKey(TASK_SPEC),
  ServiceID: textAbout('service ID'),
  Slot: int,
  NodeID: textAbout('node ID'),
  Status: object({
    Timestamp: textAbout('time'),
    State: textAbout('task state'),
    Message: textAbout('message'),
    Err: textAbout('message'),
    ContainerStatus: nullable(
      object({ ContainerID: textAbout('container ID'), PID: scrubbedAway(int), ExitCode: int }),
    ),
    PortStatus: object({ Ports: PORTS }),
  }),
  DesiredState: textAbout('task state'),
  GenericResources: GENERIC_RESOURCES,
  JobIteration: nullable(objectVersion),
  /** Only from the state `pending` on. */
  NetworksAttachments: list(
    object({
      Network: object({ ID: textAbout('network ID'), DriverState: object({ Name: textAbout('driver') }) }),
      Addresses: list(textAbout('address')),
    }),
  ),
  /** The cluster volumes that the scheduler chose for the mounts with these sources and targets. */
  Volumes: list(
    object({ ID: textAbout('volume ID'), Source: textAbout('volume or group'), Target: textAbout('path') }),
  ),
})
