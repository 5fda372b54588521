import assert from 'node:assert/strict'
import {
  chmodSync,
  chownSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { type AppendText, checkReplaceable, createFile, replaceFile } from '../../source/files/write-file.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const OTHER_USER = 65534
const asRoot = process.getuid?.() === 0 ? {} : { skip: 'only root can create a file of another user' }

const modeOf = (file: string): string => (lstatSync(file).mode & 0o7777).toString(8)

function withoutUmask(t: TestContext): void {
  const umask = process.umask(0)
  atEnd(t, () => process.umask(umask))
}

/** Records the mode that each file has when text is written to it. */
async function watchWrites(t: TestContext): Promise<readonly string[]> {
  const handle = await open(import.meta.filename)
  await handle.close()
  const prototype: FileHandle = Object.getPrototypeOf(handle)
  const { writeFile } = prototype
  const modes: string[] = []
  t.mock.method(prototype, 'writeFile', async function (this: FileHandle, text: string) {
    modes.push(((await this.stat()).mode & 0o7777).toString(8))
    return writeFile.call(this, text)
  })
  return modes
}

const create = (file: string, text: string): Promise<string | null> =>
  createFile(file, async append => {
    await append(text)
    return true
  })

test('A file is created with its folders, and only its owner can read them', async t => {
  withoutUmask(t)
  const folder = temporaryFolder(t)
  const file = join(folder, 'swarmtop', 'logs', 'api.log')
  assert.equal(await create(file, 'new'), null)
  assert.deepEqual([modeOf(file), readFileSync(file, 'utf8')], ['600', 'new'])
  assert.deepEqual([modeOf(dirname(file)), modeOf(join(folder, 'swarmtop'))], ['700', '700'])
  assert.deepEqual(readdirSync(dirname(file)), ['api.log'])
})

test('A file whose name ends in .gz is compressed', async t => {
  const file = join(temporaryFolder(t), 'api.log.gz')
  assert.equal(await create(file, 'new'), null)
  assert.equal(gunzipSync(readFileSync(file)).toString(), 'new')
})

test('A file can have the longest possible name of three-byte characters', async t => {
  const folder = temporaryFolder(t)
  const file = join(folder, '群'.repeat(85))
  assert.equal(await create(file, 'new'), null)
  assert.equal(await replaceFile(file, 'newer'), null)
  assert.equal(readFileSync(file, 'utf8'), 'newer')
})

test('A file is not created if its text is incomplete', async t => {
  const folder = temporaryFolder(t)
  const file = join(folder, 'copy.jsonl')
  const writeHalf = async (append: AppendText) => {
    await append('half')
    return false
  }
  assert.equal(await createFile(file, writeHalf), null)
  await assert.rejects(
    createFile(file, async append => {
      await append('half')
      throw new Error('a fault')
    }),
    /a fault/,
  )
  assert.deepEqual(readdirSync(folder), [])
})

test('An existing file, folder or link is never overwritten by a new file', async t => {
  const folder = temporaryFolder(t)
  writeFileSync(join(folder, 'file'), 'old')
  mkdirSync(join(folder, 'folder'))
  symlinkSync('nowhere', join(folder, 'link'))
  for (const name of ['file', 'folder', 'link']) {
    assert.equal(await create(join(folder, name), 'new'), 'the file already exists; choose another name', name)
  }
  assert.equal(readFileSync(join(folder, 'file'), 'utf8'), 'old')
  assert.deepEqual(readdirSync(folder).toSorted(), ['file', 'folder', 'link'])
})

test('Errors say why a file cannot be written', async t => {
  const folder = temporaryFolder(t)
  const [plain, long] = [join(folder, 'plain'), join(folder, 'x'.repeat(300))]
  writeFileSync(plain, '')
  mkdirSync(join(folder, 'folder'))
  assert.equal(await create(join(plain, 'log'), ''), 'part of the path is not a folder')
  assert.equal(await create(join(plain, 'logs', 'log'), ''), 'part of the path is not a folder')
  assert.equal(await create(long, ''), 'the name is too long')
  assert.equal(await replaceFile(join(plain, 'log'), ''), 'part of the path is not a folder')
  assert.equal(await replaceFile(join(folder, 'missing', 'log'), ''), 'no such folder')
  assert.equal(await replaceFile(join(folder, 'folder'), ''), 'it is a folder')
  assert.equal(await replaceFile(long, ''), 'the name is too long')
  assert.deepEqual(readdirSync(folder).toSorted(), ['folder', 'plain'])
})

for (const [name, write] of [
  ['create', create],
  ['replace', replaceFile],
] as const) {
  test(`${name}: replaces the draft of a killed process with the same ID, without keeping its mode`, async t => {
    const folder = temporaryFolder(t)
    const draft = join(folder, `.copy.jsonl.${process.pid}.part`)
    writeFileSync(draft, 'old')
    chmodSync(draft, 0o666)
    const file = join(folder, 'copy.jsonl')
    assert.equal(await write(file, 'new'), null)
    assert.deepEqual([modeOf(file), readFileSync(file, 'utf8')], ['600', 'new'])
    assert.deepEqual(readdirSync(folder), ['copy.jsonl'])
  })
}

test('replace: only its owner can read a new file, whatever the umask', async t => {
  withoutUmask(t)
  const file = join(temporaryFolder(t), 'demo.svg')
  await replaceFile(file, 'new')
  assert.deepEqual([modeOf(file), readFileSync(file, 'utf8')], ['600', 'new'])
})

for (const mode of ['644', '664', '640', '600', '400']) {
  test(`A public file keeps its mode ${mode}. A private one loses it, and its draft is private too`, async t => {
    const folder = temporaryFolder(t)
    const file = join(folder, 'demo.svg')
    writeFileSync(file, 'old')
    chmodSync(file, Number.parseInt(mode, 8))
    await replaceFile(file, 'public', { isPublic: true })
    assert.deepEqual([modeOf(file), readFileSync(file, 'utf8')], [mode, 'public'])
    const modes = await watchWrites(t)
    await replaceFile(file, 'new')
    assert.deepEqual([modes, modeOf(file), readFileSync(file, 'utf8')], [['600'], '600', 'new'])
    assert.deepEqual(readdirSync(folder), ['demo.svg'])
  })
}

test('A public file keeps its owner and its group if root replaces it', asRoot, async t => {
  const file = join(temporaryFolder(t), 'demo.svg')
  writeFileSync(file, 'old', { mode: 0o640 })
  chownSync(file, OTHER_USER, OTHER_USER)
  await replaceFile(file, 'new', { isPublic: true })
  const { uid, gid } = lstatSync(file)
  assert.deepEqual([uid, gid, modeOf(file)], [OTHER_USER, OTHER_USER, '640'])
})

test('If the group cannot be kept, the new group gets only the permissions of all users', asRoot, async t => {
  const folder = temporaryFolder(t)
  chownSync(folder, OTHER_USER, OTHER_USER)
  const files = ['640', '644'].map(mode => ({ mode, file: join(folder, mode) }))
  for (const { mode, file } of files) {
    writeFileSync(file, 'old')
    chmodSync(file, Number.parseInt(mode, 8))
  }
  process.setegid?.(OTHER_USER)
  process.seteuid?.(OTHER_USER)
  try {
    for (const { file } of files) await replaceFile(file, 'new', { isPublic: true })
  } finally {
    process.seteuid?.(0)
    process.setegid?.(0)
  }
  assert.deepEqual(
    files.map(({ file }) => [lstatSync(file).uid, modeOf(file)]),
    [
      [OTHER_USER, '600'],
      [OTHER_USER, '644'],
    ],
  )
})

test('A symbolic link is replaced by a private file, and its target is unchanged', async t => {
  const folder = temporaryFolder(t)
  const [file, target] = [join(folder, 'demo.svg'), join(folder, 'target')]
  writeFileSync(target, 'old')
  symlinkSync(target, file)
  await replaceFile(file, 'new')
  assert.deepEqual([modeOf(file), readFileSync(file, 'utf8'), readFileSync(target, 'utf8')], ['600', 'new', 'old'])
})

const CHECKS: readonly (readonly [name: string, makesFolder: boolean, reason: string | null])[] = [
  ['new', false, null],
  ['file', false, null],
  ['link', false, null],
  ['a/b/new', true, null],
  ['a/b/new', false, 'no such folder'],
  ['folder', true, 'it is a folder'],
  ['file/a/new', true, 'part of the path is not a folder'],
  ['a'.repeat(256), false, 'the name is too long'],
]

test('A check predicts the result of replacing a file, and changes nothing', async t => {
  for (const [name, makesFolder, reason] of CHECKS) {
    const folder = temporaryFolder(t)
    writeFileSync(join(folder, 'file'), 'old')
    mkdirSync(join(folder, 'folder'))
    symlinkSync('folder', join(folder, 'link'))
    assert.equal(await checkReplaceable(join(folder, name), { makesFolder }), reason, name)
    assert.deepEqual(readdirSync(folder), ['file', 'folder', 'link'])
    assert.equal(readFileSync(join(folder, 'file'), 'utf8'), 'old')
    assert.equal(await replaceFile(join(folder, name), 'new', { makesFolder }), reason, name)
  }
})

test('A check finds a folder of another user', asRoot, async t => {
  const folder = temporaryFolder(t)
  chmodSync(folder, 0o755)
  process.seteuid?.(OTHER_USER)
  const checked = checkReplaceable(join(folder, 'a', 'new'), { makesFolder: true })
  assert.equal(await checked.finally(() => process.seteuid?.(0)), 'permission denied')
})
