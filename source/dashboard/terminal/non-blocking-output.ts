import { setTimeout } from 'node:timers/promises'

const STALLED_AFTER_MS = 2_000

/** Resolves when the terminal has accepted none of its pending output for two seconds. */
export async function waitUntilStalled(terminal: NodeJS.WriteStream): Promise<void> {
  for (let lastPending = 0; ;) {
    const pending = terminal.writableLength
    if (pending > 0 && pending === lastPending) return
    lastPending = pending
    await setTimeout(STALLED_AFTER_MS, undefined, { ref: false })
  }
}

/**
 * Writes to a terminal without blocking the process, as Node does by default. On a stalled connection, a blocked
 * process could not read, record or exit. Returns a function that makes writes block again, so that the last messages
 * are complete before the exit.
 */
export function disableBlockingWrites(terminal: NodeJS.WriteStream): () => void {
  const { _handle: handle } = terminal as {
    readonly _handle?: { readonly setBlocking?: (isBlocking: boolean) => void }
  }
  handle?.setBlocking?.(false)
  return () => handle?.setBlocking?.(true)
}
