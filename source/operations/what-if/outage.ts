import { getField } from '../../basics/objects.ts'
import { compareNaturally, suggestWord } from '../../basics/text.ts'
import type { Cluster, ClusterNode, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { findZone, listZoneLabels } from '../../swarm/cluster/quorum.ts'
import { maskSetting } from '../../swarm/masking/masking.ts'

/** Nodes that fail together. `name`: `w2`, `zone a`, or the user's words; untrusted text. */
export type Outage = {
  readonly kind: 'node' | 'zone' | 'named'
  readonly name: string
  readonly nodes: readonly NodeIdentity[]
}

/** Each node, then each zone. A zone with all nodes needs `hasSoleZone`, because no swarm survives its loss. */
export function listSingleOutages(
  cluster: Cluster,
  zoneLabel: string,
  { hasSoleZone = false } = {},
): readonly Outage[] {
  const nodes = listWorkingNodes(cluster)
  const zones = [...Map.groupBy(nodes, ({ node }) => findZone(node, listZoneLabels(zoneLabel)))]
    .filter(([zone, members]) => zone !== '' && (hasSoleZone || members.length < nodes.length))
    .toSorted(([one], [other]) => compareNaturally(one, other))
  return [
    ...nodes.map(entry => createOutage('node', entry.name, [entry])),
    ...zones.map(([zone, members]) => createOutage('zone', `zone ${zone}`, members)),
  ]
}

/** All outages if there are no words, and else one of the named nodes. Returns a mistake as a sentence. */
export function selectOutages(
  words: readonly string[],
  cluster: Cluster,
  zoneLabel: string,
): readonly Outage[] | string {
  if (words.length === 0) return listSingleOutages(cluster, zoneLabel)
  const named = new Set<ClusterNode>()
  for (const word of words) {
    const found = word.includes('=') ? findLabelledNodes(word, cluster) : findNamedNodes(word, cluster)
    if (typeof found === 'string') return found
    for (const entry of found) named.add(entry)
  }
  const nodes = listWorkingNodes(cluster).filter(entry => named.has(entry))
  const name = [...new Set(words)].join(' ')
  return nodes.length === 0 ? `${name} is already down: name a node that is up` : [createOutage('named', name, nodes)]
}

/** A copy of the swarm starts without the other nodes: workers that are down, and managers without a vote. */
export function listWorkingNodes({ nodes, quorum }: Cluster): readonly ClusterNode[] {
  const votes = new Map(quorum.members.map(({ nodeId, canVote }) => [nodeId, canVote]))
  return nodes.filter(({ node }) => votes.get(node.id) ?? node.state !== 'down')
}

/** The labels of all nodes as `zone=a`, each once. Those with a secret value are left out. */
export const listNodeLabels = ({ nodes }: Cluster): readonly string[] => [
  ...new Set(
    nodes.flatMap(({ node }) =>
      Object.entries(node.labels).flatMap(([key, value]) =>
        maskSetting(key, value) === value ? `${key}=${value}` : [],
      ),
    ),
  ),
]

const createOutage = (kind: Outage['kind'], name: string, nodes: readonly ClusterNode[]): Outage => ({
  kind,
  name,
  nodes: nodes.map(entry => ({ nodeId: entry.node.id, name: entry.name })),
})

const MIN_ID_PREFIX = 4

function findNamedNodes(word: string, { nodes }: Cluster): readonly ClusterNode[] | string {
  const exact = nodes.filter(({ name, node }) => word !== '' && [name, node.hostname, node.id].includes(word))
  if (exact.length > 0) return exact
  const partial = nodes.filter(
    ({ node }) => node.hostname.startsWith(`${word}.`) || (word.length >= MIN_ID_PREFIX && node.id.startsWith(word)),
  )
  if (partial.length === 1) return partial
  if (partial.length > 1) return `"${word}" matches ${partial.length} nodes: use the whole name`
  const names = nodes.map(({ name }) => name)
  return `There is no node "${word}": ${suggestWord(word, names, 'use a name from docker node ls, or LABEL=VALUE')}`
}

/** Also accepts the form of a constraint, `node.labels.zone==a`. As there, the case of the value is ignored. */
function findLabelledNodes(word: string, cluster: Cluster): readonly ClusterNode[] | string {
  const [, owner, key = '', value = ''] = /^(?:(node|engine)\.labels\.)?([^=]*)==?(.*)$/s.exec(word) ?? []
  const hasLabel = (labels: Readonly<Record<string, string>>): boolean =>
    getField(labels, key.trim())?.toLowerCase() === value.trim().toLowerCase()
  const found = cluster.nodes.filter(
    ({ node }) => (owner !== 'engine' && hasLabel(node.labels)) || (owner !== 'node' && hasLabel(node.engineLabels)),
  )
  if (found.length > 0) return found
  return `No node has the label ${word}: ${suggestWord(word, listNodeLabels(cluster), 'docker node inspect shows the labels')}`
}
