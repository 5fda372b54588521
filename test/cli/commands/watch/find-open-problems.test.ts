import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { findOpenProblems } from '../../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../../../source/cli/commands/watch/follow-problems.ts'
import { HEADLESS_LOGIC } from '../../../../source/dashboard/headless.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, NOW, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App } from '../../../helpers/dashboard/app.ts'

const REFUSED = { kind: 'refused', address: 'm1' } as const

/** Collects the reported changes with their time in seconds: `31 begin critical engine: …`. */
function watch(hosts: readonly string[] = ['unix:///m1.sock'], namedHostCount = hosts.length) {
  const app = new App({ hosts, namedHostCount, bindings: [] })
  app.logic = HEADLESS_LOGIC
  const changes: string[] = []
  const observe = findOpenProblems('here')
  const follow = followProblems(30_000)
  let pausedMs = 0
  app.observe = (cause, _before, state) => {
    if (cause.kind === 'resumed') pausedMs += cause.pausedMs
    const observation = observe(state, state.now - pausedMs)
    for (const { event, problem } of observation === null ? [] : follow(observation)) {
      changes.push(`${(state.now - NOW) / 1000} ${event} ${problem.severity} ${problem.object}: ${problem.text}`)
    }
  }
  app.pass(0).answer(wellReading)
  const read = (seconds: number, reading: Partial<ApiReading> = wellReading) => {
    for (let second = 0; second < seconds; second += 1) app.readNext(reading)
  }
  return { app, changes, read }
}

const apiWith = (
  running: number,
  update?: Parameters<typeof apiService>[0]['update'],
  error = '',
): Partial<ApiReading> => ({
  ...wellReading,
  services: [apiService({ name: 'api', replicas: 3, ...(update && { update }) })],
  tasks: [
    ...apiTasks('api', ['m1', 'w1', 'w2'].slice(0, running)),
    ...(running < 3 ? [apiTask({ service: 'api', slot: 3, state: 'pending', error, createdAgoMs: 1000 })] : []),
  ],
})

test('a service below its target is one problem, even if its task count changes', () => {
  const { changes, read } = watch()
  read(20, apiWith(2))
  read(20, apiWith(1))
  read(40)
  assert.deepEqual(changes, [
    '31 begin degraded service api: api runs 1 of 3',
    '71 end degraded service api: api runs 1 of 3',
  ])
})

test('all problems of an object are one', () => {
  const { changes, read } = watch()
  read(31, apiWith(2, { State: 'paused', StartedAt: timeAgo(MINUTE_MS), Message: 'update paused' }))
  assert.deepEqual(changes, [
    '31 begin degraded service api: api runs 2 of 3; The update of api is paused: update paused',
  ])
})

test('an update that replaces tasks is not reported until a task has an error', () => {
  const { changes, read } = watch()
  const update = { State: 'updating', StartedAt: timeAgo(MINUTE_MS) }
  read(100, apiWith(2, update))
  assert.deepEqual(changes, [])
  read(31, apiWith(2, update, 'no suitable node'))
  assert.deepEqual(changes, ['131 begin degraded service api: api runs 2 of 3: no suitable node'])
})

test('tips are not reported', () => {
  const { changes, read } = watch()
  read(60, { nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'drain' })] })
  assert.deepEqual(changes, [])
})

test('an election is not reported, but a swarm without a leader for 90 s is', () => {
  const { app, changes, read } = watch()
  app.refuse(60)
  read(60)
  assert.deepEqual(changes, [])
  app.refuse(100)
  assert.equal(changes.length, 1)
  assert.match(
    changes[0] ?? '',
    /^2(09|10|11) begin critical quorum: The swarm has no leader: .* must be up and connected/,
  )
  read(31)
  assert.match(changes[1] ?? '', /^2\d\d end critical quorum: /)
})

test('an engine that refuses every connection is a problem until data arrives again', () => {
  const { app, changes, read } = watch()
  for (let second = 0; second < 40; second += 1) {
    app.pass(1000)
    if (app.state.swarm.polling.inFlight !== null) app.fail(REFUSED)
  }
  const text = 'Connection refused: m1; start the engine there, or choose another one with --host'
  assert.deepEqual(changes, [`31 begin critical engine: ${text}`])
  app.pass(20_000)
  read(31)
  assert.equal(changes.length, 2)
  assert.match(changes[1] ?? '', / end critical engine: /)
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
  const { app, changes } = watch(['ssh://ops@m1', 'ssh://ops@10.0.0.2', 'ssh://ops@10.0.0.3'], 1)
  const unknown = { ...LOST, isLost: false, stderr: 'No ED25519 host key is known\nHost key verification failed.' }
  failFor(app, 90, LOST, unknown, unknown)
  assert.deepEqual(changes, [
    "31 begin critical engine: The connection to ops@m1 was lost; can't use m2, m3 (unknown ssh host key); start swarmtop with one -H for each manager",
  ])
})

for (const [title, problem, expected] of [
  ['needs a passphrase', { ...LOST, needs: 'restart' }, /can't log in again.*ssh-add, or restart/],
  ['is refused', { ...LOST, isLost: false, stderr: 'Permission denied (publickey).' }, /load your key with ssh-add/],
]) {
  test(`after the alert of a lost link, a login that ${title} has its own`, () => {
    const { app, changes, read } = watch(['ssh://ops@m1'])
    failFor(app, 40, LOST)
    failFor(app, 120, problem)
    assert.equal(changes.length, 2)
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
  const observe = findOpenProblems(machine)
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
    assert.deepEqual(changes, [`${second} begin degraded service api: api runs 2 of 3`])
  })
}

test('an engine that failed before a pause is asked again before it is reported', () => {
  const { app, changes, read } = watch()
  app.pass(1000).fail(REFUSED).pass(29_000).pause(MINUTE_MS).pass(1500)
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
