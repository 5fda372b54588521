import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import type { Frame } from '../draw-dashboard.ts'
import type { Program } from '../runtime/program.ts'
import type { State } from '../state/state.ts'
import { ENTER_ALTERNATE_SCREEN, LEAVE_ALTERNATE_SCREEN } from './diff-output.ts'

/**
 * Writes the first frame while Ink is not loaded yet, which takes as long as all other work of the start. The terminal
 * gets the modes that Ink would set, so that keys and pasted text wait for Ink.
 */
export function showFirstFrame(frame: Frame, input: NodeJS.ReadStream, output: NodeJS.WriteStream): Promise<unknown> {
  input.setRawMode(true)
  // The user may have typed ahead. Ink still receives these characters as keys.
  output.write(CLEAR_LINE)
  output.write(ENTER_ALTERNATE_SCREEN)
  output.write(HIDE_CURSOR + MARK_PASTE + BEGIN_UPDATE)
  output.write(frame.join('\n'))
  return new Promise(resolve => {
    output.write(END_UPDATE, resolve)
    setTimeout(resolve, MAX_WRITE_MS).unref()
  })
}

/** Restores the terminal if Ink, which does that otherwise, has not started. */
export const hideFirstFrame = (output: NodeJS.WriteStream): void => void output.write(RESTORE)

/** The rest of a frame that the terminal does not accept at once would wait until Ink is loaded. */
const MAX_WRITE_MS = 50

const CLEAR_LINE = '\r\u001b[K'
const HIDE_CURSOR = '\u001b[?25l'
const MARK_PASTE = '\u001b[?2004h'
/** The terminal shows the frame when it is complete. */
const BEGIN_UPDATE = '\u001b[?2026h'
const END_UPDATE = '\u001b[?2026l'
const RESTORE = `\u001b[?2004l${LEAVE_ALTERNATE_SCREEN}\u001b[?25h`

const MAX_FIRST_FRAME_DELAY_MS = 150

/**
 * Resolves when the first reading has arrived or failed, or after 150 ms. A near engine answers before that, and the
 * first frame shows data instead of "connecting".
 */
export function waitForFirstReading(
  program: Pick<Program, 'state' | 'subscribe'>,
  clock: Clock = SYSTEM_CLOCK,
): Promise<void> {
  return new Promise(resolve => {
    if (hasFirstResult(program.state())) return resolve()
    const timer = clock.after(MAX_FIRST_FRAME_DELAY_MS, done)
    const unsubscribe = program.subscribe(state => {
      if (hasFirstResult(state)) done()
    })
    function done() {
      timer.cancel()
      unsubscribe()
      resolve()
    }
  })
}

/** A failure counts only if no request to the next host is in flight. A simulation also reports its machines. */
function hasFirstResult({ past, swarm: { polling, reading, simulation } }: State): boolean {
  if (past !== null) return past.moment !== null
  if (reading !== null) return simulation?.isRequesting !== true
  return polling.link.kind !== 'connecting' && polling.inFlight === null
}
