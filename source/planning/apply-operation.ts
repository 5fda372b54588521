import { parseJsonOrNull } from '../basics/objects.ts'
import type { CallReply, OperationCall, Outcome } from '../operations/changes/calls.ts'
import { resolvedImageOf } from '../operations/changes/image-resolution.ts'
import type { EditService } from '../operations/edit-service.ts'
import { createCalls, type Operation } from '../operations/operation.ts'
import { isManagerRunning } from '../simulator/raft.ts'
import { nextAdvanceAt, type Simulator } from '../simulator/simulator.ts'
import { isVersionBelow } from '../simulator/state/engine-version.ts'
import type { StoredService, StoredTask } from '../simulator/state/objects.ts'
import { removeRpcPrefix } from '../swarm/connection/engine-problem.ts'
import { hasEndedByItself } from '../swarm/life/outcome.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { addReferencedObjects, addSecretIfMissing } from './copy-resources.ts'
import { normaliseSpec } from './copy-services.ts'
import { type SwarmCopy, wakeTask } from './copy-swarm.ts'
import { presumeToStart } from './estimate-behaviours.ts'

/**
 * Makes the API calls of an operation on a simulated swarm, and returns the outcome. Returns `null` if none of its
 * managers answers. In a copy, that does not mean that the real managers do not answer.
 */
export function performOnSimulator(
  simulator: Simulator,
  { world, swarm }: Pick<SwarmCopy, 'world' | 'swarm'>,
  operation: Operation,
): Outcome | null {
  if (operation.kind === 'replace-versions')
    for (const { kind, to } of operation.changes) addSecretIfMissing(swarm[`${kind}s`], to)
  const calls = createCalls(operation.kind === 'edit-service' ? adaptEdit(operation, swarm) : operation)
  const untried = findServiceWithUntriedSpec(swarm, operation)
  let isAnswered = true
  let next = calls.next()
  while (!next.done) next = calls.next(next.value.kind === 'wait' ? wait(next.value.ms) : call(next.value))
  if (untried !== undefined) presumeToStart({ world, swarm }, untried, swarm.services[untried.id] ?? untried)
  return isAnswered ? next.value : null

  function wait(ms: number): CallReply {
    simulator.advance(world.now + ms)
    return { ok: true, value: null }
  }

  function call({ method, path, query, body }: OperationCall & { kind: 'call' }): CallReply {
    const machine = operation.kind === 'restart-task' ? wakeTask({ world, swarm }, operation.taskId) : findManager()
    if (machine === null) return failCall()
    const text = new URLSearchParams(
      Object.entries(query).map(([name, value]): [string, string] => [name, String(value)]),
    ).toString()
    const reply = simulator.handle({
      machine,
      method,
      path: text === '' ? path : `${path}?${text}`,
      headers: body === undefined ? {} : { 'content-type': 'application/json' },
      body: body === undefined ? '' : JSON.stringify(body),
    })
    switch (reply.kind) {
      case 'answer':
        return readReply(reply.status, reply.body)
      case 'pending':
        return awaitReply(reply.stream)
      default:
        return failCall()
    }
  }

  /** Without a leader, a call stays pending until there is one or until the engine's time limit. */
  function awaitReply(id: string): CallReply {
    for (let nextAt = nextAdvanceAt(world); nextAt !== null; nextAt = nextAdvanceAt(world)) {
      const delivery = simulator.advance(nextAt).find(({ stream }) => stream === id)
      if (delivery?.head !== undefined) return readReply(delivery.head.status, delivery.text)
    }
    return failCall()
  }

  function failCall(): CallReply {
    isAnswered = false
    return { ok: false, status: 503, text: '' }
  }

  /** Prefers the leader, unless its engine is older than another manager's: it would drop newer settings of a service. */
  function findManager(): string | null {
    const managers = Object.values(world.machines).filter(isManagerRunning)
    const newest = managers.filter(
      ({ engine }) => !managers.some(other => isVersionBelow(engine.apiVersion, other.engine.apiVersion)),
    )
    const leader = newest.find(({ membership }) => membership?.nodeId === swarm.raft.leaderId)
    return (leader ?? newest[0])?.name ?? null
  }
}

/** The copy has its specs in the form of the simulated engine. That difference must not count as a change by others. */
function adaptEdit(operation: EditService, swarm: SwarmCopy['swarm']): EditService {
  const { edit } = operation
  if (edit === undefined) return operation
  addReferencedObjects(swarm, edit)
  return { ...operation, edit: { before: normaliseSpec(edit.before), after: normaliseSpec(edit.after) } }
}

/** The copy estimates the behaviour of a tag. A new build or other settings may be the fix for its failures. */
function findServiceWithUntriedSpec(
  { services, tasks }: SwarmCopy['swarm'],
  operation: Operation,
): StoredService | undefined {
  if (operation.kind === 'edit-service' || operation.kind === 'replace-versions') return services[operation.serviceId]
  if (operation.kind === 'roll-back') {
    const service = services[operation.serviceId]
    const hasFailed = ({ ContainerSpec, Resources }: StoredTask['spec'] = {}): boolean =>
      Object.values(tasks).some(
        ({ serviceId, spec, status }) =>
          serviceId === operation.serviceId &&
          hasEndedByItself(status) &&
          isSameSpec([spec.ContainerSpec, spec.Resources], [ContainerSpec, Resources]),
      )
    // If both versions have failed, the cause may have been outside of them. The confirmation has its own warning for that.
    return hasFailed(service?.previous?.spec.TaskTemplate) && !hasFailed(service?.spec.TaskTemplate)
      ? undefined
      : service
  }
  if (operation.kind !== 'change-image') return undefined
  const image = resolvedImageOf(operation)
  const hasImage = ({ serviceId, spec }: StoredTask): boolean =>
    serviceId === operation.serviceId && spec.ContainerSpec?.Image === image
  return image.includes('@') && !Object.values(tasks).some(hasImage) ? services[operation.serviceId] : undefined
}

function readReply(status: number, body: string): CallReply {
  const value = parseJsonOrNull(body)
  if (status < 300) return { ok: true, value }
  const { message } = (value ?? {}) as { readonly message?: unknown }
  return { ok: false, status, text: removeRpcPrefix(typeof message === 'string' ? message : body) }
}
