/** One HTTP request to a machine's engine, as plain data. */
export type Request = {
  readonly machine: string
  readonly method: string
  /** Includes the query. */
  readonly path: string
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string | undefined>>
  readonly body: string
  /**
   * Only for a copy of a real swarm: the settings of a service's task template that the real engine would store and the
   * simulator does not support, by their path.
   */
  readonly leftOut?: Readonly<Record<string, unknown>>
}

/** The engine's reply to a request. `stream` is the ID under which deliveries follow. */
export type Reply =
  | { readonly kind: 'answer'; readonly status: number; readonly headers: Headers; readonly body: string }
  /** The beginning of a body. */
  | {
      readonly kind: 'stream'
      readonly stream: string
      readonly status: number
      readonly headers: Headers
      readonly body: string
    }
  /** The first delivery brings the status and the headers. */
  | { readonly kind: 'pending'; readonly stream: string }
  /** The machine is off. */
  | { readonly kind: 'closed' }

export type Headers = Readonly<Record<string, string>>

/** The result of a route, without the headers that every reply has. */
export type RouteResult =
  | { readonly kind: 'json'; readonly status: number; readonly value: unknown }
  | { readonly kind: 'text'; readonly status: number; readonly text: string; readonly headers: Headers }
  | { readonly kind: 'empty'; readonly status: number }
  | { readonly kind: 'reply'; readonly reply: Reply }
  /** The call stays pending, and its route runs again later. */
  | { readonly kind: 'wait'; readonly waitsFor: WaitCondition }
  /** The result is final, but the client receives it after a delay. */
  | { readonly kind: 'delayed'; readonly delayMs: number; readonly result: RouteResult }

/** A call without a reply. The reply is a delivery with the call's ID. */
export type PendingCall = {
  readonly id: string
  readonly request: Request
  /** When the call times out, in the world's time. `null` while its engine boots. */
  readonly deadline: number | null
  readonly waitsFor: WaitCondition
}

/** When the route of a pending call runs again. */
export type WaitCondition =
  /** When its engine has booted. */
  | { readonly kind: 'boot' }
  /** When a leader may have become reachable. */
  | { readonly kind: 'leader' }
  /** When this leader (a node ID) has a majority again. The call is refused if the leader steps down. */
  | { readonly kind: 'commit'; readonly leaderId: string }
  /** At the deadline: the call was sent to a machine that does not reply, and a new leader does not help. */
  | { readonly kind: 'timeout' }
  /** Never: the client receives this result at the deadline. */
  | { readonly kind: 'delayed'; readonly result: RouteResult }
