/* Plays each kind of problem in the reference, in the loop of `watch` with its default settings. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { newTrustRoot } from '../../../../source/simulator/state/root-certificate.ts'
import { readFirstColumn } from '../../../docs/find-table.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { volume } from '../../../helpers/builders/mounts.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { readInFull } from '../../../helpers/simulator/simulated-reader.ts'
import { watch } from './watch-loop.ts'

const IMAGES = {
  'crash:1': { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } },
  'missing:1': { isMissing: true },
}

/** Watches three managers and the worker node4, which has the only task of `web`. `pass` takes seconds. */
const simulate = story => () => {
  const swarm = simulatedSwarm({ workers: 1, images: IMAGES })
  const deploy = (options = {}) => serviceSpec('web', { constraints: ['node.role == worker'], ...options })
  swarm.create(deploy())
  swarm.pass(MINUTE_MS)
  const watched = watch(undefined, { intervalMs: 5000, first: readInFull(swarm) })
  const pass = (seconds: number) => {
    for (let passed = 0; passed < seconds; passed += 5) {
      swarm.pass(5000)
      watched.app.pass(5000).answer(readInFull(swarm))
    }
  }
  story({ ...swarm, pass, update: options => swarm.changeService('web', () => deploy(options)) })
  pass(70)
  return watched
}

/** Three times, each too short for an alert of its own. */
const interruptWorker = (action: string, undo: string, seconds: number) =>
  simulate(({ strike, pass }) => {
    for (let count = 0; count < 3; count += 1) {
      strike('node4', action)
      pass(seconds)
      strike('node4', undo)
      pass(60)
    }
  })

/** Watches a swarm that stays as it is. For states that the simulator does not reach, or only after hours. */
const report =
  ({ reading, replies = {} }) =>
  () => {
    const watched = watch(undefined, { first: reading })
    watched.app.pass(0).fetched({ networks: replies['/networks'] ?? [] })
    watched.read(31, reading)
    return watched
  }

const reportWith = fields => report({ reading: { ...wellReading, ...fields } })
const reportNodes = (...nodes) => reportWith({ nodes: [apiManager('m1', { isLeader: true }), ...nodes] })
const reportSlot = (service, ...tasks) =>
  reportWith({ services: [service], tasks: tasks.map(task => apiTask({ service: 'db', slot: 1, ...task })) })

const failWith = problem => () => {
  const watched = watch(['ssh://ops@m1'])
  for (let second = 0; second < 70; second += 1) watched.app.pass(1000).fail(problem)
  return watched
}

const db = apiService({ name: 'db' })
const hourly = { ContainerSpec: { Image: 'backup:1' }, RestartPolicy: { Condition: 'any', Delay: 3600e9 } }
const TrustRoot = newTrustRoot('seed', NOW - 7290 * DAY_MS).certificate
const unreachable = { reachability: 'unreachable' }
const loseWorker = simulate(({ strike }) => strike('node4', 'poweroff'))
const crash = simulate(({ update }) => update({ image: 'crash:1' }))

/** By kind: the case, and the severity and object of the alert that must have this kind. */
const CASES = {
  'no-leader': [failWith({ kind: 'no-leader', how: 'quorum', detail: '' }), 'critical quorum'],
  'quorum-lost': [report(REPORTED_SWARMS['two-managers-off']), 'critical quorum'],
  'root-ends': [
    reportWith({ info: apiInfo({ Swarm: { Cluster: { ID: 'c', TLSInfo: { TrustRoot } } } }) }),
    'degraded swarm',
  ],
  'few-addresses': [report(REPORTED_SWARMS['stuck-tasks']), 'degraded network tiny_default'],
  'manager-down': [report(REPORTED_SWARMS['stuck-promotion']), 'degraded node m3'],
  'manager-unreachable': [reportNodes(apiManager('m2'), apiManager('m3', unreachable)), 'degraded node m3'],
  'manager-moved': [report(REPORTED_SWARMS['manager-at-new-address']), 'degraded node m3'],
  'down-but-answers': [report(REPORTED_SWARMS['moved-network']), 'degraded node office'],
  'no-raft-member': [report(REPORTED_SWARMS['stuck-promotion']), 'degraded node w1'],
  'still-raft-member': [
    reportNodes({ ...apiManager('m2'), Spec: { Role: 'worker', Availability: 'active' } }),
    'degraded node m2',
  ],
  'node-down': [loseWorker, 'degraded node node4'],
  'node-unready': [report(REPORTED_SWARMS['global-on-absent-nodes']), 'degraded node w2'],
  'node-flapping': [interruptWorker('cut', 'heal', 25), 'degraded node node4'],
  'dead-double': [
    reportNodes(apiNode({ name: 'w1' }), {
      ...apiNode({ name: 'w1', state: 'down' }),
      ID: 'former',
      CreatedAt: '2020-01-01T00:00:00Z',
    }),
    'degraded node w1',
  ],
  'engine-restarted': [interruptWorker('stop', 'start', 5), 'degraded node node4'],
  'agent-stuck': [report(REPORTED_SWARMS['swarm-error-on-worker']), 'degraded node w1'],
  short: [
    simulate(({ update }) => update({ image: 'crash:1', restart: { Condition: 'none' } })),
    'critical service web',
  ],
  pending: [loseWorker, 'critical service web'],
  'stuck-task': [report(REPORTED_SWARMS['stuck-tasks']), 'critical service queue'],
  'crash-loop': [crash, 'critical service web'],
  'no-node': [
    simulate(({ create }) =>
      create(serviceSpec('edge', { replicas: 'global', constraints: ['node.labels.edge == true'] })),
    ),
    'degraded service edge',
  ],
  'run-overdue': [
    reportSlot(
      { ...db, Spec: { ...db.Spec, TaskTemplate: hourly } },
      { node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: 2 * HOUR_MS },
      { node: 'w1', state: 'complete', createdAgoMs: 2 * HOUR_MS + 1 },
    ),
    'degraded service db',
  ],
  'update-paused': [crash, 'critical service web'],
  'update-blocked': [
    simulate(({ update }) => update({ image: 'web:2', memoryBytes: 100e9, update: { Order: 'start-first' } })),
    'degraded service web',
  ],
  'update-stalled': [report(REPORTED_SWARMS['stalled-update']), 'degraded service shop'],
  'stop-overdue': [
    reportSlot(db, { node: 'w1', desired: 'shutdown', createdAgoMs: DAY_MS, stateAgoMs: HOUR_MS }, { node: 'w2' }),
    'degraded service db',
  ],
  'duplicate-task': [reportSlot(db, { node: 'w1', createdAgoMs: DAY_MS }, { node: 'w2' }), 'degraded service db'],
  'data-left': [
    reportSlot(
      apiService({ name: 'db', mounts: [volume('dbdata')] }),
      { node: 'w1', state: 'shutdown', createdAgoMs: DAY_MS, stateAgoMs: MINUTE_MS },
      { node: 'w2', createdAgoMs: MINUTE_MS },
    ),
    'degraded service db',
  ],
  'no-data': [failWith({ kind: 'refused', address: 'm1' }), 'critical engine'],
  locked: [failWith({ kind: 'locked', node: 'm1' }), 'critical engine'],
  'needs-login': [
    failWith({ kind: 'ssh', target: 'ops@m1', stderr: 'Permission denied (publickey).', exitCode: 255 }),
    'critical engine',
  ],
}

/** The reference promises these tips only for `status`. */
const EXCEPTIONS = [
  'single-manager',
  'no-tolerance',
  'even-managers',
  'too-many-managers',
  'down-but-counted',
  'one-zone',
  'maybe-locked',
  'drained-with-tasks',
]

test('each kind in the reference has a case, or is a named exception', () => {
  assert.deepEqual([...Object.keys(CASES), ...EXCEPTIONS].toSorted(), readFirstColumn('kinds').flat().toSorted())
})

for (const [kind, [play, alert]] of Object.entries(CASES)) {
  test(`${kind} sends an alert`, () => {
    const { changes, kinds } = play()
    const withKind = changes.filter((_, index) => kinds[index].split(' ').includes(kind))
    assert.match(withKind[0] ?? `none in ${changes.join('\n')}`, new RegExp(`^\\d+ begin ${alert}\\b`))
  })
}
