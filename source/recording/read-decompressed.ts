import { createReadStream } from 'node:fs'
import { constants, createGunzip, type Gunzip } from 'node:zlib'

/** `isCut`: the compressed data is incomplete or damaged, for example because the recording process was killed. */
type DecompressionResult = { readonly isCompressed: boolean; readonly isCut: boolean }

/** `read`: reads from the beginning at each call, up to `end` bytes. */
export type ByteSource = { readonly read: (end?: number) => AsyncIterable<Buffer> }

/**
 * Reads a source and decompresses it if its first bytes are those of gzip. `onBytes` resolves with false to stop.
 * `onRead` receives the number of bytes that were read from the source. Rejects with the system's error.
 */
export async function readDecompressed(
  source: ByteSource,
  onBytes: (bytes: Buffer) => Promise<boolean>,
  onRead: (bytes: number) => void = () => {},
): Promise<DecompressionResult> {
  let decompressor: Decompressor | null = null
  let done = 0
  for await (const chunk of source.read()) {
    if (done === 0 && isCompressed(chunk)) decompressor = createDecompressor()
    for (const piece of decompressor === null ? [chunk] : splitBytes(chunk, PIECE_BYTES)) {
      const decompressed = decompressor === null ? [piece] : await decompressor.add(piece)
      if (decompressor?.isDamaged() === true) {
        await readUpToDamage(source, done, PIECE_BYTES, onBytes)
        return { isCompressed: true, isCut: true }
      }
      for (const bytes of decompressed) {
        if (!(await onBytes(bytes))) return { isCompressed: decompressor !== null, isCut: false }
      }
      done += piece.length
    }
    onRead(chunk.length)
  }
  for (const bytes of (await decompressor?.end()) ?? []) await onBytes(bytes)
  return { isCompressed: decompressor !== null, isCut: decompressor?.isDamaged() ?? false }
}

/** Opens the file at each reading. */
export const toByteSource = (file: string): ByteSource => ({
  read: (end = Number.POSITIVE_INFINITY) => createReadStream(file, { highWaterMark: CHUNK_BYTES, end: end - 1 }),
})

/**
 * zlib drops the decompressed data of a piece in which it finds damage. So the source is decompressed again, with this
 * piece in small steps, and once more with the damaged step byte by byte. Only the data of the damaged byte is lost.
 */
async function readUpToDamage(
  source: ByteSource,
  start: number,
  length: number,
  onBytes: (bytes: Buffer) => Promise<boolean>,
): Promise<void> {
  const decompressor = createDecompressor()
  const step = length > STEP_BYTES ? STEP_BYTES : 1
  let done = 0
  for await (const chunk of source.read(start + length)) {
    const before = chunk.subarray(0, Math.max(0, start - done))
    for (const piece of splitBytes(before, PIECE_BYTES)) await decompressor.add(piece)
    done += before.length
    for (const piece of splitBytes(chunk.subarray(before.length), step)) {
      const decompressed = await decompressor.add(piece)
      if (decompressor.isDamaged()) return step === 1 ? undefined : readUpToDamage(source, done, step, onBytes)
      for (const bytes of decompressed) if (!(await onBytes(bytes))) return
      done += piece.length
    }
  }
}

function* splitBytes(bytes: Buffer, length: number): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += length) yield bytes.subarray(at, at + length)
}

export const CHUNK_BYTES = 256 * 1024
/** For compressed data, which can become a thousand times as large. */
const PIECE_BYTES = 16 * 1024
const STEP_BYTES = 128

/** The first chunk can be a single byte. That is enough: uncompressed recordings never start with 0x1f. */
const isCompressed = (start: Buffer): boolean => start[0] === 0x1f && (start[1] ?? 0x8b) === 0x8b

type Decompressor = {
  /** Returns the data that was decompressed so far. */
  readonly add: (piece: Buffer) => Promise<readonly Buffer[]>
  readonly end: () => Promise<readonly Buffer[]>
  readonly isDamaged: () => boolean
}

function createDecompressor(): Decompressor {
  const gunzip: Gunzip = createGunzip({ flush: constants.Z_SYNC_FLUSH })
  let decompressed: Buffer[] = []
  let given = 0
  let hasFailed = false
  gunzip.on('data', (bytes: Buffer) => decompressed.push(bytes))
  const whenFailed = new Promise<void>(resolve => {
    gunzip.on('error', () => {
      hasFailed = true
      resolve()
    })
  })
  const whenEnded = new Promise<void>(resolve => gunzip.on('end', resolve))
  const takeDecompressed = () => {
    const result = decompressed
    decompressed = []
    return result
  }
  return {
    add: async piece => {
      given += piece.length
      await Promise.race([whenFailed, new Promise<void>(resolve => gunzip.write(piece, () => resolve()))])
      return takeDecompressed()
    },
    end: async () => {
      gunzip.end()
      await Promise.race([whenFailed, whenEnded])
      return takeDecompressed()
    },
    // zlib takes zeros after a gzip member for padding, and ignores all data after them without an error.
    isDamaged: () => hasFailed || gunzip.bytesWritten < given,
  }
}
