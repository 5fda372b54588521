import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { logDriverRemedy } from '../../../operations/remedies/remedies-for-service.ts'
import type { ResourceRef } from '../../../swarm/api/references.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { createFailureKey } from '../../../swarm/cluster/failures.ts'
import { discardsLog, explainLogDriver } from '../../../swarm/cluster/log-driver.ts'
import { hasEndedUnexpectedly } from '../../../swarm/cluster/service-kind.ts'
import { explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { hasFailedToStart } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { findLastErrorLine, type LogTail } from '../../../swarm/logs/tail.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import { currentView } from '../../state/screen.ts'
import { findObservedTasks } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { explainMissingLogs } from '../logs/log-problems.ts'
import { findShownService } from '../shown-service.ts'
import { fixFacts } from './advice.ts'
import { countFreeRows, takeUntilFixes } from './why-size.ts'

/** Inserts the last log lines of the newest failed task below its failure. `facts`: the explanation of the slot. */
export function insertLastLines(state: State, facts: readonly Fact[]): readonly Fact[] {
  const failure = findFailure(state, facts)
  if (failure === null) return facts
  const { factIndex } = failure
  // Without a fix, only the state of the service may be pushed out of sight. The summary shows it too.
  const untilFixes = takeUntilFixes(facts)
  const kept = untilFixes.length > 0 ? untilFixes : facts.slice(0, -1)
  const freeRows = factIndex < kept.length ? countFreeRows(state, kept) : Number.POSITIVE_INFINITY
  return facts.toSpliced(factIndex + 1, 0, ...logFacts(state, facts, failure, freeRows))
}

/** The log that `insertLastLines` needs. A log that cannot be read is not requested: the call could hang. */
export function listNeededLogs(state: State, facts: readonly Fact[]): readonly ResourceRef[] {
  const failure = findFailure(state, facts)
  return failure === null || explainUnreadable(failure) !== null ? [] : [tailRef(failure.latest.task)]
}

/** `latest`: the newest failed task that ran. `tasks`: all of them, newest first. `factIndex`: the row of its failure. */
type Failure = {
  readonly latest: ObservedTask
  readonly tasks: readonly Task[]
  readonly factIndex: number
  readonly service: ClusterService
  readonly cluster: Cluster
}

/** `null` if the page shows no failure of a task that ran, and in the past, because log lines are not recorded. */
function findFailure(state: State, facts: readonly Fact[]): Failure | null {
  const { ref } = currentView(state).screen
  const service = findShownService(state)
  const cluster = state.swarm.reading?.cluster
  if (state.past !== null || ref?.kind !== 'slot' || service === null || cluster === undefined) return null
  const failed = findObservedTasks(state, service, ref.slot).filter(
    ({ task }) => hasEndedUnexpectedly(task, service.kind) && !hasFailedToStart(task),
  )
  const [latest] = failed
  if (latest === undefined) return null
  const factId = latest.task.state === 'complete' ? 'ended' : `failed-${createFailureKey(latest.task)}`
  const factIndex = facts.findIndex(({ id }) => id === factId)
  return factIndex < 0 ? null : { latest, tasks: failed.map(({ task }) => task), factIndex, service, cluster }
}

/**
 * Nothing moves when the next attempt fails: the lines of the previous attempt stay until the new ones arrive, and the
 * rows are as many as the longest of the recent logs needs.
 */
function logFacts(state: State, facts: readonly Fact[], failure: Failure, freeRows: number): readonly Fact[] {
  const answers = failure.tasks.flatMap(task => {
    const resource = findResource(state, tailRef(task))
    const isAnswered = resource !== null && (resource.value ?? resource.problem) !== null
    return isAnswered ? [{ task, resource }] : []
  })
  const [answer] = answers
  const unreadable = answer?.task === failure.latest.task ? null : explainUnreadable(failure)
  if (unreadable !== null) return [noteFact(unreadable), ...logDriverFacts(failure)]
  if (answer === undefined) return [noteFact('Reading the last lines…')]
  const tails = answers.map(({ resource }) => measureTail(state, facts, tailOf(resource).lines))
  const height = Math.max(1, Math.min(freeRows, Math.max(...tails.map(({ rows }) => rows))))
  const [tail] = tails as [MeasuredTail]
  const note = tail.lines.length > 0 ? '' : explainNoLines(state, answer.resource, answer.task, failure.cluster)
  const opens = { kind: 'logs', ref: { kind: 'task', id: answer.task.id } } as const
  const rows = factList(
    LABEL,
    fitLines(tail, height).map((line, index) => ({ ...line, name: String(index), opens })),
  )
  return note === '' ? rows : rows.with(0, { ...noteFact(note), opens })
}

/** `errorIndex`: of the last line with an error, or -1. That line wraps to `errorRows`. `rows`: for it and the last lines. */
type MeasuredTail = {
  readonly lines: readonly string[]
  readonly errorIndex: number
  readonly errorRows: number
  readonly rows: number
}

function measureTail(state: State, facts: readonly Fact[], lines: readonly string[]): MeasuredTail {
  const errorIndex = findLastErrorLine(lines)
  const error = { ...noteFact(lines[errorIndex] ?? ''), maxRows: MAX_ERROR_ROWS }
  const errorRows = errorIndex < 0 ? 0 : countFreeRows(state, facts) - countFreeRows(state, [error, ...facts])
  const others = [...lines.keys()].slice(-maxLines(state)).filter(index => index !== errorIndex)
  return { lines, errorIndex, errorRows, rows: errorRows + others.length }
}

const MAX_ERROR_ROWS = 4

/** Fills exactly `height` rows. The error gets its rows first, and the last lines get the others. */
function fitLines({ lines, errorIndex, errorRows }: MeasuredTail, height: number): readonly Omit<FactLine, 'name'>[] {
  const maxRows = Math.min(errorRows, height)
  const room = height - maxRows
  const others = [...lines.keys()].filter(index => index !== errorIndex)
  const last = others.slice(Math.max(0, others.length - room))
  const shown = [...lines.keys()].filter(index => index === errorIndex || last.includes(index))
  return [
    ...shown.map((index, place) => {
      const text = lines[index] ?? ''
      if (index === errorIndex) return { parts: [span(text, STRONG)], maxRows }
      const followsGap = place > 0 && shown[place - 1] !== index - 1
      return { parts: [...(followsGap ? [span('… ', QUIET)] : []), span(text)], maxRows: 1 }
    }),
    ...Array.from({ length: room - last.length }, () => ({ parts: [span('')], maxRows: 1 })),
  ]
}

const LABEL = 'log'

/** Has the ID of the first line, so that the selection stays when lines replace the note. */
const noteFact = (text: string): Fact => ({ id: `${LABEL} 0`, label: LABEL, parts: [span(text, QUIET)] })

function logDriverFacts({ latest, service: { service }, cluster }: Failure): readonly Fact[] {
  if (!discardsLog(latest.task) || !discardsLog(service.settings)) return []
  return fixFacts(guardRemedies([logDriverRemedy(service, cluster)], cluster), '')
}

function explainUnreadable({ latest: { task, removedAt }, cluster }: Failure): string | null {
  const setting = explainLogDriver(task, cluster)
  if (setting !== null) return `No lines: ${setting}`
  const entry = cluster.nodeById.get(task.nodeId)
  if (entry === undefined) return 'No lines: its node has left the swarm'
  if (removedAt !== null) {
    const owner = cluster.serviceById.get(task.serviceId)
    const isLimited = owner?.kind !== 'job' && owner?.service.settings.restart.maxAttempts === 0
    return `Deleted with its task${isLimited ? `: the task history limit is ${cluster.snapshot.swarm.historyLimit}` : ''}`
  }
  const { name, node } = entry
  return node.state === 'ready' ? null : `Can't be read while ${name} is ${node.state}`
}

/** Swarm sends an empty log for a removed container too, so the two cases cannot be told apart. */
function explainNoLines(state: State, resource: Resource, task: Task, cluster: Cluster): string {
  const retry = keyHint(state, 'read-now', key => ` (${key} retries)`)
  const { problem } = resource
  const { missingLogs } = tailOf(resource)
  const node = formatNodeName(task.nodeId, cluster)
  if (problem?.kind === 'over-limit' && problem.limit === 'time') return `${node} did not send the log in time${retry}`
  if (problem?.kind === 'http' && problem.status === 404) return 'Deleted with its task'
  if (problem !== null) return `${explainEngineProblem(problem)}${retry}`
  if (missingLogs !== '') return `${explainMissingLogs(missingLogs, state)}${retry}`
  return `Empty, or its container was removed from ${node}`
}

/** A small terminal keeps room for facts that come and go with each attempt. */
const maxLines = ({ ui }: State): number => (ui.size.rows < 30 ? 3 : 6)

const tailRef = ({ id }: Task): ResourceRef => ({ kind: 'log-tail', taskId: id })

const tailOf = ({ value }: Resource): LogTail => (value as LogTail | null) ?? { lines: [], missingLogs: '' }
