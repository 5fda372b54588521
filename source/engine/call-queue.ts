import type { Clock } from '../basics/clock.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import { type EngineResult, failedResult } from './engine.ts'

/**
 * Sends the calls of a reading one after the other, and none after a failure. Without a leader, each call may wait 20 s
 * for the same error.
 */
export class CallQueue {
  readonly #clock: Clock
  #last: Promise<unknown> | null = null
  #problem: EngineProblem | null = null
  /** How long the call that failed has waited for its answer. */
  failedAfterMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** `findProblem`: finds a failure in an answer with status 200. */
  send<T>(
    call: () => Promise<EngineResult<T>>,
    findProblem: (value: T) => EngineProblem | null = () => null,
  ): Promise<EngineResult<T>> {
    const run = async (): Promise<EngineResult<T>> => {
      if (this.#problem !== null) return failedResult(this.#problem)
      const sentAt = this.#clock.monotonicNow()
      const answer = await call()
      this.#problem = answer.ok ? findProblem(answer.value) : answer.problem
      if (this.#problem !== null) this.failedAfterMs = this.#clock.monotonicNow() - sentAt
      return answer
    }
    const result = this.#last?.then(run) ?? run()
    this.#last = result
    return result
  }
}
