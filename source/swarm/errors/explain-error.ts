import { formatNames } from '../../basics/name-lists.ts'
import { continueSentence, joinSentences } from '../../basics/text.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findCurrentTask } from '../cluster/slots/slot-task.ts'
import { isSameVersion } from '../cluster/updates/task-version.ts'
import { hasFailedToStart } from '../life/outcome.ts'
import { formatNodeName, type Task } from '../snapshot/task.ts'
import { CREATE } from './create-errors.ts'
import { PLACEMENT, RUN } from './exit-errors.ts'
import { type ErrorStep, type Failure, type Fix, type KnownError, readEngineLog } from './known-error.ts'
import { LOG_DRIVER } from './log-driver-errors.ts'
import { MOUNT } from './mount-errors.ts'
import { NETWORK } from './network-errors.ts'
import { PULL } from './pull-errors.ts'
import { START } from './start-errors.ts'

/** The texts are untrusted, have no full stop, and are `''` if the cause is unknown. */
type ErrorExplanation = {
  /** `null` if the error names none. */
  readonly step: ErrorStep['name'] | null
  readonly cause: string
  readonly guess: string
  /** The cause as a clause that can follow a colon. */
  readonly brief: string
  readonly fixes: readonly Fix[]
}

/**
 * Looks up the error of a task. The step that the error names decides, because the same words of the kernel, such as
 * `connection refused`, have another cause in each step. An error without a row gets no cause.
 */
export function explainError(
  task: Task,
  cluster: Cluster,
  networks: Failure['networks'] = null,
  seen: Failure['seen'] = [],
): ErrorExplanation {
  const failure = { ...collectFacts(task, cluster), networks, seen }
  const error = task.error.slice(0, MAX_MATCHED_LENGTH).trimEnd()
  const possible = STEPS.filter(({ isPossible }) => isPossible?.(task) ?? true)
  const named = possible.find(({ marker }) => marker?.test(error))
  for (const step of named === undefined ? possible : [named]) {
    const rows = step === named ? [...step.errors, ...(step.details ?? [])] : step.errors
    for (const row of rows) {
      const words = matchRow(row, error, failure)
      if (words === null) continue
      const cause = row.cause(failure, ...words)
      const guess = row.guess?.(failure, ...words) ?? ''
      const brief = continueSentence(row.brief?.(failure, ...words) ?? cause)
      return { step: step.name, cause, guess, brief, fixes: row.fixes(failure, ...words) }
    }
  }
  const fixes = hasFailedToStart(task) ? [readEngineLog(failure.node)] : []
  return { step: named?.name ?? null, cause: '', guess: '', brief: '', fixes }
}

/** The cause of a task's error with its guess; `''` if it is unknown. Untrusted text. */
export function formatErrorCause(task: Task, cluster: Cluster, networks: Failure['networks'] = null): string {
  const { cause, guess } = explainError(task, cluster, networks)
  return joinSentences(cause, guess)
}

/** An error can name two steps: runc fails to start a container because a mount fails. The inner step comes first. */
export const STEPS: readonly ErrorStep[] = [RUN, PLACEMENT, LOG_DRIVER, MOUNT, NETWORK, PULL, START, CREATE]

/** Limits the time of the patterns for an error that a broken node has made up. */
const MAX_MATCHED_LENGTH = 2_000

function matchRow({ sentence, isRuledOut }: KnownError, error: string, failure: Failure): string[] | null {
  const words = sentence
    .exec(error)
    ?.slice(1)
    .map(word => word ?? '')
  return words === undefined || isRuledOut?.(failure, ...words) ? null : words
}

function collectFacts(task: Task, cluster: Cluster): Omit<Failure, 'networks' | 'seen'> {
  const entry = cluster.serviceById.get(task.serviceId)
  const service = entry?.service ?? null
  const running = (entry?.slots ?? []).flatMap(slot => (slot.isRunning ? (findCurrentTask(slot) ?? []) : []))
  const working = running.filter(other => service !== null && isSameVersion(other, task, service))
  const nodeIds = new Set(working.map(({ nodeId }) => nodeId))
  // A node that runs this version itself does not differ from the others.
  const workingNodes = nodeIds.has(task.nodeId) ? [] : [...nodeIds].map(id => formatNodeName(id, cluster))
  const node = formatNodeName(task.nodeId, cluster) || 'its node'
  return { task, service, node, running, workingNodes: formatNames(workingNodes), cluster }
}
