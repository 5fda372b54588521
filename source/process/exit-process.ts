import { setImmediate } from 'node:timers/promises'
import { convertProcessSignalToExitCode } from 'node:util'

export const EXIT_SIGNALS = ['SIGTERM', 'SIGHUP', 'SIGINT'] as const

/**
 * Makes signals call `process.exit`, so that `exit` listeners can clean up, with the exit code that shells expect.
 * `finish`: work to wait for first, which must have its own time limit. Returns a function that removes the handlers.
 */
export function exitOnSignals(finish?: () => Promise<void>): () => void {
  const exit = async (signal: NodeJS.Signals) => {
    // The last request of `finish` counts as busy until the next turn of the event loop.
    if (finish !== undefined) await finish().then(() => setImmediate())
    // Added last, so that it runs after the other `exit` listeners.
    if (hasBusyThread()) process.once('exit', () => exitBySignal(signal))
    process.exit(convertProcessSignalToExitCode(signal))
  }
  for (const signal of EXIT_SIGNALS) process.on(signal, exit)
  return () => {
    for (const signal of EXIT_SIGNALS) process.off(signal, exit)
  }
}

/**
 * Ends this process soon after its result, even if a child process or a connection is still open. Only the output and
 * files are completed. Usually nothing is open, and the process ends before that.
 */
export function exitAfterResult(): void {
  const isWriting = () =>
    process.stdout.writableLength + process.stderr.writableLength > 0 ||
    process.getActiveResourcesInfo().some(kind => kind.startsWith('FSReq'))
  setInterval(() => isWriting() || process.exit(), EXIT_CHECK_MS).unref()
}

const EXIT_CHECK_MS = 200

/**
 * Whether a thread looks up a host name or waits for a disk, which can take minutes. Node's own exit waits for it; a
 * signal does not, and gives the same exit code in a shell.
 */
const hasBusyThread = (): boolean =>
  process.getActiveResourcesInfo().some(kind => /^(?:FSReq|GetAddrInfo|GetNameInfo)/.test(kind))

/**
 * Ends the process by the signal's default action, without `exit` events. In the background, `process.exit` would use
 * the terminal, and the kernel would stop the process until the user brings it to the foreground.
 */
export function exitBySignal(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal)
  process.kill(process.pid, signal)
}
