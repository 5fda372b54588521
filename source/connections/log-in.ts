import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { isatty } from 'node:tty'
import { textWidth } from '../basics/cells.ts'
import { EXIT_SIGINT } from '../basics/exit-codes.ts'
import { MINUTE_MS, SECOND_MS } from '../basics/time-units.ts'
import { visibleText } from '../basics/visible-text.ts'
import { formatEndpointAddress, type SshEndpoint } from '../engine/endpoints/endpoint.ts'
import type { LoginOptions, SharedLogin } from '../engine/ssh/shared-login.ts'
import { TOOL_OPTIONS } from '../engine/stop-process.ts'

export const hasLoginTerminal = (): boolean => isatty(0) && isatty(2)

/** In the background, the kernel would stop this process together with the ssh that asks. */
export function isInForeground(): boolean {
  const [own, foreground] = readProcessGroups()
  return foreground !== undefined && own === foreground
}

/** This process's group and the terminal's. macOS has no `/proc`, and containers often have no `ps`. */
function readProcessGroups(): readonly (string | undefined)[] {
  try {
    const [, , own, , , foreground] = readFileSync('/proc/self/stat', 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ')
    return [own, foreground]
  } catch {
    const words = ['-o', 'pgid=', '-o', 'tpgid=', '-p', String(process.pid)]
    return spawnSync('ps', words, { ...TOOL_OPTIONS, encoding: 'utf8' }).stdout?.match(/\S+/g) ?? []
  }
}

/**
 * Lets ssh ask on this terminal, for one host after another until a login works or the user presses Ctrl+C. Resolves
 * with whether a login has worked.
 */
export async function logInOnTerminal(hosts: readonly HostLogin[]): Promise<boolean> {
  for (const { endpoint, login } of hosts) {
    const notice = setTimeout(showLine, SECOND_MS, `Connecting to ${formatEndpointAddress(endpoint)}`)
    const failure = await login.logInOnTerminal(endpoint, { showLine, onConnected: () => clearTimeout(notice) })
    clearTimeout(notice)
    if (failure === null || failure.exitCode === EXIT_SIGINT) return failure === null
  }
  return false
}

/** Inserts a line above the cursor's line, because ssh may have written its next prompt already. */
function showLine(line: string): void {
  const text = visibleText(line.replaceAll('\t', ' '))
  const rows = Math.max(1, Math.ceil(textWidth(text) / (process.stderr.columns || 80)))
  const makeRoom = `${INDEX.repeat(rows)}${SAVE_CURSOR}\u001b[${rows}A\u001b[${rows}L\r`
  process.stderr.write(process.env.TERM === 'dumb' ? `${text}\n` : `${makeRoom}${text}${RESTORE_CURSOR}`)
}

/** Moves the cursor down in its column, and scrolls at the bottom. */
const INDEX = '\u001bD'
const SAVE_CURSOR = '\u001b7'
const RESTORE_CURSOR = '\u001b8'

export type HostLogin = { readonly endpoint: SshEndpoint; readonly login: SharedLogin }

/** Without a terminal, no key can repeat a refused login. SSHGuard and fail2ban count refusals for up to 30 min. */
export const UNATTENDED_LOGINS: LoginOptions = { loginPauseMs: 35 * MINUTE_MS, isUnattended: true }
