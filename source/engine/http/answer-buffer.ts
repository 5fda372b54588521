/**
 * Collects the chunks of an answer in one buffer. A large swarm sends megabytes in a reading, mostly the same ones as
 * before. So the chunks are compared with the last answer, and nothing is copied until one differs. No chunk is kept:
 * V8 collects its whole heap whenever some dozen megabytes of buffers have survived.
 */
export class AnswerBuffer {
  readonly #last: Buffer
  /** `null` while all chunks are equal to the start of the last answer. */
  #own: Buffer | null = null
  #sizeBytes = 0

  /** `last`: the previous answer to the same call. It is never changed. */
  constructor(last: Buffer = EMPTY) {
    this.#last = last
  }

  get sizeBytes(): number {
    return this.#sizeBytes
  }

  append(chunk: Buffer): void {
    const [start, end] = [this.#sizeBytes, this.#sizeBytes + chunk.length]
    const isSame = this.#own === null && chunk.equals(this.#last.subarray(start, end))
    if (!isSame) chunk.copy(this.#reserve(end), start)
    this.#sizeBytes = end
  }

  /** The whole answer. If it is equal to the last one, it is the same object. */
  finish(): Buffer {
    const bytes = this.#own ?? this.#last
    return bytes.length === this.#sizeBytes ? bytes : bytes.subarray(0, this.#sizeBytes)
  }

  /** The unused end of a large buffer takes no memory, because its pages are never written. */
  #reserve(sizeBytes: number): Buffer {
    if (this.#own !== null && this.#own.length >= sizeBytes) return this.#own
    const expectedBytes = Math.ceil(this.#last.length * EXPECTED_GROWTH)
    const larger = Buffer.allocUnsafe(Math.max(sizeBytes, expectedBytes, 2 * (this.#own?.length ?? 0)))
    const known = this.#own ?? this.#last
    known.copy(larger, 0, 0, this.#sizeBytes)
    this.#own = larger
    return larger
  }
}

const EMPTY = Buffer.alloc(0)
const EXPECTED_GROWTH = 1.1
