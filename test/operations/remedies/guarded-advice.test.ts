/* Examples of guarded remedies, as `status` and the dashboard show them. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { formatStatus } from '../../../source/cli/commands/status/format-status.ts'
import { slotFacts } from '../../../source/dashboard/screens/slot/why.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { listFixes } from '../../../source/operations/remedies/remedies-for-failure.ts'
import {
  apiInfo,
  apiManager,
  apiNode,
  apiService,
  apiTask,
  apiTasks,
  serviceIdOf,
  timeAgo,
} from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice, serviceNamed } from '../../helpers/builders/cluster.ts'
import { volume } from '../../helpers/builders/mounts.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { withContainer } from '../../helpers/operations/command-plans.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { listFactLines } from '../../helpers/rendering/fact-lines.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { readingWithFailure } from '../../swarm/errors/failed-task.ts'

const adviceFor = (kind: string, reading) =>
  reportAdvice(clusterOf(reading)).find(one => one.kind === kind) ?? assert.fail(kind)

function printStatus(reading): string {
  const cluster = clusterOf(reading)
  return formatStatus(cluster, judgeCluster(cluster), 'test').replace(/\n {3}(?!\$)/g, ' ')
}

function explainSlot(reading, serviceId: string, slot = '1'): string {
  const view = { screen: { kind: 'slot', ref: { kind: 'slot', serviceId, slot } }, focus: 'story' }
  return listFactLines(slotFacts(stateOf({ reading, view }))).join('\n')
}

describe('an update that a mistyped image has paused', () => {
  function mistype() {
    const swarm = simulatedSwarm({ images: { 'wbe:2': { isMissing: true } } })
    swarm.create(serviceSpec('web', { replicas: 2, image: 'web:1' }))
    swarm.pass(MINUTE_MS)
    swarm.changeService('web', withContainer({ Image: 'wbe:2' }))
    swarm.pass(MINUTE_MS)
    return swarm
  }

  test('is rolled back by the first command of each finding, and of the slot', () => {
    const swarm = mistype()
    const reading = readingOf(swarm)
    for (const kind of ['crash-loop', 'update-paused'])
      assert.equal(adviceFor(kind, reading).commands[0], 'docker service rollback web')
    const { service, slots } = serviceNamed(clusterOf(reading), 'web')
    const page = explainSlot(reading, service.id, slots.find(({ isRunning }) => !isRunning).key)
    assert.equal(/docker .*/.exec(page)[0], 'docker service rollback web')
    applyCommand(swarm, 'docker service rollback web')
    swarm.pass(MINUTE_MS)
    assert.equal(serviceNamed(clusterOf(readingOf(swarm)), 'web').running, 2)
  })

  test('has a warning directly above each printed update', () => {
    const lines = printStatus(readingOf(mistype())).split('\n')
    const above = lines.flatMap((line, index) => (line.includes('$ docker service update') ? lines[index - 1] : []))
    assert.equal(above.length, 2)
    for (const line of above)
      assert.match(line, /Warning: Resumes the paused update of web.* web can't return to web:1\.$/)
  })

  test('is not advised a rollback once the previous spec is the mistyped one too', () => {
    const swarm = mistype()
    swarm.changeService('web', spec => spec)
    swarm.pass(MINUTE_MS)
    assert.doesNotMatch(printStatus(readingOf(swarm)), /service rollback/)
  })
})

test('an update of a job says that the job runs again', () => {
  const mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } }
  const reading = readingWithFailure({ error: 'No such image: api:1', service: { mode } })
  assert.match(
    printStatus(reading),
    /send it with the service\. Warning: Runs the job api again from the start\.\n {3}\$ docker service update/,
  )
})

describe('a paused update whose new tasks run', () => {
  const readingAfter = (runningMs: number, oldTasks = 0) => ({
    nodes: [apiManager('m1', { isLeader: true })],
    services: [
      apiService({
        name: 'web',
        replicas: 1 + oldTasks,
        previous: { image: 'web:0' },
        update: { State: 'paused', StartedAt: timeAgo(runningMs + 9_000) },
      }),
    ],
    tasks: [
      apiTask({ service: 'web', slot: 1, node: 'm1', createdAgoMs: runningMs }),
      ...(oldTasks === 0
        ? []
        : [apiTask({ service: 'web', slot: 2, node: 'm1', image: 'web:0', createdAgoMs: 999 * HOUR_MS })]),
    ],
  })
  const [RESUME, ROLLBACK] = ['docker service update web', 'docker service rollback web']

  test('is resumed if all slots have run them for days', () => {
    const { commands, helps } = adviceFor('update-paused', readingAfter(144 * HOUR_MS))
    assert.deepEqual([commands, helps], [[RESUME], ['Resume it: this only ends the pause']])
  })

  test('is resumed first if some slots have run them for five minutes, and rolled back first before that', () => {
    assert.deepEqual(adviceFor('update-paused', readingAfter(5 * MINUTE_MS, 1)).commands, [RESUME, ROLLBACK])
    assert.deepEqual(adviceFor('update-paused', readingAfter(4 * MINUTE_MS, 1)).commands, [ROLLBACK, RESUME])
  })
})

describe('the advice to restart the engine of a manager', () => {
  const readingWith = (m3: object) => {
    const failing = readingWithFailure({
      error: 'failed to allocate gateway (10.0.1.1): Address already in use',
      node: 'm2',
    })
    return {
      nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3', m3)],
      services: [...failing.services, apiService({ name: 'db', mounts: [volume('pgdata')] })],
      tasks: [...failing.tasks, ...apiTasks('db', ['m2'])],
    }
  }
  const lastSpare = readingWith({ state: 'down', reachability: 'unreachable' })

  test('names the lost quorum and the data, and points to the maintenance', () => {
    const doctor = frameOf(
      stateOf({ reading: lastSpare, view: { screen: { kind: 'checks' }, focus: 'doctor' }, columns: 200, rows: 50 }),
    )
    for (const text of [printStatus(lastSpare), explainSlot(lastSpare, serviceIdOf('api')), doctor])
      assert.match(
        text,
        /\(use :maintenance m2\).*Without m2 you lose the quorum.*bring back m3 first.*db may start empty/s,
      )
  })

  test('says nothing of the quorum if a manager can be spared', () => {
    assert.doesNotMatch(adviceFor('crash-loop', readingWith({})).helps.join(), /quorum/)
  })

  test('has the warning on the first screen too, if that engine reports an error', () => {
    const { Swarm } = apiInfo()
    const reading = { ...lastSpare, info: apiInfo({ Swarm: { ...Swarm, LocalNodeState: 'error' } }) }
    assert.match(
      frameOf(stateOf({ reading, columns: 200, rows: 50 })),
      /restart its engine \(use :maintenance m1\)\. Warning: Without/,
    )
  })
})

test('the first screen names no promotion, which could stop a service', () => {
  const reading = {
    nodes: [
      apiManager('m1', { isLeader: true }),
      ...['m2', 'm3', 'm4'].map(name => apiManager(name)),
      apiNode({ name: 'w1' }),
    ],
    services: [apiService({ name: 'api', constraints: ['node.role==worker'] })],
    tasks: apiTasks('api', ['w1']),
  }
  const frame = frameOf(stateOf({ reading, columns: 200, rows: 50 }))
  assert.match(frame, /4 of 4 managers.*2 tips · ! checks/)
  assert.doesNotMatch(frame, /promote w1/i)
})

test('each fix for a known error declares the restart or the update that it advises', () => {
  const sentences = JSON.parse(readFileSync(new URL('../../swarm/errors/sentences.json', import.meta.url), 'utf8'))
  const seen = new Set()
  for (const { error, state } of sentences) {
    const cluster = clusterOf(readingWithFailure({ error, state, limits: { NanoCPUs: 4e9, MemoryBytes: 2 ** 28 } }))
    const task = cluster.snapshot.tasks.find(one => one.error !== '')
    for (const { instruction, command, changes } of listFixes(task, cluster.services[0].service, cluster)) {
      const isRestart = /\b(?:restart|reboot|drain)\b/i.test(instruction)
      const expected = isRestart ? ['restart-engine'] : changesSwarm(command) ? ['update-service'] : []
      assert.deepEqual(
        changes.map(({ kind }) => kind),
        expected,
        instruction,
      )
      seen.add(expected[0])
    }
  }
  assert.equal(seen.size, 3)
})

describe('a service that is tied to the old entry of a node', () => {
  const readingWith = (constraint: string, address = '10.0.0.1') => ({
    nodes: [
      apiManager('m1', { isLeader: true }),
      {
        ...apiNode({ name: 'w1', id: 'old', state: 'down', labels: { disk: 'ssd' } }),
        CreatedAt: timeAgo(999 * HOUR_MS),
      },
      { ...apiNode({ name: 'w1', id: 'new', address }), CreatedAt: timeAgo(HOUR_MS) },
    ],
    services: [apiService({ name: 'wiki', constraints: [constraint], mounts: [volume('data')] })],
    tasks: [apiTask({ service: 'wiki', slot: 1, state: 'pending', error: 'no suitable node' })],
  })

  test('gets the new ID, and no tip asks to bring the old entry back', () => {
    const reading = readingWith('node.id == old')
    assert.equal(
      adviceFor('pending', reading).commands.at(-1),
      "docker service update --constraint-rm 'node.id == old' --constraint-add node.id==new wiki",
    )
    assert.match(adviceFor('pending', reading).helps.at(-1), /starts empty unless that node has its data/)
    assert.doesNotMatch(printStatus(reading), /Bring/)
  })

  test('gets no command if only the hostname of the new node is the same', () => {
    const { helps, commands } = adviceFor('pending', readingWith('node.id == old', '10.0.0.7'))
    assert.match(helps.slice(1).join('. '), /^Bring w1#\w+ back\. Or if its machine is now w1#\w+ at 10\.0\.0\.7, /)
    assert.doesNotMatch(commands.join(), /constraint/)
  })

  test('by a label needs that label on the new entry', () => {
    assert.match(
      adviceFor('pending', readingWith('node.labels.disk==ssd')).helps.at(-1),
      /^Make w1#.* meet node\.labels\.disk==ssd\. Warning: wiki starts empty/,
    )
  })
})

test('a manager that is down has not joined again because a newer node has its hostname', () => {
  const nodes = [
    ...['m1', 'm2'].map((name, index) => apiManager(name, { isLeader: index === 0, address: `10.0.0.${index + 1}` })),
    apiManager('ubuntu', { id: 'old', state: 'down', reachability: 'unreachable', address: '10.0.0.3' }),
    apiNode({ name: 'ubuntu', id: 'new', address: '10.0.0.4', createdAgoMs: HOUR_MS }),
  ]
  const [first, second, third] = adviceFor('manager-down', { nodes }).helps
  assert.match(first, /^Start /)
  assert.match(second, /^If the machine is on/)
  assert.match(third, /^Demote .* if it doesn't come back soon/)
})

test('a pending task that Swarm has dropped starts after the advised force update', () => {
  const swarm = simulatedSwarm()
  swarm.changeNode('node5', { Availability: 'drain' })
  swarm.create(serviceSpec('db', { constraints: ['node.hostname==node5'] }))
  const step = (change: () => unknown) => {
    change()
    swarm.pass(MINUTE_MS)
    return explainSlot(readingOf(swarm), swarm.services()[0].ID)
  }
  assert.match(
    step(() => null),
    /Starts once a node fits/,
  )
  step(() => swarm.changeService('db', spec => spec))
  assert.match(
    step(() => swarm.create(serviceSpec('other'))),
    /Activate node5.*May need a force update/s,
  )
  assert.match(
    step(() => swarm.changeNode('node5', { Availability: 'active' })),
    /--force db\n.*Probably never starts by itself/s,
  )
  const command = adviceFor('pending', readingOf(swarm)).commands.find(changesSwarm)
  assert.match(
    step(() => applyCommand(swarm, command)),
    /db\.1 is running/,
  )
})

test('a lower reservation leaves a quarter of a manager free, and a tenth of a worker', () => {
  const reserveOn = (constraint: string) => {
    const swarm = simulatedSwarm({ managers: 1, workers: 1, memoryBytes: 1000 * 2 ** 20 })
    swarm.create(serviceSpec('big', { memoryBytes: 2 ** 31, constraints: [constraint] }))
    swarm.pass(MINUTE_MS)
    return adviceFor('pending', readingOf(swarm)).commands.find(changesSwarm)
  }
  assert.deepEqual(['node.role==manager', 'node.role==worker', 'node.platform.os==linux'].map(reserveOn), [
    'docker service update --reserve-memory 750M big',
    'docker service update --reserve-memory 900M big',
    'docker service update --reserve-memory 750M big',
  ])
})

describe('the command for a log option', () => {
  const commandFor = (error: string, Name: string, Options: object) => {
    const reading = readingWithFailure({
      error: `starting container failed: failed to initialize logging driver: ${error}`,
    })
    const [service] = reading.services
    const TaskTemplate = { ...service.Spec.TaskTemplate, LogDriver: { Name, Options } }
    const services = [{ ...service, Spec: { ...service.Spec, TaskTemplate } }]
    return adviceFor('crash-loop', { ...reading, services })
      .commands.find(changesSwarm)
      .replace('docker service update ', '')
  }
  const MASKED = `"\${MASKED:?}"`

  test('repeats the driver and the other options, because the docker CLI replaces them all', () => {
    assert.equal(
      commandFor('dial tcp 127.0.0.1:24224: connect: connection refused', 'fluentd', { tag: 'api' }),
      '--log-driver fluentd --log-opt tag=api --log-opt fluentd-async=true api',
    )
    assert.equal(
      commandFor("unknown log opt 'maxsize' for json-file log driver", 'json-file', { maxsize: '1m', 'max-file': '3' }),
      '--log-driver json-file --log-opt max-file=3 api',
    )
    assert.equal(
      commandFor("invalid size: 'lots'", 'local', { 'max-size': 'lots' }),
      '--log-driver local --log-opt max-size=10m api',
    )
  })

  test('masks secrets, and does not run before a missing value is filled in', () => {
    assert.equal(
      commandFor('splunk: splunk-url is expected', 'splunk', { 'splunk-token': 'hunter2hunter2' }),
      `--log-driver splunk --log-opt splunk-token=${MASKED} --log-opt splunk-url=${MASKED} api`,
    )
    assert.equal(
      commandFor("invalid size: 'lots'", 'sumo', { 'sumo-url': 'https://logs.example/v1/abc', 'max-size': 'lots' }),
      `--log-driver sumo --log-opt sumo-url=${MASKED} --log-opt max-size=10m api`,
    )
  })
})
