import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { createProblemFinder } from '../../../../source/cli/commands/watch/find-open-problems.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { volume } from '../../../helpers/builders/mounts.ts'
import { App } from '../../../helpers/dashboard/app.ts'
import { watch } from './watch-loop.ts'

const REFUSED = { kind: 'refused', address: 'm1' } as const

/** Without an update, the missing task has waited for too long. */
const apiWith = (
  running: number,
  update?: Parameters<typeof apiService>[0]['update'],
  error = '',
): Partial<ApiReading> => ({
  ...wellReading,
  services: [apiService({ name: 'api', replicas: 3, ...(update && { update }) })],
  tasks: [
    ...apiTasks('api', ['m1', 'w1', 'w2'].slice(0, running)),
    ...(running < 3
      ? [apiTask({ service: 'api', slot: 3, state: 'pending', error, createdAgoMs: update ? 1000 : 40_000 })]
      : []),
  ],
})

test('a service below its target is one problem, even if its task count changes', () => {
  const { changes, read } = watch()
  read(20, apiWith(2))
  read(20, apiWith(1))
  read(40)
  assert.deepEqual(changes, [
    '31 begin degraded service api: api: 1 of 3 running; no node has been chosen yet',
    '71 end degraded service api: api: 1 of 3 running; no node has been chosen yet',
  ])
})

test('all problems of an object are one', () => {
  const { changes, kinds, read } = watch()
  read(31, apiWith(2, { State: 'paused', StartedAt: timeAgo(MINUTE_MS), Message: 'update paused' }))
  assert.deepEqual(changes, [
    '31 begin degraded service api: api: 2 of 3 running; The update of api is paused: update paused',
  ])
  assert.deepEqual(kinds, ['short update-paused'])
})

test('an update that replaces tasks is not reported until a task has an error', () => {
  const { changes, read } = watch()
  const update = { State: 'updating', StartedAt: timeAgo(MINUTE_MS) }
  read(100, apiWith(2, update))
  assert.deepEqual(changes, [])
  read(31, apiWith(2, update, 'no suitable node'))
  assert.deepEqual(changes, ['131 begin degraded service api: api: 2 of 3 running; no suitable node'])
})

test('tips are not reported', () => {
  const { changes, read } = watch()
  read(60, { nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'drain' })] })
  assert.deepEqual(changes, [])
})

test('an election is reported only after 60 s, and once', () => {
  const { app, changes, kinds, read } = watch()
  app.refuse(58)
  read(42)
  assert.deepEqual(changes, [])
  app.refuse(100)
  read(31)
  const text =
    'The swarm has had no leader for 60 s; 2 of its 3 managers must be up and connected; start or reconnect the others'
  assert.deepEqual(changes, [`160 begin critical quorum: ${text}`, `231 end critical quorum: ${text}`])
  assert.deepEqual(kinds, ['no-leader', 'no-leader'])
})

const withUnreachable = (...names: string[]) => ({
  nodes: ['m1', 'm2', 'm3'].map(name =>
    apiManager(name, names.includes(name) ? { reachability: 'unreachable' } : { isLeader: name === 'm1' }),
  ),
})

for (const [names, clause] of [
  [[], ''],
  [['m2'], 'm2 was last seen unreachable; '],
  [['m2', 'm3'], 'm2 and m3 were last seen unreachable; '],
]) {
  test(`a lost quorum names the ${names.length} unreachable managers, and its end the leader`, () => {
    const { app, summaries, read } = watch()
    read(1, withUnreachable(...names))
    app.refuse(100)
    read(31)
    assert.match(summaries[0], new RegExp(`^The swarm has had no leader for \\d+ s; ${clause}2 of its 3 managers must`))
    assert.deepEqual(summaries.slice(1), ['The swarm has a leader again: m1'])
  })
}

describe('with one of three managers off, the loss of a second', () => {
  const listCritical = (changes: readonly string[]) => listStarts(changes).filter(start => start.includes('critical'))

  for (const forS of [10, 30]) {
    test(`is reported after --for ${forS}s, although the leader steps down meanwhile`, () => {
      const { app, changes, read } = watch(undefined, { forMs: forS * 1000 })
      read(40, withUnreachable('m2'))
      read(8, withUnreachable('m2', 'm3'))
      app.refuse(50)
      read(35, withUnreachable('m2'))
      assert.deepEqual(listCritical(changes), [`${41 + forS} begin critical quorum`, '129 end critical quorum'])
    })
  }

  test('is reported while the leader still answers', () => {
    const { changes, read } = watch(undefined, { forMs: 10_000 })
    read(40, withUnreachable('m2'))
    read(15, withUnreachable('m2', 'm3'))
    assert.deepEqual(listCritical(changes), ['51 begin critical quorum'])
  })

  test('is reported while calls hang', () => {
    const { app, changes, read } = watch(undefined, { forMs: 10_000 })
    read(40, withUnreachable('m2'))
    read(1, withUnreachable('m2', 'm3'))
    for (let second = 0; second < 15; second += 1) app.pass(1000)
    assert.deepEqual(listCritical(changes), ['51 begin critical quorum'])
  })

  test('is reported if the first was Down before the watch began', () => {
    const { changes, read } = watch(undefined, { forMs: 10_000 })
    const [leader, , third] = withUnreachable('m3').nodes
    read(15, { nodes: [leader, apiManager('m2', { reachability: 'unreachable', state: 'down' }), third] })
    assert.deepEqual(listCritical(changes), ['11 begin critical quorum'])
  })

  test('is not assumed if the leader is lost, because the first may just have returned', () => {
    const { app, changes, read } = watch(['unix:///m1.sock', 'unix:///m3.sock'], { forMs: 10_000 })
    read(40, withUnreachable('m2'))
    app.pass(1000).fail(REFUSED).refuse(20)
    assert.deepEqual(listCritical(changes), [])
  })

  test('is not assumed in an election between the other two', () => {
    const { app, changes, read } = watch(undefined, { forMs: 10_000 })
    read(40, withUnreachable('m2'))
    app.refuse(55)
    read(5, withUnreachable('m2'))
    assert.deepEqual(listCritical(changes), [])
  })
})

test('a leader that loses all others within seconds may be cut off, and gets its 60 s', () => {
  const { app, changes, read } = watch(undefined, { forMs: 10_000 })
  read(30, withUnreachable())
  read(6, withUnreachable('m2'))
  read(12, withUnreachable('m2', 'm3'))
  app.refuse(70)
  assert.deepEqual(
    listStarts(changes).filter(start => start.includes('critical')),
    ['108 begin critical quorum'],
  )
})

test('a lost quorum names a locked manager as locked', () => {
  const { app, summaries, read } = watch(['unix:///m1.sock', 'unix:///m2.sock'])
  read(1, withUnreachable('m2', 'm3'))
  app.pass(1000).fail(REFUSED).fail({ kind: 'locked', node: 'm2' }).refuse(70)
  assert.match(summaries.join(), /; m2 is locked; m3 was last seen unreachable; /)
})

test('a leader without a majority names the unreachable managers', () => {
  const { summaries, read } = watch()
  read(31, withUnreachable('m2', 'm3'))
  assert.equal(
    summaries[0],
    'The leader reaches 1 of 3 managers, and 2 are needed; m2 and m3 were last seen unreachable',
  )
})

test('the alert of a node does not end while an election has made its state unknown', () => {
  const { summaries, read } = watch()
  const withState = (state: string) => ({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state, updatedAgoMs: 0 })],
  })
  read(31, withState('down'))
  read(25, withState('ready'))
  read(10, withState('unknown'))
  read(1, withState('ready'))
  assert.deepEqual(summaries.slice(1), ['w1 is ready'])
})

test('an engine that refuses every connection is a problem until data arrives again', () => {
  const { app, changes, summaries, read } = watch()
  for (let second = 0; second < 40; second += 1) {
    app.pass(1000)
    if (app.state.swarm.polling.inFlight !== null) app.fail(REFUSED)
  }
  const text = 'Connection refused: m1; start the engine there, or choose another one with --host'
  assert.deepEqual(changes, [`30 begin critical engine: ${text}`])
  app.pass(20_000)
  read(31)
  assert.equal(changes.length, 2)
  assert.match(changes[1] ?? '', / end critical engine: /)
  assert.deepEqual(summaries, [`No data. ${text}`, 'Data arrives again'])
})

test('a failed engine is not reported while another manager answers', () => {
  const { app, changes, read } = watch(['unix:///m1.sock', 'unix:///m2.sock'])
  app.pass(1000).fail(REFUSED)
  app.answer(wellReading)
  read(60)
  assert.deepEqual(changes, [])
})

const LOST = { kind: 'ssh', target: 'ops@m1', stderr: '', exitCode: 255, isLost: true }

/** Fails each reading for this time, with the problem of its host. */
function failFor(app: App, seconds: number, ...problems): void {
  for (let second = 0; second < seconds; second += 1) {
    const { inFlight, host } = app.pass(1000).state.swarm.polling
    if (inFlight !== null) app.fail(problems[host])
  }
}

test('the alert says why no other manager takes over', () => {
  const { app, changes } = watch(['ssh://ops@m1', 'ssh://ops@10.0.0.2', 'ssh://ops@10.0.0.3'], { namedHostCount: 1 })
  const unknown = { ...LOST, isLost: false, stderr: 'No ED25519 host key is known\nHost key verification failed.' }
  failFor(app, 90, LOST, unknown, unknown)
  assert.deepEqual(changes, [
    "30 begin critical engine: The connection to ops@m1 was lost; can't use m2, m3 (unknown ssh host key); start swarmtop with one -H for each manager",
  ])
})

for (const [title, problem, expected] of [
  ['needs a passphrase', { ...LOST, needs: 'restart' }, /can't log in again.*ssh-add, or restart/],
  ['is refused', { ...LOST, isLost: false, stderr: 'Permission denied (publickey).' }, /load your key with ssh-add/],
]) {
  test(`after the alert of a lost link, a login that ${title} has its own`, () => {
    const { app, changes, kinds, read } = watch(['ssh://ops@m1'])
    failFor(app, 40, LOST)
    failFor(app, 120, problem)
    assert.deepEqual(kinds, ['no-data', 'no-data needs-login'])
    assert.match(changes[1], expected)
    app.pass(20_000)
    read(31)
    assert.deepEqual(
      changes.map(change => change.split(' ')[1]),
      ['begin', 'begin', 'end', 'end'],
    )
  })
}

/** The keys of the problems that a program on `machine` finds, without those of nodes. */
function keysOn(machine: string, host: string, lose: (app: App) => void): readonly string[] {
  const app = new App({ source: { kind: 'engine', name: host }, hosts: [host] })
  const observe = createProblemFinder(machine, 30_000)
  const keys = new Set<string>()
  app.observe = (_event, _before, state) => {
    for (const { key } of observe(state, state.now)?.problems ?? []) {
      if (!key.startsWith('node ')) keys.add(key)
    }
  }
  lose(app.pass(0))
  return [...keys]
}

test('a problem is identified by the swarm or the host, and by this machine only for an engine on it', () => {
  const [local, remote] = ['unix:///var/run/docker.sock', 'ssh://ops@m1']
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiManager('m2', { reachability: 'unreachable' }),
    apiManager('m3', { reachability: 'unreachable' }),
  ]
  const loseQuorum = (app: App) => app.answer({ nodes }).refuse(100)
  const failToStart = (app: App) => app.fail(REFUSED)
  assert.deepEqual(keysOn('one', local, loseQuorum), ['quorum cluster'])
  assert.deepEqual(keysOn('two', remote, loseQuorum), ['quorum cluster'])
  assert.deepEqual(keysOn('one', remote, failToStart), ['engine ssh://ops@m1'])
  assert.deepEqual(keysOn('one', local, failToStart), ['engine one unix:///var/run/docker.sock'])
  assert.deepEqual(
    keysOn('one', remote, app => app.refuse(100)),
    ['quorum ssh://ops@m1'],
  )
})

for (const [pauseMs, second] of [
  [10_000, 41],
  [MINUTE_MS, 111],
] as const) {
  test(`with a pause of ${pauseMs} ms after 20 s, a problem begins at ${second} s`, () => {
    const { app, changes, read } = watch()
    read(20, apiWith(2))
    app.pause(pauseMs)
    read(40, apiWith(2))
    assert.deepEqual(changes, [
      `${second} begin degraded service api: api: 2 of 3 running; no node has been chosen yet`,
    ])
  })
}

test('an engine that failed before a pause is asked again before it is reported', () => {
  const { app, changes, read } = watch()
  app.pass(1000).fail(REFUSED).pass(28_000).pause(MINUTE_MS).pass(1500)
  read(5)
  assert.deepEqual(changes, [])
})

test('a pause adds no alert to a lost quorum', () => {
  const { app, changes } = watch()
  app
    .refuse(200)
    .pause(10 * MINUTE_MS)
    .refuse(200)
  assert.equal(changes.length, 1)
})

test('an event that only the dashboard handles does not end the watch', () => {
  const { app, changes, read } = watch()
  app.happen({ kind: 'recording-started' })
  read(40, apiWith(2))
  assert.match(changes.join('\n'), /^31 begin degraded .*api/)
})

const SSH = { hostTimeouts: Array(2).fill({ pingAfterMs: 75_000, pingTimeoutMs: 15_000 }) }
const listStarts = (changes: readonly string[]) => changes.map(change => change.split(':')[0])

const PHASES = {
  silent: (app: App) => app.pass(1000),
  refused: (app: App) => app.pass(1000).fail(REFUSED),
  leaderless: (app: App) => app.refuse(1),
  hanging: (app: App) => app.pass(1000).answerPing(),
  data: (app: App) => app.readNext(wellReading),
}

for (const [phases, forS, expected] of [
  ['silent 42, leaderless 71', 30, '60 begin critical quorum'],
  ['silent 70, leaderless 120', 30, '60 begin critical engine'],
  ['refused 40, leaderless 120', 30, '30 begin critical engine'],
  ['leaderless 70, refused 60', 30, '60 begin critical quorum'],
  ['refused 20, leaderless 100, data 5, refused 40', 30, '60 begin critical quorum'],
  ['refused 70, leaderless 70', 120, '120 begin critical quorum'],
  ['leaderless 70', 5, '60 begin critical quorum'],
  ['hanging 200', 30, '60 begin critical engine'],
] as const) {
  test(`time without data is one incident: ${phases}, with --for ${forS}s`, () => {
    const { app, changes, read } = watch(['ssh://m1', 'ssh://m2'], { ...SSH, forMs: forS * 1000 })
    for (const [name, seconds] of phases.split(', ').map(phase => phase.split(' ')))
      for (let second = 0; second < Number(seconds); second += 1) PHASES[name](app)
    read(45)
    const [begin, end, ...others] = listStarts(changes)
    assert.deepEqual([begin, end?.replace(/^\d+ end/, ''), others], [expected, expected.replace(/^\d+ begin/, ''), []])
  })
}

test('a pause neither counts as time without data nor restarts it', () => {
  const { app, changes } = watch()
  app.refuse(40).pause(1_000_000).refuse(30)
  assert.deepEqual(listStarts(changes), ['1060 begin critical quorum'])
})

test('the wait of a long interval is no time without data', () => {
  const { app, changes } = watch(undefined, { intervalMs: 300_000 })
  failFor(app, 340, REFUSED)
  assert.deepEqual(listStarts(changes), ['325 begin critical engine'])
})

for (const [seconds, expected] of [
  [45, ['66 begin degraded service api']],
  [65, ['80 begin critical quorum']],
] as const) {
  test(`a problem before and after ${seconds} s without data is not met with silence`, () => {
    const { app, changes, read } = watch()
    read(20, apiWith(2))
    app.refuse(seconds)
    read(20, apiWith(2))
    assert.deepEqual(listStarts(changes), expected)
  })
}

const labels = { 'swarmtop.maintenance': 'ops@bastion 2026-11-21T11:58:00Z' }
const BY = 'is in maintenance by ops@bastion since 2026-11-21 11:58 UTC'

const LOCKED = 'The swarm on m1 is locked; run docker swarm unlock there'

for (const [problem, expected, summary] of [
  [REFUSED, `No data for 30 s; m1 ${BY}`, 'No data for 30 s'],
  [{ kind: 'locked', node: 'm1' }, `${LOCKED}; m1 ${BY}`, `No data. ${LOCKED}`],
]) {
  test(`the alert names the maintenance of the only manager: ${problem.kind}`, () => {
    const { app, changes, summaries, kinds, read } = watch()
    read(1, { nodes: [apiManager('m1', { isLeader: true, labels })] })
    failFor(app, 40, problem)
    assert.deepEqual(changes, [`31 begin critical engine: ${expected}`])
    assert.deepEqual(summaries, [`m1 ${BY}. ${summary}`])
    assert.deepEqual(kinds, [problem === REFUSED ? 'no-data' : 'no-data locked'])
  })
}

test('the alert names the maintenance of one of two managers', () => {
  const { app, changes, read } = watch()
  read(1, { nodes: [apiManager('m1', { isLeader: true }), apiManager('m2', { labels })] })
  app.refuse(70)
  assert.deepEqual(changes, [`61 begin critical quorum: The swarm has had no leader for 60 s; m2 ${BY}`])
})

test('the alerts of a node, and of a service that waits for it, name its maintenance', () => {
  const { changes, read } = watch()
  read(31, {
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down', labels })],
    services: [apiService({ name: 'api' })],
    tasks: apiTasks('api', ['w1']),
  })
  assert.deepEqual(
    changes.map(change => change.split('; ').at(-1)),
    [`w1 ${BY}`, `w1 ${BY}`],
  )
})

test('left data has its own alert after an outage, and its end says where the data is', () => {
  const { changes, read } = watch()
  const slot = { service: 'db', slot: 1 }
  const old = apiTask({
    ...slot,
    node: 'w1',
    state: 'shutdown',
    createdAgoMs: 300 * MINUTE_MS,
    stateAgoMs: 59 * MINUTE_MS,
  })
  const dbWith = task => ({
    ...wellReading,
    services: [apiService({ name: 'db', mounts: [volume('dbdata')] })],
    tasks: [old, apiTask({ ...slot, createdAgoMs: 59 * MINUTE_MS, ...task })],
  })
  read(40, dbWith({ state: 'pending' }))
  read(60, dbWith({ node: 'w2' }))
  read(60, dbWith({ node: 'w2', createdAgoMs: 60 * MINUTE_MS }))
  assert.equal(changes.filter(change => change.includes('critical')).length, 2)
  assert.deepEqual(
    changes.filter(change => change.includes('degraded')),
    [
      '71 begin degraded service db: db runs on w2, its volume dbdata stayed on w1',
      '131 end degraded service db: db still runs on w2, and its data is still on w1',
    ],
  )
})
