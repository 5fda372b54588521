import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, lchownSync, mkdirSync, statSync, symlinkSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { serveWorld } from '../../../source/simulator/server/serve.ts'
import { UNIX_SOCKETS } from '../../../source/simulator/server/unix-sockets.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const NOBODY = 65534
/** Only root can switch to another user. */
const asRoot = process.getuid?.() === 0 ? {} : { skip: 'only root can try it as another user' }

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

/** Sets a umask with which new files are open to all users. */
function openUmask(context: TestContext): void {
  const umask = process.umask(0)
  atEnd(context, () => process.umask(umask))
}

/** Serves a simulation. `folderModes`: the mode of the folder when each socket was created. */
async function serveIn(context: TestContext, directory: string) {
  const folderModes: string[] = []
  const listen: typeof UNIX_SOCKETS.listen = (path, onRequest) => {
    folderModes.push(modeOf(directory))
    return UNIX_SOCKETS.listen(path, onRequest)
  }
  const simulation = await serveWorld(simulatedSwarm({ managers: 1, workers: 1 }).simulator, {
    speed: 1,
    directory,
    sockets: { ...UNIX_SOCKETS, listen },
  })
  atEnd(context, simulation.close)
  return { paths: [simulation.control, ...simulation.sockets.map(({ path }) => path)], folderModes }
}

/** Connects as another user. The system checks the permissions during the call of `connect`. */
async function connectAsNobody(path: string): Promise<void> {
  process.setegid?.(NOBODY)
  process.seteuid?.(NOBODY)
  const socket = connect(path)
  process.seteuid?.(0)
  process.setegid?.(0)
  await once(socket, 'connect')
  socket.destroy()
}

describe('the sockets of a simulation', () => {
  test('are for their owner only, with any umask, in a folder that was created for its owner only', async context => {
    openUmask(context)
    const directory = join(temporaryFolder(context), 'made', 'sockets')
    const { paths, folderModes } = await serveIn(context, directory)
    assert.deepEqual(paths.map(modeOf), ['600', '600', '600'])
    assert.deepEqual(folderModes, ['700', '700', '700'])
  })

  test('refuse another user, even if the folder is opened later', asRoot, async context => {
    openUmask(context)
    const directory = temporaryFolder(context)
    const { paths } = await serveIn(context, directory)
    for (const path of paths) await assert.rejects(connectAsNobody(path), { code: 'EACCES' })
    chmodSync(directory, 0o755)
    for (const path of paths) await assert.rejects(connectAsNobody(path), { code: 'EACCES' })
  })

  test('are not created in a folder that other users can open', async context => {
    const directory = temporaryFolder(context)
    for (const mode of [0o755, 0o770, 0o701]) {
      chmodSync(directory, mode)
      await assert.rejects(serveIn(context, directory), /^Error: Other users can open .*: run chmod 700 on it, or use /)
    }
  })

  test("are not created in another user's folder, or behind another user's link", asRoot, async context => {
    const folder = temporaryFolder(context)
    const [foreign, own, link] = ['theirs', 'ours', 'link'].map(name => join(folder, name)) as [string, string, string]
    for (const directory of [foreign, own]) mkdirSync(directory, { mode: 0o700 })
    chownSync(foreign, NOBODY, NOBODY)
    symlinkSync(own, link)
    lchownSync(link, NOBODY, NOBODY)
    for (const directory of [foreign, link])
      await assert.rejects(serveIn(context, directory), /belongs to another user/)
  })
})

test('a simulation that needs more open files than the limit is refused in one sentence', async context => {
  const directory = temporaryFolder(context)
  const script = `
    import { UNIX_SOCKETS } from '${join(import.meta.dirname, '../../../source/simulator/server/unix-sockets.ts')}'
    const paths = Array.from({ length: 301 }, (_, index) => '${directory}/m' + index)
    await UNIX_SOCKETS.prepare('${directory}', paths).catch(error => console.log(error.message))`
  const command = 'ulimit -n 256; exec "$@"'
  const node = [process.execPath, '--input-type=module', '-e', script]
  assert.equal(
    execFileSync('sh', ['-c', command, 'sh', ...node], { encoding: 'utf8' }),
    '300 machines need 401 open files, but the limit is 256: raise it (ulimit -Hn shows it), or simulate fewer machines\n',
  )
})
