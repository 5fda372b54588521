import { formatAlternatives } from '../../basics/name-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterNode } from '../cluster/cluster.ts'
import { listMissingManagers } from '../cluster/managers/quorum.ts'
import { findNotableNodes } from '../cluster/notable.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Explanations,
  type FindingOf,
  groupIntoFinding,
} from './finding.ts'
import { formatSubjects, nodeSubject } from './subject.ts'

/** Finds nodes whose role and raft membership differ: promotions and demotions that have not taken effect. */
export function checkRoles(cluster: Cluster, context: DiagnosisContext): readonly CheckResult[] {
  const nodes = findNotableNodes(cluster.nodes)
  const unreachableManagers = listMissingManagers(cluster.quorum).map(({ name }) => name)
  // Each attempt to join renews `updatedAt`, so the time that swarmtop has observed may be longer.
  const sinceOf = ({ node }: ClusterNode) => Math.min(node.updatedAt, context.roleSince.get(node.id) ?? node.updatedAt)
  const isOverdue = (entry: ClusterNode) => cluster.snapshot.takenAt - sinceOf(entry) >= MAX_ROLE_CHANGE_MS
  const toSubject = (entry: ClusterNode) => nodeSubject(entry, { since: sinceOf(entry) })

  const unjoined = nodes.filter(({ node }) => node.role === 'manager' && node.manager === null)
  const facts = unjoined.map(entry => {
    const isDown = entry.node.state === 'down'
    const origin = findOrigin(entry, unjoined, cluster, context)
    const severity = isDown || isOverdue(entry) ? 'degraded' : 'advice'
    return {
      entry,
      shared: { id: `no-raft-member ${origin} ${isDown ? 'down' : severity}`, isDown, origin, severity },
    } as const
  })
  const demoted = nodes.filter(entry => entry.node.role === 'worker' && entry.node.manager !== null && isOverdue(entry))
  return [
    ...[...new Map(facts.map(({ shared }) => [shared.id, shared])).values()].flatMap(shared =>
      groupIntoFinding(
        facts.filter(other => other.shared.id === shared.id).map(({ entry }) => toSubject(entry)),
        { ...shared, kind: 'no-raft-member', unreachableManagers },
      ),
    ),
    ...groupIntoFinding(demoted.map(toSubject), {
      kind: 'still-raft-member',
      severity: 'degraded',
      unreachableManagers,
    }),
  ]
}

/** A promotion or demotion usually takes a second. */
const MAX_ROLE_CHANGE_MS = MINUTE_MS

/**
 * The API does not report a forced new cluster. It leaves a trace, though: the new leader marks the old managers as
 * unknown, and their state messages keep that word. Managers that were Down before keep their old message.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (markNodesUnknown)
 */
function findOrigin(
  { node }: ClusterNode,
  unjoined: readonly ClusterNode[],
  { quorum }: Cluster,
  { formerManagerIds }: DiagnosisContext,
): FindingOf<'no-raft-member'>['origin'] {
  if (formerManagerIds.includes(node.id)) return 'recovery'
  const hasTrace = unjoined.some(
    ({ node: { state, stateMessage, updatedAt } }) =>
      stateMessage.includes('"unknown" state') &&
      updatedAt >= node.updatedAt &&
      (state === 'down' || quorum.members.length === 1),
  )
  return hasTrace && node.state !== 'ready' ? 'probable-recovery' : 'promotion'
}

export const ROLE_EXPLANATIONS = {
  'no-raft-member': finding => {
    const { origin, subjects } = finding
    if (origin === 'promotion') {
      return {
        text: formatSubjects(
          subjects,
          'node',
          'should be a manager but has not joined',
          'should be managers but have not joined',
        ),
        why: `It was promoted but has no vote yet. ${explainUnjoined(finding)}`,
      }
    }
    const doubt = origin === 'recovery' ? '' : 'probably '
    return {
      text: formatSubjects(
        subjects,
        'node',
        `${doubt}was a manager before the recovery`,
        `${doubt}were managers before the recovery`,
      ),
      why: 'A forced new cluster starts with one manager. The others have no vote until they are back and have joined it',
    }
  },
  'still-raft-member': ({ subjects }) => ({
    text: formatSubjects(
      subjects,
      'node',
      'was demoted but still counts as a manager',
      'were demoted but still count as managers',
    ),
    why: 'The leader has not removed it from the raft. Until then it counts toward the majority, and its vote is missing while it is off',
  }),
} satisfies Partial<Explanations>

/** An engine whose manager fails to start stops its agent too, so the node can go Down although its machine runs. */
function explainUnjoined({ unreachableManagers, isDown }: FindingOf<'no-raft-member'>): string {
  const cause =
    unreachableManagers.length === 0
      ? 'It can join only if the managers reach its port 2377'
      : `It is probably waiting for ${formatAlternatives(unreachableManagers)}, which can't be reached`
  return isDown ? `${cause}. Its own machine may still be running` : cause
}
