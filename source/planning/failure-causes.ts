import { matchesConstraints } from '../simulator/scheduler/filters.ts'
import { MIN_RELEVANT_FAILURES } from '../simulator/scheduler/node-info.ts'
import { type StoredNode, type StoredTask, slotKey } from '../simulator/state/objects.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { containsLogin } from '../swarm/rules/images.ts'

/** `isOnOneNode`: the earlier failures were on the node of the last one. */
export type FailureSeries = { readonly last: StoredTask; readonly isOnOneNode: boolean }

type StartConditions = Pick<StoredTask, 'nodeId' | 'registryAuth' | 'endpointSpec'>

/** Whether a task with the same container settings lacks the cause that the error names. */
export function avoidsCause(failure: FailureSeries, next: StartConditions): boolean {
  const { last } = failure
  const hasOtherNode = next.nodeId !== '' && next.nodeId !== last.nodeId
  return (hasOtherNode && isCausedByNode(failure)) || removesCause(last.status.error, last, next)
}

/** A login and the ports are not part of the task template, but can be the cause of a failure. */
export function removesCause(
  error: string,
  before: Omit<StartConditions, 'nodeId'>,
  after: Omit<StartConditions, 'nodeId'>,
): boolean {
  if (after.registryAuth !== before.registryAuth && containsLogin(after.registryAuth) && PULL_REFUSED.test(error))
    return true
  const blocked = PORT_IN_USE.test(error) ? Number(/(?:\.\d+|[\]:]):(\d+)\b/.exec(error)?.[1]) : Number.NaN
  const needsPort = ({ endpointSpec }: typeof after): boolean =>
    (endpointSpec?.Ports ?? []).some(
      ({ PublishedPort, PublishMode }) => PublishMode === 'host' && PublishedPort === blocked,
    )
  return needsPort(before) && !needsPort(after)
}

/** An error that several nodes report is expected on the next node too. */
export const isCausedByNode = ({ last: { status }, isOnOneNode }: FailureSeries): boolean =>
  isOnOneNode && (PORT_IN_USE.test(status.error) || NODE_LACKS.test(status.error))

const PULL_REFUSED =
  /^No such image|unauthorized|authentication required|no basic auth|access denied|\bdenied: |toomanyrequests/i
const PORT_IN_USE = /port is already allocated|address already in use/
const NODE_LACKS =
  /bind source path does not exist|no space left on device|exec format error|no matching manifest|CPUs available|plugin \S+ (?:not found|found but disabled)/

/**
 * Returns a check for failed tasks: will the scheduler move the slot to a node that accepts it? It ignores CPU limits, and
 * avoids a node only after several failures there.
 */
export function createRetryCheck(swarm: Swarm): (failed: StoredTask) => boolean {
  const attempts = new Map<string, number>()
  return task => {
    const limit = Number(task.spec.Resources?.Limits?.NanoCPUs ?? 0)
    const isLargeEnough = (node: StoredNode | undefined): boolean => (node?.description.nanoCpus ?? 0) >= limit
    if (task.isBound || isLargeEnough(swarm.nodes[task.nodeId])) return false
    const key = `${slotKey(task)} ${task.nodeId}`
    const count = (attempts.get(key) ?? 0) + 1
    attempts.set(key, count)
    return (
      count <= MIN_RELEVANT_FAILURES &&
      Object.values(swarm.nodes).some(node => isLargeEnough(node) && matchesConstraints(task.spec, node))
    )
  }
}
