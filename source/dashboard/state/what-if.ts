import type { Outage } from '../../operations/what-if/outage.ts'
import type { WhatIfPart, WhatIfRequest } from '../../operations/what-if/what-if-case.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../swarm/cluster/data/inventory.ts'

/** The last what-if, with the cases so far. It is never recorded. `words`: the argument of the command. */
export type WhatIf = WhatIfPart & {
  readonly requestId: number
  readonly words: readonly string[]
  readonly outages: readonly Outage[]
  readonly cluster: Cluster
  /** Follows the answers until `collectsUntil`. Then it ages with the cases. */
  readonly inventory: Inventory
  readonly collectsUntil: number
  /** When the copied reading arrived. */
  readonly readAt: number
  /** Why the simulation has ended early. */
  readonly error: string | null
}

export type WhatIfEffect =
  /** Replaces the one before. */
  | { readonly kind: 'what-if'; readonly requestId: number; readonly host: number; readonly request: WhatIfRequest }
  /** Shows a second dashboard, on a simulated copy. That one ends with `leave-copy`. */
  | { readonly kind: 'play-outage'; readonly host: number; readonly outage: Outage }
  | { readonly kind: 'leave-copy' }

export type WhatIfEvent =
  | { readonly kind: 'cases-found'; readonly requestId: number; readonly part: WhatIfPart }
  | { readonly kind: 'what-if-failed'; readonly requestId: number; readonly text: string }
  /** `error`: why the copy could not start. */
  | { readonly kind: 'copy-ended'; readonly error: string | null }
