import { once } from 'node:events'
import { request } from 'node:http'
import { waitFor } from '../../helpers/process/wait-for.ts'
import type { Lab } from './lab.ts'

export type SwarmOptions = {
  readonly managers: number
  /** How many machines join, all unless given. */
  readonly nodes?: number
  /** Whether services can publish ports. */
  readonly hasIngress?: boolean
}

/** Makes one swarm of the first `nodes` machines; the first `managers` of them are managers, `node1` leads. */
export async function formSwarm(
  lab: Lab,
  { managers, nodes = lab.machines.length, hasIngress = false }: SwarmOptions,
): Promise<void> {
  const [first, ...others] = lab.machines.slice(0, nodes)
  if (first === undefined) throw new Error('a swarm needs a machine')
  await lab.docker(first.name, 'swarm', 'init', '--advertise-addr', first.address)
  if (!hasIngress) await removeIngress(lab.socket(first.name))
  const join = async (machine: string, role: string): Promise<string> => {
    const token = await lab.docker(first.name, 'swarm', 'join-token', '--quiet', role)
    return lab.docker(machine, 'swarm', 'join', '--token', token, first.address)
  }
  const workers = others.slice(managers - 1)
  await Promise.all(workers.map(machine => join(machine.name, 'worker')))
  for (const machine of others.slice(0, managers - 1)) await join(machine.name, 'manager')
  await waitFor('every node to be ready', () => nodeStates(lab, first.name), {
    until: states =>
      states.length === nodes &&
      states.every(state => state.status === 'Ready') &&
      states.filter(state => state.manager === 'Leader' || state.manager === 'Reachable').length === managers,
  })
}

/**
 * Removes the network of published ports, which few tests use: its load balancer costs each node more processor time than
 * joining the swarm. `docker network rm` would ask first.
 */
export async function removeIngress(socketPath: string): Promise<void> {
  const call = request({ socketPath, path: '/networks/ingress', method: 'DELETE' }).end()
  const [response] = await once(call, 'response')
  response.resume()
  if (response.statusCode !== 204) throw new Error(`the ingress network cannot be removed: ${response.statusCode}`)
}

export type NodeState = {
  readonly name: string
  readonly status: string
  readonly availability: string
  /** `Leader`, `Reachable`, `Unreachable`, or `''` for a worker. */
  readonly manager: string
}

/** What `docker node ls` says on this machine, by host name. */
export async function nodeStates(lab: Lab, machine: string): Promise<readonly NodeState[]> {
  const format = '{{.Hostname}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}'
  const lines = (await lab.docker(machine, 'node', 'ls', '--format', format)).split('\n').sort()
  return lines.map(line => {
    const [name = '', status = '', availability = '', manager = ''] = line.split('|')
    return { name, status, availability, manager }
  })
}

/** The state of one node as `docker node ls` on `machine` says it. */
export async function nodeState(lab: Lab, machine: string, name: string): Promise<NodeState | undefined> {
  return (await nodeStates(lab, machine)).find(state => state.name === name)
}
