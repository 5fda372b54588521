import { mkdirSync, realpathSync, type Stats, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join } from 'node:path'

/**
 * Returns the folder for the compile cache and creates it if it is missing. swarmtop runs the code in it, so no other
 * user may write to it or replace it. Null if another user could, or if the folder can't be created.
 */
export function openCacheFolder(environment: NodeJS.ProcessEnv): string | null {
  const { SWARMTOP_COMPILE_CACHE, XDG_CACHE_HOME } = environment
  const parent = SWARMTOP_COMPILE_CACHE || join(XDG_CACHE_HOME || join(homedir(), '.cache'), 'swarmtop')
  const user = process.geteuid?.()
  // Windows does not use file modes.
  if (user === undefined) return parent
  try {
    // Uses a subfolder, because the parent may already contain files of other users.
    const folder = makeFolder(join(parent, 'compiled'), user)
    const { uid, mode } = statSync(folder)
    return uid === user && (mode & GROUP_AND_OTHERS) === 0 && isSafePath(dirname(folder), user) ? folder : null
  } catch {
    return null
  }
}

const GROUP_AND_OTHERS = 0o077

/** Returns the path without symbolic links, which could lead elsewhere a moment later. */
function makeFolder(path: string, user: number): string {
  try {
    return realpathSync.native(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
  const parent = makeFolder(dirname(path), user)
  if (!isSafePath(parent, user)) throw new Error(`Others can replace what is in ${parent}`)
  const folder = join(parent, basename(path))
  mkdirSync(folder, 0o700)
  return folder
}

/** Whether only this user and root can replace what this user has in the folder. */
function isSafePath(folder: string, user: number): boolean {
  const parent = dirname(folder)
  return isSafe(statSync(folder), user) && (parent === folder || isSafePath(parent, user))
}

function isSafe({ uid, gid, mode }: Stats, user: number): boolean {
  if (uid !== user && uid !== 0) return false
  if ((mode & STICKY) !== 0) return true
  // Systems that give each user a group of the same number let that group write: the umask is 002 there.
  const isOwnGroup = uid !== 0 && gid === uid
  return (mode & (isOwnGroup ? 0o002 : 0o022)) === 0
}

const STICKY = 0o1000
