/* Swarms with a random past and present trouble, and a log of what their tasks have really done. */
import * as fc from 'fast-check'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { createStackStart } from '../../../source/operations/stacks/start-stack.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, serviceSpec, setHistoryLimit, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const NEEDED_BYTES = 200 * 2 ** 20

function createImages(crashMs: number) {
  const exits = (code: number) => ({ exit: { chance: 1, afterMs: [crashMs, crashMs], code } })
  return {
    ...Object.fromEntries([1, 2, 3, 4].map(version => [`app:${version}`, { memoryBytes: NEEDED_BYTES }])),
    'typo:1': { isMissing: true },
    'built:1': { onlyOn: ['node2'] },
    'crash:1': exits(1),
    'quit:1': exits(0),
    'stumble:1': {
      exit: { chance: 1, afterMs: [1_000, 1_000], code: 1 },
      exitPattern: [true, ...Array(500).fill(false)],
    },
    'wiki:1': { ...exits(1), exitPattern: [true, ...Array(500).fill(false)] },
  }
}

/** node2 has this label. */
export const LABELS = { ssd: 'true' }
const ON_LABEL = ['node.labels.ssd==true']
const START_FIRST = { Parallelism: 1, Order: 'start-first' }

/** Each service is a stack of its own. wiki crashes once in its first deploy. */
const SERVICES = {
  db: { volume: 'db' },
  wiki: { volume: 'uploads', image: 'wiki:1' },
  queue: { volume: 'queue', constraints: ['node.role==worker'] },
  store: { volume: 'store', constraints: ON_LABEL },
  cache: { constraints: ON_LABEL },
  built: { volume: 'built', image: 'built:1' },
  once: { volume: 'once', restart: { Condition: 'any', MaxAttempts: 2 } },
  etcd: { volume: 'etcd', replicas: 3, maxReplicasPerNode: 1 },
  pair: { volume: 'pair', replicas: 2, maxReplicasPerNode: 1, constraints: ['node.role==worker'], update: START_FIRST },
  shard: { volume: 'shard-{{.Task.Slot}}', replicas: 3, maxReplicasPerNode: 1 },
  api: { replicas: 3, maxReplicasPerNode: 1, update: START_FIRST },
  front: { replicas: 2, constraints: ['node.role==worker'] },
  panel: { constraints: ['node.hostname!=node1', 'node.role==manager'] },
  proxy: { hostPort: 443, constraints: ON_LABEL, update: START_FIRST },
  big: { replicas: 2, memoryBytes: 3e9 },
  agent: { replicas: 'global', constraints: ['node.role==worker'] },
}

/** client crashes while server is down. Only the stories of deploys have them. */
const PEERS = {
  server: { volume: 'server', constraints: ['node.hostname==node3'], network: 'back' },
  client: { constraints: ['node.hostname!=node3'], network: 'back' },
}

function createSpec(name) {
  const { volume, hostPort, network, ...options } = SERVICES[name] ?? PEERS[name]
  const spec = serviceSpec(name, { image: 'app:1', ...options })
  spec.Labels['com.docker.stack.namespace'] = name
  if (volume) spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source: volume, Target: '/data' }]
  if (network) spec.TaskTemplate.Networks = [{ Target: network }]
  if (hostPort)
    spec.EndpointSpec.Ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: hostPort, PublishMode: 'host' }]
  return spec
}

const changeTemplate = (swarm, service, change) =>
  swarm.changeService(service, spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ...change(spec.TaskTemplate) },
  }))

const deploy =
  Image =>
  (swarm, { service }) =>
    changeTemplate(swarm, service, ({ ContainerSpec }) => ({ ContainerSpec: { ...ContainerSpec, Image } }))

const force = (swarm, { service }) =>
  changeTemplate(swarm, service, ({ ForceUpdate }) => ({ ForceUpdate: Number(ForceUpdate ?? 0) + 1 }))

function rollBack(swarm, { service }) {
  const { Version, Spec } = swarm.call('GET', `/services/${service}`).value
  swarm.call('POST', `/services/${service}/update?version=${Version.Index}&rollback=previous`, Spec)
}

const scale = (swarm, service, Replicas) =>
  swarm.changeService(service, spec => (spec.Mode.Global ? spec : { ...spec, Mode: { Replicated: { Replicas } } }))

const setAvailability =
  Availability =>
  (swarm, { node }) =>
    swarm.changeNode(node, { Availability })
const [drain, pause, activate] = ['drain', 'pause', 'active'].map(setAvailability)

function crash(swarm, { service }) {
  const task = swarm.tasks(service).find(({ Status }) => Status.State === 'running')
  if (task) swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode: 1 })
}

/** node1 answers the readings. The other managers stay on if the quorum needs them. */
function switchOff(swarm, { node }) {
  const managers = swarm.nodes().filter(({ ManagerStatus }) => ManagerStatus)
  const isManager = managers.some(({ Description }) => Description.Hostname === node)
  const reachable = managers.filter(({ ManagerStatus }) => ManagerStatus.Reachability === 'reachable').length
  if (node === 'node1' || (isManager && reachable - 1 <= managers.length / 2)) return
  swarm.switchOff(node)
  swarm.pass(MINUTE_MS)
}

function switchOn(swarm, { node }) {
  swarm.simulator.inject({ kind: 'machine', machine: node, action: 'start' })
  swarm.pass(2 * MINUTE_MS)
}

const removeLabel = swarm => swarm.hasNode('node2') && swarm.changeNode('node2', { Labels: {} })

function deployOften(swarm, event) {
  for (let round = 0; round < 4; round++) {
    force(swarm, event)
    swarm.pass(MINUTE_MS / 2)
  }
}

/** Does `begin`, waits for the duration of the event, and does `end`. */
const between = (begin, end) => (swarm, event) => {
  begin(swarm, event)
  swarm.pass(event.durationMs)
  end(swarm, event)
}

const readCluster = swarm => clusterOf(readingOf(swarm))

/** Events that end by themselves, or are repaired. */
const PAST = {
  'repaired loop': (swarm, event) => {
    deploy(event.durationMs > HOUR_MS ? 'quit:1' : 'crash:1')(swarm, event)
    swarm.pass((event.durationMs > MINUTE_MS ? 12 : 1.5) * (event.crashMs + 6_000))
    rollBack(swarm, event)
  },
  visit: between(drain, (swarm, event) => {
    const others = swarm.nodes().flatMap(({ ID, Spec }) => (Spec.Availability === 'active' ? { node: ID } : []))
    activate(swarm, event)
    for (const other of others) pause(swarm, other)
    force(swarm, event)
    swarm.pass(MINUTE_MS / 2)
    for (const other of others) activate(swarm, other)
  }),
  maintenance: between(drain, activate),
  outage: between(switchOff, switchOn),
  'deploys during an outage': between(switchOff, (swarm, event) => {
    deployOften(swarm, event)
    switchOn(swarm, event)
  }),
  'full history': deployOften,
  'scale to 0': between(
    (swarm, { service }) => scale(swarm, service, 0),
    (swarm, { service }) => scale(swarm, service, SERVICES[service]?.replicas ?? 1),
  ),
  'stop and start': between(
    (swarm, { service }) => swarm.stopStack(service),
    (swarm, { service }) => carryOut(swarm, createStackStart(service, readCluster(swarm))),
  ),
  force,
  crash,
}

const TROUBLE = {
  drain,
  pause,
  'dead node': switchOff,
  'removed node': (swarm, event) => {
    switchOff(swarm, event)
    swarm.call('DELETE', `/nodes/${swarm.idOf(event.node)}`)
  },
  'lost label': removeLabel,
  loop: (swarm, event) => {
    deploy('crash:1')(swarm, event)
    swarm.pass(3 * event.crashMs)
  },
  'missing image': deploy('typo:1'),
  'second build': deploy(`app:1@sha256:${'a'.repeat(64)}`),
  'mistyped constraint': (swarm, { service }) =>
    changeTemplate(swarm, service, ({ Placement }) => ({
      Placement: { ...Placement, Constraints: ['node.labels.sdd==true'] },
    })),
  'more replicas': (swarm, { service }) => scale(swarm, service, 5),
  'scaled to 0': (swarm, { service }) => scale(swarm, service, 0),
  promote: (swarm, { node }) => swarm.changeNode(node, { Role: 'manager' }),
  force,
  crash,
}

/** Runs the first command that `status` advises for a finding of this kind about the service. */
function followFix(swarm, { service }, kind, pattern = /./) {
  const isOwn = ({ name }) => name.split('.')[0] === service
  const advice = reportAdvice(readCluster(swarm)).find(one => one.kind === kind && one.subjects.some(isOwn))
  const command = advice?.commands.find(one => changesSwarm(one) && pattern.test(one))
  if (command) applyCommand(swarm, command)
  swarm.pass(MINUTE_MS)
}

/** Trouble that returns, or comes on top of a fix. `services`: those for which it matters. */
const SECOND_TRIES = {
  'another deploy while one waits': {
    services: ['proxy', 'proxy', 'api', 'pair'],
    play: (swarm, event) => {
      for (const version of event.durationMs > 3 * HOUR_MS ? [2] : [2, 3, 4]) {
        deploy(`app:${version}`)(swarm, event)
        swarm.pass(6_000)
      }
    },
  },
  'a repair that was too small': {
    services: ['db', 'store', 'front'],
    play: (swarm, event) => {
      changeTemplate(swarm, event.service, () => ({ Resources: { Limits: { MemoryBytes: NEEDED_BYTES / 8 } } }))
      swarm.pass(MINUTE_MS)
      followFix(swarm, event, 'crash-loop', /--limit-memory/)
    },
  },
  'a rollback that fails': {
    services: ['db', 'store', 'front'],
    play: (swarm, event) => {
      for (const image of ['crash:1', 'app:2']) {
        deploy(image)(swarm, event)
        swarm.pass(event.durationMs / (image === 'app:2' ? 1 : 100) + MINUTE_MS)
      }
      rollBack(swarm, event)
    },
  },
  'a node that fails again': {
    services: ['db', 'queue', 'store'],
    play: (swarm, event) => {
      switchOff(swarm, event)
      switchOn(swarm, event)
      followFix(swarm, event, 'data-left')
      switchOff(swarm, event)
    },
  },
  'a label that is removed': {
    services: ['store', 'store', 'cache'],
    play: (swarm, event) => {
      removeLabel(swarm)
      swarm.pass(MINUTE_MS)
      if (event.durationMs > HOUR_MS) return
      followFix(swarm, event, 'pending')
      removeLabel(swarm)
    },
  },
  'a node that joins again': {
    services: ['store', 'store', 'db', 'queue'],
    play: (swarm, { node }) => swarm.rejoin(node),
  },
}

/** Lets time pass under the eyes of a dashboard, which keeps the tasks that Swarm deletes. */
function watch(swarm, ms) {
  for (let passed = 0; passed < ms; passed += 5_000) {
    swarm.pass(5_000)
    for (const task of readCluster(swarm).snapshot.tasks) swarm.log.seen.set(task.id, task)
  }
}

const deployWith = (swarm, service, Image, change) =>
  changeTemplate(swarm, service, old => ({ ContainerSpec: { ...old.ContainerSpec, Image }, ...change(old) }))

const TARGETS = ['db', 'db', 'queue', 'store', 'front', 'api', 'agent']

/** Like `SECOND_TRIES`. The last update is the cause of some of these, and only looks like it in others. */
const DEPLOYS = {
  'a bad image and a constraint': {
    services: ['db', 'db', 'queue', 'front'],
    play: (swarm, { service, node }) =>
      deployWith(swarm, service, 'crash:1', ({ Placement }) => ({
        Placement: { ...Placement, Constraints: [...(Placement.Constraints ?? []), `node.hostname==${node}`] },
      })),
  },
  'a good image and a low limit': {
    services: TARGETS,
    play: (swarm, { service }) =>
      deployWith(swarm, service, 'app:2', () => ({ Resources: { Limits: { MemoryBytes: NEEDED_BYTES / 2 } } })),
  },
  'two bad deploys': {
    services: TARGETS,
    play: (swarm, event) => {
      deploy('crash:1')(swarm, event)
      watch(swarm, event.crashMs + MINUTE_MS / 2)
      deployWith(swarm, event.service, event.durationMs > HOUR_MS ? 'typo:1' : 'crash:1', () => ({ ForceUpdate: 99 }))
    },
  },
  'a good update that pauses': { services: TARGETS, play: deploy('stumble:1') },
  'a client whose server goes down': {
    services: ['client'],
    play: (swarm, event) => {
      const hasWorked = event.durationMs > 5 * MINUTE_MS
      if (!hasWorked) switchOff(swarm, { node: 'node3' })
      deploy('app:2')(swarm, event)
      if (!hasWorked) return
      swarm.pass(10 * MINUTE_MS)
      swarm.switchOff('node3')
    },
  },
}

/** Deploys a crashing image, and makes another change while its tasks fail. */
const afterBadDeploy = change => ({
  services: TARGETS,
  play: (swarm, event) => {
    deploy('crash:1')(swarm, event)
    watch(swarm, event.crashMs + MINUTE_MS / 2)
    change(swarm, event)
  },
})

/** Like `DEPLOYS`: a second change during a failure. */
const SECOND_CHANGES = {
  'the same deploy again': afterBadDeploy(deploy('crash:1')),
  'a force update': afterBadDeploy(force),
  'a scale': afterBadDeploy((swarm, { service }) => scale(swarm, service, (SERVICES[service].replicas ?? 1) + 1)),
  'a bad deploy after crashes': {
    services: TARGETS,
    play: (swarm, event) => {
      for (let round = 0; round < 4; round++) {
        if (round === 2 && event.durationMs > HOUR_MS) force(swarm, event)
        else crash(swarm, event)
        watch(swarm, 10_000)
      }
      deploy('crash:1')(swarm, event)
    },
  },
  'a bad deploy while a peer is down': {
    services: ['client'],
    play: (swarm, event) => {
      swarm.switchOff('node3')
      // Some dashboards start only during the outage.
      if (event.durationMs > HOUR_MS) swarm.pass(2 * MINUTE_MS)
      watch(swarm, MINUTE_MS)
      deploy('crash:1')(swarm, event)
      watch(swarm, 15_000)
      if (event.crashMs > 1_000) swarm.simulator.inject({ kind: 'machine', machine: 'node3', action: 'start' })
    },
  },
}

const LAST_CHANGES = { ...DEPLOYS, ...SECOND_CHANGES }

/** The rule about data counts in minutes, hours and days. These durations lie between its limits. */
const duration = fc.constantFrom(40_000, 5 * MINUTE_MS, 20 * MINUTE_MS, 3 * HOUR_MS, 14 * HOUR_MS, 30 * HOUR_MS)

const secondTry = fc
  .constantFrom(...Object.keys(SECOND_TRIES))
  .chain(kind =>
    fc.record({ kind: fc.constant(kind), name: fc.constantFrom(...SECOND_TRIES[kind].services), durationMs: duration }),
  )

/** `node`: `null` for the node of the service's first slot. */
const eventOf = (kinds: object) => ({
  kind: fc.constantFrom(...Object.keys(kinds)),
  service: fc.constantFrom(0, 0, 0, 1, 2),
  node: fc.constantFrom(null, null, null, 'node2', 'node3'),
})

const STATEFUL = ['db', 'wiki', 'queue', 'once', 'etcd', 'pair', 'shard', 'store', 'built']

export const story = fc.record({
  seed: fc.nat(),
  nodes: fc.constantFrom([1, 2], [1, 2], [1, 3], [2, 1], [3, 0], [3, 2], [4, 0]),
  historyLimit: fc.constantFrom(5, 5, 5, 2, 20),
  first: fc.constantFrom('db', 'db', 'wiki', ...STATEFUL, 'api'),
  others: fc.shuffledSubarray(Object.keys(SERVICES), { minLength: 2, maxLength: 2 }),
  ageMs: duration,
  crashMs: fc.constantFrom(1, 3, 8, 25, 55, 70, 150, 400, 1_200, 3_600).map(seconds => seconds * 1_000),
  past: fc.array(fc.record({ ...eventOf(PAST), durationMs: duration, quietMs: duration }), { maxLength: 3 }),
  trouble: fc.array(fc.record(eventOf(TROUBLE)), { maxLength: 2 }),
  retry: fc.option(secondTry, { freq: 2 }),
})

/** A story that ends with a move of an old service with data. Few other stories do. */
export const storyOfMove = fc
  .record({
    base: story,
    first: fc.constantFrom('db', 'wiki', 'queue', 'once'),
    ageMs: fc.constantFrom(3 * HOUR_MS, 14 * HOUR_MS, 30 * HOUR_MS),
    kind: fc.constantFrom('drain', 'dead node'),
  })
  .map(({ base, kind, ...fields }) => ({
    ...base,
    ...fields,
    trouble: [{ kind, service: 0, node: null }],
    retry: null,
  }))

/** A story that ends with a deploy or a second change, and the time after it. */
export const storyOfDeploy = fc
  .record({
    base: story,
    kind: fc.constantFrom(...Object.keys(LAST_CHANGES)),
    nodes: fc.constantFrom([1, 2], [1, 3], [3, 0], [3, 2]),
    crashMs: fc.constantFrom(1_000, 1_000, 3_000, 8_000, 25_000, 70_000),
    durationMs: duration,
    watchMs: fc.constantFrom(15_000, MINUTE_MS, 3 * MINUTE_MS),
    index: fc.nat(),
  })
  .map(({ base, kind, nodes, crashMs, index, ...times }) => ({
    ...base,
    nodes,
    crashMs,
    past: base.past.slice(0, 1),
    trouble: [],
    retry: null,
    lastDeploy: { kind, name: LAST_CHANGES[kind].services[index % LAST_CHANGES[kind].services.length], ...times },
  }))

export function playStory({
  seed,
  nodes: [managers, workers],
  historyLimit,
  first,
  others,
  ageMs,
  crashMs,
  past,
  trouble,
  retry,
  lastDeploy = null,
}) {
  const swarm = watchWorld(
    simulatedSwarm({ seed, managers, workers, strangers: 1, images: createImages(crashMs) }).simulator.world,
  )
  const services = [
    ...new Set([first, ...others, ...(first === 'store' ? ['cache'] : []), ...(retry ? [retry.name] : [])]),
  ]
  if (lastDeploy)
    services.push(
      ...[lastDeploy.name, ...(lastDeploy.name === 'client' ? ['server'] : [])].filter(
        name => !services.includes(name),
      ),
    )
  const resolve = event => {
    const service = services[event.service % services.length]
    const task = swarm.tasks(service).find(({ Status }) => Status.State === 'running')
    const node = event.node ?? (task ? swarm.hostnameOf(task.NodeID) : 'node2')
    return { ...event, crashMs, service, node: swarm.hasNode(node) ? node : 'node1' }
  }
  setHistoryLimit(swarm, historyLimit)
  swarm.changeNode('node2', { Labels: LABELS })
  if (services.includes('client')) swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' })
  for (const name of services) swarm.create(createSpec(name))
  swarm.pass(ageMs)
  for (const event of past) {
    PAST[event.kind](swarm, resolve(event))
    swarm.pass(event.quietMs)
  }
  if (retry) {
    SECOND_TRIES[retry.kind].play(swarm, resolve({ ...retry, service: services.indexOf(retry.name), node: null }))
    swarm.pass(retry.durationMs < MINUTE_MS ? 15_000 : 2 * MINUTE_MS)
  }
  for (const event of retry ? trouble.slice(1) : trouble) {
    TROUBLE[event.kind](swarm, resolve(event))
    swarm.pass(2 * MINUTE_MS)
  }
  if (lastDeploy) {
    swarm.log.hasClient = lastDeploy.name === 'client'
    LAST_CHANGES[lastDeploy.kind].play(
      swarm,
      resolve({ ...lastDeploy, service: services.indexOf(lastDeploy.name), node: null }),
    )
    watch(swarm, lastDeploy.watchMs)
  }
  return swarm
}

/** The cluster as `status` reads it, and as a dashboard has it that has watched the last deploy. */
export function listViews({ log }, cluster) {
  const lastTasksByService = Map.groupBy(log.seen.values(), ({ serviceId }) => serviceId)
  return log.seen.size === 0 ? [cluster] : [cluster, { ...cluster, lastTasksByService }]
}

/** Whether the tasks of a template end by themselves, or never start. */
export const isBadVersion = ({ ContainerSpec, Resources }) =>
  /^(?:crash|quit|typo)/.test(ContainerSpec.Image) || Number(Resources?.Limits?.MemoryBytes) < NEEDED_BYTES

/**
 * Drives a world, and logs its tasks, also those that Swarm deletes. `log.tasks`, by ID: each task with the times `from`
 * and `to` of its run, which are `null` until they have come. `log.stops`, by service: the last stop of its stack.
 * `log.rejoined`: the machines that have left and joined again. `log.seen`: the tasks that `watch` has read.
 */
export function watchWorld(
  world,
  log = { tasks: new Map(), stops: new Map(), rejoined: new Set(), seen: new Map(), hasClient: false },
) {
  const hostnameOf = id => world.swarms.s0.nodes[id]?.description.hostname
  const endRun = task => {
    if (task.from !== null) task.to ??= world.now
  }
  const logTask = ({ before, after }) => {
    const { id, serviceName, slot, spec, nodeId } = after ?? before
    const volume = spec.ContainerSpec.Mounts?.[0].Source.replace('{{.Task.Slot}}', slot)
    const task = log.tasks.get(id) ?? { service: serviceName, slot, volume, createdAt: world.now, from: null, to: null }
    log.tasks.set(id, task)
    task.node ??= hostnameOf(nodeId)
    task.isBadVersion = isBadVersion(spec)
    task.isListed = after !== null
    if (after?.status.state === 'running') task.from ??= world.now
    else endRun(task)
  }
  const loseTasks = machine => {
    for (const task of log.tasks.values()) {
      if (task.node !== machine) continue
      task.hasLostNode = true
      endRun(task)
    }
  }
  // A machine that has joined again has two entries.
  const idOf = name => Object.keys(world.swarms.s0.nodes).findLast(id => hostnameOf(id) === name) ?? name
  const swarm = driveSwarm(
    createSimulator(world, (_, changes) => {
      for (const change of changes) if (change.kind === 'task') logTask(change)
    }),
  )
  const listRunning = name =>
    [...log.tasks].flatMap(([id, { service, from, to }]) =>
      service === name && from !== null && to === null ? id : [],
    )
  const passWithClient = ms => {
    for (let passed = 0; passed < ms; passed += 3_000) {
      swarm.pass(3_000)
      if (listRunning('server').length > 0) continue
      for (const taskId of listRunning('client'))
        swarm.simulator.inject({ kind: 'kill-container', taskId, exitCode: 1 })
    }
  }
  return {
    ...swarm,
    log,
    pass: ms => (log.hasClient ? passWithClient(ms) : swarm.pass(ms)),
    hostnameOf,
    hasNode: name => Object.keys(world.swarms.s0.nodes).some(id => hostnameOf(id) === name),
    copy: () => watchWorld(structuredClone(world), structuredClone(log)),
    idOf,
    changeNode: (name, change) => swarm.changeNode(idOf(name), change),
    switchOff: machine => {
      swarm.simulator.inject({ kind: 'machine', machine, action: 'poweroff' })
      loseTasks(machine)
    },
    /** A worker leaves the swarm and joins again. It keeps its volumes, and loses its ID and its labels. */
    rejoin: machine => {
      if (swarm.call('GET', `/nodes/${idOf(machine)}`).value.Spec.Role !== 'worker') return
      swarm.begin('POST', '/swarm/leave', undefined, machine)
      loseTasks(machine)
      swarm.pass(MINUTE_MS / 4)
      log.rejoined.add(machine)
      const JoinToken = swarm.call('GET', '/swarm').value.JoinTokens.Worker
      swarm.begin(
        'POST',
        '/swarm/join',
        { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['10.0.1.1:2377'], JoinToken },
        machine,
      )
      swarm.pass(MINUTE_MS)
    },
    stopStack: name => {
      carryOut(swarm, createStackStop(name, readCluster(swarm)))
      const { Labels } = swarm.call('GET', `/services/${name}`).value.Spec
      log.stops.set(name, { at: world.now, nodes: Labels['swarmtop.data-nodes']?.split(',') ?? [] })
    },
  }
}
