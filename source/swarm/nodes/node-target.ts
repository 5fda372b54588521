/** A node whose own engine is called. `host`: the connected engine, from which the way to the node follows. */
export type NodeTarget = { readonly host: number; readonly node: NodeAddress; readonly isSimulated: boolean }

/** `controlSocket`: of a simulation; `null` if there is none, or if it can't be reached. */
export type MachineTarget = NodeTarget & { readonly controlSocket: string | null }

/** The data of a node that is needed to reach its own engine. All of it comes from the swarm: untrusted. */
export type NodeAddress = {
  readonly id: string
  readonly name: string
  readonly hostname: string
  readonly hasUniqueHostname: boolean
  readonly address: string
  readonly engineVersion: string
  /** swarmtop is connected to this engine. */
  readonly isSelf: boolean
}
