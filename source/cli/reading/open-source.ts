import { EXIT_INPUT, EXIT_USAGE } from '../../basics/exit-codes.ts'
import { visibleText } from '../../basics/visible-text.ts'
import { findSource, type Source, type SourceOptions } from '../../connections/find-source.ts'
import {
  type HostLogin,
  hasLoginTerminal,
  isInForeground,
  logInOnTerminal,
  UNATTENDED_LOGINS,
} from '../../connections/log-in.ts'
import { type LoginOptions, SharedLogin } from '../../engine/shared-login.ts'
import { failCommand } from '../../process/exit-process.ts'

/** Like `resolveSource`. If the user can answer, it also makes the first ssh login, before any time limit begins. */
export async function openSource(
  options: SourceOptions,
  loginOptions: LoginOptions = UNATTENDED_LOGINS,
): Promise<Source | null> {
  const source = await resolveSource(options, findSource)
  if (source?.endpoints[0]?.kind !== 'ssh' || !hasLoginTerminal() || !isInForeground()) return source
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

/**
 * Finds the source and prints its warning. Without a source it prints the reason, sets the exit code and returns null.
 */
export async function resolveSource(options: SourceOptions, find: typeof findSource): Promise<Source | null> {
  const found = await find(options)
  if (!found.ok) {
    failCommand(found.text, found.isUsage ? EXIT_USAGE : EXIT_INPUT)
    return null
  }
  if (found.source.warning) process.stderr.write(`swarmtop: ${visibleText(found.source.warning)}\n`)
  return found.source
}
