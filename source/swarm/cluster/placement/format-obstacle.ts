import { formatCores } from '../../../basics/amounts.ts'
import { assertNever } from '../../../basics/assert-never.ts'
import { formatList, formatNames, listNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { readVolumeGroup, type Topology } from '../../rules/cluster-volumes.ts'
import type { Platform } from '../../rules/platforms.ts'
import type { Plugin } from '../../rules/plugins.ts'
import type { PlacementObstacle, RefusedVolume } from '../../rules/scheduler-filters.ts'

/** The text does not name the node, so that nodes with the same obstacle can share a line. Untrusted text. */
export function formatPlacementObstacle(obstacle: PlacementObstacle): string {
  switch (obstacle.kind) {
    case 'state':
      return obstacle.state === 'down' ? 'down' : `not ready (${obstacle.state})`
    case 'availability':
      return obstacle.availability === 'drain' ? 'drained' : 'paused: gets no new tasks'
    case 'cpu':
      return `not enough CPU: needs ${formatCores(obstacle.wanted)}, ${formatCores(obstacle.free)} free`
    case 'memory':
      return `not enough memory: needs ${formatGibibytes(obstacle.wanted)}, ${formatGibibytes(obstacle.free)} free`
    case 'generic': {
      const { resource, wanted, free, total, heldBy } = obstacle
      if (total === 0) return `has no ${resource}`
      const holders = heldBy.length === 0 ? '' : `, ${total - free} held by ${formatNames(heldBy)}`
      return `not enough ${resource}: needs ${wanted}, ${free} free${holders}`
    }
    case 'plugin':
      return `lacks ${formatPlugins(obstacle.plugins)}`
    case 'constraint':
      return `does not meet ${obstacle.constraint}`
    case 'platform':
      return `is ${formatOsAndArchitecture(obstacle.platform)}, but the image is for ${formatPlatforms(obstacle.supported)}`
    case 'port':
      return `port ${obstacle.port} is used by ${obstacle.heldBy}`
    case 'max-replicas':
      return `already has ${formatCount(obstacle.limit, 'replica')}, the limit per node`
    case 'volume':
      return formatRefusedMount(obstacle.source, obstacle.refused)
    default:
      return assertNever(obstacle)
  }
}

/** `the log plugin loki`. */
export const formatPlugin = ({ type, name }: Plugin): string => `the ${type.toLowerCase()} plugin ${name}`

export const formatPlugins = (plugins: readonly Plugin[]): string => formatList([...new Set(plugins.map(formatPlugin))])

export const formatOsAndArchitecture = ({ os, architecture }: Platform): string => `${os || '*'}/${architecture || '*'}`

/** Registries list attestations as images of the platform `unknown/unknown`. */
export function formatPlatforms(platforms: readonly Platform[]): string {
  const known = platforms.filter(({ os }) => os !== 'unknown')
  return formatList([...new Set((known.length === 0 ? platforms : known).map(formatOsAndArchitecture))])
}

/** `zone=a or zone=b`. */
export const formatTopologies = (topologies: readonly Topology[]): string =>
  topologies
    .map(topology =>
      Object.entries(topology)
        .map(([name, value]) => `${name}=${value}`)
        .join(','),
    )
    .join(' or ')

function formatRefusedMount(source: string, refused: readonly RefusedVolume[]): string {
  const group = readVolumeGroup(source)
  const reasons = listNames(
    refused.map(one => `${one.volume.name} ${formatVolumeProblem(one)}`),
    MAX_SHOWN_VOLUMES,
  )
  if (group === null) return `the cluster volume ${refused.length === 0 ? `${source} does not exist` : reasons}`
  return refused.length === 0
    ? `the group ${group} has no cluster volume`
    : `no volume of the group ${group} can be used: ${reasons}`
}

const MAX_SHOWN_VOLUMES = 3

function formatVolumeProblem({ volume, problem }: RefusedVolume): string {
  switch (problem.kind) {
    case 'not-created':
      return `has not been created by its plugin ${volume.driver}`
    case 'unavailable':
      return volume.availability === 'drain' ? 'is drained' : 'is paused'
    case 'read-only':
      return 'can only be mounted read-only'
    case 'out-of-reach':
      return `can only be reached from ${formatTopologies(volume.topologies)}`
    case 'in-use':
      return `allows ${ACCESS_RULES[problem.rule]} and is used by ${problem.user.service} on ${problem.user.node}`
    default:
      return assertNever(problem)
  }
}

const ACCESS_RULES = { 'one-node': 'one node', 'one-task': 'one task', 'one-writer': 'one writer' } as const

export const formatGibibytes = (bytes: number): string =>
  bytes < 2 ** 30 ? `${Math.round(bytes / 2 ** 20)} MiB` : `${(bytes / 2 ** 30).toFixed(1)} GiB`
