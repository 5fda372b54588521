import { EXIT_FAILED } from '../../basics/exit-codes.ts'
import { type MaintainedNode, workProgressOf } from './maintenance.ts'

/** `kernel 6.1.0-17 → 6.1.0-18, Docker 28.5.2 as before, reboot still due`; `''` unless the node is back from commands. */
export function formatSystemChange(node: MaintainedNode): string {
  const { systemBefore: before, systemAfter: after } = workProgressOf(node)
  if (after === undefined) return ''
  return [
    `kernel ${formatVersions(before?.kernel, after.kernel)}`,
    `Docker ${formatVersions(before?.engine, after.engine)}`,
    after.isRebootDue ? 'reboot still due' : 'no sign that a reboot is needed',
  ].join(', ')
}

function formatVersions(before = '', after: string): string {
  if (before !== after) return `${before || 'unknown'} → ${after || 'unknown'}`
  return after === '' ? 'unknown' : `${after} as before`
}

export const isRebootStillDue = (node: MaintainedNode): boolean =>
  workProgressOf(node).systemAfter?.isRebootDue === true

/** The exit code with which `--if` has skipped the node, unless it is the usual 1. Other codes often mean a mistake. */
export function findUnusualExitCode(node: MaintainedNode): number | null {
  const { stage, attempt } = workProgressOf(node)
  const { exitCode = EXIT_FAILED } = attempt ?? {}
  return stage === 'not-needed' && exitCode !== EXIT_FAILED ? exitCode : null
}
