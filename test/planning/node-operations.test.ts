import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Operation } from '../../source/operations/operation.ts'
import { explainPlan } from '../../source/operations/plan/explain-plan.ts'
import { formatResultDetail } from '../../source/operations/progress/result-detail.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import { apiReading } from '../helpers/builders/api.ts'
import { REPORTED_SWARMS } from '../helpers/builders/reported-swarms.ts'
import { formatGaps, formatMoves, formatUnplaced, onNode, rehearseOn } from '../helpers/planning-builders.ts'
import { type SimulatedSwarm, type SwarmOptions, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

type Spec = Parameters<typeof serviceSpec>[1]

test('the tasks of a drained node move to the nodes with the fewest tasks', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 3 } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(formatMoves(plan), [`${taskOn(swarm, 'api', 'node2')} moves node2 → node1 or node3`])
  assert.deepEqual(
    plan.shortages.map(({ lowestRunning, desired }) => [lowestRunning, desired]),
    [[2, 3]],
  )
  assert.deepEqual(plan.end.kind, 'converged')
})

test('a drain during an update counts only the slot that the update has begun, and none as missing for good', () => {
  const swarm = swarmWith({ managers: 1, workers: 5 }, { api: { replicas: 6 } })
  swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
  for (const ms of [1, 200]) {
    swarm.pass(ms)
    const shortages = [1, 2, 3, 4, 5, 6].flatMap(n => rehearseOn(swarm, [onNode(swarm, 'drain', `node${n}`)]).shortages)
    assert.equal(Math.min(...shortages.map(({ lowestRunning }) => lowestRunning)), 4)
    assert.deepEqual(
      shortages.filter(({ isPermanent }) => isPermanent),
      [],
    )
  }
})

test('a leader that is listed as Down answers calls, and stays Down', () => {
  // The IDs of an engine have no hyphens.
  const reading = JSON.parse(
    JSON.stringify(apiReading(REPORTED_SWARMS['moved-network'].reading)).replaceAll('node-', 'node'),
  )
  const office = { name: 'office', nodeId: 'nodeoffice' }
  const operations: readonly Operation[] = [
    { kind: 'drain', ...office },
    { kind: 'activate', ...office },
    { kind: 'label-node', ...office, set: { a: 'b' }, unset: [] },
  ]
  for (const operation of operations) {
    const texts = explainPlan(planOperations({ reading, operations: [operation] })).map(({ text }) => text)
    assert.deepEqual(texts, ['No tasks are affected'], operation.kind)
  }
})

test('a service with one replica is down from the stop of its task until the next one runs', () => {
  const images = { redis: { createMs: [2_000, 2_000], startMs: [2_000, 2_000], pullMs: [3_000, 3_000] } } as const
  const swarm = swarmWith({ managers: 1, workers: 1, images }, { db: { replicas: 1 } })
  const [host = ''] = hostsOf(swarm, 'db')
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', host)], { defaults: { images } })
  assert.deepEqual(formatMoves(plan), [`db.1 moves ${host} → ${host === 'node1' ? 'node2' : 'node1'}`])
  // The other node must pull the image, and starts to do so while the old task still stops.
  assert.deepEqual(formatGaps(plan), ['db 0 of 1 for 10 s'])
})

test('a task without another suitable node is pending, with the message of the scheduler', () => {
  const swarm = swarmWith({ managers: 1, workers: 1 }, { db: { replicas: 1, constraints: ['node.role==worker'] } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(formatMoves(plan), ['db.1 lost node2'])
  assert.deepEqual(formatUnplaced(plan), [
    'db.1: no suitable node (1 node not available for new tasks; scheduling constraints not satisfied on 1 node)',
  ])
  assert.deepEqual(formatGaps(plan), ['db 0 of 1 for good'])
})

test('the update of a service that already lacks a node does not keep the next one waiting', () => {
  const swarm = swarmWith(
    { managers: 1, workers: 0 },
    { api: { replicas: 3, maxReplicasPerNode: 2 }, web: { replicas: 1 } },
  )
  const serviceOf = name => ({ name, serviceId: swarm.call('GET', `/services/${name}`).value.ID })
  const plan = rehearseOn(
    swarm,
    ['api', 'web'].map(name => ({ kind: 'scale', replicas: 4, ...serviceOf(name) })),
  )
  assert.equal(plan.blocked, undefined)
})

test('a drain that leaves a task without a node keeps the next drain waiting', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { db: { replicas: 1, constraints: ['node.hostname==node2'] } })
  const explainDrains = (...nodes: readonly string[]) =>
    explainPlan(
      rehearseOn(
        swarm,
        nodes.map(node => onNode(swarm, 'drain', node)),
      ),
    ).map(({ text }) => text)
  const warning = '1 later operation will not start until all tasks of db run'
  const texts = explainDrains('node2', 'node3')
  assert.equal(texts[0], warning)
  assert.doesNotMatch(texts.join('\n'), /^Takes /m)
  assert.equal(explainDrains('node3', 'node2').includes(warning), false)
  assert.equal(explainDrains('node2').includes(warning), false)
})

test('tasks with reservations do not fit on every node, and which of them stays pending is random', () => {
  const swarm = swarmWith({ managers: 1, workers: 2, memoryBytes: 8e9 }, { api: { replicas: 5, memoryBytes: 3e9 } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', findFullestNode(swarm, 'api'))])
  assert.deepEqual(plan.moves.map(({ change }) => change).toSorted(), ['lost', 'moves'])
  const [wait] = plan.pendingTasks
  assert.match(
    wait?.reason ?? '',
    /^no suitable node \(insufficient resources on 2 nodes; 1 node not available for new tasks\)$/,
  )
  assert.equal(wait?.possibleTasks.length, 2)
})

test('a task stays pending if all nodes have the maximum of replicas', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 3, maxReplicasPerNode: 1 } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node3')])
  assert.deepEqual(formatUnplaced(plan), [
    `${taskOn(swarm, 'api', 'node3')}: no suitable node (max replicas per node limit exceed; 1 node not available for new tasks)`,
  ])
})

test('a task stays pending if its host-mode port is in use on all nodes', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create({
    ...serviceSpec('proxy', { replicas: 3 }),
    EndpointSpec: {
      Mode: 'vip',
      Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' }],
    },
  })
  swarm.pass(60_000)
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(formatUnplaced(plan), [
    `${taskOn(swarm, 'proxy', 'node2')}: no suitable node (host-mode port already in use on 2 nodes; 1 node not available for new tasks)`,
  ])
})

test('a task moves to the zone that the placement preference chooses', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 4 })
  for (const [node, zone] of [
    ['node2', 'a'],
    ['node3', 'a'],
    ['node4', 'b'],
    ['node5', 'b'],
  ] as const) {
    swarm.changeNode(node, { Labels: { zone } })
  }
  swarm.changeNode('node1', { Availability: 'drain' })
  const spec = serviceSpec('web', { replicas: 4 })
  const Preferences = [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }]
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Placement: { Preferences } } })
  swarm.pass(60_000)
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(formatMoves(plan), [`${taskOn(swarm, 'web', 'node2')} moves node2 → node3`])
})

test('a global task on a drained node ends, and a completed job does not change', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { agent: { replicas: 'global' } })
  swarm.create({
    ...serviceSpec('backup', { constraints: ['node.hostname==node3'] }),
    Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
  })
  swarm.pass(30_000)
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node3')])
  assert.deepEqual(formatMoves(plan), ['agent.node3 ends node3'])
  assert.deepEqual(plan.shortages, [])
})

test('a task with the restart condition none is not replaced', () => {
  const swarm = swarmWith({ managers: 1, workers: 1 }, { once: { replicas: 2, restart: { Condition: 'none' } } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(formatMoves(plan), [`${taskOn(swarm, 'once', 'node2')} lost node2`])
  assert.deepEqual([plan.pendingTasks, formatGaps(plan)], [[], ['once 1 of 2 for good']])
})

test('no task moves to an activated node, or away from a paused one', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 4 } })
  swarm.changeNode('node3', { Availability: 'drain' })
  swarm.pass(60_000)
  for (const operation of [onNode(swarm, 'activate', 'node3'), onNode(swarm, 'pause', 'node2')]) {
    const plan = rehearseOn(swarm, [operation])
    assert.deepEqual([plan.moves, plan.pendingTasks, plan.shortages, plan.end.kind], [[], [], [], 'converged'])
  }
})

test('pending tasks start on an activated node', () => {
  const swarm = swarmWith({ managers: 1, workers: 1 }, {})
  swarm.changeNode('node2', { Availability: 'drain' })
  swarm.create(serviceSpec('db', { constraints: ['node.role==worker'] }))
  swarm.create(serviceSpec('agent', { replicas: 'global' }))
  swarm.pass(60_000)
  const plan = rehearseOn(swarm, [onNode(swarm, 'activate', 'node2')])
  assert.deepEqual(formatMoves(plan), ['agent.node2 starts → node2', 'db.1 starts → node2'])
})

test('a drained manager still votes, but counts as lost during the operation', () => {
  const swarm = swarmWith({ managers: 3, workers: 1 }, { api: { replicas: 2 } })
  const { quorum, leaderChange } = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(
    [quorum.before, quorum.during, quorum.after].map(({ members, canLose }) => [members, canLose]),
    [
      [3, 1],
      [3, 0],
      [3, 1],
    ],
  )
  assert.equal(leaderChange, null)
})

test('a demoted leader hands over to any other manager, and the two remaining ones cannot lose another', () => {
  const swarm = swarmWith({ managers: 3, workers: 1 }, { api: { replicas: 2 } })
  const { quorum, leaderChange, moves } = rehearseOn(swarm, [onNode(swarm, 'demote', 'node1')])
  assert.deepEqual([leaderChange?.from.name, leaderChange?.to?.map(({ name }) => name)], ['node1', ['node2', 'node3']])
  assert.deepEqual([quorum.after.members, quorum.after.canLose, moves], [2, 0, []])
})

test('a promotion adds a raft member, and moves tasks that are constrained to workers', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { job: { replicas: 2, constraints: ['node.role==worker'] } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'promote', 'node2')])
  assert.deepEqual(formatMoves(plan), [`${taskOn(swarm, 'job', 'node2')} moves node2 → node3`])
  assert.deepEqual([plan.quorum.before.members, plan.quorum.after.members, plan.quorum.after.canLose], [1, 2, 0])
})

test('a refusal has the message of the engine, and ends the series of operations', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 3 } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'demote', 'node1'), onNode(swarm, 'drain', 'node2')])
  assert.deepEqual(
    plan.refusals.map(({ operation, detail }) => [operation.kind, formatResultDetail(detail)]),
    [['demote', 'attempting to demote the last manager of the swarm; promote another node first']],
  )
  assert.deepEqual(plan.moves, [])
})

test('operations run one after the other, and a task that moves twice is listed once', () => {
  const swarm = swarmWith({ managers: 1, workers: 3 }, { api: { replicas: 4 } })
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node3'), onNode(swarm, 'drain', 'node4')])
  assert.deepEqual(
    plan.moves.map(({ change, from }) => `${change} ${from?.[0].name}`),
    ['node3', 'node4']
      .map(name => `moves ${name}`)
      .toSorted(
        (one, other) =>
          Number(taskOn(swarm, 'api', one.slice(6)).slice(4)) - Number(taskOn(swarm, 'api', other.slice(6)).slice(4)),
      ),
  )
  assert.deepEqual(
    plan.moves.flatMap(({ to }) => to?.map(({ name }) => name) ?? []).filter(name => /[34]/.test(name)),
    [],
  )
})

test('the tasks of a lost machine are replaced when the managers notice the loss', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 3 } })
  const plan = rehearseOn(swarm, [], { faults: [{ kind: 'machine', machine: 'node3', action: 'poweroff' }] })
  assert.deepEqual(formatMoves(plan), [`${taskOn(swarm, 'api', 'node3')} moves node3 → node1 or node2`])
})

test('two nodes with the same hostname are not confused', () => {
  const swarm = swarmWith({ managers: 1, workers: 2 }, { api: { replicas: 3 } })
  swarm.strike('node3', 'kill')
  swarm.pass(60_000)
  swarm.strike('node3', 'start')
  swarm.pass(30_000)
  swarm.begin('POST', '/swarm/leave?force=1', undefined, 'node3')
  swarm.pass(60_000)
  const { value } = swarm.call('GET', '/swarm') as { value: { JoinTokens: { Worker: string } } }
  swarm.begin(
    'POST',
    '/swarm/join',
    { RemoteAddrs: ['10.0.1.1:2377'], JoinToken: value.JoinTokens.Worker, ListenAddr: '0.0.0.0:2377' },
    'node3',
  )
  swarm.pass(30_000)
  const namesakes = swarm.nodes().filter(({ Description }) => Description?.Hostname === 'node3')
  assert.deepEqual(namesakes.map(({ Status }) => Status?.State).toSorted(), ['down', 'ready'])
  const alive = namesakes.find(({ Status }) => Status?.State === 'ready')
  const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  const places = plan.moves.flatMap(({ to }) => to ?? [])
  assert.ok(places.some(({ nodeId }) => nodeId === alive?.ID))
  assert.ok(
    places.every(({ nodeId }) => !namesakes.some(({ ID, Status }) => ID === nodeId && Status?.State === 'down')),
  )
})

function swarmWith(options: SwarmOptions, services: Readonly<Record<string, Spec>>): SimulatedSwarm {
  const swarm = simulatedSwarm(options)
  for (const [name, spec] of Object.entries(services)) swarm.create(serviceSpec(name, spec))
  swarm.pass(60_000)
  return swarm
}

/** Returns the name of the service's task on this node, or of the one with the lowest slot. */
function taskOn(swarm: SimulatedSwarm, service: string, node: string): string {
  const id = swarm.nodes().find(({ Description }) => Description?.Hostname === node)?.ID
  const slots = swarm.tasks(service).filter(({ NodeID, DesiredState }) => NodeID === id && DesiredState === 'running')
  return `${service}.${Math.min(...slots.map(({ Slot = 0 }) => Slot))}`
}

function hostsOf(swarm: SimulatedSwarm, service: string): readonly string[] {
  const names = new Map(swarm.nodes().map(({ ID, Description }) => [ID, Description?.Hostname ?? '']))
  return swarm
    .tasks(service)
    .filter(({ DesiredState }) => DesiredState === 'running')
    .map(({ NodeID = '' }) => names.get(NodeID) ?? '')
}

function findFullestNode(swarm: SimulatedSwarm, service: string): string {
  const hosts = hostsOf(swarm, service)
  const most = [...Map.groupBy(hosts, host => host)].toSorted(([, some], [, others]) => others.length - some.length)
  return most[0]?.[0] ?? ''
}
