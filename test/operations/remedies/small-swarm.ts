/* Small clusters for the rules of remedies. Everything in them is 30 days old, unless a test says otherwise. */
import { DAY_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { volume } from '../../helpers/builders/mounts.ts'

export const OLD = { createdAgoMs: 30 * DAY_MS, updatedAgoMs: 30 * DAY_MS }
export const DOWN = { state: 'down' }
export const DRAINED = { availability: 'drain' }
export const IN_MAINTENANCE = { labels: { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' } }
export const ON_WORKERS = ['node.role==worker']

export const worker = (name, fields = {}) => apiNode({ name, ...OLD, ...fields })
export const service = (name, fields = {}) => apiService({ name, ...OLD, ...fields })
export const withData = (name, fields = {}) => service(name, { mounts: [volume(`${name}-data`)], ...fields })

export const running = (service, node, fields = {}) => apiTask({ service, node, slot: 1, ...OLD, ...fields })
export const pending = (service, fields = {}) =>
  apiTask({ service, slot: 1, state: 'pending', error: 'no suitable node', createdAgoMs: MINUTE_MS, ...fields })
/** The first task of a slot, which has run until a minute ago. */
export const stopped = (service, node, fields = {}) =>
  apiTask({ service, node, slot: 1, state: 'shutdown', createdAgoMs: 30 * DAY_MS, stateAgoMs: MINUTE_MS, ...fields })

/** Adds the connected manager m1 to the nodes. */
export const swarmOf = (nodes, services = [], tasks = []) =>
  clusterOf({ nodes: [apiManager('m1', { isLeader: true, ...OLD }), ...nodes], services, tasks })

/** `Add a node (data-left db)`: the instruction, with the kind and the subjects of each risk. */
export const summarise = ({ instruction, risks }) =>
  [instruction, ...risks.map(({ kind, subjects }) => `(${kind} ${subjects.map(({ name }) => name)})`)].join(' ')
