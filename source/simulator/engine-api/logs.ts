import { SECOND_MS } from '../../basics/time-units.ts'
import { findService, findTask } from '../control-api/find.ts'
import { deliverLogBytes, findLogSources, followLog, readLines, readMergedLines } from '../logs/follow.ts'
import { encodeLogLines, encodeLogProblem } from '../logs/lines.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import type { Swarm } from '../state/swarm.ts'
import type { LogFormat, LogSelection } from '../state/world.ts'
import { findContainer } from './containers.ts'
import { type Call, type ClusterCall, readLooseBoolean } from './request.ts'
import { errorResult, toResult } from './result.ts'

export function streamServiceLogs(call: ClusterCall): RouteResult {
  return toResult(findService(call.swarm, call.id), ({ id, spec }) =>
    streamClusterLogs(call, { kind: 'service', id }, spec.TaskTemplate?.ContainerSpec?.TTY === true),
  )
}

export function streamTaskLogs(call: ClusterCall): RouteResult {
  return toResult(findTask(call.swarm, call.id), ({ id, spec }) =>
    streamClusterLogs(call, { kind: 'task', id }, spec.ContainerSpec?.TTY === true),
  )
}

/** Source: moby/moby api/server/router/container/container_routes.go (getContainersLogs), daemon/logs.go */
export function streamContainerLogs(call: Call): RouteResult {
  const found = findContainer(call.machine, call.id)
  if (!found.ok) return toResult(found)
  const { id, log } = found.value
  const format = readLogFormat(call, log.isTty)
  if (!format.hasStdout && !format.hasStderr) return errorResult(400, NO_STREAM)
  if (!log.isReadable) return errorResult(501, 'configured logging driver does not support reading')
  const range = readLogRange(call)
  // Like an engine, returns the whole log if `tail` is invalid.
  return streamLogs(call, undefined, { kind: 'container', id }, format, range.ok ? range.value : WHOLE_LOG)
}

/** Source: moby/moby api/server/router/swarm/helpers.go (swarmLogs), daemon/cluster/services.go (ServiceLogs) */
function streamClusterLogs(call: ClusterCall, selection: LogSelection, isTty: boolean): RouteResult {
  const format = readLogFormat(call, isTty)
  if (!format.hasStdout && !format.hasStderr) return errorResult(500, NO_STREAM)
  return toResult(readLogRange(call), range => streamLogs(call, call.swarm, selection, format, range))
}

const NO_STREAM = 'Bad parameters: you must choose at least one stream'

type LogRange = { readonly since: number; readonly tail: number }

const WHOLE_LOG: LogRange = { since: Number.NEGATIVE_INFINITY, tail: Number.POSITIVE_INFINITY }

/** Limits the old lines in a followed log: a client that receives more at once than it can read is disconnected. */
const MAX_REPLAYED_LINES = 4_000

function streamLogs(
  call: Call,
  swarm: Swarm | undefined,
  selection: LogSelection,
  format: LogFormat,
  { since, tail }: LogRange,
): RouteResult {
  const { world, machine } = call
  const sources = findLogSources(world, machine, swarm, selection)
  const stream = `logs-${world.streamSerial++}`
  const isFollowed = readLooseBoolean(call, 'follow')
  const limit = Math.min(
    tail,
    isFollowed ? Math.ceil(MAX_REPLAYED_LINES / Math.max(1, sources.containers.length)) : tail,
  )
  const range = { since, until: world.now, limit }
  if (isFollowed) {
    deliverLogBytes(world, stream, encodeLogLines(world.epochMs, readMergedLines(sources, range), format), false)
    const [sentUntil, due] = [world.now, null]
    followLog(world, { id: stream, machine: machine.name, swarm: swarm?.key ?? '', selection, format, sentUntil, due })
  } else {
    // Agents send whole logs, and Swarm does not sort the lines by time.
    const lines = encodeLogLines(world.epochMs, readLines(sources, range), format)
    const problem =
      sources.missingReasons.length > 0
        ? encodeLogProblem(formatIncompleteWarning(sources.missingReasons), format)
        : Buffer.alloc(0)
    deliverLogBytes(world, stream, Buffer.concat([lines, problem]), true)
  }
  const isMultiplexed = !format.isTty && !isVersionBelow(call.version, '1.42')
  const type = `application/vnd.docker.${isMultiplexed ? 'multiplexed' : 'raw'}-stream`
  return {
    kind: 'reply',
    reply: { kind: 'stream', stream, status: 200, headers: { 'Content-Type': type }, body: '' },
  }
}

function formatIncompleteWarning(reasons: readonly string[]): string {
  const text = 'incomplete log stream. some logs could not be retrieved for the following reasons'
  return `rpc error: code = Unknown desc = warning: ${text}: ${reasons.join(', ')}`
}

function readLogFormat(call: Call, isTty: boolean): LogFormat {
  return {
    hasStdout: readLooseBoolean(call, 'stdout'),
    hasStderr: readLooseBoolean(call, 'stderr'),
    hasTimestamps: readLooseBoolean(call, 'timestamps'),
    hasDetails: readLooseBoolean(call, 'details'),
    isTty,
  }
}

function readLogRange(call: Call): Answer<LogRange> {
  const tail = readTail(call.query.get('tail') ?? '')
  if (!tail.ok) return tail
  const seconds = Number.parseFloat(call.query.get('since') ?? '')
  const since = Number.isFinite(seconds) ? Math.ceil(seconds * SECOND_MS) - call.world.epochMs : WHOLE_LOG.since
  return granted({ since, tail: tail.value })
}

function readTail(text: string): Answer<number> {
  if (text === '' || text === 'all') return granted(WHOLE_LOG.tail)
  if (!/^[+-]?\d{1,15}$/.test(text)) return refused(500, 'tail value must be a positive integer or "all"')
  if (Number(text) < 0) return refused(500, 'negative tail values not supported')
  return granted(Number(text))
}
