import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../../helpers/builders/cluster.ts'
import { bind, volume } from '../../../helpers/builders/mounts.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { listFactLines } from '../../../helpers/rendering/fact-lines.ts'
import { history, readingOf, type Situation } from './slot-history.ts'

const findDataAdvice = (situation: Situation) =>
  reportAdvice(clusterOf(readingOf(situation))).find(({ kind }) => kind === 'data-left')

const FIVE_MINUTES_MS = 5 * MINUTE_MS
const [ended, moved] = history(['node5', 2 * HOUR_MS], ['node4', FIVE_MINUTES_MS])
const left = {
  ...ended,
  state: 'running',
  desired: 'shutdown',
  stateAgoMs: ended.createdAgoMs,
  updatedAgoMs: FIVE_MINUTES_MS,
}
const down = { state: 'down' } as const
const ACCEPT_RISK = "If this data doesn't matter, label the service swarmtop.accept-risk=true"
const LIMIT_TO_NODE5 = 'docker service update --constraint-add node.hostname==node5 db'

describe('a service that runs on another node than its data', () => {
  test('the node with the data is down', () => {
    const advice = findDataAdvice({ node5: down, tasks: [left, moved] })
    assert.equal(advice?.text, 'db runs on node4, its volume dbdata stayed on node5')
    assert.equal(advice.severity, 'degraded')
    assert.deepEqual(advice.helps, [
      'Start node5',
      `Then limit db to node5; it leaves what it has written on node4: ${LIMIT_TO_NODE5}. Warning: db is down for a moment: its only running task stops first`,
      ACCEPT_RISK,
    ])
    assert.deepEqual(advice.commands, [])
  })

  test('the node with the data is up again, or drained', () => {
    assert.deepEqual(findDataAdvice({ tasks: [ended, moved] })?.commands, [LIMIT_TO_NODE5])
    const drained = findDataAdvice({ node5: { availability: 'drain' }, tasks: [ended, moved] })
    assert.deepEqual(drained?.helps, [
      'Activate node5 if its work is finished',
      `Then limit db to node5; it leaves what it has written on node4: ${LIMIT_TO_NODE5}. Warning: db is down for a moment: its only running task stops first`,
      ACCEPT_RISK,
    ])
    assert.deepEqual(drained.commands, ['docker node update --availability active node5'])
  })

  test('the explanation of the slot (key w) mentions the data', () => {
    const view = {
      screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('db'), slot: '1' } },
      focus: 'story',
    } as const
    const reading = readingOf({ node5: down, tasks: [left, moved] })
    const lines = listFactLines(slotFacts(stateOf({ reading, view })))
    assert.deepEqual(lines.slice(2, 8), [
      'cause: db runs on node4, its volume dbdata stayed on node5',
      'log: Reading the last lines…',
      'fix: Start node5',
      ': Then limit db to node5; it leaves what it has written on node4',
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
    assert.deepEqual(one.helps, ['Check that this replica has its data'])
    const both = findDataAdvice({
      service,
      tasks: [ended, moved, { ...ended, slot: 2 }, { ...moved, node: 'node1', slot: 2 }],
    })
    assert.equal(both?.text, '2 slots of db run without data that stayed on other nodes')
    assert.deepEqual(both.helps, ['Check that these replicas have their data'])
  })
})

const CRASH = { state: 'failed', exitCode: 1 }
const DELETED = [null, 3 * DAY_MS] as const

/** `problem, constraint to node5`, `tip about node5`, `tip about both` or `nothing`. */
function summarise(situation: Situation): string {
  const advice = findDataAdvice(situation)
  if (advice === undefined) return 'nothing'
  const weight = advice.severity === 'advice' ? 'tip' : 'problem'
  const [, pinned] = /node\.hostname==(\w+)/.exec([...advice.commands, ...advice.helps].join()) ?? []
  return pinned
    ? `${weight}, constraint to ${pinned}`
    : `${weight} about ${/stayed on (\w+)/.exec(advice.text)?.[1] ?? 'both'}`
}

describe('the rule for where the data is', () => {
  const cases = [
    [
      'has worked longer since it left its first node',
      [
        ['node5', 40 * MINUTE_MS],
        ['node4', 41 * MINUTE_MS],
      ],
      'tip about both',
    ],
    [
      'has left its first node',
      [
        ['node5', 50 * MINUTE_MS],
        ['node4', 41 * MINUTE_MS],
      ],
      'problem, constraint to node5',
    ],
    [
      'has left it an hour ago',
      [
        ['node5', 2 * HOUR_MS],
        ['node4', HOUR_MS],
      ],
      'tip, constraint to node5',
    ],
    [
      'has worked longer since than at home',
      [
        ['node5', 2 * HOUR_MS],
        ['node4', 3 * HOUR_MS],
      ],
      'tip about node5',
    ],
    [
      'has worked on its new node for a day',
      [
        ['node5', 3 * DAY_MS],
        ['node4', DAY_MS],
      ],
      'nothing',
    ],
    [
      'has moved twice',
      [
        ['node5', 2 * HOUR_MS],
        ['node1', HOUR_MS],
        ['node4', MINUTE_MS],
      ],
      'problem, constraint to node5',
    ],
    [
      'has left a second node after 23 hours',
      [
        ['node5', HOUR_MS],
        ['node1', 23 * HOUR_MS],
        ['node4', MINUTE_MS],
      ],
      'problem about node1',
    ],
    [
      'has left a second node after 25 hours',
      [
        ['node5', HOUR_MS],
        ['node1', 25 * HOUR_MS],
        ['node4', MINUTE_MS],
      ],
      'problem, constraint to node1',
    ],
    [
      'is back home after a visit',
      [
        ['node5', HOUR_MS],
        ['node4', 50 * MINUTE_MS],
        ['node5', MINUTE_MS],
      ],
      'nothing',
    ],
    [
      'is back home after hours',
      [
        ['node5', HOUR_MS],
        ['node4', 5 * HOUR_MS],
        ['node5', MINUTE_MS],
      ],
      'tip about both',
    ],
    [
      'has crashed within a minute of its first start',
      [
        ['node5', 50_000, CRASH],
        ['node4', FIVE_MINUTES_MS],
      ],
      'nothing',
    ],
    [
      'has crashed after more than a minute',
      [
        ['node5', 80_000, CRASH],
        ['node4', FIVE_MINUTES_MS],
      ],
      'tip about both',
    ],
    [
      'has only crashed on other nodes',
      [DELETED, ['node1', 7_000, CRASH], ['node4', 7_000, CRASH], ['node5', FIVE_MINUTES_MS]],
      'nothing',
    ],
    [
      'runs for seconds in a crash loop',
      [
        ['node5', DAY_MS],
        ['node1', 7_000, CRASH],
        ['node4', 7_000],
      ],
      'nothing',
    ],
    [
      'has a cut history that shows a day',
      [DELETED, ['node5', 25 * HOUR_MS], ['node4', MINUTE_MS]],
      'problem, constraint to node5',
    ],
    [
      'has a cut history that shows over an hour',
      [DELETED, ['node5', 61 * MINUTE_MS], ['node4', MINUTE_MS]],
      'problem about node5',
    ],
    ['has a cut history that shows less', [DELETED, ['node5', 59 * MINUTE_MS], ['node4', MINUTE_MS]], 'tip about both'],
    [
      'has a cut history, and is on an earlier node',
      [DELETED, ['node4', MINUTE_MS], ['node5', 2 * HOUR_MS], ['node4', MINUTE_MS]],
      'tip about both',
    ],
    [
      'has lost its first task of a few seconds',
      [
        [null, 20_000],
        ['node5', 55_000],
        ['node4', MINUTE_MS],
      ],
      'tip about both',
    ],
    [
      'has a gap of hours after its day',
      [
        ['node5', 2 * DAY_MS],
        [null, 5 * HOUR_MS],
        ['node4', MINUTE_MS],
      ],
      'problem, constraint to node5',
    ],
    ['has a gap that may hide a later day', [['node5', 2 * DAY_MS], DELETED, ['node4', MINUTE_MS]], 'tip about both'],
  ] as const
  for (const [name, runs, expected] of cases)
    test(`a slot that ${name}: ${expected}`, () => assert.equal(summarise({ tasks: history(...runs) }), expected))

  test('a home of many days is unknown once a gap and the time after it add up to a day', () => {
    const afterHome = (...runs: Parameters<typeof history>) =>
      summarise({ tasks: history(['node5', 10 * DAY_MS], ...runs, ['node4', MINUTE_MS]) })
    assert.equal(afterHome([null, 23 * HOUR_MS]), 'problem, constraint to node5')
    assert.equal(afterHome([null, 25 * HOUR_MS]), 'tip about both')
    assert.equal(afterHome([null, 13 * HOUR_MS], ['node4', 12 * HOUR_MS]), 'tip about both')
    assert.equal(afterHome(['node1', 13 * HOUR_MS], ['node4', 12 * HOUR_MS]), 'tip, constraint to node5')
  })

  test('a late report of the old node counts, unless an update since may have deleted a task', () => {
    const tasks = history(
      ['node5', 2 * DAY_MS, { state: 'failed', exitCode: 255, stateAgoMs: MINUTE_MS }],
      ['node4', 20 * MINUTE_MS],
    )
    const node5 = { updatedAgoMs: MINUTE_MS }
    assert.equal(summarise({ node5, tasks }), 'problem, constraint to node5')
    assert.equal(summarise({ node5, tasks, service: { updatedAgoMs: 20 * MINUTE_MS } }), 'tip about both')
  })

  test('a late report does not count if it is the oldest in a full history', () => {
    const lost = ['node5', 2 * DAY_MS, { state: 'failed', exitCode: 255, stateAgoMs: MINUTE_MS }] as const
    const restarts = count => Array(count).fill(['node4', FIVE_MINUTES_MS])
    const node5 = { updatedAgoMs: MINUTE_MS }
    assert.equal(summarise({ node5, tasks: history(lost, ...restarts(3)) }), 'problem, constraint to node5')
    assert.equal(summarise({ node5, tasks: history(lost, ...restarts(4)) }), 'tip about both')
  })

  test('the end before a gap does not count if a restart of the node may have dated it again', () => {
    const tasks = history(['node5', 2 * DAY_MS], [null, 10 * MINUTE_MS], ['node4', MINUTE_MS])
    assert.equal(summarise({ tasks }), 'problem, constraint to node5')
    assert.equal(summarise({ tasks, node5: { updatedAgoMs: 11 * MINUTE_MS } }), 'tip about both')
  })

  test('an orphaned task has not worked until it was orphaned', () => {
    const tasks = history(['node5', 25 * HOUR_MS, { state: 'orphaned' }], [null, HOUR_MS], ['node4', MINUTE_MS])
    assert.equal(summarise({ tasks }), 'tip about both')
  })

  test('without a known home, the steps say how to look at both volumes', () => {
    const problem = findDataAdvice({ tasks: history(DELETED, ['node5', 2 * HOUR_MS], ['node4', MINUTE_MS]) })
    assert.deepEqual(problem.helps, [
      'On node5 and node4, compare the size of dbdata',
      'Then limit db to the node with the right data, once that node can run it',
      ACCEPT_RISK,
    ])
    assert.deepEqual(problem.commands, ["docker volume inspect -f '{{.Mountpoint}}' dbdata | xargs sudo du -sh"])
    const tip = findDataAdvice({ tasks: history(DELETED, ['node5', MINUTE_MS], ['node4', MINUTE_MS]) })
    assert.equal(tip.text, 'db moved from node5 to node4 60 s ago; each has its own volume dbdata')
  })
})

describe('no advice about data', () => {
  const cases: Readonly<Record<string, Situation>> = {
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

for (const [what, service] of [
  ['with an accepted risk', { labels: { 'swarmtop.accept-risk': 'true' } }],
  ['in a path, which may be shared', { mounts: [bind('/srv/db')] }],
  ['of several replicas', { replicas: 2 }],
]) {
  test(`left data ${what} is a tip`, () => {
    assert.equal(findDataAdvice({ tasks: [ended, moved], service }).severity, 'advice')
  })
}
