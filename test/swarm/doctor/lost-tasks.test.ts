import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { createTimeline } from '../../../source/dashboard/features/history/replay/timeline.ts'
import { formatEarlierEvent } from '../../../source/dashboard/screens/events/earlier-events.ts'
import { listEventRows } from '../../../source/dashboard/screens/events/event-rows.ts'
import { listProblems } from '../../../source/dashboard/screens/problems/problem-list.ts'
import { isRoutine } from '../../../source/dashboard/state/journal.ts'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import type { JournalEntry } from '../../../source/dashboard/state/observations.ts'
import { formatRestart } from '../../../source/swarm/doctor/check-outages.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const constraints = ['node.role == worker']

/** Four tasks of two services have run on node2 for a minute. */
function watch(context: TestContext, workers = 1): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers, images: { 'app:1': {} } })
  swarm.create(serviceSpec('api', { image: 'app:1', replicas: 3, constraints }))
  swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432], constraints: ['node.hostname == node2'] }))
  return new Onlookers(context, swarm).pass(60, 10)
}

function switchOff(seen: Onlookers, action: 'stop' | 'kill', seconds: number): Onlookers {
  seen.swarm.strike('node2', action)
  seen.pass(seconds).swarm.strike('node2', 'start')
  return seen
}

function passUntil(seen: Onlookers, isSo: () => boolean): Onlookers {
  for (let second = 0; second < 60 && !isSo(); second++) seen.pass(1)
  return seen
}

const problemsOf = ({ app: { state } }: Onlookers) =>
  listProblems(state).map(({ name, explain }) => `${name}: ${explain(state).text}`)

const textsOf = (journal: readonly JournalEntry[]) =>
  journal.filter(entry => !isRoutine(entry)).map(entry => describeEntry(entry).text)

const earlierFailuresOf = ({ app: { state } }: Onlookers) =>
  listEventRows(state).flatMap(row => (row.kind === 'earlier' && row.isFailure ? formatEarlierEvent(row, state) : []))

for (const [name, action] of Object.entries({ 'a restart of Docker': 'stop', 'a short power loss': 'kill' } as const)) {
  describe(name, () => {
    function restart(context: TestContext): Onlookers {
      const seen = switchOff(watch(context), action, 1)
      return passUntil(seen, () => problemsOf(seen).length > 0)
    }

    test('is one problem and one event, and the problem ends by itself', async context => {
      const seen = restart(context)
      assert.deepEqual(problemsOf(seen), ['node2: its engine restarted, and 4 tasks are starting'])
      assert.match(seen.status().text, /The engine of node2 restarted, and 4 tasks are starting/)
      assert.deepEqual(problemsOf(seen.pass(15, 5)), ['node2: its engine restarted, and 4 tasks recovered'])
      assert.equal(seen.status().code, 0)
      assert.deepEqual(problemsOf(seen.pass(30, 10)), [])
      assert.deepEqual(textsOf(seen.app.state.swarm.journal), ['the engine of node2 restarted, which ended 4 tasks'])
      assert.deepEqual(seen.alerts, [])
      const report = await seen.report()
      assert.match(report, /## Problems\n\n[^\n]*`The engine of node2 restarted, and 4 tasks are starting`\n/)
      assert.doesNotMatch(report, /No such container|exit \(255\)|tasks failed/)
    })

    test('counts toward no series of failures', context => {
      const seen = restart(context).pass(60, 10)
      const db = seen.swarm.tasks('db').find(({ Status }) => Status?.State === 'running')
      seen.swarm.simulator.inject({ kind: 'kill-container', taskId: db?.ID ?? '', exitCode: 1 })
      assert.deepEqual(problemsOf(seen.pass(2)), ['db: crashed: exit code 1'])
    })

    test('is one earlier event for a dashboard that starts afterwards', context => {
      const latecomer = new Onlookers(context, restart(context).pass(20, 10).swarm).pass(1)
      assert.deepEqual(earlierFailuresOf(latecomer), ['the engine of node2 restarted, which ended 4 tasks'])
    })
  })
}

test('an engine that keeps restarting stays a problem between its restarts', context => {
  const seen = watch(context)
  for (let round = 0; round < 3; round++) switchOff(seen, 'stop', 1).pass(70, 5)
  assert.deepEqual(problemsOf(seen), ['node2: its engine restarted 3 times, and 4 tasks recovered'])
  assert.deepEqual([seen.status().code, seen.alerts], [1, ['begin degraded node node2']])
  assert.deepEqual(problemsOf(seen.pass(300, 60)), [])
})

test('two engines that report their dead tasks one by one have one event each', async context => {
  const seen = watch(context, 2)
  const { swarm } = seen
  swarm.create(serviceSpec('agent', { image: 'app:1', replicas: 2, constraints }))
  const unreported = [...seen.pass(60, 10).swarm.tasks()]
  const listTasks = swarm.tasks
  swarm.tasks = () => listTasks().map(task => unreported.find(({ ID }) => ID === task.ID) ?? task)
  for (const action of ['kill', 'start'] as const) for (const node of ['node2', 'node3']) swarm.strike(node, action)
  passUntil(seen, () => listTasks().filter(({ Status }) => Status?.State === 'failed').length === 6)
  unreported.sort((one, other) => one.ServiceID.localeCompare(other.ServiceID))
  while (unreported.shift() !== undefined) seen.pass(1)

  const findEnds = (texts: readonly string[]) =>
    texts.flatMap(text => /node\d restarted|failed/.exec(text) ?? []).sort()
  const events = /```text(.*?)```/s.exec(await seen.report())?.[1].split('\n') ?? []
  for (const texts of [textsOf(seen.app.state.swarm.journal), events])
    assert.deepEqual(findEnds(texts), ['node2 restarted', 'node3 restarted'])
})

test('a crash with 255 long before a restart stays a crash', context => {
  const seen = watch(context)
  seen.swarm.simulator.inject({ kind: 'kill-container', taskId: seen.swarm.tasks('db')[0]?.ID ?? '', exitCode: 255 })
  const [crash, restart] = textsOf(switchOff(seen.pass(60, 5), 'kill', 1).pass(20).app.state.swarm.journal)
  assert.match(crash, /^db.1 failed/)
  assert.equal(restart, 'the engine of node2 restarted, which ended 4 tasks')
})

test('services that exit with 255 together are no restart if another task runs on', context => {
  const seen = watch(context)
  for (const service of ['api', 'db'])
    seen.swarm.simulator.inject({
      kind: 'kill-container',
      taskId: seen.swarm.tasks(service)[0]?.ID ?? '',
      exitCode: 255,
    })
  assert.deepEqual(
    problemsOf(seen.pass(2)).map(text => text.split(',')[0]),
    ['db: crashed: exit code 255', 'api: crashed: exit code 255'],
  )
})

describe('an orderly restart of Engine 29, which leaves its stopped containers behind', () => {
  /** `exitCodes`: by service; 0 for the others. */
  function restart(seen: Onlookers, exitCodes = {}): Onlookers {
    const { swarm } = seen
    swarm.strike('node2', 'kill')
    const { containers, tasks } = swarm.simulator.world.machines.node2
    for (const container of Object.values(containers))
      container.exitCode = exitCodes[tasks[container.taskId].assigned.serviceName] ?? 0
    seen.pass(1).swarm.strike('node2', 'start')
    return seen.pass(6)
  }

  const RESTART = 'the engine of node2 probably restarted, which ended 4 tasks'

  test('is one probable problem and one event', async context => {
    const seen = restart(watch(context))
    assert.deepEqual(problemsOf(seen), ['node2: its engine probably restarted, and 4 tasks are starting'])
    assert.deepEqual(textsOf(seen.pass(60, 5).app.state.swarm.journal), [RESTART])
    assert.deepEqual([problemsOf(seen), seen.alerts], [[], []])
    const report = await seen.report()
    assert.match(report, /the engine of `node2` probably restarted.*probably ended by a restart of its engine/s)
    assert.doesNotMatch(report, /exit code 0|exited/)
    assert.deepEqual(earlierFailuresOf(new Onlookers(context, seen.swarm).pass(1)), [RESTART])
  })

  test('includes tasks that the signal or the kill has ended', context => {
    const seen = watch(context)
    seen.swarm.create(serviceSpec('slow', { image: 'app:1', constraints }))
    const { journal } = restart(seen.pass(60, 10), { db: 143, slow: 137 }).app.state.swarm
    assert.deepEqual(textsOf(journal), ['slow created', 'the engine of node2 probably restarted, which ended 5 tasks'])
  })

  test('is not assumed for tasks that were killed, because memory may have run out', context => {
    assert.doesNotMatch(problemsOf(restart(watch(context), { db: 137 })).join(), /engine/)
  })

  test('leaves a server with on-failure down, which is a problem of its own', context => {
    const seen = watch(context)
    const options = { image: 'app:1', constraints, ports: [80], restart: { Condition: 'on-failure' } }
    seen.swarm.create(serviceSpec('web', options))
    restart(seen.pass(60, 10)).pass(90, 10)
    assert.deepEqual(problemsOf(seen), ['web: not restarted: exit code 0'])
    assert.match(seen.screen('w'), /Exit code 0, probably at a restart of its engine/)
  })

  for (const [name, other] of Object.entries({
    job: { ...serviceSpec('other', { image: 'app:1', constraints }), Mode: { ReplicatedJob: {} } },
    timer: serviceSpec('other', { image: 'app:1', constraints, restart: { Delay: 3600e9 } }),
    'single run': serviceSpec('other', { image: 'app:1', constraints, restart: { Condition: 'none' } }),
  })) {
    test(`is not assumed if a server completes together with a ${name}`, context => {
      const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { 'app:1': {} } })
      for (const spec of [serviceSpec('api', { image: 'app:1', replicas: 2, constraints }), other]) swarm.create(spec)
      const seen = restart(new Onlookers(context, swarm).pass(40, 10))
      assert.deepEqual(textsOf(seen.app.state.swarm.journal), ['api (2 slots) exited on node2 with code 0'])
    })
  }

  test('is not assumed if another task runs on', context => {
    const seen = watch(context)
    for (const service of ['api', 'db'])
      seen.swarm.simulator.inject({ kind: 'kill-container', taskId: seen.swarm.tasks(service)[0].ID, exitCode: 143 })
    assert.doesNotMatch(problemsOf(seen.pass(2)).join(), /engine/)
  })
})

describe('tasks that a node reports when it returns', () => {
  const loseNode = (context: TestContext) => switchOff(watch(context), 'kill', 90).pass(40, 2)
  const LOSS = '4 tasks were lost with node2'

  function assertLossAt(journal: readonly JournalEntry[], second: number): void {
    const texts = textsOf(journal)
    assert.deepEqual([texts[0], texts.filter(text => /lost|failed/.test(text))], [LOSS, [LOSS]])
    const at = journal.find(entry => describeEntry(entry).text === LOSS)?.at ?? 0
    assert.ok(Math.abs(at - NOW - second * 1000) <= 6000, `${at - NOW}`)
  }

  test('are one event at the time of the loss', context => {
    const seen = loseNode(context)
    assertLossAt(seen.app.state.swarm.journal, 60)
    assert.deepEqual(earlierFailuresOf(seen), [])
  })

  test('are the same event in a recording that has them as plain failures', context => {
    const seen = switchOff(watch(context), 'kill', 90)
    const hasFailed = ({ Status }) => Status?.State === 'failed'
    const at = NOW + passUntil(seen, () => seen.swarm.tasks().some(hasFailed)).seconds * 1000
    const end = {
      kind: 'task-ended',
      at,
      node: 'node2',
      state: 'failed',
      error: 'task: non-zero exit (255)',
      exitCode: 255,
    } as const
    for (const task of ['api.1', 'api.2', 'api.3', 'db.1'])
      seen.recording.tell(seen.seconds, { kind: 'happening', at, happening: { ...end, task } })
    const timeline = createTimeline()
    for (const line of seen.recording.lines) timeline.append(line)
    assertLossAt(timeline.momentAt(NOW + seen.seconds * 1000).journal, 60)
  })

  test('leave an outage in the report that begins with the loss', async context => {
    const report = await loseNode(context).report()
    assert.match(report, /- 12:0(0:5[5-9]|1:0[0-5]), critical, 1 min \d+ s: `db: 0 of 1 running; node2 is down/)
    assert.match(report, /\| `db` \|.* 0 of 1 at 12:0(0:5[5-9]|1:0[0-5]) \|/)
  })
})

test('a removed node keeps its name in the slots', context => {
  const seen = watch(context, 2)
  seen.swarm.strike('node3', 'kill')
  const id =
    seen
      .pass(30, 5)
      .swarm.nodes()
      .find(({ Description }) => Description?.Hostname === 'node3')?.ID ?? ''
  seen.swarm.call('DELETE', `/nodes/${id}?force=true`)
  const screen = seen.pass(10, 5).screen()
  assert.match(screen, /░ node3 lost ░/)
  assert.doesNotMatch(screen, new RegExp(id.slice(0, 6)))
})

test('a restart counts only the tasks that still start', () => {
  assert.equal(formatRestart({ times: 1, starting: 1, running: 3 }), 'restarted, and 1 task is starting')
  assert.equal(formatRestart({ times: 1, starting: 0, running: 4 }), 'restarted, and 4 tasks recovered')
})
