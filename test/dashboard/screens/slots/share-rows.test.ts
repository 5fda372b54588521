import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { fitSlots, shareRows } from '../../../../source/dashboard/screens/slots/share-rows.ts'
import { apiService, apiTask, timeAgo } from '../../../helpers/builders/api.ts'
import { serviceNamed, wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

type Fields = { readonly agoMs?: number; readonly brokenSlot?: number; readonly isUpdating?: boolean }

function service(name: string, replicas: number, { agoMs = HOUR_MS, brokenSlot, isUpdating }: Fields = {}) {
  const update = isUpdating ? { State: 'updating', StartedAt: timeAgo(MINUTE_MS) } : undefined
  const tasks = Array.from({ length: replicas }, (_, index) => {
    const fields = index + 1 === brokenSlot ? { state: 'pending', error: 'no suitable node' } : { node: 'w1' }
    return apiTask({ service: name, slot: index + 1, createdAgoMs: agoMs, ...fields })
  })
  return { spec: apiService({ name, replicas, update }), tasks }
}

const readingOf = (services: readonly ReturnType<typeof service>[]) => ({
  ...wellReading,
  services: services.map(({ spec }) => spec),
  tasks: services.flatMap(({ tasks }) => tasks),
})

/** The rows below the one of api: `db 1,2 web 1,(4)`. Folded slots are counted in parentheses. */
function choose(room: number, ...others: readonly ReturnType<typeof service>[]): string {
  const state = stateOf({ reading: readingOf([service('api', 1), ...others]) })
  const [, ...shares] = shareRows(state, serviceNamed(state.swarm.reading.cluster, 'api'), room + 1, 0)
  const format = ({ key, foldedCount }) => (foldedCount === undefined ? key : `(${foldedCount})`)
  return shares
    .filter(([, count]) => count > 0)
    .map(([entry, count]) => `${entry.service.name} ${fitSlots(state, entry, count).map(format)}`)
    .join(' ')
}

test('services keep the order of their names if all slots fit, and the last change comes first otherwise', () => {
  const services = [service('db', 2), service('web', 2, { agoMs: MINUTE_MS })]
  assert.equal(choose(4, ...services), 'db 1,2 web 1,2')
  assert.equal(choose(3, ...services), 'web 1,2 db (2)')
  assert.equal(choose(0, ...services), '')
})

test('a broken service comes before an update, and an update before the last change', () => {
  const services = [
    service('cache', 1),
    service('db', 1, { agoMs: MINUTE_MS }),
    service('mailer', 1, { isUpdating: true }),
    service('web', 1, { brokenSlot: 1 }),
  ]
  assert.equal(choose(3, ...services), 'web 1 mailer 1 db 1')
})

test('a large update gets more than six rows and the folded one only after the others have one', () => {
  const services = [service('db', 20, { isUpdating: true }), service('web', 2)]
  assert.equal(choose(7, ...services), 'db 1,2,3,4,5,6,(14)')
  assert.equal(choose(8, ...services), 'db 1,2,3,4,5,6,(14) web (2)')
  assert.equal(choose(9, ...services), 'db 1,2,3,4,5,6,7,(13) web (2)')
})

test('each service with news gets a row before the healthy slots of a broken one', () => {
  assert.equal(choose(2, service('db', 3, { brokenSlot: 2 }), service('web', 2, { agoMs: MINUTE_MS })), 'db 2 web (2)')
})

test('a broken slot is never folded', () => {
  assert.equal(choose(2, service('web', 9, { brokenSlot: 8 })), 'web 8,(8)')
  assert.equal(choose(1, service('web', 9, { brokenSlot: 8 })), 'web 8')
})

const readLabels = (screen: string) =>
  readRows(screen, 'Slots').map(row =>
    row.replace(/^› | ?[━─●].*?(?= (node\d|\d slots|\+\d more) )| (node\d|Running) .*/g, '').trim(),
  )

test('at 80x24 an update gets the rows of unchanged slots, and every slot is accounted for', async t => {
  const program = await startDashboard(t, 'quiet-day', { columns: 80, rows: 24 })
  await program.pass(10_000)
  assert.match(readPanel(program.screen(), 'Slots').heading, /^Slots of checkout and 2 other services /)
  assert.match(readLabels(program.screen()).join('|'), /^checkout 4 slots.*\|mailer 1\|storefront \d\|\d\|\d\|\+3 more/)
  assert.match(readPanel(program.screen(), 'Slots').caption, /now · 1 more slot$/)
  await program.pass(25_000)
  assert.match(readPanel(program.screen(), 'Slots').caption, /now · [2-9] more slots$/)
  await program.press('down')
  assert.match(readLabels(program.screen())[0], /^edge-proxy 5 slots/)
  await program.press('up tab')
  assert.deepEqual(readLabels(program.screen()).slice(0, 4), ['checkout 1', '2', '3', '4'])
})

test('jobs that ended before the time span get no rows', async t => {
  const program = await startDashboard(t, 'real-stacks', { columns: 200, rows: 50 })
  await program.press('end pageup')
  const slots = readRows(program.screen(), 'Slots').join('\n')
  assert.match(slots, /^shop_checkout /m)
  assert.doesNotMatch(slots, /Completed/)
})
