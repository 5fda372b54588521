import assert from 'node:assert/strict'
import { EventInbox } from '../../../source/engine/changes/event-inbox.ts'
import type { Query } from '../../../source/engine/changes/queries.ts'
import { SwarmTracker } from '../../../source/engine/changes/swarm-tracker.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ReadingScope } from '../../../source/swarm/connection/reading-periods.ts'
import { driveSwarm, type SimulatedSwarm } from '../simulated-swarm.ts'

/** Returns `null` if the machine is off or the swarm has no leader. */
export function readInFull(asked: SimulatedSwarm): ApiReading | null {
  try {
    const [nodes, services, tasks] = [asked.nodes(), asked.services(), asked.tasks()]
    return { info: asked.call('GET', '/info').value as ApiReading['info'], version: {}, nodes, services, tasks }
  } catch {
    return null
  }
}

/** Reads a simulated manager with the product's tracker, synchronously. Time must pass through `swarm`. */
export class SimulatedReader {
  /** The queries of the last reading, each with the number of objects in its answer. */
  sent: (Query & { readonly count: number })[] = []
  tasksAgeMs = 0
  readonly #asked: SimulatedSwarm
  readonly #listen: (() => ReturnType<SimulatedSwarm['listen']>) | null
  readonly #inbox = new EventInbox()
  #stream: { readonly poll: ReturnType<SimulatedSwarm['listen']>; seen: number } | null = null
  #tracker: SwarmTracker | null = null

  constructor(swarm: SimulatedSwarm, machine = 'node1', { hasEvents = true } = {}) {
    this.#asked = driveSwarm(swarm.simulator, machine)
    this.#listen = hasEvents ? () => swarm.listen('/events?filters={"scope":["swarm"]}', machine) : null
  }

  read(scope: ReadingScope): ApiReading | null {
    this.sent = []
    this.#receiveEvents()
    const reading = (scope.kind === 'changes' ? this.#readChanges(scope.intervalMs) : null) ?? this.#readFull()
    if (reading !== null && this.#stream === null && this.#listen !== null) {
      this.#stream = { poll: this.#listen(), seen: 0 }
      this.#inbox.onOpen()
    }
    return reading
  }

  #receiveEvents(): void {
    if (this.#stream === null) return
    const { events, hasEnded } = this.#stream.poll()
    for (const event of events.slice(this.#stream.seen)) this.#inbox.add(event)
    this.#stream.seen = events.length
    if (!hasEnded) return
    this.#stream = null
    this.#inbox.onClose()
  }

  #readFull(): ApiReading | null {
    const reading = readInFull(this.#asked)
    this.#tracker = reading && new SwarmTracker(reading, this.#tracker)
    return reading
  }

  #readChanges(intervalMs: number): ApiReading | null {
    if (this.#tracker === null) return null
    const queries = this.#tracker.readChanges({ intervalMs, now: null, named: this.#inbox.take() })
    let step = queries.next()
    while (!step.done) {
      const answer = this.#send(step.value)
      if (answer === null) return null
      this.sent.push({ ...step.value, count: Array.isArray(answer) ? answer.length : 1 })
      step = queries.next(answer)
    }
    this.tasksAgeMs = step.value?.tasksAgeMs ?? 0
    return step.value?.reading ?? null
  }

  #send(query: Query): unknown {
    const filters = 'filters' in query ? `&filters=${encodeURIComponent(JSON.stringify(query.filters))}` : ''
    try {
      const { status, value } = this.#asked.call('GET', `/${query.name}?status=true${filters}`)
      assert.equal(status, 200)
      return value
    } catch {
      return null
    }
  }
}
