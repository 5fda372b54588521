import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const DATABASES = [
  'authentik_postgresql',
  'billing-staging_postgres',
  'billing_postgres',
  'customer-analytics_clickhouse',
  'invoiceninja_mariadb',
  'nextcloud_mariadb',
  'shop_postgres',
  'shop_postgres-backup',
  'shop_rabbitmq',
]

test('after a drain, one look tells what is down, why, and which key undoes it', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  const drawLarge = () => frameOf(withUi(program.state(), { size: { columns: 120, rows: 36 } }))
  const { place } = readPanel(drawLarge(), 'Services')
  // Its volume stays on the drained node, which would be a second problem.
  await program.enter(':label traefik_crowdsec swarmtop.accept-risk=true')
  await program.press('y')
  await program.enter(':drain prod-db-fsn1-01')
  await program.press('y')
  await program.pass(15 * SECOND_MS)
  const [cause, ...names] = readRows(program.screen(), 'Problems')
  assert.match(cause, /^✗ 9 services wait for prod-db-fsn1-01 \d+ s node is drained$/)
  assert.equal(names.join(' '), DATABASES.join(', '))
  assert.equal(readPanel(program.screen(), 'Problems').caption, 'press a to activate prod-db-fsn1-01')

  assert.equal(readPanel(drawLarge(), 'Services').place, place)
  assert.equal(
    readRows(drawLarge(), 'Services')
      .join()
      .match(/✗(?! \d+\/)/g).length,
    DATABASES.length,
  )
  assert.equal(readRows(drawLarge(), 'Slots').filter(row => row.includes('Pending')).length, DATABASES.length)

  await program.press('a')
  await program.press('y')
  await program.pass(120 * SECOND_MS)
  assert.match(readPanel(program.screen(), 'Problems').heading, /^Problems 0 /)
})

const ON_NODE5 = { constraints: ['node.hostname == node5'] }

function watch(services: Record<string, Parameters<typeof serviceSpec>[1]>): AppOnSwarm {
  const swarm = simulatedSwarm()
  for (const [name, options] of Object.entries(services)) swarm.create(serviceSpec(name, options))
  swarm.pass(600 * SECOND_MS)
  return new AppOnSwarm(swarm).pass(2)
}

const draw = ({ app }: AppOnSwarm) => frameOf(withUi(app.state, { size: { columns: 100, rows: 30 } }))
const readProblems = (session: AppOnSwarm) =>
  readRows(draw(session), 'Problems').flatMap(row => (row.startsWith('Tip') ? [] : row.replace(/ \d+ (s|min)\b/, ':')))
const readHint = (session: AppOnSwarm) => readPanel(draw(session), 'Problems').caption.replace(/.*! checks/, '')

test('a node that is down shares the entry of its services, until the panel has the focus', () => {
  const session = watch({ db: ON_NODE5, queue: ON_NODE5 })
  session.swarm.strike('node5', 'kill')
  assert.deepEqual(readProblems(session.pass(40)), ['✗ 2 services wait for node5: node is down', 'db, queue'])
  assert.equal(readHint(session), '')
  while (session.app.view.focus !== 'problems') session.press('tab')
  assert.match(readProblems(session).join('\n'), /^› ▲ node5: node is down.*\n✗ db: node5 is down, /)
  assert.match(readProblems(session.press('down', 'down')).at(-1), /^› ✗ queue: /)
})

test('only services with the same reason share an entry, and the panel grows for the other cause', () => {
  const needs = (label: string) => ({ constraints: [`node.labels.${label} == true`] })
  assert.deepEqual(readProblems(watch({ a: needs('gpu'), b: needs('ssd'), c: needs('gpu') })), [
    '✗ 2 services wait: no node meets node.labels.gpu == true',
    'a, c',
    '✗ b: no node meets node.labels.ssd == true',
  ])
})

test('the hint has the key for the selected node, the command for another, and nothing if read-only', () => {
  const session = watch({ db: ON_NODE5 })
  session.type(':drain node5').press('enter').pass(2).press('y').pass(20)
  assert.equal(readHint(session), 'press a to activate node5')
  assert.equal(readHint(new AppOnSwarm(session.swarm).pass(2)), 'type :activate node5')
  assert.equal(readHint(new AppOnSwarm(session.swarm, { settings: { isReadOnly: true } }).pass(2)), '')
})
