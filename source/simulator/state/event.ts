/** An event as engines and managers keep it. Most are never read, so `events/` renders it only for a client. */
export type EngineEvent = {
  /** Only the clients of one engine receive a `local` event. */
  readonly scope: 'swarm' | 'local'
  readonly type: string
  readonly action: string
  readonly actorId: string
  readonly attributes: EventAttributes
  /** The labels of a container. Clients receive them as further attributes. */
  readonly labels: EventAttributes | null
  readonly at: number
}

export type EventAttributes = Readonly<Record<string, string>>
