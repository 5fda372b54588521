import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { createHeadlessScreen } from '../../../source/demo/cast/headless-screen.ts'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'

/** Sends a request to an engine, and returns its answer. */
function requestEngine(socketPath: string, method: string, path: string, body?: object): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ socketPath, method, path, headers: { 'Content-Type': 'application/json' } }, answer => {
      let text = ''
      answer.setEncoding('utf8').on('data', chunk => {
        text += chunk
      })
      answer.on('end', () => resolve(text === '' ? null : JSON.parse(text)))
    })
    outgoing.on('error', reject)
    outgoing.end(body === undefined ? undefined : JSON.stringify(body))
  })
}

/** All parts of six characters. Shorter ones reveal nothing. */
function partsOf(secret: string): readonly string[] {
  return Array.from({ length: Math.max(1, secret.length - 5) }, (_, from) => secret.slice(from, from + 6))
}

/** All screens that a player shows, as one text. The file only has the differences between frames. */
async function screensOf(cast: string): Promise<string> {
  const [header = '', ...events] = cast.trimEnd().split('\n')
  const { width, height } = JSON.parse(header)
  const screen = createHeadlessScreen(width, height)
  const screens: string[] = []
  for (const [, kind, data] of events.map(line => JSON.parse(line))) {
    if (kind !== 'o') continue
    await screen.write(data)
    screens.push(screen.text())
  }
  return screens.join('\n')
}

const PASSWORD = 'Xq7Zk9Wm2Rt4Vb'
const VARIABLE = 'Jw3Ny8Gc5Hd6Lp'

const service = {
  Name: 'keeper',
  TaskTemplate: { ContainerSpec: { Image: 'alpine:latest', Env: [`DB_URL=${VARIABLE}`] } },
  Mode: { Replicated: { Replicas: 1 } },
}

describe('a cast of the dashboard', () => {
  test('contains no tokens and secret values, even if they are on the screen', async t => {
    const { directory } = await simulate(t, 'quiet-day')
    const socket = join(directory, 'node1.sock')
    await requestEngine(socket, 'POST', '/services/create', service)
    const swarm = (await requestEngine(socket, 'GET', '/swarm')) as { JoinTokens: { Worker: string; Manager: string } }
    const { Worker, Manager } = swarm.JoinTokens
    const file = join(temporaryFolder(t), 'a.cast')
    const terminal = swarmtop([...onSockets(socket), '--cast', file]).open(t)
    const openScreen = async (where: string, wanted: string | RegExp) => {
      terminal.press(':')
      await terminal.waitForScreen('Enter run')
      terminal.type(where)
      terminal.press('enter')
      await terminal.waitForScreen(wanted)
    }
    // The cast can lack a screen that closes at once.
    const waitUntilRecorded = (shown: string) =>
      waitFor(`${shown} in the cast`, async () => (await screensOf(readFileSync(file, 'utf8'))).includes(shown))
    await terminal.waitForScreen('● live')

    await openScreen('swarm', 'v show tokens')
    terminal.press('v')
    await terminal.waitForScreen(Worker.slice(0, 20))
    terminal.press('i')
    await terminal.waitForScreen(/YAML of swarm(?:.*\n)*.*Orchestration/)
    await waitUntilRecorded('Orchestration')
    terminal.press('G')
    await terminal.waitForScreen('JoinTokens:')
    terminal.press('v')
    await terminal.waitForScreen(Manager.slice(0, 20))

    await openScreen('service keeper', 'Service keeper ─')
    await waitUntilRecorded('Service keeper')
    terminal.press('i')
    await terminal.waitForScreen('DB_URL=•••')
    terminal.press('v')
    await terminal.waitForScreen(VARIABLE)
    await waitUntilRecorded('(not recorded)')

    terminal.press('esc esc')
    await openScreen('node node1', 'Node node1 ─')
    terminal.press(':')
    await terminal.waitForScreen('Enter run')
    terminal.type(`label node1 password=${PASSWORD}`)
    await terminal.waitForScreen(PASSWORD)
    terminal.press('enter')
    await terminal.waitForScreen('? details')
    await waitUntilRecorded('--label-add password=')
    terminal.press('ctrl+c')
    await terminal.exited

    const cast = readFileSync(file, 'utf8')
    for (const secret of [Worker, Manager, PASSWORD, VARIABLE]) {
      const found = partsOf(secret.replace('SWMTKN-1-', '')).filter(part => cast.includes(part))
      assert.deepEqual(found, [])
    }
  })

  test('has only complete lines after the program was killed', async t => {
    const file = join(temporaryFolder(t), 'a.cast')
    const terminal = swarmtop(['--simulate', '--cast', file]).open(t)
    await terminal.waitForScreen('● live')
    terminal.press('2')
    await terminal.waitForScreen(/^┌─ Nodes 5/m)
    while (readFileSync(file, 'utf8').split('\n').length < 5) await new Promise(setImmediate)
    terminal.kill('SIGKILL')
    await terminal.exited
    const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1)
    for (const line of lines) JSON.parse(line)
    assert.ok(lines.length >= 4)
  })

  test('can be converted to a picture with its keys, and ends with the whole screen', async t => {
    const home = temporaryFolder(t)
    const [file, svg, text] = ['a.cast', 'a.svg', 'a.txt'].map(name => join(home, name))
    const terminal = swarmtop(['--simulate', '--cast', file]).open(t)
    await terminal.waitForScreen('● live')
    terminal.press('pagedown')
    terminal.press('2')
    await terminal.waitForScreen(/^┌─ Nodes 5/m)
    terminal.press('ctrl+c')
    await terminal.exited
    const { code, error } = await swarmtop(['render', file, '--show-keys', '--output', svg, '--output', text]).run()
    assert.deepEqual([code, error], [0, ''])
    assert.match(readFileSync(svg, 'utf8'), />PgDn</)
    assert.match(readFileSync(text, 'utf8'), /^ swarmtop .*\n.*Nodes 5/)
  })

  test('does not overwrite an existing file', async t => {
    const file = join(temporaryFolder(t), 'mine')
    writeFileSync(file, 'mine')
    const terminal = swarmtop(['--simulate', '--cast', file]).open(t)
    const { exitCode } = await terminal.exited
    assert.equal(exitCode, 66)
    assert.match(terminal.screen(), /already exists: choose another file/)
    assert.equal(readFileSync(file, 'utf8'), 'mine')
  })

  test('does not suppress the message about a recording when the dashboard quits', async t => {
    const home = temporaryFolder(t)
    const terminal = swarmtop(['--simulate', '--record', join(home, 'a.jsonl'), '--cast', join(home, 'a.cast')]).open(t)
    await terminal.waitForScreen('● rec')
    terminal.press('q')
    await terminal.exited
    assert.match(terminal.screen(), /swarmtop: recorded \d.* s to \S+a\.jsonl\. To replay it:\s+swarmtop\s+replay/)
  })

  test('stops with a notice at the largest file size, and the dashboard continues', async t => {
    const home = temporaryFolder(t)
    const file = join(home, 'a.cast')
    // 16 blocks of 1024 bytes have room for the first frame and a few seconds.
    const wrapper = ['bash', '-c', 'ulimit -f 16; exec "$@"', 'bash']
    const terminal = swarmtop(['--simulate', '--cast', file], { wrapper, env: { HOME: home } }).open(t)
    await terminal.waitForScreen('● live')
    // Another key would remove the notice.
    terminal.press('2')
    await terminal.waitForScreen('The cast has stopped: the file has reached its largest size')
    for (const line of readFileSync(file, 'utf8').split('\n').slice(0, -1)) JSON.parse(line)
    assert.match(readFileSync(file, 'utf8'), /\n$/)
    terminal.press('3')
    await terminal.waitForScreen(/^┌─ Services \d+/m)
  })
})
