import { formatShellCommand } from '../basics/shell-command.ts'
import { RUNS_COMMAND } from './commands/follow-services.ts'
import type { OperationDefinition } from './definition.ts'

/**
 * Runs `docker stack deploy`. `options`: its options, with their values. `services`: the names of those in the plan.
 */
export type Deploy = {
  readonly kind: 'deploy'
  readonly stack: string
  readonly name: string
  readonly options: readonly string[]
  readonly services: readonly string[]
}

export const deploy: OperationDefinition<Deploy> = {
  ...RUNS_COMMAND,
  fields: { stack: 'stack', name: 'stack', options: 'arguments', services: 'services' },
  title: ({ name }) => `Deploy the stack ${name}?`,
  command: ({ options, stack }) => formatShellCommand(['docker', 'stack', 'deploy', ...options], [stack]),
}
