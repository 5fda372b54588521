import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { isTaskDirty } from '../../../../source/simulator/orchestrator/task.ts'
import { HAS_USUAL_CASES, seeded } from '../../../helpers/properties.ts'
import { setHistoryLimit } from '../../../helpers/simulated-swarm.ts'
import { createSwarm, deploy, S, stackService } from './deploys.ts'
import { WaitOnSwarm } from './wait-on-swarm.ts'

const oneOf = fc.constantFrom
const TIMEOUT_MS = 480_000

const GOOD = ['one', 'one', 'two', 'slow', 'stubborn', 'stumbles', 'stumbles-late']
const BAD = ['missing', 'crash-0', 'crash-3', 'crash-7', 'crash-25', 'crash-70']
const anyTag = (good: readonly string[]) => fc.oneof({ arbitrary: oneOf(...good), weight: 3 }, oneOf(...BAD))

const update = fc.record({
  Parallelism: oneOf(1, 1, 2, 0),
  Delay: oneOf(0, 0, 5 * S, 40 * S),
  Monitor: oneOf(5 * S, 5 * S, 30 * S, 90 * S),
  FailureAction: oneOf('pause', 'rollback', 'rollback', 'continue'),
  MaxFailureRatio: oneOf(0, 0, 0, 0.5),
  Order: oneOf('stop-first', 'start-first'),
})

const placement = {
  constraints: oneOf([], [], [], [], ['node.platform.os==linux'], ['node.role==worker'], ['node.labels.gpu==true']),
}

const server = fc.record({
  isServer: fc.constant(true),
  oldTag: oneOf('one', 'one', 'one', 'stubborn', 'crash-7', null),
  tag: anyTag(GOOD),
  replicas: oneOf([1, 1], [2, 2], [3, 3], [2, 4], [3, 1], [2, 0], ['global', 'global']),
  restart: oneOf({}, {}, { Delay: 0 }, { Delay: 30 * S }, { Condition: 'on-failure', MaxAttempts: 2, Delay: 5 * S }),
  hasNewPort: oneOf(false, false, true),
  update,
  ...placement,
})

const ending = { oldTag: oneOf('done-1', 'crash-3', null), tag: anyTag(['done-1', 'done-20']), ...placement }
const migration = fc.record({
  ...ending,
  replicas: oneOf([1, 1], [1, 1], ['global', 'global']),
  restart: fc.constant({ Condition: 'none' }),
  update,
})
const job = fc.record({
  ...ending,
  mode: oneOf(
    { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
    { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 3 } },
    { GlobalJob: {} },
  ),
  restart: oneOf({ Condition: 'none' }, { Condition: 'on-failure', MaxAttempts: 2, Delay: 5 * S }),
})

const deploys = fc.record({
  seed: fc.nat(1000),
  services: fc.array(fc.oneof({ arbitrary: server, weight: 4 }, migration, job), { minLength: 1, maxLength: 2 }),
  historyLimit: oneOf(5, 5, 5, 1),
  /** The pipeline deploys the same stack again after this time. */
  repeatsAfterMs: fc.oneof({ arbitrary: fc.constant(null), weight: 3 }, fc.nat(60_000)),
  startsAfterMs: fc.oneof(fc.constant(0), fc.nat(15_000), fc.nat(200_000), fc.nat(3_600_000)),
  forMs: oneOf(null, null, 0, 5000),
  /** The machine of the first host, which is the leader, is killed after this time of waiting. */
  killAfterSeconds: fc.option(fc.nat(40), { freq: 2 }),
})

/** The specs before and after the deploy. */
function toSpecs({ oldTag, tag, replicas = [1, 1], hasNewPort, constraints, isServer, ...options }, index: number) {
  const name = `s${index}`
  const ports = hasNewPort ? [8080 + index] : undefined
  return {
    before: oldTag === null ? [] : [stackService(name, oldTag, { ...options, replicas: replicas[0] })],
    after: stackService(name, tag, { ...options, replicas: replicas[1], ports, constraints }),
  }
}

/** The facts of the simulator's store about each service. */
function readTruth(swarm, services) {
  const [store] = Object.values(swarm.simulator.world.swarms)
  return Object.values(store.services).map(service => {
    const { isServer } = services[Number(service.spec.Name.at(-1))]
    const { Replicated, ReplicatedJob } = service.spec.Mode
    const counts = task => store.nodes[task.nodeId]?.status.state !== 'down' || !(isServer || task.isBound)
    const isDirty = task => isTaskDirty(service, task, store.nodes[task.nodeId])
    const tasks = Object.values(store.tasks).filter(task => task.serviceId === service.id && counts(task))
    const live = tasks.filter(({ desiredState }) => desiredState === 'running')
    const done = tasks.filter(task =>
      isServer
        ? live.includes(task) && task.status.state === 'running' && !isDirty(task)
        : task.status.state === 'complete' &&
          (service.job ? task.jobIteration === service.job.iteration : !isDirty(task)),
    )
    const constraints = service.spec.TaskTemplate.Placement.Constraints?.join() ?? ''
    const nodes = Object.values(store.nodes).filter(
      node => node.status.state !== 'down' && (!constraints.includes('worker') || node.spec.role === 'worker'),
    )
    const wanted = Number(Replicated?.Replicas ?? ReplicatedJob?.TotalCompletions ?? nodes.length)
    const state = service.updateStatus?.state ?? ''
    const hasOldTask = live.some(task => task.status.state === 'running' && isDirty(task))
    const isComplete = new Set(done.map(task => task.slot || task.nodeId + task.id)).size >= wanted
    return {
      hasOldTask,
      isRolledBack: state.startsWith('rollback'),
      works: isComplete && !hasOldTask && state !== 'updating' && !state.startsWith('rollback'),
      /** The time since a task last started or completed. */
      steadyMs: swarm.simulator.world.now - Math.max(service.updatedAt, ...done.map(task => task.status.at)),
    }
  })
}

const hasSucceeded = (truth): boolean => truth.every(({ works, steadyMs }) => works && steadyMs > 150_000)

function play({ seed, services, historyLimit, repeatsAfterMs, startsAfterMs, forMs, killAfterSeconds }): string {
  const swarm = createSwarm({ seed })
  setHistoryLimit(swarm, historyLimit)
  const specs = services.map(toSpecs)
  deploy(swarm, ...specs.flatMap(({ before }) => before))
  swarm.pass(300_000)
  deploy(swarm, ...specs.map(({ after }) => after))
  if (repeatsAfterMs !== null) {
    swarm.pass(repeatsAfterMs)
    deploy(swarm, ...specs.map(({ after }) => after))
  }
  if (startsAfterMs > 0) swarm.pass(startsAfterMs)

  const wait = new WaitOnSwarm(swarm, { forMs, timeoutMs: TIMEOUT_MS })
  if (killAfterSeconds !== null && wait.pass(killAfterSeconds).outcome === null) swarm.strike('node1', 'kill')
  const outcome = wait.finish()
  const atExit = readTruth(swarm, services)
  swarm.pass(1_800_000)
  const later = readTruth(swarm, services)

  const check = (isRight: boolean, fault: string) => assert.ok(isRight, `${fault}:\n${wait.text}`)
  if (outcome === 'ready') {
    check(!atExit.some(({ hasOldTask }) => hasOldTask), 'ready while an old task runs')
    check(
      atExit.every(({ works }) => works),
      'ready while a service lacks tasks',
    )
    check(!later.some(({ isRolledBack }) => isRolledBack), 'ready before a rollback')
  } else if (outcome === 'failed') check(!hasSucceeded(later), 'failed before a success')
  else check(outcome === 'timed-out' && !hasSucceeded(atExit), `${outcome} long after a success`)
  return outcome
}

test('wait passes no deploy that is unfinished or rolled back, and fails none that succeeds', async t => {
  const outcomes = []
  const faults = []
  for (const deploy of await fc.sample(deploys, seeded(20))) {
    try {
      outcomes.push(play(deploy))
    } catch (error) {
      faults.push(`${JSON.stringify(deploy)}\n${error.message}`)
    }
  }
  const counts = Map.groupBy(outcomes, outcome => outcome)
  t.diagnostic(Array.from(counts, ([outcome, { length }]) => `${length} ${outcome}`).join(', '))
  assert.equal(faults.length, 0, faults.join('\n\n'))
  if (HAS_USUAL_CASES) assert.equal(counts.size, 3)
})
