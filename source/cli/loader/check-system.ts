import { homedir } from 'node:os'

/** The message for a system without unix sockets and `sh`; null for the others. WSL reports `linux`. */
export const checkPlatform = (platform: NodeJS.Platform): string | null =>
  platform === 'win32' ? 'swarmtop: Windows itself is not supported, so run swarmtop in WSL (wsl --install)\n' : null

/**
 * The message for a Node that is too old to run swarmtop, with a command that runs it on Node 24; null for a newer
 * Node. `version`: as in `process.versions.node`. `command`: the program and its arguments, as in `process.argv` after
 * Node.
 */
export function checkNodeVersion(version: string, command: readonly string[]): string | null {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  const needed = major <= 20 ? MIN_NODE : MIN_NODE_22
  const isOld = major < needed.major || (major === needed.major && minor < needed.minor)
  if (!isOld) return null
  return `swarmtop: Node ${version} is too old, ${needed.major}.${needed.minor} or later is needed. This command runs it with Node 24:
npx -p node@24 node ${command.map(quote).join(' ')}\n`
}

/** Debian 13 has this version. */
const MIN_NODE = { major: 20, minor: 19 }
/** Node 20.19 is younger than Node 21 and 22.2, which lack `process.getBuiltinModule`. */
const MIN_NODE_22 = { major: 22, minor: 3 }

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
