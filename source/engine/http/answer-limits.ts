import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import { LIMITS, type Limit } from '../../basics/limits.ts'
import type { ExceededLimit } from '../../swarm/connection/engine-problem.ts'

/** The limit for the answer to a path without its API version. */
export function findAnswerLimit(path: string, status: number): Limit {
  const kind = status >= 300 ? 'short' : ANSWER_KINDS.find(([pattern]) => pattern.test(path))?.[1]
  return LIMITS.answers[kind ?? 'object']
}

const ANSWER_KINDS: readonly (readonly [path: RegExp, kind: keyof typeof LIMITS.answers])[] = [
  [/^\/(?:tasks|services|configs)$/, 'largeList'],
  [/^\/(?:nodes|networks|secrets|volumes)$/, 'list'],
  [/^\/(?:containers|images)\/json$/, 'nodeList'],
  [/^\/(?:_ping$|version$|containers\/|exec\/|distribution\/|tasks\/[^/]+\/logs$)/, 'short'],
]

/** An answer while it arrives. */
export type MeteredAnswer = {
  /** Counts bytes before they are stored. Returns false if they must not be stored, because the answer has ended. */
  readonly admit: (sizeBytes: number) => boolean
  /** Returns the bytes of the answer to the budget. */
  readonly end: () => void
}

type Meter = { readonly limit: Limit; sizeBytes: number; readonly stop: (exceeded: ExceededLimit) => void }

/** Enforces the limits of answers, and of the memory that they take together. */
export class AnswerBudget {
  readonly #maxBytes: number
  readonly #meters = new Set<Meter>()
  #usedBytes = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  /** `onExceeded` is called at most once, and has to close the source of the answer. */
  open(limit: Limit, onExceeded: (exceeded: ExceededLimit) => void, clock: Clock = SYSTEM_CLOCK): MeteredAnswer {
    const end = () => {
      timer.cancel()
      if (this.#meters.delete(meter)) this.#usedBytes -= meter.sizeBytes
    }
    const stop = (exceeded: ExceededLimit) => {
      end()
      onExceeded(exceeded)
    }
    const meter: Meter = { limit, sizeBytes: 0, stop }
    const timer = clock.after(limit.ms, () => stop({ limit: 'time', amount: limit.ms }))
    this.#meters.add(meter)
    return { admit: sizeBytes => this.#admit(meter, sizeBytes), end }
  }

  #admit(meter: Meter, sizeBytes: number): boolean {
    if (!this.#meters.has(meter)) return false
    meter.sizeBytes += sizeBytes
    this.#usedBytes += sizeBytes
    if (meter.sizeBytes > meter.limit.bytes) meter.stop({ limit: 'size', amount: meter.limit.bytes })
    while (this.#usedBytes > this.#maxBytes) this.#findFullest().stop({ limit: 'budget', amount: this.#maxBytes })
    return this.#meters.has(meter)
  }

  /** Real answers stay far below their limits. So faulty nodes lose their answers, and the manager keeps its own. */
  #findFullest(): Meter {
    const shareOf = ({ sizeBytes, limit }: Meter) => sizeBytes / limit.bytes
    return [...this.#meters].reduce((fullest, meter) => (shareOf(meter) > shareOf(fullest) ? meter : fullest))
  }
}

/** Shared by all engines, nodes and simulations of this process. */
export const ANSWER_BUDGET = new AnswerBudget(LIMITS.answerBudgetBytes)

/** Ends a connection whose answer has exceeded a limit. */
export class AnswerLimitError extends Error {
  readonly exceeded: ExceededLimit

  constructor(exceeded: ExceededLimit) {
    super(`the answer exceeds its ${exceeded.limit} limit`)
    this.exceeded = exceeded
  }
}
