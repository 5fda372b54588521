import type { ApiInfo } from '../../../source/swarm/api/info.ts'
import type { ApiNetwork } from '../../../source/swarm/api/network.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { createSwarm } from './create-swarm.ts'
import { docker, runDocker } from './docker.ts'
import { ask } from './read-api.ts'
import { type Reading, readSwarm } from './reading.ts'
import type { Start } from './script.ts'
import { findMachine, type Target, type TargetMachine } from './target.ts'

/** Makes a swarm that has been played with as the next script wants it: mended when that is enough, else made anew. */
export async function reset(target: Target, start: Start): Promise<void> {
  await Promise.all(target.machines.map(({ name }) => target.strike('heal', name)))
  await Promise.all(
    target.machines.filter(({ name }) => !target.isRunning(name)).map(({ name }) => target.strike('start', name)),
  )
  const first = start.managers[0]
  const isMended = first !== undefined && (await isMendable(target, start)) && (await mend(findMachine(target, first)))
  if (isMended) return
  await Promise.all(target.machines.map(leave))
  await createSwarm(target, start)
}

/** The same nodes in the same roles, all well, led by whom a new swarm would be led by, and without published ports. */
async function isMendable(target: Target, { managers, workers }: Start): Promise<boolean> {
  const first = findMachine(target, managers[0] ?? '')
  const nodes = await ask<readonly ApiNode[]>(first, '/nodes').catch(() => [])
  const networks = await ask<readonly ApiNetwork[]>(first, '/networks').catch(() => [])
  if (networks.some(({ Ingress }) => Ingress)) return false
  const isAsWanted = nodes.every(({ Description, Spec, Status, ManagerStatus }) => {
    const name = Description?.Hostname ?? ''
    const isWell = Status?.State === 'ready' && (ManagerStatus?.Leader === true) === (name === first.name)
    return isWell && (Spec?.Role === 'manager' ? managers : workers).includes(name)
  })
  return isAsWanted && nodes.length === managers.length + workers.length
}

/** Tasks of a job that was removed may stay for ever; then only a new swarm is a clean one. */
async function mend(manager: TargetMachine): Promise<boolean> {
  const { nodes, services } = await readSwarm([manager])
  if (services.length > 0) await docker(manager, 'service', 'rm', ...services.map(({ ID }) => ID))
  for (const { ID, Spec } of nodes) {
    const labels = Object.keys(Spec?.Labels ?? {}).flatMap(label => ['--label-rm', label])
    const isChanged = Spec?.Availability !== 'active' || labels.length > 0
    if (isChanged) await docker(manager, 'node', 'update', '--availability', 'active', ...labels, ID)
  }
  await docker(manager, 'swarm', 'update', '--task-history-limit', '5')
  const limits = { until: hasNoTasks, limitMs: 20_000 }
  const isEmpty = await waitFor('the tasks to be gone', () => readSwarm([manager]), limits).then(
    hasNoTasks,
    () => false,
  )
  if (isEmpty) await removeObjects(manager)
  return isEmpty
}

/** The networks of the swarm itself, and of each engine, stay. */
async function removeObjects(manager: TargetMachine): Promise<void> {
  for (const kind of ['secret', 'config', 'network'] as const) {
    const filter = kind === 'network' ? ['--filter', 'driver=overlay', '--filter', 'type=custom'] : []
    const names = (await docker(manager, kind, 'ls', ...filter, '--format', '{{.Name}}')).split('\n')
    const own = names.filter(name => name !== '' && name !== 'ingress')
    if (own.length > 0) await docker(manager, kind, 'rm', ...own)
  }
}

function hasNoTasks({ tasks }: Reading): boolean {
  return tasks.length === 0
}

/** An engine may fail to leave at first. It keeps networks, whose addresses the next swarm would use again. */
async function leave(machine: TargetMachine): Promise<void> {
  await waitFor(`${machine.name} to be in no swarm`, async () => {
    await runDocker(machine, ['swarm', 'leave', '--force'])
    const { Swarm } = await ask<ApiInfo>(machine, '/info')
    return Swarm?.LocalNodeState === 'inactive'
  })
  await runDocker(machine, ['network', 'prune', '--force'])
}
