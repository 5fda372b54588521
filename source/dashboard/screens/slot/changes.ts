/* The changes of a service that may have caused the state of a slot. */

import { memoize } from '../../../basics/memoize.ts'
import { joinMounts, listSettingChanges } from '../../../operations/consequences/setting-changes.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { hasCondition } from '../../../swarm/cluster/slots/slot-condition.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/slots/stability.ts'
import { createWantedFilter, listKnownTasks } from '../../../swarm/cluster/updates/task-version.ts'
import { hasVersionToReturnTo, isDeploy, isUpdateSuspect } from '../../../swarm/cluster/updates/versions.ts'
import type { SettingChange } from '../../../swarm/snapshot/diff-specs.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { TaskTemplate } from '../../../swarm/snapshot/task-template.ts'
import { type ChangeSummary, findChangeTime, listLastChanges, summariseChanges } from '../service/change-summary.ts'
import type { SlotContext } from './slot-context.ts'

/** `when`: `72 s ago`. */
export type DatedChange = ChangeSummary & { readonly when: string }

/** The last change, unless the slot waits for another reason. A scale or a force update is followed by the deploy before it. */
export const listServiceChanges = memoize((context: SlotContext): readonly DatedChange[] => {
  const { service: entry, slot, cluster, now, networks } = context
  const { service } = entry
  const isFailing = hasCondition(slot, ['unproven', 'failing', 'ended'], { proof: SLOT_PROOF.screen, entry, cluster })
  const isRelevant = slot.isRunning || isUpdateSuspect(entry, cluster) || (isFailing && hasVersionToReturnTo(service))
  if (!isRelevant) return []
  const age = formatAge(findChangeTime(service), now)
  if (!service.hasPreviousSpec) return wasRolledBack(service) ? describeAttempt(context, age) : []
  const last = summariseChanges(listLastChanges(service), networks ?? [])
  return [
    ...(last === null ? [] : [{ ...last, when: wasRolledBack(service) ? `${age} by a rollback` : age }]),
    ...(isDeploy(service) ? [] : describeEarlierDeploy(context)),
  ]
})

/** An automatic rollback deletes the spec that has failed. Only its tasks still have it. */
function describeAttempt(context: SlotContext, age: string): readonly DatedChange[] {
  const { present, other } = compareTasks(context)
  if (other === undefined || other.createdAt < findChangeTime(context.service.service)) return []
  return describe(`${age}, and rolled back`, diffTemplates(present, other.template), context)
}

function describeEarlierDeploy(context: SlotContext): readonly DatedChange[] {
  const { service, earlierDeploys, now } = context
  const { id, template, updatedAt } = service.service
  const seen = earlierDeploys.findLast(one => one.id === id && one.updatedAt <= updatedAt)
  if (seen?.template.unforcedVersion === template.unforcedVersion)
    return describe(formatAge(findChangeTime(seen), now), listLastChanges(seen), context)
  const { present, other, firstAt, isReturn } = compareTasks(context)
  const age = formatAge(Math.min(firstAt, findChangeTime(service.service)), now)
  const when = `${age} or earlier${isReturn ? ', back to this version' : ''}`
  return other === undefined ? [] : describe(when, diffTemplates(other.template, present), context)
}

type TaskComparison = {
  readonly present: TaskTemplate
  /** The newest task of another version. */
  readonly other: Task | undefined
  /** The creation of the first known task after it. */
  readonly firstAt: number
  /** The present version has also run before it. */
  readonly isReturn: boolean
}

/** A task stands for the present version, because engines add defaults to the spec of a service that its tasks lack. */
function compareTasks({ service: entry, cluster }: SlotContext): TaskComparison {
  const tasks = listKnownTasks(entry, cluster).toSorted((one, other) => other.createdAt - one.createdAt)
  const present = (tasks.find(createWantedFilter(entry)) ?? entry.service).template
  const isPresent = ({ template }: Task): boolean =>
    template.unforcedVersion === present.unforcedVersion && template.placement === present.placement
  const index = tasks.findIndex(task => !isPresent(task))
  const firstAt = tasks[index - 1]?.createdAt ?? Number.POSITIVE_INFINITY
  return { present, other: tasks[index], firstAt, isReturn: tasks.findLastIndex(isPresent) > index }
}

function diffTemplates(older: TaskTemplate, newer: TaskTemplate): readonly SettingChange[] {
  const [before, after] = [older, newer].map(({ spec }) => ({ TaskTemplate: { ...spec, ForceUpdate: 0 } }))
  return joinMounts(listSettingChanges(before, after))
}

/** A cast hides values only in the specs that a service has now. So an earlier spec shows none that may be secret, until they are revealed. */
function describe(when: string, settings: readonly SettingChange[], { networks }: SlotContext): readonly DatedChange[] {
  const summary = summariseChanges(settings, networks ?? [])
  return summary === null ? [] : [{ ...summary, when, text: summary.recorded }]
}
