import { sortUnique } from '../../basics/text.ts'
import { explainNodeProblem, type NodeResult } from '../nodes/node-problem.ts'
import type { TableDifference } from './compare-tables.ts'
import {
  type CheckGap,
  type CheckScope,
  findWorstState,
  formatNodeList,
  groupGaps,
  type PairState,
  type PartResult,
  pairKey,
} from './network-check.ts'
import { listSortedNodes, locateFaults, type NetworkFault, type NodePair } from './network-fault.ts'
import { listServicesBetween, type NetworkTopology, type Overlay } from './topology.ts'

/** The lasting differences in the tables of each node that was asked, by node ID. */
export type TableReadings = ReadonlyMap<string, NodeResult<readonly TableDifference[]>>

/** `from` has the table. */
type Mismatch = TableDifference & NodePair & { readonly overlay: Overlay }

/** A table has all peers, so faults are also found outside a sample. */
export function judgeTables(topology: NetworkTopology, scope: CheckScope, readings: TableReadings): PartResult {
  const mismatches = listMismatches(topology, readings)
  const byPair = Map.groupBy(mismatches, ({ from, to }) => pairKey(from, to))
  const withoutTable = mismatches.filter(({ kind }) => kind === 'no-table')
  const lost = topology.nodes.filter(
    node => !readings.has(node.id) && topology.overlays.some(({ members }) => members.has(node)),
  )

  function judgePair({ from, to }: NodePair): PairState | undefined {
    const kinds = (byPair.get(pairKey(from, to)) ?? []).map(({ kind }) => kind)
    if (kinds.length > 0) return findWorstState(kinds.filter(kind => kind !== 'no-table' && kind !== 'unidentified'))
    if (from.state !== 'ready' || to.state !== 'ready' || lost.includes(to)) return undefined
    if (!topology.overlays.some(({ members }) => members.has(from) && members.has(to))) return 'unused'
    const lacksTable = withoutTable.some(one => one.from === from && one.overlay.members.has(to))
    return readings.get(from.id)?.ok && !lacksTable ? 'fine' : undefined
  }

  const targets = topology.nodes.filter(node => scope.targets.some(({ id }) => id === node.id))
  const judged = topology.nodes.flatMap(from => targets.map(to => ({ from, to, state: judgePair({ from, to }) })))
  const peers = topology.nodes.flatMap(from => {
    const to = topology.nodes.find(
      other => other !== from && arePeers(judgePair({ from, to: other }), judgePair({ from: other, to: from })),
    )
    return to === undefined ? [] : { from, to }
  })
  return {
    pairs: new Map(judged.flatMap(({ from, to, state }) => (state === undefined ? [] : [[pairKey(from, to), state]]))),
    faults: [
      ...findMissingPeers(mismatches, peers),
      ...findWrongEntries(mismatches, 'missing-task'),
      ...findWrongEntries(mismatches, 'stale-address'),
    ],
    gaps: [
      ...explainUnreadNodes(topology, readings),
      ...groupGaps([
        ...topology.nodes.filter(({ state }) => state !== 'ready').map(node => [node, node.state] as const),
        ...lost.map(node => [node, 'down during the check'] as const),
        ...withoutTable.map(
          ({ from, overlay }) => [from, `the engine has no table of ${overlay.network.name}`] as const,
        ),
        ...mismatches.filter(({ kind }) => kind === 'unidentified').map(({ to }) => [to, UNIDENTIFIED] as const),
      ]),
    ],
    ports: [],
  }
}

const UNIDENTIFIED = 'the advertised address is unknown'

/** `states`: of both directions. */
const arePeers = (...states: readonly (PairState | undefined)[]): boolean =>
  !['missing-peer', 'unused', undefined].includes(findWorstState(states))

function listMismatches({ nodes, overlays }: NetworkTopology, readings: TableReadings): readonly Mismatch[] {
  const nodeById = new Map(nodes.map(node => [node.id, node]))
  const overlayById = new Map(overlays.map(overlay => [overlay.network.id, overlay]))
  return nodes.flatMap(from => {
    const reading = readings.get(from.id)
    return (reading?.ok ? reading.value : []).flatMap(difference => {
      const overlay = overlayById.get(difference.networkId)
      return overlay === undefined ? [] : { ...difference, from, to: nodeById.get(difference.nodeId) ?? from, overlay }
    })
  })
}

function findMissingPeers(mismatches: readonly Mismatch[], passed: readonly NodePair[]): readonly NetworkFault[] {
  const failed = mismatches.filter(({ kind }) => kind === 'missing-peer')
  return locateFaults(failed, passed).map(({ nodes, peers, pairs }) => ({
    kind: 'missing-peer',
    nodes,
    peers,
    networks: listNetworkNames(pairs),
    services: listServicesBetween([...new Set(pairs.map(({ overlay }) => overlay))], pairs),
  }))
}

/** One fault for all tasks that are wrong on the same nodes. */
function findWrongEntries(
  mismatches: readonly Mismatch[],
  kind: 'missing-task' | 'stale-address',
): readonly NetworkFault[] {
  const byTask = Map.groupBy(
    mismatches.filter(mismatch => mismatch.kind === kind),
    ({ task }) => task?.id,
  )
  const byNodes = Map.groupBy(byTask.values(), group => sortUnique(group.map(({ from }) => from.id)).join())
  return Array.from(byNodes.values(), groups => groups.flat()).map(group => ({
    kind,
    entries: sortUnique(group.flatMap(({ task }) => task?.label ?? [])),
    nodes: listSortedNodes(group.map(({ from }) => from)),
    peers: listSortedNodes(group.flatMap(({ from, to }) => (from === to ? [] : to))),
    networks: listNetworkNames(group),
    services: sortUnique(group.flatMap(({ task }) => task?.service ?? [])),
  }))
}

const listNetworkNames = (mismatches: readonly Mismatch[]): readonly string[] =>
  sortUnique(mismatches.map(({ overlay }) => overlay.network.name))

function explainUnreadNodes(topology: NetworkTopology, readings: TableReadings): readonly CheckGap[] {
  const unread = topology.nodes.flatMap(node => {
    const reading = readings.get(node.id)
    return reading === undefined || reading.ok ? [] : { node, problem: reading.problem }
  })
  return [...Map.groupBy(unread, ({ problem }) => JSON.stringify(problem)).values()].flatMap(group => {
    const nodes = group.map(({ node }) => node)
    return group.slice(0, 1).map(({ problem }) => ({ nodes, ...explainNodeProblem(formatNodeList(nodes), problem) }))
  })
}
