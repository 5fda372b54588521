import { formatShellCommand } from '../basics/shell-command.ts'
import type { GivenOptions } from '../dashboard/options.ts'
import { withUi } from '../dashboard/state/change-state.ts'
import type { State } from '../dashboard/state/state.ts'
import type { Terminal } from '../text/theme/terminal.ts'
import type { Cast, CastEvent } from './cast/cast.ts'
import type { CastSpool } from './cast/cast-spool.ts'
import { FOOTER_ROWS, Footer } from './cast/footer.ts'
import { createFrameEncoder } from './cast/frame-encoder.ts'
import { createHeadlessScreen } from './cast/headless-screen.ts'
import { createMarkerTracker } from './cast-markers.ts'
import { drawTapeFrame } from './draw-frame.tsx'
import { isKeyStored } from './redact-prompt.ts'
import type { Tape } from './tape/tape.ts'
import { hasFooter } from './tape/tape-size.ts'
import type { VirtualTimeProgram } from './virtual-time-program.ts'

/** Records the dashboard while a tape runs on it. */
type CastBuilder = {
  /**
   * Adds the current frame to the cast, unless a `Hide` is active. Returns false, so that the program's time continues.
   */
  readonly captureFrame: () => Promise<false>
  /** Call it before the program receives the key. */
  readonly captureKey: (key: string) => Promise<void>
  /** Returns false if the text is too long, and was cut. */
  readonly setCaption: (text: string) => Promise<boolean>
  readonly hide: () => void
  readonly show: () => Promise<void>
  /** The text of the current screen, also while it is hidden. */
  readonly screenText: () => Promise<string>
  /** A cast that contains only the current frame. */
  readonly stillFrame: () => Promise<Cast>
  readonly finish: () => Promise<Cast>
}

/** The command that starts the dashboard, and the steps in which it is typed. */
export type TypedCommand = { readonly options: GivenOptions; readonly steps: readonly TypingStep[] }

/** `text`: the command line after this step. `ms`: the time until the next step. */
export type TypingStep = { readonly text: string; readonly ms: number }

/** Begins the cast with the typed command, if there is one. `spool` receives the events. */
export async function startCast(
  program: VirtualTimeProgram,
  tape: Tape,
  typedCommand: TypedCommand | null,
  spool: CastSpool,
): Promise<CastBuilder> {
  const { scenario, recording, startAt, playbackSpeed, showsKeys, theme } = tape.settings
  const { size } = program.state().ui
  const title = formatShellCommand(
    recording === null ? ['swarmtop', '--simulate', scenario] : ['swarmtop', 'replay', recording],
  )
  const footer = hasFooter(tape) ? new Footer({ size, showsKeys, output: event => spool.add(event) }) : null
  const rows = size.rows + (footer === null ? 0 : FOOTER_ROWS)
  const header = { columns: size.columns, rows, title, isLight: theme === 'light' }
  const castEncoder = createFrameEncoder(size)
  const screenEncoder = createFrameEncoder(size)
  const terminal = createHeadlessScreen(size.columns, size.rows)
  const takeNewMarkers = createMarkerTracker()
  const capabilities: Terminal = {
    depth: typedCommand?.options.hasColour === false ? 1 : 256,
    charset: typedCommand?.options.isAscii ? 'ascii' : 'unicode',
  }
  let typedMs = 0
  let hiddenMs = 0
  let hiddenSince: number | null = null
  let lastEventAt = 0
  let drawn: { readonly state: State; readonly frame: string } | null = null

  /** The current time in the cast, in milliseconds. It stands still during a `Hide`. */
  const castTime = () => Math.round((typedMs + (hiddenSince ?? program.now()) - startAt - hiddenMs) / playbackSpeed)

  async function drawCurrentFrame(): Promise<string> {
    const shell = program.drawShell()
    if (shell !== null) return shell
    const state = program.state()
    if (drawn?.state !== state)
      drawn = { state, frame: await drawTapeFrame(withUi(state, { terminal: capabilities }), program.hasRealData) }
    return drawn.frame
  }

  function addEvent(event: CastEvent): Promise<void> {
    lastEventAt = event.at
    return (footer ?? spool).add(event)
  }

  async function addFrame(frame: string): Promise<void> {
    const data = castEncoder.encode(frame)
    if (data !== '') await addEvent({ at: castTime(), kind: 'output', data })
  }

  async function captureFrame(): Promise<false> {
    const labels = takeNewMarkers(program.state())
    if (hiddenSince !== null) return false
    for (const label of labels) await addEvent({ at: castTime(), kind: 'marker', label })
    await addFrame(await drawCurrentFrame())
    return false
  }

  for (const { text, ms } of typedCommand?.steps ?? []) {
    await addFrame(`> ${text}`)
    typedMs += ms
  }

  return {
    captureFrame,
    captureKey: async key => {
      if (hiddenSince === null && isKeyStored(program.state(), key, program.drawShell() !== null))
        await addEvent({ at: castTime(), kind: 'key', key })
    },
    setCaption: async text => (await footer?.setCaption(castTime(), text)) ?? true,
    hide: () => {
      hiddenSince ??= program.now()
    },
    show: async () => {
      hiddenMs += hiddenSince === null ? 0 : program.now() - hiddenSince
      hiddenSince = null
      await captureFrame()
    },
    screenText: async () => {
      await terminal.write(screenEncoder.encode(await drawCurrentFrame()))
      return terminal.text()
    },
    stillFrame: async () => {
      const data = createFrameEncoder(size).encode(await drawCurrentFrame()) + (footer?.draw(castTime()) ?? '')
      return { ...header, events: [{ at: 0, kind: 'output', data }] }
    },
    finish: async () => {
      // Players stop at the last event. An empty one keeps the last screen visible for as long as the tape says.
      if (castTime() > lastEventAt) await addEvent({ at: castTime(), kind: 'output', data: '' })
      return { ...header, events: spool }
    },
  }
}
