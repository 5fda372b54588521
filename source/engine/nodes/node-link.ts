import { statfs } from 'node:fs/promises'
import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { Clock } from '../../basics/clock.ts'
import { parseTime } from '../../basics/durations.ts'
import type { ApiInfo } from '../../swarm/api/info.ts'
import type { DiskSpace } from '../../swarm/nodes/health.ts'
import { parseUsageLines, type Usage } from '../../swarm/nodes/usage.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { reportsNoMemoryCgroup } from '../../swarm/snapshot/snapshot.ts'
import { createEngineClient, type EngineClient } from '../client.ts'
import { diagnoseConnectionError } from '../connection-problem.ts'
import type { Endpoint, SshEndpoint } from '../endpoint.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import { EngineAgent } from '../engine-agent.ts'
import type { LoginGuard } from '../login-guard.ts'
import type { OpenEngine } from '../open-engine.ts'
import { AN_OBJECT, requestTyped } from '../request.ts'
import type { SharedLogin } from '../shared-login.ts'
import { VersionNegotiation } from '../version-negotiation.ts'
import { NodeSession } from './node-session.ts'
import { createStatsReader, type TaskContainer } from './read-stats.ts'

/** A connection to the engine of one node. */
export type NodeLink = {
  readonly client: EngineClient
  readonly identify: (signal: AbortSignal) => Promise<EngineResult<NodeIdentity>>
  /** By task ID. Tasks that the engine does not report are missing. */
  readonly readUsage: (
    tasks: readonly TaskContainer[],
    signal: AbortSignal,
  ) => Promise<EngineResult<ReadonlyMap<string, Usage>>>
  /** Resolves with `null` if the free space cannot be read in this way. */
  readonly readDisk: (signal: AbortSignal) => Promise<DiskSpace | null>
  readonly close: () => void
}

/** `time`: by the node's clock, milliseconds since 1970; 0 if it is not reported. */
export type NodeIdentity = { readonly nodeId: string; readonly time: number; readonly lacksMemoryCgroup: boolean }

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
  const client = createEngineClient(endpoint, agent)
  const read = <T>(word: 'info' | 'stats', signal: AbortSignal, parse: (text: string) => T): Promise<EngineResult<T>> =>
    session.run(word, signal).then(
      output => okResult(parse(output.toString())),
      async error => failedResult(await diagnoseConnectionError(error, endpoint, `docker ${word}`)),
    )
  return {
    client: new VersionNegotiation({ client, limit: null }, apiVersion).addVersionTo(client),
    identify: signal => read('info', signal, parseIdentity),
    readUsage: (_, signal) => read('stats', signal, parseUsageLines),
    readDisk: signal => runDf(session, signal),
    close: () => {
      agent.destroy()
      session.close()
    },
  }
}

/** The login shell and the docker CLI may print other lines. */
function parseIdentity(text: string): NodeIdentity {
  const [, nodeId = '', time = '', OSType = '', limit] =
    /^(\w*) (\d{4}-\d\d-\d\dT\S+)(?: (\w*) (true|false))?$/m.exec(text) ?? []
  return {
    nodeId,
    time: parseTime(time),
    lacksMemoryCgroup: reportsNoMemoryCgroup({ OSType, MemoryLimit: limit !== 'false' }),
  }
}

async function runDf(session: NodeSession, signal: AbortSignal): Promise<DiskSpace | null> {
  const output = await session.run('disk', signal).catch(() => '')
  const [, usedKib, freeKib] = /\s(\d{1,15})\s+(\d{1,15})\s+\d+%\s/.exec(output.toString()) ?? []
  if (freeKib === undefined) return null
  return { freeBytes: Number(freeKib) * 1024, totalBytes: (Number(usedKib) + Number(freeKib)) * 1024 }
}

/** Uses the Engine API. An endpoint with ssh is the connected engine, whose readings share the connection. */
export function createApiLink(
  endpoint: Endpoint,
  { client, logins }: Pick<OpenEngine, 'client' | 'logins'>,
  clock: Clock,
  close: () => void,
): NodeLink {
  return {
    client,
    identify: signal => identifyEngine(client, signal),
    readUsage: createStatsReader(client, clock, { isShared: endpoint.kind === 'ssh' }),
    readDisk: async signal => {
      if (endpoint.kind === 'ssh') {
        const session = new NodeSession(endpoint, logins.guard, logins)
        return runDf(session, signal).finally(() => session.close())
      }
      const info = await readInfo(client, signal)
      return info.ok ? (readDriverSpace(info.value) ?? measureLocalDisk(endpoint, info.value)) : null
    },
    close,
  }
}

export async function identifyEngine(client: EngineClient, signal: AbortSignal): Promise<EngineResult<NodeIdentity>> {
  const info = await readInfo(client, signal)
  if (!info.ok) return info
  const { Swarm, SystemTime } = info.value
  return okResult({
    nodeId: asText(asObject(Swarm).NodeID),
    time: parseTime(asText(SystemTime)),
    lacksMemoryCgroup: reportsNoMemoryCgroup(info.value),
  })
}

type StorageInfo = ApiInfo & { readonly DockerRootDir?: string; readonly DriverStatus?: readonly unknown[] }

const readInfo = (client: EngineClient, signal: AbortSignal) =>
  requestTyped<StorageInfo>(client, { path: '/info', run: docker => docker.info(), shape: AN_OBJECT, signal })

/** Only the storage driver devicemapper and the simulator report their space. The units are powers of 1000. */
function readDriverSpace({ DriverStatus }: StorageInfo): DiskSpace | null {
  const [freeBytes, totalBytes] = ['Data Space Available', 'Data Space Total'].map(name => {
    const pair = asList(DriverStatus).find(entry => Array.isArray(entry) && entry[0] === name)
    const [, amount, unit = ''] =
      /^(\d{1,7}(?:\.\d{1,9})?) ?([kMGT]?)B$/.exec(asText(asList(pair as string[])[1])) ?? []
    return amount === undefined ? null : Math.round(Number(amount) * 1000 ** ['', 'k', 'M', 'G', 'T'].indexOf(unit))
  })
  return freeBytes == null || totalBytes == null ? null : { freeBytes, totalBytes }
}

/** A socket may also lead to a virtual machine or through a tunnel. The same path is another disk there. */
async function measureLocalDisk(endpoint: Endpoint, info: StorageInfo): Promise<DiskSpace | null> {
  const root = asText(info.DockerRootDir)
  const isHere = endpoint.kind === 'unix' && (info.Name === hostname() || dirname(root) === dirname(endpoint.path))
  const space = isHere ? await statfs(root).catch(() => null) : null
  if (space === null) return null
  const { bsize, blocks, bfree, bavail } = space
  return { freeBytes: bavail * bsize, totalBytes: (blocks - bfree + bavail) * bsize }
}
