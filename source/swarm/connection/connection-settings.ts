/** How the swarm is reached. All of this changes with the docker context. */
export type ConnectionSettings = {
  /** `context`: the docker context with these hosts; `''` or omitted if there is none. */
  readonly source: {
    readonly kind: 'engine' | 'simulator' | 'recording'
    readonly name: string
    readonly context?: string
  }
  /** The hosts that the user named, in order of preference, then discovered ones. The index of a host never changes. */
  readonly hosts: readonly string[]
  /** How many hosts the user named. The others were discovered among the swarm's managers. Default: all. */
  readonly namedHostCount?: number
  /** The indexes of the hosts that can be asked at present, in order of preference. Default: all. */
  readonly usableHosts?: readonly number[]
  /** The API version of `DOCKER_API_VERSION`. `null` or omitted if each engine's own version is used. */
  readonly apiVersion?: string | null
  /** By host. Omitted if all hosts have the default timeouts. */
  readonly hostTimeouts?: readonly HostTimeouts[]
  /** By host: the path of control.sock if the host belongs to a simulation; `null` if that path cannot be reached. */
  readonly controlSockets?: readonly (string | null)[]
}

/**
 * How long a host has for its first reading before it is pinged, and then for the answer to the ping. Both times are
 * longer if no other host can be asked.
 */
export type HostTimeouts = { readonly pingAfterMs: number; readonly pingTimeoutMs: number }

/** A manager in the swarm's node list. */
export type ManagerAddress = {
  readonly hostname: string
  readonly hasUniqueHostname: boolean
  /** With the raft port: `10.0.0.2:2377`. */
  readonly address: string
}
