import assert from 'node:assert/strict'
import { test } from 'node:test'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'

test('Ctrl+L, R, another screen and a confirmation repair the screen after a broadcast', async t => {
  const terminal = swarmtop(['--simulate', STILL_SWARM]).open(t)
  await terminal.waitForScreen('● live')
  for (const [key, shown] of [
    ['ctrl+l', 'Slots'],
    ['R', 'Slots'],
    ['2', '┌─ Nodes'],
    ['d', 'Drain node1?'],
    ['ctrl+l', 'Drain node1?'],
  ]) {
    await terminal.print('\r\n\r\nBroadcast message from root@node1:\r\n\r\n')
    assert.doesNotMatch(terminal.lines()[0], /swarmtop/)
    terminal.press(key)
    await terminal.waitForScreen(
      screen => screen.startsWith(' swarmtop') && screen.includes(shown) && !/Broadcast|root@/.test(screen),
    )
  }
})
