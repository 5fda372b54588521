import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { createServer } from 'node:net'
import { type Duplex, pipeline } from 'node:stream'
import { removeSocketOnExit } from '../watchdog.ts'
import { createControlPath } from './ssh-master.ts'

/** Offers an engine on a unix socket that only this user can open, until `use` ends. `use` receives its URL. */
export async function withLocalSocket<T>(connect: () => Duplex, use: (url: string) => Promise<T>): Promise<T> {
  const path = createControlPath()
  if (path === null) throw new Error("can't create a socket for the docker CLI; set TMPDIR to a writable folder")
  const removeSocket = removeSocketOnExit(path)
  // The client reports a connection that has failed.
  const server = createServer(client => void pipeline(client, connect(), client, () => {}))
  try {
    await once(server.listen(path), 'listening')
    chmodSync(path, 0o600)
    return await use(`unix://${path}`)
  } finally {
    server.close()
    removeSocket()
  }
}
