import assert from 'node:assert/strict'
import {
  chmodSync,
  chownSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { openCacheFolder } from '../../../source/cli/loader/cache-folder.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

const OTHER_USER = 65534
const asRoot = process.getuid?.() === 0 ? {} : { skip: 'only root can make a folder of another user' }

const modeOf = (path: string): string => (statSync(path).mode & 0o7777).toString(8)

function withoutUmask(t: TestContext): void {
  const umask = process.umask(0)
  atEnd(t, () => process.umask(umask))
}

function makeFolder(path: string, mode: number, owner = process.getuid?.() ?? 0): string {
  mkdirSync(path, { recursive: true })
  chmodSync(path, mode)
  if (owner !== process.getuid?.()) chownSync(path, owner, owner)
  return path
}

/** Checks that the program prints only its version. Returns the number of compiled files. */
async function countCompiledFiles(folder: string, environment: Readonly<Record<string, string>>): Promise<number> {
  const { code, out, error } = await swarmtop(['--version'], {
    env: { SWARMTOP_COMPILE_CACHE: '', ...environment },
  }).run()
  assert.deepEqual([code, out.trim().split('.').length, error], [0, 3, ''])
  return readdirSync(folder, { recursive: true, withFileTypes: true }).filter(entry => entry.isFile()).length
}

test('only the user can enter the folder of the compile cache, with any umask', async t => {
  withoutUmask(t)
  const home = temporaryFolder(t)
  assert.ok((await countCompiledFiles(home, { HOME: home })) > 0)
  assert.deepEqual(
    ['.cache', '.cache/swarmtop'].map(name => modeOf(join(home, name))),
    ['700', '700'],
  )
})

/** The cache of the largest file. */
const findMainCache = (folder: string) =>
  globSync('compiled/main.node??', { cwd: folder }).map(name => join(folder, name))[0]

async function startDashboard(t: TestContext, SWARMTOP_COMPILE_CACHE: string) {
  const { endpoint } = await startFakeEngine(t)
  const terminal = swarmtop(['--host', endpoint.name], { env: { SWARMTOP_COMPILE_CACHE } }).open(t)
  await terminal.waitForScreen('live')
  return terminal
}

test('a dashboard writes the cache while it runs, and the next one uses it as it is', async t => {
  const folder = temporaryFolder(t)
  const first = await startDashboard(t, folder)
  // The cache is written after the first frame, and the screen does not show when.
  const file = await waitFor('the cache', () => findMainCache(folder) ?? '')
  await first.close()
  assert.equal(modeOf(file), '600')
  // The first run may have shown its first frame before the engine answered.
  await waitFor('a start that keeps the cache', async () => {
    const before = statSync(file).ino
    const next = await startDashboard(t, folder)
    next.press('ctrl+c')
    await next.exited
    return statSync(file).ino === before
  })
})

test('a damaged cache is replaced', async t => {
  const SWARMTOP_COMPILE_CACHE = temporaryFolder(t)
  await countCompiledFiles(SWARMTOP_COMPILE_CACHE, { SWARMTOP_COMPILE_CACHE })
  const file = findMainCache(SWARMTOP_COMPILE_CACHE) ?? assert.fail('there is no cache')
  const whole = readFileSync(file)
  for (const damaged of [Buffer.alloc(0), whole.subarray(0, 5_000), Buffer.from(whole).fill(7, 5_000, 9_000)]) {
    writeFileSync(file, damaged)
    await countCompiledFiles(SWARMTOP_COMPILE_CACHE, { SWARMTOP_COMPILE_CACHE })
    assert.ok(!readFileSync(file).equals(damaged))
  }
})

test('the cache is replaced after an upgrade of Node, also to another build of the same version', async t => {
  const folder = temporaryFolder(t)
  const [node, preload] = [join(folder, 'node'), join(folder, 'preload.mjs')]
  writeFileSync(preload, `process.execPath = ${JSON.stringify(node)}`)
  const runAndFindCache = async () => {
    await swarmtop(['--version'], { preload, env: { SWARMTOP_COMPILE_CACHE: folder } }).run()
    return statSync(findMainCache(folder)).ino
  }
  writeFileSync(node, 'one build')
  const first = await runAndFindCache()
  assert.equal(await runAndFindCache(), first)
  writeFileSync(node, 'another build')
  assert.notEqual(await runAndFindCache(), first)
})

test('the folder in SWARMTOP_COMPILE_CACHE is used, and created if it does not exist', async t => {
  const folder = temporaryFolder(t)
  for (const SWARMTOP_COMPILE_CACHE of [makeFolder(join(folder, 'there'), 0o755), join(folder, 'new', 'folder')]) {
    assert.ok((await countCompiledFiles(SWARMTOP_COMPILE_CACHE, { SWARMTOP_COMPILE_CACHE })) > 0)
  }
})

test('the program starts without a cache if others can write to the folder', async t => {
  const folder = makeFolder(join(temporaryFolder(t), 'open'), 0o777)
  assert.equal(await countCompiledFiles(folder, { SWARMTOP_COMPILE_CACHE: folder }), 0)
  assert.deepEqual(readdirSync(folder), [])
})

test('an empty SWARMTOP_COMPILE_CACHE selects the default folder', t => {
  const XDG_CACHE_HOME = temporaryFolder(t)
  assert.equal(
    openCacheFolder({ SWARMTOP_COMPILE_CACHE: '', XDG_CACHE_HOME }),
    join(XDG_CACHE_HOME, 'swarmtop', 'compiled'),
  )
})

for (const [what, mode, owner, isUsed] of [
  ['that others can read', 0o755, 0, true],
  ['with the sticky bit', 0o1777, 0, true],
  ['that everybody can write to', 0o777, 0, false],
  ['that the group of root can write to', 0o775, 0, false],
  ['of another user', 0o700, OTHER_USER, false],
] as const) {
  test(`a cache below a folder ${what} is ${isUsed ? 'used' : 'neither created nor used'}`, asRoot, t => {
    const above = makeFolder(join(temporaryFolder(t), 'above'), mode, owner)
    const cache = join(above, 'cache', 'swarmtop')
    assert.equal(openCacheFolder({ SWARMTOP_COMPILE_CACHE: cache }), isUsed ? join(cache, 'compiled') : null)
    assert.deepEqual(readdirSync(above), isUsed ? ['cache'] : [])
    makeFolder(join(cache, 'compiled'), 0o700)
    assert.equal(openCacheFolder({ SWARMTOP_COMPILE_CACHE: cache }), isUsed ? join(cache, 'compiled') : null)
  })
}

test('a cache is used if the private group of its user can write to the folder above', asRoot, t => {
  const above = makeFolder(temporaryFolder(t), 0o775, OTHER_USER)
  process.seteuid?.(OTHER_USER)
  try {
    assert.equal(openCacheFolder({ SWARMTOP_COMPILE_CACHE: above }), join(above, 'compiled'))
  } finally {
    process.seteuid?.(0)
  }
})

test('a cache of another user, or one that others can enter, is not used', asRoot, t => {
  const above = temporaryFolder(t)
  const environment = { SWARMTOP_COMPILE_CACHE: above }
  const cache = makeFolder(join(above, 'compiled'), 0o755)
  assert.equal(openCacheFolder(environment), null)
  makeFolder(cache, 0o700, OTHER_USER)
  assert.equal(openCacheFolder(environment), null)
})

test('a cache behind a symbolic link is used by its real path', t => {
  const folder = temporaryFolder(t)
  const disk = makeFolder(join(folder, 'disk'), 0o700)
  symlinkSync(disk, join(folder, 'link'))
  assert.equal(openCacheFolder({ SWARMTOP_COMPILE_CACHE: join(folder, 'link') }), join(disk, 'compiled'))
})
