import { connect } from 'node:net'
import { join } from 'node:path'

/** The longest path of a unix socket. The system silently truncates longer ones. Source: `sun_path` in sys/un.h */
export const maxSocketPathBytes = (platform: NodeJS.Platform = process.platform): number =>
  platform === 'linux' ? 107 : PORTABLE_PATH_BYTES

/** The limit of macOS and the BSDs. */
const PORTABLE_PATH_BYTES = 103

/**
 * The prefix for `mkdtemp` of a folder with these sockets. Their paths fit on every system: the temporary folder of
 * macOS alone takes 48 bytes, so long names go to `/tmp`.
 */
export function chooseSocketFolderPrefix(temporaryFolder: string, socketNames: readonly string[]): string {
  const prefix = join(temporaryFolder, 'swarmtop-')
  const fits = (name: string): boolean => Buffer.byteLength(`${prefix}XXXXXX/${name}`) <= PORTABLE_PATH_BYTES
  return socketNames.every(fits) ? prefix : '/tmp/swarmtop-'
}

/** Whether a program listens on this unix socket. */
export function isSocketInUse(path: string): Promise<boolean> {
  return new Promise(resolve => {
    const socket = connect({ path }, () => socket.destroy())
    socket.on('error', () => {}).once('close', hasFailed => resolve(!hasFailed))
  })
}
