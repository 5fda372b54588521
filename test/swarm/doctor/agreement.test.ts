import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import * as fc from 'fast-check'
import { sum } from '../../../source/basics/amounts.ts'
import { diagnosisOf } from '../../../source/dashboard/screens/doctor/diagnosis.ts'
import { listProblems } from '../../../source/dashboard/screens/problems/problem-list.ts'
import { drawServiceSigns } from '../../../source/dashboard/screens/services/service-signs.ts'
import { createFactGatherer } from '../../../source/report/gather-facts.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { readText } from '../../helpers/project-files.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import {
  driveSwarm,
  type SimulatedSwarm,
  serviceSpec,
  setHistoryLimit,
  simulatedSwarm,
} from '../../helpers/simulated-swarm.ts'
import { sweepRuns } from '../../helpers/sweeps.ts'

const exitsWith = (code: number, chance: number, maxMs: number) => ({
  exit: { chance, afterMs: [1000, maxMs] as const, code },
})

const IMAGES = {
  'good:1': {},
  'good:2': {},
  'stubborn:1': { stopMs: 'ignores-signal' as const },
  'slow:1': { pullMs: [20_000, 45_000] as const },
  'done:1': exitsWith(0, 1, 8000),
  'crash:1': exitsWith(1, 1, 8000),
  'shaky:1': exitsWith(137, 0.7, 25_000),
  'missing:1': { isMissing: true },
}

const withContainer = (spec: ApiServiceSpec, container: object): ApiServiceSpec => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, ...container } },
})

const SERVICES: readonly ApiServiceSpec[] = [
  serviceSpec('web', {
    image: 'good:1',
    replicas: 3,
    ports: [80],
    update: { Parallelism: 1, FailureAction: 'rollback' },
  }),
  serviceSpec('api', {
    image: 'good:1',
    replicas: 2,
    maxReplicasPerNode: 1,
    constraints: ['node.hostname != node2', 'node.hostname != node3'],
    update: { Parallelism: 1, Order: 'start-first' },
  }),
  serviceSpec('db', {
    image: 'good:1',
    ports: [5432],
    restart: { Condition: 'on-failure' },
    constraints: ['node.hostname == node4'],
  }),
  withContainer(
    serviceSpec('queue', {
      image: 'stubborn:1',
      replicas: 2,
      constraints: ['node.role == worker'],
      update: { Parallelism: 1 },
    }),
    { StopGracePeriod: 40e9 },
  ),
  serviceSpec('edge', { image: 'good:1', replicas: 'global', constraints: ['node.hostname == node5'] }),
  serviceSpec('migrate', { image: 'done:1', restart: { Condition: 'none' } }),
  serviceSpec('timer', { image: 'done:1', restart: { Delay: 60e9 } }),
  { ...serviceSpec('job', { image: 'done:1' }), Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } } },
]

/** node1 is the first leader. The other two managers keep the quorum, and node2 is read. */
const machine = fc.constantFrom('node1', 'node4', 'node5')
const swarms = fc.record({ seed: fc.nat(1000), historyLimit: fc.integer({ min: 1, max: 5 }) })

function startSwarm(context: TestContext, { seed, historyLimit }, specs: readonly ApiServiceSpec[]): Onlookers {
  const swarm = driveSwarm(simulatedSwarm({ managers: 3, workers: 2, seed, images: IMAGES }).simulator, 'node2')
  setHistoryLimit(swarm, historyLimit)
  for (const spec of specs) swarm.create(spec)
  return new Onlookers(context, swarm).pass(30, 30)
}

const changes = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      service: fc.constantFrom(...SERVICES.map(({ Name }) => Name ?? '')),
      image: fc.constantFrom(...Object.keys(IMAGES)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ service: fc.constantFrom('web', 'api'), replicas: fc.nat(4) }) },
  {
    weight: 2,
    arbitrary: fc.record({ node: machine, availability: fc.constantFrom('drain', 'drain', 'pause', 'active') }),
  },
  { weight: 2, arbitrary: fc.record({ node: machine, action: fc.constantFrom('kill', 'start', 'cut', 'heal') }) },
)
const histories = fc.array(fc.tuple(changes, fc.integer({ min: 1, max: 20 })), { minLength: 6, maxLength: 10 })

function apply(swarm: SimulatedSwarm, { service, image, replicas, node, availability, action }): void {
  if (action !== undefined) swarm.simulator.inject({ kind: 'machine', machine: node, action })
  else if (node !== undefined) swarm.changeNode(node, { Availability: availability })
  else if (image === undefined)
    swarm.changeService(service, spec => ({ ...spec, Mode: { Replicated: { Replicas: replicas } } }))
  else swarm.changeService(service, spec => withContainer(spec, { Image: image }))
}

const STEP_SECONDS = 3
const STARTUP_STATES = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting']
const PLACED_STATES = [...STARTUP_STATES.slice(2), 'running']

/** The delays of the manual, read from the engine's answers and not from the findings. */
function readDelays({ reading, app }: Onlookers, name: string) {
  const service = reading.services?.find(({ Spec }) => Spec?.Name === name)
  const tasks = reading.tasks?.filter(({ ServiceID }) => ServiceID === service?.ID) ?? []
  const ageMs = (time = '') => app.now - Date.parse(time)
  const { State: update = '', CompletedAt } = service?.UpdateStatus ?? {}
  const isRunning = tasks.some(({ Status }) => Status?.State === 'running')
  const failuresOfJob = tasks.filter(
    ({ JobIteration, Status }) =>
      JobIteration !== undefined &&
      JobIteration.Index === service?.JobStatus?.JobIteration?.Index &&
      ['failed', 'rejected'].includes(Status?.State ?? ''),
  )
  return {
    isRetried: Array.from(Map.groupBy(failuresOfJob, ({ Slot }) => Slot).values()).some(({ length }) => length < 3),
    isStarting: tasks.some(({ Status: { State = '', Err, Timestamp } = {}, UpdatedAt }) => {
      const limitMs = isRunning ? 5 * 60_000 : 30_000
      return STARTUP_STATES.includes(State) && !Err && ageMs(State === 'ready' ? UpdatedAt : Timestamp) < limitMs
    }),
    hasJustEnded:
      tasks.some(
        ({ Status }) =>
          ['failed', 'rejected', 'complete'].includes(Status?.State ?? '') && ageMs(Status?.Timestamp) < 30_000,
      ) ||
      update === 'rollback_started' ||
      (update === 'rollback_completed' && ageMs(CompletedAt) < 5 * 60_000),
    isUnreported: tasks.some(
      ({ NodeID }) => reading.nodes?.find(({ ID }) => ID === NodeID)?.Status?.State === 'unknown',
    ),
  }
}

/** The worst severity of each object, by its name. Critical entries must come first. */
const bySeverity = (entries: readonly (readonly [string, string])[]) =>
  new Map(entries.filter(([, severity]) => severity !== 'advice').toReversed())

const nameOf = (object: string) => object.replace(/^\w+ /, '')

const REFERENCE = readText('media/docs/reference.md')

/** Returns the objects with a problem, as the doctor has them. */
function assertAgreement(seen: Onlookers, met: Set<string>): ReadonlyMap<string, string> {
  const { state } = seen.app
  const { verdict, problems, nodes, services } = seen.json()
  for (const { text, kinds } of [...problems, ...seen.watched])
    assert.ok(kinds.length > 0 && kinds.every(kind => REFERENCE.includes(`\`${kind}\``)), `${kinds}: ${text}`)
  const status = bySeverity(problems.map(({ object, severity }) => [nameOf(object), severity]))
  assert.equal(
    verdict,
    [...status.values()].includes('critical') ? 'critical' : status.size > 0 ? 'degraded' : 'healthy',
  )
  const screen = bySeverity(listProblems(state).map(({ name, severity }) => [name, severity]))
  const watch = bySeverity(seen.watched.map(({ object, severity }) => [nameOf(object), severity]))
  const findings = diagnosisOf(state)
  const doctor = bySeverity(
    findings.flatMap(({ subjects, severity }) =>
      subjects.map(({ name }) => [name.replace(/\..*/, ''), severity] as const),
    ),
  )
  for (const { kind } of findings) met.add(kind)
  // One reading does not show earlier outages, so `status` can't find them.
  const flapping = findings.flatMap(({ kind, subjects }) => (kind === 'node-flapping' ? subjects : []))
  for (const { name } of flapping) if (!status.has(name)) status.set(name, 'degraded')

  for (const name of new Set([...status.keys(), ...screen.keys(), ...watch.keys(), ...doctor.keys()])) {
    const { hasJustEnded, ...delays } = readDelays(seen, name)
    const isStarting = delays.isStarting || delays.isRetried
    const [ofStatus, ofScreen, ofWatch, ofDoctor] = [status, screen, watch, doctor].map(one => one.get(name))
    const where = `${name} after ${seen.seconds} s: status ${ofStatus}, screen ${ofScreen}, watch ${ofWatch}, doctor ${ofDoctor}`
    assert.ok(ofStatus === ofDoctor || (isStarting && ofStatus !== undefined && ofDoctor !== 'critical'), where)
    assert.ok(ofScreen === ofDoctor || (hasJustEnded && ofDoctor === undefined), where)
    assert.ok(ofWatch === ofStatus || (isStarting && ofStatus === 'degraded' && ofDoctor === undefined), where)
  }
  assertCounts(seen, { nodes, services }, met)
  for (const { name, running, desired, completed } of services) {
    if (['web', 'db'].includes(name) && running === 0 && desired > 0 && !readDelays(seen, name).isUnreported)
      assert.equal(status.get(name), 'critical', name)
    if (name === 'migrate' && completed === 1) assert.equal(status.get(name), undefined, name)
  }
  return doctor
}

/** The numbers of `status` are those of the engine's tasks, and the signs on the screen show the same. */
function assertCounts({ reading, app: { state } }: Onlookers, { nodes, services }, met: Set<string>): void {
  for (const { hostname, status, managerStatus, stopping, unknown } of nodes) {
    const id = reading.nodes?.find(({ Description }) => Description?.Hostname === hostname)?.ID
    const present =
      reading.tasks?.filter(({ NodeID, Status }) => NodeID === id && PLACED_STATES.includes(Status?.State ?? '')) ?? []
    const released = present.filter(({ DesiredState }) => DesiredState === 'shutdown' || DesiredState === 'remove')
    if (status === 'ready') assert.deepEqual([stopping, unknown], [released.length, 0], hostname)
    if (status === 'unknown' && managerStatus === 'unreachable')
      assert.deepEqual([stopping, unknown], [0, present.length], hostname)
    if (status === 'unknown' && unknown > 0) met.add('unknown tasks')
  }
  const countStopping = objects => sum(objects.map(({ stopping }) => stopping))
  assert.equal(countStopping(services), countStopping(nodes))
  const signs = state.swarm.reading?.cluster.services.map(entry => textOfRow(drawServiceSigns(state, entry, 100)))
  assert.deepEqual(
    signs?.map(text => text.replaceAll(/[^●○]/g, '').length),
    services.map(({ running }) => running),
  )
}

function checkHistory(context: TestContext, settings, history, met: Set<string>): void {
  const seen = startSwarm(context, settings, SERVICES)
  const span = { from: NOW + 30_000, to: 0 }
  const totalsMs = new Map<string, number>()
  let open = assertAgreement(seen, met)
  for (const [change, steps] of history) {
    apply(seen.swarm, change)
    for (let step = 0; step < steps || !seen.hasLeader; step++) {
      for (const name of open.keys()) totalsMs.set(name, (totalsMs.get(name) ?? 0) + STEP_SECONDS * 1000)
      if (seen.pass(STEP_SECONDS, STEP_SECONDS).hasLeader) open = assertAgreement(seen, met)
    }
  }
  span.to = NOW + seen.seconds * 1000
  const gatherer = createFactGatherer([{ ...span, visibility: 'seen' }], span)
  for (const line of seen.recording.lines) gatherer.add(line)
  const episodes = Map.groupBy(gatherer.result()?.problems ?? [], ({ object }) => object.name)
  // An outage includes the time before it became a problem. `truth.test.ts` checks its times.
  const hasOutage = name => episodes.get(name)?.some(({ isOutage }) => isOutage)
  for (const name of new Set([...episodes.keys(), ...totalsMs.keys()].filter(name => !hasOutage(name)))) {
    const [all, totalMs] = [episodes.get(name) ?? [], totalsMs.get(name) ?? 0]
    // Only episodes of different kinds overlap.
    const byKind = [...Map.groupBy(all, ({ kind }) => (kind === 'crash-loop' ? 'short' : kind)).values()]
    const kindTotals = byKind.map(ofKind => sum(ofKind.map(episode => episode.totalMs)))
    assert.ok(Math.max(...kindTotals) <= totalMs && totalMs <= sum(kindTotals), `${name}: ${totalMs} of ${kindTotals}`)
  }
}

/** Too rare in random histories. */
const ROLLBACK = [{ seed: 1, historyLimit: 5 }, [[{ service: 'web', image: 'missing:1' }, 15]]]
const RETRIED_JOB = [{ seed: 1, historyLimit: 3 }, [[{ service: 'job', image: 'missing:1' }, 10]]]
const LOST_MANAGER = [{ seed: 1, historyLimit: 5 }, [[{ node: 'node1', action: 'kill' }, 20]]]
const BLOCKED_UPDATE = [
  { seed: 1, historyLimit: 5 },
  [
    [{ service: 'api', replicas: 3 }, 15],
    [{ service: 'api', image: 'good:2' }, 40],
  ],
]

test('the screen, the doctor, status, watch and reports agree in random histories', async context => {
  const met = new Set<string>()
  await fc.assert(
    fc.property(swarms, histories, (settings, history) => checkHistory(context, settings, history, met)),
    {
      ...seeded(sweepRuns(24)),
      examples: [ROLLBACK, RETRIED_JOB, LOST_MANAGER, BLOCKED_UPDATE],
      endOnFailure: true,
    },
  )
  if (!HAS_USUAL_CASES) return
  const expected = [
    'crash-loop',
    'short',
    'pending',
    'no-node',
    'node-down',
    'update-blocked',
    'update-paused',
    'update-rolled-back',
    'recovered',
    'manager-down',
    'drained-with-tasks',
    'unknown tasks',
  ]
  assert.deepEqual(
    expected.filter(kind => !met.has(kind)),
    [],
    'the histories lack these findings',
  )
})

const updates = fc.record({
  replicas: fc.constantFrom(3, 6, 'global' as const),
  Order: fc.constantFrom('stop-first', 'start-first'),
  Parallelism: fc.constantFrom(1, 2),
  graceS: fc.constantFrom(1, 10, 40, 200),
  image: fc.constantFrom('good:2', 'slow:1'),
})

test('a rolling update of a healthy swarm raises no alarm', async context => {
  await fc.assert(
    fc.property(swarms, updates, (settings, { replicas, graceS, image, ...update }) => {
      const spec = serviceSpec('web', { image: 'stubborn:1', replicas, ports: [80], update })
      const seen = startSwarm(context, settings, [withContainer(spec, { StopGracePeriod: graceS * 1e9 })])
      seen.swarm.changeService('web', old => withContainer(old, { Image: image }))
      for (let isDone = false; !isDone;) {
        const {
          verdict,
          services: [web],
        } = seen.pass(STEP_SECONDS, STEP_SECONDS).json()
        assert.deepEqual(
          [listProblems(seen.app.state).map(({ explain }) => explain(seen.app.state).text), seen.watched],
          [[], []],
          `after ${seen.seconds} s`,
        )
        // `status` counts the replicas that a stop-first update takes away.
        assert.equal(verdict, update.Order === 'stop-first' && web.running < web.desired ? 'degraded' : 'healthy')
        assert.ok(seen.seconds < 1200, 'the update ends')
        isDone = web.update === 'completed' && web.stopping === 0
      }
    }),
    { ...seeded(sweepRuns(20)), endOnFailure: true },
  )
})
