import { EXIT_INPUT, EXIT_USAGE } from '../../basics/exit-codes.ts'
import { type FoundSource, findSource, type Source, type SourceOptions } from '../../connections/find-source.ts'
import {
  type HostLogin,
  hasLoginTerminal,
  isInForeground,
  logInOnTerminal,
  UNATTENDED_LOGINS,
} from '../../connections/log-in.ts'
import type { Options } from '../../dashboard/options.ts'
import { type LoginOptions, SharedLogin } from '../../engine/ssh/shared-login.ts'
import { failCommand, printMessage } from '../../process/messages.ts'

/** The start of a command that reads a swarm. */
export type SourceContext = {
  readonly options: Options
  readonly source: Source
  /** Call this before work that a signal has to undo, after adding handlers for that. */
  readonly removeSignalHandlers: () => void
}

/**
 * Finds the source, or prints the reason and resolves with the exit code. If the user can answer, it also makes the first
 * ssh login, before any time limit begins.
 */
export async function openSource(
  options: SourceOptions,
  loginOptions: LoginOptions = UNATTENDED_LOGINS,
): Promise<Source | number> {
  const source = reportSource(await findSource(options))
  if (typeof source === 'number') return source
  if (source.endpoints[0]?.kind !== 'ssh' || !hasLoginTerminal() || !isInForeground()) return source
  const hosts: HostLogin[] = []
  for (const endpoint of source.endpoints) {
    if (endpoint.kind !== 'ssh') break
    hosts.push({ endpoint, login: new SharedLogin({ ...loginOptions, hasTerminal: true }) })
  }
  await logInOnTerminal(hosts)
  const logins = hosts.map(({ login }) => login)
  const close = (): Promise<void> => {
    for (const login of logins) login.close()
    return source.close()
  }
  return { ...source, logins, close }
}

/** Prints the warning of a source and returns the source. Without one, it prints the reason and returns the exit code. */
export function reportSource(found: FoundSource): Source | number {
  if (!found.ok) return failCommand(found.text.split('\n'), found.isUsage ? EXIT_USAGE : EXIT_INPUT)
  if (found.source.warning) printMessage(found.source.warning)
  return found.source
}
