import { formatNames } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity, danger, remark, warning } from '../consequences/consequence.ts'
import { explainDataEffects } from '../data/explain-data-effects.ts'
import { findDataOfAllServices } from '../data/service-data.ts'
import { explainLock } from '../maintenance/lock.ts'
import {
  definitionOf,
  findSubject,
  formatDockerCommand,
  type Operation,
  type OperationSubject,
  updatesService,
} from '../operation.ts'
import { formatSequence, type Sequence } from '../sequence.ts'
import { explainNewerManager } from './api-version-consequences.ts'
import { decideConfirmation } from './confirmation.ts'
import type { Question } from './question.ts'
import type { NamedConsequence } from './summary.ts'

/**
 * Creates the question before an operation or a sequence. `others`: consequences that the last reading does not show.
 */
export function askQuestion(
  action: Operation | Sequence,
  cluster: Cluster,
  others: readonly Consequence[] = [],
): Question {
  const own = action.kind === 'sequence' ? consequencesOfSequence(action, cluster) : consequencesOf(action, cluster)
  return createQuestion(action, [...others, ...own], cluster)
}

/** `others`: all consequences except those of data and of engine versions, which are added here. */
export function createQuestion(
  action: Operation | Sequence,
  others: readonly Consequence[],
  cluster: Cluster,
): Question {
  const operations = action.kind === 'sequence' ? action.operations : [action]
  const consequences = [
    ...explainDataEffects(operations, cluster),
    ...explainNewerManager(operations, cluster),
    ...others,
  ].toSorted(compareBySeverity)
  return {
    action,
    title:
      action.kind === 'sequence'
        ? `${capitaliseFirstLetter(formatSequence(action.title))}?`
        : definitionOf(action).title(action),
    consequences,
    commands: operations.map(operation => formatDockerCommand(operation, cluster)),
    confirmation: decideConfirmation(operations, consequences, cluster),
    data: findDataOfAllServices(cluster),
  }
}

function consequencesOf(operation: Operation, cluster: Cluster): readonly Consequence[] {
  const subject = findSubject(operation, cluster)
  if (subject === undefined) {
    return [danger(`${operation.name} ${'nodeId' in operation ? 'is no longer in the swarm' : 'no longer exists'}`)]
  }
  return [
    ...explainLockOf(subject),
    ...explainJobRestart(operation, subject),
    ...definitionOf(operation).consequences(operation, subject, cluster),
  ]
}

const explainLockOf = (subject: OperationSubject): readonly Consequence[] =>
  subject !== null && 'node' in subject ? explainLock(subject) : []

/**
 * Every update of a job starts a new iteration, even if it changes nothing.
 * Source: moby/swarmkit manager/controlapi/service.go (UpdateService), manager/orchestrator/jobs.
 */
function explainJobRestart(operation: Operation, subject: OperationSubject): readonly Consequence[] {
  if (subject === null || !('service' in subject) || subject.kind !== 'job' || !updatesService(operation)) return []
  const running = subject.slots.filter(({ isRunning }) => isRunning).length
  return [
    { ...danger(`Runs the job ${subject.service.name} again from the start`), hasUnplannedTasks: true },
    ...(running === 0 ? [] : [warning(`Stops and removes ${formatCount(running, 'task')} of the current run`)]),
  ]
}

/** Returns only the serious consequences of each operation, with its name. The others would be many similar lines. */
function consequencesOfSequence({ operations }: Sequence, cluster: Cluster): readonly Consequence[] {
  const [first, ...rest] = operations
  if (rest.length === 0) return consequencesOf(first, cluster)
  const groups = [...Map.groupBy(operations, ({ kind }) => kind).values()].map(alike => ({
    alike,
    together: consequencesTogether(alike, cluster),
  }))
  const single = groups.flatMap(({ alike, together }) => (together === null ? alike : []))
  return [
    ...groups.flatMap(({ together }) => together ?? []),
    ...nameSubjects(
      operations
        .filter(operation => single.includes(operation))
        .flatMap(operation => seriousConsequencesOf(operation, cluster)),
    ),
    remark("One after another. If one fails, the rest don't start; finished ones stay."),
  ]
}

/** `null` if each operation has its own consequences. */
function consequencesTogether(alike: readonly Operation[], cluster: Cluster): readonly Consequence[] | null {
  const [first] = alike
  const explain = first === undefined ? undefined : definitionOf(first).consequencesTogether
  const subjects = alike.flatMap(operation => findSubject(operation, cluster) ?? [])
  return explain === undefined || subjects.length < 2
    ? null
    : [...subjects.flatMap(explainLockOf), ...explain(subjects, cluster)]
}

function seriousConsequencesOf(operation: Operation, cluster: Cluster): readonly NamedConsequence[] {
  const consequences = consequencesOf(operation, cluster).filter(({ weight }) => weight !== 'info')
  return consequences.map(consequence => ({ ...consequence, name: operation.name }))
}

/** Equal consequences share a line. Texts that contain the name already stay as they are. */
function nameSubjects(consequences: readonly NamedConsequence[]): readonly Consequence[] {
  const alike = Map.groupBy(consequences, ({ weight, text }) => `${weight} ${text}`)
  return [...alike.values()].flatMap(group =>
    group.slice(0, 1).map(({ name, text, ...rest }) => ({
      ...rest,
      text: text.includes(name) ? text : `${formatNames(group.map(one => one.name))}: ${text}`,
    })),
  )
}
