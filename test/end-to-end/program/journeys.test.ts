import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { allShown, pointedAt, type Shown } from '../../helpers/terminal/dashboard-screen.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

/** Common tasks of operators, with the whole program on the simulator. */

const MACHINES = `
machines:
  - { name: node, count: 3, role: manager }
  - { name: worker, count: 2 }
`

test('two keys show the failing slot among 300, its error and its log', async t => {
  const terminal = await open(
    t,
    `${MACHINES}
images:
  shop/broken: { exit-after: 1s, exit-code: 137, log: "out of room", log-every: 200ms }
services:
  quiet: { image: shop/quiet, replicas: 299 }
  broken: { image: shop/broken, replicas: 1 }
`,
  )
  terminal.press('4')
  await waitForAll(
    terminal,
    pointedAt('broken.1'),
    /broken\.1.*(?:Failed|Ready|Starting|Running|Preparing)/,
    'non-zero exit (137)',
    'SIGKILL',
  )
  terminal.press('l')
  await waitForAll(terminal, 'out of room', 'broken.1')
})

test('a filter reduces 300 services to one, and is still set after the service was opened', async t => {
  const names = Array.from({ length: 300 }, (_, index) => `shop-${String(index + 1).padStart(3, '0')}`)
  const terminal = await open(
    t,
    `${MACHINES}
services:
${names.map(name => `  ${name}: { image: shop/${name}, replicas: 1 }`).join('\n')}
`,
  )
  terminal.press('3')
  await waitForAll(terminal, 'Services 300')
  terminal.press('/')
  terminal.type('shop-2 !shop-20 image:shop-217')
  await waitForAll(terminal, 'Services 1/300', 'shop-217')
  terminal.press('enter enter')
  await waitForAll(terminal, 'Service shop-217', pointedAt('shop-217.1'))
  terminal.press('esc')
  await waitForAll(terminal, 'Services 1/300', pointedAt('shop-217'))
  terminal.press('esc')
  await waitForAll(terminal, 'Services 300', pointedAt('shop-217'))
})

test('keys lead from a task to its node, service and log, and Esc leads back', async t => {
  const terminal = await open(
    t,
    `${MACHINES}
services:
  talk: { image: shop/talk, replicas: 1, constraints: [node.hostname == worker2] }
images:
  shop/talk: { log: "good day", log-every: 300ms }
`,
  )
  terminal.press('4')
  await waitForAll(terminal, pointedAt('talk.1'))
  terminal.press('H')
  await waitForAll(terminal, 'Node worker2', pointedAt('talk.1'))
  terminal.press('J')
  await waitForAll(terminal, 'Service talk')
  terminal.press('l')
  await waitForAll(terminal, 'good day')
  terminal.press('esc')
  await waitForAll(terminal, 'Service talk')
  terminal.press('esc')
  await waitForAll(terminal, 'Node worker2')
  terminal.press('esc')
  await waitForAll(terminal, 'Tasks', pointedAt('talk.1'))
})

/** Opens the dashboard on this scenario at double speed, and waits for the first reading. */
async function open(t: TestContext, scenario: string): Promise<Terminal> {
  const file = join(temporaryFolder(t), 'journey.yaml')
  writeFileSync(file, `history: 1m\n${scenario}`)
  const terminal = swarmtop(['--simulate', file, '--speed', '2'], { columns: 140, rows: 40 }).open(t)
  await waitForAll(terminal, '● live')
  return terminal
}

function waitForAll(terminal: Terminal, ...wanted: readonly Shown[]): Promise<string> {
  return terminal.waitForScreen(allShown(...wanted))
}
