import { listNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { evaluatePlacement, formatUnavailability } from '../../../swarm/cluster/placement/placement.ts'
import { span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, fact, factList, heading } from '../../components/facts/fact.ts'

/** The nodes that match each constraint of a service, and those that match all. */
export function placementFacts({ service }: ClusterService, { nodes }: Cluster): readonly Fact[] {
  const { maxReplicasPerNode, settings } = service
  return [
    heading('Placement'),
    ...(service.constraints.length === 0
      ? [fact('constraints', span('none', QUIET))]
      : constraintFacts(service, nodes)),
    ...factList(
      'spread over',
      settings.spreadPreferences.map(name => ({ name, parts: [span(name)] })),
    ),
    ...(maxReplicasPerNode === 0 ? [] : [fact('max replicas', span(`${maxReplicasPerNode} per node`))]),
    ...(settings.platforms.length === 0
      ? []
      : [
          fact('platforms', span(settings.platforms.map(({ os, architecture }) => `${os}/${architecture}`).join(', '))),
        ]),
  ]
}

function constraintFacts(service: ClusterService['service'], nodes: readonly ClusterNode[]): readonly Fact[] {
  const { constraints, error, availableNodes, unavailableNodes } = evaluatePlacement(service, nodes)
  if (error !== null) {
    return [
      ...factList('constraints', service.constraints.map(constraintLine)),
      fact('nodes', span(`none: ${error}`, DANGER)),
    ]
  }
  const lines = constraints.map(
    ({ text, met, missed }, index): FactLine => ({
      name: String(index),
      parts: [
        span(text, STRONG),
        span(`  ${met.length} of ${formatCount(nodes.length, 'node')}`, met.length === 0 ? DANGER : PLAIN),
        span(formatMatchingNodes(met, missed), QUIET),
      ],
    }),
  )
  const matchingCount = availableNodes.length + unavailableNodes.length
  const nodesByState = Map.groupBy(unavailableNodes, ({ node }) => formatUnavailability(node))
  return [
    ...factList('constraints', lines.length === 1 ? service.constraints.map(constraintLine) : lines),
    fact(
      'nodes',
      span(
        `${availableNodes.length} of ${formatCount(nodes.length, 'node')}`,
        availableNodes.length === 0 ? DANGER : GOOD,
      ),
      span(availableNodes.length === 0 ? '' : `: ${formatNodeList(availableNodes)}`),
      span(matchingCount === 0 ? ' meet all constraints' : ''),
    ),
    ...factList('unavailable', [...nodesByState].map(unavailableLine)),
  ]
}

const constraintLine = (text: string, index: number): FactLine => ({ name: String(index), parts: [span(text)] })

/** The count says enough if all nodes match, or none. */
function formatMatchingNodes(met: readonly ClusterNode[], missed: readonly ClusterNode[]): string {
  if (met.length === 0 || missed.length === 0) return ''
  return `: ${formatNodeList(met)}; not ${formatNodeList(missed)}`
}

function formatNodeList(nodes: readonly ClusterNode[]): string {
  const names = nodes.map(({ name }) => name)
  return listNames(names, MAX_NAMES)
}

const MAX_NAMES = 8

const unavailableLine = ([state, nodes]: readonly [string, readonly ClusterNode[]]): FactLine => ({
  name: state,
  parts: [span(`${formatNodeList(nodes)}: ${state}`, WARNING)],
})
