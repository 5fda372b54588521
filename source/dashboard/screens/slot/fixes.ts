import { memoize } from '../../../basics/memoize.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { listDataRecoverySteps, remedyForUncheckedVolumes } from '../../../operations/remedies/remedies-for-data.ts'
import {
  keepRunningRemedy,
  listFixes,
  remediesForEndedTask,
  remediesForFailure,
  remediesForStuckTask,
} from '../../../operations/remedies/remedies-for-failure.ts'
import { remediesForPendingSlot } from '../../../operations/remedies/remedies-for-pending.ts'
import { remediesForStoppedUpdate } from '../../../operations/remedies/remedies-for-update.ts'
import type { Proposal, Remedy } from '../../../operations/remedies/remedy.ts'
import { findMissingData, findUncheckedVolumes } from '../../../swarm/cluster/data/local-data.ts'
import { KEEPS_RUNNING_LABEL } from '../../../swarm/cluster/service-kind.ts'
import { checkExtraTasks } from '../../../swarm/doctor/check-extra-tasks.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { isUpdateStopped } from '../service/finish-update.ts'
import { withContainerEnd } from './failed-container.ts'
import type { SlotContext } from './slot-context.ts'
import { findEarlierCrash, findEndedTask, findHeldUpTask } from './troubled-task.ts'

/** All fixes for a slot, with their warnings. */
export const listSlotFixes = memoize((context: SlotContext): readonly Remedy[] => {
  const { service, slot, cluster } = context
  const missing = findMissingData(slot, cluster)
  const advice = listAdvice(context)
  // A way back with a constraint returns the slot to its data too. The constraint alone would overwrite that way back.
  const isReturning = advice.some(({ effect, changes }) => effect === 'tie' && changes.length > 0)
  const dataSteps = missing === null || isReturning ? [] : listDataRecoverySteps(missing, cluster)
  const unchecked = findUncheckedVolumes(slot, cluster)
  const checks = unchecked === null ? [] : [remedyForUncheckedVolumes(unchecked)]
  return [
    ...findExtraTasks(context).flatMap(finding => findRemedies(finding, finding.subjects[0], cluster)),
    ...guardRemedies([...dataSteps, ...checks], cluster, { service, isTip: true }),
    ...advice,
  ]
})

/** An old task that does not stop, or a second one that runs. */
export const findExtraTasks = ({ service, slot, cluster }: SlotContext): readonly Finding[] =>
  checkExtraTasks({ ...cluster, services: [{ ...service, slots: [slot] }] }).map(one => ({ ...one, id: one.kind }))

/** The remedies for the slot, then the ways to finish the update of its service. */
function listAdvice(context: SlotContext): readonly Remedy[] {
  const { service: entry, cluster } = context
  const own = listSlotRemedies(context)
  const isStopped = isUpdateStopped(entry, cluster)
  if (own.length === 0 && !isStopped)
    return guardRemedies(listPrecautions(context), cluster, { service: entry, isTip: true })
  const steps = isStopped ? remediesForStoppedUpdate(entry, cluster, own) : own
  // The page shows the last lines of the log itself.
  return guardRemedies(steps, cluster, { service: entry }).filter(({ keyAction }) => keyAction !== 'logs')
}

/** The remedies for a slot that has no problem now. */
function listPrecautions(context: SlotContext): readonly Proposal[] {
  const { service, cluster } = context
  if (mayHaveStoppedEarly(context)) return [keepRunningRemedy(service.service, cluster)]
  const crash = findEarlierCrash(context)
  return crash === null ? [] : listFixes(withContainerEnd(crash, context), service.service, cluster)
}

/** Whether the slot only counts as completed because of a guess. Many workers have `on-failure`, and should never end. */
export const mayHaveStoppedEarly = ({ service: { service, kind }, slot }: SlotContext): boolean =>
  kind === 'one-shot' &&
  slot.idleReason !== null &&
  service.restartCondition === 'on-failure' &&
  !Object.hasOwn(service.labels, KEEPS_RUNNING_LABEL)

function listSlotRemedies(context: SlotContext): readonly Proposal[] {
  const { service } = context.service
  const { slot, cluster } = context
  const heldUp = findHeldUpTask(context)
  if (heldUp !== null) return remediesForStuckTask(heldUp, service, formatNodeName(heldUp.nodeId, cluster), cluster)
  const ended = findEndedTask(context)
  if (ended === null) return remediesForPendingSlot(slot, context.service, cluster)
  const listRemedies = slot.downReason?.kind === 'ended' ? remediesForEndedTask : remediesForFailure
  return listRemedies(withContainerEnd(ended, context), service, cluster)
}
