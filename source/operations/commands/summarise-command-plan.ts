import { formatList, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { type Consequence, info } from '../consequences/consequence.ts'
import { formatTolerance } from '../consequences/tolerance.ts'
import { createClauseRisk, danger, type Risk, SWARM, warning } from '../risks/risk.ts'
import { type CommandPlan, isAffected, type PlannedObject, type PlannedProblem } from './command-plan.ts'
import { explainCommandPlan, formatObjectName, type PlanEntry } from './explain-command-plan.ts'

/** The objects that a complete plan changes, and its duration. Texts are untrusted. */
export function summariseCommandEffects(plan: CommandPlan): readonly Consequence[] {
  const { objects } = plan
  const { entries, notes } = explainCommandPlan(plan)
  const effects = [
    ...explainChange('Changes', objects, ({ change }) => change === 'changed'),
    ...explainChange('Creates', objects, ({ change }) => change === 'created'),
    ...explainChange('Affects tasks of', objects, object => object.change === 'unchanged' && isAffected(object)),
  ]
  return [...(explainOnlyEntry(entries) ?? effects), ...notes.slice(0, 1).filter(({ weight }) => weight === 'info')]
}

/** The risks of a complete plan: its removals, its problems, and the reasons to doubt it. */
export function listCommandRisks(plan: CommandPlan): readonly Risk[] {
  const toSubject = (object: PlannedObject) => ({ id: `${object.kind} ${object.name}`, name: formatObjectName(object) })
  const removed = plan.objects.filter(({ change }) => change === 'removed')
  const removal = removed.length > MAX_SHOWN_NAMES ? `Removes ${removed.length} objects:` : 'Removes'
  return [
    ...explainLostQuorum(plan),
    ...(removed.length === 0 ? [] : [danger('removal', removed.map(toSubject), `${removal} ${listNames(removed)}`)]),
    ...plan.objects.flatMap(object =>
      object.problems.map(problem => ({
        ...createClauseRisk(weigh(problem), 'command', toSubject(object), problem.text),
        ...problem.risk,
      })),
    ),
    ...explainCommandPlan(plan).notes.flatMap(({ weight, text }) =>
      weight === 'info' ? [] : (weight === 'danger' ? danger : warning)('unsettled', SWARM, text),
    ),
  ]
}

/** There is room for the settings and the tasks of a single object. `null` for several objects. */
function explainOnlyEntry([entry, ...others]: readonly PlanEntry[]): readonly Consequence[] | null {
  if (entry === undefined || others.length > 0) return null
  return entry.lines
    .filter(({ weight }) => weight === 'info')
    .map(({ text, hasCommand }, index) => ({
      ...info(index === 0 ? `${entry.name}: ${text}` : text),
      isEssential: true,
      ...(hasCommand && { recorded: NOT_RECORDED }),
    }))
}

/** Lost data or settings, downtime, a job that runs again and a refused image are dangers, even if the command succeeds. */
const weigh = ({ severity, kind, risk }: PlannedProblem): Risk['weight'] =>
  severity === 'error' || ['data', 'downtime', 'job', 'engine'].includes(kind) || risk?.kind === 'cannot-pull'
    ? 'danger'
    : 'warning'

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
