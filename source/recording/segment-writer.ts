import type { FileHandle } from 'node:fs/promises'
import { constants, createGzip, type Gzip } from 'node:zlib'
import { sum } from '../basics/amounts.ts'
import { lstatOrNull } from './segment-files.ts'

/** Writes to one segment. Each call rejects with the system's error. */
export type SegmentWriter = {
  /** Buffers text. It may not be in the file before `flush`. */
  readonly add: (text: string) => Promise<void>
  /** Writes the buffer to the file. A killed process loses nothing of it, but a power cut can lose the last seconds. */
  readonly flush: () => Promise<void>
  /** Rejects if `name` is not this file, or if another program, such as logrotate, has changed its size. */
  readonly check: (name: string) => Promise<void>
  readonly close: () => Promise<void>
  /** Closes the file without writing to it, because another process has taken it over. */
  readonly abandon: () => Promise<void>
  /** The size of the file. */
  readonly sizeBytes: () => number
}

/** Another program has changed, moved or deleted the file. */
export class FileChanged extends Error {}

/** `handle`: opened for appending, so that a write to an emptied file leaves no hole. `bytes`: the size of the file. */
export function createSegmentWriter(handle: FileHandle, bytes: number, isCompressed: boolean): SegmentWriter {
  const file = new FileAppender(handle, bytes)
  return isCompressed ? createCompressedWriter(file) : createPlainWriter(file)
}

function createPlainWriter(file: FileAppender): SegmentWriter {
  let text = ''
  const write = async () => {
    const bytes = Buffer.from(text)
    text = ''
    await file.write(bytes)
  }
  return {
    add: async more => {
      text += more
      if (text.length > MAX_BUFFER_BYTES) await write()
    },
    flush: async () => {
      if (text !== '') await write()
      file.commit()
    },
    check: name => file.check(name),
    close: () => file.close(),
    abandon: () => file.leave(),
    sizeBytes: () => file.bytes,
  }
}

/**
 * Each run writes its own gzip member. Each flush ends a deflate block, and everything up to there can be decompressed.
 * After a failed write nothing more is written, not even the end of the member: data after a gap could not be
 * decompressed.
 */
function createCompressedWriter(file: FileAppender): SegmentWriter {
  const gzip: Gzip = createGzip()
  let chunks: Buffer[] = []
  let hasAdded = false
  gzip.on('data', (bytes: Buffer) => chunks.push(bytes))
  const write = async () => {
    const bytes = Buffer.concat(chunks)
    chunks = []
    if (bytes.length > 0) await file.write(bytes)
  }
  return {
    add: async text => {
      hasAdded = true
      await new Promise<void>(resolve => gzip.write(text, () => resolve()))
      if (sum(chunks.map(({ length }) => length)) > MAX_BUFFER_BYTES) await write()
    },
    flush: async () => {
      await new Promise<void>(resolve => gzip.flush(constants.Z_SYNC_FLUSH, () => resolve()))
      await write()
      file.commit()
    },
    check: name => file.check(name),
    close: async () => {
      // Do not write an empty gzip member: an empty file is deleted.
      if (!hasAdded) return file.close()
      try {
        if (file.hasFailed) return
        const whenEnded = new Promise(resolve => gzip.on('end', resolve))
        gzip.end()
        await whenEnded
        await write()
        file.commit()
      } finally {
        gzip.destroy()
        await file.close()
      }
    },
    abandon: () => {
      gzip.destroy()
      return file.leave()
    },
    sizeBytes: () => file.bytes,
  }
}

const MAX_BUFFER_BYTES = 256 * 1024

/** Appends to a file. On `close` it removes what was written since the last `commit`, for example after an error. */
class FileAppender {
  bytes: number
  /** True after a failed write: the data has a gap. */
  hasFailed = false
  #committedBytes: number
  /** Set until the next sync has finished. */
  #syncTimer: NodeJS.Timeout | undefined
  readonly #handle: FileHandle

  constructor(handle: FileHandle, bytes: number) {
    this.#handle = handle
    this.bytes = bytes
    this.#committedBytes = bytes
  }

  async write(bytes: Buffer): Promise<void> {
    try {
      await this.#checkSize()
      for (let done = 0; done < bytes.length;) {
        const { bytesWritten } = await this.#handle.write(bytes, done, bytes.length - done)
        done += bytesWritten
        this.bytes += bytesWritten
      }
    } catch (error) {
      this.hasFailed = true
      throw error
    }
  }

  async check(name: string): Promise<void> {
    const found = await lstatOrNull(name)
    const { dev, ino, nlink } = await this.#handle.stat()
    if (found === null) throw new FileChanged(nlink === 0 ? 'the file was deleted' : 'the file was renamed')
    if (found.dev !== dev || found.ino !== ino) throw new FileChanged('the file was replaced')
    await this.#checkSize()
  }

  /** Rejects if the file does not end where the last write ended, because further lines could not be read. */
  async #checkSize(): Promise<void> {
    const { size } = await this.#handle.stat()
    if (size !== this.bytes)
      throw new FileChanged(size === 0 ? 'the file was emptied' : 'another program changed the file')
  }

  /** Marks the written data as complete. A later sync brings it to the disk, which could take too long to wait for. */
  commit(): void {
    this.#committedBytes = this.bytes
    this.#scheduleSync()
  }

  #scheduleSync(): void {
    this.#syncTimer ??= setTimeout(async () => {
      const { bytes } = this
      await this.#sync()
      this.#syncTimer = undefined
      if (this.bytes !== bytes) this.#scheduleSync()
    }, SYNC_DELAY_MS).unref()
  }

  async close(): Promise<void> {
    if (this.bytes !== this.#committedBytes) await this.#removeUncommitted().catch(() => {})
    clearTimeout(this.#syncTimer)
    await this.#sync()
    await this.#handle.close()
  }

  /** Checks the size first, because `truncate` would fill an emptied file with zeros. */
  async #removeUncommitted(): Promise<void> {
    await this.#checkSize()
    await this.#handle.truncate(this.#committedBytes)
  }

  leave(): Promise<void> {
    clearTimeout(this.#syncTimer)
    return this.#handle.close()
  }

  /** Ignores errors: some file systems do not support it. */
  #sync(): Promise<void> {
    return this.#handle.datasync().catch(() => {})
  }
}

const SYNC_DELAY_MS = 5000
