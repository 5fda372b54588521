import { randomUUID } from 'node:crypto'
import { type FileHandle, open, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { explainWriteError } from '../../files/file-error.ts'
import { RenderFailed } from '../render-failed.ts'
import type { CastEvent } from './cast.ts'

/**
 * Stores the events of a cast, so that each output can read them again. The events of a long cast go to a temporary
 * file, and memory does not grow with them.
 */
export class CastSpool implements AsyncIterable<CastEvent> {
  #file: FileHandle | null = null
  /** The size of each block in the file. A block is a list of events as JSON. */
  readonly #blockBytes: number[] = []
  #newest: CastEvent[] = []
  #newestLength = 0

  async add(event: CastEvent): Promise<void> {
    this.#newest.push(event)
    this.#newestLength += EVENT_LENGTH + (event.kind === 'output' ? event.data.length : 0)
    if (this.#newestLength >= BLOCK_LENGTH) await this.#writeBlock()
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<CastEvent> {
    let position = 0
    for (const length of this.#blockBytes) {
      const block = Buffer.alloc(length)
      await this.#file?.read(block, 0, length, position)
      position += length
      yield* JSON.parse(block.toString()) as CastEvent[]
    }
    yield* this.#newest
  }

  async close(): Promise<void> {
    await this.#file?.close()
  }

  async #writeBlock(): Promise<void> {
    const block = Buffer.from(JSON.stringify(this.#newest))
    try {
      this.#file ??= await openNamelessFile()
      await this.#file.appendFile(block)
    } catch (error) {
      const reason = explainWriteError(error)
      throw new RenderFailed(`Can't write a temporary file in ${tmpdir()}: ${reason}. Set TMPDIR to another folder`)
    }
    this.#blockBytes.push(block.length)
    this.#newest = []
    this.#newestLength = 0
  }
}

/** In characters. A usual demo fits in one block, and needs no file. */
const BLOCK_LENGTH = 2 ** 20
/** Counted for each event besides its output. */
const EVENT_LENGTH = 100

/** The system deletes the file when it is closed, also if the process is killed. */
async function openNamelessFile(): Promise<FileHandle> {
  const name = join(tmpdir(), `swarmtop-${randomUUID()}`)
  const file = await open(name, 'ax+', 0o600)
  await rm(name)
  return file
}
