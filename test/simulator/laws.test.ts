import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { canCommit } from '../../source/simulator/raft.ts'
import { updateNodeUsage } from '../../source/simulator/scheduler/node-info.ts'
import { createSimulator, nextAdvanceAt } from '../../source/simulator/simulator.ts'
import { hasReservations, isLiveTask, type StoredTask, slotKey } from '../../source/simulator/state/objects.ts'
import type { SchedulerMemory, Swarm } from '../../source/simulator/state/swarm.ts'
import type { World } from '../../source/simulator/state/world.ts'
import type { MachineAction } from '../../source/swarm/api/simulation.ts'
import { stateRank } from '../../source/swarm/rules/task-states.ts'
import { seeded } from '../helpers/properties.ts'
import { driveSwarm, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

/** Each node has room for two of the larger tasks. */
const TIGHT_MEMORY_BYTES = 2.5e9

const IMAGES = {
  redis: {},
  slow: { stopMs: 'ignores-signal' },
  flaky: { exit: { chance: 0.5, afterMs: [500, 20_000], code: 1 } },
  nosuch: { isMissing: true },
} as const

/** A step of a history. Steps with unknown or removed names are refused. That is part of the test. */
type Step =
  | {
      readonly do: 'create'
      readonly name: string
      readonly image: string
      readonly replicas: number | 'global'
      readonly order?: string
      readonly memoryBytes?: number
      readonly maxReplicasPerNode?: number
    }
  | { readonly do: 'scale'; readonly name: string; readonly replicas: number }
  | { readonly do: 'image'; readonly name: string; readonly image: string }
  | { readonly do: 'force' | 'remove'; readonly name: string }
  | { readonly do: 'availability'; readonly node: string; readonly availability: string }
  | { readonly do: 'role'; readonly node: string; readonly role: string }
  | { readonly do: 'kill'; readonly choice: number }
  | { readonly do: 'machine'; readonly node: string; readonly action: MachineAction }
  | { readonly do: 'pass'; readonly ms: number }

const name = fc.constantFrom('api', 'web', 'agent')
const image = fc.constantFrom('redis:1', 'redis:2', 'slow:1', 'flaky:1', 'nosuch:1')
const NODES = ['node1', 'node2', 'node3', 'node4', 'node5'] as const
const node = fc.constantFrom(...NODES)
const order = fc.constantFrom('stop-first', 'start-first')
/** As many repairs as faults, so that the managers have a majority most of the time. */
const action = fc.constantFrom('kill', 'poweroff', 'stop', 'start', 'start', 'start', 'cut', 'heal', 'heal')
const replicas = fc.integer({ min: 0, max: 9 })
const memoryBytes = fc.constantFrom(0, 0.5e9, 1e9)
const maxReplicasPerNode = fc.constantFrom(0, 3)

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({
    do: fc.constant('create' as const),
    name,
    image,
    replicas: fc.oneof(replicas, fc.constant('global' as const)),
    order,
    memoryBytes,
    maxReplicasPerNode,
  }),
  fc.record({ do: fc.constant('scale' as const), name, replicas }),
  fc.record({ do: fc.constant('image' as const), name, image }),
  fc.record({ do: fc.constantFrom('force' as const, 'remove' as const), name }),
  fc.record({
    do: fc.constant('availability' as const),
    node,
    availability: fc.constantFrom('active', 'pause', 'drain'),
  }),
  fc.record({ do: fc.constant('role' as const), node, role: fc.constantFrom('manager', 'worker') }),
  fc.record({ do: fc.constant('kill' as const), choice: fc.nat(100) }),
  { weight: 3, arbitrary: fc.record({ do: fc.constant('machine' as const), node, action }) },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('pass' as const), ms: fc.integer({ min: 0, max: 30_000 }) }) },
)

/** Every history begins with three services. */
const history = fc
  .tuple(image, order, replicas, image, fc.array(step, { minLength: 10, maxLength: 60, size: 'max' }))
  .map(([image, order, replicas, other, steps]): readonly Step[] => [
    { do: 'create', name: 'api', image, replicas, order },
    { do: 'create', name: 'web', image: 'redis:1', replicas: 6 },
    { do: 'create', name: 'agent', image: other, replicas: 'global' },
    ...steps,
  ])
const seed = fc.integer({ min: 0, max: 1_000_000 })

test('the laws of a swarm hold after every step of a random history', async () => {
  await fc.assert(
    fc.property(seed, history, (seed, steps) => {
      const swarm = simulatedSwarm({ seed, images: IMAGES, memoryBytes: TIGHT_MEMORY_BYTES })
      let before: Readonly<Record<string, StoredTask>> = {}
      for (const step of steps) {
        runStep(swarm, step)
        const { world } = swarm.simulator
        checkStates(before, world)
        checkSlots(world)
        checkCounts(world)
        checkRoom(world)
        before = { ...onlySwarm(world).tasks }
      }
    }),
    seeded(16),
  )
})

test('the same seed and the same calls give the same bytes, even if the world is saved and loaded in between', async () => {
  await fc.assert(
    fc.property(seed, history, fc.nat(40), (seed, steps, at) => {
      const swarm = simulatedSwarm({ seed, images: IMAGES })
      let other = simulatedSwarm({ seed, images: IMAGES })
      for (const [index, step] of steps.entries()) {
        if (index === at)
          other = driveSwarm(createSimulator(JSON.parse(JSON.stringify(other.simulator.world)) as World))
        assert.deepEqual(runStep(other, step), runStep(swarm, step))
      }
      assert.equal(JSON.stringify(other.simulator.world), JSON.stringify(swarm.simulator.world))
    }),
    seeded(8),
  )
})

test('every service reaches its desired number of tasks once all nodes are active and all images work', async () => {
  await fc.assert(
    fc.property(seed, history, (seed, steps) => {
      const swarm = simulatedSwarm({ seed, images: IMAGES })
      for (const step of steps) runStep(swarm, step)
      repairMachines(swarm)
      const via = driveLeader(swarm)
      for (const node of NODES) {
        runStep(swarm, { do: 'role', node, role: 'manager' })
        runStep(swarm, { do: 'availability', node, availability: 'active' })
      }
      for (const service of via.services()) {
        runStep(swarm, { do: 'image', name: service.Spec?.Name ?? '', image: 'redis:9' })
      }
      swarm.pass(10 * 60_000)
      for (const { Spec, ServiceStatus } of driveLeader(swarm).services()) {
        assert.equal(ServiceStatus?.RunningTasks, ServiceStatus?.DesiredTasks, Spec?.Name)
        assert.equal(ServiceStatus?.DesiredTasks, Spec?.Mode?.Replicated?.Replicas ?? 5, Spec?.Name)
      }
      checkHistory(swarm.simulator.world)
      const { commitIndex } = onlySwarm(swarm.simulator.world)
      swarm.pass(60 * 60_000)
      assert.equal(onlySwarm(swarm.simulator.world).commitIndex, commitIndex, 'the store does not change')
    }),
    seeded(16),
  )
})

test('each term has one leader, no write succeeds without a majority, and no confirmed write is lost', async () => {
  await fc.assert(
    fc.property(seed, history, (seed, steps) => {
      const swarm = simulatedSwarm({ seed, images: IMAGES })
      const { world } = swarm.simulator
      const leaders = new Map<number, string>()
      const expectedServices = new Map<string, boolean>()
      for (const step of steps) {
        const answer = step.do === 'pass' ? advanceAndCheck(step.ms) : runStep(swarm, step)
        if (step.do === 'create' && isDone(answer, 201)) expectedServices.set(step.name, true)
        if (step.do === 'remove' && isDone(answer, 200)) expectedServices.set(step.name, false)
        checkLeader()
      }
      repairMachines(swarm)
      const names = driveLeader(swarm)
        .services()
        .map(({ Spec }) => Spec?.Name)
      for (const [name, exists] of expectedServices) assert.equal(names.includes(name), exists, name)

      function advanceAndCheck(ms: number): void {
        const until = world.now + ms
        for (let due = nextAdvanceAt(world); due !== null && due <= until; due = nextAdvanceAt(world)) {
          const { commitIndex, raft } = onlySwarm(world)
          const before = { ...onlySwarm(world).nodes, ...onlySwarm(world).services, ...onlySwarm(world).tasks }
          const couldCommit = canCommit(world, onlySwarm(world))
          const { term } = raft
          swarm.simulator.advance(due)
          const after = onlySwarm(world)
          if (!couldCommit && after.raft.term === term && !canCommit(world, after))
            assert.equal(after.commitIndex, commitIndex)
          for (const [id, { version }] of Object.entries({ ...after.nodes, ...after.services, ...after.tasks })) {
            assert.ok(version >= (before[id]?.version ?? 0))
          }
          checkLeader()
        }
        swarm.pass(until - world.now)
      }

      function checkLeader(): void {
        const { leaderId, term } = onlySwarm(world).raft
        if (leaderId === '') return
        assert.equal(leaders.get(term) ?? leaderId, leaderId, `two leaders in term ${term}`)
        leaders.set(term, leaderId)
      }
    }),
    seeded(8),
  )
})

function isDone(answer: unknown, status: number): boolean {
  return typeof answer === 'object' && answer !== null && 'status' in answer && answer.status === status
}

/** Switches all machines on, connects them and gives them time to elect a leader. */
function repairMachines(swarm: SimulatedSwarm): void {
  for (const node of NODES) {
    runStep(swarm, { do: 'machine', node, action: 'start' })
    runStep(swarm, { do: 'machine', node, action: 'heal' })
  }
  swarm.pass(5 * 60_000)
}

/** Runs a step through the leader and returns the answer. Without a leader that can commit, the step is skipped. */
function runStep(swarm: SimulatedSwarm, step: Step): unknown {
  if (step.do === 'pass') return swarm.pass(step.ms)
  if (step.do === 'machine') return swarm.simulator.inject({ kind: 'machine', machine: step.node, action: step.action })
  if (!canCommit(swarm.simulator.world, onlySwarm(swarm.simulator.world))) return 'nobody leads'
  const via = driveLeader(swarm)
  if (via.begin('GET', '/nodes')() === null) return 'nobody answers yet'
  const ifThere = (name: string, act: () => unknown) =>
    via.services().some(({ Spec }) => Spec?.Name === name) ? act() : 'not there'
  switch (step.do) {
    case 'create':
      return via.call(
        'POST',
        '/services/create',
        serviceSpec(step.name, { ...step, update: { Parallelism: 2, Order: step.order ?? 'stop-first' } }),
      )
    case 'scale':
      return ifThere(step.name, () =>
        via.changeService(step.name, spec =>
          spec.Mode?.Global === undefined ? { ...spec, Mode: { Replicated: { Replicas: step.replicas } } } : spec,
        ),
      )
    case 'image':
      return ifThere(step.name, () =>
        via.changeService(step.name, spec => ({
          ...spec,
          TaskTemplate: {
            ...spec.TaskTemplate,
            ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, Image: step.image },
          },
        })),
      )
    case 'force':
      return ifThere(step.name, () =>
        via.changeService(step.name, spec => ({
          ...spec,
          TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: (spec.TaskTemplate?.ForceUpdate ?? 0) + 1 },
        })),
      )
    case 'remove':
      return via.call('DELETE', `/services/${step.name}`)
    case 'availability':
      return via.changeNode(step.node, { Availability: step.availability })
    case 'role':
      return via.changeNode(step.node, { Role: step.role })
    case 'kill': {
      const running = via.tasks().filter(task => task.Status?.State === 'running')
      const task = running[step.choice % Math.max(1, running.length)]
      if (task === undefined) return 'nothing runs'
      return swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode: 137 })
    }
  }
}

function driveLeader(swarm: SimulatedSwarm): SimulatedSwarm {
  const { nodes, raft } = onlySwarm(swarm.simulator.world)
  return driveSwarm(swarm.simulator, nodes[raft.leaderId]?.description.hostname)
}

function onlySwarm(world: World): Swarm {
  const [swarm] = Object.values(world.swarms)
  assert.ok(swarm)
  return swarm
}

/** A task never returns to an earlier state, and never changes its node or its slot. */
function checkStates(before: Readonly<Record<string, StoredTask>>, world: World): void {
  for (const task of Object.values(onlySwarm(world).tasks)) {
    const was = before[task.id]
    if (was === undefined) continue
    assert.ok(stateRank(task.status.state) >= stateRank(was.status.state), `${was.status.state} → ${task.status.state}`)
    assert.ok(stateRank(task.desiredState) >= stateRank(was.desiredState), `${was.desiredState} → ${task.desiredState}`)
    assert.equal(task.slot, was.slot)
    if (was.nodeId !== '') assert.equal(task.nodeId, was.nodeId)
  }
}

/** With stop-first updates, a slot never has two tasks that are supposed to run. */
function checkSlots(world: World): void {
  const live = new Map<string, StoredTask>()
  for (const task of Object.values(onlySwarm(world).tasks)) {
    const update = onlySwarm(world).services[task.serviceId]?.spec.UpdateConfig
    if (!isLiveTask(task) || update?.Order === 'start-first') continue
    assert.equal(live.get(slotKey(task)), undefined, `two live tasks in ${task.serviceName}.${task.slot}`)
    live.set(slotKey(task), task)
  }
}

/** A node never has more reserved memory than it has, or more tasks of a service than `MaxReplicas` allows. */
function checkRoom(world: World): void {
  const { nodes, tasks } = onlySwarm(world)
  for (const { id, description } of Object.values(nodes)) {
    const here = Object.values(tasks).filter(task => task.nodeId === id && hasReservations(task))
    const reserved = here.reduce((sum, { spec }) => sum + (spec.Resources?.Reservations?.MemoryBytes ?? 0), 0)
    assert.ok(reserved <= description.memoryBytes, `${description.hostname} holds ${reserved}`)
    for (const [serviceId, own] of Map.groupBy(here.filter(isLiveTask), task => task.serviceId)) {
      const maxReplicas = own[0]?.spec.Placement?.MaxReplicas ?? 0
      assert.ok(
        maxReplicas === 0 || own.length <= maxReplicas,
        `${own.length} of ${serviceId} on ${description.hostname}`,
      )
    }
  }
}

/** Without further changes, no slot has more tasks than the history limit, including the current task. */
function checkHistory(world: World): void {
  const { cluster, tasks } = onlySwarm(world)
  const limit = cluster.spec.Orchestration?.TaskHistoryRetentionLimit ?? 0
  for (const [slot, own] of Map.groupBy(Object.values(tasks), slotKey)) {
    assert.ok(own.length <= limit, `${own.length} tasks in slot ${slot}`)
  }
}

/** Counts and indexes that are updated with each change match a full recount. */
function checkCounts(world: World): void {
  const swarm = onlySwarm(world)
  const counted: SchedulerMemory = { ...swarm.leaderMemory.scheduler, nodes: {} }
  for (const task of Object.values(swarm.tasks)) {
    updateNodeUsage(counted, task, 1)
    assert.ok(swarm.tasksByService[task.serviceId]?.includes(task.id))
    assert.ok(swarm.tasksBySlot[slotKey(task)]?.includes(task.id))
    if (task.nodeId !== '') assert.ok(swarm.tasksByNode[task.nodeId]?.includes(task.id))
  }
  const running = Object.values(swarm.tasks).filter(({ status }) => status.state === 'running')
  const runningCounts = [...Map.groupBy(running, task => task.serviceId)].map(([id, own]) => [id, own.length])
  assert.deepEqual({ ...swarm.runningTaskCounts }, Object.fromEntries(runningCounts))
  const lists = [swarm.tasksByService, swarm.tasksBySlot, swarm.tasksByNode].flatMap(index => Object.values(index))
  for (const ids of lists) {
    assert.ok(ids.length > 0 && ids.every(id => swarm.tasks[id] !== undefined))
    assert.equal(new Set(ids).size, ids.length)
  }
  for (const [nodeId, usage] of Object.entries(swarm.leaderMemory.scheduler.nodes)) {
    const empty = { nanoCpus: 0, memoryBytes: 0, activeTasks: 0, activeByService: {} }
    assert.deepEqual(usage, counted.nodes[nodeId] ?? empty)
  }
  const held = Object.values(swarm.tasks).filter(hasReservations)
  assert.ok(held.every(task => swarm.nodes[task.nodeId] !== undefined))
  assert.deepEqual(swarm.pendingChanges, [])
}
