import type { NodeReport } from '../../recording/line.ts'
import type { NodeVolumes } from '../../swarm/api/volume.ts'
import type { NodeInventory } from '../../swarm/cluster/data/inventory.ts'
import type { NodeProblem } from '../../swarm/nodes/node-problem.ts'
import type { ContainerEnds } from '../../swarm/snapshot/container-end.ts'

export type NodeTopic =
  /** CPU and memory of the node's tasks. */
  | 'usage'
  /** Its disk, unused images and clock. */
  | 'health'
  /** Its images, and the volumes of its tasks. */
  | 'inventory'
  /** The container of the failed task that the screen explains. */
  | 'container'

export type NodeAnswer = NodeReport & {
  readonly inventory?: NodeInventory
  /** With an inventory: the volumes of all nodes that have listed theirs. */
  readonly nodeVolumes?: NodeVolumes | undefined
  readonly containerEnds?: ContainerEnds
}

/** The IDs of the nodes that are read for each topic, the most important first. */
export type NodeNeeds = { readonly [Topic in NodeTopic]: readonly string[] }

/** The regular requests to the engines of nodes. */
export type NodeRequests = {
  readonly needs: NodeNeeds
  /** The user has opened the trends, so CPU and memory are measured on other screens too. `null` until then. */
  readonly keepsTrends: boolean | null
  readonly byNode: ReadonlyMap<string, RequestsToNode>
}

export type RequestsToNode = { readonly [Topic in NodeTopic]?: NodeAttempt } & {
  /** The connected engine at the last answer. */
  readonly host?: number
  /** A node gets one request at a time. `isLimited`: it logs in or reads the health, which few nodes do at once. */
  readonly pending: {
    readonly requestId: number
    readonly topic: NodeTopic
    readonly host: number
    readonly sentAt: number
    readonly isLimited: boolean
  } | null
}

/** The last answered request. `failureCount`: failed logins in a row. `dueAt`: Infinity if only the user repeats it. */
export type NodeAttempt = {
  readonly answeredAt: number
  readonly dueAt: number
  readonly problem: NodeProblem | null
  readonly failureCount: number
}

export const NODE_TOPICS: readonly NodeTopic[] = ['container', 'inventory', 'health', 'usage']

/** Whether the last answer of the node is so recent that its connection is still open. Each host has its own. */
export function isConnectionOpen(requests: RequestsToNode | undefined, host: number, now: number): boolean {
  const [last] = NODE_TOPICS.flatMap(topic => requests?.[topic] ?? []).toSorted(
    (one, other) => other.answeredAt - one.answeredAt,
  )
  return requests?.host === host && last?.problem === null && now - last.answeredAt < OPEN_FOR_MS
}

const OPEN_FOR_MS = 150_000

const NO_NODE_NEEDS: NodeNeeds = { usage: [], health: [], inventory: [], container: [] }
export const NO_NODE_REQUESTS: NodeRequests = { needs: NO_NODE_NEEDS, keepsTrends: null, byNode: new Map() }

/** The most nodes that are read for one screen. */
export const MAX_READ_NODES = 48

/** A call to a node that the user waits for. `task`: the name of the task of a shell; `''` for other calls. */
export type NodeCall = {
  readonly requestId: number
  readonly nodeId: string
  readonly name: string
  readonly task: string
  /** The notice during the wait. */
  readonly text: string
}

/** A process in the container of a task. `words` run without a shell. A `script` of `''` opens an interactive shell. */
export type ShellRequest = {
  readonly task: string
  readonly service: string
  readonly containerId: string
  readonly isWindows: boolean
  readonly command: { readonly words: readonly string[] } | { readonly script: string }
}

/** Every Windows base image has cmd. Nano Server has no PowerShell. */
export const WINDOWS_SHELL = 'cmd'

/** `exitCode`: `null` if the connection ended first. `text`: why the terminal could not be used. */
export type ShellEnd =
  | { readonly kind: 'exited'; readonly exitCode: number | null }
  | { readonly kind: 'no-shell' | 'stopped' }
  | { readonly kind: 'unreachable'; readonly problem: NodeProblem }
  | { readonly kind: 'failed'; readonly text: string }
