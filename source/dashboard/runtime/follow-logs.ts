import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import QuickLRU from 'quick-lru'
import type { Clock } from '../../basics/clock.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { visibleText } from '../../basics/visible-text.ts'
import type { Engine, LogStart } from '../../engine/engine.ts'
import { createFile } from '../../files/write-file.ts'
import type { LogSource } from '../../swarm/api/references.ts'
import type { LogLine, LogOrigin } from '../../swarm/logs/line.ts'
import { LogDeduplicator, LogMerger } from '../../swarm/logs/merge-lines.ts'
import type { Effect } from '../state/effect.ts'
import { type FollowedLogStream, logOriginKey } from '../state/log.ts'
import type { Event } from './program.ts'

type Follow = Effect & { readonly kind: 'follow-logs' }
type Dispatch = (event: Event) => void

/** Follows one log at a time. */
export type LogFollower = {
  readonly follow: (engine: Engine, effect: Follow, dispatch: Dispatch) => void
  readonly unfollow: () => void
}

/** Lines that arrive within this time are dispatched together, because each event can cause a frame. */
const DISPATCH_EVERY_MS = 50
const FIRST_RETRY_MS = 1000
const MAX_RETRY_MS = 10_000
const MAX_ORIGINS = 2000

/** Merges several streams by time, without duplicate lines. Broken streams are opened again. */
export function createLogFollower(clock: Clock): LogFollower {
  let current: LogSubscription | null = null
  return {
    follow: (engine, effect, dispatch) => {
      if (current?.requestId !== effect.requestId) {
        current?.stop()
        current = new LogSubscription(effect, clock, dispatch)
      }
      current.update(engine, effect)
    },
    unfollow: () => {
      current?.stop()
      current = null
    },
  }
}

type OpenStream = {
  status: FollowedLogStream
  abort: AbortController
  readonly deduplicator: LogDeduplicator
  failures: number
  retry: { readonly cancel: () => void } | null
}

class LogSubscription {
  readonly requestId: number
  readonly #start: LogStart
  readonly #clock: Clock
  readonly #dispatch: Dispatch
  readonly #streams = new Map<string, OpenStream>()
  /** Of the sources that are not followed at present. They may return. */
  readonly #idleDeduplicators = new QuickLRU<string, LogDeduplicator>({ maxSize: MAX_IDLE_SOURCES })
  readonly #merger = new LogMerger()
  readonly #origins = new QuickLRU<string, true>({ maxSize: MAX_ORIGINS })
  #engine: Engine | null = null
  #timer: { readonly cancel: () => void } | null = null
  #lastDispatchAt = Number.NEGATIVE_INFINITY

  constructor({ requestId, since, tail }: Follow, clock: Clock, dispatch: Dispatch) {
    this.requestId = requestId
    this.#start = { since, tail }
    this.#clock = clock
    this.#dispatch = dispatch
  }

  /** Opens missing streams and closes those that are not in `sources`. */
  update(engine: Engine, { sources, reopensEnded }: Follow): void {
    const isNewEngine = this.#engine !== null && this.#engine !== engine
    this.#engine = engine
    const wanted = new Map(sources.map(source => [keyOf(source), source]))
    for (const [key, stream] of this.#streams) {
      const hasEnded = stream.status.state === 'ended' || stream.status.state === 'broken'
      if (!wanted.has(key)) {
        this.#close(stream)
        this.#streams.delete(key)
        this.#idleDeduplicators.set(key, stream.deduplicator)
      } else if (isNewEngine || (reopensEnded && hasEnded)) {
        this.#close(stream)
        this.#open(key, stream.status.source)
      }
    }
    for (const [key, source] of wanted) if (!this.#streams.has(key)) this.#open(key, source)
    this.#dispatchStreams()
  }

  stop(): void {
    this.#timer?.cancel()
    for (const stream of this.#streams.values()) this.#close(stream)
    this.#streams.clear()
  }

  #open(key: string, source: LogSource, failures = 0): void {
    const engine = this.#engine
    if (engine === null) return
    const abort = new AbortController()
    const status: FollowedLogStream = { source, state: 'opening', problem: null, missingLogs: '' }
    const deduplicator =
      this.#streams.get(key)?.deduplicator ?? this.#idleDeduplicators.get(key) ?? new LogDeduplicator()
    const stream: OpenStream = { status, abort, deduplicator, failures, retry: null }
    this.#streams.set(key, stream)
    deduplicator.expectRepeats()
    engine.followLogs(source, this.#startAfter(deduplicator), abort.signal, {
      onOpen: () => this.#change(stream, { state: 'open', problem: null }),
      onLines: lines => {
        stream.failures = 0
        this.#addLines(lines.filter(line => !deduplicator.isRepeat(line)))
      },
      onEngineError: missingLogs => this.#change(stream, { missingLogs }),
      onEnd: problem => {
        this.#change(stream, { state: problem === null ? 'ended' : 'broken', problem })
        if (problem !== null || source.kind === 'service') this.#scheduleRetry(key, stream)
      },
    })
  }

  /** Continues after the last line that was received. */
  #startAfter(deduplicator: LogDeduplicator): LogStart {
    const resumeTime = deduplicator.resumeTime()
    return resumeTime === null ? this.#start : { since: toUnixSeconds(resumeTime), tail: 'all' }
  }

  #scheduleRetry(key: string, stream: OpenStream): void {
    const delayMs = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** stream.failures)
    stream.retry = this.#clock.after(delayMs, () => {
      const { problem, source, state } = stream.status
      this.#open(key, source, stream.failures + 1)
      // Shows the stream as broken, with the reason, until it is open again.
      const reopened = this.#streams.get(key)
      if (reopened !== undefined && reopened.status.state === 'opening')
        reopened.status = { ...reopened.status, state, problem }
    })
  }

  #close(stream: OpenStream): void {
    stream.abort.abort()
    stream.retry?.cancel()
  }

  #change(stream: OpenStream, change: Partial<FollowedLogStream>): void {
    stream.status = { ...stream.status, ...change }
    this.#dispatchStreams()
  }

  #dispatchStreams(): void {
    const streams = [...this.#streams.values()].map(({ status }) => status)
    this.#dispatch({ kind: 'log-streams-changed', requestId: this.requestId, streams })
  }

  #addLines(lines: readonly LogLine[]): void {
    this.#merger.add(lines, this.#clock.now())
    this.#scheduleDispatch()
  }

  #scheduleDispatch(): void {
    const dueAt = this.#merger.dueAt()
    if (dueAt === null || this.#timer !== null) return
    const now = this.#clock.now()
    const at = Math.max(dueAt, this.#lastDispatchAt + DISPATCH_EVERY_MS)
    this.#timer = this.#clock.after(Math.max(0, at - now), () => {
      this.#timer = null
      this.#dispatchLines()
      this.#scheduleDispatch()
    })
  }

  #dispatchLines(): void {
    const now = this.#clock.now()
    const lines = this.#merger.take(now)
    const skipped = this.#merger.takeSkippedCount()
    if (lines.length === 0 && skipped === 0) return
    this.#lastDispatchAt = now
    const origins = this.#takeNewOrigins(lines)
    const size = lines.reduce((sum, { text }) => sum + text.length, 0)
    this.#dispatch({ kind: 'log-received', requestId: this.requestId, lines, size, origins, skipped })
  }

  #takeNewOrigins(lines: readonly LogLine[]): readonly LogOrigin[] {
    const newOrigins: LogOrigin[] = []
    for (const { origin } of lines) {
      const key = logOriginKey(origin)
      if (this.#origins.has(key)) continue
      this.#origins.set(key, true)
      newOrigins.push(origin)
    }
    return newOrigins
  }
}

const MAX_IDLE_SOURCES = 50

const keyOf = (source: LogSource): string => `${source.kind} ${source.id}`

/** `1795225360.578043887` for `2026-11-21T01:42:40.578043887Z`. A number would lose the last digits. */
export function toUnixSeconds(time: string): string {
  const decimals = /\.(\d+)Z$/.exec(time)?.[1] ?? '0'
  return `${Math.floor(Date.parse(time) / SECOND_MS)}.${decimals}`
}

/**
 * Saves the lines of a log in a new file. Compressed if the name ends in `.gz`. Control characters are made visible,
 * because the file can be shown on a terminal. Resolves with null, or with a clause that says why the file can't be
 * written.
 */
export function writeLogFile(name: string, lines: readonly string[]): Promise<string | null> {
  const file = name.startsWith('~/') ? join(homedir(), name.slice(2)) : resolve(name)
  return createFile(file, async add => {
    await add(lines.map(line => `${visibleText(line.replaceAll('\t', '    '))}\n`).join(''))
    return true
  })
}
