import type { TestContext } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { printVerdict } from '../../../source/cli/run-status.ts'
import { waitForVerdict } from '../../../source/cli/wait-for-verdict.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { type Engines, openEngines } from '../../../source/dashboard/runtime/engines.ts'
import { createPerform } from '../../../source/dashboard/runtime/perform.ts'
import { type Program, startProgram } from '../../../source/dashboard/runtime/program.ts'
import { NO_TERMINAL } from '../../../source/dashboard/runtime/terminal-port.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import type { Endpoint } from '../../../source/engine/endpoint.ts'
import { NOW } from '../builders/api.ts'
import type { HeldClock } from '../held-clock.ts'
import { atEnd } from '../process/at-end.ts'
import { captureOutput } from '../process/capture-output.ts'

type ProgramOnEngines = { readonly program: Program; readonly engines: Engines }

/** Starts the program on real servers, with a clock that starts at `NOW` and that the test advances. */
export function startOnEngines(
  context: TestContext,
  endpoints: readonly Endpoint[],
  clock: HeldClock,
): ProgramOnEngines {
  const source = { kind: 'engine', name: 'm1', endpoints, close: async () => {} } as const
  const engines = openEngines(source, { clock })
  const settings = { ...engines.connectionSettings(), bindings: KEY_ACTIONS, intervalMs: 1000, isReadOnly: true }
  const program = startProgram({
    logic: DASHBOARD_LOGIC,
    state: createInitialState({ settings, now: NOW, columns: 80, rows: 24 }),
    clock,
    perform: createPerform(engines, { ...NO_TERMINAL, quit: () => {} }, { clock }),
  })
  atEnd(context, async () => {
    program.stop()
    await engines.close()
  })
  return { program, engines }
}

/** Advances the clock by one second and lets the servers answer. */
export async function advanceSecond(clock: HeldClock): Promise<void> {
  for (let part = 0; part < 4; part += 1) {
    clock.advance(250)
    for (let turn = 0; turn < 20; turn += 1) await setImmediate()
  }
}

/** Runs `status` on these engines. Returns its exit code, its output and the number of seconds it took. */
export async function statusOn(
  context: TestContext,
  endpoints: readonly Endpoint[],
  clock: HeldClock,
): Promise<{ readonly code: number | null; readonly seconds: number; readonly said: string }> {
  const asked = startOnEngines(context, endpoints, clock)
  const output = captureOutput(context)
  let code: number | null = null
  void waitForVerdict(asked, { clock }).then(state => {
    code = printVerdict(state, { kind: 'engine', name: 'm1' }, { asJson: false, isAscii: false })
  })
  let seconds = 0
  for (; code === null && seconds < 200; seconds += 1) await advanceSecond(clock)
  return { code, seconds, said: output.end() }
}
