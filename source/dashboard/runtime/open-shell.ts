import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { NodeLinks, NodeRoute } from '../../connections/node-links.ts'
import { type EngineResult, okResult } from '../../engine/engine.ts'
import type { EngineClient } from '../../engine/http/client.ts'
import { findShell, prepareSshExec, startExec } from '../../engine/nodes/exec.ts'
import type { NodeEffect } from '../state/effect.ts'
import { type ShellEnd, type ShellRequest, WINDOWS_SHELL } from '../state/node-requests.ts'
import type { Event } from './program.ts'
import type { ProgramTerminal, Shell } from './terminal-port.ts'

type ShellEffect = Extract<NodeEffect, { readonly kind: 'open-shell' }>

/** `cancelled`: aborts if the user stops waiting before the shell has the terminal. */
type ShellContext = {
  readonly links: NodeLinks
  readonly terminal: ProgramTerminal
  readonly clock: Clock
  readonly cancelled: AbortSignal
  readonly dispatch: (event: Event) => void
}

const CANCELLED = okResult({ kind: 'exited', exitCode: null } as const)

/** Checks everything that can fail while the dashboard still has the terminal. Resolves when the shell has ended. */
export async function openShell(effect: ShellEffect, context: ShellContext): Promise<ShellEnd> {
  const result = await context.links.use(effect.target, async ({ client }, route) => {
    const ended = await runShell(effect, client, route, context)
    if (ended.ok || ended.problem.kind !== 'http') return ended
    const { status, message } = ended.problem
    const isStopped = status === 404 || /is not running|is restarting/.test(message)
    return okResult<ShellEnd>(isStopped ? { kind: 'stopped' } : { kind: 'failed', text: shortenExecError(message) })
  })
  return result.ok ? result.value : { kind: 'unreachable', problem: result.problem }
}

/** The runtimes of Linux and Windows wrap the reason in other errors. */
const shortenExecError = (message: string): string =>
  message.replace(/^OCI runtime .*?\bexec: |^.* in a Windows system call: |: unknown$/g, '')

async function runShell(
  { target, shell, size }: ShellEffect,
  client: EngineClient,
  { endpoint, sharedLogin }: NodeRoute,
  { terminal, clock, cancelled, dispatch }: ShellContext,
): Promise<EngineResult<ShellEnd>> {
  const { containerId, task, service, command } = shell
  if (cancelled.aborted) return CANCELLED
  const found = await withTimeout(clock, LIMITS.callsMs.shellStart, signal => findWords(client, shell, signal))
  if (!found.ok) return found
  const words = found.value
  if (words === null) return okResult({ kind: 'no-shell' })
  if (cancelled.aborted) return CANCELLED
  const started = await withTimeout<EngineResult<Shell['process']>>(clock, LIMITS.callsMs.shellStart, limit => {
    const signal = AbortSignal.any([limit, cancelled])
    return endpoint.kind === 'ssh'
      ? prepareSshExec(endpoint, sharedLogin, { containerId, words }, signal)
      : startExec(client, { containerId, words, size }, clock, signal)
  })
  if (!started.ok) return started
  const isCommand = 'words' in command || command.script !== ''
  const node = target.node.name
  dispatch({ kind: 'shell-opened', task, node, isCommand })
  const place = `${task}${service === '' ? '' : ` of the service ${service}`} on ${node}`
  const heading = isCommand ? `Command in ${place}` : `${words[0]} in ${place}; exit returns to swarmtop`
  return okResult(await lendTerminal(terminal, { heading, isCommand, process: started.value }, cancelled))
}

/** Resolves with `null` if a shell is needed and the image has none. */
async function findWords(
  client: EngineClient,
  { containerId, isWindows, command }: ShellRequest,
  signal: AbortSignal,
): Promise<EngineResult<readonly string[] | null>> {
  if ('words' in command) return okResult(command.words)
  if (isWindows) return okResult([WINDOWS_SHELL])
  const shell = await findShell(client, containerId, signal)
  if (!shell.ok) return shell
  return okResult(shell.value === null ? null : [shell.value, ...(command.script === '' ? [] : ['-c', command.script])])
}

async function lendTerminal(terminal: ProgramTerminal, shell: Shell, cancelled: AbortSignal): Promise<ShellEnd> {
  try {
    return { kind: 'exited', exitCode: cancelled.aborted ? null : await terminal.openShell(shell) }
  } catch (error) {
    return { kind: 'failed', text: error instanceof Error ? error.message : String(error) }
  } finally {
    if ('stream' in shell.process) shell.process.stream.destroy()
  }
}
