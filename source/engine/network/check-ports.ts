import { sleep } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { type CheckGap, EMPTY_PART, groupGaps, notTested, type PartResult } from '../../swarm/network/network-check.ts'
import type { NetworkNode } from '../../swarm/network/network-fault.ts'
import {
  explainUnservedPorts,
  isFailedPort,
  judgePorts,
  listNodePorts,
  type NodePort,
  type TriedPort,
} from '../../swarm/network/published-ports.ts'
import type { NetworkTopology } from '../../swarm/network/topology.ts'
import { isUpdatingState } from '../../swarm/rules/update-states.ts'
import type { DialPorts } from './dial-ports.ts'
import { callWithin, managerFailed, type PartContext, readTopology } from './part-context.ts'

/** The machine from which ports are tried. */
export type PortOrigin = {
  readonly name: string
  /** It is a node itself. Otherwise it may have no route to the nodes. */
  readonly isInSwarm: boolean
  /** The IP address of the node; `null` if it must not be tried from here. */
  readonly findAddress: (node: NetworkNode) => string | null
  readonly dial: DialPorts
}

const PARALLEL_PORTS = 50
const RETRY_MS = 2 * SECOND_MS

/** A port that fails is tried again after a new reading, because an update may just have stopped its task. */
export async function checkPorts(
  topology: NetworkTopology,
  context: PartContext,
  origin: PortOrigin,
): Promise<PartResult> {
  const { clock, signal, scope, onProgress } = context
  onProgress(`connecting from ${origin.name}`)
  const first = await tryPorts(listNodePorts(topology, scope), context, origin)
  if (typeof first === 'string') return notTested(first)
  if (!first.some(isFailedPort)) return toResult(first, explainUnservedPorts(topology, scope), origin)

  await sleep(clock, RETRY_MS, signal)
  const read = await readTopology(context)
  if (!read.ok) return managerFailed(read.problem)
  const expected = new Set(listNodePorts(read.value, scope).map(keyOf))
  const remaining = first.filter(port => !isFailedPort(port) || expected.has(keyOf(port)))
  const second = await tryPorts(remaining.filter(isFailedPort), context, origin)
  if (typeof second === 'string') return notTested(second)
  // A new task without a health check counts as running before it listens.
  const judged = second.map(
    (port): TriedPort => (port.answer === 'refused' && isInUpdate(port) ? { ...port, answer: 'not-tested' } : port),
  )
  const all = new Map([...remaining, ...judged].map(port => [keyOf(port), port]))
  return toResult([...all.values()], explainUnservedPorts(read.value, scope), origin)
}

const isInUpdate = ({ service: { update } }: NodePort): boolean => isUpdatingState(update?.state)

const keyOf = ({ service, port, node }: NodePort): string => `${service.id} ${port} ${node.id}`

/** Resolves with a sentence if the origin can't try ports. */
async function tryPorts(
  ports: readonly NodePort[],
  context: PartContext,
  origin: PortOrigin,
): Promise<readonly TriedPort[] | string> {
  const tried = new Map(ports.map((port): [NodePort, TriedPort] => [port, { ...port, answer: 'not-tested' }]))
  const usable = ports.flatMap(source => {
    const address = source.node.state === 'ready' ? origin.findAddress(source.node) : null
    return address === null ? [] : { source, address }
  })
  for (let start = 0; start < usable.length && !context.signal.aborted; start += PARALLEL_PORTS) {
    const batch = usable.slice(start, start + PARALLEL_PORTS)
    const targets = batch.map(({ source, address }) => ({ address, port: source.port }))
    const answers = await callWithin(context, LIMITS.callsMs.nodeLogin, signal => origin.dial(targets, signal))
    if (typeof answers === 'string') return `Can't try ports from ${origin.name}: ${answers}`
    for (const [index, { source }] of batch.entries())
      tried.set(source, { ...source, answer: answers[index] ?? 'not-tested' })
  }
  return [...tried.values()]
}

function toResult(
  tried: readonly TriedPort[],
  unserved: readonly CheckGap[],
  { name, isInSwarm }: PortOrigin,
): PartResult {
  const answers = new Set(tried.map(({ answer }) => answer))
  if (!isInSwarm && answers.has('silent') && !answers.has('open') && !answers.has('refused'))
    return notTested(`No node answers ${name}: connect to a manager with ssh://, so that it tries the ports`)
  const explain = (port: TriedPort): string => {
    if (port.node.state !== 'ready') return port.node.state
    return isInUpdate(port) ? `${port.service.name} is being updated` : `the address can't be tried from ${name}`
  }
  const reasons = tried.filter(({ answer }) => answer === 'not-tested').map(port => [port.node, explain(port)] as const)
  return { ...EMPTY_PART, ...judgePorts(tried, name), gaps: [...groupGaps(reasons), ...unserved] }
}
