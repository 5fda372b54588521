import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { Operation } from '../../source/operations/operation.ts'
import type { Plan } from '../../source/operations/plan/plan.ts'
import { formatResultDetail } from '../../source/operations/progress/result-detail.ts'
import { performOnSimulator } from '../../source/planning/apply-operation.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import { machineOfNode } from '../../source/simulator/state/world.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { isLive, isTerminal } from '../../source/swarm/rules/task-states.ts'
import { changeImage, forceUpdate, onNode, readingOf, scale } from '../helpers/planning-builders.ts'
import { seeded } from '../helpers/properties.ts'
import { driveSwarm, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const SETTLED_MS = 120_000
const NO_ROOM = 'insufficient resources'

type RandomCase = {
  readonly services: readonly (Parameters<typeof serviceSpec>[1] & { readonly name: string })[]
  readonly before: readonly { readonly node: string; readonly availability: string }[]
  readonly operation: (swarm: SimulatedSwarm) => Operation
}

const NODES = ['node1', 'node2', 'node3', 'node4', 'node5', 'node6']
const node = fc.constantFrom(...NODES)
const service = fc.record({
  name: fc.constantFrom('api', 'web', 'db', 'agent'),
  replicas: fc.oneof({ weight: 4, arbitrary: fc.integer({ min: 1, max: 6 }) }, fc.constant('global' as const)),
  memoryBytes: fc.constantFrom(0, 1e9, 2e9, 3e9),
  constraints: fc.constantFrom([], [], ['node.role==worker'], ['node.hostname!=node2']),
  maxReplicasPerNode: fc.constantFrom(0, 0, 1, 2),
  restart: fc.constantFrom(undefined, undefined, { Condition: 'none' }, { Condition: 'any', Delay: 1e9 }),
  update: fc.constantFrom(undefined, { Parallelism: 1, Order: 'start-first' }, { Parallelism: 2, Delay: 3e9 }),
})
const randomCase: fc.Arbitrary<RandomCase> = fc.record({
  services: fc.uniqueArray(service, {
    minLength: 1,
    maxLength: 4,
    selector: ({ name }) => name,
  }) as unknown as fc.Arbitrary<RandomCase['services']>,
  before: fc.array(fc.record({ node, availability: fc.constantFrom('drain', 'pause', 'active') }), { maxLength: 2 }),
  operation: fc.oneof(
    fc.tuple(fc.constantFrom('drain', 'drain', 'activate', 'pause', 'promote', 'demote'), node).map(
      ([kind, name]) =>
        (swarm: SimulatedSwarm) =>
          onNode(swarm, kind as 'drain', name),
    ),
    fc.nat(3).map(index => (swarm: SimulatedSwarm) => forceUpdate(swarm, nthServiceName(swarm, index))),
    fc.tuple(fc.nat(3), fc.integer({ min: 0, max: 8 })).map(
      ([index, replicas]) =>
        (swarm: SimulatedSwarm) =>
          scale(swarm, nthServiceName(swarm, index), replicas),
    ),
  ),
})

/** A pending task of api may take the room that the update of db frees. */
const COMPETING = [239_304, 1, 2, 3].map((seed): [number, RandomCase] => [
  seed,
  {
    services: [
      { name: 'db', replicas: 4, memoryBytes: 3e9, maxReplicasPerNode: 1 },
      { name: 'api', replicas: 5, memoryBytes: 3e9, constraints: ['node.role==worker'] },
    ],
    before: ['node4', 'node5'].map(node => ({ node, availability: 'drain' })),
    operation: swarm => forceUpdate(swarm, 'db'),
  },
])

/** The update replaces the running task only if it does not begin with the pending one. */
const STUCK_UPDATE: [number, RandomCase] = [
  756_344,
  {
    services: [
      { name: 'api', replicas: 'global', memoryBytes: 3e9, constraints: ['node.role==worker'] },
      { name: 'web', replicas: 'global', memoryBytes: 3e9 },
      { name: 'agent', replicas: 2, memoryBytes: 3e9, constraints: ['node.hostname!=node2'] },
    ],
    before: [{ node: 'node1', availability: 'drain' }],
    operation: swarm => forceUpdate(swarm, 'agent'),
  },
]

/** After the election, each node rejects its newest task. */
const CROWDED_NODES: [number, RandomCase] = [
  0,
  {
    services: [
      { name: 'web', replicas: 'global', memoryBytes: 3e9 },
      { name: 'api', replicas: 'global', memoryBytes: 3e9 },
      { name: 'db', replicas: 'global', memoryBytes: 1e9 },
    ],
    before: [],
    operation: swarm => onNode(swarm, 'demote', 'node1'),
  },
]

/** The task of agent is the oldest on its node, and the last that was assigned to it. */
const ASSIGNED_LAST: [number, RandomCase] = [
  0,
  {
    ...CROWDED_NODES[1],
    services: [
      { name: 'agent', replicas: 1, memoryBytes: 2e9 },
      { name: 'web', replicas: 'global', memoryBytes: 3e9 },
      { name: 'api', replicas: 'global', memoryBytes: 3e9 },
      { name: 'db', replicas: 'global', memoryBytes: 1e9, constraints: ['node.role==worker'] },
    ],
  },
]
const EXAMPLES = [...COMPETING, STUCK_UPDATE, CROWDED_NODES, ASSIGNED_LAST]

test('a plan matches what the operation does in the swarm', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 1e6 }),
      randomCase,
      (seed, { services, before, operation: createOperation }) => {
        const swarm = simulatedSwarm({ managers: 3, workers: 3, seed, memoryBytes: 6e9, images: { redis: {} } })
        for (const { name, ...spec } of services) {
          swarm.create(serviceSpec(name, spec))
          // A reading does not show the order of tasks that were created in the same millisecond.
          swarm.pass(1)
        }
        swarm.pass(SETTLED_MS)
        for (const { node, availability } of before) swarm.changeNode(node, { Availability: availability })
        swarm.pass(SETTLED_MS)
        const operation = createOperation(swarm)
        const plan = planOperations({ reading: readingOf(swarm), operations: [operation] })
        const { simulator } = swarm
        const first = slotsOf(swarm)
        const stored = simulator.world.swarms.s0 ?? assert.fail('no swarm')
        const outcome = performOnSimulator(simulator, { world: simulator.world, swarm: stored }, operation)
        assert.deepEqual(
          plan.refusals.map(({ detail }) => formatResultDetail(detail)),
          outcome?.kind === 'refused' ? [formatResultDetail(outcome.detail)] : [],
        )
        swarm.pass(plan.end.afterMs + SETTLED_MS)
        const leader = machineOfNode(simulator.world, stored, stored.raft.leaderId)
        assertPlanMatches(plan, first, slotsOf(driveSwarm(simulator, leader?.name)))
      },
    ),
    { ...seeded(15 + EXAMPLES.length), examples: EXAMPLES },
  )
})

const IMAGES = {
  redis: {},
  bad: { exit: { chance: 1, afterMs: [100, 2_000], code: 1 } },
  missing: { isMissing: true },
} as const
const image = fc.constantFrom('redis:8', 'redis:9', 'bad:1', 'missing:1')
const KINDS = ['force-update', 'roll-back', 'resume-update', 'scale', 'change-image', 'drain'] as const
const updateCase = fc.record({
  replicas: fc.integer({ min: 1, max: 4 }),
  first: image,
  second: fc.option(image),
  update: fc.record({
    Parallelism: fc.nat(2),
    Delay: fc.constantFrom(0, 4e9),
    FailureAction: fc.constantFrom('pause', 'continue', 'rollback'),
  }),
  constraints: fc.constantFrom([], [], [], ['node.labels.gpu==yes']),
  passMs: fc.integer({ min: 100, max: 40_000 }),
  kind: fc.constantFrom(...KINDS),
  last: image,
})

/** The plan ends in the moment between the creation of a task and its assignment. */
const JUST_CREATED = {
  replicas: 3,
  first: 'bad:1',
  second: 'missing:1',
  update: { Parallelism: 0, Delay: 0, FailureAction: 'pause' },
  constraints: [],
  passMs: 35_795,
  kind: 'resume-update',
  last: 'redis:8',
} as const

test('a plan shows every task that changes, whatever state the service is in', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 1e6 }),
      updateCase,
      (seed, { replicas, first, second, passMs, kind, last, ...rest }) => {
        const [swarm, untouched] = [createSwarm(), createSwarm()]
        const serviceId = swarm.services()[0]?.ID ?? ''
        const operation =
          kind === 'drain'
            ? onNode(swarm, kind, 'node3')
            : ({ kind, name: 'api', serviceId, image: last, replicas: (replicas + 2) % 4 } as Operation)
        // Only a paused update can be resumed.
        if (kind === 'resume-update' && swarm.services()[0]?.UpdateStatus?.State !== 'paused') return
        const plan = planOperations({
          reading: readingOf(swarm),
          operations: [operation],
          defaults: { images: IMAGES },
        })
        change(swarm, operation)
        for (const one of [swarm, untouched]) one.pass(plan.end.afterMs)
        const isInPlan = plan.refusals.length + plan.moves.length + plan.pendingTasks.length > 0
        assert.ok(
          isInPlan || formatVersions(swarm) === formatVersions(untouched),
          `${formatVersions(untouched)} → ${formatVersions(swarm)}`,
        )

        function createSwarm(): SimulatedSwarm {
          const made = simulatedSwarm({ managers: 1, workers: 2, seed, images: IMAGES })
          made.create(serviceSpec('api', { image: first, replicas, ...rest }))
          made.pass(30_000)
          if (second !== null) change(made, changeImage(made, 'api', second))
          made.pass(passMs)
          return made
        }
      },
    ),
    { ...seeded(31), examples: [[272_035, JUST_CREATED]] },
  )
})

function change({ simulator }: SimulatedSwarm, operation: Operation): void {
  performOnSimulator(
    simulator,
    { world: simulator.world, swarm: simulator.world.swarms.s0 ?? assert.fail('no swarm') },
    operation,
  )
}

/**
 * The image and `ForceUpdate` of the tasks, by slot, without the slots that find no suitable node. A rejected task counts
 * until Swarm replaces it.
 */
const formatVersions = (swarm: SimulatedSwarm): string =>
  [
    ...Map.groupBy(
      swarm.tasks().filter(({ DesiredState = '' }) => isLive(DesiredState)),
      ({ Slot }) => Slot,
    ),
  ]
    .filter(([, tasks]) => !tasks.every(task => isPending(task) && task.Status?.Err))
    .map(([key, tasks]) => `${key}: ${tasks.map(({ Spec }) => `${Spec?.ContainerSpec?.Image} ${Spec?.ForceUpdate}`)}`)
    .toSorted()
    .join('; ')

/** The live tasks, by service and slot. */
type Slots = ReadonlyMap<string, readonly ApiTask[]>

function slotsOf(swarm: SimulatedSwarm): Slots {
  const live = swarm
    .tasks()
    .filter(({ DesiredState = '', Status }) => isLive(DesiredState) && !isTerminal(Status?.State ?? ''))
  return Map.groupBy(live, ({ ServiceID, Slot, NodeID }) => `${ServiceID} ${Slot ?? NodeID}`)
}

type Effect = 'moves' | 'starts' | 'gone'

function assertPlanMatches(plan: Plan, first: Slots, last: Slots): void {
  const actual = new Map<string, Effect>()
  for (const key of new Set([...first.keys(), ...last.keys()])) {
    const [before, after] = [assignedIn(first, key), assignedIn(last, key)]
    const newTask = after.find(task => !before.some(({ ID, NodeID }) => ID === task.ID && NodeID === task.NodeID))
    const hasLeft = before.some(({ ID }) => !after.some(task => task.ID === ID))
    if (newTask !== undefined) actual.set(key, hasLeft ? 'moves' : 'starts')
    else if (hasLeft) actual.set(key, 'gone')
    const move = plan.moves.find(({ serviceId, slot }) => `${serviceId} ${slot}` === key)
    if (newTask === undefined || move?.to == null) continue
    const possibleNodeIds = move.to.map(({ nodeId }) => nodeId)
    assert.ok(
      possibleNodeIds.includes(newTask.NodeID ?? ''),
      `${move.task} came up on ${newTask.NodeID} instead of ${possibleNodeIds}`,
    )
  }
  // If services compete for room, chance decides which one gets it. The moves then show only one of the outcomes.
  const ranges = plan.shortages.filter(one => one.leastRunningAfter < one.mostRunningAfter)
  for (const { serviceId, service, leastRunningAfter, mostRunningAfter, isPermanent } of ranges) {
    const [before, after] = [countRunning(first, serviceId), countRunning(last, serviceId)]
    assert.ok(after >= leastRunningAfter && after <= mostRunningAfter, `${service} has ${after} tasks`)
    assert.ok(after >= before || isPermanent, `the plan does not say that ${service} can stay short`)
  }
  const isExact = (key: string) => !ranges.some(({ serviceId }) => key.startsWith(serviceId))
  const planned = new Map(
    plan.moves.map(({ serviceId, slot, change }): [string, Effect] => [
      `${serviceId} ${slot}`,
      change === 'ends' || change === 'lost' ? 'gone' : change,
    ]),
  )
  // The other services may get that room, and an update without room stops at a random slot. The plan then has a range.
  for (const [serviceId, moves] of Map.groupBy(plan.moves, ({ serviceId }) => serviceId)) {
    const [move] = moves
    if (move?.count == null || moves.some(({ change }) => change !== move.change)) continue
    takeEffects(planned, serviceId, move.change)
    const count = takeEffects(actual, serviceId, move.change)
    assert.ok(count >= move.count.least && count <= move.count.most, `${move.service} ${move.change} ${count} tasks`)
  }
  const isRandom = (key: string) =>
    [...plan.pendingTasks, ...plan.moves].some(
      ({ serviceId, possibleTasks }) => possibleTasks.length > 1 && key.startsWith(serviceId),
    )
  assert.deepEqual(formatEffects(planned, isRandom).filter(isExact), formatEffects(actual, isRandom).filter(isExact))
  const pending = [...last]
    .filter(([key]) => isExact(key) && !isRandom(key))
    .flatMap(([key]) => (hasPending(first, key) ? [] : pendingIn(last, key)))
  // An exception. The scheduler counts a node under its first obstacle, and chance decides which nodes become full.
  const hasRandomNodes = plan.moves.some(({ to }) => (to?.length ?? 0) > 1)
  const formatReason = (reason = '') => (hasRandomNodes && reason.includes(NO_ROOM) ? NO_ROOM : reason)
  assert.deepEqual(
    plan.pendingTasks
      .filter(({ serviceId, wasPending }) => !wasPending && isExact(serviceId) && !isRandom(serviceId))
      .map(({ serviceId, reason }) => `${serviceId}: ${formatReason(reason)}`)
      .toSorted(),
    pending.map(({ ServiceID, Status }) => `${ServiceID}: ${formatReason(Status?.Err)}`).toSorted(),
  )
}

/** Removes the effects of one kind on a service, and returns their number. */
function takeEffects(effects: Map<string, Effect>, serviceId: string, kind: string): number {
  const taken = [...effects].filter(([key, effect]) => key.startsWith(serviceId) && effect === kind)
  for (const [key] of taken) effects.delete(key)
  return taken.length
}

const isPending = ({ Status }: ApiTask): boolean => Status?.State === 'pending'
const assignedIn = (slots: Slots, key: string) => (slots.get(key) ?? []).filter(task => !isPending(task))
const pendingIn = (slots: Slots, key: string) => (slots.get(key) ?? []).filter(isPending)
const countRunning = (slots: Slots, serviceId: string) =>
  [...slots.values()].flat().filter(({ ServiceID, Status }) => ServiceID === serviceId && Status?.State === 'running')
    .length
const hasPending = (slots: Slots, key: string) => pendingIn(slots, key).length > 0

/** If chance decides which tasks of a service are pending, only their number is compared. */
function formatEffects(effects: ReadonlyMap<string, Effect>, isRandom: (key: string) => boolean): readonly string[] {
  const [changeByService, certain] = [new Map<string, number>(), [] as string[]]
  for (const [key, change] of effects) {
    const [service = ''] = key.split(' ')
    if (isRandom(key))
      changeByService.set(service, (changeByService.get(service) ?? 0) + { starts: 1, moves: 0, gone: -1 }[change])
    else certain.push(`${key} ${change}`)
  }
  return [
    ...certain,
    ...[...changeByService].filter(([, more]) => more !== 0).map(([service, more]) => `${service} ${more}`),
  ].toSorted()
}

function nthServiceName(swarm: SimulatedSwarm, index: number): string {
  const services = swarm.services()
  return services[index % services.length]?.Spec?.Name ?? ''
}
