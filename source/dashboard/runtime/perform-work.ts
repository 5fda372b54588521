import { assertNever } from '../../basics/assert-never.ts'
import type { Clock } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { shortenText } from '../../basics/text.ts'
import type { Machines } from '../../connections/machines.ts'
import type { CommandAttempt } from '../../operations/maintenance/node-work.ts'
import type { WorkEffect } from '../state/node-work.ts'
import type { Event } from './program.ts'

type Dispatch = (event: Event) => void

export async function performWork(
  effect: WorkEffect,
  machines: Machines,
  clock: Clock,
  dispatch: Dispatch,
): Promise<void> {
  const { requestId, target } = effect
  switch (effect.kind) {
    case 'read-machine':
      return dispatch({ kind: 'machine-read', requestId, nodeId: target.node.id, status: await machines.read(effect) })
    case 'run-on-machine':
      return runCommand(effect, machines, clock, dispatch)
    case 'unlock-machine':
      return dispatch({ kind: 'unlock-answered', requestId, error: await machines.unlock(effect) })
    default:
      return assertNever(effect)
  }
}

async function runCommand(
  effect: WorkEffect & { kind: 'run-on-machine' },
  machines: Machines,
  clock: Clock,
  dispatch: Dispatch,
): Promise<void> {
  let timer: ReturnType<Clock['after']> | null = null
  const report = (output: string, attempt: CommandAttempt | null): void => {
    timer?.cancel()
    timer = null
    dispatch({ kind: 'machine-output', requestId: effect.requestId, lines: splitOutput(output), attempt })
  }
  const { output, attempt } = await machines.run(effect, read => {
    timer ??= clock.after(OUTPUT_INTERVAL_MS, () => report(read(), null))
  })
  report(output, attempt)
}

const OUTPUT_INTERVAL_MS = 250

function splitOutput(output: string): readonly string[] {
  const { lines, lineLength } = LIMITS.nodeOutput
  const text = output.trimEnd()
  return (text === '' ? [] : text.split('\n')).slice(-lines).map(line => shortenText(keepLastPart(line), lineLength))
}

/** A progress display overwrites its line after a carriage return. dpkg also ends its lines with one. */
const keepLastPart = (line: string): string => line.split('\r').findLast(part => part.trim() !== '') ?? ''
