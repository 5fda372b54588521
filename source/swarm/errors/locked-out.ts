import { formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Slot } from '../cluster/cluster.ts'
import { findNodeLocalMounts, formatMountName, hasRun } from '../cluster/data/local-data.ts'
import { isPerSlot } from '../cluster/data/task-volumes.ts'
import { hasCrashed } from '../cluster/service-kind.ts'
import { lifetimeOf } from '../cluster/slots/stability.ts'
import { isSameVersion, readPreviousVersion } from '../cluster/updates/task-version.ts'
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
    return `It uses the same ${data} as ${holder.name} on ${failure.node}`
  },
  guess: () => 'The program may allow only one user',
  fixes: failure => {
    const replicas = findLockout(failure)?.replicas
    if (replicas == null) return []
    return [{ effect: 'other', instruction: `Return to ${formatCount(replicas, 'replica')}`, replicas }]
  },
}

type Lockout = {
  /** The slot that had the data first. */
  readonly holder: Slot
  readonly mount: Mount
  /** The number before the last change; `null` if that is not the number of the slots that work. */
  readonly replicas: number | null
}

function findLockout({ task, service, cluster }: Failure): Lockout | null {
  const entry = cluster.serviceById.get(task.serviceId)
  if (service === null || entry?.kind !== 'server' || !service.hasPreviousSpec) return null
  const replicas = countReplicas(readPreviousVersion(service))
  const mount = findNodeLocalMounts(service).find(one => !one.isReadOnly && one.source !== '' && !isPerSlot(one))
  if (replicas >= countReplicas(service) || mount === undefined || !hasCrashed(task, entry.kind)) return null
  const isOld = ({ createdAt }: Task): boolean => createdAt < service.updatedAt
  const hasWorked = (other: Task): boolean =>
    (other.state === 'running' ? cluster.snapshot.takenAt - other.stateAt : lifetimeOf(other)) >= MIN_WORK_MS
  const own = entry.slots.find(({ tasks }) => tasks.some(({ id }) => id === task.id))
  const attempts = own?.tasks.filter(other => hasRun(other) && other.desired !== 'remove') ?? []
  // A slot that has worked, or has failed on another node too, has another problem.
  if (attempts.some(other => isOld(other) || hasWorked(other) || other.nodeId !== task.nodeId)) return null
  const hasNotFailed = (slot: Slot): boolean =>
    !slot.tasks.some(other => !isOld(other) && hasCrashed(other, entry.kind))
  const working = entry.slots.filter(slot => slot.isRunning && hasNotFailed(slot))
  const [holder, second] = working.filter(slot => slot.runningTasks.some(({ nodeId }) => nodeId === task.nodeId))
  // Two tasks that share the data show that the program allows it.
  if (second !== undefined || !holder?.runningTasks.some(other => isOld(other) && isSameVersion(other, task, service)))
    return null
  return { holder, mount, replicas: working.length === replicas ? replicas : null }
}

/** A program takes its lock when it starts. */
const MIN_WORK_MS = MINUTE_MS

const countReplicas = ({ mode }: Service): number => (mode.kind === 'replicated' ? mode.replicas : 0)
