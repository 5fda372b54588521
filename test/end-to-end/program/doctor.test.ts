import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { allShown } from '../../helpers/terminal/dashboard-screen.ts'

/** Two managers and a drained worker. The doctor has advice, but finds no problem. */
const NEGLECTED = `
machines:
  - { name: m1, role: manager }
  - { name: m2, role: manager }
  - { name: w1, availability: drain }
`

test('advice from the doctor is printed by status, included in its JSON, and applied with a key', async t => {
  const file = join(temporaryFolder(t), 'neglected.yaml')
  writeFileSync(file, NEGLECTED)
  const { directory } = await simulate(t, file)
  const sockets = onSockets(`${directory}/m1.sock`)

  const printed = await swarmtop(['status', ...sockets]).run()
  assert.equal(printed.code, 0, 'advice changes no exit code')
  assert.match(
    printed.out,
    /\nTIPS\n(?:.*\n)*- {2}w1 is drained(?:.*\n)+ {3}\$ docker node update --availability active w1\n/,
  )
  for (const line of printed.out.slice(printed.out.indexOf('TIPS')).split('\n')) assert.ok(line.length <= 80, line)

  const { code, out } = await swarmtop(['status', '--json', ...sockets]).run()
  assert.equal(code, 0)
  const { verdict, advice } = JSON.parse(out)
  assert.equal(verdict, 'healthy')
  assert.deepEqual(
    advice.map(({ kind }: { readonly kind: string }) => kind),
    ['no-tolerance', 'even-managers', 'node-drained'],
  )
  const drained = advice.at(-1)
  assert.deepEqual(Object.keys(drained), ['kind', 'severity', 'subjects', 'text', 'why', 'helps', 'commands'])
  assert.deepEqual(drained.commands, ['docker node update --availability active w1'])

  const terminal = swarmtop(sockets).open(t)
  await terminal.waitForScreen(/3 tips · ! checks/)
  terminal.press(': d o c t o r enter G')
  await terminal.waitForScreen(/› · {2}w1 is drained .* a activate/)
  terminal.press('a')
  await terminal.waitForScreen(/Activate w1\?/)
  await terminal.waitForScreen(allShown('No tasks are affected', '? details'))
  terminal.press('enter')
  await terminal.waitForScreen(screen => /Doctor 2/.test(screen) && !/w1 is drained/.test(screen))
})
