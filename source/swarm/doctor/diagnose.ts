import { memoize } from '../../basics/memoize.ts'
import { memoizeUntilChanged } from '../cluster/build-cluster.ts'
import type { Cluster } from '../cluster/cluster.ts'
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
import { checkImages, checkLabels, checkLocalData } from './check-services.ts'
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
  const results: readonly CheckResult[] = [
    ...CLUSTER_CHECKS.flatMap(check => check(cluster)),
    ...checkNodes(cluster, context),
    ...checkOutages(cluster, context),
    ...checkRoles(cluster, context),
    ...checkFreeAddresses(context),
    ...checkOverlays(context.networks, cluster),
    ...checkKnownFaults(cluster, context),
    ...checkHealth(cluster, context),
    ...others,
  ]
  return toFindings(results.flatMap(result => separateMaintained(result, context)))
}

/**
 * Like `diagnose`, but without the checks that give only tips and need all services. `cluster` may therefore lack the
 * services that are not troubled. Without a context it finds no full networks and no low disks, so reports have none.
 * Crash loops lack their cause, which reports do not show.
 */
export function diagnoseTroubles(cluster: Cluster, outages = EMPTY_CONTEXT.outages): readonly Finding[] {
  return toFindings([
    ...TROUBLE_CHECKS.flatMap(check => check(cluster)),
    ...checkNodes(cluster, EMPTY_CONTEXT),
    ...checkOutages(cluster, { ...EMPTY_CONTEXT, outages }),
    ...checkRoles(cluster, EMPTY_CONTEXT),
  ])
}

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

type Check = (cluster: Cluster) => readonly CheckResult[]

/** These depend on the clock, and examine only the troubled services and the notable nodes. */
const TROUBLE_CHECKS: readonly Check[] = [
  checkManagers,
  checkAgents,
  checkEngineRestarts,
  checkRootCa,
  checkSlots,
  checkExtraTasks,
  checkUpdateStates,
  checkLocalData,
]

/** These checks need only the cluster, so their results are memoized. */
const CLUSTER_CHECKS: readonly Check[] = [
  ...TROUBLE_CHECKS.map(check =>
    memoize((cluster: Cluster) => check(cluster).map(result => addLoopCause(result, cluster))),
  ),
  ...[checkRootRotation, checkHistoryLimit].map(check => memoize(check)),
  ...[checkRedundancy, checkImages, checkLabels, checkNodeSetup].map(check => memoizeUntilChanged(check)),
]

/** Runs and memoizes most checks of `diagnose`. Yields after each check, so that other work can run. */
export function* prepareDiagnosis(cluster: Cluster): Generator<undefined, void> {
  for (const check of CLUSTER_CHECKS) {
    check(cluster)
    yield
  }
}

function compareFindings(one: Finding, other: Finding): number {
  return SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity) || RANKS[one.kind] - RANKS[other.kind]
}

/** The order of findings with equal severity: managers before services, risks before leftovers. */
const RANKS: Readonly<Record<FindingKind, number>> = {
  'quorum-lost': 0,
  'root-ends': 1,
  'down-but-answers': 2,
  'manager-moved': 2,
  'manager-unreachable': 3,
  'manager-down': 4,
  short: 5,
  'crash-loop': 6,
  pending: 7,
  'stuck-task': 7,
  'no-node': 7,
  'run-overdue': 7,
  'update-blocked': 8,
  'update-rolled-back': 8,
  recovered: 8,
  'update-paused': 8,
  'update-stalled': 8,
  'stop-overdue': 8,
  'duplicate-task': 8,
  'node-down': 9,
  'network-fault': 9,
  'node-flapping': 10,
  'engine-restarted': 10,
  'agent-stuck': 10,
  'agent-was-stuck': 10,
  'data-left': 10,
  'low-disk': 10,
  'rotation-waits': 10,
  'no-tolerance': 11,
  // The overview often has one row for tips, and those about the managers can stay for years.
  'idle-node': 11,
  'single-manager': 12,
  'one-zone': 13,
  'too-many-managers': 14,
  'even-managers': 15,
  'no-raft-member': 16,
  'still-raft-member': 16,
  'node-unready': 17,
  'few-addresses': 17,
  'mixed-encryption': 17,
  'subnet-overlap': 17,
  'invalid-label': 17,
  'short-history': 17,
  'clock-off': 17,
  'no-memory-cgroup': 17,
  'no-spare-node': 18,
  'all-on-one-node': 19,
  'single-replica': 20,
  'mixed-digests': 21,
  'moved-tag': 22,
  'unreserved-on-manager': 23,
  'dead-counted': 24,
  'removed-counted': 25,
  'dead-double': 26,
  'node-drained': 27,
  'drained-with-tasks': 28,
  'node-paused': 29,
  'mixed-engines': 30,
  'unused-images': 31,
}

/** Shown as the list of checks if a swarm has no findings. */
export const CHECKED_TOPICS: readonly string[] = [
  'managers: their number, their zones, how many can fail',
  'nodes: down, drained, paused, duplicates, different Engine versions',
  'free disk, unused images and clocks of the nodes that can be reached',
  'services: pending, failing, stopped updates, lost data, spare nodes',
  'overlay networks: free addresses, subnets, encryption; image tags',
  'reservations on managers, expiry of the root CA',
]
