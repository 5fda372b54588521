import { LIMITS } from '../basics/limits.ts'

/** A frame of a log stream. Its payload is cut at `LIMITS.streams.logFrameBytes`. */
export type LogFrame = {
  /** 1 is standard output, 2 standard error, 3 an error of the engine. */
  readonly stream: number
  readonly payload: Buffer
}

/**
 * Parses the frames of a log stream, whose chunks may end anywhere. The log of a service with a terminal has no frames.
 * It begins with a timestamp instead of a stream number, and each line is returned as a frame.
 * Source: moby/moby pkg/stdcopy/stdcopy.go
 */
export class LogFrameParser {
  #mode: 'unknown' | 'frames' | 'lines' = 'unknown'
  #pieces: Buffer[] = []
  /** The number of bytes in `#pieces`. */
  #keptBytes = 0
  readonly #header = Buffer.alloc(HEADER_LENGTH)
  #headerLength = 0
  /** The number of bytes that are missing in the current frame. */
  #missingBytes = 0

  /** Returns the frames that this chunk completes, or `null` if the stream is not a log. */
  push(chunk: Buffer): readonly LogFrame[] | null {
    const [first] = chunk
    if (first === undefined) return []
    if (this.#mode === 'unknown') this.#mode = first <= 3 ? 'frames' : 'lines'
    return this.#mode === 'lines' ? this.#pushLines(chunk) : this.#pushFrames(chunk)
  }

  /** Returns the last line if it has no line break. */
  flush(): readonly LogFrame[] {
    return this.#mode === 'lines' && this.#keptBytes > 0 ? [{ stream: 1, payload: this.#takePayload() }] : []
  }

  #pushFrames(chunk: Buffer): readonly LogFrame[] | null {
    const frames: LogFrame[] = []
    let at = 0
    while (at < chunk.length) {
      if (this.#headerLength < HEADER_LENGTH) {
        const taken = chunk.copy(this.#header, this.#headerLength, at, at + HEADER_LENGTH - this.#headerLength)
        this.#headerLength += taken
        at += taken
        if (this.#headerLength < HEADER_LENGTH) return frames
        if (!isHeader(this.#header)) return null
        this.#missingBytes = this.#header.readUInt32BE(4)
      }
      const end = Math.min(chunk.length, at + this.#missingBytes)
      this.#appendPiece(chunk.subarray(at, end))
      this.#missingBytes -= end - at
      at = end
      if (this.#missingBytes > 0) return frames
      frames.push({ stream: this.#header[0] ?? 0, payload: this.#takePayload() })
      this.#headerLength = 0
    }
    return frames
  }

  #pushLines(chunk: Buffer): readonly LogFrame[] {
    const frames: LogFrame[] = []
    let at = 0
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, at)) {
      this.#appendPiece(chunk.subarray(at, end + 1))
      frames.push({ stream: 1, payload: this.#takePayload() })
      at = end + 1
    }
    this.#appendPiece(chunk.subarray(at))
    return frames
  }

  #appendPiece(piece: Buffer): void {
    const room = LIMITS.streams.logFrameBytes - this.#keptBytes
    if (room <= 0 || piece.length === 0) return
    this.#pieces.push(piece.length > room ? piece.subarray(0, room) : piece)
    this.#keptBytes += Math.min(room, piece.length)
  }

  #takePayload(): Buffer {
    const [first = EMPTY] = this.#pieces
    const payload = this.#pieces.length <= 1 ? first : Buffer.concat(this.#pieces)
    this.#pieces = []
    this.#keptBytes = 0
    return payload
  }
}

const HEADER_LENGTH = 8

const NEWLINE = 0x0a
const EMPTY = Buffer.alloc(0)

const isHeader = (header: Buffer): boolean =>
  (header[0] ?? 0) <= 3 && header[1] === 0 && header[2] === 0 && header[3] === 0
