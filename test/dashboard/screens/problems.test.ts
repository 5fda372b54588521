import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { listRows } from '../../../source/dashboard/screens/panels/rows.ts'
import { findPanel } from '../../../source/dashboard/screens/registry.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { THEMES } from '../../../source/text/theme/themes.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { resourcesWith } from '../../helpers/builders/resource.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { App, appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { readPanel } from '../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const SMALL = { columns: 80, rows: 24 }

/** The problems in the panel, with wrapped lines joined: `web 2 h no suitable node`. Tips and advice are left out. */
function readProblems(frame: string): readonly string[] {
  const { heading, rows } = readPanel(frame, 'Problems')
  return rows
    .filter(row => !/^ *(√|Tip:|▲ Data is)/.test(row))
    .join(' ')
    .split(/[▲✗]/)
    .map(row => row.replace(/[›\s]+/g, ' ').trim())
    .filter(Boolean)
    .slice(0, Number(/\d+/.exec(heading)))
}

function assertProblems(state: State, expected: readonly RegExp[]): void {
  const frame = frameOf(state)
  const rows = readProblems(frame)
  const { heading, caption } = readPanel(frame, 'Problems')
  assert.match(heading, new RegExp(`^Problems ${expected.length} `), frame)
  assert.equal(rows.length, expected.length, frame)
  assert.match(caption, /^$|! checks$/)
  for (const [index, pattern] of expected.entries()) assert.match(rows[index], pattern)
}

/** Their names come first in the list. */
const HEALTHY_NAMES = Array.from({ length: 40 }, (_, index) => `a${index}`)

function withHealthyServices(reading: Partial<ApiReading>): Partial<ApiReading> {
  return {
    ...reading,
    nodes: [...(reading.nodes ?? []), apiNode({ name: 'spare' })],
    services: [...HEALTHY_NAMES.map(name => apiService({ name, status: [1, 1] })), ...(reading.services ?? [])],
    tasks: [...HEALTHY_NAMES.flatMap(name => apiTasks(name, ['spare'])), ...(reading.tasks ?? [])],
  }
}

/** The cases without data have a card instead: `test/dashboard/features/connection`. */
type CaseWithData = Exclude<keyof typeof REPORTED_SWARMS, 'expired-certificate' | 'pending-join' | `hanging-${string}`>

const MOCK_PROBLEMS: Record<CaseWithData, readonly RegExp[]> = {
  'moved-network': [
    /^closet 60 min\+ node is down$/,
    /^office 60 min\+ answers, but is listed as Down: its address changed fr…$/,
    /^web 2 h (closet and office are down|no suitable node \(2 nodes not available)/,
  ],
  'twelve-managers': [],
  'stuck-tasks': [
    /^queue 39 min queue.1 is still Preparing on w1$/,
    /^tiny_echo 2 h tiny_echo.1 is still New: no network address/,
    /^agent 3 h agent.w1 is still Assigned: w1 has not accepted it$/,
  ],
  'odd-nodes': [
    /^third 2 min\+ the other managers can't reach it$/,
    /^node-fifth 60 min\+ no reports, state unknown$/,
    /^node-fourth 60 min\+ no reports/,
    /^win 60 min\+ no reports, state disconnected$/,
  ],
  'ghost-tasks': [],
  'slow-and-old': [
    /^auth 25 s\+ can't pull reg.lan:5000\/auth:7: no such image, or no access/,
    /^shop 60 min update stalled at 1\/4/,
  ],
  'still-update': [/^shop 60 min update stalled at 1\/4: Swarm replaces no further task$/],
  'global-on-dead-node': [/^dead 60 min\+ node is down$/],
  'cloud-names': [/^ip-10-20-130-12\S* 60 min\+ node is down$/],
  'manager-at-new-address': [/^m3 2 min\+ unreachable: its address is 10.0.0.53, but the others use 10.0.0.3:2377$/],
  'swarm-error-on-worker': [
    /^w1 30 s\+ rejects tasks on overlay/,
    /^agent 30 s\+ can't start: the swarm part of the engine on w1 has probably stopped/,
  ],
  'stuck-promotion': [/^m3 60 min\+ manager is down$/, /^w1 60 min\+ promoted, but has not joined the managers/],
  'data-on-nodes': [/^paused 60 min update paused: a new task failed$/],
  'stalled-update': [/^shop 2 d update stalled at 1\/4/],
  'global-on-absent-nodes': [
    /^w2 5 min\+ no reports/,
    /^w3 5 min\+ no reports/,
    /^agent 5 min w2 does not report/,
    /^w1 60 min\+ node is down/,
  ],
  'two-managers-off': [/^m2 60 min\+ manager is down$/, /^m3 60 min\+ manager is down$/, /^web 60 min update paused/],
}

for (const [name, expected] of Object.entries(MOCK_PROBLEMS)) {
  test(`${name}: the first screen has each problem with its age and cause, at 80x24 and among 40 healthy services`, () => {
    const { reading } = REPORTED_SWARMS[name as CaseWithData]
    for (const one of [reading, withHealthyServices(reading)])
      assertProblems(stateOf({ ...SMALL, reading: one }), expected)
  })
}

for (const [scenario, seconds, expected] of [
  ['quiet-day', 7, [/^mailer \d s crashed, exit code 1; log: error: smtp\.example\.com closed the connection$/]],
  ['lost-leader', 15, [/^managers \d s no leader: node1 is off$/]],
  ['lost-leader', 60, [/^node1 \d+ s manager is down$/]],
  ['lost-quorum', 20, [/^node2 \d s manager is down/]],
  [
    'crash-loop',
    150,
    [
      /^backup 2 min not restarted, exit code 2; log: connect to .* Connection timed out$/,
      /^importer 2 min keeps crashing, exit code 1; log: error: column "sku" of relation/,
    ],
  ],
  [
    'stuck-update',
    90,
    [
      /^api \d+ s rolled back from api:5\.0, exit code 1; log: fatal: no configuration value for API_REGION$/,
      /^web 8\d s update paused; can't pull shop\/web:2.0: no such image, or no access/,
    ],
  ],
  [
    'two-zones',
    70,
    [
      /^b-manager1 \d+ s manager is down/,
      /^b-worker1 \d+ s node is down/,
      /^b-worker2 /,
      /^db 4\d s no available node meets node.labels.zone == b/,
    ],
  ],
  ['full-disk', 150, [/^node4 2 min\+ low on disk: 1.9 GiB free/]],
] as const) {
  test(`${scenario} after ${seconds} s: the first screen has each problem with its age and cause`, async t => {
    const program = await startDashboard(t, scenario, SMALL)
    await program.pass((seconds - 1) * SECOND_MS)
    assertProblems(program.state(), expected)
  })
}

test('a long cause is whole on a wider terminal, and continues in a row that is left', () => {
  const { reading } = REPORTED_SWARMS['moved-network']
  const wide = frameOf(stateOf({ columns: 200, rows: 50, reading }))
  assert.match(readProblems(wide)[1], /its address changed from 192.168.0.46 to 192.168.1.46$/)
  const small = frameOf(stateOf({ ...SMALL, reading: REPORTED_SWARMS['manager-at-new-address'].reading }))
  assert.match(readPanel(small, 'Problems').rows[1], /^ {10,}.*10.0.0.3:2377 /)
})

test('a network without free addresses is a problem without an age', () => {
  const { reading, replies } = REPORTED_SWARMS['stuck-tasks']
  const change = resourcesWith({ kind: 'networks' }, { value: replies['/networks'] })
  const state = stateOf({ ...SMALL, reading, change })
  assert.match(readProblems(frameOf(state)).join('\n'), /^tiny_default Network tiny_default has no free addresses$/m)
})

test('an engine that responds and sends no lists is named before the first reading', () => {
  const app = new App().pass(0)
  const { requestId = 0 } = app.state.swarm.polling.inFlight ?? {}
  assert.doesNotMatch(frameOf(app.happen({ kind: 'reading-progressed', requestId }).state), /responds/)
  assert.match(frameOf(app.pass(3 * SECOND_MS).state), /The engine responds, but has not sent all nodes/)
})

const failing = (name: string) =>
  apiTask({ service: name, slot: 1, node: 'm1', state: 'failed', error: 'oops', stateAgoMs: MINUTE_MS })

test('problems that do not fit are named in the lower border', () => {
  const names = Array.from({ length: 9 }, (_, index) => `s${index}`)
  const reading = { services: names.map(name => apiService({ name, status: [0, 1] })), tasks: names.map(failing) }
  assert.match(frameOf(stateOf({ ...SMALL, reading })), /✗ s3 .*\n└─ and 5 more: s4, s5, s6, s7, s8 ─/)
})

test('a node that is down is shown among many broken services', () => {
  const names = Array.from({ length: 9 }, (_, index) => `s${index}`)
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })]
  const reading = {
    nodes,
    services: names.map(name => apiService({ name, status: [0, 1] })),
    tasks: names.map(failing),
  }
  assert.match(frameOf(stateOf({ ...SMALL, reading })), /▲ w1 .*node is down/)
})

test('a crash loop stays listed from its first failure on, and its age only grows', async t => {
  const program = await startDashboard(t, 'crash-loop', SMALL)
  const ages: number[] = []
  for (let second = 0; second < 60; second += 1) {
    await program.pass(SECOND_MS)
    const age = /[▲✗] importer +(\d+) s/.exec(program.screen())?.[1]
    if (age !== undefined || ages.length > 0) ages.push(Number(age))
  }
  assert.ok(ages.length > 40)
  assert.ok(
    ages.every((age, index) => age >= (ages[index - 1] ?? 0)),
    ages.join(' '),
  )
})

test('a pending task has waited since its creation, although its reason has changed', () => {
  const task = apiTask({
    service: 'web',
    slot: 1,
    state: 'pending',
    error: 'no room',
    createdAgoMs: 180 * MINUTE_MS,
    stateAgoMs: SECOND_MS,
  })
  const reading = { services: [apiService({ name: 'web', status: [0, 1] })], tasks: [task] }
  assertProblems(stateOf({ ...SMALL, reading }), [/^web 3 h no room$/])
})

const ONE_OF_EACH = withHealthyServices({
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })],
  services: [apiService({ name: 'proxy', status: [1, 1] }), apiService({ name: 'web', status: [0, 1] })],
  tasks: [...apiTasks('proxy', ['m1']), failing('web')],
})

const listNames = (state: State, name: string) =>
  listRows(state, findPanel(name)).map(row => findPanel(name).fieldsOf(row, state).name)

test('the dashboard starts with the broken service selected, so that w explains it', () => {
  assert.match(frameOf(appWith(ONE_OF_EACH).press('w').state), /Why: web\.1/)
})

for (const [keys, filter, panel, expected] of [
  [[], 'problem', 'services', ['web']],
  [[], 'problem', 'nodes', ['w1']],
  [[], 'Problems', 'services', ['web']],
  [[], 'problem:oops', 'services', ['web']],
  [[], 'pro', 'services', ['proxy']],
  [['2'], 'problem', 'nodes', ['w1']],
  [['2'], '!problem', 'nodes', ['m1', 'spare']],
  [['3'], 'problem', 'services', ['web']],
  [['4'], 'problem', 'tasks', ['web.1']],
  [['8'], 'problem', 'matrix', ['web']],
  [['enter', 'shift+tab'], 'problem', 'slots', ['web.1']],
] as const) {
  test(`/${filter} after [${keys.join(' ')}] leaves ${expected.join(', ')} in the ${panel}`, () => {
    assert.deepEqual(
      listNames(
        appWith(ONE_OF_EACH)
          .press(...keys, '/')
          .type(filter).state,
        panel,
      ),
      expected,
    )
  })
}

test('tasks that start or stop normally are counted, and are no problem', () => {
  const reading = {
    services: [apiService({ name: 'new', replicas: 2, status: [0, 2] }), apiService({ name: 'old', status: [2, 1] })],
    tasks: [
      ...[1, 2].map(slot =>
        apiTask({ service: 'new', slot, node: 'm1', state: 'preparing', createdAgoMs: 5 * SECOND_MS }),
      ),
      ...apiTasks('old', ['m1']),
      apiTask({ service: 'old', slot: 2, node: 'm1', desired: 'remove', stateAgoMs: 5 * SECOND_MS }),
    ],
  }
  const [small, wide] = [SMALL, {}].map(size => frameOf(stateOf({ ...size, reading })))
  assert.match(wide, /new +0\/2 .* 2 starting/)
  assert.match(wide, /old +1\/1 .* 1 stopping/)
  assert.match(small, /new +0\/2 +◐◐/)
  assert.match(small, /2 .* m1 +Stopping/)
  assert.doesNotMatch(small + wide, /[▲✗]/)
})

for (const scenario of ['maintenance', 'high-availability']) {
  test(`${scenario}: a healthy swarm has no warning, no bold row and no block`, async t => {
    const loud = (['warning', 'danger'] as const).map(role => `38;5;${THEMES.safe[role][256].colour}m`)
    for (const size of [SMALL, { columns: 120, rows: 36 }]) {
      const state = (await startDashboard(t, scenario, size)).state()
      const rows = frameOf(state, { depth: 256 })
        .split('\n')
        .filter(line => /[│┃]/.test(line))
      // Borders, pointers and the names of services in the slots can be bold. Earlier starts have the colour of changes.
      const contents = rows
        .filter(row => !/[┌┏└┗]/.test(row))
        .map(row => row.replace(/(\u001b\[[\d;]+m)*([│┃]|› |[┄·]+)/g, '').replace(/\[1m( ?[\w-]+ ?\u001b\[22m)/, '$1'))
      assert.deepEqual(
        contents.filter(row => /[█▲✗]|\[1m/.test(row) || loud.some(code => row.includes(code))),
        [],
      )
      assert.ok(rows.length > 10)
    }
  })
}
