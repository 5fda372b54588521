import type { ValueOf } from './field.ts'
import type { ApiGenericResource } from './node.ts'
import type { ApiPort } from './service.ts'
import type { TASK_SPEC } from './service-spec.ts'

/**
 * An item of the answer to `GET /tasks`. There is no `Slot` if it is 0, for global tasks and the first task of a
 * replicated job, and no `NodeID` until the scheduler has chosen a node.
 * Source: moby/moby api/types/swarm/task.go
 */
export type ApiTask = {
  readonly ID: string
  readonly Version?: { readonly Index?: number }
  readonly CreatedAt?: string
  readonly UpdatedAt?: string
  readonly Labels?: Readonly<Record<string, string>> | null
  readonly Spec?: ApiTaskSpec
  readonly ServiceID?: string
  readonly Slot?: number
  readonly NodeID?: string
  readonly Status?: {
    readonly Timestamp?: string
    readonly State?: string
    readonly Message?: string
    readonly Err?: string
    readonly ContainerStatus?: {
      readonly ContainerID?: string
      readonly PID?: number
      readonly ExitCode?: number
    } | null
    readonly PortStatus?: { readonly Ports?: readonly ApiPort[] | null }
  }
  readonly DesiredState?: string
  readonly GenericResources?: readonly ApiGenericResource[] | null
  readonly JobIteration?: { readonly Index?: number } | null
  /** Only from the state `pending` on. */
  readonly NetworksAttachments?:
    | readonly {
        readonly Network?: { readonly ID?: string; readonly DriverState?: { readonly Name?: string } }
        readonly Addresses?: readonly string[] | null
      }[]
    | null
  /** The cluster volumes that the scheduler chose for the mounts with these sources and targets. */
  readonly Volumes?: readonly { readonly ID?: string; readonly Source?: string; readonly Target?: string }[] | null
}

/** The task template of a service, and the copy of it in each task. `TASK_SPEC` lists the fields. */
export interface ApiTaskSpec extends ValueOf<typeof TASK_SPEC> {}

/** A mount of the type `cluster` is a volume that the swarm manages. */
export type ApiMount = NonNullable<NonNullable<ApiTaskSpec['ContainerSpec']>['Mounts']>[number]
