import { assertNever } from '../../basics/assert-never.ts'
import { formatDockerDuration } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import { DAY_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterNode, QuorumAdvice, QuorumMember } from '../cluster/cluster.ts'
import { findEngineAddresses } from '../cluster/engines/absent-node.ts'
import { listMissingManagers } from '../cluster/managers/quorum.ts'
import { findUnrotatedNodes } from '../cluster/managers/root-rotation.ts'
import { findNotableNodes } from '../cluster/notable.ts'
import { faultToleranceOf, MAX_MANAGERS, majorityOf } from '../rules/quorum.ts'
import { removePort } from '../rules/subnets.ts'
import { readRootCertificates } from '../snapshot/swarm-settings.ts'
import { type CheckResult, type Explanation, type Explanations, type FindingOf, groupIntoFinding } from './finding.ts'
import {
  afterComma,
  formatMaintenance,
  formatSubjects,
  MANAGERS_SUBJECT,
  nodeSubject,
  SWARM_SUBJECT,
} from './subject.ts'

/** Finds lost managers, and a number or placement of managers that tolerates fewer failures than possible. */
export function checkManagers(cluster: Cluster): readonly CheckResult[] {
  const { quorum, nodeById } = cluster
  const { members, reachable, majority, hasQuorum } = quorum
  const subjectsWhere = (matches: (member: QuorumMember) => boolean) =>
    members.filter(matches).flatMap(({ nodeId }) => {
      const node = nodeById.get(nodeId)
      return node === undefined ? [] : [nodeSubject(node)]
    })
  const missing = listMissingManagers(quorum)
  const unreachable = subjectsWhere(member => (missing.length > 0 ? missing.includes(member) : !member.canVote))
  return [
    ...(hasQuorum || members.length === 0
      ? []
      : groupIntoFinding(unreachable, {
          kind: 'quorum-lost',
          severity: 'critical',
          reachable,
          members: members.length,
          majority,
          hasLeader: quorum.leader !== null,
        })),
    ...findDownButAnswers(cluster),
    ...(['lost', 'missing', 'kept'] as const).flatMap(vote =>
      groupIntoFinding(
        subjectsWhere(member => judgeDownMember(member) === vote && !nodeById.get(member.nodeId)?.isSelf),
        { id: `manager-down ${vote}`, kind: 'manager-down', severity: 'degraded', majority, vote },
      ),
    ),
    ...findMovedManagers(cluster),
    ...groupIntoFinding(
      subjectsWhere(({ isDown, canVote, successor, nodeId }) => {
        const entry = nodeById.get(nodeId)
        return !isDown && !canVote && successor === null && entry !== undefined && !hasOutdatedRaftAddress(entry)
      }),
      { kind: 'manager-unreachable', severity: 'degraded' },
    ),
    ...(hasQuorum ? quorum.advice.flatMap(advice => reportQuorumAdvice(advice, members.length)) : []),
  ]
}

/** `null` if the member is not down. An old entry counts as down before Swarm has noticed that. */
function judgeDownMember({ successor, isDown, canVote }: QuorumMember): FindingOf<'manager-down'>['vote'] | null {
  if (successor !== null) return 'lost'
  if (!isDown) return null
  return canVote ? 'kept' : 'missing'
}

const findMovedManagers = ({ nodes }: Cluster): readonly CheckResult[] =>
  findNotableNodes(nodes)
    .filter(hasOutdatedRaftAddress)
    .map(entry => ({
      id: `manager-moved ${entry.node.id}`,
      kind: 'manager-moved',
      severity: 'degraded',
      subjects: [nodeSubject(entry)],
      listed: entry.node.manager?.address ?? '',
      own: entry.node.address,
    }))

/**
 * Whether the other managers contact this manager at an old address. A worker reports its new address when its engine
 * starts, but a manager keeps the address with which it joined raft. Observed on engines 20.10 and 28.
 */
function hasOutdatedRaftAddress({ node, isSelf }: ClusterNode): boolean {
  const { manager, address } = node
  if (isSelf || manager === null || manager.reachability === 'reachable' || node.state !== 'ready') return false
  return address !== '' && address !== removePort(manager.address)
}

function findDownButAnswers({ nodes, snapshot }: Cluster): readonly CheckResult[] {
  const self = findNotableNodes(nodes).find(({ isSelf, node }) => isSelf && node.state === 'down')
  if (self === undefined) return []
  const { listed, own } = findEngineAddresses(self, snapshot)
  return [{ kind: 'down-but-answers', severity: 'degraded', subjects: [nodeSubject(self)], listed, own }]
}

function reportQuorumAdvice(advice: QuorumAdvice, members: number): readonly CheckResult[] {
  switch (advice.kind) {
    case 'single-manager':
      return [{ kind: 'single-manager', severity: 'advice', subjects: [MANAGERS_SUBJECT] }]
    case 'no-tolerance':
      return [{ kind: 'no-tolerance', severity: 'advice', subjects: [MANAGERS_SUBJECT], members }]
    case 'even-managers':
      return [{ kind: 'even-managers', severity: 'advice', subjects: [MANAGERS_SUBJECT], members }]
    case 'too-many-managers':
      return [{ kind: 'too-many-managers', severity: 'advice', subjects: [MANAGERS_SUBJECT], members }]
    case 'one-zone': {
      const { zone, zones } = advice
      const hasAllManagers = zones.length === 1
      return [{ kind: 'one-zone', severity: 'advice', subjects: [MANAGERS_SUBJECT], zone, hasAllManagers, members }]
    }
    case 'down-but-counted':
      // `checkManagers` reports these nodes as `manager-down`.
      return []
    default:
      return assertNever(advice)
  }
}

/**
 * Finds a root CA that expires soon. During a rotation there are two root certificates, and the later expiry counts.
 */
export function checkRootCa({ snapshot }: Cluster): readonly CheckResult[] {
  const expiryTimes = readRootCertificates(snapshot.trustRoot).flatMap(root => root?.validUntil ?? [])
  if (expiryTimes.length === 0) return []
  const expiresAt = Math.max(...expiryTimes)
  const remainingMs = expiresAt - snapshot.takenAt
  if (remainingMs > EXPIRY_WARNING_MS) return []
  const severity = remainingMs <= 0 ? 'critical' : 'degraded'
  return [{ kind: 'root-ends', severity, subjects: [SWARM_SUBJECT], expiresAt, remainingMs }]
}

const EXPIRY_WARNING_MS = 30 * DAY_MS

/** Nodes that are up get their new certificates without help. */
export const checkRootRotation = (cluster: Cluster): readonly CheckResult[] =>
  groupIntoFinding(
    findUnrotatedNodes(cluster).flatMap(entry => (entry.node.state === 'down' ? nodeSubject(entry) : [])),
    { kind: 'rotation-waits', severity: 'advice' },
  )

export const MANAGER_EXPLANATIONS = {
  'quorum-lost': ({ reachable, members, majority, hasLeader }) => ({
    text: `The ${hasLeader ? 'leader reaches' : 'last leader reached'} ${reachable} of ${formatCount(members, 'manager')}, and ${majority} are needed`,
    why: "If only the leader is cut off, another manager takes over soon. If the others are down, tasks on machines that are up keep running, but you can't change the swarm and failed tasks aren't replaced",
  }),
  'down-but-answers': ({ listed, own, subjects: [first] }) => ({
    text: `${first.name} answers, but the swarm lists it as Down`,
    why:
      listed === own || listed === '' || own === ''
        ? 'Its engine has lost the connection to the managers, so it gets no tasks'
        : `Its address has probably changed. The other nodes still use ${listed}; its engine reports ${own}`,
  }),
  'manager-down': explainDownManager,
  'manager-moved': ({ own, listed, subjects: [first] }) => ({
    text: `Manager ${first.name} has a new address: ${own}`,
    why: `The other managers still use its old address, ${listed}, so its vote is missing`,
  }),
  'manager-unreachable': ({ subjects }) => {
    const votes =
      subjects.length === 1
        ? 'One vote is missing, so the swarm tolerates one failure less'
        : `${subjects.length} votes are missing, so the swarm tolerates fewer failures`
    return {
      text: formatSubjects(
        subjects,
        'manager',
        'is unreachable for the other managers',
        'are unreachable for the others',
      ),
      why: `${votes}. If the machine is down, the swarm lists it as Down after a while`,
    }
  },
  'single-manager': () => ({
    text: 'Only one manager',
    why: "If it fails, you can't change the swarm, and failed tasks aren't replaced. If its disk is lost, so is the swarm. Three managers can lose one",
  }),
  'no-tolerance': ({ members }) => ({
    text: "If one more manager fails, you can't change the swarm",
    why: `${majorityOf(members)} of ${members} managers must be reachable, and exactly that many are. With one less, failed tasks aren't replaced either`,
  }),
  'even-managers': ({ members }) => ({
    text: `${members} managers are no safer than ${members - 1}`,
    why: `The majority of ${members} is ${majorityOf(members)}, so they can lose ${faultToleranceOf(members, members)}, the same as ${formatCount(members - 1, 'manager')}. Use 3, 5 or 7`,
  }),
  'too-many-managers': ({ members }) => ({
    text: `${members} managers are more than the recommended ${MAX_MANAGERS}`,
    why: 'More than half of the managers must confirm each change, so more managers make changes slower. Use 3, 5 or 7',
  }),
  'one-zone': ({ zone, hasAllManagers, members }) => ({
    text: hasAllManagers
      ? `All ${members} managers are in zone ${zone}`
      : `If zone ${zone} fails, you can't change the swarm`,
    why: `Without zone ${zone}, too few managers are left for a majority of ${members}. Spread them evenly over three zones: then any zone can fail`,
  }),
  'rotation-waits': ({ subjects }) => ({
    text: `The rotation of the root CA waits for ${subjects.length === 1 ? `${subjects[0].name}, which is down` : `${subjects.length} nodes that are down`}`,
    why: 'A rotation ends only when every node has a new certificate, and a node that is down gets none. Until then, the old root CA and the old join tokens stay valid',
  }),
  'root-ends': ({ expiresAt, remainingMs }) => {
    const day = new Date(expiresAt).toISOString().slice(0, 10)
    return {
      text:
        remainingMs <= 0
          ? `The root CA expired on ${day}`
          : `The root CA expires on ${day}, in ${formatDockerDuration(remainingMs)}`,
      why:
        remainingMs <= 0
          ? "The certificates of all nodes are invalid: nodes can't connect, and new nodes can't join"
          : "The certificates of all nodes expire with it: then nodes can't connect, and new nodes can't join. You can replace the root CA while the swarm runs",
    }
  },
} satisfies Partial<Explanations>

function explainDownManager({ majority, subjects, vote }: FindingOf<'manager-down'>): Explanation {
  switch (vote) {
    case 'lost':
      return {
        text: formatSubjects(subjects, 'manager', "is an old entry and can't vote", "are old entries and can't vote"),
        why: `A newer node has its address. The old entry counts toward the majority of ${majority} until you demote it, and Docker may list it as Reachable`,
      }
    case 'kept':
      return {
        text: formatSubjects(subjects, 'manager', 'is down but still votes', 'are down but still vote'),
        why: 'The node answers the leader as a manager, but its agent does not report. The node therefore gets no tasks',
      }
    case 'missing':
      return {
        text: formatSubjects(
          subjects,
          'manager',
          `is down and still counts as a manager${afterComma(formatMaintenance(subjects[0]))}`,
          `are down and still count${subjects[0].detail === undefined ? '' : ', in maintenance'}`,
        ),
        why: `A manager that is down counts toward the majority of ${majority} until you demote it`,
      }
    default:
      return assertNever(vote)
  }
}
