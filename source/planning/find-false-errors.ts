import { newRecord } from '../basics/objects.ts'
import { CONTAINER_STAGES, listContainerErrors } from '../simulator/agent/check-container.ts'
import type { StoredTask } from '../simulator/state/objects.ts'
import { tasksOfService } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { machineOfNode, type World } from '../simulator/state/world.ts'
import { MASK, NOT_RECORDED } from '../swarm/masking/masking.ts'

/**
 * Finds the errors that simulated nodes would report for a service, and real nodes would not, by service ID. A real
 * engine can have other rules, and a recording other values. An error is false if a task has started with that setting,
 * or if it quotes a masked value.
 */
export function findFalseErrors(world: World, swarm: Swarm): Readonly<Record<string, readonly string[]>> {
  const anyMachine = Object.values(world.machines).find(({ os }) => os === 'linux')
  const listErrors = (task: Parameters<typeof listContainerErrors>[2]) => {
    const machine = machineOfNode(world, swarm, task.nodeId) ?? anyMachine
    return machine ? CONTAINER_STAGES.flatMap(stage => listContainerErrors(world, machine, task, stage)) : []
  }
  const errors = newRecord<readonly string[]>()
  for (const { id, spec, previous } of Object.values(swarm.services)) {
    const startedBySpec = new Map(
      tasksOfService(swarm, id)
        .filter(hasStarted)
        .map(task => [task.spec, task]),
    )
    const sample = { id, serviceId: id, serviceName: spec.Name ?? '', slot: 1, nodeId: '', endpointSpec: null }
    const found = [
      ...[...startedBySpec.values()].flatMap(listErrors),
      ...[spec, previous?.spec]
        .flatMap(one => listErrors({ ...sample, spec: one?.TaskTemplate ?? {} }))
        .filter(isMasked),
    ]
    if (found.length > 0) errors[id] = found
  }
  return errors
}

const hasStarted = ({ status }: StoredTask): boolean => status.state === 'running' || status.state === 'complete'
const isMasked = (error: string): boolean => error.includes(MASK) || error.includes(NOT_RECORDED)
