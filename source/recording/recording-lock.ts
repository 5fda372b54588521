import { randomUUID } from 'node:crypto'
import { readFileSync, rmSync } from 'node:fs'
import { link, lstat, open, readFile, readlink, rename, rm, stat, utimes } from 'node:fs/promises'
import { hostname } from 'node:os'
import { isProcessAlive } from '../basics/process-ids.ts'
import { MINUTE_MS, SECOND_MS } from '../basics/time-units.ts'
import type { OpenFile } from './segment-chain.ts'

/** Prevents two processes from writing to the same recording. */
export type RecordingLock = {
  /**
   * Shows that this process still exists to processes on other machines or in other containers. Resolves with false if
   * another process has taken the lock over.
   */
  readonly renew: () => Promise<boolean>
  /** Never rejects: a lock that can't be deleted expires. */
  readonly release: () => Promise<void>
}

type LockResult =
  /** `owner`: the user ID of new files in this folder. On NFS or vfat it can differ from that of the process. */
  | { readonly ok: true; readonly lock: RecordingLock; readonly owner: number }
  /** `text`: the reason why nothing can be recorded to the file, as a sentence. */
  | { readonly ok: false; readonly text: string }

/**
 * Creates the lock of a recording, a file beside it. It replaces an expired lock: its process does not exist any more,
 * or it is on another machine or in another container and has not renewed the lock for a while. A lock of another user
 * is never replaced. Rejects with the system's error.
 */
export async function lockRecording(file: string, openFile: OpenFile = open): Promise<LockResult> {
  const name = `${file}.lock`
  const started = await readStartTime(process.pid)
  const content = JSON.stringify({ pid: process.pid, host: hostname(), namespace: await pidNamespace(), started })
  const tempName = createTempName(name)
  const removeOnExit = () => {
    try {
      rmSync(tempName, { force: true })
      if (readFileSync(name, 'utf8') === content) rmSync(name)
    } catch {
      // An error would change the exit code.
    }
  }
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    process.once('exit', removeOnExit)
    const { isCreated, owner } = await createLock(name, tempName, content, openFile).finally(() =>
      process.off('exit', removeOnExit),
    )
    if (isCreated) {
      process.once('exit', removeOnExit)
      return {
        ok: true,
        owner,
        lock: {
          renew: async () => {
            const found = await readText(name)
            if (found !== null && found !== content) return false
            if (found === null) await createLock(name, tempName, content, openFile).catch(() => {})
            else await utimes(name, Date.now() / SECOND_MS, Date.now() / SECOND_MS).catch(() => {})
            return true
          },
          release: async () => {
            if ((await readText(name)) === content) await rm(name, { force: true }).catch(() => {})
            process.off('exit', removeOnExit)
          },
        },
      }
    }
    const holderUserId = await lstat(name).then(
      ({ uid }) => uid,
      () => owner,
    )
    if (holderUserId !== owner) {
      const text = `${name} belongs to another user (ID ${holderUserId}), who may be recording: record to another file`
      return { ok: false, text }
    }
    const found = await readText(name)
    if (found === null) continue
    const holder = await findHolder(name, found)
    if (holder !== null) return { ok: false, text: explainInUse(file, holder) }
    await removeExpiredLock(name, found)
  }
  return { ok: false, text: explainInUse(file, 'another swarmtop') }
}

/** Whether a process is writing to the recording now. */
export async function isBeingRecorded(file: string): Promise<boolean> {
  const name = `${file}.lock`
  const found = await readText(name)
  return found !== null && (await findHolder(name, found)) !== null
}

const explainInUse = (file: string, holder: string): string => `${file} is in use by ${holder}: record to another file`

const MAX_ATTEMPTS = 5

/**
 * Creates a complete lock or none: an empty one, left by a full disk or a killed process, would block the next run.
 * File systems without hard links can't guarantee this.
 */
async function createLock(name: string, tempName: string, content: string, openFile: OpenFile): Promise<Created> {
  const owner = await writeNewFile(tempName, content, openFile)
  try {
    await link(tempName, name)
    return { isCreated: true, owner }
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    if (code === 'EEXIST') return { isCreated: false, owner }
    if (!LINKS_UNSUPPORTED.has(code)) throw error
  } finally {
    await rm(tempName, { force: true })
  }
  try {
    await writeNewFile(name, content, openFile)
    return { isCreated: true, owner }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return { isCreated: false, owner }
    throw error
  }
}

const LINKS_UNSUPPORTED: ReadonlySet<string> = new Set(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK'])

/** `owner`: the user ID that the file system has given to the new file. */
type Created = { readonly isCreated: boolean; readonly owner: number }

async function writeNewFile(name: string, content: string, openFile: OpenFile): Promise<number> {
  const handle = await openFile(name, 'wx', 0o600)
  try {
    await handle.writeFile(content)
    return (await handle.stat()).uid
  } catch (error) {
    await rm(name, { force: true })
    throw error
  } finally {
    await handle.close()
  }
}

/** Process IDs would not be unique: two machines or containers can have the same ones. */
const createTempName = (name: string): string => `${name}.${randomUUID()}`

const readText = (name: string): Promise<string | null> => readFile(name, 'utf8').catch(() => null)

/** Returns a description of the process that holds the lock, or `null` if the lock has expired. */
async function findHolder(name: string, found: string): Promise<string | null> {
  const { pid, host, namespace, started } = parseLock(found)
  const renewedAt = await stat(name).then(
    ({ mtimeMs }) => mtimeMs,
    () => 0,
  )
  const isExpired = Date.now() - renewedAt > EXPIRES_AFTER_MS
  // The lock is being written, or its process was killed while it wrote the lock.
  if (pid === null) return isExpired ? null : 'another swarmtop'
  const isSameMachine = host === hostname() && namespace === (await pidNamespace())
  if (!isSameMachine) return isExpired ? null : `a swarmtop on ${host}, process ${pid}`
  // Without start times, another process may have the same ID: the lock must also have been renewed.
  const isHeld = isProcessAlive(pid) && (started === '' ? !isExpired : started === (await readStartTime(pid)))
  return isHeld ? `another swarmtop, process ${pid}` : null
}

/** Several times the interval at which the recorder renews the lock. */
const EXPIRES_AFTER_MS = MINUTE_MS

type LockContent = {
  readonly pid: number | null
  readonly host: string
  readonly namespace: string
  readonly started: string
}

function parseLock(text: string): LockContent {
  try {
    const { pid, host, namespace, started } = JSON.parse(text) as Readonly<Record<string, unknown>>
    if (!Number.isSafeInteger(pid) || (pid as number) <= 0) throw new Error('no process')
    return { pid: pid as number, host: String(host), namespace: String(namespace), started: String(started) }
  } catch {
    return { pid: null, host: '', namespace: '', started: '' }
  }
}

/** Two containers can have the same host name and the same process IDs. Returns `''` on systems without namespaces. */
const pidNamespace = (): Promise<string> => readlink('/proc/self/ns/pid').catch(() => '')

/**
 * Returns the start time of a process in clock ticks, or `''` if the system has no `/proc`. Process IDs are reused, so
 * an ID alone does not identify a process.
 * Source: proc_pid_stat(5), field 22
 */
async function readStartTime(pid: number): Promise<string> {
  const text = await readText(`/proc/${pid}/stat`)
  return text?.slice(text.lastIndexOf(')') + 2).split(' ')[19] ?? ''
}

/**
 * Two processes can find the same expired lock. The slower one must not delete the new lock of the other, so it renames
 * the file and checks the content first.
 */
async function removeExpiredLock(name: string, found: string): Promise<void> {
  const tempName = createTempName(name)
  try {
    await rename(name, tempName)
  } catch {
    return
  }
  if ((await readText(tempName)) === found) await rm(tempName, { force: true })
  else await rename(tempName, name).catch(() => {})
}
