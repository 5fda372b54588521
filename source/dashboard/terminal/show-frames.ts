import { SYSTEM_CLOCK } from '../../basics/clock.ts'
import type { TerminalLooks } from '../drawing/theme.ts'
import { targetAt } from '../mouse-target.ts'
import type { FrameLimits } from '../runtime/options.ts'
import type { Program } from '../runtime/program.ts'
import type { State } from '../state/state.ts'
import { delayResize } from './delay-resize.ts'
import { diffOutput } from './diff-output.ts'
import type { ExternalPrograms } from './external-program.ts'
import { hideFirstFrame, showFirstFrame } from './first-frame.ts'
import { drawOnChange } from './frames.ts'
import { filterMouseInput, type MouseAction } from './mouse-parser.ts'

type ShowOptions = {
  readonly program: Program
  readonly looks: TerminalLooks
  readonly limits: FrameLimits
  readonly externalPrograms: ExternalPrograms
  readonly onDrawn: (state: State) => void
  /** Called when Ink has the terminal. */
  readonly onStarted: () => Promise<void>
  readonly whenEnded: Promise<void>
}

/** Shows the frames of the program until it ends. Settles when the terminal is restored, also after an error. */
export async function showFrames(options: ShowOptions): Promise<void> {
  const { program, looks, limits, externalPrograms, onDrawn, onStarted, whenEnded } = options
  const output = delayResize(diffOutput(process.stdout), externalPrograms.isOpen)
  const input = filterMouseInput(process.stdin, action => dispatchMouseAction(program, looks, action))
  const frames = drawOnChange({ program, looks, clock: SYSTEM_CLOCK, limits, output: process.stdout, onDrawn })
  await showFirstFrame(frames.latest().frame, process.stdin, output.stream)
  const screen = await import('./live-dashboard.tsx')
    .then(({ renderLiveDashboard }) => renderLiveDashboard({ program, frames, externalPrograms }, input, output))
    .catch((error: unknown) => {
      frames.stop()
      hideFirstFrame(output.stream)
      throw error
    })
  void whenEnded.then(() => screen.unmount())
  await Promise.all([screen.waitUntilExit().finally(frames.stop), onStarted()])
}

function dispatchMouseAction(program: Program, looks: TerminalLooks, { column, row, ...action }: MouseAction): void {
  const target = targetAt(program.state(), looks, column, row)
  if (action.kind === 'click') program.dispatch({ kind: 'clicked', target, button: action.button })
  else program.dispatch({ kind: 'wheeled', target, steps: action.steps })
}
