import { basename } from 'node:path'
import { SYSTEM_CLOCK } from '../../basics/clock.ts'
import { EXIT_INPUT, EXIT_USAGE } from '../../basics/exit-codes.ts'
import { visibleText } from '../../basics/visible-text.ts'
import type { Engines } from '../../connections/engines.ts'
import type { RecordingSource } from '../../connections/find-source.ts'
import { showFileProgress } from '../../process/file-progress.ts'
import { isHeapFull, maxHeapBytes, measureHeapUse } from '../../process/limit-memory.ts'
import { openSegments } from '../../recording/open-segments.ts'
import { loadReplay, type RequestedTime } from '../features/history/replay/load-replay.ts'
import type { Timeline } from '../features/history/replay/timeline.ts'
import { beginReplay, findStartTarget, findUnrecordedPeriod, showMoment } from '../features/history/seek.ts'
import { KEY_ACTIONS } from '../input/key-actions.ts'
import type { Options } from '../options.ts'
import { createPerform } from '../runtime/perform.ts'
import { type Connection, startProgram } from '../runtime/program.ts'
import type { TerminalPort } from '../runtime/terminal-port.ts'
import { firstView } from '../screens/registry.ts'
import { notify, withSwarm } from '../state/change-state.ts'
import { createInitialState } from '../state/initial-state.ts'
import type { ReplayStart, State } from '../state/state.ts'
import { DASHBOARD_LOGIC } from '../update.ts'

/** A recording that has been loaded. */
export type Replay = {
  readonly name: string
  readonly timeline: Timeline
  readonly start: ReplayStart
  /** One sentence for each missing part. */
  readonly notices: readonly string[]
  /** The notices that were already printed to standard error. */
  readonly printedNotices: ReadonlySet<string>
}

export type OpenedReplay =
  | { readonly ok: true; readonly replay: Replay }
  /** `text`: why the recording cannot be opened, in one sentence. */
  | { readonly ok: false; readonly text: string; readonly exitCode: number }

/** Loads the recording of `replay`, from the time of its `--from`. */
export function openRequestedReplay({ preferences }: Options, { file, from }: RecordingSource): Promise<OpenedReplay> {
  return openReplay(file, from === undefined ? null : { text: from, zone: preferences.timeZone })
}

/** Loads a recording and shows the progress on standard error. */
export async function openReplay(file: string, from: RequestedTime | null = null): Promise<OpenedReplay> {
  const progress = showFileProgress(file)
  const printedNotices = new Set<string>()
  await using segments = await openSegments(file)
  const options = {
    segments,
    memory: { maxBytes: maxHeapBytes(), measureUse: measureHeapUse, isAlmostFull: isHeapFull },
    onProgress: progress.show,
    onPart: (notice: string) => {
      progress.print(notice)
      printedNotices.add(notice)
    },
  }
  const loaded = await loadReplay(file, from, options)
  progress.end()
  if (!loaded.ok) return { ok: false, text: loaded.text, exitCode: loaded.isUsageError ? EXIT_USAGE : EXIT_INPUT }
  const { timeline, notices, start } = loaded
  return { ok: true, replay: { name: visibleText(basename(file)), timeline, start, notices, printedNotices } }
}

type Size = { readonly columns: number; readonly rows: number }

/** Starts the program for a recording. It does not connect to any engine. */
export function connectReplay(options: Options, replay: Replay, size: Size, terminal: TerminalPort): Connection {
  const { promise: whenQuit, resolve: quit } = Promise.withResolvers<void>()
  const program = startProgram({
    logic: DASHBOARD_LOGIC,
    state: notifyMissingParts(beginReplay(initialReplayState(options, replay, size), replay.start), replay.notices),
    clock: SYSTEM_CLOCK,
    perform: createPerform(NO_ENGINES, { ...terminal, quit }, { timeline: replay.timeline }),
  })
  const close = async () => {
    program.stop()
    terminal.close()
  }
  // The user looks at the whole recording, so nothing is dropped when memory is short.
  const doNothing = () => {}
  return {
    program,
    whenQuit,
    onFirstFrame: async () => {},
    onMemoryShort: doNothing,
    close,
  }
}

/**
 * The state at a moment of a recording. `reading` is `null` if the swarm did not answer then, as in a dashboard that starts
 * without an answer, or if nothing was recorded then.
 */
export function stateAtMoment(options: Options, replay: Replay, at: 'start' | 'end'): State {
  const { timeline, start } = replay
  const state = beginReplay(initialReplayState(options, replay, { columns: 80, rows: 24 }))
  const moment = timeline.seek(at === 'end' ? { kind: 'last' } : findStartTarget(start))
  if (typeof moment === 'string') return state
  if (findUnrecordedPeriod(timeline.outline(), moment.at) !== undefined) return { ...state, now: moment.at }
  const shown = showMoment(state, moment, moment.at)
  const isAnswered = moment.link.kind !== 'no-leader' && moment.link.kind !== 'failed'
  return isAnswered ? shown : withSwarm(shown, { reading: null })
}

function initialReplayState(options: Options, { name }: Replay, size: Size): State {
  const { intervalMs, isReadOnly, preferences, screen, bindings } = options
  const settings = {
    source: { kind: 'recording', name } as const,
    hosts: [],
    intervalMs,
    isReadOnly,
    bindings: bindings ?? KEY_ACTIONS,
  }
  return createInitialState({ settings, preferences, view: firstView(screen), now: SYSTEM_CLOCK.now(), ...size })
}

function notifyMissingParts(state: State, [first, ...others]: readonly string[]): State {
  if (first === undefined) return state
  const more = `${others.length} more ${others.length === 1 ? 'is' : 'are'} missing`
  return notify(state, 'warning', others.length === 0 ? first : `${first}; and ${more}`)
}

/** A recording has no engines, and its program never calls them. */
export const NO_ENGINES: Engines = {
  at: failWithoutEngine,
  endpointAt: failWithoutEngine,
  open: failWithoutEngine,
  onClose: () => {},
  openAgain: failWithoutEngine,
  dockerEnvironment: failWithoutEngine,
  connectionSettings: () => ({
    source: { kind: 'recording', name: '' },
    hosts: [],
    namedHostCount: 0,
    usableHosts: [],
    apiVersion: null,
    hostTimeouts: [],
    controlSockets: [],
  }),
  allowLogins: () => {},
  listTerminalLogins: () => [],
  findHosts: () => {},
  listContexts: async () => [],
  changeContext: async () => ({ ok: false, text: 'A recording has no contexts' }),
  close: async () => {},
}

function failWithoutEngine(): never {
  throw new Error('A recording has no engines')
}
