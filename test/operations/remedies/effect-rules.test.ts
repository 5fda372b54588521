import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { applyEffectRules } from '../../../source/operations/remedies/effect-rules.ts'
import {
  activationRemedy,
  manualRemedy,
  newNodeRemedy,
  returnRemedy,
  tieRemedy,
  viewRemedy,
} from '../../../source/operations/remedies/remedy.ts'
import { apiManager, apiTask, nodeIdOf, timeAgo } from '../../helpers/builders/api.ts'
import { nodeNamed, serviceNamed } from '../../helpers/builders/cluster.ts'
import {
  DOWN,
  DRAINED,
  IN_MAINTENANCE,
  ON_WORKERS,
  pending,
  running,
  service,
  stopped,
  summarise,
  swarmOf,
  withData,
  worker,
} from './small-swarm.ts'

/** `subject`: the name of the service that the proposals are for. */
const apply = (cluster, proposals, { subject, ...context } = {}) =>
  applyEffectRules(proposals, cluster, { service: subject && serviceNamed(cluster, subject), ...context }).map(
    summarise,
  )

const FOR_APP = { subject: 'app' }
const TIP_FOR_APP = { subject: 'app', isTip: true }
const other = manualRemedy('other', 'Other')
const bringBack = (...names) => returnRemedy('Bring it back', ...names.map(nodeIdOf))

describe('a rollback', () => {
  const goBack = manualRemedy('go-back', 'Roll back')
  const URGENT = 'Roll back first: the update is paused, and its new tasks fail'
  const task = (state, createdAgoMs, stateAgoMs, fields = {}) =>
    apiTask({ service: 'app', slot: 1, node: 'm1', state, createdAgoMs, stateAgoMs, ...fields })
  const EXIT_1 = { exitCode: 1, error: 'task: non-zero exit (1)' }
  const crash = task('failed', 10_000, 8_000, EXIT_1)
  const worked = task('shutdown', DAY_MS, 10_000, { image: 'app:0' })
  function updated(State, tasks = [crash], previous = { image: 'app:0' }) {
    return swarmOf([], [service('app', { previous, update: { State, StartedAt: timeAgo(10 * MINUTE_MS) } })], tasks)
  }
  const [paused, completed] = ['paused', 'completed'].map(state => updated(state, [crash, worked]))
  const IF_CAUSE = 'If the last update is the cause, roll it back'

  for (const [rule, expected, cluster, proposals, context = FOR_APP] of [
    ['is added first if a paused update fails', [URGENT, 'Other'], paused, [other]],
    ['is moved first if it is proposed already', ['Roll back', 'Other'], paused, [other, goBack]],
    ['is not added to a tip', ['Other'], paused, [other], TIP_FOR_APP],
    [
      'is not urgent if the paused update works',
      ['Other'],
      updated('paused', [
        task('running', 9 * MINUTE_MS, 9 * MINUTE_MS),
        { ...worked, Slot: 2, DesiredState: 'running', Status: { ...worked.Status, State: 'running' } },
      ]),
      [other],
    ],
    [
      'has a condition if no task shows that the previous version has worked',
      ['Roll back first, if the previous version has worked', 'Other'],
      updated('paused'),
      [other],
    ],
    ['comes first with a condition if the update has completed', [IF_CAUSE, 'Other'], completed, [other, goBack]],
    ['is not added if the update has completed', ['Other'], completed, [other]],
    [
      'of an update that has worked is an alternative to an earlier change',
      ['Change', `Or i${IF_CAUSE.slice(1)}`],
      updated('completed', [crash, task('running', 9 * MINUTE_MS, 9 * MINUTE_MS, { slot: 2 }), worked]),
      [manualRemedy('other', 'Change', '', { kind: 'force-update', serviceId: 'any', name: 'app' }), goBack],
    ],
    ['is dropped if it leads to the same version', ['Other'], updated('paused', [crash], {}), [other, goBack]],
    ['is dropped if the advice is not for a service', ['Other'], paused, [other, goBack], {}],
    [
      'of a failing rollback comes first if the newer version has worked',
      ['Roll back again: the newer version has worked', 'Other'],
      updated('rollback_completed', [crash, worked]),
      [other],
    ],
    [
      'of a failing rollback gets a condition if no task shows that',
      ['Other', 'If the newer version has worked, roll back again'],
      updated('rollback_completed'),
      [other, goBack],
    ],
  ]) {
    test(rule, () => assert.deepEqual(apply(cluster, proposals, context), expected))
  }

  test('is dropped if the old version has only crashed alike, but one crash beside a stopped task does not show that', () => {
    const old = (state, agoMs, fields) => task(state, agoMs, agoMs - 5_000, { image: 'app:0', ...fields })
    const [first, second, stopped] = [
      old('failed', 40_000, EXIT_1),
      old('failed', 30_000, EXIT_1),
      old('shutdown', 20_000),
    ]
    const isAdvised = (...tasks) => apply(updated('paused', [crash, ...tasks]), [goBack], FOR_APP).length > 0
    assert.deepEqual(
      [isAdvised(first), isAdvised(first, second, stopped), isAdvised(first, stopped)],
      [false, false, true],
    )
  })

  test('is advised if the old version has crashed alike, and only a deleted task shows its recovery', () => {
    const oldCrash = task('failed', 2 * DAY_MS, 2 * DAY_MS - 2_000, { ...EXIT_1, image: 'app:0' })
    const lastTasksByService = updated('paused', [worked]).tasksByService
    const cluster = { ...updated('paused', [crash, oldCrash]), lastTasksByService }
    assert.deepEqual(apply(cluster, [other, goBack], FOR_APP), ['Roll back', 'Other'])
  })
})

describe('the former node of a service that cannot start', () => {
  const rejected = apiTask({
    service: 'app',
    slot: 1,
    node: 'w2',
    state: 'rejected',
    error: 'No such image: app:1',
    createdAgoMs: 30_000,
  })
  const afterLoss = (w1, ...tasks) =>
    swarmOf([worker('w1', { updatedAgoMs: MINUTE_MS, ...w1 }), worker('w2')], [service('app')], [rejected, ...tasks])
  const proven = afterLoss(DOWN, stopped('app', 'w1'))
  const guess = step => `It may help to ${step}: the service may have worked there`
  const logs = viewRemedy('look', 'logs', 'Read the log')

  for (const [rule, expected, cluster, proposals, context = FOR_APP] of [
    ['is brought back first', ['Start w1; this version has worked there', 'Other'], proven, [other]],
    ['comes after a leading diagnostic', ['Read the log', 'Start w1; this version has worked there'], proven, [logs]],
    ['is a guess without a task that has run there', [guess('start w1'), 'Other'], afterLoss(DOWN), [other]],
    ['may be drained', [guess('activate w1, if its work is finished'), 'Other'], afterLoss(DRAINED), [other]],
    ['is not added beside another return', ['Bring it back', 'Other'], proven, [other, bringBack('w1')]],
    ['is not added to a tip', ['Other'], proven, [other], TIP_FOR_APP],
    ['is not added to a finding without remedies', [], proven, []],
  ]) {
    test(rule, () => assert.deepEqual(apply(cluster, proposals, context), expected))
  }
})

describe('the address of the connected manager', () => {
  const [w1, w2] = [worker('w1', DOWN), worker('w2')]
  for (const [isChecked, reason, nodes, context, awaited = 'w1'] of [
    [true, 'no other node is up', [w1]],
    [true, 'the advice is a tip for a node', [w1], { isTip: true }],
    [false, 'the advice is a tip for a service', [w1], TIP_FOR_APP],
    [false, 'another node reports', [w1, w2]],
    [false, 'the awaited node is in maintenance', [worker('w1', { ...DOWN, ...IN_MAINTENANCE })]],
    [false, 'the awaited node is a former manager', [apiManager('m2', { ...DOWN, reachability: null })], {}, 'm2'],
  ]) {
    test(`is ${isChecked ? '' : 'not '}checked first if ${reason}`, () => {
      const [first] = apply(swarmOf(nodes, [service('app')]), [bringBack(awaited)], context)
      assert.equal(first.startsWith('First check that m1 still has the address'), isChecked)
    })
  }
})

describe('the return of a node', () => {
  const withNodes = (...nodes) => swarmOf([...nodes, worker('w2')], [service('app')])
  const rejoined = withNodes(worker('w1', DOWN), worker('w1', { id: 'new', createdAgoMs: HOUR_MS }))
  const inMaintenance = withNodes(worker('w1', { ...DOWN, ...IN_MAINTENANCE }), worker('w3', DOWN))

  test('is dropped for a service if its machine has joined again', () => {
    assert.deepEqual(apply(rejoined, [bringBack('w1')], FOR_APP), [])
    assert.deepEqual(apply(rejoined, [bringBack('w1')]), ['Bring it back'])
  })

  test('waits for its maintenance, unless another node would do', () => {
    assert.match(apply(inMaintenance, [bringBack('w1')], FOR_APP).join(), /^Wait for w1, which is in maintenance/)
    assert.deepEqual(apply(inMaintenance, [bringBack('w1', 'w3')], FOR_APP), ['Bring it back'])
  })

  test('warns of waiting tasks with data elsewhere, unless the guard of its change will', () => {
    const db = withData('db', { constraints: ON_WORKERS })
    const cluster = swarmOf([worker('w1', DRAINED), worker('w2', DRAINED)], [db], [stopped('db', 'w2'), pending('db')])
    const activation = activationRemedy(nodeNamed(cluster, 'w1'), cluster)
    assert.deepEqual(apply(cluster, [bringBack('w1'), activation]), [
      'Bring it back (data-left db)',
      'Activate w1 if its work is finished',
    ])
  })
})

describe('a move to another node', () => {
  const move = manualRemedy('run-elsewhere', 'Move it')
  const withApp = (app, tasks = [running('app', 'w1')]) => swarmOf([worker('w1'), worker('w2', DOWN)], [app], tasks)
  const [stateless, stateful] = [withApp(service('app')), withApp(withData('app'))]
  const BACKUP = 'Keep a backup of app-data: on another node, a task would start without it'
  const join = { ...other, joinsReplicas: true }

  for (const [rule, expected, cluster, proposals, context = FOR_APP] of [
    ['keeps its place without a risk', ['Move it', 'Other'], stateless, [move, other]],
    ['is a tip without a risk', ['Move it'], stateless, [move], TIP_FOR_APP],
    ['comes last if the service has data', ['Other', 'Move it (data-left app)'], stateful, [move, other]],
    [
      'is then an alternative to a return',
      ['Bring it back', 'Or move it (data-left app)'],
      stateful,
      [move, bringBack('w2')],
    ],
    [
      'has no risk if the service has never run',
      ['Move it'],
      withApp(withData('app'), [pending('app', { createdAgoMs: 30 * DAY_MS })]),
      [move],
    ],
    ['is replaced by a backup in a tip', [BACKUP], stateful, [move], TIP_FOR_APP],
    ['may join replicas without data', ['Other'], stateless, [join]],
    ['never joins replicas that would share data', [], stateful, [join]],
    ['that joins them is replaced by a backup in a tip', [BACKUP], stateful, [join], TIP_FOR_APP],
  ]) {
    test(rule, () => assert.deepEqual(apply(cluster, proposals, context), expected))
  }

  test('endangers the waiting tasks of other services only if it adds a node', () => {
    const cluster = swarmOf([], [service('app'), withData('db')], [pending('db')])
    const moves = [move, { ...move, meets: [] }, { ...move, nodeIds: [] }]
    assert.deepEqual(apply(cluster, moves, FOR_APP), ['Move it', 'Move it (data-left db)', 'Move it (data-left db)'])
  })

  test('is dropped if a waiting task would then write to the data of a stopping one', () => {
    const db = withData('db', { replicas: 2, maxReplicasPerNode: 1 })
    const cluster = swarmOf([], [db], [running('db', 'm1', { image: 'db:0' }), pending('db', { slot: 2 })])
    assert.deepEqual(apply(cluster, [newNodeRemedy('Add a node', [])]), [])
  })
})

describe('a new node', () => {
  const [SSD, GPU] = ['node.labels.ssd==true', 'node.labels.gpu==true']
  const [ssd, gpu] = [{ ssd: 'true' }, { gpu: 'true' }]
  const [runs, waits] = [running('db', 'w1'), pending('db')]
  const w1 = worker('w1', { labels: { ...ssd, ...gpu } })

  for (const [isEndangered, what, meets, fields, task, ...nodes] of [
    [true, 'a label holds it on its node', [SSD], { constraints: [SSD] }, runs],
    [true, 'that label is on two nodes already', [SSD], { constraints: [SSD] }, runs, worker('w2', { labels: ssd })],
    [false, 'another label holds it', [GPU], { constraints: [SSD] }, runs],
    [false, 'it needs a second label that no other node has', [SSD], { constraints: [SSD, GPU] }, runs],
    [
      true,
      'another node has that second label',
      [SSD],
      { constraints: [SSD, GPU] },
      runs,
      worker('w2', { labels: gpu }),
    ],
    [true, 'it runs on the only worker', ['node.role != manager'], { constraints: ON_WORKERS }, runs],
    [false, 'it can move to a second worker anyway', ON_WORKERS, { constraints: ON_WORKERS }, runs, worker('w2')],
    [false, 'its hostname ties it', [SSD], { constraints: [SSD, 'node.hostname==w1'] }, runs],
    [false, 'it is global', [SSD], { constraints: [SSD], mode: { Global: {} } }, running('db', 'w1', { slot: 0 })],
    [false, 'it runs without a constraint', ON_WORKERS, {}, runs],
    [true, 'it waits without a constraint', ON_WORKERS, {}, waits],
    [true, 'it waits for a worker, and the node has any role', [SSD], { constraints: ON_WORKERS }, waits],
    [false, 'it waits for a node with another role', ON_WORKERS, { constraints: ['node.role==manager'] }, waits],
  ]) {
    test(`${isEndangered ? 'endangers' : 'does not endanger'} the data of another service if ${what}`, () => {
      const cluster = swarmOf([w1, ...nodes], [service('app'), withData('db', fields)], [task])
      const expected = isEndangered ? 'Add a node (data-left db)' : 'Add a node'
      assert.deepEqual(apply(cluster, [newNodeRemedy('Add a node', meets)], FOR_APP), [expected])
    })
  }

  const held = swarmOf([w1], [service('app'), withData('db', { constraints: ON_WORKERS })], [runs])
  const addWorker = newNodeRemedy('Add a node', ON_WORKERS)

  test('is no tip if it endangers the data of another service', () => {
    assert.deepEqual(apply(held, [addWorker], TIP_FOR_APP), [
      "Don't add or label a node while db could start empty there",
    ])
  })

  test('needs no warning in advice about managers, which ties such services first', () => {
    assert.deepEqual(apply(held, [addWorker]), ['Add a node'])
  })
})

describe('a tie', () => {
  const [w1, w2] = [worker('w1'), worker('w2')]
  const onW1 = running('app', 'w1')
  /** The slot has worked on w1, then on w2 for this time, and is back on w1. */
  const afterVisit = ms => [
    stopped('app', 'w1', { stateAgoMs: ms + MINUTE_MS }),
    stopped('app', 'w2', { createdAgoMs: ms + MINUTE_MS }),
    running('app', 'w1', { createdAgoMs: MINUTE_MS, updatedAgoMs: MINUTE_MS }),
  ]
  const onlyW1 = { replicas: 2, constraints: ['node.hostname!=w2', ...ON_WORKERS] }

  for (const [hasCommand, reason, node, fields, tasks, subject = 'app'] of [
    [true, 'its node is the only allowed one', 'w1', onlyW1, []],
    [false, 'only another node is allowed', 'w2', onlyW1, []],
    [true, 'its node is the home of the only slot', 'w1', {}, [onW1]],
    [false, 'another node is the home', 'w2', {}, [onW1]],
    [false, 'the service has two replicas', 'w1', { replicas: 2 }, [onW1, running('app', 'w2', { slot: 2 })]],
    [false, 'the slot has no live task', 'w1', {}, [stopped('app', 'w1')]],
    [true, 'the slot has visited another node for minutes', 'w1', {}, afterVisit(10 * MINUTE_MS)],
    [false, 'the slot has worked for hours on another node', 'w1', {}, afterVisit(5 * HOUR_MS)],
    [false, 'the advice is not for a service', 'w1', {}, [onW1], null],
  ]) {
    test(`has ${hasCommand ? 'a' : 'no'} command if ${reason}`, () => {
      const cluster = swarmOf([w1, w2], [withData('app', fields)], tasks)
      const entry = serviceNamed(cluster, 'app')
      const tie = tieRemedy('Tie it', entry.service, { nodeId: nodeIdOf(node), tasks: 'kept' }, cluster)
      const [{ command }] = applyEffectRules([tie], cluster, { service: subject ? entry : undefined })
      assert.equal(command, hasCommand ? tie.command : '')
    })
  }
})

describe('a newer version', () => {
  const cluster = swarmOf([], [service('app'), withData('db')], [running('db', 'm1')])
  const proposals = [manualRemedy('new-version', 'Pull it'), other]
  for (const [rule, subject, expected] of [
    ['gets a warning', 'app', 'Pull it (new-version app)'],
    ['is a danger for data', 'db', 'Pull it (data-converted db)'],
    ['has no risk without a service', undefined, 'Pull it'],
  ]) {
    test(rule, () => assert.deepEqual(apply(cluster, proposals, { subject }), [expected, 'Other']))
  }
})
