import { parseBoolean } from '../../basics/amounts.ts'
import { QUOTED_PART } from '../../basics/typed-words.ts'
import type { NodeWork } from './node-work.ts'

/**
 * Commands and settings that are valid, but probably not what the user means. `rebootCommand`: from the configuration,
 * where it can mislead even without `--reboot`.
 */
export function listWorkWarnings(work: NodeWork, rebootCommand: string): readonly string[] {
  const { condition, command, unitlessLimits = [] } = work
  return [
    ...(parseBoolean(rebootCommand) === null
      ? []
      : [`"reboot: ${rebootCommand}" is a command, not a switch: remove it, and use --reboot`]),
    ...unitlessLimits.map(limit => `"${limit}" means seconds: add a unit, such as m for minutes`),
    ...([condition, command].some(hasUncheckedLines)
      ? ['Only the last line of a command decides its success: begin with set -e']
      : []),
  ]
}

/** Whether a line can fail without failing the command. */
function hasUncheckedLines(command: string): boolean {
  const syntax = command.replace(/(?<!\S)#.*/g, '').replace(QUOTED_PART, '_')
  const lines = syntax.replace(/(?:&&|\|)\s+/g, ' ').trim()
  return lines.includes('\n') && !/\bset +(?:-[a-z]*e|-o +errexit)/.test(lines)
}

export const mayReboot = (command: string): boolean =>
  /(?:^|[;&|(\n]|\b(?:sudo(?: -\w+)*|systemctl|then) )\s*(?:\S*bin\/)?(?:reboot|shutdown)(?![\w./-])/.test(command)
