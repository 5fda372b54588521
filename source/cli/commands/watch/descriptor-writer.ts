import { writeSync } from 'node:fs'
import { LIMITS } from '../../../basics/limits.ts'

const RETRY_MS = 20

/**
 * Writes to a file descriptor without throwing. A full disk or a closed pipe must not stop the
 * alerts, and after an error Node's own streams write nothing more. Data for a slow reader waits, up to a limit.
 * `onError` receives the code of each error that loses data.
 */
export function createDescriptorWriter(
  descriptor: number,
  onError: (code: string) => void = () => {},
): (data: string | Buffer) => void {
  const waiting: Buffer[] = []
  let waitingBytes = 0

  function flush(): void {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      const takenBytes = writePart(next)
      if (takenBytes === 0) return void setTimeout(flush, RETRY_MS)
      waitingBytes -= takenBytes
      if (takenBytes < next.length) waiting[0] = next.subarray(takenBytes)
      else waiting.shift()
    }
  }

  /** Returns the number of bytes that are written or lost. */
  function writePart(bytes: Buffer): number {
    try {
      return writeSync(descriptor, bytes)
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (code === 'EAGAIN') return 0
      onError(code)
      return bytes.length
    }
  }

  return data => {
    const bytes = Buffer.from(data)
    if (bytes.length === 0 || waitingBytes + bytes.length > LIMITS.streams.unreadBytes) return
    waitingBytes += bytes.length
    if (waiting.push(bytes) === 1) flush()
  }
}
