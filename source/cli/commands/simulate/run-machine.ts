import { join, resolve } from 'node:path'
import { EXIT_FAILED, EXIT_INPUT, EXIT_OK } from '../../../basics/exit-codes.ts'
import { LIMITS } from '../../../basics/limits.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import { openControl } from '../../../engine/open-control.ts'
import type { ControlResult, SimulationControl } from '../../../engine/simulation-control.ts'
import { failCommand } from '../../../process/messages.ts'
import type { ApiMachine } from '../../../swarm/api/simulation.ts'
import { alignColumns } from '../../../text/tables.ts'
import type { ParsedCommand } from '../../parser/parsed-command.ts'

/**
 * Changes machines of a running simulation and prints their names, as the docker CLI does, or lists the machines.
 * Resolves with the exit code.
 */
export async function runMachine(command: ParsedCommand & { kind: 'machine' | 'machine-list' }): Promise<number> {
  const control = openControl(join(resolve(command.directory), 'control.sock'))
  const output = await sendCommand(control, command, AbortSignal.timeout(LIMITS.callsMs.simulationChange))
  if (output.ok) {
    process.stdout.write(output.value)
    return EXIT_OK
  }
  return failCommand(output.text, output.kind === 'absent' ? EXIT_INPUT : EXIT_FAILED)
}

async function sendCommand(
  control: SimulationControl,
  command: ParsedCommand & { kind: 'machine' | 'machine-list' },
  signal: AbortSignal,
): Promise<ControlResult<string>> {
  if (command.kind === 'machine') {
    const result = await control.changeMachine(command.name, command.action, signal)
    return result.ok ? { ok: true, value: result.value.map(name => `${visibleText(name)}\n`).join('') } : result
  }
  const state = await control.readState(signal)
  return state.ok ? { ok: true, value: formatMachines(state.value.machines) } : state
}

function formatMachines(machines: readonly ApiMachine[]): string {
  const rows = [['MACHINE', 'ADDRESS', 'POWER', 'NETWORK', 'SWARM', 'ROLE'], ...machines.map(formatCells)]
  return `${alignColumns(rows).join('\n')}\n`
}

function formatCells({ name, address, power, isCut, swarm, role }: ApiMachine): readonly string[] {
  return [name, address, power, isCut ? 'cut' : 'connected', swarm, role].map(word => visibleText(word))
}
