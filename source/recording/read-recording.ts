import { sum } from '../basics/amounts.ts'
import { formatCount } from '../basics/text.ts'
import { PipeTooLargeError } from '../files/buffered-pipe.ts'
import { explainFileError } from '../files/file-error.ts'
import { type OpenSegment, type OpenSegments, openSegments } from './open-segments.ts'
import { readDecompressed } from './read-decompressed.ts'
import { type LineHandler, SegmentReader, type SegmentResult } from './segment-reader.ts'

export type ReadOptions = {
  /** Receives the share of the recording that was read, from 0 to 1, and the size of its files. */
  readonly onProgress?: (share: number, totalBytes: number) => void
  /**
   * The share of the files that is skipped, from 0 to 1. Reading begins at the next header. A pipe is read completely.
   */
  readonly skippedShare?: number
  /** To read the same data more than once. The caller closes them. */
  readonly segments?: OpenSegments | undefined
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
export async function readRecording(file: string, onLine: LineHandler, options: ReadOptions = {}): Promise<ReadResult> {
  if (options.segments === undefined) {
    await using segments = await openSegments(file)
    return await readRecording(file, onLine, { ...options, segments })
  }
  try {
    return await readSegments(file, options.segments, onLine, options)
  } catch (error) {
    if (error instanceof PipeTooLargeError) return { ok: false, text: `Can't read ${file}: ${error.message}` }
    throw error
  }
}

async function readSegments(
  file: string,
  segments: OpenSegments,
  onLine: LineHandler,
  { onProgress = () => {}, skippedShare = 0 }: ReadOptions,
): Promise<ReadResult> {
  const notices = [...segments.notices]
  const total = sum(segments.list.map(({ sizeBytes }) => sizeBytes))
  const skipped = total * skippedShare
  let done = 0
  const onRead = (bytes: number) => {
    done += bytes
    if (total > 0) onProgress(Math.min(1, done / total), total)
  }
  let hasRecording = false
  let unknownLineCount = 0
  for (const segment of segments.list) {
    if (done + segment.sizeBytes <= skipped && skipped > 0) {
      done += segment.sizeBytes
      continue
    }
    const isSkipped = done < skipped ? () => done < skipped : null
    const reader = new SegmentReader(segment.name, onLine, isSkipped)
    const read = await readSegment(segment, reader, onRead)
    unknownLineCount += reader.unknownLineCount
    hasRecording ||= read.hasHeader
    notices.push(...read.notices)
  }
  if (!hasRecording) return { ok: false, text: notices.at(-1) ?? `${file} is not a recording yet: it has no data` }
  if (unknownLineCount === 0) return { ok: true, notices }
  const lines = formatCount(unknownLineCount, 'line')
  const newer = `Skipped ${lines} that a newer version of swarmtop wrote: update swarmtop to read all of ${file}`
  return { ok: true, notices: [...notices, newer] }
}

async function readSegment(
  segment: OpenSegment,
  reader: SegmentReader,
  onRead: (bytes: number) => void,
): Promise<SegmentResult> {
  try {
    const { isCut } = await readDecompressed(segment, bytes => reader.add(bytes), onRead)
    return await reader.end(isCut, segment.isGrowing)
  } catch (error) {
    if (reader.hasThrown || !isSystemError(error)) throw error
    return { hasHeader: reader.hasHeader, notices: [`Can't read ${segment.name}: ${explainFileError(error)}`] }
  }
}

const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'code' in error && 'syscall' in error
