import { getField } from '../../basics/objects.ts'
import { destroyContainer, signalContainer, stopContainer } from '../agent/stop-container.ts'
import { emitContainerEvent } from '../events/local-events.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import { readContainerFilter } from './filter-containers.ts'
import { renderContainer, renderContainerSummary } from './render-container.ts'
import { type Call, readLooseBoolean } from './request.ts'
import { errorResult, jsonResult, NO_CONTENT, toResult } from './result.ts'

/**
 * Lists running containers, newest first. `all`, `limit` and the filter `status` include stopped ones.
 * Source: moby/moby daemon/list.go
 */
export function listContainers(call: Call): RouteResult {
  const limit = Number.parseInt(call.query.get('limit') ?? '', 10)
  const hasLimit = limit > 0
  return toResult(readContainerFilter(call), ({ includesStopped, choose }) => {
    const showsStopped = readLooseBoolean(call, 'all') || hasLimit || includesStopped
    const filtered = choose(Object.values(call.machine.containers).toReversed())
    const containers = filtered.filter(({ state }) => showsStopped || state === 'running')
    const shown = hasLimit ? containers.slice(0, limit) : containers
    return jsonResult(shown.map(container => renderContainerSummary(call, container, readLooseBoolean(call, 'size'))))
  })
}

/** Source: moby/moby daemon/inspect.go */
export function inspectContainer(call: Call): RouteResult {
  return toResult(findContainer(call.machine, call.id), container => jsonResult(renderContainer(call, container)))
}

/**
 * Lists only the main process of a container, as `ps -ef` prints it.
 * Source: moby/moby daemon/top_unix.go (ContainerTop)
 * Leaves out: other options of `ps`, child processes.
 */
export function listContainerProcesses(call: Call): RouteResult {
  const { world, machine } = call
  const options = call.query.get('ps_args') ?? ''
  return toResult(findContainer(machine, call.id), container => {
    const { id, state, pid, command, startedAt } = container
    if (state !== 'running') return errorResult(409, `container ${id} is not running`)
    if (!['', '-ef'].includes(options)) return errorResult(501, `ps ${options} is not simulated`)
    emitContainerEvent(world, machine, container, 'top')
    const time = new Date(world.epochMs + (startedAt ?? 0)).toISOString().slice(11, 16)
    return jsonResult({
      Titles: ['UID', 'PID', 'PPID', 'C', 'STIME', 'TTY', 'TIME', 'CMD'],
      Processes: [['root', String(pid), String(pid - 1), '0', time, '?', '00:00:00', command.replaceAll("'", '')]],
    })
  })
}

export function postContainerKill(call: Call): RouteResult {
  const { world, machine, query, id } = call
  const signal = readSignal(query.get('signal') ?? '')
  if (signal === null) return errorResult(400, `invalid signal: ${query.get('signal')}`)
  return withContainer(call, container => {
    if (container.state !== 'running') {
      return errorResult(409, `cannot kill container: ${id}: container ${container.id} is not running`)
    }
    signalContainer(world, machine, container, signal)
    return NO_CONTENT
  })
}

export function postContainerStop(call: Call): RouteResult {
  return withContainer(call, container => {
    if (container.state !== 'running') return { kind: 'empty', status: 304 }
    stopContainer(call.world, call.machine, container)
    return NO_CONTENT
  })
}

export function deleteContainer(call: Call): RouteResult {
  return withContainer(call, container => {
    if (container.state === 'running' && !readLooseBoolean(call, 'force')) {
      const text = 'container is running: stop the container before removing or force remove'
      return errorResult(409, `cannot remove container ${JSON.stringify(`/${container.name}`)}: ${text}`)
    }
    destroyContainer(call.world, call.machine, container)
    return NO_CONTENT
  })
}

/**
 * Removes all containers that do not run.
 * Source: moby/moby daemon/prune.go
 * Leaves out: filters, and the space that containers take.
 */
export function pruneContainers({ world, machine, query }: Call): RouteResult {
  if (!['', '{}'].includes(query.get('filters') ?? '')) return errorResult(501, 'Filters of a prune are not simulated')
  const stopped = Object.values(machine.containers).filter(({ state }) => state !== 'running')
  for (const container of stopped) destroyContainer(world, machine, container)
  return jsonResult({ ContainersDeleted: stopped.length === 0 ? null : stopped.map(({ id }) => id), SpaceReclaimed: 0 })
}

/**
 * Finds a container by whole ID, then by name with or without its slash, then by the start of its ID.
 * Source: moby/moby daemon/container.go
 */
export function findContainer(machine: Machine, text: string): Answer<Container> {
  const all = Object.values(machine.containers)
  const name = text.replace(/^\//, '')
  const exact = all.find(container => container.id === text) ?? all.find(container => container.name === name)
  if (exact !== undefined) return granted(exact)
  const [first, ...others] = all.filter(container => text !== '' && container.id.startsWith(text))
  if (first === undefined) return refused(404, `No such container: ${text}`)
  if (others.length > 0) return refused(400, `multiple IDs found with provided prefix: ${text}`)
  return granted(first)
}

/**
 * Changes the container that the path names.
 * Source: moby/moby api/server/router/container/container_routes.go, daemon/{kill,stop,delete}.go
 */
function withContainer(call: Call, answer: (container: Container) => RouteResult): RouteResult {
  return toResult(findContainer(call.machine, call.id), answer)
}

const SIGNALS: Readonly<Record<string, number>> = { HUP: 1, INT: 2, QUIT: 3, KILL: 9, USR1: 10, USR2: 12, TERM: 15 }

function readSignal(text: string): number | null {
  if (text === '') return 9
  if (/^\d{1,2}$/.test(text)) return Number(text)
  const name = text.toUpperCase().replace(/^SIG/, '')
  return getField(SIGNALS, name) ?? null
}
