import { beginReplay } from '../../../source/dashboard/features/history/seek.ts'
import { isRoutine } from '../../../source/dashboard/state/journal.ts'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import { liveStateOf } from '../../../source/dashboard/state/live-state.ts'
import type { PastMoment, PastOutline, SeekTarget } from '../../../source/dashboard/state/observations.ts'
import type { Settings } from '../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiReading } from '../builders/api.ts'
import { App } from './app.ts'

/**
 * A moment that can be replayed. Its events are the entries that its journal has in addition to the journal of the
 * previous moment.
 */
type RecordedMoment = { readonly moment: PastMoment; readonly isStep: boolean }

/**
 * The state loop of the program with a simple implementation of recorded moments. Each change is a moment, and requests
 * for a moment are answered from the list.
 */
export class AppWithMoments extends App {
  seen: RecordedMoment[] = []
  spells: PastOutline['periods'] = []
  clock: PastOutline['clock'] = []

  /** Advances the clock by one second and delivers the next reading. */
  override readNext(fields: Partial<ApiReading> = {}): this {
    this.pass(1000)
    return this.answerWith(fields)
  }

  answerWith(fields: Partial<ApiReading> = {}): this {
    this.answer(fields)
    return this.remember(apiReading(fields))
  }

  /** Adds the current state as a moment. `api`: the last reading. */
  remember(api: ApiReading | null = null): this {
    const state = liveStateOf(this.state)
    const { reading } = state.swarm
    const before = this.seen.at(-1)?.moment.reading ?? null
    const moment: PastMoment = {
      at: this.now,
      reading:
        api === null || reading === null
          ? before
          : {
              api,
              receivedAt: reading.receivedAt,
              roundTripMs: reading.roundTripMs,
              host: state.settings.hosts[reading.host] ?? '',
              pace: paceOf(state.swarm.simulation?.status ?? null),
            },
      link: state.swarm.polling.link,
      nodeReports: state.swarm.nodeReports,
      statusTimes: state.swarm.statusTimes,
      journal: state.swarm.journal,
      taskHistory: state.swarm.taskHistory,
      trends: state.swarm.trends,
      resources: Object.fromEntries(
        Object.entries(state.swarm.resources).flatMap(([key, { value, receivedAt }]) =>
          receivedAt === null ? [] : [[key, { value, receivedAt }]],
        ),
      ),
    }
    this.seen.push({ moment, isStep: api !== null || moment.link !== this.seen.at(-1)?.moment.link })
    return this
  }

  /** Answers the last request for a moment, if there is one. */
  settle(): this {
    const sought = this.effects.findLast(effect => effect.kind === 'seek')
    this.effects = this.effects.filter(({ kind }) => kind !== 'seek')
    if (sought?.kind !== 'seek') return this
    const found = find(this.seen, sought.target)
    if (found === null) {
      this.happen({ kind: 'moment-not-found', requestId: sought.requestId, text: 'Nothing further happened' })
      return this.settle()
    }
    return this.happen({ kind: 'moment-found', requestId: sought.requestId, moment: found, outline: this.outline() })
  }

  /** Returns a copy with the same state. */
  copy(): AppWithMoments {
    const { state, now, seen, spells, clock } = this
    return Object.assign(new AppWithMoments(), { state, now, seen: [...seen], spells, clock })
  }

  /** Presses keys and answers the requests of each key before the next one. */
  go(...keys: string[]): this {
    for (const key of keys) this.press(key).settle()
    return this
  }

  outline(): PastOutline {
    const moments = this.seen.map(({ moment }) => moment)
    return {
      from: moments[0]?.at ?? this.now,
      to: moments.at(-1)?.at ?? this.now,
      periods: this.spells,
      events: eventsOf(this.seen).map(({ at, entry }) => ({ at, weight: weightOf(describeEntry(entry).weight) })),
      clock: this.clock,
    }
  }
}

/** Replays the moments of `app` as a recording, in another program without engines. */
export function replayOf(app: AppWithMoments, settings: Partial<Settings> = {}): AppWithMoments {
  const replay = new AppWithMoments({ source: { kind: 'recording', name: 'night.jsonl' }, hosts: [], ...settings })
  replay.now = app.now + 3_600_000
  replay.state = beginReplay({ ...replay.state, now: replay.now })
  replay.seen = app.seen
  replay.spells = app.spells
  replay.clock = app.clock
  return replay.pass(0).settle()
}

const paceOf = (seen: { readonly isPaused: boolean; readonly speed: number } | null): number =>
  seen === null ? 1 : seen.isPaused ? 0 : seen.speed

const weightOf = (weight: 'good' | 'info' | 'warning' | 'danger') => (weight === 'good' ? 'info' : weight)

function eventsOf(seen: readonly RecordedMoment[]) {
  return seen.flatMap(({ moment }, index) => {
    const known = new Set(seen[index - 1]?.moment.journal ?? [])
    const come = moment.journal.filter(entry => !known.has(entry) && !isRoutine(entry))
    return come.map(entry => ({ at: moment.at, entry, moment }))
  })
}

function find(seen: readonly RecordedMoment[], target: SeekTarget): PastMoment | null {
  const moments = seen.map(({ moment }) => moment)
  switch (target.kind) {
    case 'first':
      return moments[0] ?? null
    case 'last':
      return moments.at(-1) ?? null
    case 'time':
      return moments.findLast(({ at }) => at <= target.at) ?? moments[0] ?? null
    case 'reading':
      return nextOf(
        seen.filter(({ isStep }) => isStep).map(({ moment }) => moment),
        target,
      )
    case 'event':
      return nextOf(
        eventsOf(seen).map(({ moment }) => moment),
        target,
      )
    case 'find':
      return nextOf(
        eventsOf(seen).flatMap(({ entry, moment }) =>
          describeEntry(entry).text.toLowerCase().includes(target.text.toLowerCase()) ? [moment] : [],
        ),
        target,
      )
  }
}

const nextOf = (
  moments: readonly PastMoment[],
  { from, direction }: { readonly from: number; readonly direction: 1 | -1 },
): PastMoment | null =>
  (direction === 1 ? moments.find(({ at }) => at > from) : moments.findLast(({ at }) => at < from)) ?? null
