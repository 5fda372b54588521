import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import fc from 'fast-check'
import { diagnosisOf } from '../../../source/dashboard/screens/doctor/diagnosis.ts'
import { listProblems } from '../../../source/dashboard/screens/problems/problem-list.ts'
import { createFactGatherer } from '../../../source/report/gather-facts.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { NOW } from '../../helpers/api-builders.ts'
import { Onlookers } from '../../helpers/onlookers.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const exitsWith = (code: number, chance: number, maxMs: number) => ({
  exit: { chance, afterMs: [1000, maxMs] as const, code },
})

const IMAGES = {
  'good:1': {},
  'good:2': {},
  'slow:1': { pullMs: [20_000, 45_000] as const },
  'done:1': exitsWith(0, 1, 8000),
  'crash:1': exitsWith(1, 1, 8000),
  'shaky:1': exitsWith(137, 0.7, 25_000),
  'missing:1': { isMissing: true },
}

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
    update: { Parallelism: 1, Order: 'start-first' },
  }),
  serviceSpec('db', {
    image: 'good:1',
    ports: [5432],
    restart: { Condition: 'on-failure' },
    constraints: ['node.hostname == node2'],
  }),
  serviceSpec('edge', { image: 'good:1', replicas: 'global', constraints: ['node.hostname == node3'] }),
  serviceSpec('migrate', { image: 'done:1', restart: { Condition: 'none' } }),
  serviceSpec('timer', { image: 'done:1', restart: { Delay: 60e9 } }),
  { ...serviceSpec('job', { image: 'done:1' }), Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } } },
]

const worker = fc.constantFrom('node2', 'node3')
const changes = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      service: fc.constantFrom(...SERVICES.map(({ Name }) => Name ?? '')),
      image: fc.constantFrom(...Object.keys(IMAGES)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ service: fc.constantFrom('web', 'api'), replicas: fc.nat(4) }) },
  { weight: 2, arbitrary: fc.record({ node: worker, availability: fc.constantFrom('drain', 'pause', 'active') }) },
  { weight: 2, arbitrary: fc.record({ node: worker, action: fc.constantFrom('kill', 'start', 'cut', 'heal') }) },
)
const histories = fc.array(fc.tuple(changes, fc.integer({ min: 1, max: 20 })), { minLength: 6, maxLength: 10 })

function apply(swarm: SimulatedSwarm, { service, image, replicas, node, availability, action }): void {
  if (action !== undefined) swarm.simulator.inject({ kind: 'machine', machine: node, action })
  else if (node !== undefined) swarm.changeNode(node, { Availability: availability })
  else if (image === undefined)
    swarm.changeService(service, spec => ({ ...spec, Mode: { Replicated: { Replicas: replicas } } }))
  else
    swarm.changeService(service, spec => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image: image } },
    }))
}

const STEP_SECONDS = 3
const STARTUP_STATES = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting']

/** The delays of the manual, read from the engine's answers and not from the findings. */
function readDelays({ reading, app }: Onlookers, name: string) {
  const service = reading.services?.find(({ Spec }) => Spec?.Name === name)
  const tasks = reading.tasks?.filter(({ ServiceID }) => ServiceID === service?.ID) ?? []
  const ageMs = (time = '') => app.now - Date.parse(time)
  const { State: update = '', CompletedAt } = service?.UpdateStatus ?? {}
  const isRunning = tasks.some(({ Status }) => Status?.State === 'running')
  return {
    isStarting: tasks.some(({ Status: { State = '', Err, Timestamp } = {} }) => {
      const limitMs = isRunning ? 5 * 60_000 : 30_000
      return STARTUP_STATES.includes(State) && !Err && ageMs(Timestamp) < limitMs
    }),
    hasJustEnded:
      tasks.some(
        ({ Status }) =>
          ['failed', 'rejected', 'complete'].includes(Status?.State ?? '') && ageMs(Status?.Timestamp) < 30_000,
      ) ||
      update === 'rollback_started' ||
      (update === 'rollback_completed' && ageMs(CompletedAt) < 5 * 60_000),
    isUpdating: update === 'updating' || update === 'rollback_started',
  }
}

/** The worst severity of each object, by its name. Critical entries must come first. */
const bySeverity = (entries: readonly (readonly [string, string])[]) =>
  new Map(entries.filter(([, severity]) => severity !== 'advice').toReversed())

const nameOf = (object: string) => object.replace(/^\w+ /, '')

/** Returns the objects with a problem, as the doctor has them. */
function assertAgreement(seen: Onlookers, met: Set<string>): ReadonlyMap<string, string> {
  const { state } = seen.app
  const { verdict, problems, services } = seen.json()
  const status = bySeverity(problems.map(({ object, severity }) => [nameOf(object), severity]))
  const screen = bySeverity(listProblems(state).map(({ name, severity }) => [name, severity]))
  const watch = bySeverity(seen.watched.map(({ object, severity }) => [nameOf(object), severity]))
  const findings = diagnosisOf(state)
  const doctor = bySeverity(
    findings.flatMap(({ subjects, severity }) =>
      subjects.map(({ name }) => [name.replace(/\..*/, ''), severity] as const),
    ),
  )
  for (const { kind } of findings) met.add(kind)

  for (const name of new Set([...status.keys(), ...screen.keys(), ...watch.keys(), ...doctor.keys()])) {
    const { isStarting, hasJustEnded, isUpdating } = readDelays(seen, name)
    const [ofStatus, ofScreen, ofWatch, ofDoctor] = [status, screen, watch, doctor].map(one => one.get(name))
    const where = `${name} after ${seen.seconds} s: status ${ofStatus}, screen ${ofScreen}, watch ${ofWatch}, doctor ${ofDoctor}`
    assert.ok(ofStatus === ofDoctor || (isStarting && ofStatus !== undefined && ofDoctor !== 'critical'), where)
    assert.ok(ofScreen === ofDoctor || (hasJustEnded && ofDoctor === undefined), where)
    assert.ok(
      ofWatch === ofStatus || (isUpdating && isStarting && ofStatus === 'degraded' && ofDoctor === undefined),
      where,
    )
  }
  assert.equal(
    verdict,
    [...status.values()].includes('critical') ? 'critical' : status.size > 0 ? 'degraded' : 'healthy',
  )
  for (const { name, running, desired, completed } of services) {
    if (['web', 'db'].includes(name) && running === 0 && desired > 0) assert.equal(status.get(name), 'critical', name)
    if (name === 'migrate' && completed === 1) assert.equal(status.get(name), undefined, name)
  }
  return doctor
}

function checkHistory(context: TestContext, seed: number, history, met: Set<string>): void {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, seed, images: IMAGES })
  for (const spec of SERVICES) swarm.create(spec)
  const seen = new Onlookers(context, swarm).pass(30, 30)
  const span = { from: NOW + 30_000, to: 0 }
  const totalsMs = new Map<string, number>()
  let open = assertAgreement(seen, met)
  for (const [change, steps] of history) {
    apply(swarm, change)
    for (let step = 0; step < steps; step++) {
      for (const name of open.keys()) totalsMs.set(name, (totalsMs.get(name) ?? 0) + STEP_SECONDS * 1000)
      open = assertAgreement(seen.pass(STEP_SECONDS, STEP_SECONDS), met)
    }
  }
  span.to = NOW + seen.seconds * 1000
  const gatherer = createFactGatherer([{ ...span, visibility: 'seen' }], span)
  for (const line of seen.recording.lines) gatherer.add(line)
  const reported = gatherer.result()?.problems.map(({ object, totalMs }) => [object.name, totalMs] as const)
  assert.deepEqual(new Map(reported), totalsMs)
}

test('the screen, the doctor, status, watch and reports agree in random histories', context => {
  const met = new Set<string>()
  fc.assert(
    fc.property(fc.nat(1000), histories, (seed, history) => checkHistory(context, seed, history, met)),
    { seed: Number(process.env.SEED ?? 56), numRuns: Number(process.env.RUNS ?? 20), endOnFailure: true },
  )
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
  ]
  assert.deepEqual(
    expected.filter(kind => !met.has(kind)),
    [],
    'the histories lack these findings',
  )
})
