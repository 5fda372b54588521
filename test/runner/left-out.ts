import { existsSync, readFileSync } from 'node:fs'
import { findCommand } from '../lab/commands.ts'

/** Test files that need more than Node, npm and git. `obstacle`: why they cannot run here; `null` if they can. */
type Need = { readonly what: string; readonly isNeededBy: (code: string) => boolean; readonly obstacle: string | null }

const listNeeds = (): readonly Need[] => [
  {
    what: 'the tests with TLS certificates',
    isNeededBy: code => code.includes("helpers/certificates.ts'"),
    obstacle: findCommand('openssl') === null ? 'openssl is missing' : null,
  },
  {
    what: 'the tests that inspect processes',
    isNeededBy: code => /`\/proc\/\$/.test(code),
    obstacle: existsSync('/proc/self') ? null : 'this system has no /proc',
  },
]

/** Returns the files that can run on this machine, and a line for each group of the others. */
export function leaveOut(files: readonly string[]): {
  readonly files: readonly string[]
  readonly lines: readonly string[]
} {
  const groups = listNeeds().flatMap(({ what, isNeededBy, obstacle }) => {
    const needing = obstacle === null ? [] : files.filter(file => isNeededBy(readFileSync(file, 'utf8')))
    return needing.length === 0
      ? []
      : [{ needing, line: `LEFT OUT: ${what} (${needing.join(', ')}), because ${obstacle}.` }]
  })
  return {
    files: files.filter(file => !groups.some(({ needing }) => needing.includes(file))),
    lines: groups.map(({ line }) => line),
  }
}
