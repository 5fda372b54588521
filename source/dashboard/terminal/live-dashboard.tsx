import { type Instance, render, useApp } from 'ink'
import { useEffect, useState, useSyncExternalStore } from 'react'
import type { Program } from '../runtime/program.ts'
import type { State } from '../state/state.ts'
import type { DelayedResize } from './delay-resize.ts'
import type { ExternalPrograms } from './external-program.ts'
import { FrameView } from './frame-view.tsx'
import type { Frames } from './frames.ts'
import { useKeys } from './keyboard.ts'
import { syncMouseMode } from './mouse-mode.ts'

type Props = { readonly program: Program; readonly frames: Frames; readonly externalPrograms: ExternalPrograms }

/** Gives the terminal to Ink, which shows the frames and reads the keys until it is unmounted. */
export function renderLiveDashboard(props: Props, stdin: NodeJS.ReadStream, output: DelayedResize): Instance {
  const screen: Instance = render(<LiveDashboard {...props} onResized={() => output.emitResize(screen.clear)} />, {
    stdin,
    stdout: output.stream,
    alternateScreen: true,
    exitOnCtrlC: false,
    patchConsole: false,
    interactive: true,
    maxFps: 60,
  })
  return screen
}

/** `onResized`: called after the first frame for a new size of the terminal. */
function LiveDashboard({ program, frames, externalPrograms, onResized }: Props & { readonly onResized: () => void }) {
  const { frame, size } = useSyncExternalStore(frames.subscribe, frames.latest)
  const { suspendTerminal } = useApp()
  useEffect(() => {
    const mouse = syncMouseMode(program, sequence => process.stdout.write(sequence))
    externalPrograms.setSuspendTerminal(run => mouse.suspendDuring(() => suspendTerminal(run)))
    return mouse.stop
  }, [program, externalPrograms, suspendTerminal])
  useEffect(() => () => clearScreen(externalPrograms), [externalPrograms])
  const [firstSize] = useState(size)
  useEffect(() => {
    if (size !== firstSize) onResized()
  }, [size, firstSize, onResized])
  useKeys(
    (key, isBatched) => {
      if (key === SUSPEND_KEY && !isBound(program.state(), key)) void externalPrograms.suspendProcess()
      else program.dispatch({ kind: 'key-pressed', key, ...(isBatched && { isBatched }) })
    },
    text => program.dispatch({ kind: 'pasted', text }),
  )
  return <FrameView frame={frame} />
}

/** In raw mode, the terminal does not turn this key into SIGTSTP. */
const SUSPEND_KEY = 'ctrl+z'

const isBound = ({ settings }: State, key: string): boolean => settings.bindings.some(({ keys }) => keys.includes(key))

/**
 * In tmux, the last frame would appear among the lines of the shell if the window has grown meanwhile. While another
 * program uses the terminal, its output stays.
 */
function clearScreen(externalPrograms: ExternalPrograms): void {
  if (!externalPrograms.isOpen()) process.stdout.write('\u001b[H\u001b[2J')
}
