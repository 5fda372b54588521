/**
 * Names a thing in the swarm. `id`: as in the Engine API. For a stack, a volume or a docker context this is the name, for
 * the swarm `''`. `slot`: `Slot.key`.
 */
export type Ref<Kind extends RefKind = RefKind> = Kind extends 'slot'
  ? { readonly kind: 'slot'; readonly serviceId: string; readonly slot: string }
  : { readonly kind: Kind; readonly id: string }

export type RefKind = ObjectKind | 'stack' | 'slot' | 'context'

/** What the Engine API can inspect. */
export type ObjectKind = 'node' | 'service' | 'task' | 'network' | 'volume' | 'secret' | 'config' | 'swarm'

/** A service or task: the engine sends its log as one stream. */
export type LogSource = Ref<'service' | 'task'>

/** Data that is requested only when it is needed. Nodes, services and tasks are part of every reading. */
export type ResourceRef =
  { readonly kind: 'swarm' | 'networks' | 'volumes' | 'secrets' | 'configs' } | Ref<ObjectKind> | LogTailRef

/** The last lines of a task. The value is a `LogTail`. */
export type LogTailRef = {
  readonly kind: 'log-tail'
  readonly taskId: string
  readonly serviceId: string
  /** Equal for tasks of one service and version that have ended alike. `null` while the task runs, and its log can still grow. */
  readonly end: string | null
  /** By the clock of the task's node, like the times of its log. `null` while the task runs. */
  readonly endedAt: number | null
}
