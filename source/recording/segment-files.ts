import type { Stats } from 'node:fs'
import { lstat, open, readdir } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import { isJsonObject, parseJsonOrNull } from '../basics/objects.ts'
import { FORMAT_VERSION, isStartOfHeader, MAX_HEADER_BYTES } from './line.ts'
import { readDecompressed, toByteSource } from './read-decompressed.ts'

/** Returns the name of a segment. `age`: the number of newer segments, 0 for `file` itself. */
export const segmentName = (file: string, age: number): string => (age === 0 ? file : `${file}.${age}`)

/**
 * Returns the ages of the existing segments of a recording, the oldest first. The current segment and one of the others
 * may be missing: a process can be killed while it renames them. `detached`: the first file after more than one missing
 * segment, or `null`. It is not read, and continuing the recording would overwrite it.
 */
export async function listSegments(
  file: string,
): Promise<{ readonly ages: readonly number[]; readonly detached: string | null }> {
  const names = new Set(await readdir(dirname(file)).catch(() => []))
  const existing = Array.from({ length: MAX_SEGMENTS }, (_, age) => age).filter(age =>
    names.has(segmentName(basename(file), age)),
  )
  const countMissingBefore = (age: number) => age - existing.filter(other => other > 0 && other < age).length - 1
  const detached = existing.find(age => countMissingBefore(age) > 1)
  return {
    ages: existing.filter(age => detached === undefined || age < detached).toReversed(),
    detached: detached === undefined ? null : segmentName(file, detached),
  }
}

/** Files with a higher number are not segments, but for example copies named after a date. */
export const MAX_SEGMENTS = 100

/** Identifies a file even after it was renamed. */
export type FileIdentity = { readonly dev: number; readonly ino: number }

/** Resolves with `null` if no file has this name. Rejects with the system's other errors. */
export const lstatOrNull = (name: string): Promise<Stats | null> =>
  lstat(name).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null
    throw error
  })

/** The result of inspecting a file that may be a segment. */
export type InspectedSegment =
  | { readonly kind: 'missing' }
  /** The file has no data, or only the incomplete first line of a killed process. It can be overwritten. */
  | { readonly kind: 'empty'; readonly identity: FileIdentity }
  /**
   * `keptBytes`: the length up to the last complete line, where writing can continue. `null` if the file must not be
   * continued: it is an older segment, or it is compressed and either incomplete or too large to check.
   */
  | {
      readonly kind: 'segment'
      readonly identity: FileIdentity
      readonly bytes: number
      readonly isCompressed: boolean
      readonly keptBytes: number | null
    }
  /** `text`: the reason why nothing may be written there, as a sentence. */
  | { readonly kind: 'refused'; readonly text: string }

/**
 * Inspects a file without changing it. Of an older segment only the first line is read. Files of other users than
 * `owner` are refused, because those users could read the recording whatever the file's mode is. Rejects with the
 * system's error.
 */
export async function inspectSegment(
  name: string,
  { isOlder, owner }: { readonly isOlder: boolean; readonly owner: number },
): Promise<InspectedSegment> {
  const found = await lstatOrNull(name)
  if (found === null) return { kind: 'missing' }
  if (found.isSymbolicLink()) return refuse(`${name} is a symbolic link: use the path of its target`)
  if (!found.isFile()) return refuse(`${name} is not a regular file: record to another file`)
  if (found.uid !== owner) {
    return refuse(
      `${name} belongs to another user (ID ${found.uid}), who could read the recording: record to another file`,
    )
  }
  const identity = { dev: found.dev, ino: found.ino }
  if (found.size === 0) return { kind: 'empty', identity }
  const { text, isComplete, isCompressed } = await readFirstLine(name)
  if (!isComplete && isPartialHeader(text) && (text !== '' || (await hasOurGzipHeader(name))))
    return { kind: 'empty', identity }
  const refusal = explainRefusal(name, text)
  if (refusal !== null) return refuse(refusal)
  if (!isComplete) return { kind: 'empty', identity }
  const canContinue = !isOlder && !(isCompressed && found.size > MAX_CONTINUED_GZIP_BYTES)
  return {
    kind: 'segment',
    identity,
    bytes: found.size,
    isCompressed,
    keptBytes: canContinue ? await measureCompletePart(name, found.size) : null,
  }
}

/** Recording starts only after the file was decompressed to check it, which takes too long for larger files. */
const MAX_CONTINUED_GZIP_BYTES = 2 * 1024 * 1024

const refuse = (text: string): InspectedSegment => ({ kind: 'refused', text })

/** True if a killed process can have written the text as the first part of a header. */
const isPartialHeader = (text: string): boolean =>
  text.length < MAX_HEADER_BYTES && isStartOfHeader(text) && parseJsonOrNull(text) === null

/** Recognises our own file if it was cut off so early that nothing can be decompressed. */
async function hasOurGzipHeader(name: string): Promise<boolean> {
  const handle = await open(name)
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(OUR_GZIP_HEADER.length), 0, OUR_GZIP_HEADER.length, 0)
    return OUR_GZIP_HEADER.subarray(0, bytesRead).equals(buffer.subarray(0, bytesRead))
  } finally {
    await handle.close()
  }
}

/** Deflate, without a file name or a time. */
const OUR_GZIP_HEADER = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0])

/** `text`: the first line, or its existing part if it has no line end. */
type FirstLine = { readonly text: string; readonly isComplete: boolean; readonly isCompressed: boolean }

async function readFirstLine(name: string): Promise<FirstLine> {
  let start = Buffer.alloc(0)
  const { isCompressed } = await readDecompressed(toByteSource(name), async bytes => {
    start = Buffer.concat([start, bytes])
    return !bytes.includes(NEWLINE) && start.length < MAX_HEADER_BYTES
  })
  const end = start.indexOf(NEWLINE)
  const isComplete = end >= 0
  return { text: start.subarray(0, isComplete ? end : undefined).toString('utf8'), isComplete, isCompressed }
}

/** Returns the length up to the last line end, or `null` for a compressed file that is cut off. */
async function measureCompletePart(name: string, size: number): Promise<number | null> {
  let read = 0
  let lastEnd = 0
  const { isCompressed, isCut } = await readDecompressed(toByteSource(name), async bytes => {
    const end = bytes.lastIndexOf(NEWLINE)
    if (end >= 0) lastEnd = read + end + 1
    read += bytes.length
    return true
  })
  if (!isCompressed) return lastEnd
  return isCut ? null : size
}

const NEWLINE = 0x0a

/** Returns `null` if a recording with this first line can be continued. */
function explainRefusal(name: string, firstLine: string): string | null {
  const header = parseJsonOrNull(firstLine)
  if (!isJsonObject(header) || header.kind !== 'header' || typeof header.format !== 'number') {
    return `${name} is not a recording and was not changed: record to another file`
  }
  if (header.format > FORMAT_VERSION) {
    return `${name} was recorded by a newer swarmtop, ${String(header.tool)}: record to another file`
  }
  if (header.isScrubbed === true) return `${name} is an anonymised copy: record to another file`
  return null
}
