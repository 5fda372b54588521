import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { render } from 'ink-testing-library'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import type { Program } from '../../../source/dashboard/runtime/program.ts'
import { createExternalPrograms } from '../../../source/dashboard/terminal/external-program.ts'
import { drawOnChange } from '../../../source/dashboard/terminal/frames.ts'
import { LiveDashboard } from '../../../source/dashboard/terminal/live-dashboard.tsx'
import { createTerminalQuery } from '../../../source/dashboard/terminal/terminal-query.ts'
import { atEnd, type TestScope } from '../process/at-end.ts'
import { driveSwarm } from '../simulated-swarm.ts'
import type { RunningDashboard } from '../start-dashboard.ts'

export const ENTER = '\r'
export const ESC = '\u001b'

/** The terminal of ink-testing-library has 100 columns and no mouse. */
export const TEST_TERMINAL = { columns: 100, preferences: { hasMouse: false } }

/** Renders `<LiveDashboard>` for a dashboard that was started with `TEST_TERMINAL`. Keys go through Ink's `stdin`. */
export function renderLive(test: TestScope, simulated: RunningDashboard) {
  let keyHandled = Promise.withResolvers<void>()
  const program: Program = { ...simulated.loop, dispatch: event => keyHandled.resolve(simulated.dispatch(event)) }
  const frames = drawOnChange({
    program,
    clock: simulated.clock,
    output: { bytesWritten: 0, writableNeedDrain: false },
    limits: { minGapMs: 1000, bytesPerSecond: null },
    onDrawn: () => {},
  })
  // While another program has the terminal, the dashboard does not clear the real screen at its end.
  const externalPrograms = { ...createExternalPrograms(), isOpen: () => true }
  const { stdin, lastFrame, unmount } = render(
    <LiveDashboard
      {...{ program, frames, externalPrograms }}
      query={createTerminalQuery(SYSTEM_CLOCK, () => {})}
      onRedraw={() => {}}
      onResized={() => {}}
    />,
  )
  atEnd(test, () => {
    frames.stop()
    unmount()
  })
  const frame = () => lastFrame() ?? ''
  const pass = async (ms: number) => {
    await simulated.pass(ms)
    await setImmediate()
  }
  return {
    swarm: driveSwarm(simulated.simulator),
    frame,
    pass,
    /** Writes each character on its own. Then a second passes, because a new question ignores keys at first. */
    press: async (characters: string) => {
      for (const character of characters) {
        keyHandled = Promise.withResolvers()
        stdin.write(character)
        await keyHandled.promise
      }
      await pass(1000)
    },
    /** Lets simulated time pass until the frame matches. Fails after two minutes of it. */
    passUntil: async (pattern: RegExp) => {
      for (let seconds = 0; seconds < 120 && !pattern.test(frame()); seconds += 1) await pass(1000)
      assert.match(frame(), pattern)
    },
  }
}
