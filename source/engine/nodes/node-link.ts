import { readFile } from 'node:fs/promises'
import { isIP } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'
import type { Clock } from '../../basics/clock.ts'
import { parseTime } from '../../basics/durations.ts'
import type { DiskSpace } from '../../swarm/nodes/health.ts'
import { parseUsageLines, type Usage } from '../../swarm/nodes/usage.ts'
import { asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { reportsNoMemoryCgroup } from '../../swarm/snapshot/snapshot.ts'
import type { Endpoint, SshEndpoint } from '../endpoints/endpoint.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import { createEngineClient, type EngineClient } from '../http/client.ts'
import { diagnoseConnectionError } from '../http/connection-problem.ts'
import { EngineAgent } from '../http/engine-agent.ts'
import { AN_OBJECT, requestTyped } from '../http/request.ts'
import { VersionNegotiation } from '../http/version-negotiation.ts'
import type { OpenEngine } from '../open-engine.ts'
import type { LoginGuard } from '../ssh/login-guard.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { NO_OWN_LOGIN } from '../ssh/ssh-arguments.ts'
import { NodeSession } from './node-session.ts'
import {
  measureLocalDisk,
  measureRemoteDisk,
  readDriverSpace,
  runsOnThisMachine,
  type StorageInfo,
} from './read-disk.ts'
import { createStatsReader, type TaskContainer } from './read-stats.ts'

/** A connection to the engine of one node. */
export type NodeLink = {
  readonly client: EngineClient
  readonly identify: (signal: AbortSignal) => Promise<EngineResult<NodeEngineInfo>>
  /** By task ID. Tasks that the engine does not report are missing. */
  readonly readUsage: (
    tasks: readonly TaskContainer[],
    signal: AbortSignal,
  ) => Promise<EngineResult<ReadonlyMap<string, Usage>>>
  /** The machine's `/proc/stat` and `/proc/meminfo`. Rejects or resolves with `''` if they cannot be read in this way. */
  readonly readProc: (signal: AbortSignal) => Promise<string>
  /** Resolves with `null` if the free space cannot be read in this way. */
  readonly readDisk: (signal: AbortSignal) => Promise<DiskSpace | null>
  /** The IP addresses of the machine. Empty if they cannot be read in this way. */
  readonly readAddresses?: (signal: AbortSignal) => Promise<readonly string[]>
  /** Whether the next call would log in to the node. */
  readonly needsLogin: () => boolean
  readonly close: () => void
}

/** `time`: by the node's clock, milliseconds since 1970; 0 if it is not reported. */
export type NodeEngineInfo = { readonly nodeId: string; readonly time: number; readonly lacksMemoryCgroup: boolean }

/** Runs the node's own docker CLI, which prints a fortieth of the bytes that the API sends for a task. */
export function openSshLink(
  endpoint: SshEndpoint,
  logins: LoginGuard,
  shared: SharedLogin | null = null,
  apiVersion: string | null = null,
): NodeLink {
  const session = new NodeSession(endpoint, logins, shared)
  const socket = { kind: 'unix', name: endpoint.name, context: '', path: '' } as const
  const agent = new EngineAgent(socket, { keepAlive: false }, () => session.connect())
  const plainClient = createEngineClient(endpoint, agent)
  const client = new VersionNegotiation({ client: plainClient, limit: null }, apiVersion).addVersionTo(plainClient)
  const read = <T>(word: 'info' | 'stats', signal: AbortSignal, parse: (text: string) => T): Promise<EngineResult<T>> =>
    session.run(word, signal).then(
      output => okResult(parse(output.toString())),
      async error => failedResult(await diagnoseConnectionError(error, endpoint, `docker ${word}`)),
    )
  return {
    client,
    identify: signal => read('info', signal, parseIdentity),
    readUsage: (_, signal) => read('stats', signal, parseUsageLines),
    readProc: signal => session.run('proc', signal).then(String),
    readDisk: async signal => {
      const info = await readInfo(client, signal)
      return measureRemoteDisk(session, info.ok ? info.value : {}, signal)
    },
    needsLogin: () => !session.isOpen,
    close: () => {
      agent.destroy()
      session.close()
    },
  }
}

/** The login shell and the docker CLI may print other lines. */
function parseIdentity(text: string): NodeEngineInfo {
  const [, nodeId = '', time = '', OSType = '', limit] =
    /^(\w*) (\d{4}-\d\d-\d\dT\S+)(?: (\w*) (true|false))?$/m.exec(text) ?? []
  return {
    nodeId,
    time: parseTime(time),
    lacksMemoryCgroup: reportsNoMemoryCgroup({ OSType, MemoryLimit: limit !== 'false' }),
  }
}

/** Uses the Engine API. An endpoint with ssh is the connected engine, whose readings share the connection. */
export function createApiLink(
  endpoint: Endpoint,
  { client, logins }: Pick<OpenEngine, 'client' | 'logins'>,
  clock: Clock,
  close: () => void,
): NodeLink {
  let isHere: boolean | undefined

  /** A session that stayed open could take the last one of the shared login from the dashboard. */
  function runOnce(
    ssh: SshEndpoint,
    word: 'proc' | 'addresses',
    signal: AbortSignal,
    options: readonly string[] = [],
  ): Promise<string> {
    const session = new NodeSession(ssh, logins.guard, logins, options)
    return session
      .run(word, signal)
      .then(String, () => '')
      .finally(() => session.close())
  }

  async function readLocalProc(signal: AbortSignal): Promise<string> {
    if (endpoint.kind === 'unix' && isHere === undefined) {
      const info = await readInfo(client, signal)
      if (info.ok) isHere = runsOnThisMachine(endpoint, info.value)
    }
    return isHere ? (await readFile('/proc/stat', 'utf8')) + (await readFile('/proc/meminfo', 'utf8')) : ''
  }

  return {
    client,
    identify: signal => identifyEngine(client, signal),
    readUsage: createStatsReader(client, clock, { isShared: endpoint.kind === 'ssh' }),
    readProc: signal =>
      endpoint.kind === 'ssh' ? runOnce(endpoint, 'proc', signal, ['-o', NO_OWN_LOGIN]) : readLocalProc(signal),
    readDisk: async signal => {
      const info = await readInfo(client, signal)
      if (!info.ok) return null
      if (endpoint.kind !== 'ssh') return readDriverSpace(info.value) ?? measureLocalDisk(endpoint, info.value)
      const session = new NodeSession(endpoint, logins.guard, logins)
      return measureRemoteDisk(session, info.value, signal).finally(() => session.close())
    },
    readAddresses: async signal => {
      if (endpoint.kind !== 'ssh') return endpoint.kind === 'unix' ? readLocalAddresses(client, signal) : []
      return (await runOnce(endpoint, 'addresses', signal)).split(/[\s/]+/).filter(word => isIP(word) !== 0)
    },
    needsLogin: () => false,
    close,
  }
}

/** A socket may lead to another machine, and a container has addresses of its own. Both have another hostname. */
async function readLocalAddresses(client: EngineClient, signal: AbortSignal): Promise<readonly string[]> {
  const info = await readInfo(client, signal)
  if (!info.ok || info.value.Name !== hostname()) return []
  return Object.values(networkInterfaces()).flatMap(list => list?.map(({ address }) => address) ?? [])
}

export async function identifyEngine(client: EngineClient, signal: AbortSignal): Promise<EngineResult<NodeEngineInfo>> {
  const info = await readInfo(client, signal)
  if (!info.ok) return info
  const { Swarm, SystemTime } = info.value
  return okResult({
    nodeId: asText(asObject(Swarm).NodeID),
    time: parseTime(asText(SystemTime)),
    lacksMemoryCgroup: reportsNoMemoryCgroup(info.value),
  })
}

export const readInfo = (client: EngineClient, signal: AbortSignal): Promise<EngineResult<StorageInfo>> =>
  requestTyped<StorageInfo>(client, { path: '/info', run: docker => docker.info(), shape: AN_OBJECT, signal })
