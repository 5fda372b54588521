import {
  flag,
  labels,
  list,
  META_FIELDS,
  nullable,
  object,
  oneOf,
  recordedApart,
  struct,
  text,
  textAbout,
  type ValueOf,
} from './field.ts'
import { PLATFORM, RESOURCES } from './service-spec.ts'
import { TOPOLOGY } from './volume.ts'

/**
 * A node in the answer to `GET /nodes`. Every field except the ID can be missing: a node that has just joined has no
 * description, and a proxy can remove fields.
 * Source: moby/moby api/types/swarm/node.go
 */
export interface ApiNode extends ValueOf<typeof NODE_FIELDS> {
  readonly ID: string
}

/** The part of a node that users can change. `POST /nodes/{id}/update` needs the complete spec. */
export type ApiNodeSpec = ValueOf<typeof NODE_SPEC>

/** CPU in billionths of a core, memory in bytes. */
export type ApiResources = ValueOf<typeof RESOURCES>

/** A number of resources of one kind, or a single named resource. */
export type ApiGenericResource = NonNullable<ApiResources['GenericResources']>[number]

export const NODE_SPEC = struct('swarm.NodeSpec', {
  Name: text,
  Labels: labels,
  Role: oneOf('worker', 'manager'),
  Availability: oneOf('active', 'pause', 'drain'),
})

export const NODE_FIELDS = object({
  ID: textAbout('node ID'),
  ...META_FIELDS,
  Spec: NODE_SPEC,
  Description: object({
    Hostname: textAbout('node'),
    Platform: PLATFORM,
    Resources: RESOURCES,
    Engine: object({
      EngineVersion: textAbout('version'),
      Labels: labels,
      Plugins: list(
        object({ Type: oneOf('Volume', 'Network', 'Log', 'Authorization', 'IPAM'), Name: textAbout('driver') }),
      ),
    }),
    TLSInfo: object({
      // The root certificates are recorded once, with the swarm.
      TrustRoot: recordedApart(textAbout('certificates')),
      CertIssuerSubject: textAbout('issuer'),
      CertIssuerPublicKey: textAbout('public key'),
    }),
    /** Since API 1.42, one entry for each CSI plugin. */
    CSIInfo: list(object({ PluginName: textAbout('driver'), AccessibleTopology: nullable(TOPOLOGY) })),
  }),
  Status: object({
    State: oneOf('unknown', 'down', 'ready', 'disconnected'),
    Message: textAbout('message'),
    Addr: textAbout('address'),
  }),
  ManagerStatus: nullable(
    object({ Leader: flag, Reachability: oneOf('unknown', 'unreachable', 'reachable'), Addr: textAbout('address') }),
  ),
})
