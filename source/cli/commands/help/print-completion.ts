import { readFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { readStoredContexts } from '../../../engine/endpoints/docker-context.ts'
import { getDockerConfigDirectory } from '../../../engine/endpoints/find-endpoints.ts'
import type { CompletionShell } from '../../parser/commands.ts'

/** The build writes the scripts beside the program: build/output.ts. */
export async function printCompletion(shell: CompletionShell): Promise<void> {
  process.stdout.write(await readFile(new URL(`./completion/swarmtop.${shell}`, import.meta.url)))
}

/** Prints one name per line. */
export async function printContextNames(): Promise<void> {
  const stored = await readStoredContexts(getDockerConfigDirectory({ env: process.env, home: homedir() }))
  const names = stored.flatMap(({ name }) => (name !== null && ALLOWED_NAME.test(name) ? [name] : []))
  process.stdout.write([...new Set(['default', ...names])].map(name => `${name}\n`).join(''))
}

/**
 * Other names can only come from a damaged store. Source: docker/cli cli/context/store/store.go (restrictedNamePattern)
 */
const ALLOWED_NAME = /^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$/
