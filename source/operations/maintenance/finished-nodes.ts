import { memoize } from '../../basics/memoize.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { shortenText } from '../../basics/text.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findRejectingNodes } from '../../swarm/cluster/placement/replacement.ts'
import { shortenPullError } from '../../swarm/cluster/slots/task-end.ts'
import { isMissingImage } from '../../swarm/life/outcome.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { warning } from '../risks/risk.ts'
import { acceptRisks } from './accepted-risks.ts'
import { changeStep, type MaintenanceInput, type NextAction, putOnHold } from './action.ts'
import {
  findCurrentNode,
  type MaintainedNode,
  type Maintenance,
  type Rejection,
  workProgressOf,
} from './maintenance.ts'

/** Work that has broken one machine must not reach the others. `null` if the maintenance may continue. */
export function watchFinishedNodes(maintenance: Maintenance, input: MaintenanceInput): NextAction | null {
  const { cluster, session } = input
  const node = findCurrentNode(maintenance, cluster)
  if (node === null || maintenance.held !== null) return null
  for (const finished of maintenance.nodes.filter(isRestored)) {
    const rejections = addRejections(finished, maintenance, cluster)
    if (rejections !== null) return changeStep(maintenance, finished, { rejections })
  }
  if (!mayHoldNow(node, session)) return null
  const reason = formatOpenRejections(maintenance)
  return reason === ''
    ? holdIfDown(maintenance, node, cluster)
    : putOnHold(maintenance, 'rejection', reason, ['rejected'])
}

/** A skipped node counts too, because its command may have run in part. */
const isRestored = ({ step, before }: MaintainedNode): boolean =>
  before !== null && ['activating', 'recovering', 'confirming', 'spreading', 'over'].includes(step)

/** A node whose work is under way comes back first. On hold, it would stay drained. */
function mayHoldNow(node: MaintainedNode, { command }: MaintenanceInput['session']): boolean {
  const { stage, attempt } = workProgressOf(node)
  if (node.step === 'working') return stage !== 'done' && (attempt === null || command === 'permitted')
  return !['waiting', 'in-hand', 'returning', 'activating', 'spreading'].includes(node.step)
}

/** A user who works on the nodes by hand may have switched one off. */
function holdIfDown(maintenance: Maintenance, node: MaintainedNode, { nodeById }: Cluster): NextAction | null {
  const names = maintenance.nodes.flatMap(({ nodeId, name, step, outcome }) =>
    step === 'over' && outcome === 'done' && nodeById.get(nodeId)?.node.state === 'down' ? name : [],
  )
  const isOver = node.step === 'recovering' || node.step === 'confirming'
  return names.length === 0 || maintenance.work === undefined || isOver || node.accepted.includes('finished')
    ? null
    : putOnHold(maintenance, 'check', `${formatNames(names)} went down after the maintenance`, ['finished'])
}

const listRejectedServices = memoize(({ services }: Cluster): readonly ClusterService[] =>
  services.filter(entry => findRejectingNodes(entry).size > 0),
)

/** The rejections of a node with those that are new; `null` if there are none. */
function addRejections(
  { nodeId, rejections = [] }: MaintainedNode,
  maintenance: Maintenance,
  cluster: Cluster,
): readonly Rejection[] | null {
  const added = listRejectedServices(cluster).flatMap(entry => {
    const task = findRejectingNodes(entry).get(nodeId)
    const known = rejections.find(({ serviceId }) => serviceId === entry.service.id)
    if (task === undefined) return []
    const isNew = known === undefined || (known.state === 'earlier' && task.createdAt > known.at)
    return isNew ? createRejection(entry, task, isExpectedToStayDown(entry, maintenance) ? 'expected' : 'open') : []
  })
  const kept = rejections.filter(old => !added.some(({ serviceId }) => serviceId === old.serviceId))
  return added.length === 0 ? null : [...kept, ...added]
}

/** The user has accepted that no other node can start the service. */
const isExpectedToStayDown = ({ service }: ClusterService, { acceptedRisks = [] }: Maintenance): boolean =>
  acceptedRisks.some(({ kind, subjects }) => kind === 'may-stay-down' && subjects.some(({ id }) => id === service.id))

/** The services that a node can't start before its maintenance. */
export const findEarlierRejections = ({ nodeId }: MaintainedNode, cluster: Cluster): readonly Rejection[] =>
  listRejectedServices(cluster).flatMap(entry => {
    const rejecting = findRejectingNodes(entry)
    const task = rejecting.get(nodeId) ?? (entry.running === 0 ? [...rejecting.values()][0] : undefined)
    if (task === undefined) return []
    return createRejection(entry, task, entry.running === 0 || isMissingImage(task.error) ? 'expected' : 'earlier')
  })

const createRejection = ({ service }: ClusterService, task: Task, state: Rejection['state']): Rejection => ({
  serviceId: service.id,
  service: service.name,
  error: shortenText(shortenPullError(task.error), MAX_ERROR_LENGTH),
  at: task.createdAt,
  state,
})

const MAX_ERROR_LENGTH = 300

/** `w1 has rejected tasks of web: ERROR`; `''` if no rejection needs an answer. */
export const formatOpenRejections = ({ nodes }: Maintenance): string =>
  nodes
    .flatMap(({ name, rejections = [] }) => {
      const open = rejections.filter(({ state }) => state === 'open')
      return open.length === 0 ? [] : `${name} ${formatRejections(open)}`
    })
    .join('. ')

export const formatRejections = (rejections: readonly Rejection[]): string =>
  `has rejected tasks of ${formatNames(rejections.map(({ service }) => service))}: ${rejections[0]?.error}`

/** Drops the open rejections. Those that the swarm still shows are found again. */
export const dropOpenRejections = (maintenance: Maintenance): Maintenance => mapOpenRejections(maintenance, () => [])

/** The checks of later nodes don't warn of these rejections again, unless they leave a service without a node. */
export function acceptOpenRejections(maintenance: Maintenance): Maintenance {
  const risks = maintenance.nodes
    .flatMap(({ rejections = [] }) => rejections.filter(({ state }) => state === 'open'))
    .map(({ serviceId: id, service: name }) => warning('rejected', { id, name }, ''))
  return mapOpenRejections(acceptRisks(maintenance, risks), rejection => [{ ...rejection, state: 'accepted' }])
}

function mapOpenRejections(maintenance: Maintenance, change: (open: Rejection) => readonly Rejection[]): Maintenance {
  const nodes = maintenance.nodes.map(({ rejections, ...node }) => ({
    ...node,
    ...(rejections && { rejections: rejections.flatMap(one => (one.state === 'open' ? change(one) : one)) }),
  }))
  return { ...maintenance, nodes }
}
