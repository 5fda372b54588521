import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { textOfFact } from '../../../source/dashboard/components/facts/fact.ts'
import { slotFacts } from '../../../source/dashboard/screens/slot/why.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { bind, volume } from '../../helpers/builders/mounts.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { appWith } from '../../helpers/dashboard/app.ts'

type TaskOverrides = Partial<Parameters<typeof apiTask>[0]>
type Situation = {
  readonly service?: Partial<Parameters<typeof apiService>[0]>
  readonly node5?: Partial<Parameters<typeof apiNode>[0]>
  readonly tasks: readonly TaskOverrides[]
}

const readingOf = ({ service = {}, node5 = {}, tasks }: Situation) => ({
  nodes: [apiManager('node1', { isLeader: true }), apiNode({ name: 'node4' }), apiNode({ name: 'node5', ...node5 })],
  services: [apiService({ name: 'db', mounts: [volume('dbdata')], ...service })],
  tasks: tasks.map((overrides, index) => apiTask({ service: 'db', slot: 1, id: `task${index}`, ...overrides })),
})

const findDataAdvice = (situation: Situation) =>
  reportAdvice(clusterOf(readingOf(situation))).find(({ kind }) => kind === 'data-left')

const left: TaskOverrides = { node: 'node5', createdAgoMs: 2 * HOUR_MS, desired: 'shutdown' }
const ended: TaskOverrides = { ...left, state: 'shutdown', stateAgoMs: 5 * MINUTE_MS }
const moved: TaskOverrides = { node: 'node4', createdAgoMs: 5 * MINUTE_MS }
const down = { state: 'down' } as const
const LIMIT_TO_NODE5 = 'docker service update --constraint-add node.hostname==node5 db'

describe('a service that runs on another node than its data', () => {
  test('the node with the data is down', () => {
    const advice = findDataAdvice({ node5: down, tasks: [left, moved] })
    assert.equal(advice?.text, 'db runs on node4, its volume dbdata stayed on node5')
    assert.equal(advice.severity, 'degraded')
    assert.deepEqual(advice.helps, [
      'Start node5',
      `Then limit db to node5: ${LIMIT_TO_NODE5}. Warning: db is down for a moment: its only running task stops first`,
    ])
    assert.deepEqual(advice.commands, [])
  })

  test('the node with the data is up again, or drained', () => {
    assert.deepEqual(findDataAdvice({ tasks: [ended, moved] })?.commands, [LIMIT_TO_NODE5])
    const drained = findDataAdvice({ node5: { availability: 'drain' }, tasks: [ended, moved] })
    assert.deepEqual(drained?.helps, [
      'Activate node5',
      `Then limit db to node5: ${LIMIT_TO_NODE5}. Warning: db is down for a moment: its only running task stops first`,
    ])
    assert.deepEqual(drained.commands, ['docker node update --availability active node5'])
  })

  test('the explanation of the slot (key w) mentions the data', () => {
    const view = {
      screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('db'), slot: '1' } },
      focus: 'story',
    } as const
    const reading = readingOf({ node5: down, tasks: [left, moved] })
    const lines = slotFacts(stateOf({ reading, view })).map(fact => `${fact.label}: ${textOfFact(fact)}`)
    assert.deepEqual(lines.slice(1, 6), [
      'data: db runs on node4, its volume dbdata stayed on node5',
      'fix: Start node5',
      ': Then limit db to node5',
      ': ▲ db is down for a moment: its only running task stops first',
      `: ${LIMIT_TO_NODE5}`,
    ])
  })

  test('key w on the service opens the slot', () => {
    const reading = readingOf({ node5: down, tasks: [left, moved] })
    const { view } = appWith(reading, {}, { screen: 'services' }).press('w')
    assert.deepEqual(view.screen, { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('db'), slot: '1' } })
  })

  test('several replicas lack their data', () => {
    const service = { replicas: 2, mounts: [bind('/srv/db')] }
    const one = findDataAdvice({
      service,
      tasks: [ended, moved, { node: 'node1', slot: 2, createdAgoMs: 2 * HOUR_MS }],
    })
    assert.equal(one?.text, 'db.1 runs on node4, its data in /srv/db stayed on node5, unless the nodes share this path')
    assert.deepEqual(one.helps, ['Copy the data from node5, or restore a backup'])
    const both = findDataAdvice({
      service,
      tasks: [ended, moved, { ...ended, slot: 2 }, { ...moved, node: 'node1', slot: 2 }],
    })
    assert.equal(both?.text, '2 slots of db run without data that stayed on other nodes')
    assert.deepEqual(both.helps, ['Copy the data from the old nodes, or restore a backup'])
  })

  test('after a second move, the data is on the node where the service ran for long, or on the first one', () => {
    const between: TaskOverrides = { ...ended, node: 'node1', createdAgoMs: HOUR_MS }
    assert.match(findDataAdvice({ tasks: [ended, between, moved] })?.text ?? '', /stayed on node5$/)
    const long: TaskOverrides = { ...between, createdAgoMs: 48 * HOUR_MS }
    const first: TaskOverrides = { ...ended, createdAgoMs: 49 * HOUR_MS }
    assert.match(findDataAdvice({ tasks: [first, long, moved] })?.text ?? '', /stayed on node1$/)
  })
})

describe('no advice about data', () => {
  const cases: Readonly<Record<string, Situation>> = {
    'if the service has returned to its data': {
      tasks: [ended, { ...ended, node: 'node4', createdAgoMs: HOUR_MS }, { node: 'node5', createdAgoMs: MINUTE_MS }],
    },
    'if the move was more than a day ago': {
      tasks: [
        { ...ended, createdAgoMs: 60 * HOUR_MS },
        { ...moved, createdAgoMs: 25 * HOUR_MS },
      ],
    },
    'if the constraints exclude the old node': {
      service: { constraints: ['node.hostname==node4'] },
      tasks: [ended, moved],
    },
    'for a task that never ran on the old node': { tasks: [{ ...ended, state: 'rejected' }, moved] },
    'for data that all nodes share': {
      service: { mounts: [volume('dbdata', { type: 'nfs', o: 'addr=10.0.0.9', device: ':/db' })] },
      tasks: [ended, moved],
    },
    'if another slot ran on the new node before': {
      service: { replicas: 2 },
      tasks: [ended, moved, { node: 'node4', slot: 2, createdAgoMs: HOUR_MS }],
    },
  }
  for (const [name, situation] of Object.entries(cases))
    test(name, () => assert.equal(findDataAdvice(situation), undefined))
})

const movedAgo = minutes => [
  { ...ended, stateAgoMs: minutes * MINUTE_MS },
  { ...moved, createdAgoMs: minutes * MINUTE_MS },
]

for (const [what, situation, severity] of [
  ['in the first hour', { tasks: movedAgo(59) }, 'degraded'],
  ['after an hour', { tasks: movedAgo(60) }, 'advice'],
  ['with an accepted risk', { service: { labels: { 'swarmtop.accept-risk': 'true' } } }, 'advice'],
  ['in a path, which may be shared', { service: { mounts: [bind('/srv/db')] } }, 'advice'],
  ['of several replicas', { service: { replicas: 2 } }, 'advice'],
  ['after a gap in the history', { tasks: [{ ...ended, stateAgoMs: 90 * MINUTE_MS }, moved] }, 'advice'],
]) {
  test(`left data ${what} has the severity ${severity}`, () => {
    assert.equal(findDataAdvice({ tasks: movedAgo(5), ...situation }).severity, severity)
  })
}
