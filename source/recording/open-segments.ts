import { type FileHandle, open, stat } from 'node:fs/promises'
import { isSameList } from '../basics/objects.ts'
import { type BufferedPipe, openBufferedPipe } from '../files/buffered-pipe.ts'
import { type ByteSource, CHUNK_BYTES } from './read-decompressed.ts'
import { isBeingRecorded } from './recording-lock.ts'
import { listSegments, segmentName } from './segment-files.ts'

/** The segments of a recording at one moment. They give the same data at each reading, also while it is recorded. */
export type OpenSegments = AsyncDisposable & {
  /** Oldest first. */
  readonly list: readonly OpenSegment[]
  /** Sentences about segments that are left out. */
  readonly notices: readonly string[]
}

/** If the file could not be opened, `read` rejects with the system's error. */
export type OpenSegment = ByteSource & {
  readonly name: string
  /** 0 for a pipe. */
  readonly sizeBytes: number
  /** A recorder was writing to the segment, so its data may end anywhere. */
  readonly isGrowing: boolean
}

/** Opens a recording for reading. A pipe is one segment. `pipe`: the result of `openBufferedPipe`, if the caller has it. */
export async function openSegments(file: string, pipe?: BufferedPipe | null): Promise<OpenSegments> {
  const source = pipe === undefined ? await openBufferedPipe(file) : pipe
  if (source === null) return openFiles(file, MAX_ATTEMPTS)
  return {
    list: [{ name: file, sizeBytes: 0, isGrowing: false, read: end => source.read(end) }],
    notices: [],
    [Symbol.asyncDispose]: async () => source.close(),
  }
}

const MAX_ATTEMPTS = 10

/** Starts again if a recorder has renamed or deleted a file meanwhile: a segment could be missing, or open twice. */
async function openFiles(file: string, attempts: number): Promise<OpenSegments> {
  const isRecorded = await isBeingRecorded(file)
  const { names, detached } = await listNames(file)
  const files = await Promise.all(names.map(openFile))
  const close = async () => void (await Promise.all(files.map(({ handle }) => handle?.close())))
  const presentInodes = await Promise.all((await listNames(file)).names.map(findInode))
  const openInodes = files.map(({ inode }) => inode)
  if (attempts > 1 && !isSameList(presentInodes, openInodes)) {
    await close()
    return openFiles(file, attempts - 1)
  }
  return {
    list: files.map(({ name, sizeBytes, read }) => ({ name, sizeBytes, read, isGrowing: isRecorded && name === file })),
    notices: detached === null ? [] : [`Skipped ${detached}: parts between it and the others are missing`],
    [Symbol.asyncDispose]: close,
  }
}

/** Without a segment, the list has FILE anyway, so that opening it gives the system's error. */
async function listNames(file: string): Promise<{ names: readonly string[]; detached: string | null }> {
  const { ages, detached } = await listSegments(file)
  return { names: ages.length === 0 ? [file] : ages.map(age => segmentName(file, age)), detached }
}

type SegmentFile = Omit<OpenSegment, 'isGrowing'> & {
  readonly handle: FileHandle | null
  readonly inode: number | null
}

async function openFile(name: string): Promise<SegmentFile> {
  try {
    const handle = await open(name)
    const { size, ino } = await handle.stat()
    return { name, sizeBytes: size, handle, inode: ino, read: (end = size) => readChunks(handle, Math.min(end, size)) }
  } catch (error) {
    const read = (): never => {
      throw error
    }
    return { name, sizeBytes: 0, handle: null, inode: await findInode(name), read }
  }
}

const findInode = async (name: string): Promise<number | null> => (await stat(name).catch(() => null))?.ino ?? null

/** A stream of the handle would close it when a reader stops early. */
async function* readChunks(handle: FileHandle, end: number): AsyncGenerator<Buffer> {
  for (let position = 0; position < end;) {
    const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - position))
    const { bytesRead } = await handle.read({ buffer, position })
    if (bytesRead === 0) return
    position += bytesRead
    yield buffer.subarray(0, bytesRead)
  }
}
