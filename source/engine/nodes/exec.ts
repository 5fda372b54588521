import type { Duplex } from 'node:stream'
import type { ExecCreateOptions } from 'dockerode'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { asCount } from '../../swarm/snapshot/read-field.ts'
import type { SshEndpoint } from '../endpoints/endpoint.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { diagnoseConnectionError } from '../http/connection-problem.ts'
import { requestStream, requestTyped } from '../http/request.ts'
import type { SharedLogin } from '../ssh/shared-login.ts'
import { createSshArguments, listDockerOptions } from '../ssh/ssh-arguments.ts'
import { NO_FORWARDING } from './node-session.ts'

export type ExecSize = { readonly columns: number; readonly rows: number }

/** A process in a container that has a terminal. */
export type Exec = {
  /** The input and output of its terminal. */
  readonly stream: Duplex
  readonly resize: (size: ExecSize) => Promise<unknown>
  /** Resolves with `null` if the process still runs, or if the engine does not answer. */
  readonly readExitCode: () => Promise<number | null>
}

const SHELLS = ['bash', 'ash', 'sh']

/** Starts each shell with an empty command. Resolves with the first one that exists, or with `null`. */
export async function findShell(
  client: EngineClient,
  containerId: string,
  signal: AbortSignal,
): Promise<EngineResult<string | null>> {
  for (const shell of SHELLS) {
    const id = await createExec(client, containerId, { Cmd: [shell, '-c', ':'] }, signal)
    if (!id.ok) return id
    const started = await requestTyped(client, {
      path: `/exec/${id.value}/start`,
      run: docker => docker.getExec(id.value).start({ Detach: true }),
      signal,
    })
    if (started.ok) return okResult(shell)
    const { problem } = started
    if (problem.kind !== 'http' || !/not found|no such file/i.test(problem.message)) return started
  }
  return okResult(null)
}

/** The process ends the stream when it exits. `signal` limits only the start. */
export async function startExec(
  client: EngineClient,
  {
    containerId,
    words,
    size,
  }: { readonly containerId: string; readonly words: readonly string[]; readonly size: ExecSize },
  clock: Clock,
  signal: AbortSignal,
): Promise<EngineResult<Exec>> {
  const terminal = { Tty: true, ConsoleSize: [size.rows, size.columns] } satisfies ExecCreateOptions
  const attached = { AttachStdin: true, AttachStdout: true, AttachStderr: true }
  const id = await createExec(client, containerId, { Cmd: [...words], ...terminal, ...attached }, signal)
  if (!id.ok) return id
  const stream = await requestStream(client, {
    path: `/exec/${id.value}/start`,
    run: docker => docker.getExec(id.value).start({ ...terminal, hijack: true }),
    status: 101,
    signal,
  })
  return stream.ok ? okResult({ stream: stream.value, ...controlExec(client, id.value, clock) }) : stream
}

function controlExec(client: EngineClient, id: string, clock: Clock): Omit<Exec, 'stream'> {
  return {
    resize: ({ columns: w, rows: h }) =>
      withTimeout(clock, LIMITS.callsMs.shellControl, signal =>
        requestTyped(client, {
          path: `/exec/${id}/resize`,
          run: docker => docker.getExec(id).resize({ h, w }),
          signal,
        }),
      ),
    readExitCode: async () => {
      const answer = await withTimeout(clock, LIMITS.callsMs.shellControl, signal =>
        requestTyped(client, { path: `/exec/${id}/json`, run: docker => docker.getExec(id).inspect(), signal }),
      )
      const exitCode = answer.ok ? asCount(answer.value.ExitCode, -1) : -1
      return exitCode < 0 ? null : exitCode
    },
  }
}

/** Resolves with the ID of the new exec, encoded for paths. dockerode does not encode IDs. */
async function createExec(
  client: EngineClient,
  containerId: string,
  options: ExecCreateOptions,
  signal: AbortSignal,
): Promise<EngineResult<string>> {
  const container = encodeURIComponent(containerId)
  const created = await requestTyped(client, {
    path: `/containers/${container}/exec`,
    run: docker => docker.getContainer(container).exec(options),
    shape: { name: 'an object with an ID', matches: ({ id }) => typeof id === 'string' },
    signal,
  })
  return created.ok ? okResult(encodeURIComponent(created.value.id)) : created
}

/** Over ssh, the node's docker CLI runs the process. ssh then passes keys and size, and ends a dead connection. */
export async function prepareSshExec(
  endpoint: SshEndpoint,
  shared: SharedLogin | null,
  { containerId, words }: { readonly containerId: string; readonly words: readonly string[] },
  signal: AbortSignal,
): Promise<EngineResult<{ readonly program: readonly string[] }>> {
  const command = {
    options: ['-t', ...NO_FORWARDING, '-o', 'LogLevel=ERROR'],
    words: ['docker', ...listDockerOptions(endpoint), 'exec', '-it', containerId, ...words],
  }
  try {
    const routed = (await shared?.prepare(endpoint, signal)) ?? endpoint
    return okResult({ program: ['ssh', ...createSshArguments(routed, command)] })
  } catch (error) {
    return failedResult(await diagnoseConnectionError(error as Error, endpoint, 'docker exec'))
  }
}
