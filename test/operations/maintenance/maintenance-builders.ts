import type { NextAction } from '../../../source/operations/maintenance/action.ts'
import type { ReachedMachine } from '../../../source/operations/maintenance/check-access.ts'
import { formatLockLabel, LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import {
  changeMaintainedNode,
  type MaintainedNode,
  type Maintenance,
  proposeMaintenance,
} from '../../../source/operations/maintenance/maintenance.ts'
import { decideNextAction } from '../../../source/operations/maintenance/next-action.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { apiNode, apiTasks, NOW, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, wellReading } from '../../helpers/builders/cluster.ts'

export const BY = { clusterId: 'cluster', by: 'ops@bastion', startedAt: NOW, manner: 'plain' } as const
export const OUR_LOCK_LABEL = { [LOCK_LABEL]: formatLockLabel(BY) }
export const OTHER_LOCK_LABEL = { [LOCK_LABEL]: 'eve@laptop 2026-11-21T11:00:00Z' }

export const REACHED: ReachedMachine = {
  kind: 'reached',
  isRoot: false,
  isBusy: false,
  sessionId: '',
  packageManager: 'apt',
  system: { kernel: '6.1.0-17-amd64', engine: '28.5.1', isRebootDue: false },
  sudo: 'works',
  bootId: '1',
  engine: 'active',
}

export const healthy = clusterOf(wellReading)

/** Creates a maintenance of these nodes. `first` changes the first of them. */
export function createMaintenance(
  names: readonly string[],
  first: Partial<MaintainedNode> = {},
  manner = BY.manner as Maintenance['manner'],
) {
  const maintenance = proposeMaintenance(
    names.map(name => nodeNamed(healthy, name)),
    { ...BY, manner },
  )
  return changeMaintainedNode(maintenance, maintenance.nodes[0]?.nodeId ?? '', first)
}

/** A healthy swarm with a changed w1. */
export const withW1 = (fields: Partial<Parameters<typeof apiNode>[0]>, more: Partial<ApiReading> = {}): Cluster =>
  clusterOf({
    ...wellReading,
    nodes: (wellReading.nodes ?? []).map(node =>
      node.ID === nodeIdOf('w1') ? apiNode({ name: 'w1', address: '10.0.0.4', ...fields }) : node,
    ),
    ...more,
  })

export const drained = { availability: 'drain', labels: OUR_LOCK_LABEL } as const
export const moved = apiTasks('api', ['m1', 'm2', 'w2'])

export const createInput = (
  cluster: Cluster,
  more: Partial<Parameters<typeof decideNextAction>[1]> = {},
): Parameters<typeof decideNextAction>[1] => ({
  cluster,
  readAt: NOW,
  otherHostCount: 1,
  nodePlan: null,
  isSwarmSilent: false,
  awaitedManagerId: null,
  session: { findStatus: () => null, command: 'none', waitedMs: 0, isReadingFresh: true },
  ...more,
})

function formatAction(maintenance: Maintenance, result: NextAction): string {
  if (result.kind === 'do') {
    const labels = 'labels' in result.operation ? result.operation.labels : undefined
    const lock =
      labels === undefined
        ? ''
        : Object.hasOwn(labels.set, LOCK_LABEL)
          ? ' +lock'
          : labels.unset.length > 0
            ? ' -lock'
            : ''
    return `do ${result.operation.kind} ${result.operation.name}${lock}`
  }
  if (result.kind === 'run') return `run ${result.command.text}`
  if (result.kind === 'waits') return `waits ${result.text}`.trim()
  const { held, nodes } = result.maintenance
  if (held !== null) return `held ${held.reason}${held.accepts.length > 0 ? ` [${held.accepts}]` : ''}`
  const changed = nodes.find((node, index) => node !== maintenance.nodes[index])
  const work = [changed?.work?.stage, changed?.work?.attempt?.kind, changed?.steadySince != null && 'steady']
  const detail = changed?.work === undefined ? '' : `: ${work.filter(Boolean).join(' ')}`
  return `${changed?.name} ${changed?.step}${changed?.renewing ? ` ${changed.renewing.name}` : ''}${detail}`
}

/** Describes the next action in one line: `do drain w1 +lock`, `w1 draining`. */
export const formatNextAction = (
  maintenance: Maintenance,
  cluster: Cluster,
  more: Partial<Parameters<typeof decideNextAction>[1]> = {},
) => formatAction(maintenance, decideNextAction(maintenance, createInput(cluster, more)))
