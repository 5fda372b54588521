import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { lstat, mkdir, rm, stat } from 'node:fs/promises'
import { createServer, type IncomingMessage, type RequestListener } from 'node:http'
import { dirname } from 'node:path'
import type { Duplex } from 'node:stream'
import { isSocketInUse, maxSocketPathBytes } from '../../basics/socket-paths.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'

/** Creates the sockets of a simulation. */
export type SocketBackend = {
  /**
   * Prepares the directory for sockets at `paths`, beginning with `control.sock`. Throws a `ListenError` if this fails.
   */
  readonly prepare: (directory: string, paths: readonly string[]) => Promise<void>
  readonly listen: (path: string, onRequest: RequestListener, onUpgrade?: UpgradeListener) => Promise<SocketListener>
}

/** Receives a request with the header `Upgrade`, its connection, and the data that has arrived after the request. */
export type UpgradeListener = (incoming: IncomingMessage, socket: Duplex, head: Buffer) => void

export type SocketListener = {
  /**
   * Ends every connection and closes the server, which removes its socket. The path must not be removed afterwards: it
   * may belong to another server already.
   */
  readonly close: () => Promise<void>
}

/** Unix sockets in a directory that is created for them. */
export const UNIX_SOCKETS: SocketBackend = {
  prepare: async (directory, paths) => {
    checkFileLimit(paths.length)
    for (const path of paths) checkPathLength(path)
    await prepareDirectory(directory)
    const [control] = paths
    if (control !== undefined && (await isSocketInUse(control))) {
      throw new ListenError(`A simulation is already running in ${directory}: stop it, or use another folder`)
    }
  },
  listen: listenOnSocket,
}

/** The message names the socket or folder and says how to solve the problem. */
export class ListenError extends Error {}

/** Limits for receiving a request. Answers have no time limit. */
const REQUEST_LIMITS = {
  headersTimeout: 10_000,
  requestTimeout: 30_000,
  connectionsCheckingInterval: 2_000,
  keepAliveTimeout: MINUTE_MS,
}
/** dockerode sends a service's spec in the URL as well as in the body. */
const MAX_HEADER_BYTES = 1024 * 1024
const MAX_CONNECTIONS = 512

/** Listens on a unix socket that only its owner can use. Replaces a socket that an ended process has left behind. */
export async function listenOnSocket(
  path: string,
  onRequest: RequestListener,
  onUpgrade?: UpgradeListener,
): Promise<SocketListener> {
  checkPathLength(path)
  await removeStaleSocket(path)
  const server = createServer({ ...REQUEST_LIMITS, maxHeaderSize: MAX_HEADER_BYTES }, onRequest)
  server.maxConnections = MAX_CONNECTIONS
  // The server does not close upgraded connections itself.
  const upgraded = new Set<Duplex>()
  if (onUpgrade !== undefined)
    server.on('upgrade', (incoming, socket, head) => {
      upgraded.add(socket.once('close', () => upgraded.delete(socket)))
      onUpgrade(incoming, socket, head)
    })
  // The umask also applies to folders that other threads create meanwhile, so it must leave the owner all rights.
  const umask = process.umask(0o077)
  try {
    server.listen(path)
  } finally {
    process.umask(umask)
  }
  await once(server, 'listening').catch(error => {
    throw new ListenError(`Can't listen on ${path}: ${error.message}`)
  })
  chmodSync(path, 0o600)
  return {
    close: async () => {
      if (!server.listening) return
      server.close()
      server.closeAllConnections()
      for (const socket of upgraded) socket.destroy()
      await once(server, 'close')
    },
  }
}

/** Open files that are reserved for connections and for the program itself. */
const SPARE_FILES = 100

/** Throws if this process may open fewer files than its sockets need. Node has raised the soft limit already. */
function checkFileLimit(sockets: number): void {
  if (sockets < SPARE_FILES) return
  const limit = readFileLimit()
  if (sockets + SPARE_FILES <= limit) return
  throw new ListenError(
    `${sockets - 1} machines need ${sockets + SPARE_FILES} open files, but the limit is ${limit}: raise it (ulimit -Hn shows it), or simulate fewer machines`,
  )
}

function readFileLimit(): number {
  // Without this, the report resolves host names.
  Object.assign(process.report, { excludeNetwork: true })
  const { userLimits } = process.report.getReport() as {
    readonly userLimits?: { readonly open_files?: { soft: unknown } }
  }
  const soft = userLimits?.open_files?.soft
  return typeof soft === 'number' ? soft : Number.POSITIVE_INFINITY
}

function checkPathLength(path: string): void {
  if (Buffer.byteLength(path) <= maxSocketPathBytes()) return
  throw new ListenError(`The socket path is longer than ${maxSocketPathBytes()} bytes, use a shorter folder: ${path}`)
}

async function removeStaleSocket(path: string): Promise<void> {
  const found = await lstat(path).catch(() => null)
  if (found === null) return
  if (!found.isSocket()) throw new ListenError(`${path} exists and is not a socket: remove it, or use another folder`)
  if (await isSocketInUse(path)) throw new ListenError(`${path} is in use by another process`)
  await rm(path)
}

const GROUP_AND_OTHERS = 0o077

/**
 * Creates the directory of the sockets if it is missing. Anyone who can open a socket controls the swarm behind it, so
 * a directory that other users can open is refused. Its mode is not changed, because it may be shared on purpose.
 */
async function prepareDirectory(directory: string): Promise<void> {
  await makeDirectory(directory).catch(error => {
    if (error.code === 'EEXIST' || error.code === 'ENOTDIR') throw new ListenError(`${directory} is not a folder`)
    throw new ListenError(`Can't create ${directory}: ${error.message}`)
  })
  const found = await stat(directory)
  if (!found.isDirectory()) throw new ListenError(`${directory} is not a folder`)
  const { mode, uid } = found
  // If the path is a symbolic link, its owner could replace the directory at any time.
  const owners = [uid, (await lstat(directory)).uid]
  if (owners.some(owner => owner !== process.getuid?.()))
    throw new ListenError(`${directory} belongs to another user: use a folder of your own`)
  if ((mode & GROUP_AND_OTHERS) !== 0) {
    throw new ListenError(`Other users can open ${directory}: run chmod 700 on it, or use a new folder`)
  }
}

/** Creates one level after the other. Node's `recursive` option never returns for a path below /proc. */
async function makeDirectory(directory: string): Promise<void> {
  const exists = await stat(directory).then(
    () => true,
    () => false,
  )
  if (exists) return
  const parent = dirname(directory)
  if (parent !== directory) await makeDirectory(parent)
  await mkdir(directory, { mode: 0o700 })
}
