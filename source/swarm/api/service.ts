import {
  int,
  list,
  META_FIELDS,
  nullable,
  object,
  objectVersion,
  oneOf,
  recordedApart,
  textAbout,
  type ValueOf,
} from './field.ts'
import { ENDPOINT_SPEC, PORTS, SERVICE_SPEC } from './service-spec.ts'

/**
 * An item of the answer to `GET /services`. `ServiceStatus` is only there with `?status=true` (API 1.41).
 * Source: moby/moby api/types/swarm/service.go
 */
export type ApiService = ValueOf<typeof SERVICE_FIELDS> & { readonly ID: string }

/** The part of a service that users may change. An update sends all of it. `SERVICE_SPEC` lists the fields. */
export interface ApiServiceSpec extends ValueOf<typeof SERVICE_SPEC> {}

export type ApiUpdateConfig = NonNullable<ApiServiceSpec['UpdateConfig']>
export type ApiEndpointSpec = NonNullable<ApiServiceSpec['EndpointSpec']>
export type ApiPort = NonNullable<ApiEndpointSpec['Ports']>[number]

export const SERVICE_FIELDS = object({
  ID: textAbout('service ID'),
  ...META_FIELDS,
  Spec: recordedApart(SERVICE_SPEC),
  PreviousSpec: recordedApart(nullable(SERVICE_SPEC)),
  Endpoint: object({
    Spec: ENDPOINT_SPEC,
    Ports: PORTS,
    VirtualIPs: list(object({ NetworkID: textAbout('network ID'), Addr: textAbout('address') })),
  }),
  UpdateStatus: nullable(
    object({
      State: oneOf('updating', 'paused', 'completed', 'rollback_started', 'rollback_paused', 'rollback_completed'),
      StartedAt: textAbout('time'),
      CompletedAt: textAbout('time'),
      Message: textAbout('message'),
    }),
  ),
  ServiceStatus: nullable(object({ RunningTasks: int, DesiredTasks: int, CompletedTasks: int })),
  JobStatus: nullable(object({ JobIteration: objectVersion, LastExecution: textAbout('time') })),
})
