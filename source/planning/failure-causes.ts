import type { Task } from '../simulator/state/objects.ts'
import { containsLogin } from '../swarm/rules/images.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'

/** `isOnOneNode`: the earlier failures were on the node of the last one. */
export type FailureSeries = { readonly last: Task; readonly isOnOneNode: boolean }

type StartConditions = Pick<Task, 'nodeId' | 'registryAuth' | 'endpointSpec'>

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
  return PORT_IN_USE.test(error) && !isSameSpec(before.endpointSpec?.Ports, after.endpointSpec?.Ports)
}

/** An error that several nodes report is expected on the next node too. */
export const isCausedByNode = ({ last: { status }, isOnOneNode }: FailureSeries): boolean =>
  isOnOneNode && (PORT_IN_USE.test(status.error) || NODE_LACKS.test(status.error))

/** Before version 29, engines report every failed pull as a missing image. */
const PULL_REFUSED =
  /^No such image|unauthorized|authentication required|no basic auth|access denied|\bdenied: |toomanyrequests/i
const PORT_IN_USE = /port is already allocated|address already in use/
const NODE_LACKS =
  /bind source path does not exist|no space left on device|exec format error|no matching manifest|CPUs available|plugin \S+ (?:not found|found but disabled)/
