import { sortFields } from '../../basics/objects.ts'
import { SECOND_NS } from '../../basics/time-units.ts'
import type { ApiEvent } from '../../swarm/api/info.ts'
import type { EngineEvent, EventAttributes } from '../state/event.ts'
import type { Machine } from '../state/machine.ts'
import { isReplicated, replicasOf, type StoredNode, type StoredObject, type StoredService } from '../state/objects.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import { unixNanoseconds } from '../state/time.ts'
import { machineOfNode, type World } from '../state/world.ts'
import { type Filters, matchesEventFilters } from './filters.ts'

/** Engines and managers keep this number of events for clients that ask with `since`. */
const MAX_EVENTS = 256

/**
 * Sends the events of committed changes to the clients of every manager.
 *
 * Source: moby/moby daemon/events.go, daemon/cluster/noderunner.go (watchClusterEvents)
 */
export function publishEvents(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const countBefore = swarm.eventCount
  for (const change of changes) {
    const event = describeChange(world, change)
    if (event === null || isWithoutRegisteredNode(swarm)) continue
    keepEvent(swarm.recentEvents, event)
    swarm.eventCount++
  }
  if (swarm.eventCount > countBefore) sendNewEvents(world, swarm)
}

/**
 * Sends the clients of each connected manager the events that they have not received yet. After a cut, these have their
 * original times.
 */
export function sendNewEvents(world: World, swarm: Swarm): void {
  for (const nodeId of Object.keys(swarm.raft.members)) {
    const machine = machineOfNode(world, swarm, nodeId)
    const manager = machine?.membership?.manager
    // `lastLogIndex` is null only while the manager follows the leader.
    if (machine === undefined || manager == null || manager.lastLogIndex !== null || machine.power !== 'on') continue
    const count = swarm.eventCount - manager.sentEventCount
    if (count > 0) sendEngineEvents(world, machine, lastEvents(swarm.recentEvents, count))
    manager.sentEventCount = swarm.eventCount
  }
}

/** Sends events to the clients of one engine. */
export function sendEngineEvents(world: World, machine: Machine, events: readonly EngineEvent[]): void {
  for (const event of events) keepEvent(machine.events, event)
  for (const id in world.eventStreams) {
    const stream = world.eventStreams[id]
    if (stream?.machine !== machine.name) continue
    const text = formatEventStream(world, events, stream.filters)
    if (text !== '') world.deliveries.push({ stream: stream.id, text, isLast: false })
  }
}

/** Returns the newest events of a list, but never more than an engine keeps. */
export function lastEvents(kept: readonly EngineEvent[], count = MAX_EVENTS): readonly EngineEvent[] {
  return kept.slice(Math.max(0, kept.length - Math.min(count, MAX_EVENTS)))
}

/** Returns one line of the response body for each event that matches the filters. */
export function formatEventStream(world: World, events: readonly EngineEvent[], filters: Filters): string {
  return events
    .map(event => renderEvent(world, event))
    .filter(event => matchesEventFilters(filters, event))
    .map(event => `${JSON.stringify(event)}\n`)
    .join('')
}

/** Drops old events in batches, because each removal moves all other events of the list. */
function keepEvent(kept: EngineEvent[], event: EngineEvent): void {
  kept.push(event)
  if (kept.length >= 2 * MAX_EVENTS) kept.splice(0, kept.length - MAX_EVENTS)
}

/**
 * Events of containers and images begin with deprecated fields.
 *
 * Source: moby/moby daemon/events/events.go (Log)
 */
function renderEvent(world: World, { scope, type, action, actorId, attributes, labels, at }: EngineEvent): ApiEvent {
  const timeNano = unixNanoseconds(world, at)
  return {
    ...(type === 'container' && { status: action, id: actorId, from: attributes.image }),
    ...(type === 'image' && { status: action, id: actorId }),
    Type: type,
    Action: action,
    Actor: { ID: actorId, Attributes: sortFields({ ...labels, ...attributes }) },
    scope,
    time: Math.floor(timeNano / SECOND_NS),
    timeNano,
  }
}

/** The first manager of a new swarm sends events only after its agent has registered. */
function isWithoutRegisteredNode({ nodes }: Swarm): boolean {
  for (const id in nodes) if (nodes[id]?.description.hostname !== '') return false
  return true
}

/**
 * Returns the event of a change, if it has one. Tasks, volumes and the cluster have no events.
 *
 * Source: moby/moby daemon/events.go (generateClusterEvent)
 */
function describeChange(world: World, change: StoreChange): EngineEvent | null {
  const subject = readSubject(change)
  if (subject === null) return null
  const isRemoval = change.after === null
  return {
    scope: 'swarm',
    type: change.kind,
    action: change.before === null ? 'create' : isRemoval ? 'remove' : 'update',
    actorId: subject.object.id,
    attributes: listAttributes(subject),
    labels: null,
    at: isRemoval ? world.now : subject.object.updatedAt,
  }
}

type Subject = { readonly object: StoredObject; readonly name: string; readonly values: readonly ComparedValue[] }

type ComparedValue = { readonly name: string; readonly before: string; readonly after: string }

function readSubject(change: StoreChange): Subject | null {
  switch (change.kind) {
    case 'node': {
      const node = change.after ?? change.before
      if (node === null) return null
      const name = node.spec.name === '' ? node.description.hostname : node.spec.name
      return { object: node, name, values: compareNodes(change.before, change.after) }
    }
    case 'service': {
      const service = change.after ?? change.before
      if (service === null) return null
      return { object: service, name: service.spec.Name ?? '', values: compareServices(change.before, change.after) }
    }
    case 'network':
    case 'secret':
    case 'config': {
      const object = change.after ?? change.before
      return object === null ? null : { object, name: object.name, values: [] }
    }
    default:
      return null
  }
}

function compareNodes(before: StoredNode | null, after: StoredNode | null): readonly ComparedValue[] {
  if (before === null || after === null) return []
  return [
    { name: 'availability', before: before.spec.availability, after: after.spec.availability },
    { name: 'role', before: before.role, after: after.role },
    { name: 'state', before: before.status.state, after: after.status.state },
  ]
}

function compareServices(before: StoredService | null, after: StoredService | null): readonly ComparedValue[] {
  if (before === null || after === null) return []
  const values = [{ name: 'image', before: imageOf(before), after: imageOf(after) }]
  if (isReplicated(after)) {
    values.push({ name: 'replicas', before: String(replicasOf(before)), after: String(replicasOf(after)) })
  }
  if (after.updateStatus !== null) {
    values.push({ name: 'updatestate', before: before.updateStatus?.state ?? '', after: after.updateStatus.state })
  }
  return values
}

/** Has only the values that changed, and leaves out an old value that was empty. */
function listAttributes(subject: Subject): EventAttributes {
  const attributes: Record<string, string> = { name: subject.name }
  for (const { name, before, after } of subject.values) {
    if (before === after) continue
    attributes[`${name}.new`] = after
    if (before !== '') attributes[`${name}.old`] = before
  }
  return attributes
}

function imageOf(service: StoredService): string {
  return service.spec.TaskTemplate?.ContainerSpec?.Image ?? ''
}
