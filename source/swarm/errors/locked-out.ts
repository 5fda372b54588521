import { formatCount } from '../../basics/text.ts'
import type { Slot } from '../cluster/cluster.ts'
import { findNodeLocalMounts, formatMountName } from '../cluster/local-data.ts'
import { hasCrashed } from '../cluster/service-kind.ts'
import { isSameVersion, readPreviousVersion } from '../cluster/task-version.ts'
import { isPerSlot } from '../cluster/task-volumes.ts'
import type { Mount } from '../snapshot/mount.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { Failure, KnownError } from './known-error.ts'

/** Many programs lock their data, so a replica that a scale has added exits beside the first one. */
export const LOCKED_OUT: KnownError = {
  sentence: /^task: non-zero exit|^$/,
  isRuledOut: failure => findLockout(failure) === null,
  cause: failure => {
    const lockout = findLockout(failure)
    if (lockout === null) return ''
    const { holder, mount } = lockout
    const data = `${mount.type === 'bind' ? 'path' : 'volume'} ${formatMountName(mount)}`
    return `It uses the same ${data} as ${holder.name} on ${failure.node}. The program may allow only one user`
  },
  fixes: failure => {
    const replicas = findLockout(failure)?.replicas
    if (replicas === undefined) return []
    return [{ effect: 'other', instruction: `Return to ${formatCount(replicas, 'replica')}`, replicas }]
  },
}

/** `holder`: the slot that had the data first. `replicas`: before the last change. */
type Lockout = { readonly holder: Slot; readonly mount: Mount; readonly replicas: number }

function findLockout({ task, service, cluster }: Failure): Lockout | null {
  const entry = cluster.serviceById.get(task.serviceId)
  if (service === null || entry?.kind !== 'server' || !service.hasPreviousSpec) return null
  const replicas = countReplicas(readPreviousVersion(service))
  if (replicas >= countReplicas(service) || task.createdAt < service.updatedAt || !hasCrashed(task, entry.kind))
    return null
  const hadDataFirst = (other: Task): boolean =>
    other.nodeId === task.nodeId && other.createdAt < service.updatedAt && isSameVersion(other, task, service)
  // A slot that is older than the change has run beside the others before.
  const own = entry.slots.find(({ tasks }) => tasks.some(({ id }) => id === task.id))
  if (own?.tasks.some(other => other.createdAt < service.updatedAt && other.desired !== 'remove')) return null
  const [holder, second] = entry.slots.filter(({ runningTasks }) => runningTasks.some(hadDataFirst))
  const mount = findNodeLocalMounts(service).find(one => !one.isReadOnly && one.source !== '' && !isPerSlot(one))
  // Two tasks that already share the data show that the program allows it.
  return holder === undefined || second !== undefined || mount === undefined ? null : { holder, mount, replicas }
}

const countReplicas = ({ mode }: Service): number => (mode.kind === 'replicated' ? mode.replicas : 0)
