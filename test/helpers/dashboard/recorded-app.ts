import type { Observe } from '../../../source/dashboard/runtime/program.ts'
import type { AppEvent } from '../../../source/dashboard/state/event.ts'
import { liveStateOf } from '../../../source/dashboard/state/live-state.ts'
import type { Settings } from '../../../source/dashboard/state/state.ts'
import { App } from './app.ts'

/** The state loop of the program with an observer, as in a recording. */
export class RecordedApp extends App {
  readonly #observe: Observe

  constructor(observe: Observe, settings: Partial<Settings> = {}) {
    super({ recording: { file: 'night.jsonl', startedAt: null, stopReason: null, stoppedAt: null }, ...settings })
    this.#observe = observe
  }

  override happen(event: Parameters<App['happen']>[0]): this {
    const before = this.state
    super.happen(event)
    this.#observe({ ...event, now: this.now } as AppEvent, liveStateOf(before), liveStateOf(this.state))
    return this
  }

  /** Answers the pending requests apart from the reading. */
  fetched(answers: Readonly<Record<string, unknown>>): this {
    for (const [key, { requestId }] of Object.entries(this.state.swarm.resources)) {
      if (requestId !== null && Object.hasOwn(answers, key)) {
        this.happen({ kind: 'fetched', key, requestId, value: answers[key] })
      }
    }
    return this
  }
}
