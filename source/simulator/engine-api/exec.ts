import { getField } from '../../basics/objects.ts'
import { startSimulatedExec } from '../agent/exec.ts'
import type { RouteResult } from '../state/call.ts'
import type { SimulatedExec } from '../state/exec.ts'
import { deriveHexId } from '../state/random.ts'
import { findContainer } from './containers.ts'
import { goBool, goSlice, goStrings, goStruct, goUint32 } from './json-shape.ts'
import { type Call, readBody } from './request.ts'
import { EMPTY_RESULT, errorResult, jsonResult, toResult } from './result.ts'

const createShape = goStruct('container.ExecOptions', {
  Cmd: goStrings,
  Tty: goBool,
  AttachStdin: goBool,
  ConsoleSize: goSlice('uint', goUint32),
})
const startShape = goStruct('container.ExecStartOptions', { Detach: goBool })

/**
 * Source: moby/moby daemon/exec.go (ContainerExecCreate)
 * Leaves out: user, working directory, environment, events.
 */
export function postExecCreate(call: Call): RouteResult {
  const { world, machine } = call
  const body = readBody(call, 'ExecOptions', createShape)
  if (!body.ok) return toResult(body)
  const { Cmd: command = [], Tty: isTty = false, AttachStdin: hasInput = false, ConsoleSize = [] } = body.value
  if (command.length === 0) return errorResult(400, 'No exec command specified')
  return toResult(findContainer(machine, call.id), ({ id: containerId, state }) => {
    if (state !== 'running') return refuseStopped(containerId)
    const id = deriveHexId(`exec ${world.streamSerial++}`)
    const [rows = 0, columns = 0] = ConsoleSize
    const options = { command, isTty, hasInput, rows, columns }
    const exec: SimulatedExec = {
      id,
      machine: machine.name,
      containerId,
      ...options,
      state: 'created',
      exitCode: 0,
      line: '',
    }
    world.execs = { ...dropOldExecs(world.execs), [id]: exec }
    return jsonResult({ Id: id }, 201)
  })
}

const MAX_IDLE_EXECS = 100

function dropOldExecs(execs: Readonly<Record<string, SimulatedExec>> = {}): Readonly<Record<string, SimulatedExec>> {
  const entries = Object.entries(execs)
  return Object.fromEntries(
    entries.filter(([, { state }], index) => state === 'running' || index >= entries.length - MAX_IDLE_EXECS),
  )
}

/** Input arrives only if the client upgrades the connection. */
export function postExecStart(call: Call): RouteResult {
  const { world, machine, request } = call
  const body = readBody(call, 'ExecStartOptions', startShape)
  if (!body.ok) return toResult(body)
  return withExec(call, exec => {
    const container = machine.containers[exec.containerId]
    if (container?.state !== 'running') return refuseStopped(exec.containerId)
    if (exec.state !== 'created') return errorResult(409, `exec command ${exec.id} has already run`)
    const error = startSimulatedExec({ world, machine, container, exec })
    if (body.value.Detach) return error === null ? EMPTY_RESULT : errorResult(400, error)
    const isUpgrade = request.headers.upgrade !== undefined
    const headers = {
      'Content-Type': `application/vnd.docker.${exec.isTty ? 'raw' : 'multiplexed'}-stream`,
      ...(isUpgrade && { Connection: 'Upgrade', Upgrade: 'tcp' }),
    }
    return {
      kind: 'reply',
      reply: { kind: 'stream', stream: exec.id, status: isUpgrade ? 101 : 200, headers, body: '' },
    }
  })
}

export function postExecResize(call: Call): RouteResult {
  return withExec(call, exec => {
    const [rows, columns] = [Number(call.query.get('h')), Number(call.query.get('w'))]
    if (![rows, columns].every(Number.isSafeInteger)) return errorResult(400, 'invalid resize height or width')
    Object.assign(exec, { rows, columns })
    return EMPTY_RESULT
  })
}

export function inspectExec(call: Call): RouteResult {
  return withExec(call, ({ id, containerId, state, exitCode, isTty, hasInput, command: [entrypoint, ...words] }) =>
    jsonResult({
      ID: id,
      ContainerID: containerId,
      Running: state === 'running',
      ExitCode: state === 'ended' ? exitCode : null,
      OpenStdin: hasInput,
      ProcessConfig: { tty: isTty, entrypoint, arguments: words },
    }),
  )
}

function withExec({ world, machine, id }: Call, answer: (exec: SimulatedExec) => RouteResult): RouteResult {
  const exec = getField(world.execs ?? {}, id)
  return exec?.machine === machine.name ? answer(exec) : errorResult(404, `No such exec instance: ${id}`)
}

const refuseStopped = (containerId: string): RouteResult => errorResult(409, `container ${containerId} is not running`)
