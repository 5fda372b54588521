import { getField, isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { isImageReference, normaliseImage } from '../../swarm/rules/images.ts'
import { createPlainContainer, startPlainContainer } from '../agent/plain-containers.ts'
import type { RouteResult } from '../state/call.ts'
import { findContainer } from './containers.ts'
import { goBool, goMap, goSlice, goString, goStringMap, goStrings, goStruct } from './json-shape.ts'
import { type Call, readBody } from './request.ts'
import { errorResult, jsonResult, NO_CONTENT, toResult } from './result.ts'

const CONFIG_FIELDS = {
  Image: goString,
  Cmd: goStrings,
  Env: goStrings,
  Labels: goStringMap,
  Tty: goBool,
  OpenStdin: goBool,
}
const bindingsShape = goSlice('nat.PortBinding', goStruct('nat.PortBinding', { HostIp: goString, HostPort: goString }))
const createShape = goStruct('container.CreateRequest', {
  ...CONFIG_FIELDS,
  HostConfig: goStruct('container.HostConfig', { PortBindings: goMap('[]nat.PortBinding', bindingsShape) }),
})

/** Source: moby/moby daemon/create.go, daemon/names.go (reserveName) */
export function postContainerCreate(call: Call): RouteResult {
  const body = readBody(call, 'CreateRequest', createShape)
  if (!body.ok) return toResult(body)
  const unsupported = explainUnsupported(parseJsonOrNull(call.request.body))
  if (unsupported !== null) return errorResult(501, unsupported)
  const { Image = '', Cmd = [], Tty = false, HostConfig, ...settings } = body.value
  if (!isImageReference(Image)) return errorResult(400, 'invalid reference format')

  const ports = Object.entries(HostConfig?.PortBindings ?? {}).flatMap(([port, bindings]) => {
    const [target, Protocol = 'tcp'] = port.split('/')
    return bindings.map(({ HostIp, HostPort = 0 }) => ({
      Protocol,
      TargetPort: Number(target),
      PublishedPort: Number(HostPort),
      ...(HostIp && { HostIp }),
    }))
  })
  if (ports.some(port => port.HostIp || !isPortNumber(port.TargetPort) || !isPortNumber(port.PublishedPort)))
    return errorResult(501, 'docker run -p is simulated only with port numbers, such as 8080:80')

  const name = (call.query.get('name') ?? '').replace(/^\//, '')
  if (name !== '' && !CONTAINER_NAME.test(name))
    return errorResult(400, `Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`)
  const other = Object.values(call.machine.containers).find(container => container.name === name)
  if (other !== undefined) {
    const conflict = `Conflict. The container name "/${name}" is already in use by container "${other.id}".`
    return errorResult(409, `${conflict} You have to remove (or rename) that container to be able to reuse that name.`)
  }

  const spec = { ...settings, Image: normaliseImage(Image), Args: Cmd, TTY: Tty }
  const created = createPlainContainer(call.world, call.machine, name, spec, ports)
  return toResult(created, ({ id }) => jsonResult({ Id: id, Warnings: [] }, 201))
}

export function postContainerStart({ world, machine, id }: Call): RouteResult {
  return toResult(findContainer(machine, id), container => {
    if (container.state === 'running') return { kind: 'empty', status: 304 }
    if (container.plain === undefined)
      return errorResult(501, 'docker start is not simulated for the container of a task')
    return toResult(startPlainContainer(world, machine, container, container.plain), () => NO_CONTENT)
  })
}

/** Sends the headers at once, because `docker run -d` needs them before it starts the container. */
export function postContainerWait({ world, machine, id, query }: Call): RouteResult {
  const condition = query.get('condition')
  if (condition === 'removed') return errorResult(501, 'Waiting for the removal of a container is not simulated')
  return toResult(findContainer(machine, id), container => {
    if (container.state !== 'running' && condition !== 'next-exit')
      return jsonResult({ StatusCode: container.exitCode })
    const stream = `wait-${world.streamSerial++}`
    container.waitStreams = [...(container.waitStreams ?? []), stream]
    const headers = { 'Content-Type': 'application/json' }
    return { kind: 'reply', reply: { kind: 'stream', stream, status: 200, headers, body: '' } }
  })
}

const CONTAINER_NAME = /^[a-zA-Z0-9][\w.-]+$/
const isPortNumber = (port: number): boolean => Number.isInteger(port) && port >= 0 && port <= 65_535

const ACCEPTED_FIELDS = [...Object.keys(CONFIG_FIELDS), 'HostConfig', 'PortBindings', 'ExposedPorts', 'ConsoleSize']
/** The docker CLI sends these values for options that were not given. */
const UNSET_VALUES: readonly unknown[] = [null, false, 0, -1, '', 'no', 'default']
const OPTION_BY_FIELD = {
  AutoRemove: '--rm',
  Binds: '-v',
  Volumes: '-v',
  NetworkMode: '--network',
  RestartPolicy: '--restart',
}

function explainUnsupported(body: unknown): string | null {
  if (!isJsonObject(body)) return null
  if (body.AttachStdout || body.AttachStderr)
    return 'docker run is simulated only with -d, and docker create is not simulated'
  const fields = Object.entries({ ...(isJsonObject(body.HostConfig) && body.HostConfig), ...body })
  const [field] = fields.find(([name, value]) => !ACCEPTED_FIELDS.includes(name) && isSet(name, value)) ?? []
  if (field === undefined) return null
  const option = getField(OPTION_BY_FIELD, field) ?? `with the setting ${field}`
  return `docker run ${option} is not simulated: use only -d, --name, -p, -e, -l, -i and -t`
}

/** `Volumes` is a set of paths, so its values are always empty. */
function isSet(name: string, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return !UNSET_VALUES.includes(value)
  return Object.entries(value).some(([key, item]) => name === 'Volumes' || isSet(key, item))
}
