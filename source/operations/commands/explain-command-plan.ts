import { A_MOMENT, formatRoughDuration } from '../../basics/durations.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { ACCEPT_DATA_LOSS_LABEL } from '../../swarm/cluster/data/accepted-risk.ts'
import { formatTolerance, formatToleranceChange } from '../consequences/tolerance.ts'
import { type CommandPlan, hasUnknownStart, isAffected, judgePlan, type PlanResult } from './command-plan.ts'
import { explainPlannedObject, formatObjectName, type PlanEntry } from './explain-planned-object.ts'
import { listTrouble, type PlanTrouble } from './list-trouble.ts'

/** A plan in words, for the terminal, for Markdown and for the question of the dashboard. Texts are untrusted. */
export type PlanText = {
  readonly trouble: readonly PlanTrouble[]
  /** Removals come first. */
  readonly entries: readonly PlanEntry[]
  /** `4 services unchanged`; `''` if the command sends no unchanged object. */
  readonly unchanged: string
  /** The duration, the quorum, and how to accept an error. Empty if the plan has failed, or if nothing changes. */
  readonly notes: readonly string[]
  /** `the swarm changes`. */
  readonly verdict: string
  /** `2 warnings; 1 new, 3 changed`, or `''`. */
  readonly counts: string
}

export function explainCommandPlan(plan: CommandPlan): PlanText {
  const trouble = listTrouble(plan)
  const entries = plan.objects
    .filter(isAffected)
    .map(explainPlannedObject)
    .toSorted((one, other) => Number(other.sign === '-') - Number(one.sign === '-'))
  const untouched = plan.objects.filter(
    object => !isAffected(object) && !object.problems.some(({ kind }) => kind === 'refused' || kind === 'quorum'),
  )
  const kinds = [...Map.groupBy(untouched, ({ kind }) => kind)].map(([kind, { length }]) => formatCount(length, kind))
  return {
    trouble,
    entries,
    unchanged: kinds.length === 0 ? '' : `${formatList(kinds)} unchanged`,
    notes: listNotes(plan),
    verdict: formatPlanResult(plan),
    counts: formatCounts(trouble, entries),
  }
}

/** `the swarm changes`. A plan without changes says what it could not compare. */
export function formatPlanResult(plan: CommandPlan): string {
  const result = judgePlan(plan)
  if (result !== 'unchanged' || plan.unknowns.length === 0) return VERDICTS[result]
  const secrets = plan.objects.filter(({ kind, problems }) => kind === 'secret' && problems.length === 0)
  return secrets.length === 0
    ? 'nothing changes, as far as the plan can predict'
    : `nothing changes, but the plan can't compare the content of ${formatList(secrets.map(formatObjectName))}`
}

export const UNKNOWNS_TITLE = "The plan can't predict:"

const VERDICTS: Readonly<Record<PlanResult, string>> = {
  unchanged: 'nothing changes',
  changes: 'the swarm changes',
  harmful: 'harmful',
  failed: 'the command failed',
}

/** Counts the lines that the plan shows. */
function formatCounts(trouble: readonly PlanTrouble[], entries: readonly PlanEntry[]): string {
  const countTrouble = (wanted: PlanTrouble['weight'], noun: string): readonly string[] => {
    const { length } = trouble.filter(({ weight }) => weight === wanted)
    return length === 0 ? [] : [formatCount(length, noun)]
  }
  const countEntries = (wanted: PlanEntry['sign'], word: string): readonly string[] => {
    const { length } = entries.filter(({ sign }) => sign === wanted)
    return length === 0 ? [] : [`${length} ${word}`]
  }
  const counts = [
    [...countTrouble('danger', 'error'), ...countTrouble('warning', 'warning')],
    [...countEntries('+', 'new'), ...countEntries('~', 'changed'), ...countEntries('-', 'removed')],
  ].flatMap(group => (group.length === 0 ? [] : group.join(', ')))
  return counts.join('; ')
}

function listNotes(plan: CommandPlan): readonly string[] {
  if (['failed', 'unchanged'].includes(judgePlan(plan))) return []
  const { before, after } = plan.quorum
  const isSame = before.members === after.members && before.reachable === after.reachable
  const change = after.canLose < 0 ? formatTolerance(after) : formatToleranceChange(before, after)
  const harmsStore = plan.objects.some(({ problems }) => problems.some(({ risk }) => risk?.harmsStore))
  return [
    ...explainCommandDuration(plan),
    `Quorum: ${isSame ? `unchanged, ${formatTolerance(after)}` : change}`,
    ...(harmsStore ? [`To accept this risk, label the service ${ACCEPT_DATA_LOSS_LABEL}=true (deploy.labels)`] : []),
  ]
}

/** Empty if the plan was stopped, or does not know the time of a start. */
export function explainCommandDuration({ isSettled, exitCode, durationMs, objects }: CommandPlan): readonly string[] {
  const duration = formatRoughDuration(durationMs)
  const isKnown = isSettled && exitCode !== null && !objects.some(hasUnknownStart)
  return isKnown ? [`Takes ${duration === A_MOMENT ? '' : 'about '}${duration}`] : []
}
