import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { shareText } from '../../../../basics/memoize.ts'
import type { RecordedEntry, RecordedLine } from '../../../../recording/line.ts'
import { isRoutine } from '../../../state/journal.ts'
import { describeEntry } from '../../../state/journal-text.ts'
import type { PastEvent } from '../../../state/observations.ts'
import type { ReplayState } from './replay-state.ts'

/**
 * A journal entry, prepared for search and outline. `text`: all searchable text in lower case. `weight`: `null` if the
 * outline leaves the entry out.
 */
export type IndexedEntry = {
  readonly at: number
  readonly text: string
  readonly weight: PastEvent['weight'] | null
}

/**
 * The replay state at one time, and the recorded lines from there to the next checkpoint. Every moment in between can
 * be rebuilt from them. All times are monotonic.
 */
export class Checkpoint {
  readonly from: number
  /** The times of readings and of changes of the connection: the steps for moving through the recording. */
  readonly stepTimes: number[] = []
  readonly entries: IndexedEntry[] = []
  #start: ReplayState | null
  readonly #objectCount: number
  #lines: StoredLine[] | null = []
  #compressed: CompressedLines | null = null
  readonly #maxLines: number
  #characters = 0
  #entryBytes = 0

  constructor(start: ReplayState, from: number, maxLines = MAX_LINES) {
    this.#start = start
    this.#objectCount = start.size
    this.from = from
    this.#maxLines = maxLines
  }

  /**
   * Whether the next line should start a new checkpoint. The lines must be large enough to justify another start state,
   * but few enough to be applied quickly.
   */
  get isFull(): boolean {
    const minCharacters = MIN_CHARACTERS + MIN_CHARACTERS_PER_OBJECT * this.#objectCount
    return this.#characters >= minCharacters || (this.#lines?.length ?? 0) >= this.#maxLines
  }

  /** The approximate memory use. */
  get bytes(): number {
    const lines = this.#compressed?.bytes.length ?? this.#characters
    return lines + this.#entryBytes + this.stepTimes.length * 8 + this.#objectCount * BYTES_PER_OBJECT
  }

  /** `text`: the line as JSON, if the caller has it already. */
  add(line: RecordedLine, at: number, text?: string): void {
    const stored = line.kind === 'full' ? line : (text ?? JSON.stringify(line))
    this.#lines?.push(stored)
    if (typeof stored === 'string') this.#characters += stored.length
    if (isStep(line)) this.stepTimes.push(at)
    if (line.kind === 'node') this.#entryBytes += Object.keys(line.usage?.tasks ?? {}).length * BYTES_PER_ENTRY
    if (line.kind !== 'told') return
    for (const entry of line.entries) {
      const indexed = indexEntry(entry, at)
      this.entries.push(indexed)
      this.#entryBytes += indexed.text.length + BYTES_PER_ENTRY
    }
  }

  /** Compresses the lines. No lines may be added after that. */
  close(): void {
    if (this.#lines !== null) this.#compressed = compressLines(this.#lines)
    this.#lines = null
  }

  /** `null`: the state has to be rebuilt from the checkpoint before. */
  get start(): ReplayState | null {
    return this.#start
  }

  /** Frees the start state, unless the swarm is too large to rebuild it quickly. */
  dropStart(): void {
    if (this.#objectCount <= MAX_REBUILT_OBJECTS) this.#start = null
  }

  /** Before `close`, lines that are added later appear in the same array. */
  readLines(): readonly StoredLine[] {
    return this.#lines ?? (this.#compressed === null ? [] : decompressLines(this.#compressed))
  }
}

/** While no engine answers, the repeated `link` lines are the only steps. */
const isStep = (line: RecordedLine): boolean =>
  line.kind === 'full' || line.kind === 'link' || (line.kind === 'difference' && line.reading !== null)

/** JSON, except for a full state: that is kept as an object, because it shares its parts with the replay state. */
export type StoredLine = string | RecordedLine

const MIN_CHARACTERS = 256 * 1024
const MIN_CHARACTERS_PER_OBJECT = 200
const MAX_LINES = 512
const MAX_REBUILT_OBJECTS = 1_000
/** An estimate for one object of the start state. It is too high for objects that checkpoints share. */
const BYTES_PER_OBJECT = 400
/** For a journal entry, and for the use of a task, which the start state of a later checkpoint keeps. */
const BYTES_PER_ENTRY = 100

type CompressedLines = { readonly bytes: Buffer; readonly fullLines: ReadonlyMap<number, RecordedLine> }

function compressLines(lines: readonly StoredLine[]): CompressedLines {
  const fullLines = new Map<number, RecordedLine>()
  const texts = lines.map((line, index) => {
    if (typeof line === 'string') return line
    fullLines.set(index, line)
    return ''
  })
  return { bytes: deflateRawSync(texts.join('\n'), { level: 1 }), fullLines }
}

function decompressLines({ bytes, fullLines }: CompressedLines): readonly StoredLine[] {
  const texts = inflateRawSync(bytes).toString().split('\n')
  return texts.map((text, index) => fullLines.get(index) ?? text)
}

function indexEntry(entry: RecordedEntry, at: number): IndexedEntry {
  const { text, weight } = describeEntry(entry)
  return {
    at,
    text: shareText([text, ...namesIn(entry)].join('\n').toLowerCase()),
    weight: isRoutine(entry) ? null : weight === 'good' ? 'info' : weight,
  }
}

/** Names that can be missing in the entry's text. */
function namesIn(entry: RecordedEntry): readonly string[] {
  if (entry.kind === 'operation') return [entry.operation.name, entry.command]
  return entry.kind === 'happening' && 'nodes' in entry.happening ? entry.happening.nodes : []
}
