import { COMMAND_NAMES } from '../cli/parser/commands.ts'
import { FLAGS, type FlagCommand } from '../cli/parser/flags.ts'
import { findGiven, parseFlags, UsageError } from '../cli/parser/parse-flags.ts'

/**
 * Puts `--simulate` before the arguments of `npm start`, unless they name a source or need none. `DOCKER_HOST` and the
 * current context don't count: the first start must show the simulator on every machine.
 */
export function addDefaultSimulation(arguments_: readonly string[]): readonly string[] {
  const end = arguments_.indexOf('--')
  return lacksSource(end < 0 ? arguments_ : arguments_.slice(0, end)) ? ['--simulate', ...arguments_] : arguments_
}

function lacksSource(arguments_: readonly string[]): boolean {
  try {
    const { flags, input, lackingValue } = parseFlags(arguments_)
    if (findGiven(flags, ['host', 'context', 'simulate']) !== undefined || lackingValue.includes('host')) return false
    const [word, file] = input
    const command: FlagCommand = COMMAND_NAMES.find(name => name === word) ?? 'dashboard'
    return FLAGS.simulate.commands.some(name => name === command) && !(command === 'export' && file !== undefined)
  } catch (error) {
    // The program reports the error.
    if (error instanceof UsageError) return false
    throw error
  }
}
