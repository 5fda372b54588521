import { listNames } from '../../basics/name-lists.ts'
import { getField } from '../../basics/objects.ts'
import { suggestWord } from '../../basics/text.ts'
import type { Labels } from '../../swarm/api/field.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { maskSetting } from '../../swarm/masking/mask-text.ts'

/**
 * The nodes of typed words: names, IDs, groups or `LABEL=VALUE`. A whole name comes before a group, and a group before
 * the start of a name. Returns a mistake as a sentence, which ends with `advice` if no name is similar.
 */
export function selectNodes(
  words: readonly string[],
  cluster: Cluster,
  advice = 'use a name from docker node ls, or LABEL=VALUE',
): readonly ClusterNode[] | string {
  const results = words.map(word => findNodes(word, cluster, advice))
  const mistake = results.find(result => typeof result === 'string')
  return mistake ?? [...new Set(results.filter(result => typeof result !== 'string').flat())]
}

/** The words that select several nodes, for completions. Labels with a secret value are left out. */
export const listNodeGroups = (cluster: Cluster): readonly string[] => [...ROLE_GROUPS, ...listLabels(cluster)]

const ROLE_GROUPS: readonly string[] = ['all', 'workers', 'managers']

function findNodes(word: string, cluster: Cluster, advice: string): readonly ClusterNode[] | string {
  const { nodes } = cluster
  const exact = nodes.filter(({ name, node }) => word !== '' && [name, node.hostname, node.id].includes(word))
  if (exact.length > 0) return exact
  if (word.includes('=')) return findLabelledNodes(word, cluster)
  if (ROLE_GROUPS.includes(word)) {
    const group = nodes.filter(({ node }) => word === 'all' || word === `${node.role}s`)
    return group.length > 0 ? group : `This swarm has no ${word}`
  }
  const partial = findByStart(word, nodes)
  if (partial.length === 1) return partial
  const names = (partial.length > 0 ? partial : nodes).map(({ name }) => name)
  return partial.length > 0
    ? `"${word}" matches ${listNames(names, MAX_NAMES)}: type more`
    : `There is no node "${word}": ${suggestWord(word, [...names, ...ROLE_GROUPS], advice)}`
}

const MAX_NAMES = 6

/** A shorter start of an ID is more likely a mistyped name. */
const MIN_ID_PREFIX = 4

/** `w1` means `w1.example.com`, and never `w10`. */
function findByStart(word: string, nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  const short = nodes.filter(
    ({ node }) => node.hostname.startsWith(`${word}.`) || (word.length >= MIN_ID_PREFIX && node.id.startsWith(word)),
  )
  const cutsNumber = (name: string): boolean => /^\d\d$/.test(name.slice(word.length - 1, word.length + 1))
  return short.length > 0 || word === ''
    ? short
    : nodes.filter(({ name }) => name.startsWith(word) && !cutsNumber(name))
}

/** Also accepts the form of a constraint, `node.labels.zone==a`. As there, the case of the value is ignored. */
function findLabelledNodes(word: string, cluster: Cluster): readonly ClusterNode[] | string {
  const [, owner, key = '', value = ''] = /^(?:(node|engine)\.labels\.)?([^=]*)==?(.*)$/s.exec(word) ?? []
  const hasLabel = (labels: Labels): boolean =>
    getField(labels, key.trim())?.toLowerCase() === value.trim().toLowerCase()
  const found = cluster.nodes.filter(
    ({ node }) => (owner !== 'engine' && hasLabel(node.labels)) || (owner !== 'node' && hasLabel(node.engineLabels)),
  )
  if (found.length > 0) return found
  return `No node has the label ${word}: ${suggestWord(word, listLabels(cluster), 'docker node inspect shows the labels')}`
}

const listLabels = ({ nodes }: Cluster): readonly string[] => [
  ...new Set(
    nodes.flatMap(({ node }) =>
      Object.entries(node.labels).flatMap(([key, value]) =>
        maskSetting(key, value) === value ? `${key}=${value}` : [],
      ),
    ),
  ),
]
