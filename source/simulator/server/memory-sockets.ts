import { createServer, type RequestListener } from 'node:http'
import { Duplex } from 'node:stream'
import type { SocketBackend, SocketListener, UpgradeListener } from './unix-sockets.ts'

/** Sockets inside this process. They transfer data in the same order in every run. */
export type MemorySockets = {
  readonly backend: SocketBackend
  /** Opens a connection and returns it immediately. It fails with `ENOENT` if no server listens at `path`. */
  readonly connect: (path: string) => Duplex
  /** Counts writes, connections and closed ends on all sockets. While the number is constant, no data is in transit. */
  readonly activityCount: () => number
}

export function createMemorySockets(): MemorySockets {
  const listeners = new Map<string, (connection: Duplex) => void>()
  let activity = 0
  const countActivity = () => {
    activity += 1
  }

  return {
    backend: {
      prepare: async () => {},
      listen: async (path, onRequest, onUpgrade) => {
        const { accept, close } = startServer(onRequest, onUpgrade)
        listeners.set(path, accept)
        return {
          close: async () => {
            if (listeners.get(path) === accept) listeners.delete(path)
            countActivity()
            await close()
          },
        }
      },
    },
    connect: path => {
      countActivity()
      const [here, there] = createConnection(countActivity)
      const accept = listeners.get(path)
      if (accept === undefined) {
        const error = Object.assign(new Error(`connect ENOENT ${path}`), { code: 'ENOENT' })
        process.nextTick(() => here.destroy(error))
      } else process.nextTick(() => accept(there))
      return here
    },
    activityCount: () => activity,
  }
}

/** Timeouts are off because they would follow the real clock instead of the simulated one. */
const SERVER_OPTIONS = { requestTimeout: 0, headersTimeout: 0, keepAliveTimeout: 0, maxHeaderSize: 1024 * 1024 }

function startServer(
  onRequest: RequestListener,
  onUpgrade: UpgradeListener | undefined,
): SocketListener & { readonly accept: (connection: Duplex) => void } {
  const server = createServer(SERVER_OPTIONS, onRequest)
  if (onUpgrade !== undefined) server.on('upgrade', onUpgrade)
  const connections = new Set<Duplex>()
  return {
    accept: connection => {
      connections.add(connection)
      connection.on('close', () => connections.delete(connection))
      server.emit('connection', connection)
    },
    close: async () => {
      for (const connection of connections) connection.destroy()
    },
  }
}

/** Returns the client's and the server's end. The server can still answer after the client has finished writing. */
function createConnection(countActivity: () => void): readonly [Duplex, Duplex] {
  const [client, server] = [new ConnectionEnd(countActivity, false), new ConnectionEnd(countActivity, true)]
  client.connectTo(server)
  server.connectTo(client)
  return [client, server]
}

class ConnectionEnd extends Duplex {
  readonly #countActivity: () => void
  #other: ConnectionEnd | null = null
  /** Completes a write that waits for space in the buffer of the other end. */
  #resumeWrite: (() => void) | null = null

  constructor(countActivity: () => void, allowHalfOpen: boolean) {
    super({ allowHalfOpen })
    this.#countActivity = countActivity
  }

  connectTo(other: ConnectionEnd): void {
    this.#other = other
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.#countActivity()
    if (this.#other === null || this.#other.receive(chunk)) done()
    else this.#resumeWrite = done
  }

  override _final(done: () => void): void {
    this.#countActivity()
    this.#other?.receive(null)
    done()
  }

  override _read(): void {
    this.#other?.resumeWrite()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#countActivity()
    const other = this.#other
    this.#other = null
    other?.receive(null)
    other?.resumeWrite()
    done(error)
  }

  /** Returns false if the buffer is full. Drops data that arrives after the end of the stream. */
  receive(chunk: Buffer | null): boolean {
    if (this.destroyed || this.readableEnded) return true
    return this.push(chunk)
  }

  resumeWrite(): void {
    const resumeWrite = this.#resumeWrite
    this.#resumeWrite = null
    resumeWrite?.()
  }

  /** Node's HTTP server calls these methods of a socket. They have no effect here. */
  setTimeout = () => this
  setKeepAlive = () => this
  setNoDelay = () => this
  ref = () => this
  unref = () => this
}
