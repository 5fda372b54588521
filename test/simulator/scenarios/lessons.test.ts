import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { simulateRecordedSwarm } from '../../../source/planning/simulate-recorded-swarm.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'
import { findBuiltInScenario, parseScenario } from '../../../source/simulator/scenarios/parse.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { findBehaviour } from '../../../source/simulator/state/images.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS } from '../../helpers/simulated-swarm.ts'

function drive(simulator) {
  const call = (path, body, machine = 'node1') => {
    const method = body === undefined ? 'GET' : 'POST'
    const headers = { 'content-type': 'application/json' }
    return JSON.parse(simulator.handle({ machine, method, path, headers, body: JSON.stringify(body) ?? '' }).body)
  }
  const pass = ms => simulator.advance(simulator.world.now + ms)
  const update = (name, edit) => {
    const { Spec, Version } = call(`/services/${name}`)
    edit(Spec)
    call(`/services/${name}/update?version=${Version.Index}`, Spec)
  }
  simulator.advance(0)
  return { simulator, call, pass, update }
}

const startBuiltIn = name => drive(createSimulator(buildWorld(findBuiltInScenario(name), 1, EPOCH_MS)))

function start(text) {
  const parsed = parseScenario(`machines: [{ name: node1, role: manager, cpus: 2 }]\n${text}`, 'lesson.yaml')
  assert.ok(parsed.ok, parsed.error)
  return drive(createSimulator(buildWorld(parsed.scenario, 1, EPOCH_MS)))
}

/** The state of the update, and the errors of the tasks. */
function updateImage({ call, pass, update }, service, Image) {
  update(service, spec => Object.assign(spec.TaskTemplate.ContainerSpec, { Image }))
  pass(120_000)
  return [
    call(`/services/${service}`).UpdateStatus.State,
    ...new Set(call('/tasks').flatMap(one => one.Status.Err ?? [])),
  ]
}

describe('an update', () => {
  const images = 'images: { api: { tags: [1.9, 1.10] }, "api:2": { start: 1s }, "api:3": { missing: true } }'
  for (const [image, ...expected] of [
    ['api:1.10', 'completed'],
    ['api:2', 'completed'],
    ['other:missing', 'completed'],
    ['api:1.1', 'paused', 'No such image: api:1.1'],
    ['api:3', 'paused', 'No such image: api:3'],
    ['api', 'paused', 'No such image: api:latest'],
  ]) {
    test(`to ${image} is ${expected[0]} in a scenario that lists tags`, () => {
      assert.deepEqual(updateImage(start(`${images}\nservices: { api: { image: api:1.9 } }`), 'api', image), expected)
    })
  }

  test('without a tag works if latest is listed', () => {
    const swarm = start('images: { api: { tags: [1, latest] } }\nservices: { api: { image: api:1 } }')
    assert.deepEqual(updateImage(swarm, 'api', 'api'), ['completed'])
  })

  test('to an unlisted tag of a local image is paused', () => {
    const { call } = start(`
images: { api: { tags: [1], only-on: node1 } }
services: { api: { image: api:1 }, typo: { image: api:11 } }`)
    const running = call('/services?status=true').map(one => `${one.Spec.Name} ${one.ServiceStatus.RunningTasks}`)
    assert.deepEqual(running.toSorted(), ['api 1', 'typo 0'])
  })

  for (const [service, image, error] of [
    ['web', 'nginx:missing', 'No such image: nginx:missing'],
    ['web', 'nginx:crash', 'task: non-zero exit (1)'],
    ['ping', 'alpine:crash', 'task: non-zero exit (1)'],
  ]) {
    test(`to ${image} is paused in a built-in scenario, and completes in the copy of a swarm`, () => {
      const swarm = startBuiltIn('maintenance')
      const initial = { reading: readingOf(driveSwarm(swarm.simulator)), networks: null, hasQuorum: true }
      const copy = drive(simulateRecordedSwarm(initial, { name: 'maintenance', seed: 1, epochMs: EPOCH_MS }))
      assert.deepEqual(updateImage(swarm, service, image), ['paused', error])
      assert.deepEqual(updateImage(copy, service, image), ['completed'])
    })
  }
})

describe('the CPU time of requests', () => {
  const startApi = settings =>
    start(`images: { api: { request-cpu: 0.8ms } }\nservices: { api: { image: api, ${settings} } }`)
  const readTotals = ({ call }) =>
    call('/containers/json').map(({ Id }) => call(`/containers/${Id}/stats?stream=0`).cpu_stats.cpu_usage.total_usage)
  const measurePercentages = swarm => {
    const before = readTotals(swarm)
    swarm.pass(10_000)
    return readTotals(swarm).map((total, index) => Math.floor((total - before[index]) / 1e8))
  }
  const scale = (swarm, Replicas) => swarm.update('api', spec => Object.assign(spec.Mode.Replicated, { Replicas }))

  test('is shared by the tasks', () => {
    const swarm = startApi('load: 1000')
    assert.deepEqual(measurePercentages(swarm), [80])
    const [before] = readTotals(swarm)
    scale(swarm, 4)
    swarm.pass(10_000)
    assert.deepEqual(measurePercentages(swarm), [20, 20, 20, 20])
    assert.equal(readTotals(swarm).filter(total => total > before).length, 1, 'only the old task has its old time')
  })

  test('is in a single measurement, as docker stats takes it', () => {
    const { call } = startApi('load: 1000')
    const { cpu_stats, precpu_stats } = call(`/containers/${call('/containers/json')[0].Id}/stats?stream=0`)
    assert.equal(Math.floor((cpu_stats.cpu_usage.total_usage - precpu_stats.cpu_usage.total_usage) / 1e7), 80)
  })

  test('stays within the limit of the task and the CPUs of the machine', () => {
    assert.deepEqual(measurePercentages(startApi('load: 1000, limit: { cpus: 0.5 }')), [49])
    assert.deepEqual(measurePercentages(startApi('load: 90000, replicas: 2')), [99, 99])
  })
})

describe('a service of a scenario', () => {
  for (const variables of [
    'env: [PORT=80, MODE=]',
    'env: { PORT: 80, MODE: }',
    'environment: [PORT=80, MODE=]',
    'environment: { PORT: 80, MODE: "" }',
    'env: PORT=80, environment: { MODE: "" }',
  ]) {
    test(`has the variables of ${variables}`, () => {
      const { call } = start(`services: { api: { image: api, ${variables} } }`)
      assert.deepEqual(call('/services/api').Spec.TaskTemplate.ContainerSpec.Env, ['PORT=80', 'MODE='])
    })
  }

  test('gets its network and secret without a history', () => {
    const { call } = start(`
history: 0s
networks: [front]
secrets: [key]
services: { api: { image: api, networks: [front], secrets: [key] } }
timeline: [{ at: 0s, scale: { api: 2 } }]`)
    assert.equal(call('/services/api').Spec?.Mode.Replicated.Replicas, 2)
  })

  test('can get the name and port of a removed one', () => {
    const { call } = start(`
services: { api: { image: api, ports: [80] } }
timeline: [{ at: -2m, remove: api }, { at: -1m, create: { api: { image: api, ports: [80], replicas: 2 } } }]`)
    assert.equal(call('/services/api').Spec.Mode.Replicated.Replicas, 2)
  })
})

test('all built-in scenarios have the failing tags', () => {
  for (const name of SCENARIO_NAMES)
    assert.ok(findBehaviour(findBuiltInScenario(name).images, 'api:missing').isMissing, name)
})
