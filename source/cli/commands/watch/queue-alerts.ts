import type { Clock } from '../../../basics/clock.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import type { Alert } from './alert.ts'

/** The limit for new problems that are not critical. Each problem that has begun can add `worse` messages and an `end`. */
const MAX_WAITING = 100
const FIRST_PAUSE_MS = 2 * SECOND_MS
const MAX_PAUSE_MS = MINUTE_MS

type QueueOptions = {
  /** Resolves with null, or with the rest of a sentence about what went wrong. */
  readonly send: (alert: Alert) => Promise<string | null>
  /** How long a failed message is repeated, from its first attempt, unless its problem is still open. 0: not at all. */
  readonly retryMs: number
  readonly clock: Clock
  /** Not called for the failures of an overdue message, which can go on for days. */
  readonly onAttempt: (attempt: Attempt) => void
  /** Called for a begin that is not critical if the queue is full. */
  readonly onSkipped: (alert: Alert) => void
}

export type Attempt = {
  readonly alert: Alert
  /** Counts from 1. */
  readonly number: number
  /** The result of `send`. */
  readonly failure: string | null
  /** The state of the message after the attempt. */
  readonly outcome: 'sent' | 'waiting' | 'overdue' | 'dropped'
}

type Message = {
  alert: Alert
  /** The ID of the alert about the node that this problem waits for. */
  readonly causeId: string | null
  attempts: number
  /** The end of its time for retries; infinite before the first attempt. */
  expiresAt: number
  /** False from a failure until the next round of retries. */
  isDue: boolean
  /** Since the last round. A message gets only one, because its command may always hang. */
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
  /**
   * By the ID of their alerts: messages whose time for retries has ended while their problem is open. They are tried once a
   * minute, when no other message is due.
   */
  readonly #overdue = new Map<string, Message>()
  #sending: Message | null = null
  /** Problems whose begin found no room. */
  readonly #skipped = new Set<string>()
  #pauseMs = FIRST_PAUSE_MS
  #nextRound: ReturnType<Clock['after']> | null = null

  constructor(options: QueueOptions) {
    this.#options = options
  }

  get hasFailedMessage(): boolean {
    return this.#overdue.size > 0 || this.#waiting.some(({ attempts }) => attempts > 0)
  }

  /** Without retries, a problem that ends before its begin was sent is not sent at all. */
  add(alert: Alert, causeId: string | null): void {
    const { event, id } = alert
    const overdue = this.#overdue.get(id)
    this.#overdue.delete(id)
    // Lets the `worse` replace it, as it replaces any waiting message.
    if (overdue !== undefined && event === 'worse') this.#waiting = [...this.#waiting, overdue]
    const last = this.#waiting.findLast(message => message.alert.id === id)
    const isBeginWaiting = last?.alert.event === 'begin' && last !== this.#sending
    const wasSkipped = this.#skipped.delete(id)
    if (event === 'end' && wasSkipped) return
    if (event === 'end' && isBeginWaiting && this.#options.retryMs === 0) this.#remove(last)
    else if (event === 'begin' || wasSkipped) this.#begin(alert, causeId)
    else this.#append(alert, causeId)
  }

  #begin(alert: Alert, causeId: string | null): void {
    const hasRoom = this.#waiting.length - Number(this.#sending !== null) < MAX_WAITING
    if (hasRoom || alert.severity === 'critical') {
      this.#append({ ...alert, event: 'begin' }, causeId)
      return
    }
    this.#skipped.add(alert.id)
    if (alert.event === 'begin') this.#options.onSkipped(alert)
  }

  #append(alert: Alert, causeId: string | null): void {
    const message = {
      alert,
      causeId,
      attempts: 0,
      expiresAt: Number.POSITIVE_INFINITY,
      isDue: true,
      hadExtraAttempt: false,
    }
    this.#waiting = [...this.#waiting, message]
    this.#mergeWorse(alert.id)
    this.#retryCauseEarly(message)
    if (this.#sending === null) void this.#sendDue()
  }

  #remove(message: Message): void {
    this.#waiting = this.#waiting.filter(other => other !== message)
  }

  /** A `worse` replaces the waiting message before it, whose failure would hold it up. */
  #mergeWorse(id: string): void {
    const own = this.#waiting.filter(({ alert }) => alert.id === id)
    for (const [index, message] of own.entries()) {
      const before = own[index - 1]
      if (message.alert.event !== 'worse' || before === undefined || before === this.#sending) continue
      message.alert = { ...message.alert, event: before.alert.event }
      this.#remove(before)
    }
  }

  /** Repeats the failed message about a node before the next round, so that it arrives before those about its services. */
  #retryCauseEarly({ causeId }: Message): void {
    const cause = this.#waiting.find(({ alert }) => alert.id === causeId)
    if (cause === undefined || cause.isDue || cause.hadExtraAttempt) return
    cause.isDue = true
    cause.hadExtraAttempt = true
  }

  async #sendDue(): Promise<void> {
    const findDue = () => findNext(this.#waiting) ?? findNext([...this.#overdue.values()])
    for (let next = findDue(); next !== undefined; next = findDue()) await this.#send(next)
    if (this.#waiting.length > 0) this.#planRound()
    else {
      this.#nextRound?.cancel()
      this.#nextRound = null
      this.#pauseMs = FIRST_PAUSE_MS
    }
  }

  async #send(message: Message): Promise<void> {
    const { send, retryMs, clock, onAttempt } = this.#options
    const { alert } = message
    const wasOverdue = this.#overdue.has(alert.id)
    message.expiresAt = Math.min(message.expiresAt, clock.monotonicNow() + retryMs)
    this.#sending = message
    const failure = await send(alert)
    this.#sending = null
    message.attempts += 1
    message.isDue = false
    const outcome = failure === null ? this.#onSent(message) : this.#onFailed(message)
    if (failure === null || !wasOverdue) onAttempt({ alert, number: message.attempts, failure, outcome })
  }

  #onSent(message: Message): Attempt['outcome'] {
    this.#remove(message)
    this.#overdue.delete(message.alert.id)
    this.#retryCauseEarly(message)
    return 'sent'
  }

  #onFailed(message: Message): Attempt['outcome'] {
    const { retryMs, clock } = this.#options
    const { id, event } = message.alert
    if (retryMs > 0) this.#mergeWorse(id)
    if (clock.monotonicNow() < message.expiresAt) return 'waiting'
    this.#remove(message)
    const isOutdated = event === 'end' || this.#waiting.some(({ alert }) => alert.id === id)
    if (retryMs === 0 || isOutdated) return 'dropped'
    this.#repeatOverdue(message)
    return 'overdue'
  }

  #repeatOverdue(message: Message): void {
    this.#overdue.set(message.alert.id, message)
    this.#options.clock.after(MAX_PAUSE_MS, () => {
      message.isDue = true
      if (this.#sending === null) void this.#sendDue()
    })
  }

  /** The pause is shortened so that a message has its last attempt when its time ends. */
  #planRound(): void {
    const { clock } = this.#options
    const leftMs = Math.min(...this.#waiting.map(({ expiresAt }) => expiresAt)) - clock.monotonicNow()
    this.#nextRound ??= clock.after(Math.min(this.#pauseMs, Math.max(FIRST_PAUSE_MS, leftMs)), () => {
      this.#nextRound = null
      this.#pauseMs = Math.min(2 * this.#pauseMs, MAX_PAUSE_MS)
      for (const message of this.#waiting) {
        message.isDue = true
        message.hadExtraAttempt = false
      }
      if (this.#sending === null) void this.#sendDue()
    })
  }
}

/**
 * First attempts come before retries, then critical problems before others. The messages about one problem keep their
 * order, and a node comes before the services that wait for it.
 */
function findNext(waiting: readonly Message[]): Message | undefined {
  const byProblem = Map.groupBy(waiting, ({ alert }): string | null => alert.id)
  const findFirst = (id: string | null): Message | undefined => byProblem.get(id)?.[0]
  const due = waiting.filter(({ alert }) => findFirst(alert.id)?.isDue)
  const untried = due.filter(({ alert }) => findFirst(alert.id)?.attempts === 0)
  const candidates = untried.length > 0 ? untried : due
  const chosen = candidates.find(({ alert }) => alert.event !== 'end' && alert.severity === 'critical') ?? candidates[0]
  if (chosen === undefined) return undefined
  const cause = findFirst(chosen.causeId)
  return cause?.isDue ? cause : findFirst(chosen.alert.id)
}
