import { readFile, statfs } from 'node:fs/promises'
import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { ApiInfo } from '../../swarm/api/info.ts'
import { chooseFullerDisk, type DiskSpace } from '../../swarm/nodes/health.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import type { Endpoint } from '../endpoints/endpoint.ts'
import { CONTAINERD, type NodeSession } from './node-session.ts'

export type StorageInfo = ApiInfo & {
  readonly DockerRootDir?: string
  readonly DriverStatus?: readonly (readonly string[])[]
  readonly Containerd?: { readonly Address?: string }
}

export async function measureRemoteDisk(
  session: NodeSession,
  info: StorageInfo,
  signal: AbortSignal,
): Promise<DiskSpace | null> {
  const runDf = (word: 'disk' | 'containerd'): Promise<DiskSpace | null> =>
    session.run(word, signal).then(parseDf, () => null)
  return chooseFullerDisk(await runDf('disk'), hasSeparateImageStore(info) ? await runDf('containerd') : null)
}

function parseDf(output: Buffer): DiskSpace | null {
  const [, usedKib, freeKib] = /\s(\d{1,15})\s+(\d{1,15})\s+\d+%\s/.exec(output.toString()) ?? []
  if (freeKib === undefined) return null
  return { freeBytes: Number(freeKib) * 1024, totalBytes: (Number(usedKib) + Number(freeKib)) * 1024 }
}

/** A socket may also lead to a virtual machine or through a tunnel. The same paths are other files there. */
export const runsOnThisMachine = (endpoint: Endpoint, info: StorageInfo): boolean =>
  endpoint.kind === 'unix' &&
  (info.Name === hostname() || dirname(asText(info.DockerRootDir)) === dirname(endpoint.path))

export async function measureLocalDisk(
  endpoint: Endpoint,
  info: StorageInfo,
  containerd = CONTAINERD,
): Promise<DiskSpace | null> {
  if (!runsOnThisMachine(endpoint, info)) return null
  const store = hasSeparateImageStore(info) ? await measureFolder(await findContainerdRoot(containerd)) : null
  return chooseFullerDisk(await measureFolder(asText(info.DockerRootDir)), store)
}

/** Plugins have a `root` too, in the sections of the file. */
async function findContainerdRoot({ configFile, defaultRoot }: typeof CONTAINERD): Promise<string> {
  const [topLevel = ''] = (await readFile(configFile, 'utf8').catch(() => '')).split(/^ *\[/m)
  return /^ *root *= *["'](\/[^"']*)/m.exec(topLevel)?.[1] ?? defaultRoot
}

async function measureFolder(path: string): Promise<DiskSpace | null> {
  const space = await statfs(path).catch(() => null)
  if (space === null) return null
  const { bsize, blocks, bfree, bavail } = space
  return { freeBytes: bavail * bsize, totalBytes: (blocks - bfree + bavail) * bsize }
}

/**
 * Whether the system's containerd stores the images. A containerd that the engine starts itself has another socket, and
 * its folder is inside Docker's. Engines report the socket since API 1.46.
 */
function hasSeparateImageStore(info: StorageInfo): boolean {
  const socket = asText(asObject(info.Containerd).Address)
  return (
    readDriverStatus(info, 'driver-type').startsWith('io.containerd.snapshotter') &&
    (socket === '' || /^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\//.test(socket))
  )
}

/** Only the storage driver devicemapper and the simulator report their space. */
export function readDriverSpace(info: StorageInfo): DiskSpace | null {
  const freeBytes = readDriverBytes(info, 'Data Space Available')
  const totalBytes = readDriverBytes(info, 'Data Space Total')
  return freeBytes === null || totalBytes === null ? null : { freeBytes, totalBytes }
}

/** The units are powers of 1000. */
export function readDriverBytes(info: StorageInfo, name: string): number | null {
  const [, amount, unit = ''] = /^(\d{1,7}(?:\.\d{1,9})?) ?([kMGT]?)B$/.exec(readDriverStatus(info, name)) ?? []
  return amount === undefined ? null : Math.round(Number(amount) * 1000 ** ['', 'k', 'M', 'G', 'T'].indexOf(unit))
}

export const readDriverStatus = ({ DriverStatus }: StorageInfo, name: string): string =>
  asText(asList(DriverStatus).find(pair => asList(pair)[0] === name)?.[1])
