import { EXIT_INPUT, EXIT_USAGE } from '../basics/exit-codes.ts'
import { visibleText } from '../basics/visible-text.ts'
import type { findSource, Source } from '../dashboard/runtime/find-source.ts'
import type { SourceOptions } from '../dashboard/runtime/options.ts'
import { failCommand } from './exit-process.ts'

/**
 * Finds the source and prints its warning. Without a source it prints the reason, sets the exit code and returns null.
 */
export async function openSource(options: SourceOptions, find: typeof findSource): Promise<Source | null> {
  const found = await find(options)
  if (!found.ok) {
    failCommand(found.text, found.isUsage ? EXIT_USAGE : EXIT_INPUT)
    return null
  }
  if (found.source.warning) process.stderr.write(`swarmtop: ${visibleText(found.source.warning)}\n`)
  return found.source
}
