import { formatList, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import { type Consequence, info, toDurationLine } from '../consequences/consequence.ts'
import { formatTolerance } from '../consequences/tolerance.ts'
import { isConfirmed } from '../risks/inventory-risks.ts'
import { createClauseRisk, danger, type Risk, SWARM } from '../risks/risk.ts'
import { impliesKind } from '../risks/risk-kinds.ts'
import { type CommandPlan, isAffected, judgePlan, type PlannedObject, type PlannedProblem } from './command-plan.ts'
import { explainCommandDuration, formatPlanResult } from './explain-command-plan.ts'
import { explainPlannedObject, formatObjectName, type PlanEntry } from './explain-planned-object.ts'
import { isHarmlessAdvice, listDoubts } from './list-trouble.ts'

/** The objects that a complete plan changes, and its duration. Texts are untrusted. */
export function summariseCommandEffects(plan: CommandPlan): readonly Consequence[] {
  const { objects } = plan
  const entries = objects.filter(isAffected).map(explainPlannedObject)
  if (entries.length === 0)
    return judgePlan(plan) === 'unchanged' ? [info(capitaliseFirstLetter(formatPlanResult(plan)))] : []
  const effects = [
    ...explainChange('Changes', objects, ({ change }) => change === 'changed'),
    ...explainChange('Creates', objects, ({ change }) => change === 'created'),
    ...explainChange('Affects tasks of', objects, object => object.change === 'unchanged' && isAffected(object)),
    ...explainRestarts(objects),
  ]
  return [...(explainOnlyEntry(entries) ?? effects), ...explainCommandDuration(plan).map(toDurationLine)]
}

/** The risks of a complete plan: its removals, its problems, the reasons to doubt it, and its advice. */
export function listCommandRisks(plan: CommandPlan): readonly Risk[] {
  const toSubject = (object: PlannedObject) => ({ id: `${object.kind} ${object.name}`, name: formatObjectName(object) })
  // The dashboard itself shows the problems of other services. The details of the question have them too.
  const isPlannedService = (name: string): boolean =>
    plan.objects.some(one => one.kind === 'service' && one.name === name)
  const removed = plan.objects.filter(({ change }) => change === 'removed')
  const removal = removed.length > MAX_SHOWN_NAMES ? `Removes ${removed.length} objects:` : 'Removes'
  return [
    ...explainLostQuorum(plan),
    ...(removed.length === 0 ? [] : [danger('removal', removed.map(toSubject), `${removal} ${listNames(removed)}`)]),
    ...plan.objects.flatMap(object =>
      object.problems.map(problem => ({
        ...createClauseRisk(
          weigh(problem),
          problem.severity === 'error' ? 'command' : 'advice',
          toSubject(object),
          addCause(problem, object),
        ),
        ...problem.risk,
      })),
    ),
    ...listDoubts(plan).map(text => danger('command', SWARM, text)),
    ...plan.advice.flatMap(advice =>
      advice.services
        .filter(name => advice.kind === 'left-service' || isPlannedService(name))
        .map(name =>
          createClauseRisk(
            isHarmlessAdvice(advice) ? 'info' : 'warning',
            'advice',
            { id: `service ${name}`, name },
            advice.text,
          ),
        ),
    ),
  ]
}

/** A summary leaves out the pending tasks of a service that stays down, so this line needs their reason. */
function addCause({ text, risk }: PlannedProblem, { problems }: PlannedObject): string {
  const cause = problems.find(other => other.risk?.kind === 'pending')
  return cause !== undefined && risk !== undefined && impliesKind(risk.kind, 'pending')
    ? `${text}. ${cause.text}`
    : text
}

/** There is room for the settings and the tasks of a single object. `null` for several objects. */
function explainOnlyEntry([entry, ...others]: readonly PlanEntry[]): readonly Consequence[] | null {
  if (entry === undefined || others.length > 0) return null
  return [...Map.groupBy(entry.lines, ({ isSetting }) => isSetting).values()].map((lines, index) => {
    const join = (texts: readonly string[]): string => `${index === 0 ? `${entry.name}: ` : ''}${texts.join(', ')}`
    const shown = info(join(lines.map(({ text, onScreen }) => onScreen ?? text)))
    const recorded = join(lines.map(({ text }) => text))
    return recorded === shown.text ? shown : { ...shown, recorded }
  })
}

function explainRestarts(objects: readonly PlannedObject[]): readonly Consequence[] {
  const { length } = objects
    .flatMap(({ tasks }) => tasks?.slots ?? [])
    .filter(({ change }) => change === 'replaced' || change === 'moved')
  return length === 0 ? [] : [info(`Replaces ${formatCount(length, 'task')}`)]
}

/** Lost data or settings, downtime, a job that runs again and a refused image are dangers, even if the command succeeds. */
function weigh({ severity, kind, risk }: PlannedProblem): Risk['weight'] {
  if (risk !== undefined && !isConfirmed(risk)) return 'warning'
  const isHarm =
    ['data', 'downtime', 'job', 'engine'].includes(kind) || risk?.kind === 'cannot-pull' || risk?.kind === 'port-moves'
  return severity === 'error' || isHarm ? 'danger' : 'warning'
}

function explainChange(
  verb: string,
  objects: readonly PlannedObject[],
  isMeant: (object: PlannedObject) => boolean,
): readonly Consequence[] {
  const names = listNames(objects.filter(isMeant))
  return names === '' ? [] : [info(`${verb} ${names}`)]
}

const listNames = (objects: readonly PlannedObject[]): string => formatList(objects.map(formatObjectName))

function explainLostQuorum({ quorum: { after }, objects }: CommandPlan): readonly Risk[] {
  const isExplained = objects.some(({ problems }) => problems.some(({ kind }) => kind === 'quorum'))
  return after.canLose >= 0 || isExplained
    ? []
    : [danger('quorum-lost', SWARM, `Loses the quorum: ${formatTolerance(after)}`)]
}
