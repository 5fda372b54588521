import { memoize } from '../../basics/memoize.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { diagnose, EMPTY_CONTEXT } from '../../swarm/doctor/diagnose.ts'
import { explainFinding, explainSubject } from '../../swarm/doctor/explain-finding.ts'
import type { DiagnosisContext, Finding } from '../../swarm/doctor/finding.ts'
import { listSwarmProblems, type SwarmProblem } from '../../swarm/doctor/verdict.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { AdviceReport } from '../../swarm/status-report.ts'
import { checkUnsafeDatabases } from '../data/unsafe-databases.ts'
import { readLock } from '../maintenance/lock.ts'
import { checkIdleNodes } from '../rebalance/idle-nodes.ts'
import { checkMixedVersions } from '../secrets/mixed-versions.ts'
import { findRemedies } from './find-remedies.ts'
import { formatRemedy, mergeRemedies } from './remedy.ts'

/** The problems and the findings for `swarmtop status`. */
export type Judgement = { readonly problems: readonly SwarmProblem[]; readonly advice: readonly Advice[] }

/** `steps`: each instruction with its commands, for the text. The JSON has them only as two lists. */
export type Advice = AdviceReport & { readonly steps: readonly AdviceStep[] }

export type AdviceStep = { readonly text: string; readonly commands: readonly string[]; readonly hasWarning: boolean }

export function judgeCluster(
  cluster: Cluster,
  context: Partial<Pick<DiagnosisContext, 'addressUse' | 'networks'>> = {},
): Judgement {
  const findings = diagnoseWithMaintenance(cluster, { ...EMPTY_CONTEXT, ...context })
  return {
    problems: listSwarmProblems(cluster, findings),
    advice: findings.filter(({ phase }) => phase !== 'starting').map(finding => reportFinding(finding, cluster)),
  }
}

function reportFinding(finding: Finding, cluster: Cluster): Advice {
  const { kind, severity, subjects } = finding
  const { takenAt } = cluster.snapshot
  const remedies = mergeRemedies(subjects, subject => findRemedies(finding, subject, cluster))
  const steps = remedies.map(remedy => ({
    text: formatRemedy(remedy),
    commands: remedy.commands,
    hasWarning: remedy.risks.length > 0,
  }))
  return {
    kind,
    severity,
    subjects: subjects.map(subject => ({
      kind: subject.kind,
      id: 'id' in subject ? subject.id : subject.kind === 'slot' ? subject.serviceId : null,
      name: subject.name,
      note: explainSubject(finding, subject, takenAt),
    })),
    ...explainFinding(finding, takenAt),
    steps,
    helps: steps.map(({ text }) => text),
    commands: [...new Set(remedies.flatMap(({ commands }) => commands))],
  }
}

/**
 * Calls `diagnose` with the operators of all nodes in maintenance, which it reads from the labels of the nodes. Adds the
 * tips about versions of secrets and about databases, and the tip to rebalance, unless a maintenance is about to move the tasks again.
 */
export function diagnoseWithMaintenance(
  cluster: Cluster,
  context: Omit<DiagnosisContext, 'maintainedBy'>,
): readonly Finding[] {
  const maintainedBy = findOperators(cluster.snapshot.nodes)
  const tips = [
    ...checkMixedVersions(cluster),
    ...checkUnsafeDatabases(cluster),
    ...(maintainedBy.size > 0 ? [] : checkIdleNodes(cluster)),
  ]
  return diagnose(cluster, { ...context, maintainedBy }, tips)
}

const findOperators = memoize(
  (nodes: readonly Node[]): DiagnosisContext['maintainedBy'] =>
    new Map(
      nodes.flatMap(node => {
        const lock = readLock(node)
        return lock === null ? [] : [[node.id, lock.by]]
      }),
    ),
)
