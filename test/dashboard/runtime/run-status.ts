import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { printVerdict } from '../../../source/cli/commands/status/run-status.ts'
import { waitForVerdict } from '../../../source/cli/reading/wait-for-verdict.ts'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import type { HeldClock } from '../../helpers/held-clock.ts'
import { captureOutput } from '../../helpers/process/capture-output.ts'
import { enginesAt, startDashboard } from '../../helpers/start-dashboard.ts'

/** Runs `status` on these engines. Returns its exit code, its output and the number of seconds it took. */
export async function statusOn(
  context: TestContext,
  endpoints: readonly Endpoint[],
  clock: HeldClock,
): Promise<{ readonly code: number | null; readonly seconds: number; readonly said: string }> {
  const { loop, engines, pass } = await startDashboard(
    context,
    { source: enginesAt(endpoints), clock },
    { isReadOnly: true },
  )
  assert.ok(engines)
  const output = captureOutput(context)
  let code: number | null = null
  void waitForVerdict({ program: loop, engines }, { clock }).then(state => {
    code = printVerdict(state, { kind: 'engine', name: 'm1' }, { asJson: false, isAscii: false })
  })
  let seconds = 0
  for (; code === null && seconds < 200; seconds += 1) await pass(1000)
  return { code, seconds, said: output.end() }
}
