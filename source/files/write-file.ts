import { once } from 'node:events'
import { constants, rmSync, type Stats } from 'node:fs'
import { copyFile, type FileHandle, link, lstat, mkdir, open, rename, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type { Writable } from 'node:stream'
import { finished, pipeline } from 'node:stream/promises'
import { createGzip, type Gzip } from 'node:zlib'
import { explainWriteError, IS_A_FOLDER } from './file-error.ts'

/** Appends text to a file. Resolves when the stream accepts more text. */
export type AppendText = (text: string) => Promise<void>

/**
 * Creates a complete file or none, and its missing folders. Only the owner can read them. The file is compressed if its
 * name ends in `.gz`. `writeText` appends the text. If it resolves with false, the file is not created. Resolves with
 * null, or with a clause that says why the file can't be written.
 */
export function createFile(file: string, writeText: (append: AppendText) => Promise<boolean>): Promise<string | null> {
  return writeDraft(file, { makesFolder: true }, async (draft, handle) => {
    const output = handle.createWriteStream({ flush: true })
    const isComplete = await writeStream(output, file.endsWith('.gz') ? createGzip() : null, writeText)
    if (isComplete) await linkOrCopy(draft, file)
  })
}

/**
 * Replaces a file atomically: readers see the old content or the new one, even after a power cut. Only the owner can read
 * it, unless it `isPublic`: the umask then decides for a new file, and an existing one keeps its mode and, if possible,
 * its owner and group. Resolves with null, or with a clause that says why the file can't be written.
 */
export function replaceFile(
  file: string,
  content: string | AsyncIterable<string | Uint8Array>,
  { isPublic = false, makesFolder = false } = {},
): Promise<string | null> {
  return writeDraft(file, { makesFolder, isPublic }, async (draft, handle) => {
    const existing = await lstat(file).catch(() => null)
    for await (const part of typeof content === 'string' ? [content] : content) await handle.writeFile(part)
    // A symbolic link has no mode of its own. A regular file replaces it.
    if (isPublic && existing?.isFile()) await copyPermissions(existing, handle)
    await handle.sync()
    await rename(draft, file)
    await syncFolder(dirname(file))
  })
}

/** Resolves with null, or with a clause that says why `replaceFile` would fail. Leaves no file and no folder behind. */
export async function checkReplaceable(file: string, { makesFolder = false } = {}): Promise<string | null> {
  try {
    if ((await lstat(file)).isDirectory()) return IS_A_FOLDER
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return explainWriteError(error)
  }
  if (makesFolder && !(await isNameTaken(dirname(file)))) return checkReplaceable(dirname(file), { makesFolder })
  return writeDraft(file, { makesFolder: false }, async () => {})
}

export const isNameTaken = (file: string): Promise<boolean> =>
  lstat(file).then(
    () => true,
    () => false,
  )

/**
 * Gives a complete file a second name. Rejects with EEXIST if that name is taken. If the link fails for any other
 * reason, the file is copied. A copy is not atomic.
 */
async function linkOrCopy(file: string, name: string): Promise<void> {
  try {
    await link(file, name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw error
    await copyFile(file, name, constants.COPYFILE_EXCL)
  }
}

/** Opens a new file in the folder of `file`. Removes it when `write` is done or the process exits. */
async function writeDraft(
  file: string,
  { makesFolder, isPublic = false }: { readonly makesFolder: boolean; readonly isPublic?: boolean },
  write: (draft: string, handle: FileHandle) => Promise<void>,
): Promise<string | null> {
  // File names are limited to 255 bytes, and a UTF-16 unit can take three.
  const draft = join(dirname(file), `.${basename(file).slice(0, 60)}.${process.pid}.part`)
  const removeDraft = () => rmSync(draft, { force: true })
  process.once('exit', removeDraft)
  try {
    if (makesFolder) await mkdir(dirname(file), { recursive: true, mode: isPublic ? 0o777 : 0o700 })
    // A killed process with the same ID can have left a draft with another mode.
    await rm(draft, { force: true })
    const handle = await open(draft, 'wx', isPublic ? 0o666 : 0o600)
    try {
      await write(draft, handle)
    } finally {
      await handle.close()
    }
    return null
  } catch (error) {
    if (typeof (error as NodeJS.ErrnoException).syscall !== 'string') throw error
    return explainWriteError(error)
  } finally {
    await rm(draft, { force: true }).catch(() => {})
    process.off('exit', removeDraft)
  }
}

async function writeStream(
  output: Writable,
  compress: Gzip | null,
  writeText: (append: AppendText) => Promise<boolean>,
): Promise<boolean> {
  const input: Writable = compress ?? output
  const done = compress === null ? finished(output) : pipeline(compress, output)
  const failed = new Promise<never>((_, reject) => done.catch(reject))
  failed.catch(() => {})
  try {
    const append: AppendText = async text => {
      if (!input.write(text)) await Promise.race([once(input, 'drain'), failed])
    }
    const isComplete = await Promise.race([writeText(append), failed])
    input.end()
    await done
    return isComplete
  } finally {
    input.destroy()
    output.destroy()
  }
}

async function copyPermissions({ uid, gid, mode }: Stats, handle: FileHandle): Promise<void> {
  const hasGroup = await handle
    .chown(uid, gid)
    .catch(() => handle.chown(-1, gid))
    .then(
      () => true,
      () => false,
    )
  // If the group could not be kept, the new group gets only the permissions of all users.
  const groupMode = hasGroup ? mode & 0o070 : (mode & 0o007) << 3
  await handle.chmod((mode & 0o707) | groupMode)
}

/**
 * Makes a new file name survive a power cut. Skipped if the folder can't be read or the file system can't sync folders.
 */
async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r').catch(() => null)
  try {
    await handle?.sync()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error
  } finally {
    await handle?.close()
  }
}
