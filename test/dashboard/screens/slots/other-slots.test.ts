import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseOtherSlots } from '../../../../source/dashboard/screens/slots/other-slots.ts'
import { apiService, apiTask, HOUR, MINUTE, timeAgo } from '../../../helpers/api-builders.ts'
import { serviceNamed, wellReading } from '../../../helpers/cluster-builders.ts'
import { frameOf } from '../../../helpers/frame.tsx'
import { readPanel, readRows } from '../../../helpers/read-panels.ts'
import { stateOf } from '../../../helpers/state-builders.ts'

type Fields = { readonly agoMs?: number; readonly brokenSlot?: number; readonly isUpdating?: boolean }

function service(name: string, replicas: number, { agoMs = HOUR, brokenSlot, isUpdating }: Fields = {}) {
  const update = isUpdating ? { State: 'updating', StartedAt: timeAgo(MINUTE) } : undefined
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

/** The slots below those of api: `db 1,2 web 1`. */
function choose(room: number, ...others: readonly ReturnType<typeof service>[]): string {
  const state = stateOf({ reading: readingOf([service('api', 2), ...others]) })
  const slots = chooseOtherSlots(state, serviceNamed(state.swarm.reading.cluster, 'api'), room)
  return [...Map.groupBy(slots, shown => shown.service.service.name)]
    .map(([name, all]) => `${name} ${all.map(({ key }) => key)}`)
    .join(' ')
}

test('services keep the order of their names if all slots fit, and the last change comes first otherwise', () => {
  const services = [service('db', 2), service('web', 2, { agoMs: MINUTE })]
  assert.equal(choose(4, ...services), 'db 1,2 web 1,2')
  assert.equal(choose(3, ...services), 'web 1,2 db 1')
  assert.equal(choose(0, ...services), '')
})

test('a broken service comes before an update, and an update before the last change', () => {
  const services = [
    service('cache', 1),
    service('db', 1, { agoMs: MINUTE }),
    service('mailer', 1, { isUpdating: true }),
    service('web', 1, { brokenSlot: 1 }),
  ]
  assert.equal(choose(3, ...services), 'web 1 mailer 1 db 1')
})

test('a large service gets more than six rows only after the others have theirs', () => {
  const services = [service('db', 20, { agoMs: MINUTE }), service('web', 2)]
  assert.equal(choose(8, ...services), 'db 1,2,3,4,5,6 web 1,2')
  assert.equal(choose(9, ...services), 'db 1,2,3,4,5,6,7 web 1,2')
})

test('each service with news gets a row before the healthy slots of a broken one', () => {
  assert.equal(choose(2, service('db', 3, { brokenSlot: 2 }), service('web', 2, { agoMs: MINUTE })), 'db 2 web 1')
})

test('a service that is shown in part has its broken slot', () => {
  assert.equal(choose(2, service('web', 9, { brokenSlot: 8 })), 'web 1,8')
})

test('the panel names each service once, and says how many of its slots it shows', () => {
  const frame = frameOf(stateOf({ columns: 80, rows: 24, reading: readingOf([service('api', 2), service('web', 30)]) }))
  assert.match(readPanel(frame, 'Slots').heading, /^Slots of api and 1 other service /)
  const labels = readRows(frame, 'Slots').map(row => row.split(' w1 ')[0])
  assert.deepEqual(labels.slice(0, 5), ['api 1', '2', 'web 1', `${labels.length - 2} of 30 2`, '3'])
})
