import { formatList } from '../../basics/name-lists.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { type Consequence, danger, info } from '../consequences/consequence.ts'
import { formatTolerance } from '../consequences/tolerance.ts'
import type { QuestionSummary } from '../questions/question.ts'
import { isRisk, mergeByText, rankRisks } from '../questions/summary.ts'
import { type CommandPlan, isAffected, type PlannedObject, type PlannedProblem } from './command-plan.ts'
import { explainCommandPlan, formatObjectName, type PlanEntry } from './explain-command-plan.ts'

/** The short form of a complete plan: the objects that change, and the problems. Texts are untrusted. */
export function summariseCommandPlan(plan: CommandPlan): QuestionSummary {
  const { objects } = plan
  const { entries, notes } = explainCommandPlan(plan)
  const removed = listNames(objects.filter(({ change }) => change === 'removed'))
  const problems = objects.flatMap(object =>
    object.problems.map(problem => ({ ...problem, name: formatObjectName(object), weight: weigh(problem) })),
  )
  const effects = [
    ...explainChange('Changes', objects, ({ change }) => change === 'changed'),
    ...explainChange('Creates', objects, ({ change }) => change === 'created'),
    ...explainChange('Affects tasks of', objects, object => object.change === 'unchanged' && isAffected(object)),
  ]
  return {
    effects: [...(explainOnlyEntry(entries) ?? effects), ...notes.slice(0, 1).filter(note => !isRisk(note))],
    risks: rankRisks([
      explainLostQuorum(plan),
      removed === '' ? [] : [danger(`Removes ${removed}`)],
      ...[...Map.groupBy(problems, ({ kind }) => kind).values()].map(mergeByText),
      notes,
    ]),
  }
}

/** There is room for the settings of a single object. `null` for several objects. */
function explainOnlyEntry([entry, ...others]: readonly PlanEntry[]): readonly Consequence[] | null {
  if (entry === undefined || others.length > 0) return null
  return entry.lines
    .filter(line => !isRisk(line))
    .map(({ text, hasCommand }, index) => ({
      ...info(index === 0 ? `${entry.name}: ${text}` : text),
      ...(hasCommand && { recorded: NOT_RECORDED }),
    }))
}

/** Lost data or settings, downtime and a job that runs again are dangers, even if the command succeeds. */
const weigh = ({ severity, kind }: PlannedProblem): Consequence['weight'] =>
  severity === 'error' || ['data', 'downtime', 'job', 'engine'].includes(kind) ? 'danger' : 'warning'

function explainChange(
  verb: string,
  objects: readonly PlannedObject[],
  isMeant: (object: PlannedObject) => boolean,
): readonly Consequence[] {
  const names = listNames(objects.filter(isMeant))
  return names === '' ? [] : [info(`${verb} ${names}`)]
}

const listNames = (objects: readonly PlannedObject[]): string => formatList(objects.map(formatObjectName))

function explainLostQuorum({ quorum: { after }, objects }: CommandPlan): readonly Consequence[] {
  const isExplained = objects.some(({ problems }) => problems.some(({ kind }) => kind === 'quorum'))
  return after.canLose >= 0 || isExplained ? [] : [danger(`Loses the quorum: ${formatTolerance(after)}`)]
}
