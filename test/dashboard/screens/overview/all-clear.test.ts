import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { ApiSwarm } from '../../../../source/swarm/api/info.ts'
import { apiNode, apiService, apiTask, nodeIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readRows } from '../../../helpers/rendering/read-panels.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const WELL = '√ No problems'

/** All services run on node4, and take some seconds to stop and to start. */
function watch(replicas: Record<string, number>, historyLimit = 5): AppOnSwarm {
  const slow = { stopMs: [4000, 4000], startMs: [4000, 4000] } as const
  const swarm = simulatedSwarm({ images: { db: slow, web: slow } })
  const { Spec, Version } = swarm.call('GET', '/swarm').value as ApiSwarm
  const Orchestration = { TaskHistoryRetentionLimit: historyLimit }
  swarm.call('POST', `/swarm/update?version=${Version?.Index}`, { ...Spec, Orchestration })
  swarm.changeNode('node5', { Availability: 'pause' })
  for (const [name, count] of Object.entries(replicas))
    swarm.create(serviceSpec(name, { replicas: count, constraints: ['node.role == worker'] }))
  swarm.pass(600 * SECOND_MS)
  swarm.changeNode('node5', { Availability: 'active' })
  return new AppOnSwarm(swarm).pass(2)
}

/** The different first rows of the problems in the next 20 s. */
function follow(session: AppOnSwarm): readonly string[] {
  const rows: string[] = []
  session.pass(20, () => {
    const [row] = readRows(frameOf(withUi(session.app.state, { size: { columns: 80, rows: 24 } })), 'Problems')
    if (row !== rows.at(-1)) rows.push(row)
  })
  return rows
}

const drain = (swarm: SimulatedSwarm) => swarm.changeNode('node4', { Availability: 'drain' })
const update = (swarm: SimulatedSwarm) =>
  swarm.changeService('db', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
const scale = (swarm: SimulatedSwarm) =>
  swarm.changeService('db', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }))

for (const [name, replicas, limit, change, expected] of [
  ['a drain', { db: 1 }, 5, drain, ['db is down while its task moves']],
  ['a drain of two services', { db: 1, web: 2 }, 5, drain, ['2 services are down while their tasks move: db, web']],
  [
    'a drain without history',
    { db: 1 },
    0,
    drain,
    ['db is down while its task moves', 'db is down until its new task runs'],
  ],
  ['an update of one replica', { db: 1 }, 5, update, ['db is down while its task is replaced']],
  ['an update with a history of one task', { db: 1 }, 1, update, ['db is down while its task is replaced']],
  ['scaling up from 0', { db: 0 }, 5, scale, ['db is down until its new tasks run']],
  ['a rolling update', { db: 3 }, 5, update, []],
  ['a first deploy', {}, 5, (swarm: SimulatedSwarm) => swarm.create(serviceSpec('db')), []],
] as const) {
  test(`${name}: ${expected[0] ?? 'the check mark stays'}`, () => {
    const session = watch(replicas, limit)
    change(session.swarm)
    assert.deepEqual(follow(session), [...expected, WELL])
  })
}

const db = { service: 'db', slot: 1 }
const STARTING = {
  ...wellReading,
  services: [apiService({ name: 'db' })],
  tasks: [
    apiTask({ ...db, node: 'w1', state: 'shutdown' }),
    apiTask({ ...db, node: 'w2', state: 'starting', createdAgoMs: SECOND_MS }),
  ],
}

test('the line is no problem, and stays with the focus, a filter or a lost connection', () => {
  const filtered = appWith(STARTING)
  filtered.state = stateOf({ reading: STARTING, view: { focus: 'problems' } })
  const lost = appWith(STARTING).pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: '' })
  assert.doesNotMatch(frameOf(lost.state), /Problems 0/)
  for (const state of [filtered.state, filtered.press('/').type('web').state, lost.state]) {
    assert.match(readPanel(frameOf(state), 'Problems').heading, /^Problems [^1-9]*$/)
    assert.equal(readRows(frameOf(state), 'Problems')[0], 'db is down while its task moves')
  }
})

test('old data has no check mark, also below the help', () => {
  const app = appWith(wellReading).pass(1000).fail({ kind: 'unreachable', address: 'm1', detail: '' })
  assert.doesNotMatch(frameOf(app.state) + frameOf(app.press('?').state), /√/)
})

test('a service that is not meant to keep running leaves the check mark', () => {
  const services = [apiService({ name: 'db', labels: { 'swarmtop.keeps-running': 'false' } })]
  assert.equal(readRows(frameOf(stateOf({ reading: { ...STARTING, services } })), 'Problems')[0], WELL)
})

test('a service on a node that does not report is a problem at once', () => {
  const nodes = [...(wellReading.nodes ?? []), apiNode({ name: 'w3', state: 'unknown' })]
  const reading = { ...STARTING, nodes, tasks: [apiTask({ ...db, node: 'w3' })] }
  assert.match(readRows(frameOf(stateOf({ reading })), 'Problems').join('\n'), /^▲ db .*w3 does not report/m)
})

const GLOBAL = {
  ...wellReading,
  services: [apiService({ name: 'agent', mode: { Global: {} }, status: [0, 2], previous: {} })],
  tasks: [],
}

test('the doctor has the line instead of "No problems and no tips"', () => {
  const tasks = [1, 2].map(slot =>
    apiTask({ ...db, slot, node: `w${slot}`, state: 'starting', createdAgoMs: SECOND_MS }),
  )
  const reading = { ...wellReading, services: [apiService({ name: 'db', replicas: 2 })], tasks }
  assert.match(frameOf(appWith(reading, {}, { screen: 'doctor' }).state), /db is down until its new tasks run/)
})

test('w does not say "No problems" about a service whose new tasks are not listed yet', () => {
  assert.doesNotMatch(appWith(GLOBAL, {}, { screen: 'stacks' }).press('w').notice ?? '', /No problems/)
  assert.doesNotMatch(appWith(GLOBAL, {}, { screen: 'services' }).press('w').notice ?? '', /No problems/)
})

test('w on a node explains a slot that has left it and does not run yet', () => {
  const app = appWith(STARTING)
  app.state = stateOf({ reading: STARTING, view: { focus: 'nodes', selection: { nodes: nodeIdOf('w1') } } })
  assert.match(frameOf(app.press('w').state), /Why: db\.1/)
})

test('after a lost node has been removed, its service is down until it runs elsewhere', () => {
  const session = watch({ db: 1 })
  session.swarm.strike('node4', 'kill')
  session.passUntil('node4 is down', () => session.swarm.nodes().some(node => node.Status?.State === 'down'))
  session.swarm.call('DELETE', '/nodes/node4')
  assert.match(follow(session).join('\n'), /^db is down (while its task moves|until its new task runs)\n√ No problems$/)
})

test('there is no check mark until all nodes have reported to a new leader', () => {
  const message = 'Node moved to "unknown" state due to leadership change in cluster'
  const doubted = { ...apiNode({ name: 'w3', state: 'unknown', message }), UpdatedAt: timeAgo(SECOND_MS) }
  const { state } = appWith({ ...wellReading, nodes: [...wellReading.nodes, doubted] })
  assert.equal(readRows(frameOf(state), 'Problems')[0], 'Waiting for nodes to report')
})
