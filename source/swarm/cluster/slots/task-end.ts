import { formatList } from '../../../basics/name-lists.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { isStartError, mayHaveBeenStopped } from '../../life/outcome.ts'
import { measureSeenRuntime } from '../../life/task-life.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import { longestHealthCheckMs, shortestHealthCheckMs } from '../../snapshot/service-settings.ts'
import type { Loss, Task } from '../../snapshot/task.ts'

/** How a task ended. `isProbablyUnhealthy`: it has no error, but ended when its health check would have stopped it. */
export type TaskEnd = {
  readonly error: string
  readonly exitCode: number | null
  readonly isProbablyUnhealthy?: true
  /** The task of a timer has completed, and no run follows. */
  readonly isLastRun?: true
}

export const describeTaskEnd = (task: Task, service: Service | null): TaskEnd => ({
  error: task.error,
  exitCode: task.state === 'complete' ? 0 : task.exitCode,
  ...(service !== null && !isJob(service) && hasProbablyFailedHealthCheck(task) && { isProbablyUnhealthy: true }),
})

/** Removes the names of the layers through which the error of a pull or a start has passed, for a line that has little room. */
export const shortenTaskError = (error: string): string =>
  shortenPullError(error).replace(START_LAYERS, "can't start: ")

/** Puts the reason first. From Docker 29.7, the error of a pull names the image up to three times before it. */
export const shortenPullError = (error: string): string =>
  error.replace(PULL_LAYERS, "can't pull: ").replace(/^(can't pull: )(\S+): not found$/, '$1not found: $2')

const PULL_LAYERS =
  /^failed to resolve reference "[^"]*": (?:failed to (?:do request|authorize): |(?:Head|Get) "[^"]*": |dial tcp: )*/

const START_LAYERS =
  /^starting container failed: (?:failed to create (?:task for container|shim task|shim): |(?:OCI runtime|runc) create failed: |unable to start container process: |error during container init: |container_linux\.go:\d+: starting container process caused:? )*/

/**
 * The engine stops an unhealthy container. If the program then exits with 0, the task is Complete and has no error.
 * Without its container, only its lifetime shows the cause: a container that never becomes healthy lives until the last retry.
 * The check is the task's own, because a rollback may have changed that of the service.
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Start, Wait)
 */
export function hasProbablyFailedHealthCheck(task: Task): boolean {
  const { state, createdAt, stateAt, template } = task
  const { healthCheck: check, restartDelayMs } = template
  if (state !== 'complete' || task.lostWith !== null) return false
  if (task.containerEnd !== undefined) return task.containerEnd.failedCheck !== null
  if (check === null) return false
  const shortestMs = shortestHealthCheckMs(check)
  const longestMs = restartDelayMs + USUAL_PULL_MS + longestHealthCheckMs(check)
  return (measureSeenRuntime(task) ?? stateAt - createdAt) >= shortestMs && stateAt - createdAt <= longestMs
}

const USUAL_PULL_MS = 10 * MINUTE_MS

/** The end of a task that was lost, or of the latest one in a group. */
type LostEnd = Pick<Task, 'state' | 'exitCode'>

/** `restarted`, as the verb for an engine. Tasks that look stopped may also have ended by themselves. */
export const formatRestarted = (end: LostEnd): string => (mayHaveBeenStopped(end) ? 'probably restarted' : 'restarted')

/** `the engine of w1 restarted, which ended 11 tasks`, or `api.2 and db.1 were lost with w1`. `tasks`: their names. */
export function formatLoss(
  end: LostEnd & { readonly lostWith?: Loss | null },
  node: string,
  tasks: readonly string[],
): string {
  const subject =
    tasks.length > MAX_NAMED_TASKS ? `${tasks.length} tasks` : formatList(tasks.toSorted(compareNaturally))
  return end.lostWith === 'engine'
    ? `the engine of ${node} ${formatRestarted(end)}, which ended ${subject}`
    : `${subject} ${tasks.length === 1 ? 'was' : 'were'} lost with ${node}`
}

const MAX_NAMED_TASKS = 3

export const PROBABLY_UNHEALTHY = 'probably stopped by its health check'

/**
 * Formats an error and the meaning of its exit code: `task: non-zero exit (137), killed, often out of memory`.
 * Untrusted text.
 */
export function formatFailureReason({ error, exitCode, isProbablyUnhealthy, isLastRun }: TaskEnd): string {
  if (isLastRun) return 'max_attempts is used up'
  const code = exitCode === null || isCodeRedundant(exitCode, error) ? '' : `exit code ${exitCode}`
  const failure = [error, code].filter(Boolean).join(', ')
  const meaning = isProbablyUnhealthy ? PROBABLY_UNHEALTHY : explainExitCode(exitCode, error)
  return [failure || 'no reason given', meaning].filter(Boolean).join(', ')
}

/**
 * `task: non-zero exit (137)` contains its code. A code of 0 did not cause an error. If a container does not start, the
 * engine guesses a code from words in the error.
 */
const isCodeRedundant = (exitCode: number, error: string): boolean =>
  error !== '' && (exitCode === 0 || isStartError(error) || new RegExp(`\\bexit\\D{0,9}${exitCode}\\b`).test(error))

/**
 * Explains an exit code; `''` if it has no known meaning. 128 + n means that signal n ended the process. 126 and 127
 * come from a shell of the container. A failed health check or a failed start in `error` already explains the code.
 */
export function explainExitCode(exitCode: number | null, error: string): string {
  if (exitCode === null || error.includes('unhealthy') || isStartError(error)) return ''
  return EXIT_CODE_MEANINGS.get(exitCode) ?? ''
}

const EXIT_CODE_MEANINGS: ReadonlyMap<number, string> = new Map([
  [126, "the command can't be executed"],
  [127, 'the command was not found'],
  [129, 'SIGHUP'],
  [130, 'SIGINT'],
  [131, 'SIGQUIT'],
  [132, "SIGILL, an instruction that this CPU doesn't support"],
  [134, 'aborted (SIGABRT)'],
  [135, 'SIGBUS'],
  [136, 'SIGFPE'],
  [137, 'killed (SIGKILL), often out of memory'],
  [139, 'segmentation fault (SIGSEGV)'],
  [141, 'SIGPIPE'],
  [143, 'stopped (SIGTERM)'],
  [255, 'often because its machine went down'],
])
