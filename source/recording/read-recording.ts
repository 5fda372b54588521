import { stat } from 'node:fs/promises'
import { sum } from '../basics/amounts.ts'
import { formatCount } from '../basics/text.ts'
import { type BufferedPipe, openBufferedPipe, PipeTooLargeError } from '../files/buffered-pipe.ts'
import { explainFileError } from '../files/file-error.ts'
import { type ByteSource, openByteSource, readDecompressed } from './read-decompressed.ts'
import { isBeingRecorded } from './recording-lock.ts'
import { listSegments, segmentName } from './segment-files.ts'
import { type LineHandler, SegmentReader, type SegmentResult } from './segment-reader.ts'

export type ReadOptions = {
  /** Receives the share of the recording that was read, from 0 to 1, and the size of its files. */
  readonly onProgress?: (share: number, totalBytes: number) => void
  /**
   * The share of the files that is skipped, from 0 to 1. Reading begins at the next header. A pipe is read completely.
   */
  readonly skippedShare?: number
  /** The result of `openBufferedPipe`, to read a pipe more than once. */
  readonly pipe?: BufferedPipe | null
}

/** `notices`: sentences about parts that could not be read. `text`: a sentence with the name of the file. */
type ReadResult =
  { readonly ok: true; readonly notices: readonly string[] } | { readonly ok: false; readonly text: string }

/**
 * Reads a recording from its oldest segment to FILE, compressed or not, and passes its lines to `onLine` in order. It
 * waits for `onLine` and rejects with its errors. It yields to the event loop.
 *
 * The lines have the types of `line.ts`, and so have the states after their patches. The nodes, services and other
 * objects in a state are not checked: they may have any shape, like an engine's answers. The time can go back from line
 * to line, if the recording computer's clock was set back.
 *
 * Unreadable parts are skipped with a notice. If nothing can be read, the result is not `ok`. The content of a file
 * never causes an exception.
 */
export async function readRecording(
  file: string,
  onLine: LineHandler,
  { onProgress = () => {}, skippedShare = 0, pipe }: ReadOptions = {},
): Promise<ReadResult> {
  try {
    const bufferedPipe = pipe === undefined ? await openBufferedPipe(file) : pipe
    return bufferedPipe === null
      ? await readSegments(file, onLine, { onProgress, skippedShare })
      : await readPipe(file, bufferedPipe, onLine)
  } catch (error) {
    if (error instanceof PipeTooLargeError) return { ok: false, text: `Can't read ${file}: ${error.message}` }
    throw error
  }
}

async function readPipe(file: string, pipe: BufferedPipe, onLine: LineHandler): Promise<ReadResult> {
  const source = { bytes: pipe.read(), readAgain: (end: number) => pipe.read(end), close: () => pipe.close() }
  try {
    const reader = new SegmentReader(file, onLine)
    const { hasHeader, notices } = await readSegment(file, source, reader, () => {})
    return createResult(file, hasHeader, notices, reader.unknownLineCount)
  } finally {
    source.close()
  }
}

async function readSegments(
  file: string,
  onLine: LineHandler,
  { onProgress, skippedShare }: Required<Pick<ReadOptions, 'onProgress' | 'skippedShare'>>,
): Promise<ReadResult> {
  const { ages, detached } = await listSegments(file)
  // If there is no segment, open FILE anyway, to get the system's error.
  const names = ages.length === 0 ? [file] : ages.map(age => segmentName(file, age))
  // Open all segments first: a running recording can rename them while they are read.
  const segments = names.map(name => ({ name, source: openByteSource(name) }))
  const notices = detached === null ? [] : [`Skipped ${detached}: parts between it and the others are missing`]
  const sizes = await Promise.all(names.map(sizeOf))
  const total = sum(sizes)
  const skipped = total * skippedShare
  let done = 0
  const onRead = (bytes: number) => {
    done += bytes
    if (total > 0) onProgress(Math.min(1, done / total), total)
  }
  let hasRecording = false
  let unknownLineCount = 0
  try {
    for (const [index, { name, source }] of segments.entries()) {
      const size = sizes[index] ?? 0
      if (done + size <= skipped && skipped > 0) {
        done += size
        continue
      }
      const isSkipped = done < skipped ? () => done < skipped : null
      const reader = new SegmentReader(name, onLine, isSkipped)
      const read = await readSegment(name, source, reader, onRead)
      unknownLineCount += reader.unknownLineCount
      hasRecording ||= read.hasHeader
      notices.push(...read.notices)
    }
  } finally {
    for (const { source } of segments) source.close()
  }
  return createResult(file, hasRecording, notices, unknownLineCount)
}

function createResult(
  file: string,
  hasRecording: boolean,
  notices: readonly string[],
  unknownLineCount: number,
): ReadResult {
  if (!hasRecording) return { ok: false, text: notices.at(-1) ?? `${file} is not a recording yet: it has no data` }
  if (unknownLineCount === 0) return { ok: true, notices }
  const lines = formatCount(unknownLineCount, 'line')
  const newer = `Skipped ${lines} that a newer version of swarmtop wrote: update swarmtop to read all of ${file}`
  return { ok: true, notices: [...notices, newer] }
}

const sizeOf = async (name: string): Promise<number> =>
  stat(name).then(
    ({ size }) => size,
    () => 0,
  )

async function readSegment(
  name: string,
  source: ByteSource,
  reader: SegmentReader,
  onRead: (bytes: number) => void,
): Promise<SegmentResult> {
  try {
    const { isCut } = await readDecompressed(source, bytes => reader.add(bytes), onRead)
    // The compressed data of a running recording has no end yet.
    return await reader.end(isCut && !(await isBeingRecorded(name)))
  } catch (error) {
    if (reader.hasThrown || !isSystemError(error)) throw error
    return { hasHeader: reader.hasHeader, notices: [`Can't read ${name}: ${explainFileError(error)}`] }
  }
}

const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'code' in error && 'syscall' in error
