import { isUtf8 } from 'node:buffer'
import { TimeSlice } from '../basics/steps.ts'
import { NOT_UTF8 } from '../files/read-text-file.ts'
import {
  FORMAT_VERSION,
  type HeaderLine,
  isHeader,
  isStartOfHeader,
  MAX_HEADER_BYTES,
  type RecordedLine,
} from './line.ts'
import { parseLine } from './parse-line.ts'

/**
 * `notices`: sentences about skipped parts and lost characters, or about the reason why the file is not a recording.
 */
export type SegmentResult = { readonly hasHeader: boolean; readonly notices: readonly string[] }

/** Receives a line. `text`: the line as it is in the file, with fields that only later versions know. */
export type LineHandler = (line: RecordedLine, text: string) => void | Promise<void>

/**
 * Splits a segment into lines and checks them. A damaged line is skipped. If others depend on it, they are skipped,
 * too, up to the next header.
 */
export class SegmentReader {
  /** True after an error of `onLine`. It is not an error of the file. */
  hasThrown = false
  hasHeader = false
  /** The lines that were skipped, or read in part, because only a later version knows their kind. */
  unknownLineCount = 0
  readonly #name: string
  readonly #onLine: LineHandler
  #lineParts: Buffer[] = []
  #lineBytes = 0
  #lineNumber = 0
  /** True after a damaged line. It may have been a header, and a state after it may be of another swarm. */
  #mayMissHeader = false
  /** True if the next difference can be applied to a state. */
  #hasState = false
  #firstSkipped: { readonly number: number; readonly reason: string } | null = null
  #skippedCount = 0
  #firstInvalidUtf8: number | null = null
  /** Also true for zero bytes, which UTF-16 has. */
  #hasInvalidUtf8 = false
  /** The reason why the rest of the file is not read, as a sentence. */
  #refusal: string | null = null
  readonly #slice = new TimeSlice()
  /** True until the first header after the skipped part. */
  #isSkipping: boolean
  readonly #isSkipped: () => boolean

  /**
   * `isSkipped`: returns true while the added bytes belong to a part that is skipped. After it, reading begins at the
   * next header.
   */
  constructor(name: string, onLine: LineHandler, isSkipped: (() => boolean) | null = null) {
    this.#name = name
    this.#onLine = onLine
    this.#isSkipping = isSkipped !== null
    this.#isSkipped = isSkipped ?? (() => false)
  }

  /** Returns false if no more data is needed. */
  async add(bytes: Buffer): Promise<boolean> {
    let start = 0
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
      this.#lineParts.push(bytes.subarray(start, end))
      start = end + 1
      await this.#addLine(this.#joinLine())
      if (this.#refusal !== null) return false
    }
    this.#lineParts.push(bytes.subarray(start))
    this.#lineBytes += bytes.length - start
    const isHeaderDue = !this.hasHeader && !this.#isSkipping
    if (isHeaderDue && this.#lineBytes > MAX_HEADER_BYTES) this.#refusal = explainNotRecording(this.#name)
    // The rest of the line is not valid JSON, and is skipped as a damaged line.
    if (this.#lineBytes > MAX_LINE_BYTES) this.#dropLine()
    return this.#refusal === null
  }

  /**
   * Reads the text after the last line end. It is incomplete unless it is valid. `isGrowing`: a recorder is writing
   * the rest, so an incomplete end is no damage.
   */
  async end(isCut: boolean, isGrowing: boolean): Promise<SegmentResult> {
    const lastText = this.#joinLine()
    if (this.#isSkipping) return { hasHeader: false, notices: [] }
    const isIncomplete = lastText !== '' && parseLine(lastText).kind === 'wrong'
    if (lastText !== '' && !isIncomplete) await this.#addLine(lastText)
    if (isIncomplete && !this.hasHeader && !isStartOfHeader(lastText)) {
      this.#refusal ??= isCut ? explainNotDecompressed(this.#name) : explainNotRecording(this.#name)
    }
    return { hasHeader: this.hasHeader, notices: this.#notices(isCut && !isGrowing, isIncomplete && !isGrowing) }
  }

  async #addLine(text: string): Promise<void> {
    this.#lineNumber += 1
    if (this.#isSkipping && (this.#isSkipped() || !isHeader(text))) {
      if (this.#slice.isUsedUp) await this.#slice.yieldToEventLoop()
      return
    }
    this.#isSkipping = false
    if (/^\s*$/.test(text)) return
    const read = parseLine(text)
    if (!this.hasHeader && (read.kind !== 'line' || read.line.kind !== 'header'))
      this.#refusal = this.#hasInvalidUtf8 ? explainNotText(this.#name) : explainNotRecording(this.#name)
    else if (read.kind === 'line') {
      if (this.#hasInvalidUtf8) this.#firstInvalidUtf8 ??= this.#lineNumber
      if (read.isPartial && !this.#hasInvalidUtf8) this.unknownLineCount += 1
      await this.#handleLine(read.line, text)
    } else if (read.kind === 'skip') {
      // No version writes invalid UTF-8.
      if (this.#hasInvalidUtf8) this.#skipLine('it is not UTF-8 text')
      else this.unknownLineCount += 1
    } else {
      this.#skipLine(read.text)
      if (!read.isIndependent) {
        this.#mayMissHeader = true
        this.#hasState = false
      }
    }
    if (this.#slice.isUsedUp) await this.#slice.yieldToEventLoop()
  }

  async #handleLine(line: RecordedLine, text: string): Promise<void> {
    if (line.kind === 'header') {
      if (line.format > FORMAT_VERSION) {
        this.#refusal = explainTooNew(this.#name, line)
        return
      }
      this.hasHeader = true
      this.#mayMissHeader = false
      this.#hasState = false
    } else if (line.kind === 'full' && this.#mayMissHeader) {
      return this.#skipLine('there is no header before it')
    } else if (line.kind === 'full') this.#hasState = true
    else if (line.kind === 'difference' && !this.#hasState) {
      return this.#skipLine('there is no full state before it')
    }
    try {
      await this.#onLine(line, text)
    } catch (error) {
      this.hasThrown = true
      throw error
    }
  }

  #skipLine(reason: string): void {
    this.#firstSkipped ??= { number: this.#lineNumber, reason }
    this.#skippedCount += 1
  }

  #joinLine(): string {
    const [first = Buffer.alloc(0), ...others] = this.#lineParts
    const bytes = others.length === 0 ? first : Buffer.concat(this.#lineParts)
    const text = UTF8.decode(bytes)
    this.#dropLine()
    this.#hasInvalidUtf8 = text.includes('\0') || (text.includes('\ufffd') && !isUtf8(bytes))
    return text
  }

  #dropLine(): void {
    this.#lineParts = []
    this.#lineBytes = 0
  }

  #notices(isCut: boolean, isIncomplete: boolean): readonly string[] {
    // zlib can return wrong text before it finds the damage. The other notices would be about that text.
    if (isCut && this.hasHeader) return [`${this.#name} is cut off: only the part before the cut was read`]
    const notices: string[] = []
    if (this.#firstSkipped !== null) {
      const { number, reason } = this.#firstSkipped
      const others = this.#skippedCount === 1 ? '' : ` and ${this.#skippedCount - 1} more`
      notices.push(`${this.#name}:${number}: skipped this damaged line${others}: ${reason}`)
    }
    if (this.#firstInvalidUtf8 !== null && this.hasHeader) {
      const place = `${this.#name}:${this.#firstInvalidUtf8}`
      notices.push(`${place}: some characters are lost, because this line ${NOT_UTF8}`)
    }
    if (isIncomplete && this.hasHeader) notices.push(`${this.#name}: skipped the last line, which is incomplete`)
    if (this.#refusal !== null) notices.push(this.#refusal)
    return notices
  }
}

const NEWLINE = 0x0a

/** Removes a byte-order mark at the start of each line, as joined files have them. */
const UTF8 = new TextDecoder()

const MAX_LINE_BYTES = 256 * 1024 * 1024

const explainNotRecording = (name: string): string =>
  `${name} is not a recording: it doesn't start like a file written by --record`

const explainNotText = (name: string): string => `${name} is not a recording, or it ${NOT_UTF8}`

const explainNotDecompressed = (name: string): string => `${name} is not a recording: it can't be decompressed`

const explainTooNew = (name: string, { format, tool }: HeaderLine): string =>
  `${name} has recording format ${format}, but this swarmtop reads up to format ${FORMAT_VERSION}: open it with swarmtop ${tool}`
