import { compareNaturally } from '../../basics/text.ts'
import type { PacketKind } from '../rules/network-probe.ts'
import type { Node } from '../snapshot/node.ts'

export type NetworkNode = Node & { readonly name: string }

/** A result of the network check, as data. `--json` contains the kinds, and scripts match them: never rename one. */
export type NetworkFault = FaultDetail & {
  /** The nodes to examine. */
  readonly nodes: readonly NetworkNode[]
  /** The nodes at the other end. Empty if the fault is among `nodes`, or has no other end. */
  readonly peers: readonly NetworkNode[]
  readonly networks: readonly string[]
  readonly services: readonly string[]
}

export type FaultDetail =
  | { readonly kind: 'missing-peer' }
  /** `entries`: tasks with their addresses, such as `web.1 (10.0.1.5)`. */
  | { readonly kind: 'missing-task' | 'stale-address'; readonly entries: readonly string[] }
  /** `suspect`: `encryption` if only encrypted packets are known to fail, `versions` if the engines explain that. */
  | { readonly kind: 'blocked'; readonly port: number; readonly suspect: 'port' | 'encryption' | 'versions' }
  | { readonly kind: 'only-ping'; readonly lost: readonly PacketKind[] }
  /** Both are values of the network's option. */
  | { readonly kind: 'mtu'; readonly mtu: number; readonly workingMtu: number }
  /** `origin`: the machine that has tried the port. `dataPathPort`: `null` in host mode. */
  | {
      readonly kind: 'port'
      readonly port: number
      readonly origin: string
      readonly isRefused: boolean
      readonly dataPathPort: number | null
    }

/** Equal for the same fault in another network or check. */
export const identifyFault = (fault: NetworkFault): string =>
  [fault.kind, 'port' in fault && fault.port, ...fault.nodes.map(({ id }) => id)].join()

export type NodePair = { readonly from: NetworkNode; readonly to: NetworkNode }

export type FaultPlace<Pair> = Pick<NetworkFault, 'nodes' | 'peers'> & { readonly pairs: readonly Pair[] }

/**
 * Groups failed pairs by their likely origin. A node is blamed if all its pairs fail while the other end works with a
 * third node. All other failures are between two groups of nodes, or among one group.
 */
export function locateFaults<Pair extends NodePair>(
  failed: readonly Pair[],
  passed: readonly NodePair[],
): readonly FaultPlace<Pair>[] {
  const neighbours = listNeighbours(failed)
  const working = new Set(
    passed.filter(({ from, to }) => from !== to && !neighbours.get(from)?.has(to)).flatMap(endsOf),
  )
  const blamed = new Set(
    [...neighbours]
      .filter(([node, others]) => !working.has(node) && [...others].some(other => working.has(other)))
      .map(([node]) => node),
  )
  const isExplained = ({ from, to }: Pair): boolean => blamed.has(from) || blamed.has(to)
  const pairs = failed.filter(isExplained)
  const peers = listSortedNodes(pairs.flatMap(endsOf).filter(node => !blamed.has(node)))
  const rest = failed.filter(pair => !isExplained(pair))
  return [...(pairs.length === 0 ? [] : [{ nodes: listSortedNodes(blamed), peers, pairs }]), ...findSplits(rest)]
}

export const listSortedNodes = (nodes: Iterable<NetworkNode>): readonly NetworkNode[] =>
  [...new Set(nodes)].toSorted((one, other) => compareNaturally(one.name, other.name))

const endsOf = ({ from, to }: NodePair): readonly NetworkNode[] => [from, to]

function listNeighbours(pairs: readonly NodePair[]): ReadonlyMap<NetworkNode, ReadonlySet<NetworkNode>> {
  const neighbours = new Map<NetworkNode, Set<NetworkNode>>()
  for (const { from, to } of pairs) {
    neighbours.getOrInsert(from, new Set()).add(to)
    neighbours.getOrInsert(to, new Set()).add(from)
  }
  return neighbours
}

/** One place for each connected group of pairs. It has two sides if no pair lies within a side; the smaller is first. */
function findSplits<Pair extends NodePair>(failed: readonly Pair[]): readonly FaultPlace<Pair>[] {
  const neighbours = listNeighbours(failed)
  const [first] = listSortedNodes(neighbours.keys())
  if (first === undefined) return []
  const sides = new Map([[first, true]])
  // The loop also visits the nodes that it adds.
  for (const [node, side] of sides)
    for (const other of neighbours.get(node) ?? []) if (!sides.has(other)) sides.set(other, !side)
  const pairs = failed.filter(({ from }) => sides.has(from))
  const all = listSortedNodes(sides.keys())
  const hasTwoSides = all.length > 2 && pairs.every(({ from, to }) => sides.get(from) !== sides.get(to))
  const [nodes = [], peers = []] = hasTwoSides
    ? [...Map.groupBy(all, node => sides.get(node)).values()].toSorted((one, other) => one.length - other.length)
    : [all]
  return [{ nodes, peers, pairs }, ...findSplits(failed.filter(({ from }) => !sides.has(from)))]
}
