import { findCommand } from '../../real-engines/lab/commands.ts'

/** Why recordings cannot be played as others do it on this machine, in one sentence; `null` when they can. */
export function playersObstacle(): string | null {
  const missing = ['chromium', 'asciinema'].find(tool => findCommand(tool) === null)
  return missing === undefined ? null : `${missing} is missing (Debian: apt-get install ${missing})`
}
