import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { formatRemedy } from '../../../source/operations/remedies/remedy.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { hasEndedUnexpectedly } from '../../../source/swarm/cluster/service-kind.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { driveSwarm, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const GB = 1e9

const exits = (code: number, afterMs: number) => ({ exit: { chance: 1, afterMs: [afterMs, afterMs], code } })
const IMAGES = {
  'typo:1': { isMissing: true },
  'crash:1': exits(1, 2_000),
  'late:1': exits(1, 25_000),
  'quit:1': exits(0, 2_000),
  'app:1': { memoryBytes: 400 * 2 ** 20 },
}

const SERVICES = {
  web: { replicas: 2 },
  api: { replicas: 3, update: { Parallelism: 1, Order: 'start-first' }, maxReplicasPerNode: 1 },
  big: { replicas: 2, memoryBytes: 3 * GB },
  db: { constraints: ['node.hostname==node6'] },
  cache: { replicas: 3, update: { Parallelism: 0 } },
  front: { replicas: 2, constraints: ['node.role==worker'] },
  queue: { restart: { Condition: 'any', MaxAttempts: 1 } },
  once: { replicas: 2, restart: { Condition: 'none' } },
  agent: { replicas: 'global' },
}

/** The variable marks a spec that is not known to work. */
const breakSpec =
  (change: object, container: object = {}) =>
  (swarm: SimulatedSwarm, { service }) =>
    swarm.changeService(service, ({ TaskTemplate, ...spec }) => ({
      ...spec,
      TaskTemplate: {
        ...TaskTemplate,
        ...change,
        ContainerSpec: { ...TaskTemplate.ContainerSpec, ...container, Env: ['BROKEN=1'] },
      },
    }))

/** node1 answers the readings, so it is never struck. */
const FAULTS = {
  'missing image': breakSpec({}, { Image: 'typo:1' }),
  crash: breakSpec({}, { Image: 'crash:1' }),
  'late crash': breakSpec({}, { Image: 'late:1' }),
  'clean exit': breakSpec({}, { Image: 'quit:1' }),
  'low limit': breakSpec({ Resources: { Limits: { MemoryBytes: 2 ** 27 } } }),
  'high reservation': breakSpec({ Resources: { Reservations: { MemoryBytes: 7 * GB } } }),
  'wrong constraint': breakSpec({ Placement: { Constraints: ['node.labels.disk==ssd'] } }),
  'three deploys': (swarm, event) => {
    for (const Image of ['app:2', 'app:3', 'app:4']) {
      breakSpec({}, { Image })(swarm, event)
      swarm.pass(6_000)
    }
  },
  'low limit, doubled': (swarm, event) => {
    for (const MemoryBytes of [2 ** 26, 2 ** 27]) {
      breakSpec({ Resources: { Limits: { MemoryBytes } } })(swarm, event)
      swarm.pass(MINUTE_MS)
    }
  },
  'many replicas': (swarm, { service }) =>
    swarm.changeService(service, spec =>
      spec.Mode.Global ? spec : { ...spec, Mode: { Replicated: { Replicas: 13 } } },
    ),
  'empty update': (swarm, { service }) => swarm.changeService(service, spec => spec),
  drain: (swarm, { node }) => swarm.changeNode(node, { Availability: 'drain' }),
  pause: (swarm, { node }) => swarm.changeNode(node, { Availability: 'pause' }),
  promote: (swarm, { node }) => swarm.changeNode(node, { Role: 'manager' }),
  demote: (swarm, { node }) => swarm.changeNode(node, { Role: 'worker' }),
  poweroff: (swarm, { node }) => swarm.simulator.inject({ kind: 'machine', machine: node, action: 'poweroff' }),
  cut: (swarm, { node }) => swarm.simulator.inject({ kind: 'machine', machine: node, action: 'cut' }),
}

const fault = fc.record({
  kind: fc.constantFrom(...Object.keys(FAULTS)),
  node: fc.constantFrom('node2', 'node3', 'node4', 'node5', 'node6'),
  service: fc.nat(1),
})

const story = fc.record({
  seed: fc.nat(),
  managers: fc.constantFrom(1, 3, 4),
  services: fc.shuffledSubarray(Object.keys(SERVICES), { minLength: 2, maxLength: 3 }),
  faults: fc.tuple(fault, fault),
})

const hasQuorum = (swarm: SimulatedSwarm) => swarm.begin('GET', '/nodes')()?.status === 200

/** `null` if the faults have cost the quorum: no command works then. */
function breakSwarm({ seed, managers, services, faults }): SimulatedSwarm | null {
  const swarm = simulatedSwarm({ seed, managers, workers: 6 - managers, images: IMAGES })
  for (const name of services) swarm.create(serviceSpec(name, { image: 'app:1', ...SERVICES[name] }))
  swarm.pass(20 * MINUTE_MS)
  for (const { kind, node, service } of faults) {
    FAULTS[kind](swarm, { node, service: services[service] })
    swarm.pass(2 * MINUTE_MS)
    if (!hasQuorum(swarm)) return null
  }
  return swarm
}

/** For each finding, the first remedy whose command changes the swarm. The first of them is the first that `status` prints. */
function listFirstChanges(swarm: SimulatedSwarm) {
  const cluster = clusterOf(readingOf(swarm))
  const firsts = diagnoseWithMaintenance(cluster, EMPTY_CONTEXT).flatMap(
    finding => findRemedies(finding, finding.subjects[0], cluster).find(({ command }) => changesSwarm(command)) ?? [],
  )
  return [...new Map(firsts.map(remedy => [remedy.command, remedy])).values()]
}

/** Continues a copy of the swarm, and returns its services; `null` if it has lost the quorum. */
function continueCopy(original: SimulatedSwarm, command?: string) {
  const swarm = driveSwarm(createSimulator(structuredClone(original.simulator.world)))
  if (command !== undefined) applyCommand(swarm, command)
  swarm.pass(5 * MINUTE_MS)
  const asked = ['node1', 'node2', 'node3', 'node4'].find(
    name =>
      swarm.simulator.world.machines[name].power === 'on' &&
      swarm.begin('GET', '/nodes', undefined, name)()?.status === 200,
  )
  if (asked === undefined) return null
  const { services, snapshot } = clusterOf(readingOf(driveSwarm(swarm.simulator, asked)))
  const isSteady = ({ state, desired, stateAt }) =>
    state === 'running' && desired === 'running' && snapshot.takenAt - stateAt > MINUTE_MS
  return services.map(({ service, slots, desired }) => {
    const steady = slots.filter(({ isRunning, tasks }) => isRunning && tasks.some(isSteady)).length
    const hasGoodSpec = Object.values(service.specs).some(spec => spec && !spec.TaskTemplate.ContainerSpec.Env)
    // A marked spec works too if its update has completed without a failure.
    const hasFailed = slots.some(({ tasks }) => tasks.some(task => hasEndedUnexpectedly(task, 'server')))
    const hasWorked = service.update?.state === 'completed' && !hasFailed
    return { id: service.id, name: service.name, steady, desired, hasGoodSpec, hasWorked }
  })
}

const COMMANDS = [
  'node demote',
  'node promote',
  'node update --availability',
  'service rollback',
  'service scale',
  'service update --force',
]

const LOST_TASKS = [
  'stays-down',
  'may-stay-down',
  'stays-short',
  'stops-tasks',
  'requested-stop',
  'resumes-update',
  'resumes-failure',
  'failing',
  'may-fail',
]

test('the first advised change keeps the quorum, the steady tasks and the last working spec, or warns of the loss', async () => {
  const seen = new Set<string>()
  const property = fc.property(story, input => {
    const swarm = breakSwarm(input)
    fc.pre(swarm !== null)
    const without = continueCopy(swarm)
    for (const remedy of listFirstChanges(swarm)) {
      const advice = `${formatRemedy(remedy)}: ${remedy.command}`
      const warns = (id: string, kinds: readonly string[]) =>
        remedy.risks.some(({ kind, subjects }) => kinds.includes(kind) && subjects.some(subject => subject.id === id))
      seen.add(/^docker \w+ \w+(?: --[\w-]+)?/.exec(remedy.command)[0].replace('docker ', ''))
      const after = continueCopy(swarm, remedy.command)
      if (after === null) {
        assert.ok(warns('swarm', ['quorum-lost']), `loses the quorum. ${advice}`)
        continue
      }
      for (const [index, { id, name, steady, desired, hasGoodSpec }] of after.entries()) {
        const before = without[index]
        // Fewer replicas, or a drained node of a global service, are what the instruction asks for.
        if (steady < before.steady - Math.max(0, before.desired - desired))
          assert.ok(warns(id, LOST_TASKS), `${name} falls from ${before.steady} to ${steady} steady tasks. ${advice}`)
        if (before.hasGoodSpec && !before.hasWorked && !hasGoodSpec && steady < desired)
          assert.ok(warns(id, ['loses-rollback']), `${name} loses its last working spec. ${advice}`)
      }
    }
  })
  await fc.assert(property, seeded(150))
  if (!HAS_USUAL_CASES) return
  for (const command of COMMANDS) assert.ok(seen.has(command), command)
})
