import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, test } from 'node:test'
import { onSockets, STILL_SWARM, simulate, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { confirmQuestion } from '../../helpers/terminal/answer-question.ts'

const LIVE = /● live/

describe('swarmtop simulate', () => {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    test(`prints each socket and then ready, and deletes the sockets on ${signal}`, async t => {
      const { process: child, directory, lines } = await simulate(t)
      const machines = ['node1', 'node2', 'node3', 'node4', 'node5']
      assert.deepEqual(lines, [...machines.map(name => `${name} unix://${directory}/${name}.sock`), 'ready'])
      assert.equal(statSync(directory).mode & 0o777, 0o700)
      child.kill(signal)
      assert.deepEqual(await once(child, 'exit'), [0, null])
      assert.deepEqual(readdirSync(directory), [])
    })
  }

  test('reports a scenario that is unknown, missing or invalid', async t => {
    const directory = temporaryFolder(t)
    const unknown = await swarmtop(['simulate', 'nope', '--listen', directory]).run()
    assert.equal(unknown.code, 64)
    assert.match(unknown.error, /^swarmtop: There is no scenario "nope": use quiet-day, /)
    const missing = await swarmtop(['simulate', './nope.yaml', '--listen', directory]).run()
    assert.deepEqual(missing, {
      code: 66,
      out: '',
      error: "swarmtop: Can't read ./nope.yaml: no such file\n",
    })
    const file = join(directory, 'own.yaml')
    writeFileSync(file, 'machines: 1\n"no\\epe": 2\n')
    const { error } = await swarmtop(['simulate', file, '--listen', directory]).run()
    const [first = '', second = '', ...rest] = error.split('\n')
    assert.ok(first.startsWith(`swarmtop: ${file}:1:1: `), error)
    assert.ok(second.startsWith(`${file}:2:1: Unknown key "no\\u001bpe"`), error)
    assert.deepEqual(rest, [''])
  })

  test('refuses a folder that another simulation uses or other users can open', async t => {
    const { directory } = await simulate(t)
    const second = await swarmtop(['simulate', '--listen', directory]).run()
    assert.equal(second.code, 66)
    assert.match(second.error, /^swarmtop: A simulation is already running in /)
    assert.match(
      (await swarmtop(['simulate', '--listen', '/usr']).run()).error,
      /^swarmtop: (Other users can open|\/usr belongs)/,
    )
  })
})

test('a closed output pipe is not an error', async t => {
  const { directory } = await simulate(t, 'high-availability')
  const socket = `${directory}/aws-node1.sock`
  for (const args of [
    ['--help'],
    ['--print-config'],
    ['status', ...onSockets(socket)],
    ['machine', 'list', '--listen', directory],
  ]) {
    const child = swarmtop(args).spawn(t)
    child.stdout.destroy()
    const [error, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')])
    assert.deepEqual({ code, error }, { code: 0, error: '' }, args.join(' '))
  }
})

test('swarmtop machine kills, cuts off and lists machines, and reports errors', async t => {
  const { directory } = await simulate(t)
  const machine = (...args: readonly string[]) => swarmtop(['machine', ...args, '--listen', directory]).run()
  assert.deepEqual(await machine('kill', 'node5'), { code: 0, out: 'node5\n', error: '' })
  assert.deepEqual(await machine('kill', 'node5'), { code: 1, out: '', error: 'swarmtop: node5 is already off\n' })
  assert.deepEqual(await machine('cut', 'node4'), { code: 0, out: 'node4\n', error: '' })
  const { code, out } = await machine('list')
  assert.equal(code, 0)
  const rows = out.split('\n').map(line => line.split(/ +/).slice(2).join(' '))
  assert.deepEqual(rows.slice(0, 2), ['POWER NETWORK SWARM ROLE', 'on connected active manager'])
  assert.deepEqual(rows.slice(4, 6), ['on cut active worker', 'off connected active worker'])
  assert.deepEqual(await machine('kill', 'leader'), { code: 0, out: 'node1\n', error: '' })
  assert.deepEqual(await machine('start', 'all'), { code: 0, out: 'node1\nnode5\n', error: '' })
  assert.equal((await machine('start', 'all')).code, 1)
  assert.equal((await swarmtop(['machine', 'list', '--listen', join(directory, 'nowhere')]).run()).code, 66)
})

describe('the dashboard on a simulation', () => {
  test('recognizes a simulation behind its host, and controls its time', async t => {
    const { directory } = await simulate(t)
    const terminal = swarmtop(onSockets(`${directory}/node1.sock`), { columns: 160 }).open(t)
    // The clock shows that the control socket has answered.
    await terminal.waitForScreen(/SIMULATION {2}\d\d:.*● live/)
    terminal.press('\\')
    await terminal.waitForScreen(/SIMULATION {2}.*● paused/)
    terminal.press('] ] ]')
    await terminal.waitForScreen(/SIMULATION ×10 .*● paused/)
    terminal.press('\\ [')
    await terminal.waitForScreen(/SIMULATION ×5 .*● live/)
  })

  test('kills a worker, shows it as Down, and starts it again', async t => {
    const terminal = swarmtop(['--simulate', STILL_SWARM, '--speed', '20']).open(t)
    await terminal.waitForScreen(/SIMULATION ×20 .*● live/)
    terminal.press('2 G K')
    await terminal.waitForScreen(/node5 \(off\)/)
    await terminal.waitForScreen(/node5 \(off\) +Down/)
    terminal.press('S')
    await terminal.waitForScreen(/node5 +Ready/)
  })

  test('connects to another manager when the current one is killed', async t => {
    const terminal = swarmtop(['--simulate', STILL_SWARM, '--speed', '20']).open(t)
    await terminal.waitForScreen(/SIMULATION ×20 .*● live/)
    terminal.press('2 K')
    await terminal.waitForScreen(screen => /node1 \(off\)/.test(screen) && LIVE.test(screen))
    await terminal.waitForScreen(/host 2\)/)
  })

  test('asks before a kill that loses the quorum, and restores the quorum with a key', async t => {
    const terminal = swarmtop(['--simulate', STILL_SWARM, '--speed', '20']).open(t)
    await terminal.waitForScreen(/SIMULATION ×20 .*● live/)
    terminal.press('2 j K')
    await terminal.waitForScreen(/node2 \(off\) .*Unreachable/)
    terminal.press('j K')
    await terminal.waitForScreen(screen => screen.includes('Loses the quorum') && screen.includes('? details'))
    await confirmQuestion(terminal)
    await terminal.waitForScreen('› start node2')
    terminal.press('K')
    await terminal.waitForScreen('K does nothing here. Esc closes this card')
    terminal.press('esc S')
    await terminal.waitForScreen(LIVE)
  })
})
