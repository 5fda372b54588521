import { formatShellCommand } from '../../../basics/shell-command.ts'
import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { logDriverRemedy } from '../../../operations/remedies/remedies-for-service.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { discardsLog } from '../../../swarm/cluster/engines/log-driver.ts'
import { createFailureKey } from '../../../swarm/cluster/slots/failures.ts'
import { explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import type { LogTail } from '../../../swarm/logs/tail.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource, tailOf } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import { explainMissingLogs } from '../logs/log-problems.ts'
import { foldedRemedyFacts } from '../problems/advice-facts.ts'
import { explainSlot } from './explanation.ts'
import { explainUnreadable, listLoggedTasks, tailRef } from './logged-tasks.ts'
import type { SlotContext } from './slot-context.ts'
import { countFreeRows } from './why-size.ts'

/**
 * The last lines of the log. Nothing moves when the next attempt fails: the lines of the previous attempt stay until the new
 * ones arrive, and the rows are as many as the longest of the recent logs needs. `kept`: these facts must stay in sight.
 */
export function logFacts(state: State, context: SlotContext, kept: readonly Fact[]): readonly Fact[] {
  const tasks = listLoggedTasks(state, context)
  const [latest] = tasks
  if (latest === undefined) return []
  const answers = tasks.flatMap(({ task }) => {
    const resource = findResource(state, tailRef(task))
    const isAnswered = resource !== null && (resource.value ?? resource.problem) !== null
    return isAnswered ? [{ task, resource }] : []
  })
  const [answer] = answers
  const unreadable = answer?.task === latest.task ? null : explainUnreadable(latest, context.cluster)
  if (unreadable !== null) return [noteFact(unreadable), ...logDriverFacts(latest.task, context)]
  if (answer === undefined) return [noteFact('Reading the last lines…')]
  const { task, resource } = answer
  const tails = answers.map(one => measureTail(state, kept, tailOf(one.resource)))
  const [tail] = tails as [MeasuredTail]
  const note =
    tail.lines.length === 0
      ? explainNoLines(state, resource, task, context.cluster)
      : formatLogAge(task, context, swarmNow(state))
  const noteLines = note === '' ? [] : [{ parts: [span(note, QUIET)] }]
  const wanted = Math.max(...tails.map(({ rows }) => rows)) - Number(tail.lines.length === 0)
  const height = Math.max(Math.min(1, tail.rows), Math.min(wanted, countFreeRows(state, kept) - noteLines.length))
  const opens = { kind: 'logs', ref: { kind: 'task', id: task.id } } as const
  // These lines are only for the screen.
  const copies = formatShellCommand(['docker', 'service', 'logs'], [task.id])
  return factList(
    LABEL,
    [...noteLines, ...fitLines(tail, height)].map((line, index) => ({ ...line, name: String(index), opens, copies })),
  )
}

/** `''` for the log of a task that runs, or that shows the present failure. */
function formatLogAge(task: Task, context: SlotContext, now: number): string {
  const { isFailing, failures } = explainSlot(context)
  const isPresent = failures === null || (isFailing && createFailureKey(task) === failures.key)
  return isPresent ? '' : `Of the task that failed ${formatAge(task.stateAt, now)}:`
}

/** `errorIndex`: of the line that explains the crash, or -1. That line wraps to `errorRows`. `rows`: for it and the last lines. */
type MeasuredTail = {
  readonly lines: readonly string[]
  readonly errorIndex: number
  readonly errorRows: number
  readonly rows: number
}

function measureTail(state: State, facts: readonly Fact[], { lines, errorIndex }: LogTail): MeasuredTail {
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

function logDriverFacts(task: Task, { service: { service }, cluster }: SlotContext): readonly Fact[] {
  if (!isTerminal(task.state) || !discardsLog(task) || !discardsLog(service.settings)) return []
  return foldedRemedyFacts(guardRemedies([logDriverRemedy(service, cluster)], cluster), '')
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
  return isTerminal(task.state) ? `Empty, or its container was removed from ${node}` : 'Empty'
}

/** A small terminal keeps room for facts that come and go with each attempt. */
const maxLines = ({ ui }: State): number => (ui.size.rows < 30 ? 3 : 6)
