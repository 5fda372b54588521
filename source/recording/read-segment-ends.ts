/* Reads the first and the last lines of a segment, which date it. Errors are left to the reading of the whole segment. */

import type { RecordedLine } from './line.ts'
import type { OpenSegment } from './open-segments.ts'
import { parseLine } from './parse-line.ts'
import { readDecompressed } from './read-decompressed.ts'
import { SegmentReader } from './segment-reader.ts'

/** The lines up to the first full state; fewer if the segment has none or can't be read. */
export async function readFirstLines(segment: OpenSegment): Promise<readonly RecordedLine[]> {
  const lines: RecordedLine[] = []
  const isComplete = () => lines.at(-1)?.kind === 'full'
  const reader = new SegmentReader(segment.name, line => void (isComplete() || lines.push(line)))
  await readDecompressed(segment, async bytes => (await reader.add(bytes)) && !isComplete()).catch(() => {})
  return lines
}

/** The last complete line. Parses no other, which makes it fast. `null` if that line is damaged or very long. */
export async function readLastLine(segment: OpenSegment): Promise<RecordedLine | null> {
  let tail = Buffer.alloc(0)
  const keepTail = async (bytes: Buffer): Promise<boolean> => {
    tail = Buffer.concat([tail.subarray(-TAIL_BYTES), bytes])
    return true
  }
  await readDecompressed(segment, keepTail).catch(() => {})
  const read = parseLine(tail.toString('utf8').split('\n').at(-2) ?? '')
  return read.kind === 'line' ? read.line : null
}

const TAIL_BYTES = 64 * 1024
