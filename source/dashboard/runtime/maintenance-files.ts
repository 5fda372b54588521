import { randomUUID } from 'node:crypto'
import { readdir, rename, rm } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { isProcessAlive } from '../../basics/process-ids.ts'
import { explainFileError } from '../../files/file-error.ts'
import { readTextFile } from '../../files/read-text-file.ts'
import { replaceFile } from '../../files/write-file.ts'
import { isNodeAway, type Maintenance } from '../../operations/maintenance/maintenance.ts'
import { formatMaintenanceFile, type MaintenanceSession } from '../../operations/maintenance/maintenance-file.ts'
import type { ParsedMaintenance } from '../../operations/maintenance/parse-maintenance-file.ts'
import type { OldScenarioFile, StoredMaintenance } from '../state/maintenance.ts'

export type LoadedMaintenance = { readonly found: StoredMaintenance | null; readonly error: string | null }

/** Identifies this session in the files that it saves. */
const ownSession = (): MaintenanceSession => ({ pid: process.pid, host: hostname(), id: SESSION_ID })

const SESSION_ID = randomUUID()

/**
 * Reads the file of a maintenance. A damaged file is renamed, so that the next maintenance can be saved and no data is
 * lost. `error`: a sentence that says so.
 */
export async function loadMaintenance(file: string, old?: OldScenarioFile): Promise<LoadedMaintenance> {
  const read = (await readNote(file)) ?? (old === undefined ? null : await adoptOldFile(file, old))
  if (read === null) return { found: null, error: null }
  if ('problem' in read) return { found: null, error: `Can't read the saved maintenance in ${file}: ${read.problem}` }
  if (read.ok)
    return { found: { maintenance: read.maintenance, otherSession: formatSession(read.session) }, error: null }
  const damagedFile = `${file}.damaged-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}`
  const problem = `The saved maintenance is damaged: ${read.reason}`
  try {
    await rename(file, damagedFile)
    return { found: null, error: `${problem}. The file was renamed to ${damagedFile}` }
  } catch (error) {
    return { found: null, error: `${problem}. Can't rename ${file}: ${explainFileError(error)}` }
  }
}

/**
 * Renames the old file and returns its note, if its nodes and one of its services are in this swarm. It does not name
 * its scenario.
 */
async function adoptOldFile(file: string, old: OldScenarioFile): Promise<ParsedMaintenance | null> {
  const read = await readNote(old.file)
  if (!read?.ok) return null
  const services = read.maintenance.standing?.services ?? []
  const names = new Set([...old.swarm.nodes, ...old.swarm.services].map(({ name }) => name))
  const isKnown = ({ name }: { readonly name: string }): boolean => names.has(name)
  const isOwn = read.maintenance.nodes.every(isKnown) && (services.length === 0 || services.some(isKnown))
  return isOwn
    ? rename(old.file, file).then(
        () => read,
        () => null,
      )
    : null
}

/**
 * Saves a maintenance in a file that only its owner can read. Unless `isTakenOver`, the file of another session stays
 * as it is. Resolves with null, or with a clause that says why the maintenance can't be saved.
 */
export async function saveMaintenance(
  file: string,
  maintenance: Maintenance,
  isTakenOver: boolean,
): Promise<string | null> {
  if (!isTakenOver && (await isFromOtherSession(file))) return 'another session has taken over'
  return replaceFile(file, formatMaintenanceFile(maintenance, ownSession()), { makesFolder: true })
}

/** The name of a manager that may be off for a maintenance through this host; `null` if there is none. */
export async function findStoredManager(folder: string, host: string): Promise<string | null> {
  const names = await readdir(folder).catch(() => [])
  for (const name of names.filter(one => /^maintenance-.*\.json$/.test(one))) {
    const read = await readNote(join(folder, name))
    if (!read?.ok || read.maintenance.standing?.host !== host) continue
    const away = read.maintenance.nodes.find(isNodeAway)
    if (read.maintenance.standing.nodes.some(({ nodeId, role }) => nodeId === away?.nodeId && role === 'manager'))
      return away?.name ?? null
  }
  return null
}

export async function removeMaintenance(file: string): Promise<void> {
  await rm(file, { force: true }).catch(() => {})
}

async function isFromOtherSession(file: string): Promise<boolean> {
  const read = await readNote(file)
  return read?.ok === true && read.session.id !== SESSION_ID
}

const MAX_FILE_BYTES = 16 * 1024 * 1024

type ReadFailed = { readonly ok: false; readonly problem: string }

/** Null if there is no file. The parser is large, so it is loaded only for a file. */
async function readNote(file: string): Promise<ParsedMaintenance | ReadFailed | null> {
  const read = await readTextFile(file, { maxBytes: MAX_FILE_BYTES })
  if (!read.ok) return read.code === 'ENOENT' ? null : { ok: false, problem: read.reason }
  const { parseMaintenanceFile } = await import('../../operations/maintenance/parse-maintenance-file.ts')
  return parseMaintenanceFile(read.text)
}

/**
 * Returns '' unless the session is another running process on this machine. Processes of other machines can't be
 * checked.
 */
function formatSession({ pid, host }: MaintenanceSession): string {
  const { pid: own, host: here } = ownSession()
  if (host !== here || pid === own || !isProcessAlive(pid)) return ''
  return `Another session here (process ${pid})`
}
