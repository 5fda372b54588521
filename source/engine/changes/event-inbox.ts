import type { ApiEvent } from '../../swarm/api/info.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'

/** The IDs of the objects that events have named. `null`: events may be missing, so any object may have changed. */
export type NamedObjects = Readonly<Record<'nodes' | 'services', ReadonlySet<string>>> | null

/** Collects the events of a swarm between two readings. */
export class EventInbox {
  #named: Record<'nodes' | 'services', Set<string>> | null = null
  #openStreams = 0

  onOpen(): void {
    this.#openStreams += 1
  }

  onClose(): void {
    this.#openStreams -= 1
    this.#named = null
  }

  add({ Type, Actor }: ApiEvent): void {
    if (this.#named === null || (Type !== 'node' && Type !== 'service')) return
    const [ids, id] = [this.#named[`${Type}s`], asText(Actor?.ID)]
    if (id === '' || ids.size >= MAX_IDS) this.#named = null
    else ids.add(id)
  }

  /** Returns the objects that were named since the last call. */
  take(): NamedObjects {
    const named = this.#named
    this.#named = this.#openStreams > 0 ? { nodes: new Set(), services: new Set() } : null
    return named
  }
}

/** After more changes, the whole lists cost little more. */
const MAX_IDS = 500
