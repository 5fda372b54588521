import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { createExternalPrograms } from '../../../source/dashboard/terminal/external-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'

const file = { name: 'service-api.yaml', text: 'ID: s1\n' }
let folder = ''

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'elsewhere-'))
})

afterEach(() => rm(folder, { recursive: true, force: true }))

/** Opens the file in a pager. */
function open(environment: NodeJS.ProcessEnv): Promise<string | null> {
  const programs = createExternalPrograms({ ...process.env, ...environment })
  programs.setSuspendTerminal(borrow => borrow())
  return programs.open('pager', file)
}

test('text is opened in a temporary file that only the user can read', async () => {
  const report = join(folder, 'seen')
  const PAGER = `f() { { ls -l "$1" | cut -c 1-10; cat "$1"; echo "$1"; } >${report}; }; f`
  assert.equal(await open({ PAGER }), null)
  const [mode, text, path = ''] = (await readFile(report, 'utf8')).split('\n')
  assert.deepEqual([mode, text], ['-rw-------', 'ID: s1'])
  await assert.rejects(stat(path), { code: 'ENOENT' })
})

test('a missing pager is named in the error', async () => {
  assert.equal(await open({ PAGER: '/no/such/pager' }), "Can't run /no/such/pager: set $PAGER to an installed program")
})

test('the error explains why the temporary file cannot be created', async context => {
  const { TMPDIR } = process.env
  process.env.TMPDIR = join(folder, 'missing')
  atEnd(context, () => {
    if (TMPDIR === undefined) delete process.env.TMPDIR
    else process.env.TMPDIR = TMPDIR
  })
  assert.match((await open({ PAGER: 'cat' })) ?? '', /^Can't open the pager: ENOENT/)
})

for (const [name, PAGER] of [
  ['the default pager', ''],
  ['a pager with options', 'less -R --tabs=4 '],
] as const) {
  test(`closing stops ${name}, and not only its shell`, async () => {
    const pipe = join(folder, 'pipe')
    execFileSync('mkfifo', [pipe])
    await writeFile(join(folder, 'less'), `#!/bin/sh\necho $$ >${pipe}\nexec sleep 60\n`, { mode: 0o700 })
    const programs = createExternalPrograms({ ...process.env, PAGER, PATH: `${folder}:${process.env.PATH}` })
    programs.setSuspendTerminal(borrow => borrow())
    const closed = programs.open('pager', file)
    const pid = Number(await readFile(pipe, 'utf8'))
    programs.close()
    assert.equal(await closed, null)
    assert.throws(() => process.kill(pid), { code: 'ESRCH' })
  })
}

test('an external program counts as open until the dashboard has the terminal back', async () => {
  const programs = createExternalPrograms({ ...process.env, PAGER: 'true' })
  const isOpen: boolean[] = []
  programs.setSuspendTerminal(async borrow => {
    await borrow()
    isOpen.push(programs.isOpen())
  })
  await programs.open('pager', file)
  assert.deepEqual([...isOpen, programs.isOpen()], [true, false])
})

for (const [name, request] of [
  ['a pager', programs => programs.open('pager', file)],
  ['an editor', programs => programs.edit(file)],
  ['a shell', programs => programs.openShell({})],
  ['a login', programs => programs.logIn([{}])],
]) {
  test(`${name} gets the terminal if it is requested while the dashboard is drawn again`, async t => {
    const programs = createExternalPrograms({ ...process.env, PAGER: 'true' })
    const suspendAgain = t.mock.fn(async () => {})
    let second = null
    programs.setSuspendTerminal(async borrow => {
      await borrow()
      programs.setSuspendTerminal(suspendAgain)
      second = request(programs)
      // A shell loads its code first.
      await import('../../../source/dashboard/terminal/run-shell.ts')
      await setImmediate()
      assert.equal(suspendAgain.mock.callCount(), 0)
    })
    assert.equal(await programs.open('pager', file), null)
    await second
    assert.equal(suspendAgain.mock.callCount(), 1)
  })
}

test('no program starts if the dashboard quits while it hands over the terminal', async () => {
  const opened = join(folder, 'opened')
  const programs = createExternalPrograms({ ...process.env, PAGER: `touch ${opened}; true` })
  programs.setSuspendTerminal(borrow => {
    programs.close()
    return borrow()
  })
  assert.equal(await programs.open('pager', file), null)
  await assert.rejects(stat(opened), { code: 'ENOENT' })
})
