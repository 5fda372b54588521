import assert from 'node:assert/strict'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

const LIVE = /● live/

const clickOn = (terminal: Terminal, text: string): void => terminal.type(bytesOfClick(terminal, text))

/** The reports of a terminal for a left click on this text. */
function bytesOfClick(terminal: Terminal, text: string): string {
  const place = terminal.find(text)
  assert.ok(place !== null, `${text} is not on the screen`)
  const where = `${place.column + 1};${place.row + 1}`
  return `\u001b[<0;${where}M\u001b[<0;${where}m`
}

async function quit(terminal: Terminal): Promise<void> {
  terminal.press('ctrl+c')
  await terminal.exited
  assert.equal(terminal.mouseTracking(), 'none')
}

test('clicks select a node, open it and go back, and quitting releases the mouse', async t => {
  const terminal = swarmtop(['--simulate']).open(t)
  await terminal.waitForScreen(LIVE)
  terminal.type(':mouse on\r')
  await terminal.waitForScreen('Mouse on')
  assert.equal(terminal.mouseTracking(), 'vt200')
  clickOn(terminal, 'node4')
  await terminal.waitForScreen(/› node4/)
  clickOn(terminal, 'node4')
  await terminal.waitForScreen(/Overview › node4/)
  clickOn(terminal, 'Overview ›')
  await terminal.waitForScreen('Quorum')
  await quit(terminal)
})

test('keys and a click that arrive together act in their order, each on the screen that the last one left', async t => {
  const terminal = swarmtop(['--simulate']).open(t)
  await terminal.waitForScreen(LIVE)
  terminal.press('2')
  await terminal.waitForScreen(/^┌─ Nodes 5/m)
  const click = bytesOfClick(terminal, 'node4')
  terminal.type(`d${click}`)
  await terminal.waitForScreen('Drain node1?')
  terminal.press('esc enter')
  await terminal.waitForScreen('Nodes › node1')
  terminal.type(`\u001b${click}d`)
  await terminal.waitForScreen('Drain node4?')
})

test(':mouse off releases the mouse', async t => {
  const terminal = swarmtop(['--simulate']).open(t)
  await terminal.waitForScreen(LIVE)
  terminal.type(':mouse on\r')
  await terminal.waitForScreen('Mouse on')
  terminal.type(':mouse off\r')
  await terminal.waitForScreen('Mouse off')
  assert.equal(terminal.mouseTracking(), 'none')
  await quit(terminal)
})

test('the dashboard does not use the mouse over SSH', async t => {
  const terminal = swarmtop(['--simulate'], { env: { SSH_CONNECTION: '10.0.0.1 50000 10.0.0.2 22' } }).open(t)
  await terminal.waitForScreen(LIVE)
  await quit(terminal)
  assert.doesNotMatch(terminal.rawOutput(), /\u001b\[\?10(00|02|03|06)/)
})
