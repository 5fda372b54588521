import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { promisify } from 'node:util'
import packageJson from '../../package.json' with { type: 'json' }
import { onSockets } from '../helpers/built-program.ts'
import { copyRepository } from '../helpers/copy-repository.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { allShown, row } from '../helpers/terminal/dashboard-screen.ts'
import { openTerminal } from '../helpers/terminal/terminal.ts'
import { findCommand } from './lab/commands.ts'
import { newSwarm } from './lab/process-lab.ts'
import { createService } from './lab/whole-swarm.ts'

const NAME = `swarmtop-${packageJson.version}-linux-${process.arch}`
const run = promisify(execFile)

describe('the archive, behind a symbolic link and with only docker on the PATH', () => {
  const home = temporaryFolder({ after })
  const [clone, bin, parent] = ['clone', 'bin', "ops' tööls #1"].map(name => join(home, name))
  const archive = join(clone, `${NAME}.tar.gz`)
  const unpacked = join(parent, NAME)
  const user = { cwd: home, env: { HOME: home, PATH: bin, LANG: 'C.UTF-8' } }
  let host: readonly string[]

  before(async () => {
    await copyRepository(clone)
    await run('sh', ['-c', 'umask 077 && npm run archive'], { cwd: clone })
    for (const folder of [bin, parent]) mkdirSync(folder)
    await run('tar', ['-xzf', archive, '-C', parent])
    symlinkSync(relative(bin, join(unpacked, 'swarmtop')), join(bin, 'swarmtop'))
    symlinkSync(findCommand('docker'), join(bin, 'docker'))
    const lab = await newSwarm({ nodes: 2, managers: 1 })
    await createService(lab)
    host = onSockets(lab.socket('node1'))
  })

  test('runs the dashboard with the plan of a drain, and passes signals to it', async t => {
    const terminal = openTerminal({ ...user, command: ['swarmtop', ...host], columns: 120, rows: 36 })
    atEnd(t, terminal.close)
    await terminal.waitForScreen(allShown('● live', row('node2', 'Ready'), row('web', '5/5')))
    terminal.type(':drain node2')
    terminal.press('enter')
    await terminal.waitForScreen(allShown('Drain node2?', /Moves \d tasks/))
    terminal.kill('SIGTERM')
    assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
    assert.equal(terminal.isAlternateScreen(), false)
  })

  test('plans a docker command', async () => {
    const command = ['docker', 'service', 'update', '--label-add', 'note=two words', 'web']
    await assert.rejects(run('swarmtop', ['plan', ...host, '--', ...command], user), { code: 2, stdout: /two words/ })
  })

  test('renders a tape that it contains', async () => {
    await run('swarmtop', ['render', join(unpacked, 'media/demos/drain-plan.tape'), '--output', 'drain.txt'], user)
    assert.match(readFileSync(join(home, 'drain.txt'), 'utf8'), /activate w2/)
  })

  test('has the manual, and the licences of swarmtop, its libraries and Node', async () => {
    assert.match((await run('swarmtop', ['manual', 'troubleshooting'], user)).stdout, /^# \w/)
    const read = (file: string) => readFileSync(join(unpacked, file), 'utf8')
    assert.match(read('license'), /MIT/)
    assert.match(read('dist/licences.txt'), /^# ink /m)
    assert.match(read('node/LICENSE'), /^Node\.js is licensed.*OpenSSL/s)
  })

  test('is one folder that all users can read, and leaves the clone unchanged', async () => {
    const { stdout } = await run('tar', ['--numeric-owner', '-tvzf', archive])
    for (const line of stdout.trim().split('\n')) assert.match(line, new RegExp(`^[d-]rw(.)r-\\1r-\\1 0/0 .* ${NAME}/`))
    const changes = await run('git', ['status', '--porcelain', '--', ':!node_modules'], { cwd: clone })
    assert.equal(changes.stdout, '')
  })

  test('explains a copied launcher, and a Node that does not start', async t => {
    const folder = temporaryFolder(t)
    const launcher = join(folder, 'swarmtop')
    cpSync(join(unpacked, 'swarmtop'), launcher)
    await assert.rejects(run(launcher, [], user), { code: 69, stderr: /^swarmtop: .* ln -s\n$/ })
    cpSync(unpacked, folder, { recursive: true })
    writeFileSync(join(folder, 'node/node'), '#!/no/such/loader\n')
    await assert.rejects(run(launcher, [], user), { code: 69, stderr: /can't run .* or the container\n$/ })
  })
})
