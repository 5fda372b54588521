import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

/** Every third log line goes to stderr, and contains escape sequences. */
const SCENARIO = `
history: 0
machines:
  - { name: node, count: 3, role: manager }
  - { name: node, count: 1 }
images:
  counter:
    log-every: 300ms
    log: ["counted {n}", "steady {n}", "2> \\e[31malarm {n}\\e[0m \\e[2J\\e]0;taken over\\a"]
services:
  counter: { image: "counter:1", replicas: 4, max-per-node: 1 }
`

describe('a log on a simulation', () => {
  test('can be followed, paused, searched and saved, and does not control the terminal', async t => {
    const folder = temporaryFolder(t)
    const file = join(folder, 'counter.yaml')
    writeFileSync(file, SCENARIO)
    const { directory } = await simulate(t, file)
    const terminal = swarmtop(onSockets(`${directory}/node1.sock`)).open(t)
    await terminal.waitForScreen(/counter +4\/4/)
    terminal.press('l')
    await terminal.waitForScreen(screen => /following/.test(screen) && /counter\.1@\S+ +\| counted \d+/.test(screen))
    const screen = await terminal.waitForScreen(/counter\.\d@\S+ +! alarm \d+ ␛\]0;taken over␇/)
    assert.equal(screen.split('\n').length, 36)

    // A log that fits the screen cannot be scrolled.
    await terminal.waitForScreen(/Log of counter · (?:[5-9]\d|\d{3,}) lines/)
    terminal.press('k')
    await terminal.waitForScreen(/paused, \d+ new lines below/)
    terminal.press('s / a l a r m enter N')
    await terminal.waitForScreen(/<\/alarm> hit \d+ of \d+/)
    terminal.press('&')
    await terminal.waitForScreen(shown => /only <\/alarm>/.test(shown) && !/\| (counted|steady)/.test(shown))
    terminal.press('ctrl+s')
    await terminal.waitForScreen(/save to \S+\/swarmtop\/logs\/counter-\d{8}-\d{6}\.log/)
    terminal.press('ctrl+u')
    terminal.type(join(folder, 'saved.log'))
    terminal.press('enter')
    await terminal.waitForScreen(/Saved to /)
    const saved = readFileSync(join(folder, 'saved.log'), 'utf8')
    assert.match(saved, /^(counter\.\d@node\d ! alarm \d+ ␛\]0;taken over␇\n)+$/)

    terminal.press('esc')
    await terminal.waitForScreen(shown => !shown.includes('</alarm>') && /\| steady/.test(shown))
    terminal.press('esc')
    await terminal.waitForScreen(/Services 1/)
  })

  test('names a node that is down, continues without it, and shows its lines when it is up again', async t => {
    const folder = temporaryFolder(t)
    writeFileSync(join(folder, 'counter.yaml'), SCENARIO)
    const { directory } = await simulate(t, join(folder, 'counter.yaml'), '--speed', '10')
    const terminal = swarmtop(onSockets(`${directory}/node1.sock`)).open(t)
    await terminal.waitForScreen(/counter +4\/4/)
    terminal.press('l')
    await terminal.waitForScreen(/counter\.\d@node4/)
    const killed = await swarmtop(['machine', 'kill', 'node4', '--listen', directory]).run()
    assert.equal(killed.code, 0, killed.error)
    const without = await terminal.waitForScreen(/No lines from node4: it is down/)
    assert.match(without, /following/)
    await swarmtop(['machine', 'start', 'node4', '--listen', directory]).run()
    await terminal.waitForScreen(screen => !/No lines from/.test(screen) && /counter\.\d@node4/.test(screen))
    assert.ok(readdirSync(directory).includes('node4.sock'))
  })
})
