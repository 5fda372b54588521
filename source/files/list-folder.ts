import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { compareNaturally } from '../basics/text.ts'

/** The names in a folder, sorted. Folders and links to folders end with `/`. A folder that can't be read is empty. */
export async function listFolder(path: string): Promise<readonly string[]> {
  const entries = await readdir(path, { withFileTypes: true }).catch(() => [])
  const names = entries.map(async entry => {
    const target = entry.isSymbolicLink() ? await stat(join(path, entry.name)).catch(() => entry) : entry
    return target.isDirectory() ? `${entry.name}/` : entry.name
  })
  return (await Promise.all(names)).toSorted(compareNaturally)
}
