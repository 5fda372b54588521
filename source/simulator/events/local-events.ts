import { repositoryOf } from '../../swarm/rules/images.ts'
import type { Container } from '../state/container.ts'
import type { EventAttributes } from '../state/event.ts'
import type { Machine } from '../state/machine.ts'
import type { World } from '../state/world.ts'
import { sendEngineEvents } from './events.ts'

export function emitContainerEvent(
  world: World,
  machine: Machine,
  { id, image, name, labels }: Container,
  action: string,
  extraAttributes: EventAttributes = {},
): void {
  emitLocalEvent(world, machine, 'container', action, id, { image, name, ...extraAttributes }, labels)
}

export function emitContainerNetworkEvents(
  world: World,
  machine: Machine,
  container: Container,
  action: 'connect' | 'disconnect',
): void {
  for (const { id, name } of container.networks) {
    emitLocalEvent(world, machine, 'network', action, id, { container: container.id, name, type: 'overlay' })
  }
}

/** Reports a network that only this engine has. */
export function emitNetworkEvent(
  world: World,
  machine: Machine,
  { id, name, driver }: { readonly id: string; readonly name: string; readonly driver: string },
  action: 'create' | 'destroy',
): void {
  emitLocalEvent(world, machine, 'network', action, id, { name, type: driver })
}

export function emitVolumeEvent(
  world: World,
  machine: Machine,
  { name, driver }: { readonly name: string; readonly driver: string },
  action: 'create' | 'mount' | 'unmount' | 'destroy',
  extraAttributes: EventAttributes = {},
): void {
  emitLocalEvent(world, machine, 'volume', action, name, { driver, ...extraAttributes })
}

export function emitPullEvent(world: World, machine: Machine, image: string): void {
  emitLocalEvent(world, machine, 'image', 'pull', image, { name: repositoryOf(image) })
}

/** Source: moby/moby daemon/events.go (LogContainerEventWithAttributes) */
function emitLocalEvent(
  world: World,
  machine: Machine,
  type: string,
  action: string,
  actorId: string,
  attributes: EventAttributes,
  labels: EventAttributes | null = null,
): void {
  sendEngineEvents(world, machine, [{ scope: 'local', type, action, actorId, attributes, labels, at: world.now }])
}
