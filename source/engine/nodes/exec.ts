import type { Duplex } from 'node:stream'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { asCount, asText } from '../../swarm/snapshot/read-field.ts'
import { diagnoseErrorAnswer } from '../answer-problem.ts'
import type { EngineClient } from '../client.ts'
import type { SshEndpoint } from '../endpoint.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import { readAnswerBody, requestObject, requestText } from '../request.ts'
import { createLoginArguments, listDockerOptions } from '../ssh-connection.ts'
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
    const path = await createExec(client, containerId, { Cmd: [shell, '-c', ':'] }, signal)
    if (!path.ok) return path
    const started = await requestText(client, {
      method: 'POST',
      path: `${path.value}/start`,
      body: { Detach: true },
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
  const terminal = { Tty: true, ConsoleSize: [size.rows, size.columns] }
  const attached = { AttachStdin: true, AttachStdout: true, AttachStderr: true }
  const created = await createExec(client, containerId, { Cmd: words, ...terminal, ...attached }, signal)
  if (!created.ok) return created
  const path = created.value
  const call = { method: 'POST', path: `${path}/start`, body: terminal, isUpgrade: true, signal } as const
  const answer = await client.send(call)
  if (!answer.ok) return answer
  const { statusCode: status = 0, socket } = answer.value
  if (status === 101) return okResult({ stream: socket.on('error', () => {}), ...controlExec(client, path, clock) })
  const body = await readAnswerBody(answer.value, call)
  return body.ok
    ? failedResult(diagnoseErrorAnswer({ status, path: call.path, body: body.value.toString() }, client))
    : body
}

function controlExec(client: EngineClient, path: string, clock: Clock): Omit<Exec, 'stream'> {
  return {
    resize: ({ columns: w, rows: h }) =>
      withTimeout(clock, LIMITS.callsMs.shellControl, signal =>
        requestText(client, { method: 'POST', path: `${path}/resize`, query: { h, w }, signal }),
      ),
    readExitCode: async () => {
      const answer = await withTimeout(clock, LIMITS.callsMs.shellControl, signal =>
        requestObject<{ readonly ExitCode?: number }>(client, { method: 'GET', path: `${path}/json`, signal }),
      )
      const exitCode = answer.ok ? asCount(answer.value.ExitCode, -1) : -1
      return exitCode < 0 ? null : exitCode
    },
  }
}

/** Resolves with the path of the new exec. */
async function createExec(
  client: EngineClient,
  containerId: string,
  body: object,
  signal: AbortSignal,
): Promise<EngineResult<string>> {
  const path = `/containers/${encodeURIComponent(containerId)}/exec`
  const created = await requestObject<{ readonly Id?: string }>(client, { method: 'POST', path, body, signal })
  return created.ok ? okResult(`/exec/${encodeURIComponent(asText(created.value.Id))}`) : created
}

/** Over ssh, the node's docker CLI runs the process. ssh then passes keys and size, and ends a dead connection. */
export function createSshExecCommand(
  endpoint: SshEndpoint,
  containerId: string,
  words: readonly string[],
): readonly string[] {
  const command = formatShellCommand(['docker', ...listDockerOptions(endpoint), 'exec', '-it', containerId, ...words])
  const options = ['-o', 'LogLevel=ERROR', '-o', 'ServerAliveInterval=15']
  return ['ssh', ...NO_FORWARDING, ...options, ...createLoginArguments(endpoint, '-t'), command]
}
