import { memoize } from '../../basics/memoize.ts'
import { memoizeUntilChanged } from '../cluster/build-cluster.ts'
import type { Cluster, JoinedParts } from '../cluster/cluster.ts'
import { checkAgents } from './check-agents.ts'
import { checkExtraTasks } from './check-extra-tasks.ts'
import { addLoopCause, checkHistoryLimit } from './check-failures.ts'
import { checkHealth } from './check-health.ts'
import { checkManagers, checkRootCa, checkRootRotation } from './check-managers.ts'
import { checkFreeAddresses, checkKnownFaults, checkOverlays } from './check-networks.ts'
import { checkNodeSetup, checkNodes } from './check-nodes.ts'
import { checkEngineRestarts, checkOutages } from './check-outages.ts'
import { checkRedundancy } from './check-redundancy.ts'
import { checkRoles } from './check-roles.ts'
import {
  checkImages,
  checkLabels,
  checkLocalData,
  checkMovedVolumes,
  checkSharedData,
  checkSharedNames,
} from './check-services.ts'
import { checkSlots } from './check-slots.ts'
import { checkUpdateStates } from './check-updates.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Finding,
  type FindingKind,
  groupIntoFinding,
  SEVERITIES,
} from './finding.ts'
import type { Subject } from './subject.ts'

export const EMPTY_CONTEXT: DiagnosisContext = {
  availabilitySince: new Map(),
  roleSince: new Map(),
  outages: new Map(),
  formerManagerIds: [],
  maintainedBy: new Map(),
  addressUse: new Map(),
  networks: [],
  health: new Map(),
  networkFaults: [],
}

/**
 * Returns all problems and risks of a swarm, the most severe first. The dashboard, `status`, `watch` and reports have no
 * rules of their own. Similar problems are one finding with many subjects.
 * Without a quorum or a list of nodes, the findings describe the last known state.
 * `others`: the results of checks that need a higher folder.
 */
export function diagnose(
  cluster: Cluster,
  context: DiagnosisContext = EMPTY_CONTEXT,
  others: readonly CheckResult[] = [],
): readonly Finding[] {
  const results = [...CACHED_CHECKS.flatMap(({ check }) => check(cluster, context)), ...others]
  return toFindings(results.flatMap(result => separateMaintained(addLoopCause(result, cluster, context), context)))
}

/**
 * Like `diagnose`, for reports. It runs only their checks, so `cluster` may lack the services that are not troubled.
 * Crash loops lack their cause, which reports do not show.
 */
export function diagnoseTroubles(cluster: Cluster, outages = EMPTY_CONTEXT.outages): readonly Finding[] {
  const context = { ...EMPTY_CONTEXT, outages }
  return toFindings(CHECKS.flatMap(({ check, isInReports }) => (isInReports ? check(cluster, context) : [])))
}

/** Fills the caches of `diagnose`. Yields after each check, so that other work can run. */
export function* prepareDiagnosis(cluster: Cluster): Generator<undefined, void> {
  for (const { reads, check } of CACHED_CHECKS) {
    if (reads === 'context') continue
    check(cluster)
    yield
  }
}

/** All checks. Findings of equal severity and rank appear in this order. */
export const CHECKS: readonly CheckDefinition[] = [
  { check: checkManagers, reads: 'cluster', isInReports: true },
  { check: checkAgents, reads: 'cluster', isInReports: true },
  { check: checkEngineRestarts, reads: 'cluster', isInReports: true },
  { check: checkRootCa, reads: 'cluster', isInReports: true },
  { check: checkSlots, reads: 'cluster', isInReports: true },
  { check: checkExtraTasks, reads: 'cluster', isInReports: true },
  { check: checkUpdateStates, reads: 'cluster', isInReports: true },
  { check: checkLocalData, reads: 'cluster', isInReports: true },
  { check: checkMovedVolumes, reads: 'cluster', isInReports: false },
  { check: checkRootRotation, reads: 'cluster', isInReports: false },
  { check: checkHistoryLimit, reads: 'cluster', isInReports: false },
  { check: checkRedundancy, reads: 'objects', isInReports: false },
  { check: checkImages, reads: 'objects', isInReports: false },
  { check: checkSharedData, reads: 'objects', isInReports: false },
  { check: checkLabels, reads: 'objects', isInReports: false },
  { check: checkNodeSetup, reads: 'objects', isInReports: false },
  { check: checkNodes, reads: 'context', isInReports: true },
  { check: checkOutages, reads: 'context', isInReports: true },
  { check: checkRoles, reads: 'context', isInReports: true },
  { check: checkFreeAddresses, reads: 'context', isInReports: false },
  { check: checkSharedNames, reads: 'context', isInReports: false },
  { check: checkOverlays, reads: 'context', isInReports: false },
  { check: checkKnownFaults, reads: 'context', isInReports: false },
  { check: checkHealth, reads: 'context', isInReports: false },
]

type CheckDefinition = Check & {
  /** Only possible for a check that needs no untroubled service, and no other context than the outages. */
  readonly isInReports: boolean
}

type Check =
  /** Cached until a node, a service or a task changes. It has no access to the time. */
  | { readonly reads: 'objects'; readonly check: (parts: JoinedParts) => readonly CheckResult[] }
  /** Cached for one reading. */
  | { readonly reads: 'cluster'; readonly check: (cluster: Cluster) => readonly CheckResult[] }
  /** Not cached, because the context also changes between readings. */
  | {
      readonly reads: 'context'
      readonly check: (cluster: Cluster, context: DiagnosisContext) => readonly CheckResult[]
    }

const CACHED_CHECKS: readonly Check[] = CHECKS.map(({ reads, check }) => {
  if (reads === 'context') return { reads, check }
  if (reads === 'objects') return { reads, check: memoizeUntilChanged(check) }
  return { reads, check: memoize(check) }
})

const toFindings = (results: readonly CheckResult[]): readonly Finding[] =>
  results.map(result => ({ ...result, id: result.id ?? result.kind })).toSorted(compareFindings)

/** Nodes in maintenance are down on purpose, so they get their own finding with the name of the operator. */
function separateMaintained(result: CheckResult, { maintainedBy }: DiagnosisContext): readonly CheckResult[] {
  if (result.kind !== 'node-down' && result.kind !== 'manager-down') return [result]
  const operatorOf = (subject: Subject) => (subject.kind === 'node' ? maintainedBy.get(subject.id) : undefined)
  const maintained = result.subjects.flatMap(subject => {
    const detail = operatorOf(subject)
    return detail === undefined ? [] : [{ ...subject, detail }]
  })
  return [
    ...groupIntoFinding(
      result.subjects.filter(subject => operatorOf(subject) === undefined),
      result,
    ),
    ...groupIntoFinding(maintained, { ...result, id: `${result.id ?? result.kind} in maintenance` }),
  ]
}

function compareFindings(one: Finding, other: Finding): number {
  return SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity) || rankOf(one) - rankOf(other)
}

/** A type error here means that `RANKS` lacks a kind. */
const rankOf = ({ kind }: Finding): number => RANK_BY_KIND.get(kind) ?? RANKS.length

/** The order of findings with equal severity: managers before services, risks before leftovers. Each list is one rank. */
const RANKS = [
  ['quorum-lost'],
  ['root-ends'],
  ['down-but-answers', 'manager-moved'],
  ['manager-unreachable'],
  ['manager-down'],
  ['short'],
  // A service without a node often makes its clients crash.
  ['pending', 'no-node'],
  ['crash-loop'],
  ['stuck-task', 'run-overdue'],
  [
    'update-blocked',
    'update-rolled-back',
    'recovered',
    'update-paused',
    'update-stalled',
    'stop-overdue',
    'duplicate-task',
  ],
  ['node-down', 'network-fault'],
  ['node-flapping', 'engine-restarted', 'agent-stuck', 'agent-was-stuck', 'data-left', 'low-disk', 'rotation-waits'],
  ['unchecked-volume'],
  ['shared-data'],
  ['unsafe-database'],
  ['shared-name'],
  ['mixed-versions'],
  // The overview often has one row for tips, and the tips below about the managers can stay for years.
  ['no-tolerance', 'idle-node'],
  ['single-manager'],
  ['one-zone'],
  ['too-many-managers'],
  ['even-managers'],
  ['no-raft-member', 'still-raft-member'],
  [
    'node-unready',
    'few-addresses',
    'mixed-encryption',
    'subnet-overlap',
    'invalid-label',
    'short-history',
    'clock-off',
    'no-memory-cgroup',
  ],
  ['no-spare-node'],
  ['all-on-one-node'],
  ['single-replica'],
  ['mixed-digests'],
  ['moved-tag'],
  ['unreserved-on-manager'],
  ['dead-counted'],
  ['removed-counted'],
  ['dead-double'],
  ['node-drained'],
  ['drained-with-tasks'],
  ['node-paused'],
  ['mixed-engines'],
  ['unused-images'],
] as const satisfies readonly (readonly FindingKind[])[]

const RANK_BY_KIND = new Map(RANKS.flatMap((kinds, rank) => kinds.map(kind => [kind, rank] as const)))

/** Shown as the list of checks if a swarm has no findings. */
export const CHECKED_TOPICS: readonly string[] = [
  'managers: their number, their zones, how many can fail',
  'nodes: down, drained, paused, duplicates, different Engine versions',
  'free disk, unused images and clocks of the nodes that can be reached',
  'services: pending, failing, stopped updates, lost data, spare nodes',
  'overlay networks: free addresses, subnets, encryption; image tags',
  'reservations on managers, expiry of the root CA',
]
