import { homedir } from 'node:os'

/** The message for a system without unix sockets and `sh`; null for the others. WSL reports `linux`. */
export const checkPlatform = (platform: NodeJS.Platform): string | null =>
  platform === 'win32' ? 'swarmtop: Windows itself is not supported, so run swarmtop in WSL (wsl --install)\n' : null

/**
 * The message for a Node that is too old to run swarmtop, with a command that runs it on a newer one; null for a
 * supported Node. `version`: as in `process.versions.node`. `command`: the program and its arguments, as in
 * `process.argv` after Node.
 */
export function checkNodeVersion(version: string, command: readonly string[]): string | null {
  if (Number.parseInt(version, 10) >= MIN_NODE) return null
  return `swarmtop: Node ${version} is too old, ${MIN_NODE} or later is needed. This command runs it with Node ${MIN_NODE}:
npx -p node@${MIN_NODE} node ${command.map(quote).join(' ')}\n`
}

const MIN_NODE = 26

/** `quoteForShell` uses functions that older Nodes lack. */
const quote = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`)

/** With `docker run --user 1000`, there can be neither `HOME` nor an account. `homedir()` throws then. */
export function hasHome(): boolean {
  try {
    return homedir() !== ''
  } catch {
    return false
  }
}
