import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { Onlookers } from '../helpers/dashboard/onlookers.ts'
import { serviceSpec, setHeartbeat, simulatedSwarm } from '../helpers/simulated-swarm.ts'

/** A time that no reading has shown is a range, or has its mark. */

const IMAGES = { 'app:1': {}, 'crash:1': { exit: { chance: 1, afterMs: [6000, 6000] as const, code: 1 } } }

/** `db` has run on the last node for a minute. The time is 12:01:00. */
function watchDb(context: TestContext, { workers = 1, heartbeatS = 5, ...options } = {}): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers, images: IMAGES })
  setHeartbeat(swarm, heartbeatS)
  const constraints = [`node.hostname == node${workers + 1}`]
  swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432], constraints, ...options }))
  return new Onlookers(context, swarm).pass(60, 2)
}

/** Lets time pass while the recorder is off. */
function passUnseen(seen: Onlookers, seconds: number): Onlookers {
  seen.swarm.pass(seconds * 1000)
  seen.seconds += seconds
  return seen
}

function resume(seen: Onlookers, seconds: number): Promise<string> {
  seen.recording.begin(seen.seconds + 1)
  return seen.pass(seconds).report()
}

function crash({ swarm }: Onlookers, exitCode = 137): void {
  const task = swarm.tasks('db').find(({ Status }) => Status.State === 'running')
  swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode })
}

function switchOff(seen: Onlookers, names: readonly string[], seconds: number): Onlookers {
  for (const name of names) seen.swarm.strike(name, 'poweroff')
  passUnseen(seen, seconds)
  for (const name of names) seen.swarm.strike(name, 'start')
  return seen
}

describe('a power cut of ten minutes', () => {
  test('of a single node ends its only task between the last reading and the return', async context => {
    const report = await resume(switchOff(watchDb(context, { workers: 0 }), ['node1'], 600), 40)
    assert.match(report, /- ended by a restart of its engine\n {2}- once, between 12:01:00 and 12:11:\d\d\n/)
    assert.match(report, /running again after at least [\d.]+ s, up to 10 min [\d.]+ s\n/)
    assert.match(report, /critical, at least [\d.]+ s, up to 10 min [\d.]+ s: `db: 0 of 1 running/)
    assert.match(report, /which ended db.1, between 12:01:00 and 12:11:\d\d\n/)
  })

  test('may have begun on a worker before the last reading', async context => {
    const report = await resume(passUnseen(switchOff(watchDb(context), ['node1', 'node2'], 600), 12), 40)
    assert.match(report, /once, between 12:00:45 and 12:11:\d\d\n/)
  })

  test('is in the verdict, although the first reading shows no trouble', async context => {
    const report = await resume(passUnseen(switchOff(watchDb(context), ['node1', 'node2'], 600), 120), 10)
    assert.match(report, /Verdict:.*; not recorded for 12 min 1 s while 1 service lost tasks/)
    assert.match(report, /running again after at least [\d.]+ s, up to 10 min [\d.]+ s\n/)
  })

  test('gives both bounds to the time of a node that returns late', async context => {
    const seen = watchDb(context)
    seen.swarm.strike('node2', 'poweroff')
    await resume(switchOff(seen, ['node1'], 600), 60)
    seen.swarm.strike('node2', 'start')
    assert.match(await seen.pass(20).report(), /`node2` went from down to ready after at least \d\d s, up to 11 min/)
  })
})

describe('while the recorder is off', () => {
  for (const exitCode of [1, 137, 255]) {
    test(`a crash with ${exitCode} keeps its own time and that of its successor`, async context => {
      const seen = passUnseen(watchDb(context), 60)
      crash(seen, exitCode)
      const report = await resume(passUnseen(seen, 720), 5)
      assert.match(report, /once, at 12:02:00.*\n.*\n {2}- running again after [56](\.\d)? s\n/)
    })
  }

  test('a successor that has crashed too gives an upper bound', async context => {
    const seen = passUnseen(watchDb(context), 60)
    crash(seen)
    crash(passUnseen(seen, 100), 1)
    assert.match(
      await resume(passUnseen(seen, 600), 5),
      /\(137\).*\n.*\n.*\n {2}- running again after at most 1 min 40 s\n/,
    )
  })

  test('a successor that was stopped may have run, so a later start is only an upper bound', async context => {
    const seen = passUnseen(watchDb(context), 60)
    crash(seen, 1)
    passUnseen(seen, 100).swarm.changeNode('node2', { Availability: 'drain' })
    assert.match(await resume(passUnseen(seen, 60), 10), / {2}- may have run again while there was no data\n/)
    seen.swarm.changeNode('node2', { Availability: 'active' })
    assert.match(await seen.pass(10).report(), / {2}- running again after at most 2 min 5\d s\n/)
  })

  test('a node that fails is counted, although it never reports its task', async context => {
    const seen = watchDb(context, { constraints: ['node.role == worker'] })
    seen.swarm.strike('node2', 'poweroff')
    assert.match(await resume(passUnseen(seen, 600), 5), /not recorded for 10 min 1 s while 1 service lost tasks/)
  })
})

describe('a node that is off for a while', () => {
  function loseNode(seen: Onlookers, seconds = 120): Promise<string> {
    seen.swarm.strike('node2', 'poweroff')
    seen.pass(seconds).swarm.strike('node2', 'start')
    return seen.pass(20).report()
  }

  test('has exact times with the default heartbeat', async context => {
    const report = await loseNode(watchDb(context))
    assert.match(report, /lost with its node\n {2}- once, at 12:0(0:5\d|1:0[01])\n.*\n {2}- running again after 2 min/)
    assert.doesNotMatch(report, /about|at least|at most|between/)
  })

  test('runs the task of a global service again when it is back', async context => {
    assert.match(await loseNode(watchDb(context, { replicas: 'global' })), / {2}- running again after 2 min/)
  })

  test('is at most one heartbeat of 20 s early, and says "about"', async context => {
    const report = await loseNode(watchDb(context, { heartbeatS: 20 }))
    assert.match(report, /once, at about 12:0(0:[45]\d|1:0[01])\n.*\n {2}- running again after about 2 min/)
    assert.match(report, /^- 12:0(0:[45]\d|1:0[01]), critical, about 2 min/m)
    assert.match(report, /\| `db` \| about 2 min.* \| 0 of 1 at about 12:0/)
  })

  test('is not lost before the last report of its task', async context => {
    const seen = watchDb(context, { heartbeatS: 60 })
    crash(seen.pass(120, 2))
    assert.match(await loseNode(seen.pass(8), 240), /lost with its node\n {2}- once, at about 12:03:0[5-8]\n/)
  })

  test('has both bounds if it is back before a long heartbeat has timed out', async context => {
    const report = await loseNode(watchDb(context, { heartbeatS: 60 }), 100)
    assert.match(report, /running again after at least [\d.]+ s, up to 2 min \d+ s\n/)
    assert.match(report, /critical, at least [\d.]+ s, up to 2 min \d+ s: `db: 0 of 1/)
  })
})

test('slots that fail in pairs have the rate of one slot', async context => {
  const report = await watchDb(context, { image: 'crash:1', replicas: 2 }).pass(180, 2).report()
  assert.match(report, /- 4\d times, first at .*, about every 1[12] s per slot/)
})
