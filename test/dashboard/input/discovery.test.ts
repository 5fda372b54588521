import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

for (const size of [
  { columns: 80, rows: 24 },
  { columns: 120, rows: 36 },
])
  for (const [words, offer, key, result] of [
    ['rotate secret', /e rotate/, 'e', /Next version of authentik_secret_key/],
    ['upgrade nodes', /:maintenance all --reboot -- @upgrade/, 'enter', /Maintenance 6.*y start/s],
    ['stop stack', /› authentik .*:stop /s, 'enter', /Stop .*authentik\?/],
    ['a zone fails', /:what-if /, 'enter', /✗ +zone fsn1/],
  ] as const)
    test(`three steps lead to "${words}" at ${size.columns} columns, and the search finds it`, async t => {
      const { press, enter, screen } = await startDashboard(t, 'real-stacks', size)
      const selected = new RegExp(`› \\S+ +${words}`)
      assert.match(screen(), /\? help/)
      await press('?')
      const readLine = () =>
        screen()
          .split('\n')
          .find(line => line.includes(words)) ?? ''
      for (let moves = 0; !selected.test(screen()); moves++) {
        assert.ok(moves < 20, screen())
        await press(readLine().includes('› :') ? 'right' : 'down')
      }
      await press('enter')
      assert.match(screen(), offer)
      await press(key)
      assert.match(screen(), result)

      await press('esc 1 ?')
      await enter(`/${words}`)
      assert.match(screen(), new RegExp(`:\\w+.* ${words}`))
    })

test(':gif, and a search of the help, lead to --cast and --record', () => {
  const flags = /ecord the screen with swarmtop --cast.* or the\W+swarm\W+with\W+--record/
  const start = () => appWith(wellReading).happen({ kind: 'resized', columns: 80, rows: 24 })
  assert.match(frameOf(start().type(':gif').state), flags)
  for (const line of [':gif', ':gif demo.cast']) assert.match(frameOf(start().type(line).press('enter').state), flags)
  for (const word of ['record', 'gif', 'cast']) {
    assert.match(frameOf(start().type(`?/${word}`).state), /--cast.*--record/s)
    assert.match(frameOf(start().type(`?/${word}`).press('down', 'enter').state), flags)
    assert.match(frameOf(start().type(`,?/${word}`).state), /--cast.*--record/s)
  }
})

test('M says how to run a command, also on all nodes', async t => {
  const { press, screen } = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  await press('M')
  assert.match(screen(), /run a command on one or all nodes.*:maintenance all --reboot -- @upgrade/)
})
