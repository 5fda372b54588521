import { constants } from 'node:fs'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { sum } from '../basics/amounts.ts'
import {
  type FileIdentity,
  type InspectedSegment,
  inspectSegment,
  listSegments,
  lstatOrNull,
  MAX_SEGMENTS,
  segmentName,
} from './segment-files.ts'
import { createSegmentWriter, type SegmentWriter } from './segment-writer.ts'

/** Opens a file for writing. Rejects with the system's error. */
export type OpenFile = (name: string, flags: string | number, mode: number) => Promise<FileHandle>

type OpenedChain = { readonly ok: true; readonly chain: SegmentChain } | { readonly ok: false; readonly text: string }

/**
 * The files of a recording that is being written: FILE, then FILE.1, FILE.2 and so on, which are older. Each starts
 * with a full state, so that the oldest can be deleted when all files together become too large.
 */
export class SegmentChain {
  readonly #file: string
  /** The limit for all segments together. */
  readonly sizeBytes: number
  readonly #openFile: OpenFile
  /** The sizes of the older segments in bytes, from FILE.1 on. */
  #older: readonly number[]
  #current: SegmentWriter | null
  /** The size of the last header with its full state. */
  #openingBytes = 0
  /** True if this run has created FILE. `close` deletes it if it is still empty. */
  #isNew = false
  #deletedBytes = 0

  private constructor(
    options: { readonly file: string; readonly sizeBytes: number; readonly openFile: OpenFile },
    older: readonly number[],
    current: SegmentWriter | null,
  ) {
    this.#file = options.file
    this.sizeBytes = options.sizeBytes
    this.#openFile = options.openFile
    this.#older = older
    this.#current = current
  }

  /**
   * Opens a new recording, or an existing one to continue it. An incomplete last line is removed. A compressed file
   * that is cut off or large is not continued: a new segment is started instead. No file is changed before all are
   * inspected. `owner`: the required user ID of the files. `canRaiseSize`: the limit grows until the existing
   * segments fit. Rejects with the system's error.
   */
  static async open(options: {
    readonly file: string
    readonly sizeBytes: number
    readonly canRaiseSize?: boolean
    readonly owner: number
    readonly openFile?: OpenFile
  }): Promise<OpenedChain> {
    const { file, owner, openFile = open } = options
    const { ages, detached } = await listSegments(file)
    if (detached !== null) {
      return { ok: false, text: `${detached} would be overwritten: move it, or record to another file` }
    }
    const inspected = new Map<number, Exclude<InspectedSegment, { kind: 'refused' }>>()
    for (const age of ages.filter(age => age > 0).toReversed()) {
      const found = await inspectSegment(segmentName(file, age), { isOlder: true, owner })
      if (found.kind === 'refused') return { ok: false, text: found.text }
      inspected.set(age, found)
    }
    const current = await inspectSegment(file, { isOlder: false, owner })
    if (current.kind === 'refused') return { ok: false, text: current.text }
    const older: number[] = []
    for (const [age, found] of inspected) {
      if (found.kind !== 'missing') await makePrivate(segmentName(file, age), found.identity)
      // Close the gap of a missing segment.
      if (age !== older.length + 1) await rename(segmentName(file, age), segmentName(file, older.length + 1))
      older.push(found.kind === 'segment' ? found.bytes : 0)
    }
    const currentBytes = current.kind === 'segment' ? current.bytes : 0
    const sizeBytes = options.canRaiseSize ? raiseLimit(options.sizeBytes, sum(older), currentBytes) : options.sizeBytes
    const settings = { file, sizeBytes, openFile }
    const isCompressed = isCompressedName(file)
    const canContinue =
      current.kind === 'segment' && current.isCompressed === isCompressed && current.keptBytes !== null
    if (current.kind === 'segment' && !canContinue) {
      const chain = new SegmentChain(settings, older, null)
      await makePrivate(file, current.identity)
      await chain.#shift(current.bytes)
      return { ok: true, chain }
    }
    const handle = await (current.kind === 'missing'
      ? openNew(file, openFile)
      : openInspected(file, current.identity, constants.O_RDWR | constants.O_APPEND, openFile))
    const bytes = current.kind === 'segment' ? (current.keptBytes ?? 0) : 0
    await cutFile(handle, bytes)
    const chain = new SegmentChain(settings, older, createSegmentWriter(handle, bytes, isCompressed))
    chain.#isNew = current.kind === 'missing'
    return { ok: true, chain }
  }

  /** The size of the old segments that this run has deleted. */
  get deletedBytes(): number {
    return this.#deletedBytes
  }

  /** True if the next lines should start a new segment. */
  get isFull(): boolean {
    const limit = Math.max(this.sizeBytes / SEGMENTS_PER_RECORDING, 2 * this.#openingBytes)
    return this.#current === null || this.#current.sizeBytes() >= limit
  }

  /** Starts a new segment. The next call of `write` must write a header and a full state. */
  async startSegment(): Promise<void> {
    await this.#current?.check(this.#file)
    const before = this.#current
    this.#current = null
    if (before !== null) {
      await before.close()
      if (before.sizeBytes() > 0) await this.#shift(before.sizeBytes())
    }
    const handle = await openNew(this.#file, this.#openFile)
    this.#current = createSegmentWriter(handle, 0, isCompressedName(this.#file))
  }

  /** Writes lines, given in pieces. They are in the file when the promise resolves. */
  async write(pieces: Iterable<string>, isOpening: boolean): Promise<void> {
    const current = this.#current
    if (current === null) throw new Error('No segment has begun')
    await current.check(this.#file)
    const before = current.sizeBytes()
    for (const piece of pieces) await current.add(piece)
    await current.flush()
    if (isOpening) this.#openingBytes = current.sizeBytes() - before
    await this.#dropOldest()
  }

  async close(): Promise<void> {
    const current = this.#current
    this.#current = null
    await current?.close()
    const isUnused = this.#isNew && current?.sizeBytes() === 0
    // Another file may have replaced it.
    if (isUnused && (await lstatOrNull(this.#file))?.size === 0) await rm(this.#file, { force: true })
  }

  /** Closes the file without writing to it, because another process has taken over the recording. */
  async abandon(): Promise<void> {
    const current = this.#current
    this.#current = null
    await current?.abandon()
  }

  /** Renames each segment to the next number. Rejects if another program has put a file after the oldest one. */
  async #shift(bytes: number): Promise<void> {
    const next = segmentName(this.#file, this.#older.length + 1)
    if ((await lstatOrNull(next)) !== null) throw new Error(`${next} would be overwritten`)
    for (let age = this.#older.length; age >= 0; age -= 1) {
      await rename(segmentName(this.#file, age), segmentName(this.#file, age + 1))
    }
    this.#older = [bytes, ...this.#older]
    await this.#dropOldest()
  }

  /** Deletes old segments until the current one has room to grow and `listSegments` finds all of them. */
  async #dropOldest(): Promise<void> {
    const current = Math.max(
      this.#current?.sizeBytes() ?? 0,
      this.sizeBytes / SEGMENTS_PER_RECORDING,
      2 * this.#openingBytes,
    )
    while (
      this.#older.length >= MAX_SEGMENTS ||
      (this.#older.length > 0 && sum(this.#older) + current > this.sizeBytes)
    ) {
      await rm(segmentName(this.#file, this.#older.length), { force: true })
      this.#deletedBytes += this.#older.at(-1) ?? 0
      this.#older = this.#older.slice(0, -1)
    }
  }
}

const SEGMENTS_PER_RECORDING = 8

/**
 * Doubles a limit until the segments fit. A recording that has reached such a limit gets the same one again, so restarts
 * do not make it grow. A current segment that is far too large comes from a higher limit, and must fit beside a new one.
 */
function raiseLimit(sizeBytes: number, olderBytes: number, currentBytes: number): number {
  const segmentBytes = sizeBytes / SEGMENTS_PER_RECORDING
  const isFarTooLarge = currentBytes >= 2 * segmentBytes
  const neededBytes = olderBytes + (isFarTooLarge ? currentBytes + segmentBytes : Math.max(currentBytes, segmentBytes))
  return neededBytes <= sizeBytes ? sizeBytes : raiseLimit(2 * sizeBytes, olderBytes, currentBytes)
}

/** Closes the file if it fails: Node ends the process when it collects an open handle. */
async function cutFile(handle: FileHandle, bytes: number): Promise<void> {
  try {
    if (bytes < (await handle.stat()).size) await handle.truncate(bytes)
  } catch (error) {
    await handle.close()
    throw error
  }
}

async function openNew(name: string, openFile: OpenFile): Promise<FileHandle> {
  const handle = await openFile(name, 'ax', 0o600)
  try {
    // The umask may have removed permissions of the owner.
    await handle.chmod(0o600)
    return handle
  } catch (error) {
    await handle.close()
    await rm(name, { force: true })
    throw error
  }
}

/** Opens a file and makes it private. Rejects if another file has replaced it since it was inspected. */
async function openInspected(
  name: string,
  { dev, ino }: FileIdentity,
  flags: number,
  openFile: OpenFile,
): Promise<FileHandle> {
  const handle = await openFile(name, flags | constants.O_NOFOLLOW, 0o600)
  try {
    const found = await handle.stat()
    if (found.dev !== dev || found.ino !== ino) throw new Error('another file has just replaced it')
    await handle.chmod(0o600)
    return handle
  } catch (error) {
    await handle.close()
    throw error
  }
}

async function makePrivate(name: string, identity: FileIdentity): Promise<void> {
  const handle = await openInspected(name, identity, constants.O_RDONLY, open)
  await handle.close()
}

export const isCompressedName = (file: string): boolean => file.endsWith('.gz')
