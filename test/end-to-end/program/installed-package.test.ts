import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { promisify } from 'node:util'
import { onSockets, STILL_SWARM, simulate, swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { controlByKeys, ROOM_FOR_DETAILS } from '../../helpers/terminal/dashboard-keys.ts'
import { openTerminal } from '../../helpers/terminal/terminal.ts'

const ROOT = join(import.meta.dirname, '../../..')
const run = promisify(execFile)

describe('the installed package', () => {
  const folder = temporaryFolder({ after })
  const path = [join(folder, 'bin'), process.env.PATH].join(delimiter)
  const user = { cwd: folder, env: { PATH: path, HOME: folder, LANG: 'C.UTF-8' } }

  before(async () => {
    // Its scripts would build the program again, while other tests use it.
    const packed = await run('npm', ['pack', '--ignore-scripts', '--pack-destination', folder], { cwd: ROOT })
    const tarball = join(folder, packed.stdout.trim().split('\n').at(-1))
    await run('npm', ['install', '--global', '--prefix', folder, '--offline', '--engine-strict', tarball], user)
  })

  async function runInstalled(...args) {
    const { code = 0, stdout, stderr } = await run('swarmtop', args, user).catch(failure => failure)
    assert.equal(stderr, '')
    return { code, out: stdout }
  }

  test('drains a node, with a plan from the worker thread', async t => {
    const command = ['sh', '-c', 'exec swarmtop --simulate "$0" --speed 4 2>errors', STILL_SWARM]
    const terminal = openTerminal({ ...user, ...ROOM_FOR_DETAILS, command })
    atEnd(t, terminal.close)
    const readErrors = () => readFileSync(join(folder, 'errors'), 'utf8')
    const { shows, onNode, agree } = controlByKeys(terminal)
    await shows('● live').catch(error => assert.fail(`${readErrors()}${error.message}`))
    await onNode('node4', 'd')
    await agree('Drain node4?', /web\.\d .* running for /, /Takes about /)
    await shows(/drain node4: \d tasks? moved/)
    terminal.press('ctrl+c')
    assert.equal((await terminal.exited).exitCode, 0)
    assert.equal(readErrors(), '')
  })

  test('prints the status and a plan', async t => {
    const { directory } = await simulate(t, STILL_SWARM)
    const host = onSockets(join(directory, 'node1.sock'))
    const status = await runInstalled('status', ...host)
    assert.equal(status.code, 0)
    assert.match(status.out, /web +.*5\/5/)
    const plan = await runInstalled('plan', ...host, '--', 'docker', 'service', 'scale', 'web=7')
    assert.match(plan.out, /5 → 7/)
  })

  for (const format of ['svg', 'png', 'gif']) {
    test(`renders the same ${format} as the clone`, async () => {
      const [tape, installed, current] = ['drain.tape', `installed.${format}`, `current.${format}`].map(name =>
        join(folder, name),
      )
      writeFileSync(tape, 'Type "9"\nSleep 1s\nType "1d"\nSleep 1s\n')
      assert.equal((await runInstalled('render', tape, '--output', installed)).code, 0)
      await swarmtop(['render', tape, '--output', current]).run()
      assert.ok(readFileSync(installed).equals(readFileSync(current)))
    })
  }
})
