import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity, info } from '../consequences/consequence.ts'
import { confirmByTypedName } from '../questions/confirmation.ts'
import type { Question } from '../questions/question.ts'
import { findNewRisks } from '../risks/find-new-risks.ts'
import { danger, type Risk } from '../risks/risk.ts'
import { summariseRisks } from '../risks/summarise-risks.ts'
import type { MaintainedNode, Maintenance, NodeCheck } from './maintenance.ts'
import { formatMaintenanceShortage, type MaintenanceShortage, rateMaintenanceShortage } from './maintenance-plan.ts'

/** A check that has not passed. */
export type OpenCheck = { readonly node: MaintainedNode; readonly check: NodeCheck }

/** `shortages`: from the plan of the whole maintenance. `notes`: facts that need no confirmation. */
type MaintenanceFacts = {
  readonly checks: readonly OpenCheck[]
  readonly shortages: readonly MaintenanceShortage[]
  readonly notes: readonly string[]
  /** Shown among the risks, but no reason to ask. */
  readonly warnings: readonly Consequence[]
  readonly isStarted: boolean
}

/** One question about the risks of all remaining nodes, the worst first. `null` if there are none. */
export function askBeforeMaintenance(
  { acceptedRisks = [] }: Maintenance,
  { checks, shortages, notes, warnings, isStarted }: MaintenanceFacts,
  cluster: Cluster,
): Question | null {
  const ofChecks = checks.flatMap(({ check }) => check.risks ?? [])
  const ofPlan = findNewRisks([...acceptedRisks, ...ofChecks], findLastingShortages(shortages, cluster))
  const risks = [...ofChecks, ...ofPlan]
  if (risks.length === 0) return null
  const lines = [...warnings, ...explainChecks(checks), ...ofPlan].toSorted(compareBySeverity)
  const effects = [info(explainHolds(checks)), ...notes.map(info)]
  const manager = checks.find(({ check }) => check.kind === 'quorum' && check.verdict === 'bad')?.node
  return {
    action: { kind: 'maintenance', action: isStarted ? 'continue' : 'start', risks },
    title: `${isStarted ? 'Continue' : 'Start'} the maintenance with these risks?`,
    risks,
    consequences: [...lines, ...effects],
    summary: { risks: lines, effects: effects.slice(0, 1) },
    commands: [],
    confirmation: manager === undefined ? { kind: 'default-no' } : confirmByTypedName([{ ...manager, kind: 'drain' }]),
  }
}

/** The checks that have failed, the worst first. Unlike the question, it also lists those that the user can't accept. */
export function explainFailedChecks(checks: readonly OpenCheck[]): readonly Consequence[] {
  const holds = checks.flatMap(({ check: { verdict, risks, text } }): readonly Consequence[] =>
    verdict === 'bad' && risks === undefined ? [{ weight: 'warning', text }] : [],
  )
  return [...explainChecks(checks), ...holds].toSorted(compareBySeverity)
}

/** A yes does not lift a refusal. */
function explainHolds(checks: readonly OpenCheck[]): string {
  const refused = new Set(checks.flatMap(({ node, check }) => (check.verdict === 'refused' ? node.name : [])))
  return refused.size === 0
    ? 'The maintenance will not hold for these risks, unless they grow'
    : `The maintenance will wait at ${formatNames([...refused])} until the refusal is solved, but not for the other risks`
}

/** A risk with a remedy keeps its own line. Nodes with the same text share one. */
function explainChecks(checks: readonly OpenCheck[]): readonly Consequence[] {
  const named = checks.flatMap(({ node: { nodeId: id, name }, check: { verdict, text, risks = [] } }) => {
    const { withRemedy = [], others = [] } = Object.groupBy(risks, ({ remedy }) => (remedy ? 'withRemedy' : 'others'))
    const refusals = verdict === 'refused' ? [danger('refused', { id, name }, `Refused: ${text}`)] : []
    return [...refusals, ...summariseRisks(others), ...withRemedy].map(line => ({ name, line }))
  })
  return [...Map.groupBy(named, ({ line }) => line.fullText ?? line.text)].flatMap(([fullText, group]) =>
    group.slice(0, 1).map(({ name, line }) => {
      const prefix = fullText.includes(name) ? '' : `${formatNames(group.map(one => one.name))}: `
      return { ...line, text: prefix + line.text, fullText: prefix + fullText }
    }),
  )
}

/** The checks examine each node as it is now. Only the plan shows a lack of room that earlier drains cause. */
function findLastingShortages(shortages: readonly MaintenanceShortage[], { services }: Cluster): readonly Risk[] {
  return shortages.flatMap(shortage => {
    const { service: name, desired, lowestRunning, awaitedNodes, isPermanent } = shortage
    const entry = services.find(({ service }) => service.name === name)
    if (entry === undefined || (awaitedNodes.length === 0 && !isPermanent)) return []
    const kind = rateMaintenanceShortage(shortage)
    return { ...danger(kind, entry, formatMaintenanceShortage(shortage)), size: desired - lowestRunning }
  })
}
