import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readdir, rm, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { test } from 'node:test'
import Docker from 'dockerode'
import { loadSimulationStart } from '../../../source/connections/load-scenario.ts'
import { type Simulation, serveWorld } from '../../../source/simulator/server/serve.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('a simulation has one socket per machine, for its owner only, and removes them at its end', async context => {
  const directory = temporaryFolder(context)
  const simulation = await serveQuietDay(join(directory, 'sockets'))
  atEnd(context, simulation.close)

  assert.deepEqual(
    simulation.sockets.map(({ machine }) => machine),
    ['node1', 'node2', 'node3', 'node4', 'node5'],
  )
  assert.equal((await stat(join(directory, 'sockets'))).mode & 0o777, 0o700)
  const paths = [simulation.control, ...simulation.sockets.map(({ path }) => path)]
  for (const path of paths) assert.equal((await stat(path)).mode & 0o777, 0o600)

  await simulation.close()
  assert.deepEqual(await readdir(join(directory, 'sockets')), [])
})

test('the error names a directory that cannot be created, and a long path creates nothing', async context => {
  const directory = temporaryFolder(context)
  await writeFile(join(directory, 'file'), '')
  // macOS has no /proc, and its root folder is read-only.
  await assert.rejects(serveQuietDay('/proc/nobody/makes/this'), /^Error: Can't create .*: (ENOENT|EROFS)/)
  await assert.rejects(serveQuietDay(join(directory, 'file')), /is not a folder/)
  await assert.rejects(serveQuietDay(join(directory, 'file', 'below')), /is not a folder/)
  await assert.rejects(serveQuietDay(join(directory, 'a'.repeat(100))), /longer than 10[37] bytes/)
  assert.deepEqual(await readdir(directory), ['file'])
})

test('a folder serves one simulation at a time', async context => {
  const { directory } = await servedWorld(context)
  await assert.rejects(
    serveQuietDay(directory),
    /A simulation is already running in .*: stop it, or use another folder/,
  )
})

test('all services of the default scenario run from the beginning', async context => {
  const simulation = await serveQuietDay(temporaryFolder(context))
  atEnd(context, simulation.close)
  const docker = connect(simulation)
  const services = await docker.listServices({ status: true })
  assert.ok(services.length >= 6)
  for (const { Spec, ServiceStatus } of services) {
    assert.equal(ServiceStatus?.RunningTasks, ServiceStatus?.DesiredTasks, Spec?.Name)
  }
  const info = await docker.info()
  assert.deepEqual(info.Labels.slice(0, -1), [
    'swarmtop.simulation=quiet-day',
    `swarmtop.control=${simulation.control}`,
  ])
  assert.match(info.Labels.at(-1), /^swarmtop\.scenario-id=\w{12}$/)
  assert.equal(String(await docker.ping()), 'OK')
})

test('dockerode creates a service, drains a node and receives the event, as with an engine', async context => {
  const simulation = await serveWorld(simulatedSwarm().simulator, { speed: 100, directory: temporaryFolder(context) })
  atEnd(context, simulation.close)
  const docker = connect(simulation)
  const events = await docker.getEvents({ filters: { scope: ['swarm'], type: ['node'] } })

  await docker.createService(optionsOf(serviceSpec('web', { replicas: 5 })))
  await waitUntil(async () => (await listRunningTasks(docker)).length === 5)

  const node5 = (await docker.listNodes()).find(node => node.Description?.Hostname === 'node5')
  assert.ok(node5)
  const drained = { version: node5.Version?.Index, ...node5.Spec, Availability: 'drain' }
  await docker.getNode(node5.ID).update(drained)
  const [chunk] = await once(events, 'data')
  assert.equal(JSON.parse(String(chunk)).Actor.Attributes['availability.new'], 'drain')

  await waitUntil(async () => {
    const tasks = await listRunningTasks(docker)
    return tasks.length === 5 && tasks.every(task => task.NodeID !== node5.ID)
  })
  await assert.rejects(async () => await docker.getNode(node5.ID).update(drained), {
    statusCode: 500,
    json: { message: 'rpc error: code = Unknown desc = update out of sequence' },
  })
})

test('long URLs are accepted, because dockerode sends specs in them', async context => {
  const simulation = await serveWorld(simulatedSwarm().simulator, { speed: 1, directory: temporaryFolder(context) })
  atEnd(context, simulation.close)
  const docker = connect(simulation)
  const spec = { ...serviceSpec('web'), Labels: { note: 'x'.repeat(50_000) } }
  const { id } = await docker.createService(optionsOf(spec))
  await docker.getService(id).update({ version: (await docker.getService(id).inspect()).Version.Index, ...spec })
})

test('only a socket that no process uses is replaced', async context => {
  const directory = temporaryFolder(context)
  const { simulator } = simulatedSwarm({ managers: 1, workers: 0 })
  const path = join(directory, 'node1.sock')

  await writeFile(path, 'precious')
  await assert.rejects(serveWorld(simulator, { speed: 1, directory }), /is not a socket/)
  await rm(path)

  const other = createServer().listen(path)
  await once(other, 'listening')
  await assert.rejects(serveWorld(simulator, { speed: 1, directory }), /in use/)
  other.close()
  await once(other, 'close')

  const simulation = await serveWorld(simulator, { speed: 1, directory })
  assert.equal((await connect(simulation).listNodes()).length, 1)
  await simulation.close()
})

async function serveQuietDay(directory: string): Promise<Simulation> {
  const loaded = await loadSimulationStart('quiet-day')
  assert.ok(loaded.ok)
  return serveWorld(loaded.start.createSimulator(1, Date.UTC(2026, 10, 21, 12)), { seed: 1, speed: 1, directory })
}

/** dockerode's types require more fields than the API does. */
function optionsOf(spec: ApiServiceSpec): Docker.CreateServiceOptions {
  return spec as unknown as Docker.CreateServiceOptions
}

function connect(simulation: Simulation): Docker {
  return new Docker({ socketPath: simulation.sockets[0]?.path ?? '' })
}

async function listRunningTasks(docker: Docker): Promise<readonly { readonly NodeID: string }[]> {
  const tasks = await docker.listTasks({ filters: { service: ['web'] } })
  return tasks.filter(task => task.Status?.State === 'running')
}

/** Repeats the check without a limit. A test whose condition never becomes true ends by its own time limit. */
async function waitUntil(isTrue: () => Promise<boolean>): Promise<void> {
  while (!(await isTrue())) await new Promise(resolve => setImmediate(resolve))
}
