import type { ApiNode } from '../../../source/swarm/api/node.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { removeIngress } from '../lab/swarm.ts'
import { docker } from './docker.ts'
import { ask } from './read-api.ts'
import type { Start } from './script.ts'
import { findMachine, type Target } from './target.ts'

/** Makes a swarm of machines that are in none. */
export async function createSwarm(target: Target, { managers, workers }: Start): Promise<void> {
  const [first, ...others] = managers.map(name => findMachine(target, name))
  if (first === undefined) return
  await docker(first, 'swarm', 'init', '--advertise-addr', first.address)
  await removeIngress(first.socket)
  const join = async (machine: ReturnType<typeof findMachine>, role: string): Promise<string> => {
    const token = await docker(first, 'swarm', 'join-token', '--quiet', role)
    return docker(machine, 'swarm', 'join', '--token', token, first.address)
  }
  await Promise.all(workers.map(name => join(findMachine(target, name), 'worker')))
  for (const machine of others) await join(machine, 'manager')
  await waitFor('every node to be ready', () => ask<readonly ApiNode[]>(first, '/nodes'), {
    until: nodes =>
      nodes.length === managers.length + workers.length &&
      nodes.every(({ Status }) => Status?.State === 'ready') &&
      nodes.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'reachable').length === managers.length,
  })
}
