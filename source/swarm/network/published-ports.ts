import { compareNaturally, formatCount } from '../../basics/text.ts'
import type { Port, Service } from '../snapshot/service.ts'
import type { CheckGap, CheckScope, PartResult, PortAnswer, PortResult } from './network-check.ts'
import { listSortedNodes, type NetworkFault, type NetworkNode } from './network-fault.ts'
import { isServing, type NetworkTask, type NetworkTopology } from './topology.ts'

/** A TCP port that should answer at the address of this node. `dataPathPort`: `null` in host mode, which needs no overlay. */
export type NodePort = {
  readonly service: Service
  readonly port: number
  readonly node: NetworkNode
  readonly dataPathPort: number | null
}

export type TriedPort = NodePort & { readonly answer: PortAnswer }

/** Ingress ports are on all nodes, and host ports on the nodes of their tasks. A service without a task has none. */
export function listNodePorts(topology: NetworkTopology, scope: CheckScope): readonly NodePort[] {
  const { nodes, dataPathPort } = topology
  const serving = listTasks(topology, scope).filter(isServing)
  return [...Map.groupBy(serving, ({ service }) => service)]
    .toSorted(([one], [other]) => compareNaturally(one.name, other.name))
    .flatMap(([service, own]) => [
      ...listNumbers(service.ports, 'ingress').flatMap(port =>
        nodes.map(node => ({ service, port, node, dataPathPort })),
      ),
      ...own.flatMap(({ task, node }) =>
        listNumbers(task.ports, 'host').map(port => ({ service, port, node, dataPathPort: null })),
      ),
    ])
}

/** The services with TCP ports that should have a running task, but have none. */
export function explainUnservedPorts(topology: NetworkTopology, scope: CheckScope): readonly CheckGap[] {
  const isAwaited = ({ task }: NetworkTask): boolean => task.desired === 'running' || task.desired === 'ready'
  return [...Map.groupBy(listTasks(topology, scope), ({ service }) => service)]
    .filter(
      ([{ ports }, own]) =>
        ports.some(({ protocol }) => protocol === 'tcp') && own.some(isAwaited) && !own.some(isServing),
    )
    .map(([{ name }]) => ({ nodes: [], text: `${name} has no running task`, command: '' }))
}

const listTasks = ({ tasks, overlays }: NetworkTopology, { network }: CheckScope): readonly NetworkTask[] =>
  network === null ? tasks : overlays.flatMap(overlay => [...overlay.tasks.values()])

const listNumbers = (ports: readonly Port[], wanted: Port['mode']): readonly number[] =>
  [
    ...new Set(ports.filter(({ protocol, mode }) => protocol === 'tcp' && mode === wanted).map(port => port.published)),
  ].filter(port => port >= 1 && port <= 65_535)

/** `origin`: the machine that has tried the ports. */
export function judgePorts(tried: readonly TriedPort[], origin: string): Pick<PartResult, 'ports' | 'faults'> {
  const groups = [...Map.groupBy(tried, ({ service, port }) => `${service.id} ${port}`).values()]
  const ports = groups.flatMap(answers =>
    answers.slice(0, 1).map(({ service, port }) => ({ serviceId: service.id, service: service.name, port, answers })),
  )
  const faults = ports.flatMap(({ service, port, answers }): readonly NetworkFault[] => {
    const failed = answers.filter(isFailedPort)
    const nodes = listSortedNodes(failed.map(({ node }) => node))
    const isRefused = failed.every(({ answer }) => answer === 'refused')
    const place = { nodes, peers: [], networks: [], services: [service] }
    return failed
      .slice(0, 1)
      .map(({ dataPathPort }) => ({ kind: 'port', port, origin, isRefused, dataPathPort, ...place }))
  })
  return { ports, faults }
}

export const isFailedPort = ({ answer }: { readonly answer: PortAnswer }): boolean =>
  answer === 'refused' || answer === 'silent'

export function ratePort({ answers }: PortResult): 'fine' | 'fault' | 'not-tested' {
  if (answers.some(isFailedPort)) return 'fault'
  return answers.every(({ answer }) => answer === 'open') ? 'fine' : 'not-tested'
}

/** `answers on 4 of 5 nodes` */
export function formatPortAnswers({ answers }: PortResult): string {
  const count = (wanted: PortAnswer): number => answers.filter(({ answer }) => answer === wanted).length
  const untested = count('not-tested')
  if (untested === answers.length) return 'not tested'
  const rest = untested === 0 ? '' : `, ${untested} not tested`
  return `answers on ${count('open')} of ${formatCount(answers.length, 'node')}${rest}`
}
