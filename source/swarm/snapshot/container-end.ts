/** How a container ended. Only the engine of its node has these facts. They are never recorded. */
export type ContainerEnd = {
  readonly isOutOfMemory: boolean
  /** `null` unless its health check has failed often enough to stop it. */
  readonly failedCheck: FailedCheck | null
}

/** `lines`: its last output, untrusted and masked like the end of a log. */
export type FailedCheck = { readonly exitCode: number; readonly lines: readonly string[] }

/** By task ID. `null` if the node no longer has the container. */
export type ContainerEnds = ReadonlyMap<string, ContainerEnd | null>

export const NO_CONTAINER_ENDS: ContainerEnds = new Map()
