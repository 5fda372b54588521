import { capitaliseFirstLetter, formatCount } from '../../../basics/text.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { isInCrashLoop } from '../../../swarm/cluster/slots/crash-loops.ts'
import { normaliseError } from '../../../swarm/cluster/slots/failure-series.ts'
import { findBlockedSlots, findUnplacedReplacements } from '../../../swarm/cluster/slots/shortage.ts'
import { shortenTaskError } from '../../../swarm/cluster/slots/task-end.ts'
import { judgePauseOutlook } from '../../../swarm/cluster/updates/update-condition.ts'
import {
  countOldTasks,
  findUpdateStop,
  formatUpdateStop,
  hasUnfinishedUpdate,
} from '../../../swarm/cluster/updates/update-progress.ts'
import { describeUpdate, findStalledUpdate, formatNoProgress } from '../../../swarm/cluster/updates/updates.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import { explainSlot } from './explanation.ts'
import type { SlotContext } from './slot-context.ts'
import { findOwnUpdateFailure } from './troubled-task.ts'

/** `trouble`: a clause for an update that does not finish, or was rolled back. `details`: sentences. */
type UpdateText = { readonly trouble: string; readonly details: readonly string[] }

/** Source: moby/swarmkit manager/orchestrator/update/updater.go */
export function describeOwnUpdate(context: SlotContext): UpdateText {
  const { service: entry, cluster, now } = context
  const { service } = entry
  if (!hasUnfinishedUpdate(service)) {
    const isOwnRollback = wasRolledBack(service) && findOwnUpdateFailure(context) !== null
    return { trouble: isOwnRollback ? 'the update was rolled back' : '', details: [] }
  }
  const noun = wasRolledBack(service) ? 'rollback' : 'update'
  if (isPausedState(service.update?.state))
    return { trouble: `the ${noun} is paused`, details: [formatOtherStop(context), formatOldTasks(context)] }
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled !== null) {
    // This slot's own state is the cause, unless it runs.
    const progress = formatNoProgress(context.slot.downReason === null ? stalled : { ...stalled, cause: '' }, now)
    return { trouble: `the ${noun} has stalled`, details: [capitaliseFirstLetter(progress), formatOldTasks(context)] }
  }
  const { text = '', counts = '' } = describeUpdate(entry, cluster) ?? {}
  const progress = findBlockedSlots(entry).length > 0 ? `the ${noun} is blocked at${counts}` : `${text}${counts}`
  const isAutomatic = noun === 'rollback' && findOwnUpdateFailure(context) !== null
  return {
    trouble: isAutomatic ? 'the update is being rolled back' : '',
    details: [capitaliseFirstLetter(`${progress}: ${explainOrder(entry)}`)],
  }
}

function explainOrder(entry: ClusterService): string {
  if (wasRolledBack(entry.service)) return 'tasks go back to the previous version'
  if (entry.service.settings.updateConfig.order === 'stop-first') return 'each old task stops before its new one starts'
  const room = findUnplacedReplacements(entry).length > 0 ? ', so there must be room for both' : ''
  return `each new task starts before the old one stops${room}`
}

/** The task that has paused the update, unless it has failed like this slot. */
function formatOtherStop(context: SlotContext): string {
  const stop = findUpdateStop(context.service, context.cluster)
  if (stop.kind === 'message') return explainSlot(context).failures === null ? capitaliseFirstLetter(stop.message) : ''
  const { failures } = explainSlot(context)
  const isAlike = failures?.state === stop.state && normaliseError(failures.error) === normaliseError(stop.error)
  return isAlike ? '' : `Paused when ${formatUpdateStop({ ...stop, error: shortenTaskError(stop.error) })}`
}

function formatOldTasks({ service: entry, cluster }: SlotContext): string {
  if (judgePauseOutlook(entry, cluster.snapshot.takenAt) === 'promising')
    return 'All tasks run the new version, and have outlived the failed one'
  const count = countOldTasks(entry)
  if (count > 0) return `${formatCount(count, 'old task')} still ${count === 1 ? 'runs' : 'run'}`
  // Otherwise the title shows that nothing runs, except between two crashes.
  return entry.slots.some(slot => slot.isRunning && !isInCrashLoop(entry, slot, cluster))
    ? 'No old task runs any more'
    : ''
}
