import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('the list of containers has the fields that docker ps reads', () => {
  const swarm = twoServices()
  const [task] = swarm.tasks('web')
  const [item] = list(swarm, `filters=${JSON.stringify({ name: ['web'] })}`)
  assert.match(item?.Id ?? '', /^[0-9a-f]{64}$/)
  assert.match(item?.ImageID ?? '', /^sha256:[0-9a-f]{64}$/)
  assert.deepEqual(
    { ...item, Id: '', ImageID: '' },
    {
      Id: '',
      Names: [`/web.1.${task?.ID}`],
      Image: 'image:1',
      ImageID: '',
      Command: 'ping docker.com',
      Created: item?.Created,
      Ports: [],
      Labels: {
        'com.docker.swarm.node.id': task?.NodeID,
        'com.docker.swarm.service.id': task?.ServiceID,
        'com.docker.swarm.service.name': 'web',
        'com.docker.swarm.task': '',
        'com.docker.swarm.task.id': task?.ID,
        'com.docker.swarm.task.name': `web.1.${task?.ID}`,
      },
      State: 'running',
      Status: 'Up 4 seconds',
      HostConfig: { NetworkMode: 'bridge' },
      NetworkSettings: item?.NetworkSettings,
      Mounts: [],
    },
  )
})

test('all and limit select containers', () => {
  const swarm = twoServices()
  const names = (query: string) => list(swarm, query).map(({ Names: [name = ''] }) => name.split('.')[0])
  assert.deepEqual(names(''), ['/web'])
  assert.deepEqual(names('all=1').toSorted(), ['/bad', '/web'])
  assert.equal(names('limit=1').length, 1)
})

test('docker top shows the process of a running container', () => {
  const swarm = twoServices()
  const read = (name: string) => list(swarm, `all=1&filters={"name":["^${name}"]}`)[0]?.Id
  const top = swarm.call('GET', `/containers/${read('web')}/top`).value as { readonly Processes: readonly string[][] }
  assert.deepEqual(
    top.Processes.map(words => [words[0], words.at(-1)]),
    [['root', 'ping docker.com']],
  )
  const bad = read('bad')
  assert.deepEqual(swarm.call('GET', `/containers/${bad}/top`).value, { message: `container ${bad} is not running` })
})

test('docker stats --no-stream shows the memory of a container', () => {
  const swarm = twoServices()
  const [{ Id = '' } = {}] = list(swarm, '')
  const stats = swarm.call('GET', `/containers/${Id}/stats?stream=0`).value as Readonly<Record<string, unknown>>
  assert.partialDeepStrictEqual(stats.memory_stats, { limit: 8e9, stats: { inactive_file: 524_288 } })
  assert.equal(swarm.call('GET', `/containers/${Id}/stats`).status, 501)
})

test('info counts containers, and a container is removed with its task', () => {
  const swarm = twoServices()
  const counts = () => {
    const info = swarm.call('GET', '/info').value as Readonly<Record<string, number>>
    return [info.Containers, info.ContainersRunning, info.ContainersStopped, info.Images]
  }
  assert.deepEqual(counts(), [2, 1, 1, 1])
  swarm.call('DELETE', '/services/bad')
  swarm.pass(5_000)
  assert.deepEqual(counts(), [1, 1, 0, 1])
  swarm.call('DELETE', '/services/web')
  swarm.pass(20_000)
  assert.deepEqual(counts(), [0, 0, 0, 1])
  assert.deepEqual(Object.keys(swarm.simulator.world.machines.node1?.tasks ?? {}), [])
})

test('a container on a network is removed two seconds later than one without a network', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
  const own = (service: string) => list(swarm, `all=1&filters={"name":["${service}"]}`).map(({ State }) => State)
  swarm.create(serviceSpec('published', { image: 'image:1', ports: [80] }))
  swarm.create(serviceSpec('plain', { image: 'image:1' }))
  swarm.pass(3_000)
  swarm.call('DELETE', '/services/published')
  swarm.call('DELETE', '/services/plain')
  while (own('published')[0] === 'running') swarm.pass(50)
  assert.deepEqual([own('published'), own('plain')], [['exited'], []])
  swarm.pass(2_000)
  assert.deepEqual([own('published'), own('plain')], [['exited'], []])
  swarm.pass(500)
  assert.deepEqual([own('published'), own('plain')], [[], []])
})

test('a container that a user kills, stops or removes is replaced', () => {
  const cases = [
    ['POST', 'kill', 'task: non-zero exit (137)', 'failed'],
    ['POST', 'kill?signal=SIGTERM', undefined, 'complete'],
    ['POST', 'stop?t=1', undefined, 'complete'],
    ['DELETE', '?force=1', 'task: non-zero exit (137)', 'failed'],
  ] as const
  for (const [method, order, error, state] of cases) {
    const swarm = twoServices()
    const [{ ID = '' } = {}] = swarm.tasks('web')
    const path = `/containers/web.1.${ID}${order.startsWith('?') ? order : `/${order}`}`
    assert.equal(swarm.call(method, path).status, 204)
    swarm.pass(1_000)
    const [ended] = swarm.tasks('web').filter(task => task.ID === ID)
    assert.deepEqual([ended?.Status?.State, ended?.Status?.Err], [state, error], order)
    swarm.pass(10_000)
    assert.equal(swarm.tasks('web').filter(({ Status }) => Status?.State === 'running').length, 1, order)
  }
})

test('error messages are those of an engine', () => {
  const swarm = twoServices()
  const [web, bad] = ['web', 'bad'].map(name =>
    list(swarm, 'all=1').find(({ Names }) => Names[0]?.startsWith(`/${name}`)),
  )
  const cases = [
    ['GET', '/containers/nosuch/json', 404, 'No such container: nosuch'],
    [
      'POST',
      `/containers/${bad?.Id}/kill`,
      409,
      `cannot kill container: ${bad?.Id}: container ${bad?.Id} is not running`,
    ],
    ['POST', `/containers/${web?.Id}/kill?signal=FOO`, 400, 'invalid signal: FOO'],
    [
      'DELETE',
      `/containers/${web?.Id.slice(0, 12)}`,
      409,
      `cannot remove container "${web?.Names[0]}": container is running: stop the container before removing or force remove`,
    ],
  ] as const
  for (const [method, path, status, message] of cases) {
    const answer = swarm.call(method, path)
    assert.deepEqual([answer.status, answer.value], [status, { message }])
  }
  assert.equal(swarm.call('POST', `/containers/${bad?.Id}/stop`).status, 304)
})

test('only the machine of a container sends its events', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { image: { stopMs: 'ignores-signal' } } })
  const filter = `filters=${encodeURIComponent('{"scope":["local"]}')}`
  const [there, here] = [swarm.listen(`/events?${filter}`, 'node2'), swarm.listen(`/events?${filter}`)]
  swarm.create(serviceSpec('web', { image: 'image:1', constraints: ['node.role==worker'], ports: [8080] }))
  swarm.pass(5_000)
  swarm.call('DELETE', '/services/web')
  swarm.pass(20_000)
  const events = there().events.map(({ Type, Action, Actor }) => {
    const { exitCode, signal, name = '' } = Actor?.Attributes ?? {}
    return [Type, Action, name.split('.')[0], exitCode ?? signal].filter(word => word !== undefined).join(' ')
  })
  assert.deepEqual(events, [
    'image pull image',
    'container create web',
    'network connect ingress',
    'container start web',
    'container kill web 15',
    'container kill web 9',
    'network disconnect ingress',
    'container stop web',
    'container die web 137',
    'container destroy web',
  ])
  assert.deepEqual(here().events, [])
})

type Item = {
  readonly Id: string
  readonly ImageID: string
  readonly Names: readonly string[]
  readonly Created: number
  readonly State: string
  readonly NetworkSettings: unknown
}

function list(swarm: SimulatedSwarm, query: string): readonly Item[] {
  return swarm.call('GET', `/containers/json?${query}`).value as readonly Item[]
}

/** One node with a running task and a failed one. */
function twoServices(): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: { setByScenario: ['stopMs'] } } })
  const web = serviceSpec('web', { image: 'image:1' })
  const container = { ...web.TaskTemplate?.ContainerSpec, Args: ['ping', 'docker.com'] }
  swarm.create({ ...web, TaskTemplate: { ...web.TaskTemplate, ContainerSpec: container } })
  const crash = { 'swarmtop.sim.exit-after': '1s', 'swarmtop.sim.exit-code': '3' }
  swarm.create({ ...serviceSpec('bad', { image: 'image:1', restart: { Condition: 'none' } }), Labels: crash })
  swarm.pass(5_000)
  return swarm
}

test('a container has an address in each of its networks while it runs', () => {
  const swarm = newSwarm()
  swarm.call('POST', '/networks/create', { Name: 'front', Driver: 'overlay' })
  const TaskTemplate = { ContainerSpec: { Image: 'image:1' }, Networks: [{ Target: 'front' }] }
  swarm.create(serviceSpec('web', { image: 'image:1' }))
  swarm.create(serviceSpec('bad', { image: 'bad:1', restart: { Condition: 'none' } }))
  swarm.create({ ...serviceSpec('db'), TaskTemplate })
  swarm.pass(5_000)
  const networksOf = (service: string) => {
    const { Networks } = inspect(swarm, service).NetworkSettings
    return Object.entries(Networks).map(([name, { IPAddress, IPPrefixLen, Gateway }]) => {
      return `${name} ${IPAddress}/${IPPrefixLen} ${Gateway}`.trim()
    })
  }
  assert.deepEqual(networksOf('web'), ['bridge 172.17.0.2/16 172.17.0.1'])
  assert.deepEqual(networksOf('db'), ['front 10.0.1.3/24'])
  assert.deepEqual(networksOf('bad'), ['bridge /0'])
})

test('ports of one machine are listed for IPv4 and for IPv6', () => {
  const swarm = newSwarm()
  const Ports = [
    { Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' },
    { Protocol: 'udp', TargetPort: 53, PublishMode: 'host' },
  ]
  swarm.create({ ...serviceSpec('web', { image: 'image:1' }), EndpointSpec: { Ports } })
  swarm.pass(5_000)
  const { HostConfig, NetworkSettings } = inspect(swarm, 'web')
  const [item] = swarm.call('GET', '/containers/json').value as readonly { readonly Ports: unknown }[]
  assert.deepEqual(item?.Ports, [
    { IP: '0.0.0.0', PrivatePort: 80, PublicPort: 8080, Type: 'tcp' },
    { IP: '::', PrivatePort: 80, PublicPort: 8080, Type: 'tcp' },
    { IP: '0.0.0.0', PrivatePort: 53, PublicPort: 32_768, Type: 'udp' },
    { IP: '::', PrivatePort: 53, PublicPort: 32_768, Type: 'udp' },
  ])
  const bound = (HostPort: string) => ['0.0.0.0', '::'].map(HostIp => ({ HostIp, HostPort }))
  assert.deepEqual(NetworkSettings.Ports, { '53/udp': bound('32768'), '80/tcp': bound('8080') })
  assert.deepEqual(HostConfig.PortBindings, {
    '53/udp': [{ HostIp: '', HostPort: '' }],
    '80/tcp': [{ HostIp: '', HostPort: '8080' }],
  })
  const [task] = swarm.tasks('web')
  const reported = task?.Status?.PortStatus?.Ports?.map(({ TargetPort, PublishedPort }) => [TargetPort, PublishedPort])
  assert.deepEqual(reported, [
    [80, 8080],
    [80, 8080],
    [53, 32_768],
    [53, 32_768],
  ])
})

test('a container has the settings of its service', () => {
  const swarm = newSwarm()
  const spec = serviceSpec('web')
  const ContainerSpec = {
    ...{ Image: 'image:1', Command: ['sh', '-c'], Args: ['sleep 1d'], Env: ['A=b'], Hostname: 'shop', User: '1000' },
    ...{ CapabilityAdd: ['CAP_NET_ADMIN'], Hosts: ['10.0.0.1 db', ' 10.0.0.2\tcache store', '10.0.0.3', ''] },
  }
  const LogDriver = { Name: 'local', Options: { 'max-size': '1m' } }
  const Resources = { Limits: { MemoryBytes: 64e6 } }
  swarm.create({ ...spec, TaskTemplate: { ContainerSpec, LogDriver, Resources } })
  swarm.create(serviceSpec('plain', { image: 'image:1' }))
  swarm.pass(5_000)
  const { Path, Args, Config, HostConfig } = inspect(swarm, 'web')
  assert.deepEqual([Path, Args], ['sh', ['-c', 'sleep 1d']])
  assert.deepEqual([Config.Entrypoint, Config.Cmd], [['sh', '-c'], ['sleep 1d']])
  assert.deepEqual([Config.Env, Config.Hostname, Config.User], [['A=b'], 'shop', '1000'])
  assert.deepEqual(HostConfig.CapAdd, ['CAP_NET_ADMIN'])
  assert.deepEqual(HostConfig.ExtraHosts, ['db:10.0.0.1', 'cache:10.0.0.2'])
  assert.deepEqual([HostConfig.Memory, HostConfig.MemorySwap], [64e6, 128e6])
  assert.deepEqual(HostConfig.LogConfig, { Type: 'local', Config: { 'max-size': '1m' } })
  assert.deepEqual(inspect(swarm, 'plain').HostConfig.LogConfig, { Type: 'json-file', Config: {} })
})

test('a well-known image has its usual process and ports', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { nginx: {}, redis: {} } })
  swarm.create(serviceSpec('web', { image: 'nginx:1.29' }))
  const Image = 'redis:8'
  swarm.create({
    ...serviceSpec('db'),
    TaskTemplate: { ContainerSpec: { Image, Args: ['redis-server', '--save', ''] } },
  })
  swarm.pass(5_000)
  const { Path, Args, NetworkSettings } = inspect(swarm, 'web')
  assert.deepEqual([Path, ...Args], ['/docker-entrypoint.sh', 'nginx', '-g', 'daemon off;'])
  assert.deepEqual(NetworkSettings.Ports, { '80/tcp': null })
  const items = swarm.call('GET', '/containers/json').value as readonly Readonly<Record<string, unknown>>[]
  const shown = items.map(({ Command, Ports }) => [Command, Ports])
  assert.deepEqual(shown.toSorted(), [
    ["/docker-entrypoint.sh nginx -g 'daemon off;'", [{ PrivatePort: 80, Type: 'tcp' }]],
    ['docker-entrypoint.sh redis-server --save ', [{ PrivatePort: 6379, Type: 'tcp' }]],
  ])
})

type Inspection = {
  readonly Path: string
  readonly Args: readonly string[]
  readonly Config: Readonly<Record<string, unknown>>
  readonly HostConfig: Readonly<Record<string, unknown>>
  readonly NetworkSettings: {
    readonly Ports: unknown
    readonly Networks: Readonly<Record<string, Readonly<Record<'IPAddress' | 'IPPrefixLen' | 'Gateway', unknown>>>>
  }
}

function newSwarm(): SimulatedSwarm {
  const bad = { exit: { chance: 1, afterMs: [10, 10], code: 1 } } as const
  return simulatedSwarm({ managers: 1, workers: 0, images: { image: {}, bad } })
}

function inspect(swarm: SimulatedSwarm, service: string): Inspection {
  const [{ ID = '' } = {}] = swarm.tasks(service)
  return swarm.call('GET', `/containers/${service}.1.${ID}/json`).value as Inspection
}
