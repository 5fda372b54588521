import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import packageJson from '../../../package.json' with { type: 'json' }
import { simulate } from '../../helpers/built-program.ts'
import { copyRepository } from '../../helpers/copy-repository.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'
import { installNode, type NodeLine, registryObstacle } from './installed-node.ts'

const ROOT = join(import.meta.dirname, '../../..')
const TARBALL = `swarmtop-${packageJson.version}.tgz`
const CACHE = join(homedir(), '.npm')
const run = promisify(execFile)

const skip = (await registryObstacle()) ?? false

describe('a user starts swarmtop', { skip }, () => {
  const folder = temporaryFolder({ after })
  const clone = join(folder, 'clone')
  const tarball = join(folder, TARBALL)

  before(async () => {
    await copyRepository(clone)
    const manifest = readFileSync(join(clone, 'package.json'), 'utf8')
    await run('npm', ['pack', '--pack-destination', folder], { cwd: clone })
    assert.equal(readFileSync(join(clone, 'package.json'), 'utf8'), manifest)
  })

  test(`with npx ./${TARBALL} and after npm install -g`, async t => {
    const user = await newUser(t, 26)
    await startWithNpx(t, user, tarball)
    const { stderr } = await run('npm', ['install', '-g', tarball], user)
    assert.doesNotMatch(stderr, /install-scripts/)
    assert.ok(existsSync(join(user.env.npm_config_prefix ?? '', 'share/man/man1/swarmtop.1')))
    await startDashboard(t, user, 'swarmtop')
    assert.match((await run('swarmtop', ['manual', 'troubleshooting'], user)).stdout, /^# \w/)
    await run('npm', ['uninstall', '-g', 'swarmtop'], user)
    // The npm cache of the user who runs the tests has the dependencies of this project.
    await run('npm', ['install', '-g', '--cache', CACHE, `git+${pathToFileURL(clone)}`], user)
    await startDashboard(t, user, 'swarmtop')
  })

  test('after npm install of a git URL into a project', async t => {
    const user = await newUser(t, 26)
    await run('npm', ['init', '--yes'], user)
    await run('npm', ['install', '--cache', CACHE, `git+${pathToFileURL(clone)}`], user)
    await startDashboard(t, user, 'node_modules/.bin/swarmtop')
  })
})

test('npm start shows the simulator, and with --host that swarm', async t => {
  const { directory } = await simulate(t, 'two-zones')
  const [manager = ''] = readdirSync(directory).filter(name => name !== 'control.sock')
  for (const [rest, scenario] of [
    [[], 'quiet-day'],
    [['--', '--host', `unix://${join(directory, manager)}`], 'two-zones'],
  ] as const) {
    const env = { HOME: temporaryFolder(t), DOCKER_HOST: 'unix:///nowhere.sock', npm_config_update_notifier: 'false' }
    const terminal = openTerminal({ command: ['npm', 'start', ...rest], cwd: ROOT, columns: 160, rows: 36, env })
    atEnd(t, terminal.close)
    await terminal.waitForScreen(new RegExp(`${scenario} .*● live`))
    terminal.press('ctrl+c')
    assert.equal((await terminal.exited).exitCode, 0)
  }
})

test('a Node version that is too old prints a command that works', { skip }, async t => {
  const user = await newUser(t, 12)
  const program = join(ROOT, 'dist', 'cli.js')
  const { code, stderr } = await run('node', [program, '--version'], user).catch(error => error)
  assert.equal(code, 69)
  const [, command = ''] = stderr.split('\n')
  assert.match(command, /^npx /)
  assert.equal((await run('sh', ['-c', command], user)).stdout, `${packageJson.version}\n`)
})

type User = { readonly cwd: string; readonly env: Readonly<Record<string, string>> }

/** The folder is outside any project, because npx would search the package of that project. */
const newUser = async (t: TestContext, line: NodeLine): Promise<User> => ({
  cwd: temporaryFolder(t),
  env: await installNode(line, temporaryFolder(t)),
})

async function startWithNpx(t: TestContext, user: User, tarball: string): Promise<void> {
  copyFileSync(tarball, join(user.cwd, TARBALL))
  await startDashboard(t, user, `npx ./${TARBALL}`, async terminal => {
    await terminal.waitForScreen('Ok to proceed? (y)')
    terminal.press('y enter')
  })
}

/** Opens two screens whose code is in different files of the package, and quits. */
async function startDashboard(
  t: TestContext,
  user: User,
  command: string,
  confirm: (terminal: Terminal) => Promise<void> = async () => {},
): Promise<void> {
  const terminal = openTerminal({ ...user, columns: 120, rows: 36, command: ['sh', '-c', `${command} --simulate`] })
  atEnd(t, terminal.close)
  await confirm(terminal)
  await terminal.waitForScreen(/● live/)
  terminal.press('9')
  await terminal.waitForScreen(/\d+\/\d+ running/)
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
}
