import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { RESCUE_MANAGER } from '../../swarm/connection/engine-problem.ts'
import { type Consequence, effect, info } from '../consequences/consequence.ts'
import { listAllTasks, tasksOnNode } from '../consequences/tasks-on-node.ts'
import { formatTolerance, toleranceWithoutHosts } from '../consequences/tolerance.ts'
import { explainDataEffects } from '../data/explain-data-effects.ts'
import { listConsequences } from '../questions/create-question.ts'
import type { Question } from '../questions/question.ts'
import { danger, type Risk, SWARM, warning } from '../risks/risk.ts'
import { formatMembershipCommand, type InitSwarm, type LeaveSwarm } from './membership-change.ts'

/**
 * The swarm that an engine had before. `shown`: the dashboard has shown one, which no longer answers. `dropped`: this
 * engine was one of its managers, without a quorum.
 */
export type FormerSwarm = 'none' | 'unknown' | 'shown' | 'dropped'

/** `engine`: as in `formatMembershipCommand`. */
export function askBeforeInit(action: InitSwarm, engine: string, former: FormerSwarm): Question {
  return {
    action,
    title: `Create a swarm on ${action.name}?`,
    ...listConsequences([
      ...explainFormerSwarm(action, former),
      info(`${action.name} becomes the only manager. Its containers keep running.`),
      info('Opens the ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp for other nodes'),
    ]),
    commands: [formatMembershipCommand(action, engine)],
    confirmation:
      former === 'dropped' ? confirmByName(action.name, 'init') : { kind: former === 'shown' ? 'default-no' : 'enter' },
  }
}

function explainFormerSwarm({ name }: InitSwarm, former: FormerSwarm): readonly Consequence[] {
  if (former === 'none') return []
  if (former === 'dropped') return [explainDeletedCopy(name, 'An init')]
  const rescue = info(`If ${name} was a manager, first ${RESCUE_MANAGER}`)
  const empty = "The new swarm is empty. It doesn't bring back the nodes and services of the old one."
  return former === 'shown' ? [warning('needless', SWARM, empty), rescue] : [rescue]
}

/** Warns before a change on a manager that had no quorum, and then reported no swarm. */
export const explainDeletedCopy = (name: string, change: 'An init' | 'A join'): Risk =>
  danger(
    'removal',
    SWARM,
    `${change} on ${name} deletes what may be the last copy of the swarm: ${name} was a manager without a quorum. First ${RESCUE_MANAGER}.`,
  )

/** `fallback`: the word to type instead of a name that is hard to type. */
const confirmByName = (name: string, fallback: string): Question['confirmation'] => ({
  kind: 'type',
  name: /^[!-~]{1,64}$/.test(name) ? name : fallback,
})

/** The last reading. `hasQuorum`: the swarm can be changed now, which an old reading does not show. */
type KnownNode = { readonly entry: ClusterNode; readonly cluster: Cluster; readonly hasQuorum: boolean }

/**
 * `engine`: `null` if no command leads to the node. `known`: `null` for a worker that the dashboard is connected
 * to, because a worker can't see its swarm.
 */
export function askBeforeLeave(
  action: LeaveSwarm,
  engine: string | readonly string[] | null,
  known: KnownNode | null,
): Question {
  const { name } = action
  const consequences =
    known === null
      ? [warning('stops-tasks', SWARM, `Stops all tasks on ${name}`), explainListing(name)]
      : explainLeave(known)
  return {
    action,
    title: `Let ${name} leave the swarm?`,
    ...listConsequences([...(engine === null ? [ONLY_ON_NODE] : []), ...consequences]),
    commands: [formatMembershipCommand(action, engine ?? '')],
    confirmation: confirmByName(name, 'leave'),
  }
}

const ONLY_ON_NODE = warning('wrong-machine', SWARM, 'If you use the command below, run it on that node itself')

/** The managers are not informed. Source: moby/moby daemon/cluster/swarm.go (Leave) */
function explainLeave({ entry, cluster, hasQuorum }: KnownNode): readonly Consequence[] {
  const { name, node } = entry
  const { members } = cluster.quorum
  const member = members.find(({ nodeId }) => nodeId === node.id)
  if (member !== undefined && members.length === 1) return explainLastManager(name, cluster)
  const services = listAllTasks(tasksOnNode(entry, cluster)).map(({ service }) => service)
  const names = services.map(({ service }) => service.name)
  const advice = hasQuorum
    ? `Drain ${name} first: they are then replaced sooner.`
    : "Without a leader, they aren't replaced."
  // A service that is tied to this node would never run again.
  const dataRisks = explainDataEffects([{ kind: 'drain', nodeId: node.id, name }], cluster).map(
    ({ remedy: _, ...risk }) => risk,
  )
  const explainStop = (max: number): string =>
    `Stops ${formatCount(names.length, 'task')} of ${formatNames(names, max)} at once. ${advice}`
  return [
    ...(member === undefined ? [] : [hasQuorum ? explainLostVote(member, cluster) : explainLostState(name)]),
    services.length === 0 ? info('No tasks are affected') : warning('stops-tasks', services, explainStop),
    ...dataRisks,
    ...(dataRisks.length === 0 ? [] : [info(`Copy the data to another node before ${name} leaves`)]),
    explainListing(name),
  ]
}

function explainLostVote(member: QuorumMember, { quorum }: Cluster): Consequence {
  const after = toleranceWithoutHosts(quorum, [member])
  const tolerance = formatTolerance(after)
  const createRisk = after.canLose === 0 && member.canVote ? danger : warning
  return after.canLose < 0
    ? danger(
        'quorum-lost',
        SWARM,
        `Loses the quorum (${tolerance}): you can't change the swarm any more. Demote ${member.name} first.`,
      )
    : createRisk('missing-vote', SWARM, `${member.name} still counts as a manager (${tolerance}). Demote it first.`)
}

const explainLostState = (name: string): Consequence =>
  danger(
    'removal',
    SWARM,
    `No leader answers, and ${name} may have the last copy of the swarm. Leaving deletes it. See :recovery first.`,
  )

function explainLastManager(name: string, { services, nodes }: Cluster): readonly Consequence[] {
  const workers = nodes.filter(({ node }) => node.state === 'ready' && node.manager === null).length
  const lost = `${formatCount(services.length, 'service')}, all secrets, configs and networks`
  return [
    danger('removal', SWARM, `${name} is the last manager. Deletes the swarm: ${lost}. You can't undo this.`),
    ...(workers > 0
      ? [warning('no-manager', SWARM, `Leaves ${formatCount(workers, 'worker')} without a manager`)]
      : []),
  ]
}

const explainListing = (name: string): Consequence =>
  effect(`${name} leaves, and stays listed as Down until you remove it`)
