import type { Cluster, ClusterNode, ClusterService } from '../cluster/cluster.ts'
import { findEngineAddresses } from '../cluster/engines/absent-node.ts'
import { findMember } from '../cluster/managers/quorum.ts'
import { findNotableNodes } from '../cluster/notable.ts'
import { formatFailure, formatShortage, formatShortageCause, formatStuckTask } from '../cluster/slots/shortage.ts'
import { hasCondition, type SlotCondition } from '../cluster/slots/slot-condition.ts'
import { findStuckSlots } from '../cluster/slots/stuck-slots.ts'
import { groupByOwner, listServicesWithFindings } from './broken-objects.ts'
import { explainFinding } from './explain-finding.ts'
import { type Finding, type FindingKind, SEVERITIES, type Severity } from './finding.ts'
import { listNodeWarnings, listQuorumWarnings, type WarningKind } from './warnings.ts'

export type Verdict = 'healthy' | 'degraded' | 'critical'

/** The findings about one object, as a line for `status`, `watch` and reports. */
export type SwarmProblem = {
  readonly severity: Severity
  readonly object: SwarmProblemObject
  /** One line, without a full stop. Contains names from the cluster: untrusted text. */
  readonly text: string
  /** Of all findings that share the line, each once. */
  readonly kinds: readonly ProblemKind[]
  /** Of the finding that `text` describes. Left out for a warning and for the state of a node. */
  readonly kind?: FindingKind
  /** The missing tasks of the service start as usual. */
  readonly isStarting?: true
}

/** `status --json` and alerts contain the kinds, and scripts match them: never rename one. */
export type ProblemKind = FindingKind | WarningKind | 'no-leader' | 'no-data' | 'locked' | 'needs-login'

export type SwarmProblemObject =
  | { readonly kind: 'quorum' | 'swarm' }
  | { readonly kind: 'node' | 'service' | 'network'; readonly id: string; readonly name: string }

export function determineVerdict(findings: readonly Pick<Finding, 'severity'>[]): Verdict {
  if (findings.some(({ severity }) => severity === 'critical')) return 'critical'
  return findings.some(({ severity }) => severity === 'degraded') ? 'degraded' : 'healthy'
}

/**
 * Describes the findings that decide the verdict, and adds the warnings. The worst problem comes first. With equal severity,
 * the quorum comes first, then nodes, then services.
 */
export function listSwarmProblems(cluster: Cluster, findings: readonly Finding[]): readonly SwarmProblem[] {
  const counted = findings.filter(({ severity, kind }) => severity !== 'advice' || LISTED_TIPS.has(kind))
  const byOwner = groupByOwner(counted.filter(({ kind }) => kind !== 'quorum-lost'))
  const explainAll = (own: readonly Finding[]) => own.map(finding => describeFinding(finding, cluster))
  const problems = [
    ...attachObject({ kind: 'quorum' }, [
      ...explainAll(counted.filter(({ kind }) => kind === 'quorum-lost')),
      ...listQuorumWarnings(cluster),
    ]),
    ...listOwners(cluster.nodes, byOwner).flatMap(entry => {
      const lines = describeNodeFindings(entry, byOwner.get(entry.node.id) ?? [], cluster)
      return attachObject({ kind: 'node', id: entry.node.id, name: entry.name }, lines)
    }),
    ...listServicesWithFindings(cluster, byOwner).flatMap(entry => {
      const { id, name } = entry.service
      return attachObject({ kind: 'service', id, name }, describeServiceFindings(entry, byOwner.get(id) ?? [], cluster))
    }),
    ...[...byOwner.values()].flatMap(own => {
      const subject = own[0]?.subjects[0]
      if (subject?.kind === 'network')
        return attachObject({ kind: 'network', id: subject.id, name: subject.name }, explainAll(own))
      return subject?.kind === 'swarm' ? attachObject({ kind: 'swarm' }, explainAll(own)) : []
    }),
  ]
  return problems.toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity))
}

const LISTED_TIPS: ReadonlySet<FindingKind> = new Set(['update-stalled', 'no-raft-member'])

type ProblemLine = Omit<SwarmProblem, 'object'>

const attachObject = (object: SwarmProblemObject, lines: readonly ProblemLine[]): readonly SwarmProblem[] =>
  lines.map(line => ({ ...line, object }))

/** The nodes that have a finding or may need a warning. */
function listOwners(nodes: readonly ClusterNode[], byOwner: ReadonlyMap<string, unknown>): readonly ClusterNode[] {
  const notable = findNotableNodes(nodes)
  if (byOwner.size === 0) return notable
  const isNotable = new Set(notable)
  return nodes.filter(entry => isNotable.has(entry) || byOwner.has(entry.node.id))
}

const describeFinding = (finding: Finding, { snapshot }: Cluster): ProblemLine => ({
  severity: finding.severity,
  kinds: [finding.kind],
  kind: finding.kind,
  text: explainFinding(finding, snapshot.takenAt).text,
})

/** Several findings can be about the same state of a node. They share a line. */
function describeNodeFindings(
  entry: ClusterNode,
  findings: readonly Finding[],
  cluster: Cluster,
): readonly ProblemLine[] {
  const aboutState = findings.filter(isAboutState)
  const [ofState] = aboutState
  const isStateNamed = ofState?.kind === 'node-unready'
  return [
    ...(ofState === undefined ? [] : [{ ...describeNodeState(entry, ofState, cluster), kinds: listKinds(aboutState) }]),
    ...findings.filter(finding => !isAboutState(finding)).map(finding => describeFinding(finding, cluster)),
    ...listNodeWarnings(entry, isStateNamed),
  ]
}

const listKinds = (findings: readonly Finding[]): readonly FindingKind[] => [
  ...new Set(findings.map(({ kind }) => kind)),
]

function describeNodeState(entry: ClusterNode, finding: Finding, cluster: Cluster): Omit<ProblemLine, 'kinds'> {
  const isOldEntry = finding.kind === 'manager-down' && finding.vote === 'lost'
  if (isOldEntry) return describeFinding(finding, cluster)
  return { severity: finding.severity, text: formatNodeTrouble(entry, cluster) }
}

const isAboutState = (finding: Finding): boolean =>
  finding.kind === 'no-raft-member' ? finding.isDown : STATE_KINDS.has(finding.kind)

const STATE_KINDS: ReadonlySet<FindingKind> = new Set([
  'node-down',
  'dead-double',
  'node-unready',
  'manager-down',
  'manager-unreachable',
  'manager-moved',
  'down-but-answers',
])

function formatNodeTrouble(entry: ClusterNode, { snapshot, quorum }: Cluster): string {
  const { node, name } = entry
  const isUnreachable = node.manager !== null && node.manager.reachability !== 'reachable'
  const message = node.stateMessage && `: ${node.stateMessage}`
  if (node.state !== 'down')
    return findMember(quorum, node.id)?.canVote === false
      ? `Manager ${name} is unreachable`
      : `${name} is ${node.state}${message}`
  if (!entry.isSelf) return `${name} is down${isUnreachable ? ' and unreachable' : ''}${message}`
  const { listed, own } = findEngineAddresses(entry, snapshot)
  const cause = listed === own || own === '' ? message : `: its address has probably changed from ${listed} to ${own}`
  return `${name} answers, but the swarm lists it as Down${cause}`
}

/** All reasons for missing tasks share a line. */
function describeServiceFindings(
  entry: ClusterService,
  findings: readonly Finding[],
  cluster: Cluster,
): readonly ProblemLine[] {
  const isShortage = ({ kind }: Finding) => SHORTAGE_KINDS.has(kind) || (kind === 'crash-loop' && entry.isBelowTarget)
  const shortages = findings.filter(isShortage)
  const [first, ...others] = shortages
  return [
    ...(first === undefined ? [] : [describeShortage(entry, [first, ...others], cluster)]),
    ...findings.filter(finding => !isShortage(finding)).map(finding => describeFinding(finding, cluster)),
  ]
}

const SHORTAGE_KINDS: ReadonlySet<FindingKind> = new Set(['short', 'pending', 'stuck-task'])

/** A job is not below its target while all its tasks are starting, although one of them may be stuck. */
function describeShortage(
  entry: ClusterService,
  findings: readonly [Finding, ...Finding[]],
  cluster: Cluster,
): ProblemLine {
  const [finding] = findings
  const { severity, phase } = finding
  const [stuck] = findStuckSlots(entry, cluster.snapshot.takenAt)
  const cause = stuck === undefined ? formatCauses(entry, findings, cluster) : formatStuckTask(stuck, cluster)
  return {
    severity,
    kinds: listKinds(findings),
    kind: finding.kind,
    text: formatShortage(entry.service.name, {
      ...entry,
      cause,
      lastTask: finding.kind === 'short' ? finding.lastTask : null,
      isStarting: phase === 'starting',
    }),
    ...(phase === 'starting' && { isStarting: true }),
  }
}

/** Failures and a lack of nodes are separate causes, so both are named. A crash loop counts between its crashes too. */
function formatCauses(entry: ClusterService, findings: readonly Finding[], cluster: Cluster): string {
  const formatCauseOf = (...conditions: readonly SlotCondition[]): string =>
    formatShortageCause({ ...entry, slots: entry.slots.filter(slot => hasCondition(slot, conditions)) }, cluster)
  const loop = findings.find(finding => finding.kind === 'crash-loop')
  const failure = formatCauseOf('failing', 'ended') || (loop === undefined ? '' : formatFailure(loop.end))
  if (failure === '') return formatShortageCause(entry, cluster)
  return [failure, formatCauseOf('waiting', 'unknown')].filter(Boolean).join('; ')
}
