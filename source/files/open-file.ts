import { close, constants, createReadStream, fstat, open, readSync } from 'node:fs'
import { Socket } from 'node:net'
import type { Readable } from 'node:stream'
import { isatty, ReadStream as Terminal } from 'node:tty'
import { promisify } from 'node:util'

/** The bytes of an open file. `destroy` closes a file that was not read to its end. */
export type FileStream = AsyncIterable<Buffer> & { readonly destroy: () => void }

/**
 * Opens a file, a pipe or a device for reading. Rejects with the system's error.
 *
 * Pipes need `O_NONBLOCK` and a socket. Otherwise `open` blocks a thread until the pipe has a writer, and `read` until
 * it has data. Node waits for such threads when it exits, so no signal could end the program.
 */
export async function openFile(file: string): Promise<FileStream> {
  const fd = await openDescriptor(file, constants.O_RDONLY | constants.O_NONBLOCK)
  if (isatty(fd)) return new Terminal(fd)
  try {
    if ((await readStatus(fd)).isFIFO()) return readPipe(fd)
  } catch (error) {
    close(fd)
    throw error
  }
  return createReadStream('', { fd, highWaterMark: CHUNK_BYTES })
}

function readPipe(fd: number): Socket {
  const pipe = new Socket({ fd, readable: true, writable: false })
  if (process.platform === 'darwin') pollForEnd(pipe, fd)
  return pipe
}

/**
 * macOS reports the data of a named pipe, but not its end. A read finds it: it returns nothing after the last writer, but
 * also before the first one. The read is synchronous, so that its data can't overtake that of the stream.
 */
export function pollForEnd(pipe: Readable, fd: number): void {
  let hadIdleWriter = false
  const timer = setInterval(() => {
    if (pipe.destroyed) return clearInterval(timer)
    if (pipe.readableLength > 0) return
    try {
      const buffer = Buffer.alloc(POLL_BYTES)
      const length = readSync(fd, buffer)
      if (length > 0) pipe.push(buffer.subarray(0, length))
      else if (hadIdleWriter || pipe.readableDidRead) pipe.push(null)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') hadIdleWriter = true
      else pipe.destroy(error as Error)
    }
  }, POLL_MS).unref()
}

const POLL_MS = 50
const POLL_BYTES = 8 * 1024

const openDescriptor = promisify<string, number, number>(open)
const readStatus = promisify(fstat)
const CHUNK_BYTES = 256 * 1024

/** Reads the start of a file, to see what kind it is. Empty if the file can't be read. */
export async function readFirstChunk(file: string): Promise<Buffer> {
  try {
    for await (const chunk of await openFile(file)) return chunk
  } catch {}
  return Buffer.alloc(0)
}
