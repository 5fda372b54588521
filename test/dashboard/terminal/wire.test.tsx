import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, apiTasks, NOW } from '../../helpers/builders/api.ts'
import { logLine } from '../../helpers/builders/log-lines.ts'
import { App } from '../../helpers/dashboard/app.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { openScreen } from '../../helpers/rendering/memory-screen.tsx'

type Size = readonly [columns: number, rows: number]

const SIZES: readonly Size[] = [
  [80, 24],
  [200, 50],
]

const NODES = ['m1', 'm2', 'm3', 'w1', 'w2']
const SERVICES = Array.from({ length: 100 }, (_, index) => `service-${String(index + 1).padStart(3, '0')}`)

/** Five nodes, 100 services and 500 healthy tasks. The tasks of the service `young` started five seconds before `NOW`. */
function reading(young: string | null = null, at = NOW): Partial<ApiReading> {
  return {
    info: apiInfo({ SystemTime: new Date(at).toISOString() }),
    nodes: [apiManager('m1', { isLeader: true }), ...NODES.slice(1).map(name => apiNode({ name }))],
    services: SERVICES.map(name => apiService({ name, replicas: 5, status: [5, 5] })),
    tasks: SERVICES.flatMap(service =>
      service === young
        ? NODES.map((node, index) => apiTask({ service, node, slot: index + 1, createdAgoMs: 5 * SECOND_MS }))
        : apiTasks(service, NODES),
    ),
  }
}

/** The same reading with failed tasks in the first service. */
function readingWithFailures(count: number): Partial<ApiReading> {
  const { services = [], tasks = [], ...rest } = reading()
  const [name = ''] = SERVICES
  const failed = NODES.slice(0, count).map((node, index) =>
    apiTask({ service: name, node, slot: index + 1, state: 'failed', stateAgoMs: 10 * MINUTE_MS }),
  )
  return {
    ...rest,
    services: [apiService({ name, replicas: 5, status: [5 - count, 5] }), ...services.slice(1)],
    tasks: [...failed, ...tasks.slice(count)],
  }
}

/** Opens the dashboard on a terminal that counts the bytes it receives. The test controls the clock. */
async function open(t: TestContext, keys: string, fields: Partial<ApiReading>, [columns, rows]: Size = [120, 36]) {
  const app = new App().happen({ kind: 'resized', columns, rows }).pass(0).answer(fields).readNext(fields)
  app.press(...keys.split(' ').filter(Boolean)).pass(0)
  const screen = openScreen(app.state)
  atEnd(t, screen.close)
  await screen.show(app.state)
  return { app, countBytes: ({ state }: App) => screen.show(state) }
}

const SECONDS = 15

for (const [what, keys, young] of [
  ['old tasks', '', null],
  ['new tasks', '3 enter', 'service-001'],
] as const) {
  for (const size of SIZES) {
    // The limit is for 120x36. Wider time lines cost more while they move after a change.
    const limit = young !== null && size[0] > 120 ? 250 : 200
    test(`an idle swarm with ${what} costs at most ${limit} bytes a second at ${size.join('x')}`, async t => {
      const { app, countBytes } = await open(t, keys, reading(young), size)
      let bytes = 0
      for (let second = 0; second < SECONDS; second += 1)
        bytes += await countBytes(app.readNext(reading(young, app.now + SECOND_MS)))
      assert.ok(bytes / SECONDS <= limit, `${Math.round(bytes / SECONDS)} bytes a second`)
    })
  }
}

for (const size of SIZES) {
  test(`a still swarm costs nothing between two steps of its time axis at ${size.join('x')}`, async t => {
    const { app, countBytes } = await open(t, '', reading('service-001'), size)
    const readAfter = (ms: number) => app.pass(ms).answer(reading('service-001', app.now))
    // Ages are in minutes by then, and the next one begins after the seconds that are counted.
    await countBytes(readAfter(10 * MINUTE_MS))
    // The axis moves about every 30 seconds, at moments that depend on its width.
    for (let second = 0; second < 35; second += 1) if ((await countBytes(readAfter(SECOND_MS))) > 0) break
    let bytes = 0
    for (let second = 0; second < SECONDS; second += 1) bytes += await countBytes(readAfter(SECOND_MS))
    assert.equal(bytes, 0)
  })
}

for (const [screen, keys, maxChanged, maxMoved] of [
  // The chart of the tasks appears. The slots of another service move to the top and unfold, and swap with faint lines.
  ['the overview', '', 1536, 2048],
  ['services', '3', 1024, 1024],
  ['tasks', '4', 1024, 1088],
] as const) {
  test(`a changed row and a moved selection cost under 2 KB each in ${screen}`, async t => {
    const { app, countBytes } = await open(t, keys, readingWithFailures(keys === '' ? 1 : 0))
    const changed = await countBytes(app.readNext(readingWithFailures(keys === '' ? 2 : 1)))
    const moved = await countBytes(app.press('down'))
    assert.ok(changed > 0 && changed <= maxChanged, `${changed} bytes`)
    assert.ok(moved > 0 && moved <= maxMoved, `${moved} bytes for the selection`)
  })
}

test('the first problem costs at most 4 KB in the overview', async t => {
  const { app, countBytes } = await open(t, '', reading())
  const bytes = await countBytes(app.readNext(readingWithFailures(1)))
  assert.ok(bytes <= 4096, `${bytes} bytes`)
})

test('scrolling a list costs at most 1 KB for a row and about 2 KB for a page', async t => {
  const { app, countBytes } = await open(t, '4', reading())
  await countBytes(app.press(...Array.from({ length: 60 }, () => 'down')))
  const row = await countBytes(app.press('down'))
  const page = await countBytes(app.press('pagedown'))
  assert.ok(row > 0 && row <= 1024, `${row} bytes for a row`)
  assert.ok(page > 0 && page <= 2080, `${page} bytes for a page`)
})

for (const size of SIZES) {
  test(`a new line in a log costs at most 256 bytes at ${size.join('x')}`, async t => {
    const { app, countBytes } = await open(t, '3 l', reading(), size)
    const requestId = app.state.swarm.log?.requestId ?? -1
    const line = (index: number) =>
      logLine(`GET /orders/${index * 7919} 200 in ${(index * 31) % 997} ms`, { atMs: index * 200 })
    const write = (from: number, count: number) => {
      const lines = Array.from({ length: count }, (_, index) => line(from + index))
      const origins = from === 0 ? [line(0).origin] : []
      return app.happen({ kind: 'log-received', requestId, lines, size: count * 40, origins, skipped: 0 })
    }
    await countBytes(write(0, 100))
    let bytes = 0
    for (let index = 100; index < 130; index += 1) bytes += await countBytes(write(index, 1))
    assert.ok(bytes / 30 <= 256, `${Math.round(bytes / 30)} bytes a line`)
  })
}
