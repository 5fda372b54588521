import { formatList } from '../../basics/name-lists.ts'
import { compareNaturally, suggestWord } from '../../basics/text.ts'
import type { ApiPortAnswer } from '../api/simulation.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { isSwarmOverlay, type Network } from '../snapshot/network.ts'
import type { NetworkFault } from './network-fault.ts'
import { explainNoProbe, type ProbeObject } from './probes.ts'

/** The parts of a check run independently of each other. */
export const CHECK_PARTS = ['tables', 'traffic', 'ports'] as const
export type CheckPart = (typeof CHECK_PARTS)[number]

export type NamedNode = { readonly id: string; readonly name: string }

/** Each of `nodes` is tested against each of `targets`. `network`: its name or ID; `null` for all overlay networks. */
export type CheckScope = {
  readonly nodes: readonly NamedNode[]
  readonly targets: readonly NamedNode[]
  readonly network: string | null
  /** Drained nodes that the user has left out. */
  readonly skipped: readonly NamedNode[]
}

export type PartResult = {
  /** By `pairKey`. A pair without an entry was not tested. */
  readonly pairs: ReadonlyMap<string, PairState>
  readonly faults: readonly NetworkFault[]
  readonly gaps: readonly CheckGap[]
  readonly ports: readonly PortResult[]
}

/** The worst first. `unused`: the two nodes share no network. */
export const PAIR_STATES = [
  'missing-peer',
  'blocked',
  'only-ping',
  'mtu',
  'missing-task',
  'stale-address',
  'fine',
  'unused',
] as const
export type PairState = (typeof PAIR_STATES)[number]

/** Says why something was not tested. `text` is untrusted. `command` helps against it; `''` if none does. */
export type CheckGap = { readonly nodes: readonly NamedNode[]; readonly text: string; readonly command: string }

export type PortAnswer = ApiPortAnswer | 'not-tested'

export type PortResult = {
  readonly serviceId: string
  readonly service: string
  readonly port: number
  readonly answers: readonly { readonly node: NamedNode; readonly answer: PortAnswer }[]
}

export const EMPTY_PART: PartResult = { pairs: new Map(), faults: [], gaps: [], ports: [] }

export const notTested = (text: string): PartResult => ({ ...EMPTY_PART, gaps: [{ nodes: [], text, command: '' }] })

export const pairKey = (from: NamedNode, to: NamedNode): string => `${from.id} ${to.id}`

export const findWorstState = (states: readonly (PairState | undefined)[]): PairState | undefined =>
  PAIR_STATES.find(state => states.includes(state))

export const formatNodeList = (nodes: readonly NamedNode[]): string =>
  formatList(
    nodes.map(({ name }) => name),
    4,
  )

/** One gap for all nodes with the same reason. */
export function groupGaps(reasons: readonly (readonly [node: NamedNode, reason: string])[]): readonly CheckGap[] {
  return Array.from(
    Map.groupBy(reasons, ([, reason]) => reason),
    ([reason, group]) => {
      const nodes = [...new Map(group.map(([node]) => [node.id, node])).values()]
      return { nodes, text: `${formatNodeList(nodes)}: ${reason}`, command: '' }
    },
  )
}

const MAX_NODES_FOR_ALL_PAIRS = 20
const SAMPLED_TARGETS = 8

/** Empty if all nodes are drained, because a check of no nodes would pass. */
export function listSkippableNodes({ nodes }: Cluster): readonly NamedNode[] {
  const drained = nodes.flatMap(({ node: { id, availability }, name }) =>
    availability === 'drain' ? { id, name } : [],
  )
  return drained.length < nodes.length ? drained : []
}

/** The targets of a sample are spread evenly over the names, which often follow the zones. */
export function createCheckScope(cluster: Cluster, network: string | null, skipsDrained = false): CheckScope {
  const skipped = skipsDrained ? listSkippableNodes(cluster) : []
  const checked = cluster.nodes.filter(({ node }) => !skipped.some(({ id }) => id === node.id))
  const sorted = checked.toSorted((one, other) => compareNaturally(one.name, other.name))
  const nodes = sorted.map(({ node, name }) => ({ id: node.id, name }))
  if (nodes.length <= MAX_NODES_FOR_ALL_PAIRS) return { nodes, targets: nodes, network, skipped }
  const usableIds = new Set(sorted.filter(({ node }) => explainNoProbe(node) === null).map(({ node }) => node.id))
  const usable = usableIds.size === 0 ? nodes : nodes.filter(({ id }) => usableIds.has(id))
  const targets = usable.filter((_, index) => (index * SAMPLED_TARGETS) % usable.length < SAMPLED_TARGETS)
  return { nodes, targets, network, skipped }
}

export const isSample = ({ nodes, targets }: CheckScope): boolean => targets.length < nodes.length

/** By name, or by the ID or its short form. */
export const isNetworkNamed = ({ id, name }: Network, word: string): boolean =>
  name === word || (word.length >= 12 && id.startsWith(word))

/** `null` if the word names an overlay network. */
export function explainUnknownOverlay(word: string, networks: readonly Network[]): string | null {
  const overlays = networks.filter(isSwarmOverlay)
  if (overlays.some(network => isNetworkNamed(network, word))) return null
  const names = overlays.map(({ name }) => name)
  const choice = names.length === 0 ? 'this swarm has none' : `the swarm has ${formatList(names)}`
  return `There is no overlay network "${word}": ${suggestWord(word, names, choice)}`
}

/** `expired`: probes of earlier checks, which are removed first. */
export type PartChoice =
  | { readonly part: 'tables' }
  | { readonly part: 'ports' }
  | { readonly part: 'traffic'; readonly image: string; readonly expired: readonly ProbeObject[] }

export type PartRequest = PartChoice & {
  readonly host: number
  readonly isSimulated: boolean
  readonly scope: CheckScope
}
