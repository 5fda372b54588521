import { memoizeLast } from '../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { isLossAccepted } from '../../swarm/cluster/data/accepted-risk.ts'
import { type Inventory, isPullFailing } from '../../swarm/cluster/data/inventory.ts'
import { findTaskData } from '../../swarm/cluster/data/store-data.ts'
import { LOGIN_SWITCH } from '../changes/image-resolution.ts'
import { findInventoryRisks, isAboutData, isConfirmed } from '../risks/inventory-risks.ts'
import type { Risk } from '../risks/risk.ts'
import { listEvictionMoves, predictReplacement, type ServiceMove } from '../risks/service-moves.ts'
import type { Outage } from './outage.ts'
import {
  type CaseWarning,
  compareImpacts,
  identifyOutage,
  judgeCase,
  type ServiceImpact,
  type WhatIfCase,
} from './what-if-case.ts'

/** One move for each service on the nodes of these outages. The inventory that they need serves all cases. */
export function listMovesOfOutages(outages: readonly Outage[], cluster: Cluster): readonly ServiceMove[] {
  const lostIds = new Set(outages.flatMap(({ nodes }) => nodes.map(({ nodeId }) => nodeId)))
  return cluster.services
    .filter(({ service, kind }) => kind === 'server' && service.mode.kind === 'replicated')
    .map(entry => predictReplacement(entry, cluster))
    .filter(({ from }) => from.some(id => lostIds.has(id)))
}

/**
 * Corrects simulated cases by the inventory, because the copy has neither images nor containers. A confirmed harm
 * becomes the effect on its service. The other risks become warnings, which don't change the result.
 */
export function addInventoryToCases(
  cases: readonly WhatIfCase[],
  outages: readonly Outage[],
  cluster: Cluster,
  inventory: Inventory,
): readonly WhatIfCase[] {
  if (!hasAnyRisk(cluster, inventory)) return cases
  const outagesById = new Map(outages.map(outage => [identifyOutage(outage), outage]))
  return cases.map(found => correctCase(found, outagesById.get(identifyOutage(found))?.nodes ?? [], cluster, inventory))
}

/** Most swarms have none, and a large one has a thousand cases. */
const hasAnyRisk = ({ services }: Cluster, inventory: Inventory): boolean =>
  services.some(({ service }) => isPullFailing(service.image, inventory) || findTaskData(service, inventory) !== null)

const correctCase = memoizeLast(
  (found: WhatIfCase, nodes: Outage['nodes'], cluster: Cluster, inventory: Inventory): WhatIfCase => {
    if (!found.quorum.hasQuorum) return found
    const impacts = new Map(found.services.map(impact => [impact.name, impact]))
    const doubtful: ServiceMove[] = []
    for (const move of listEvictionMoves(
      nodes.map(({ nodeId }) => nodeId),
      cluster,
    )) {
      const entry = cluster.serviceById.get(move.serviceId)
      const simulated = impacts.get(entry?.service.name ?? '')
      if (entry?.kind !== 'server' || simulated?.effect === 'stays-down') continue
      const isAccepted = isLossAccepted(entry, move.from, cluster)
      const harm = describeHarm(findInventoryRisks([move], cluster, inventory), entry, inventory)
      if (harm !== null)
        impacts.set(entry.service.name, {
          ...(simulated ?? describeNoEffect(entry)),
          ...harm,
          isAccepted,
          obviousCause: null,
        })
      else if (!isAccepted) doubtful.push(move)
    }
    const services = [...impacts.values()].toSorted(compareImpacts)
    const warnings = [...found.warnings, ...findInventoryRisks(doubtful, cluster, inventory).map(toWarning)]
    return { ...found, services, result: judgeCase({ ...found, services }), warnings }
  },
)

type Harm = Pick<ServiceImpact, 'effect' | 'cause' | 'remedy'> & Partial<ServiceImpact>

/** A missing image is never certain: the service may have a login for the registry. */
function describeHarm(risks: readonly Risk[], { service }: ClusterService, inventory: Inventory): Harm | null {
  const cause = risks.find(({ kind }) => kind === 'may-stay-down')?.cause?.one
  if (cause !== undefined)
    return { effect: 'stays-down', after: 0, downMs: null, isCertain: false, cause, remedy: SHARE_IMAGE }
  const data = risks.some(risk => isAboutData(risk) && isConfirmed(risk)) ? findTaskData(service, inventory) : null
  if (data === null) return null
  return {
    effect: 'without-data',
    cause:
      data.kind === 'container'
        ? `it has no volume at ${data.target}`
        : `its image keeps ${data.target} in an anonymous volume`,
    remedy: MOUNT_VOLUME,
  }
}

const MOUNT_VOLUME = 'Mount a volume there, on shared storage or with a constraint for its node'
const SHARE_IMAGE = 'Push the image to a registry, or load it on the other nodes'

const describeNoEffect = ({ service, running }: ClusterService) => ({
  name: service.name,
  before: running,
  after: running,
  downMs: 0,
  isCertain: true,
})

const toWarning = (risk: Risk): CaseWarning => ({
  services: risk.subjects.map(({ name }) => name),
  text: risk.fullText ?? risk.text,
  remedy: chooseRemedy(risk),
})

function chooseRemedy(risk: Risk): string {
  if (risk.kind === 'needs-login') return `Deploy and update private images with ${LOGIN_SWITCH}`
  if (risk.kind === 'no-volume') return MOUNT_VOLUME
  return isConfirmed(risk) ? SHARE_IMAGE : 'Check the nodes with swarmtop what-if --measure'
}
