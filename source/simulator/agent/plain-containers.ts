import type { ApiPort } from '../../swarm/api/service.ts'
import { repositoryOf } from '../../swarm/rules/images.ts'
import { emitContainerEvent, emitPullEvent } from '../events/local-events.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import { applyBehaviourLabels } from '../state/behaviour-fields.ts'
import type { Container, Workload } from '../state/container.ts'
import { findBehaviour, withTag } from '../state/images.ts'
import type { Machine } from '../state/machine.ts'
import type { ContainerSpec } from '../state/objects.ts'
import { drawContainerId } from '../state/random.ts'
import { drawUnusedName } from '../state/random-name.ts'
import { setTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { behaviourOfCommand, scheduleLog } from './behaviour.ts'
import { commandOf, endContainer, NOT_STARTED, startContainer } from './containers.ts'
import { startErrorExitCode } from './task-steps.ts'

/**
 * Creates a container without a task, and pulls its image. An empty name is replaced by a random one.
 * Source: moby/moby daemon/create.go
 * Leaves out: the time that this takes, logins, and that the client pulls the image after an answer with status 404.
 */
export function createPlainContainer(
  world: World,
  machine: Machine,
  name: string,
  spec: ContainerSpec,
  ports: readonly ApiPort[],
): Answer<Container> {
  const image = withTag(spec.Image ?? '')
  const command = behaviourOfCommand(findBehaviour(world.images, image), spec)
  const behaviour = applyBehaviourLabels(command.behaviour, spec.Labels)
  if (behaviour.prepareError) return refused(500, behaviour.prepareError)
  if (machine.images[image] !== true) {
    if (behaviour.isMissing) return refused(500, `manifest for ${image} not found: manifest unknown`)
    if (behaviour.isPrivate || behaviour.onlyOn !== undefined)
      return refused(403, `pull access denied for ${repositoryOf(image)}, ${NO_REPOSITORY}`)
    machine.images[image] = true
    emitPullEvent(world, machine, image)
  }
  const isTaken = (drawn: string): boolean => Object.values(machine.containers).some(other => other.name === drawn)
  const id = drawContainerId(world.random)
  const assigned = { serviceId: '', spec: { ContainerSpec: spec }, endpointSpec: { Ports: ports } }
  const container: Container = {
    id,
    name: name || drawUnusedName(world.random, isTaken),
    taskId: '',
    plain: { assigned, behaviour },
    image,
    command: commandOf(spec),
    labels: spec.Labels ?? {},
    networks: [],
    ports,
    healthCheck: null,
    log: scheduleLog(assigned.spec, behaviour, command.output, id),
    createdAt: world.now,
    ...NOT_STARTED,
  }
  machine.containers[id] = container
  emitContainerEvent(world, machine, container, 'create')
  return granted(container)
}

const NO_REPOSITORY = "repository does not exist or may require 'docker login'"

/** Leaves out: conflicts of ports, and the log of an earlier run. */
export function startPlainContainer(
  world: World,
  machine: Machine,
  container: Container,
  plain: Workload,
): Answer<null> {
  const { startError } = plain.behaviour
  if (startError !== '') {
    container.exitCode = startErrorExitCode(startError)
    return refused(400, startError)
  }
  Object.assign(container, NOT_STARTED, { ports: plain.assigned.endpointSpec?.Ports ?? [] })
  startContainer(world, machine, plain, container)
  const { exitAt } = container.plan
  if (exitAt !== null)
    setTimer(world, exitAt - world.now, { kind: 'plain-exit', machine: machine.name, containerId: container.id })
  return granted(null)
}

/** Ends a container whose process exits by itself. Ignores the timer of an earlier run. */
export function onPlainExitDue(world: World, machineName: string, containerId: string): void {
  const machine = world.machines[machineName]
  const container = machine?.containers[containerId]
  if (machine === undefined || container?.plan.exitAt == null || container.plan.exitAt > world.now) return
  endContainer(world, machine, container, container.plan.exitCode, 'exit')
}
