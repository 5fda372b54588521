import type { Clock } from '../../../basics/clock.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import type { Alert } from './alert.ts'

const FIRST_PAUSE_MS = 2 * SECOND_MS
const MAX_PAUSE_MS = MINUTE_MS

type QueueOptions = {
  /** Resolves with null, or with the rest of a sentence about what went wrong. */
  readonly send: (alert: Alert) => Promise<string | null>
  /** The age up to which a failed message is repeated, unless its problem is still open. 0: no message is repeated. */
  readonly retryMs: number
  readonly clock: Clock
  readonly onAttempt: (attempt: Attempt) => void
}

export type Attempt = {
  readonly alert: Alert
  /** Counts from 1. */
  readonly number: number
  /** The result of `send`. */
  readonly failure: string | null
  /** The state of the message after the attempt. */
  readonly outcome: 'sent' | 'waiting' | 'dropped'
}

type Message = {
  alert: Alert
  /** The ID of the alert about the node that this problem waits for. */
  readonly causeId: string | null
  attempts: number
  /** The end of its time for retries. */
  readonly expiresAt: number
  /** False from a failure until the next round of retries. */
  isDue: boolean
  /** Since the last round. A node gets only one for all its services, because its command may always hang. */
  hadExtraAttempt: boolean
}

/**
 * Sends alerts one after the other. Failed messages are repeated in rounds with a common pause, so that they keep their
 * priority when the receiver returns.
 */
export class AlertQueue {
  readonly #options: QueueOptions
  /** In the order of their arrival, including the one that is being sent. */
  #waiting: readonly Message[] = []
  #sending: Message | null = null
  #pauseMs = FIRST_PAUSE_MS
  #nextRound: ReturnType<Clock['after']> | null = null

  constructor(options: QueueOptions) {
    this.#options = options
  }

  get hasFailedMessage(): boolean {
    return this.#waiting.some(({ attempts }) => attempts > 0)
  }

  add(alert: Alert, causeId: string | null): void {
    const { clock, retryMs } = this.#options
    const expiresAt = clock.monotonicNow() + retryMs
    const message = { alert, causeId, attempts: 0, expiresAt, isDue: true, hadExtraAttempt: false }
    this.#waiting = [...this.#waiting, message]
    this.#mergeWorse(alert.id)
    this.#retryEarly(message)
    void this.#sendDue()
  }

  #listMessages(id: string | null): readonly Message[] {
    return this.#waiting.filter(({ alert }) => alert.id === id)
  }

  #remove(...messages: readonly Message[]): void {
    this.#waiting = this.#waiting.filter(other => !messages.includes(other))
  }

  /** A `worse` replaces the waiting message before it, and takes its event: the first message to arrive is a `begin`. */
  #mergeWorse(id: string): void {
    const own = this.#listMessages(id)
    for (const [index, message] of own.entries()) {
      const before = own[index - 1]
      if (message.alert.event !== 'worse' || before === undefined || before === this.#sending) continue
      message.alert = { ...message.alert, event: before.alert.event }
      this.#remove(before)
    }
  }

  /**
   * Repeats the oldest messages of a problem and of its node before the next round. If the receiver has returned, it then
   * gets all messages in their order.
   */
  #retryEarly({ alert, causeId }: Message): void {
    const [[oldest], [cause]] = [this.#listMessages(alert.id), this.#listMessages(causeId)]
    if (oldest !== undefined) oldest.isDue = true
    if (cause === undefined || cause.isDue || cause.hadExtraAttempt) return
    cause.isDue = true
    cause.hadExtraAttempt = true
  }

  async #sendDue(): Promise<void> {
    if (this.#sending !== null) return
    for (let next = findNext(this.#waiting); next !== undefined; next = findNext(this.#waiting)) await this.#send(next)
    if (this.#waiting.length > 0) this.#planRound()
    else {
      this.#nextRound?.cancel()
      this.#nextRound = null
      this.#pauseMs = FIRST_PAUSE_MS
    }
  }

  async #send(message: Message): Promise<void> {
    const { send, onAttempt } = this.#options
    const { alert } = message
    this.#sending = message
    const failure = await send(alert)
    this.#sending = null
    message.attempts += 1
    message.isDue = false
    const outcome = failure === null ? this.#onSent(message) : this.#onFailed(message)
    onAttempt({ alert, number: message.attempts, failure, outcome })
  }

  /** Drops the older messages of the problem too. A late `end` would close the alert that has just arrived. */
  #onSent(message: Message): Attempt['outcome'] {
    const own = this.#listMessages(message.alert.id)
    this.#remove(...own.slice(0, own.indexOf(message) + 1))
    this.#retryEarly(message)
    return 'sent'
  }

  #onFailed(message: Message): Attempt['outcome'] {
    const { retryMs, clock } = this.#options
    const { id, event } = message.alert
    if (retryMs > 0) {
      const isOpen = event !== 'end' && this.#listMessages(id).at(-1) === message
      this.#mergeWorse(id)
      if (isOpen || clock.monotonicNow() < message.expiresAt) return 'waiting'
    }
    this.#remove(message)
    return 'dropped'
  }

  #planRound(): void {
    this.#nextRound ??= this.#options.clock.after(this.#pauseMs, () => {
      this.#nextRound = null
      this.#pauseMs = Math.min(2 * this.#pauseMs, MAX_PAUSE_MS)
      for (const message of this.#waiting) {
        message.isDue = true
        message.hadExtraAttempt = false
      }
      void this.#sendDue()
    })
  }
}

/**
 * Chooses a problem, and returns its oldest message that is due. First attempts come before retries, then urgent messages
 * before others. A node comes before the services that wait for it.
 */
function findNext(waiting: readonly Message[]): Message | undefined {
  const byProblem = Map.groupBy(waiting, ({ alert }) => alert.id)
  const sendable = new Set([...byProblem.values()].flatMap(listSendable))
  const due = waiting.filter(message => message.isDue && sendable.has(message))
  const untried = due.filter(({ attempts }) => attempts === 0)
  const candidates = untried.length > 0 ? untried : due
  const chosen = candidates.find(isUrgent) ?? candidates[0]
  if (chosen === undefined) return undefined
  const findOldestDue = (id: string | null): Message | undefined => due.find(({ alert }) => alert.id === id)
  return findOldestDue(chosen.causeId) ?? findOldestDue(chosen.alert.id)
}

/**
 * The messages of one problem keep their order, but an urgent one passes those that have failed. An outage that is over does
 * not pass an earlier one: the receiver is probably away, and gets both when it returns.
 */
const listSendable = (own: readonly Message[]): readonly (Message | undefined)[] => [
  own[0],
  own.find(isUrgent),
  own.slice(-1).find(isUrgent),
]

const isUrgent = ({ alert }: Message): boolean => alert.event !== 'end' && alert.severity === 'critical'
