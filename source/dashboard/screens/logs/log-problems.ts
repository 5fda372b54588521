import { formatNames } from '../../../basics/name-lists.ts'
import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { logDriverRemedy } from '../../../operations/remedies/remedies-for-service.ts'
import { listWarnings } from '../../../operations/remedies/remedy.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { discardsLog, explainLogDriver } from '../../../swarm/cluster/engines/log-driver.ts'
import { explainEngineProblem, removeRpcPrefix } from '../../../swarm/connection/engine-problem.ts'
import { hasFailedToStart } from '../../../swarm/life/outcome.ts'
import { maskMessage } from '../../../swarm/masking/mask-message.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Passage } from '../../../text/passage.ts'
import { drawRiskRow } from '../../components/level.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { FollowedLogStream, OpenLog } from '../../state/log.ts'
import type { State } from '../../state/state.ts'
import { formatLogSource, listLogSources, tasksOfLog } from './log-sources.ts'

/** Why lines are missing, one sentence for each reason, worst first. The rest of the log continues. */
export function listLogProblems(state: State, log: OpenLog): readonly string[] {
  const { sources, total } = listLogSources(state, log.subject)
  const missing = log.streams.flatMap(({ missingLogs }) =>
    missingLogs === '' ? [] : `${explainMissingLogs(missingLogs, state)}${adviseOnMissingLogs(missingLogs)}`,
  )
  return [
    ...listAbsentNodes(state, log),
    ...listLogDrivers(state, log),
    ...listBrokenStreams(state, log.streams),
    ...new Set(missing),
    ...(total > sources.length ? [`Only ${sources.length} of ${total} logs are shown: this is the limit`] : []),
    ...(log.skippedLines > 0 ? [`${log.skippedLines.toLocaleString('en')} lines skipped: they came too fast`] : []),
  ]
}

/**
 * Swarm does not report a lost node to clients that follow a log. The node's lines just stop.
 * Source: moby/swarmkit manager/logbroker/subscription.go
 */
function listAbsentNodes(state: State, log: OpenLog): readonly string[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || cluster.nodes.every(({ node }) => node.state === 'ready')) return []
  const nodeIds = new Set(
    tasksOfLog(cluster, log.sources)
      .filter(task => task.state === 'running' || log.subject.kind === 'task')
      .map(({ nodeId }) => nodeId),
  )
  return cluster.nodes
    .filter(({ node }) => node.state !== 'ready' && nodeIds.has(node.id))
    .map(({ node, name }) => `No lines from ${name}: it is ${node.state === 'down' ? 'down' : node.state}`)
}

/** One sentence for each setting that keeps the lines of current tasks from Swarm. */
function listLogDrivers({ swarm: { reading } }: State, log: OpenLog): readonly string[] {
  if (reading === null) return []
  const { cluster } = reading
  const tasks = listCurrentTasks(cluster, log).filter(({ logDriver }) => logDriver !== null)
  return [...Map.groupBy(tasks, task => explainLogDriver(task, cluster))].flatMap(([setting, silent]) => {
    const names = silent.map(({ serviceId }) => cluster.serviceById.get(serviceId)?.service.name ?? serviceId)
    return setting === null ? [] : `No lines from ${formatNames(names)}: ${setting}`
  })
}

/** The newest task of each slot, or the single task that was asked for. Older ones may have had other settings. */
const listCurrentTasks = (cluster: Cluster, { sources }: OpenLog): readonly Task[] =>
  sources.flatMap(source =>
    source.kind === 'task'
      ? tasksOfLog(cluster, [source])
      : (cluster.serviceById.get(source.id)?.slots ?? []).flatMap(({ tasks }) => tasks.slice(0, 1)),
  )

/** Why a log has no lines at all, or what to do about it. `null` if the reading shows no reason. */
export function explainEmptyLog(state: State, log: OpenLog): readonly Passage[] | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  const tasks = tasksOfLog(cluster, log.sources)
  const [first] = tasks
  if (first === undefined) return [{ text: 'No lines: there are no tasks, and logs are deleted with their tasks' }]
  const service = cluster.serviceById.get(first.serviceId)?.service
  const isOneService = tasks.every(({ serviceId }) => serviceId === first.serviceId)
  if (service !== undefined && isOneService && discardsLog(service.settings)) {
    return guardRemedies([logDriverRemedy(service, cluster)], cluster).flatMap(remedy =>
      remedy.command === ''
        ? [{ text: remedy.instruction }]
        : [
            { text: `${remedy.instruction}:` },
            ...listWarnings(remedy).map(warning => ({ text: drawRiskRow(warning) })),
            { command: remedy.command },
          ],
    )
  }
  const hasNotStarted = (task: Task) => hasFailedToStart(task) || !hasLeftStartup(task)
  if (!tasks.every(hasNotStarted)) return null
  const why = keyHint(state, 'why', key => `. Go back and press ${key} to see why.`)
  return [{ text: `No lines: no container has started${why}` }]
}

const hasLeftStartup = ({ state }: Task): boolean => state === 'running' || isTerminal(state)

/** One sentence for all streams with the same problem: when the engine is gone, all of them are broken. */
function listBrokenStreams(state: State, streams: readonly FollowedLogStream[]): readonly string[] {
  const broken = streams.filter(stream => stream.state === 'broken' || isRetried(stream))
  const byReason = Map.groupBy(broken, ({ problem }) => (problem === null ? '' : explainEngineProblem(problem)))
  return [...byReason].map(([reason, streamsWithReason]) => {
    const names = formatStreamNames(state, streamsWithReason)
    return reason === '' ? `The log of ${names} ended. Reconnecting…` : `No lines from ${names}: ${reason} (retrying)`
  })
}

/** The log of a task that ended normally is complete. */
const isRetried = ({ state, source, problem }: FollowedLogStream): boolean =>
  state === 'ended' && (problem !== null || source.kind === 'service')

const MAX_NAMES = 3

function formatStreamNames(state: State, streams: readonly FollowedLogStream[]): string {
  const names = streams.slice(0, MAX_NAMES).map(({ source }) => formatLogSource(state, source))
  const more = streams.length - names.length
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}

/** Removes the prefixes of three programs from the message, and replaces node IDs with names. */
export function explainMissingLogs(message: string, state: State): string {
  const cluster: Cluster | undefined = state.swarm.reading?.cluster
  const text = removeRpcPrefix(maskMessage(message).replace(/^Error grabbing logs: /, '')).replace(
    /^warning: incomplete log stream\. some logs could not be retrieved for the following reasons: /,
    'Lines are missing: ',
  )
  return text.replace(/\bnode (\w+)/g, (whole, id) => {
    const name = cluster?.nodeById.get(id)?.name
    return name === undefined ? whole : `node ${name}`
  })
}

/** The node's agent does not serve the request, but its engine still has the lines. */
const adviseOnMissingLogs = (message: string): string =>
  /\bnode \w+ is not available$/.test(message) ? '; use docker logs there' : ''

/** Every task of the log has ended, so no more lines can follow. */
export const hasLogEnded = ({ streams }: OpenLog): boolean =>
  streams.length > 0 &&
  streams.every(({ source, state, problem }) => source.kind === 'task' && state === 'ended' && problem === null)
