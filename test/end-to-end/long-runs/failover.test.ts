import assert from 'node:assert/strict'
import { connect, createServer, type Socket } from 'node:net'
import { type TestContext, test } from 'node:test'
import { findSource } from '../../../source/connections/find-source.ts'
import type { Program } from '../../../source/dashboard/runtime/program.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import { openControl } from '../../../source/engine/open-control.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { callSocket, type ServedWorld, servedWorld } from '../../helpers/servers/served-world.ts'
import { driveSwarm, emptyScenario, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { enginesAt, startDashboard } from '../../helpers/start-dashboard.ts'

/** Elections pass quickly, and a machine that is busy with other tests has time enough. */
const SPEED = 10

function when(program: Program, is: (state: State) => boolean): Promise<State> {
  return new Promise(resolve => {
    const look = (state: State) => {
      if (!is(state)) return
      leave()
      resolve(state)
    }
    const leave = program.subscribe(look)
    look(program.state())
  })
}

const isLive = ({ swarm: { polling, reading } }: State): boolean =>
  polling.link.kind === 'live' && reading !== null && reading.host === polling.host

/** Whether the dashboard knows this machine as the leader, by a manager that answers. */
const isLedBy =
  (...names: readonly string[]) =>
  (state: State): boolean =>
    isLive(state) && names.includes(state.swarm.reading?.cluster.quorum.leader?.name ?? '')

const hasManagers =
  (count: number) =>
  (state: State): boolean =>
    isLive(state) && state.swarm.reading?.cluster.quorum.reachable === count && state.swarm.simulation?.status !== null

const servingHost = ({ settings, swarm: { polling } }: State): string => settings.hosts[polling.host] ?? ''

async function changeRole(socket: string, name: string, Role: 'manager' | 'worker'): Promise<void> {
  const { Spec, Version } = JSON.parse((await callSocket(socket, 'GET', `/nodes/${name}`)).body)
  const path = `/nodes/${name}/update?version=${Version.Index}`
  assert.equal((await callSocket(socket, 'POST', path, JSON.stringify({ ...Spec, Role }))).status, 200)
}

const kill = async (control: string, machine: string): Promise<void> => {
  assert.ok((await openControl(control).changeMachine(machine, 'kill', new AbortController().signal)).ok)
}

test('the first leader of a simulation dies, and those that were promoted go on', async context => {
  const found = await findSource({ kind: 'simulator', scenario: 'high-availability', seed: 1, speed: SPEED })
  assert.ok(found.ok)
  const { loop: program } = await startDashboard(context, { source: found.source }, { intervalMs: 200 })
  const { settings } = await when(program, isLive)
  const [socket = ''] = settings.hosts.map(host => host.slice('unix://'.length))
  await changeRole(socket, 'aws-node2', 'manager')
  await changeRole(socket, 'aws-node3', 'manager')
  await when(program, hasManagers(3))
  await kill(settings.controlSockets?.[0] ?? '', 'aws-node1')
  const after = await when(program, isLedBy('aws-node2', 'aws-node3'))
  assert.match(servingHost(after), /aws-node[23]\.sock$/)
})

test('a manager of a simulation beside is demoted, and the others are asked', async context => {
  const world = await servedWorld(context, simulatedSwarm({ epochMs: Date.now() }).simulator, SPEED)
  const path = world.pathOf('node2')
  const { loop: program } = await startDashboard(context, { source: enginesAt([path]) }, { intervalMs: 200 })
  await when(program, state => hasManagers(3)(state) && state.settings.hosts.length === 3)
  await changeRole(world.pathOf('node1'), 'node2', 'worker')
  const after = await when(program, state => hasManagers(2)(state) && state.swarm.polling.host > 0)
  assert.match(servingHost(after), /node[13]\.sock$/)
  await changeRole(world.pathOf('node1'), 'node2', 'manager')
  assert.equal(
    servingHost(await when(program, state => isLive(state) && state.swarm.polling.host === 0)),
    `unix://${path}`,
  )
})

/** Managers whose engines listen on one port of 127.0.0.1, 127.0.0.2 and so on, as in a swarm that is reached by TCP. */
async function onTcp(context: TestContext): Promise<{ readonly world: ServedWorld; readonly endpoint: Endpoint }> {
  const scenario = emptyScenario({ managers: 3, workers: 0 })
  const machines = scenario.machines.map((machine, index) => ({ ...machine, address: `127.0.0.${index + 1}` }))
  const swarm = driveSwarm(createSimulator(buildWorld({ ...scenario, machines }, 1, Date.now())))
  // The engines must look real, because the addresses of a simulation are never tried.
  for (const { engineLabels } of Object.values(swarm.simulator.world.machines))
    delete engineLabels['swarmtop.simulation']
  const world = await servedWorld(context, swarm.simulator, SPEED)
  let port = 0
  for (const { name, address } of machines) port = await forward(context, world.pathOf(name), address, port)
  const name = `tcp://127.0.0.1:${port}`
  const endpoint = { kind: 'tcp', name, context: '', host: '127.0.0.1', port, basePath: '', tls: null } as const
  return { world, endpoint }
}

/** Gives the port, which is any where it is 0. */
async function forward(context: TestContext, path: string, host: string, port: number): Promise<number> {
  const open = new Set<Socket>()
  const server = createServer(socket => {
    const engine = connect(path)
    for (const [one, other] of [
      [socket, engine],
      [engine, socket],
    ] as const) {
      open.add(one)
      one.on('error', () => {})
      one.on('close', () => other.destroy())
      one.pipe(other)
    }
  })
  await new Promise<void>(resolve => server.listen(port, host, resolve))
  atEnd(context, () => {
    server.close()
    for (const socket of open) socket.destroy()
  })
  const address = server.address()
  assert.ok(typeof address === 'object' && address !== null)
  return address.port
}

test('the only named host dies, and another manager is found at its address until it is back', async context => {
  const { world, endpoint } = await onTcp(context)
  const { loop: program } = await startDashboard(context, { source: enginesAt([endpoint]) }, { intervalMs: 200 })
  await when(program, state => isLedBy('node1')(state) && state.settings.hosts.length === 3)
  await kill(world.control, 'node1')
  const after = await when(program, isLedBy('node2', 'node3'))
  assert.match(servingHost(after), /^tcp:\/\/127\.0\.0\.[23]:\d+$/)
  await openControl(world.control).changeMachine('node1', 'start', new AbortController().signal)
  assert.equal(
    servingHost(await when(program, state => isLive(state) && state.swarm.polling.host === 0)),
    endpoint.name,
  )
})
