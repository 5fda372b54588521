import { test } from 'node:test'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'

/** The dashboard almost fills this heap at the start. */
const SMALL_HEAP = '--max-old-space-size=32 --max-semi-space-size=1'

test('the dashboard deletes history when memory is low, shows a notice and continues', async t => {
  const { directory } = await simulate(t)
  const terminal = swarmtop(onSockets(`${directory}/node1.sock`), { env: { NODE_OPTIONS: SMALL_HEAP } }).open(t)
  await terminal.waitForScreen('● live')
  // The dashboard checks its memory three times a minute.
  await terminal.waitForScreen(/Low on memory: deleted the history before \d\d:\d\d/)
  terminal.press('2')
  await terminal.waitForScreen(/^┌─ Nodes 5/m)
})
