import { type Instance, type RenderOptions, render, useApp } from 'ink'
import { Component, type ReactNode, useEffect, useState, useSyncExternalStore } from 'react'
import { SYSTEM_CLOCK } from '../../basics/clock.ts'
import { Dashboard } from '../app.tsx'
import { targetAt } from '../frame/mouse-target.ts'
import type { FrameLimits } from '../options.ts'
import type { Program } from '../runtime/program.ts'
import { type ClickableRows, ClickableRowsContext } from '../screens/panels/use-list.ts'
import type { State } from '../state/state.ts'
import { findShownTheme } from '../state/typesetting.ts'
import { delayResize } from './delay-resize.ts'
import { diffOutput } from './diff-output.ts'
import type { ExternalPrograms } from './external-program.ts'
import { filterInput, type MouseAction } from './filter-input.ts'
import { drawOnChange, type Frames } from './frames.ts'
import { useKeys } from './keyboard.ts'
import { syncMouseMode } from './mouse-mode.ts'
import { invalidateOnNewContent, isRedrawKey } from './redraw.ts'
import { createTerminalQuery, type QueryTopics, type TerminalQuery } from './terminal-query.ts'

type ShowOptions = {
  readonly program: Program
  readonly limits: FrameLimits
  readonly queryTopics: QueryTopics
  readonly externalPrograms: ExternalPrograms
  readonly onDrawn: (state: State) => void
  /** Called after the first frame. */
  readonly onStarted: () => Promise<void>
  readonly whenEnded: Promise<void>
}

/** Gives the terminal to Ink until the program ends. Settles when the terminal is restored, also after an error. */
export async function showDashboard(options: ShowOptions): Promise<void> {
  const { program, limits, queryTopics, externalPrograms, onDrawn, onStarted, whenEnded } = options
  const frames = drawOnChange({ program, clock: SYSTEM_CLOCK, limits, output: process.stdout, onDrawn })
  const isPainted = () => findShownTheme(frames.latest().state) === 'painted'
  const diffed = diffOutput(process.stdout, { onFrame: frames.onShown, isPainted })
  invalidateOnNewContent(frames, diffed.invalidate)
  const output = delayResize(diffed.stream, externalPrograms.isOpen)
  // Ink enables raw mode only after its first frame. Until then, the terminal would echo keys.
  process.stdin.setRawMode(true)
  const query = createTerminalQuery(SYSTEM_CLOCK, program.dispatch)
  query.send(queryTopics, sequence => process.stdout.write(sequence))
  process.stdout.write(CLEAR_LINE)
  const { promise: whenFailed, reject: onError } = Promise.withResolvers<never>()
  const onResized = () => output.emitResize(screen.clear)
  const clickableRows: ClickableRows = new Map()
  const dashboard = (
    <ExitOnError onError={onError}>
      <ClickableRowsContext value={clickableRows}>
        <LiveDashboard {...{ program, frames, externalPrograms, query, onResized }} onRedraw={diffed.redraw} />
      </ClickableRowsContext>
    </ExitOnError>
  )
  const onMouse = (action: MouseAction) => dispatchMouseAction(program, clickableRows, action)
  const stdin = filterInput(process.stdin, SYSTEM_CLOCK, onMouse, query.intercept)
  const screen: Instance = restoreOnError(() => render(dashboard, { ...INK_OPTIONS, stdin, stdout: output.stream }))
  const whenStarted = screen.waitUntilRenderFlush().then(onStarted)
  try {
    await Promise.race([whenEnded, whenFailed, whenStarted.then(screen.waitUntilExit)])
  } finally {
    frames.stop()
    await query.finishBefore(async () => {
      restoreOnError(screen.unmount)
      await screen.waitUntilExit()
    })
  }
  await whenStarted
}

const INK_OPTIONS: RenderOptions = {
  alternateScreen: true,
  exitOnCtrlC: false,
  patchConsole: false,
  interactive: true,
  // Ink's output for screen readers has neither columns nor a fixed height.
  isScreenReaderEnabled: false,
  maxFps: 60,
}

/** Ink paints a last frame before it restores the terminal. If painting fails, it leaves the terminal as it is. */
function restoreOnError<T>(paint: () => T): T {
  try {
    return paint()
  } catch (error) {
    process.stdout.write(RESTORE_TERMINAL)
    throw error
  }
}

/** Turns off the marks around pasted text, leaves the alternate screen, and shows the cursor. */
const RESTORE_TERMINAL = '\u001b[?2004l\u001b[?1049l\u001b[?25h'
/** Erases the text of the query, and the echo of keys that were typed before the start. */
const CLEAR_LINE = '\r\u001b[K'

function dispatchMouseAction(program: Program, rows: ClickableRows, { column, row, ...action }: MouseAction): void {
  const target = targetAt(program.state(), rows, column, row)
  if (action.kind === 'click') program.dispatch({ kind: 'clicked', target, button: action.button })
  else program.dispatch({ kind: 'wheeled', target, steps: action.steps })
}

type BoundaryProps = { readonly onError: (error: Error) => void; readonly children: ReactNode }

/** Ink would show the error with lines of the bundle's source, on a screen that is closed at once. */
export class ExitOnError extends Component<BoundaryProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false }

  static getDerivedStateFromError = () => ({ hasFailed: true })

  override componentDidCatch(error: Error): void {
    this.props.onError(error)
  }

  override render(): ReactNode {
    return this.state.hasFailed ? null : this.props.children
  }
}

type LiveProps = Pick<ShowOptions, 'program' | 'externalPrograms'> & {
  readonly frames: Frames
  readonly query: TerminalQuery
  /** Called after the first frame for a new size of the terminal. */
  readonly onResized: () => void
  /** Called for a key that draws the whole screen again. */
  readonly onRedraw: () => void
}

/** Renders the frames of the program, and sends it the keys. */
export function LiveDashboard({ program, frames, externalPrograms, query, onResized, onRedraw }: LiveProps): ReactNode {
  const { state } = useSyncExternalStore(frames.subscribe, frames.latest)
  const { size } = state.ui
  const { suspendTerminal } = useApp()
  useEffect(() => {
    const mouse = syncMouseMode(program, sequence => process.stdout.write(sequence))
    externalPrograms.setSuspendTerminal(run =>
      mouse.suspendDuring(() => query.finishBefore(() => suspendTerminal(run))),
    )
    return mouse.stop
  }, [program, externalPrograms, query, suspendTerminal])
  useEffect(() => () => clearScreen(externalPrograms), [externalPrograms])
  const [firstSize] = useState(size)
  useEffect(() => {
    if (size !== firstSize) onResized()
  }, [size, firstSize, onResized])
  useKeys(
    (key, isBatched) => {
      if (isRedrawKey(program.state(), key)) onRedraw()
      if (key === SUSPEND_KEY && !isBound(program.state(), key)) void externalPrograms.suspendProcess()
      else program.dispatch({ kind: 'key-pressed', key, ...(isBatched && { isBatched }) })
    },
    text => program.dispatch({ kind: 'pasted', text }),
  )
  return <Dashboard state={state} />
}

/** In raw mode, the terminal does not turn this key into SIGTSTP. */
const SUSPEND_KEY = 'ctrl+z'

const isBound = ({ settings }: State, key: string): boolean => settings.bindings.some(({ keys }) => keys.includes(key))

/**
 * Erases the last frame, which tmux would show among the lines of the shell if the window has grown. Does nothing while
 * another program uses the terminal.
 */
function clearScreen(externalPrograms: ExternalPrograms): void {
  if (!externalPrograms.isOpen()) process.stdout.write('\u001b[H\u001b[2J')
}
