import type { ChildProcess } from 'node:child_process'
import { LIMITS } from '../basics/limits.ts'

/** Asks a process to end, and kills it if it does not. */
export function stopProcess(child: ChildProcess): void {
  if (!child.kill()) return
  const timer = setTimeout(() => child.kill('SIGKILL'), LIMITS.stopGraceMs).unref()
  child.once('exit', () => clearTimeout(timer))
}

/** Sends a signal to a detached process, and to all processes that have stayed in its group. */
export function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal)
  } catch {
    // All processes of the group have ended.
  }
}

/** Lets this process exit while the child runs, or while a process that the child has left holds its pipes. */
export function releaseProcess(child: ChildProcess): void {
  for (const stream of child.stdio) stream?.destroy()
  child.unref()
}

/** For `execFile` and `spawnSync` with a small program of the system. */
export const TOOL_OPTIONS = {
  timeout: LIMITS.programs.tool.ms,
  maxBuffer: LIMITS.programs.tool.bytes,
  killSignal: 'SIGKILL',
} as const
