import assert from 'node:assert/strict'
import { loadScenario } from '../../source/dashboard/runtime/load-scenario.ts'
import type { Event, Observe } from '../../source/dashboard/runtime/program.ts'
import type { Preferences } from '../../source/dashboard/state/state.ts'
import { startProgramOnSimulator } from '../../source/demo/program-on-simulator.ts'
import { NOW } from './builders/api.ts'
import { atEnd, type TestScope } from './process/at-end.ts'
import { frameOf } from './rendering/frame.tsx'

type Options = {
  readonly columns?: number
  readonly rows?: number
  readonly preferences?: Partial<Preferences>
  readonly isReadOnly?: boolean
  readonly isRecorded?: boolean
  readonly observe?: Observe
  readonly afterStep?: () => Promise<unknown>
}

/** Runs the whole program on a built-in scenario or a file, with virtual time. Resolves after the first reading. */
export async function startSimulatedProgram(test: TestScope, name: string, options: Options = {}) {
  const loaded = await loadScenario(name)
  assert.ok(loaded.ok)
  const program = await startProgramOnSimulator({
    ...{ scenario: loaded.scenario, seed: 1, speed: 1, startAt: NOW, columns: 120, rows: 36, preferences: {} },
    ...options,
  })
  atEnd(test, program.close)
  const pass = (ms: number) =>
    program.advanceTo(program.now() + ms, async () => {
      await options.afterStep?.()
      return false
    })
  /** A question ignores keys that come right after it has appeared. */
  const send = async (events: readonly Event[]) => {
    for (const event of events) await program.dispatch(event)
    await pass(1000)
  }
  const toEvent = (key: string): Event => ({ kind: 'key-pressed', key: key === ' ' ? 'space' : key })
  await pass(1000)
  return {
    ...program,
    pass,
    /** Presses keys that are separated by spaces. */
    press: (keys: string) => send(keys.split(' ').map(toEvent)),
    /** Types a line, and presses Enter. */
    enter: (line: string) => send([...line, 'enter'].map(toEvent)),
    screen: () => program.drawShell() ?? frameOf(program.state()),
  }
}
