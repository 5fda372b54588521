import { formatShellCommand } from '../basics/shell-command.ts'
import { RUNS_COMMAND } from './commands/follow-services.ts'
import type { OperationDefinition } from './definition.ts'

/**
 * Runs a docker command of the user. `name`: the program with its subcommand. The arguments can contain secrets,
 * so the operation does not have them. `services`: the names of those in the plan.
 */
export type RunCommand = { readonly kind: 'run-command'; readonly name: string; readonly services: readonly string[] }

export const runCommand: OperationDefinition<RunCommand> = {
  ...RUNS_COMMAND,
  fields: { name: 'program', services: 'services' },
  format: ({ name }) => name,
  title: () => 'Run this command?',
  command: ({ name }) => formatShellCommand([...name.split(' '), { maskedAfter: '' }]),
}
