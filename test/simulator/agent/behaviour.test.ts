import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nextCheckAgeMs, readHealthCheck, unhealthyAgeMs } from '../../../source/simulator/agent/behaviour.ts'
import type { ImageBehaviour } from '../../../source/simulator/state/images.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { type SimulatedSwarm, type SwarmOptions, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const NO_RESTART = { Condition: 'none' }

test('each machine pulls an image once, and a second task waits for the same pull', () => {
  const swarm = oneNode({ image: { pullMs: [10_000, 10_000] } })
  swarm.create(serviceSpec('one', { image: 'image:1' }))
  swarm.pass(5_000)
  swarm.create(serviceSpec('two', { image: 'image:1' }))
  swarm.pass(5_000)
  assert.deepEqual([stateOf(swarm, 'one'), stateOf(swarm, 'two')], ['preparing', 'preparing'])
  swarm.pass(2_000)
  assert.deepEqual([stateOf(swarm, 'one'), stateOf(swarm, 'two')], ['running', 'running'])
  swarm.create(serviceSpec('three', { image: 'image:1' }))
  swarm.pass(2_000)
  assert.equal(stateOf(swarm, 'three'), 'running')
})

test('a task is rejected if its image is neither in a registry nor on the machine', () => {
  const swarm = oneNode({ image: { isMissing: true } })
  swarm.create(serviceSpec('web', { image: 'image', restart: NO_RESTART }))
  swarm.pass(2_000)
  assert.equal(errorOf(swarm, 'web'), 'No such image: image:latest')
  for (const machine of Object.values(swarm.simulator.world.machines)) machine.images['image:latest'] = true
  swarm.create(serviceSpec('again', { image: 'image', restart: NO_RESTART }))
  swarm.pass(2_000)
  assert.equal(stateOf(swarm, 'again'), 'running')
})

test('the status of a task describes its container only from the state starting on', () => {
  const swarm = oneNode({ good: { stopMs: 'ignores-signal' }, bad: { isMissing: true } })
  const reported = () =>
    swarm.tasks('web').map(({ Status: { State, ContainerStatus: status } = {} }) => {
      return `${State} ${status == null ? 'nothing' : status.ContainerID === '' ? 'no container' : 'a container'}`
    })
  swarm.create(serviceSpec('web', { image: 'good' }))
  swarm.pass(2_000)
  assert.deepEqual(reported(), ['running a container'])
  const [old] = swarm.tasks('web')
  swarm.changeService('web', () => serviceSpec('web', { image: 'good:2' }))
  swarm.pass(2_000)
  assert.deepEqual(reported().toSorted(), ['ready nothing', 'running a container'])
  swarm.changeService('web', () => serviceSpec('web', { image: 'bad' }))
  swarm.pass(3_000)
  assert.ok(reported().includes('rejected no container'), reported().join())
  assert.ok(swarm.tasks('web').some(({ ID, Status }) => ID === old?.ID && Status?.State === 'running'))
})

test('an agent reports an ended task again when its desired state changes to shutdown', () => {
  const swarm = oneNode({ image: { isMissing: true } })
  swarm.create(serviceSpec('web', { image: 'image:1' }))
  const first = () => swarm.tasks('web').toSorted((one, other) => compareTimes(one.CreatedAt, other.CreatedAt))[0]
  while (first()?.DesiredState !== 'shutdown') swarm.pass(10)
  const replaced = first()
  swarm.pass(1_000)
  const reported = first()
  assert.deepEqual({ ...reported, Version: replaced?.Version, UpdatedAt: replaced?.UpdatedAt }, replaced)
  const assignmentMs = 100
  const reportMs = 100
  assert.ok(compareTimes(reported?.UpdatedAt, replaced?.UpdatedAt) >= assignmentMs + reportMs)
  swarm.pass(3_000)
  assert.deepEqual(first(), reported)
})

test('a container that cannot start fails with the reason, which determines its exit code', () => {
  const table = {
    'exec: "nosuch": executable file not found in $PATH': 127,
    'exec: "/app": permission denied': 126,
    'could not select device driver "nvidia"': 128,
  }
  for (const [startError, exitCode] of Object.entries(table)) {
    const swarm = oneNode({ image: { startError } })
    swarm.create(serviceSpec('web', { image: 'image:1', restart: NO_RESTART }))
    swarm.pass(2_000)
    const { State, Err, ContainerStatus } = swarm.tasks('web')[0]?.Status ?? {}
    assert.deepEqual(
      [State, Err, ContainerStatus?.ExitCode],
      ['failed', `starting container failed: ${startError}`, exitCode],
    )
  }
})

test('a container that exceeds its memory limit is killed', () => {
  const swarm = oneNode({ image: { memoryBytes: 512e6 } })
  const limited = (name: string, MemoryBytes: number) => {
    const spec = serviceSpec(name, { image: 'image:1', restart: NO_RESTART })
    swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Resources: { Limits: { MemoryBytes } } } })
  }
  limited('tight', 256e6)
  limited('wide', 1_024e6)
  swarm.pass(5_000)
  assert.equal(errorOf(swarm, 'tight'), 'task: non-zero exit (137)')
  assert.equal(stateOf(swarm, 'wide'), 'running')
})

test('a container that ignores the stop signal can still exit by itself in the grace period', () => {
  const swarm = oneNode({ image: { stopMs: 'ignores-signal', exit: { chance: 1, afterMs: [5_000, 5_000], code: 3 } } })
  swarm.create(serviceSpec('web', { image: 'image:1', restart: NO_RESTART }))
  swarm.pass(2_000)
  swarm.changeService('web', () => serviceSpec('web', { image: 'other:1', restart: NO_RESTART }))
  swarm.pass(5_000)
  const old = swarm.tasks('web').find(({ DesiredState }) => DesiredState === 'shutdown')?.Status
  assert.deepEqual([old?.State, old?.ContainerStatus?.ExitCode], ['shutdown', 3])
})

test('an exit pattern decides for each container of a service whether it exits', () => {
  const exit = { chance: 1, afterMs: [100, 100], code: 1 } as const
  const swarm = oneNode({ image: { exit, exitPattern: [true, false] } })
  swarm.create(serviceSpec('web', { image: 'image:1', replicas: 4, restart: NO_RESTART }))
  swarm.pass(5_000)
  const states = swarm.tasks('web').map(({ Status }) => Status?.State)
  assert.deepEqual(states.toSorted(), ['failed', 'failed', 'running', 'running'])
})

test('labels of a service or of its containers override the behaviour of the image', () => {
  const swarm = oneNode({ image: {} })
  const crash = { 'swarmtop.sim.exit-after': '1s', 'swarmtop.sim.exit-code': '3', 'swarmtop.sim.stop': 'what?' }
  swarm.create({ ...serviceSpec('web', { image: 'image:1', restart: NO_RESTART }), Labels: crash })
  const spec = serviceSpec('other', { image: 'image:1', restart: NO_RESTART })
  swarm.create(withContainer(spec, { Labels: { 'swarmtop.sim.start-error': 'no' } }))
  swarm.pass(5_000)
  assert.equal(errorOf(swarm, 'web'), 'task: non-zero exit (3)')
  assert.equal(errorOf(swarm, 'other'), 'starting container failed: no')
})

function oneNode(images: NonNullable<SwarmOptions['images']>): SimulatedSwarm {
  return simulatedSwarm({ managers: 1, workers: 0, images })
}

function withContainer(spec: ApiServiceSpec, fields: object): ApiServiceSpec {
  const container = { ...spec.TaskTemplate?.ContainerSpec, ...fields }
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container } }
}

function stateOf(swarm: SimulatedSwarm, service: string): string | undefined {
  return swarm.tasks(service)[0]?.Status?.State
}

function errorOf(swarm: SimulatedSwarm, service: string): string | undefined {
  return swarm.tasks(service)[0]?.Status?.Err
}

function compareTimes(one = '', other = ''): number {
  return Date.parse(one) - Date.parse(other)
}

const EVERY_10_S = { Test: ['CMD', 'true'], Interval: 10e9, Retries: 2 }

test('missing fields of a health check have the defaults of the engine, and NONE disables it', () => {
  const defaults = {
    intervalMs: 30_000,
    startIntervalMs: 5_000,
    startPeriodMs: 0,
    retries: 3,
    alwaysFails: false,
    failure: { exitCode: 1, output: 'connection refused\n' },
  }
  assert.deepEqual(readHealthCheck({ Test: ['CMD-SHELL', 'curl localhost'] }), defaults)
  assert.deepEqual(readHealthCheck({ ...EVERY_10_S, StartPeriod: 40e9 }), {
    ...defaults,
    intervalMs: 10_000,
    startPeriodMs: 40_000,
    retries: 2,
  })
  for (const none of [undefined, null, {}, { Test: [] }, { Test: ['NONE'] }]) assert.equal(readHealthCheck(none), null)
})

test('checks run at the start interval first, and failures count only after the start period', () => {
  const check = { intervalMs: 30_000, startIntervalMs: 5_000, startPeriodMs: 12_000, retries: 3, alwaysFails: false }
  const cases = [
    { ageMs: 0, next: 5_000 },
    { ageMs: 5_001, next: 10_000 },
    { ageMs: 14_000, next: 15_000 },
    { ageMs: 15_001, next: 45_000 },
  ]
  for (const { ageMs, next } of cases) assert.equal(nextCheckAgeMs(check, ageMs), next, `${ageMs}`)
  assert.equal(unhealthyAgeMs(check), 15_000 + 2 * 30_000)
})

test('the start period ends with the first successful check', () => {
  const swarm = oneTask({ unhealthy: { chance: 1, afterMs: [12_000, 12_000] } }, { ...EVERY_10_S, StartPeriod: 600e9 })
  swarm.pass(24_000)
  assert.deepEqual(stateOfTask(swarm).slice(0, 2), ['running', 'running'])
  swarm.pass(4_000)
  assert.deepEqual(stateOfTask(swarm).slice(0, 2), ['shutdown', 'complete'])
})

test('a task is starting until it is healthy for the first time', () => {
  const swarm = oneTask({})
  swarm.pass(9_000)
  assert.deepEqual(stateOfTask(swarm), [
    'running',
    'starting',
    'starting',
    undefined,
    'Up 8 seconds (health: starting)',
  ])
  swarm.pass(3_000)
  assert.deepEqual(stateOfTask(swarm), ['running', 'running', 'started', undefined, 'Up 11 seconds (healthy)'])
})

test('the interval of a check may be a fraction of a millisecond', () => {
  const swarm = oneTask({}, { Test: ['CMD', 'true'], Interval: 2.4e6 })
  swarm.pass(3_000)
  assert.deepEqual(stateOfTask(swarm).slice(0, 2), ['running', 'running'])
})

test('an unhealthy container is stopped, and its exit code decides between complete and failed', () => {
  const unhealthy = ': dockerexec: unhealthy container'
  const table = [
    { behaviour: {}, after: ['complete', 'finished', undefined] },
    { behaviour: { stopCode: 3 }, after: ['failed', 'started', `task: non-zero exit (3)${unhealthy}`] },
    { behaviour: { stopMs: 'ignores-signal' }, after: ['failed', 'started', `task: non-zero exit (137)${unhealthy}`] },
  ] as const
  for (const { behaviour, after } of table) {
    const swarm = oneTask({ unhealthy: { chance: 1, afterMs: [25_000, 25_000] }, ...behaviour })
    swarm.pass(40_000)
    assert.deepEqual(stateOfTask(swarm).slice(0, 3), ['running', 'running', 'started'])
    swarm.pass(25_000)
    assert.deepEqual(stateOfTask(swarm).slice(0, 4), ['shutdown', ...after])
  }
})

test('a task that never becomes healthy is never running', () => {
  const swarm = oneTask({ unhealthy: { chance: 1, afterMs: [0, 0] }, stopCode: 143 })
  swarm.pass(25_000)
  const error = 'task: non-zero exit (143): dockerexec: unhealthy container'
  assert.deepEqual(stateOfTask(swarm).slice(0, 4), ['shutdown', 'failed', 'starting', error])
})

test('the restart condition on-failure does not replace an unhealthy container that exits with 0', () => {
  for (const [Condition, count] of [
    ['on-failure', 1],
    ['any', 2],
  ] as const) {
    const swarm = oneTask({ unhealthy: { chance: 1, afterMs: [0, 0] } }, EVERY_10_S, { Condition })
    swarm.pass(30_000)
    assert.equal(swarm.tasks('web').length, count, Condition)
  }
})

test('a container without a health check never becomes unhealthy', () => {
  const swarm = oneTask({ unhealthy: { chance: 1, afterMs: [0, 0] } }, { Test: ['NONE'] })
  swarm.pass(60_000)
  assert.deepEqual(stateOfTask(swarm).slice(0, 2), ['running', 'running'])
})

function oneTask(
  behaviour: Partial<ImageBehaviour>,
  check: object = EVERY_10_S,
  restart = { Condition: 'none' },
): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: behaviour } })
  const spec = serviceSpec('web', { image: 'image:1', restart })
  const container = { ...spec.TaskTemplate?.ContainerSpec, Healthcheck: check }
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container } })
  return swarm
}

/** The task's desired state, state, message and error, and the status of its container in `docker ps -a`. */
function stateOfTask(swarm: SimulatedSwarm): readonly (string | undefined)[] {
  const [task] = swarm.tasks('web')
  const [container] = swarm.call('GET', '/containers/json?all=1').value as readonly { readonly Status: string }[]
  const { State, Message, Err } = task?.Status ?? {}
  return [task?.DesiredState, State, Message, Err, container?.Status]
}
