import assert from 'node:assert/strict'
import { test } from 'node:test'
import Docker from 'dockerode'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { newSwarm } from './lab/process-lab.ts'

/* node1 to node3 are managers, and node1 leads. node3 never fails. Zone a has two managers. */

const ZONES = { node1: 'a', node2: 'a', node3: 'c', node4: 'b', node5: 'b' }

for (const { what, name, lost, zones = ZONES } of [
  { what: 'a worker', name: 'node4', lost: ['node4'] },
  { what: 'the leader', name: 'node1', lost: ['node1'] },
  { what: 'a zone', name: 'zone b', lost: ['node2', 'node5'], zones: { ...ZONES, node2: 'b', node4: 'a' } },
]) {
  test(`the loss of ${what} has the predicted effects`, async t => {
    const { manager, predict, switchOff, listContainers, hasData } = await prepare(lost[0], zones)
    const predicted = await predict(name)
    const before = await listContainers()
    const leaderBefore = (await manager.listNodes()).find(node => node.ManagerStatus?.Leader).ID
    const failedAt = await switchOff(lost)
    const { nodes, tasks } = await waitUntilSettled(manager, lost)
    const after = await listContainers()

    const keepsData = await hasData()
    const observed = Object.entries(before).flatMap(([service, containers]) => {
      const count = after[service]?.length ?? 0
      const effect = [
        count === 0 && 'stays-down',
        service === 'files' && !keepsData && 'without-data',
        service !== 'agent' && count < containers.length && 'stays-short',
        containers.every(({ node }) => lost.includes(node)) && 'interrupted',
      ].find(Boolean)
      return effect ? `${service} ${effect} ${count}/${containers.length}` : []
    })
    t.diagnostic(observed.join(', '))
    assert.deepEqual(formatEffects(predicted), observed.toSorted())
    assert.equal(observed.length, 6)
    assert.deepEqual([predicted.lost, predicted.result], [lost, 'harmful'])

    const voters = nodes.filter(node => node.ManagerStatus?.Reachability === 'reachable')
    const { hasQuorum, reachable, losesLeader } = predicted.quorum
    assert.deepEqual(
      [hasQuorum, reachable, losesLeader],
      [true, voters.length, voters.find(node => node.ManagerStatus.Leader).ID !== leaderBefore],
    )

    const services = await manager.listServices()
    const tasksOf = service =>
      tasks.filter(({ ServiceID }) => ServiceID === services.find(({ Spec }) => Spec.Name === service).ID)
    const impactOn = service => predicted.services.find(impact => impact.name === service)
    for (const [service, cause, error] of [
      ['db', /it needs node.labels.disk==ssd/, /constraints not satisfied/],
      ['proxy', /port 8080\/tcp is used/, /host-mode port already in use/],
      ['search', /no node has room/, /insufficient resources/],
    ]) {
      assert.match(impactOn(service).cause, cause)
      assert.match(tasksOf(service).find(({ Status }) => Status.State === 'pending').Status.Err, error)
    }
    const ratio = (Date.parse(tasksOf('cache')[0].Status.Timestamp) - failedAt) / impactOn('cache').downMs
    t.diagnostic(`cache was down for ${ratio.toFixed(2)} times the predicted ${impactOn('cache').downMs} ms`)
  })
}

test('without the zone of two managers, the other tasks keep running and none is replaced', async () => {
  const { manager, predict, switchOff, listContainers } = await prepare('node1', ZONES)
  const predicted = await predict('zone a')
  const before = await listContainers()
  await switchOff(['node1', 'node2'])
  await waitFor('the loss of the quorum', () =>
    manager.listNodes().then(
      () => false,
      ({ message }) => /does not have a leader/.test(message),
    ),
  )
  const after = await listContainers()
  const observed = Object.entries(before).flatMap(([service, { length }]) => {
    const count = after[service]?.length ?? 0
    return service === 'agent' || count === length
      ? []
      : `${service} ${count === 0 ? 'stays-down' : 'stays-short'} ${count}/${length}`
  })
  assert.deepEqual([predicted.quorum.hasQuorum, formatEffects(predicted)], [false, observed.toSorted()])
})

const formatEffects = ({ services }) =>
  services.map(({ name, effect, before, after }) => `${name} ${effect} ${after}/${before}`).toSorted()

/** Eight services. Those with one replica run on `victim`. */
async function prepare(victim: string, zones: typeof ZONES) {
  const lab = await newSwarm()
  const docker = (words: string) => lab.docker('node3', ...words.split(' '))
  // A request that was forwarded to a dead leader hangs for minutes.
  const manager = new Docker({ socketPath: lab.socket('node3'), timeout: 10_000 })
  const create = (...all: string[]) =>
    Promise.all(
      all.map(flags =>
        docker(`service create --quiet --no-resolve-image --stop-grace-period 1s --name ${flags} swarmtop-lab:1`),
      ),
    )
  const others = Object.keys(zones).filter(node => node !== victim)
  for (const [node, zone] of Object.entries(zones)) await docker(`node update --label-add zone=${zone} ${node}`)
  await docker(`node update --label-add disk=ssd ${victim}`)
  for (const node of others) await docker(`node update --availability pause ${node}`)
  // Volumes outlast a swarm.
  const volume = `files-${(await manager.swarmInspect()).ID}`
  await create('db --constraint node.labels.disk==ssd', 'cache', `files --mount source=${volume},target=/data`)
  for (const node of others) await docker(`node update --availability active ${node}`)
  await create(
    'web --replicas 6 --placement-pref spread=node.labels.zone',
    'agent --mode global',
    'proxy --replicas 5 --publish mode=host,target=80,published=8080',
    `search --replicas 5 --reserve-memory ${Math.round((await manager.info()).MemTotal * 0.6)}`,
    'batch --replicas 5 --restart-condition none',
  )

  /** Asks the engines that are on, because the managers still list the tasks of the others. */
  const listContainers = async () => {
    const lists = Object.keys(zones)
      .filter(lab.isRunning)
      .map(async node =>
        (await new Docker({ socketPath: lab.socket(node) }).listContainers()).map(({ Id, Labels }) => ({
          node,
          id: Id,
          service: Labels['com.docker.swarm.service.name'],
        })),
      )
    return Object.groupBy((await Promise.all(lists)).flat(), ({ service }) => service)
  }
  const runInFiles = async (...words: string[]) => {
    const [{ node, id }] = (await listContainers()).files
    return lab.docker(node, 'exec', id, ...words)
  }
  await runInFiles('sh', '-c', 'echo > /data/orders')
  return {
    manager,
    listContainers,
    hasData: async () => (await runInFiles('sh', '-c', 'echo /data/*')) === '/data/orders',
    predict: async (name: string) => {
      const { code, out, error } = await swarmtop(['what-if', '--json', ...onSockets(lab.socket('node3'))]).run()
      assert.deepEqual([code, error], [1, ''])
      return JSON.parse(out).cases.find(one => one.name === name)
    },
    switchOff: async (nodes: readonly string[]) => {
      const at = Date.now()
      await Promise.all(nodes.map(node => lab.poweroff(node)))
      return at
    },
  }
}

/** The lost nodes are down, and each wanted task runs on another node or finds none. */
function waitUntilSettled(manager: Docker, lost: readonly string[]) {
  const read = async () => ({
    nodes: await manager.listNodes(),
    tasks: (await manager.listTasks()).filter(({ DesiredState }) => ['ready', 'running'].includes(DesiredState)),
  })
  const isSettled = ({ nodes, tasks }) =>
    nodes.every(
      ({ Description, Status }) => Status.State === (lost.includes(Description.Hostname) ? 'down' : 'ready'),
    ) &&
    tasks.every(({ NodeID, Status }) =>
      Status.State === 'pending'
        ? Status.Err
        : Status.State === 'running' && nodes.find(({ ID }) => ID === NodeID).Status.State === 'ready',
    )
  return waitFor('the replacements', () => read().catch(() => null), {
    until: state => state !== null && isSettled(state),
  })
}
