import assert from 'node:assert/strict'
import { globSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { before, type TestContext, test } from 'node:test'
import { atEnd } from '../helpers/process/at-end.ts'
import { allShown, row } from '../helpers/terminal/dashboard-screen.ts'
import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import { findCommand, run } from './lab/commands.ts'
import { packLayer } from './lab/images.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'

/** The image of the repository's Dockerfile, built and run by a real engine as media/docs/install.md says. */
let lab: Lab

const REPOSITORY = join(import.meta.dirname, '../..')
const PACKAGES = join(REPOSITORY, 'node_modules')

before(async () => {
  lab = await newSwarm({ nodes: 2, managers: 1 })
  await importBase()
  await lab.docker('node1', 'build', '--quiet', '--build-arg', 'BASE=base', '--tag', 'swarmtop', REPOSITORY)
})

test('status shows the swarm, also to a user without an account', async () => {
  const group = String(statSync(lab.socket('node1')).gid)
  for (const user of [[], ['--user', '1000', '--group-add', group]]) {
    const status = await lab.docker('node1', 'run', '--rm', ...user, ...onSocket(), 'swarmtop', 'status')
    assert.match(status, /healthy, 2 nodes/)
    assert.match(status, row('node1', 'Ready', 'Active', 'Leader'))
  }
})

test('the manual is in the image, because messages point to it', async () => {
  assert.match(await lab.docker('node1', 'run', '--rm', 'swarmtop', 'manual', 'troubleshooting'), /^# \w/)
})

test('the dashboard has colours and lines, and Ctrl+C removes the container', async t => {
  const dashboard = open(t)
  await dashboard.waitForScreen(allShown('● live', '← Nodes 2', row('node2', 'Ready')))
  assert.notEqual(dashboard.style('★ node1').colour, 'default')
  dashboard.press('ctrl+c')
  assert.equal((await dashboard.exited).exitCode, 0)
  assert.equal(await containers(), '')
})

test('docker stop gives the terminal back and removes the container', async t => {
  const dashboard = open(t)
  await dashboard.waitForScreen('● live')
  await lab.docker('node1', 'stop', await containers())
  await dashboard.exited
  assert.deepEqual([dashboard.isAlternateScreen(), dashboard.isCursorVisible()], [false, true])
  assert.equal(await containers(), '')
})

function open(t: TestContext): Terminal {
  const docker = ['docker', '--host', `unix://${lab.socket('node1')}`]
  const terminal = openTerminal({
    command: [...docker, 'run', '--rm', '--interactive', '--tty', ...onSocket(), 'swarmtop'],
    columns: 120,
    rows: 36,
    env: { HOME: '/nonexistent' },
  })
  atEnd(t, terminal.close)
  return terminal
}

const onSocket = (): readonly string[] => ['--volume', `${lab.socket('node1')}:/var/run/docker.sock`]

const containers = (): Promise<string> => lab.docker('node1', 'ps', '--all', '--quiet', '--filter', 'ancestor=swarmtop')

/** What a base has besides the tools of this machine. Its `npm ci` installs our own packages, since it can reach no registry. */
const FILES = {
  'etc/passwd': 'root:x:0:0:root:/root:/bin/sh\n',
  'usr/bin/env': '#!/bin/sh\nexec /bin/env "$@"\n',
  'usr/bin/npm': '#!/bin/sh\nln -s /node_modules .\n',
}

/** Packages that the build does not need, and that take most of the space; and a cache that other tests write to. */
const LEFT_OUT = ['.cache', '@biomejs', '@lydell', '@typescript']

async function importBase(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-base-'))
  try {
    const archive = join(folder, 'base.tar')
    await packLayer(folder, archive)
    const tools = ['docker', 'ssh'].map(name => findCommand(name) ?? name)
    const programs = [process.execPath, ...tools]
    const libraries = await librariesOf([...programs, ...globSync(join(PACKAGES, '@rolldown/*/*.node'))])
    // On the PATH that images have.
    const toPath = ['--transform', 's,^.*/\\(node\\|docker\\|ssh\\)$,usr/local/bin/\\1,']
    await run('tar', ['-rhPf', archive, ...toPath, ...programs, ...libraries])
    for (const [name, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text, { mode: 0o755 })
    }
    const packages = readdirSync(PACKAGES).filter(name => !LEFT_OUT.includes(name))
    await run('tar', ['-rf', archive, '-C', REPOSITORY, ...packages.map(name => join('node_modules', name))])
    await run('tar', ['-rf', archive, '-C', folder, ...Object.keys(FILES)])
    await lab.docker('node1', 'import', archive, 'base')
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** `ldd` fails for a static program, and goes on with the next. */
async function librariesOf(programs: readonly string[]): Promise<readonly string[]> {
  const listed = await run('sh', ['-c', 'ldd "$@" || true', 'ldd', ...programs])
  return [...new Set(Array.from(listed.matchAll(/(\/\S+) \(0x/g), ([, path = '']) => path))]
}
