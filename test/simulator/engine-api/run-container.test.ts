import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { driveSwarm, type SimulatedSwarm, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('a machine without a swarm runs a container with its ports, variables and labels', () => {
  const swarm = createMachine()
  const PortBindings = { '80/tcp': [{ HostPort: '80' }, { HostPort: '' }] }
  const Config = { Image: 'api:latest', Env: ['A=1'], Labels: { team: 'shop' } }
  run(swarm, { ...Config, HostConfig: { PortBindings } })
  assert.partialDeepStrictEqual(swarm.call('GET', '/containers/api/json').value, {
    State: { Running: true },
    Config,
    HostConfig: { PortBindings },
    NetworkSettings: { Ports: { '80/tcp': [{ HostPort: '80' }, { HostPort: '32768' }] } },
  })
  for (const path of ['logs?stdout=1', 'stats?stream=0', 'top'])
    assert.equal(swarm.call('GET', `/containers/api/${path}`).status, 200)
})

test('names are valid and unique', () => {
  const swarm = createMachine()
  for (let count = 0; count < 70; count++) run(swarm, {}, '')
  const names = new Set(list(swarm).flatMap(({ Names }) => Names))
  assert.equal(names.size, 70)
  for (const name of names) assert.match(name, /^\/[a-z]+_[a-z]+\d*$/)
  assert.deepEqual(
    ['api', 'api', 'a:b'].map(name => run(swarm, {}, name).status),
    [204, 409, 400],
  )
})

test('a refused container leaves nothing behind', () => {
  const swarm = createMachine({
    gone: { isMissing: true },
    own: { isPrivate: true },
    built: { onlyOn: [] },
    big: { prepareError: 'no space' },
  })
  const before = JSON.stringify(swarm.simulator.world)
  for (const [config, message] of [
    [{ AttachStdout: true }, /only with -d/],
    [{ HostConfig: { RestartPolicy: { Name: 'always' } } }, /--restart is not simulated/],
    [{ HostConfig: { NetworkMode: 'host' } }, /--network is not/],
    [{ HostConfig: { Binds: ['data:/data'] } }, /-v is not/],
    [{ Volumes: { 'a:/data': {} } }, /-v is not/],
    [{ User: 'app' }, /the setting User is not/],
    [{ HostConfig: { PortBindings: { '80/tcp': [{ HostIp: '127.0.0.1' }] } } }, /only with port numbers/],
    [{ HostConfig: { PortBindings: { '80/tcp': [{ HostPort: '80-90' }] } } }, /only with port numbers/],
    [{ Image: '' }, /invalid reference/],
    [{ Cmd: 1 }, /invalid JSON/],
    [{ Image: 'gone' }, /manifest for gone:latest not found/],
    [{ Image: 'own' }, /pull access denied/],
    [{ Image: 'built' }, /pull access denied/],
    [{ Image: 'big' }, /no space/],
  ] as const)
    assert.match(run(swarm, config).body, message)
  assert.equal(JSON.stringify(swarm.simulator.world), before)
})

test('a container that ends is not replaced', () => {
  for (const [config, action, status] of [
    [{}, 'stop', 'Exited (0)'],
    [{}, 'kill', 'Exited (137)'],
    [{ Image: 'alpine', Cmd: ['ping', 'docker.com'] }, 'stop', 'Exited (137)'],
    [{ Image: 'alpine', Cmd: ['sh', '-c', 'exit 3'] }, null, 'Exited (3)'],
    [{ Image: 'crash' }, null, 'Exited (2)'],
    [{ Image: 'broken' }, null, 'Created'],
  ] as const) {
    const crash = { exit: { chance: 1, afterMs: [900, 900], code: 2 } } as const
    const swarm = simulatedSwarm({ images: { 'crash:latest': crash, broken: { startError: 'exec format error' } } })
    run(swarm, config)
    if (action !== null) swarm.call('POST', `/containers/api/${action}`)
    swarm.pass(60_000)
    assert.deepEqual(listStatuses(swarm), [status])
    assert.deepEqual(swarm.tasks(), [])
    assert.equal(swarm.call('DELETE', '/containers/api').status, 204)
  }
})

test('a running container is removed only by force, which ends a wait', () => {
  const swarm = createMachine()
  run(swarm)
  swarm.call('POST', '/containers/api/wait')
  assert.equal(swarm.call('DELETE', '/containers/api').status, 409)
  assert.equal(swarm.call('DELETE', '/containers/api?force=1').status, 204)
  assert.deepEqual(list(swarm), [])
  assert.deepEqual(
    swarm.simulator.advance(1).map(({ text }) => text),
    ['{"StatusCode":137}\n'],
  )
})

test('a container that starts again runs for its whole time, also in a saved world', () => {
  const first = createMachine()
  run(first, { Image: 'alpine', Cmd: ['sleep', '10'] })
  first.pass(5_000)
  assert.deepEqual(
    ['start', 'kill', 'start'].map(verb => first.call('POST', `/containers/api/${verb}`).status),
    [304, 204, 204],
  )
  const swarm = driveSwarm(createSimulator(JSON.parse(JSON.stringify(first.simulator.world))))
  swarm.pass(9_000)
  assert.deepEqual(listStatuses(swarm), ['Up'])
  swarm.pass(2_000)
  assert.deepEqual(swarm.call('POST', '/containers/api/wait').value, { StatusCode: 0 })
})

test('init, drain, a new cluster and leave do not stop a plain container', () => {
  const swarm = createMachine()
  run(swarm)
  const post = (path: string, body?: object) => {
    const readAnswer = swarm.begin('POST', path, body)
    swarm.pass(60_000)
    assert.equal(readAnswer()?.status, 200)
    assert.deepEqual(listStatuses(swarm), ['Up'])
  }
  post('/swarm/init', { ListenAddr: '0.0.0.0:2377' })
  assert.equal(swarm.changeNode('node1', { Availability: 'drain' }).status, 200)
  swarm.pass(60_000)
  post('/swarm/init', { ListenAddr: '0.0.0.0:2377', ForceNewCluster: true })
  post('/swarm/leave?force=1')
})

test('a plain container ends with its machine and stays listed', () => {
  for (const [action, status] of [
    ['stop', 'Exited (0)'],
    ['kill', 'Exited (255)'],
  ] as const) {
    const swarm = simulatedSwarm()
    run(swarm)
    swarm.strike('node1', action)
    swarm.strike('node1', 'start')
    swarm.pass(60_000)
    assert.deepEqual(listStatuses(swarm), [status])
  }
})

function createMachine(images = {}): SimulatedSwarm {
  return simulatedSwarm({ managers: 0, workers: 0, strangers: 1, images })
}

function run({ call }: SimulatedSwarm, config: object = {}, name = 'api') {
  const created = call('POST', `/containers/create?name=${name}`, { Image: 'api', ...config })
  return created.status === 201 ? call('POST', `/containers/${JSON.parse(created.body).Id}/start`) : created
}

function list({ call }: SimulatedSwarm): readonly { readonly Names: readonly string[]; readonly Status: string }[] {
  return JSON.parse(call('GET', '/containers/json?all=1').body)
}

/** The statuses without their ages. */
function listStatuses(swarm: SimulatedSwarm) {
  return list(swarm).map(({ Status }) => /^\w+( \(\d+\))?/.exec(Status)?.[0])
}
