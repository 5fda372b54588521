import { type ChildProcess, spawn } from 'node:child_process'
import { accessSync, closeSync, constants, statSync } from 'node:fs'
import { delimiter, resolve } from 'node:path'
import timers from 'node:timers/promises'
import { convertProcessSignalToExitCode } from 'node:util'
import { SYSTEM_CLOCK } from '../basics/clock.ts'
import { LIMITS, type Limit } from '../basics/limits.ts'
import { SECOND_MS } from '../basics/time-units.ts'
import { type OutputPipe, OutputTail, openOutputPipe } from './program-output.ts'
import { signalGroup } from './stop-process.ts'

export type ProgramEnd = {
  /** As a shell reports it, so 128 and more after a signal. */
  readonly exitCode: number
  /** Both streams, cut at the start. */
  readonly output: string
  /** The limit at which the program was stopped. */
  readonly exceededLimit: 'output' | 'time' | null
}

type ProgramOptions = {
  readonly environment: NodeJS.ProcessEnv
  readonly limit: Limit
  /** Whether the program reads the standard input of this process. */
  readonly hasInput?: boolean
  /**
   * Ends the program. With a signal, no process of the program's group outlives the call or this process. Without one,
   * the program runs to its end even if this process does not.
   */
  readonly signal?: AbortSignal
  /** Stops the program as a limit does. Unlike after `signal`, the result has all of its output. */
  readonly stopSignal?: AbortSignal
}

/** Runs the docker CLI or a credential helper, without a terminal. */
export async function runProgram(words: readonly string[], options: ProgramOptions): Promise<ProgramEnd> {
  const { limit, signal, stopSignal } = options
  const pipe = await openOutputPipe()
  const output = new OutputTail()
  const overLimit = new AbortController()
  const timer = startTimeLimit(limit.ms, () => overLimit.abort('time'))
  const closed = new AbortController()
  pipe.stream.on('close', () => closed.abort())
  pipe.stream.on('data', (chunk: Buffer) => {
    output.append(chunk)
    if (output.totalBytes > limit.bytes) overLimit.abort('output')
  })
  const stopped = AbortSignal.any([overLimit.signal, signal, stopSignal].filter(one => one !== undefined))
  try {
    const child = startProgram(words, pipe, options)
    const exitCode = await superviseGroup(child, stopped, signal !== undefined)
    await waitForOutputEnd(closed.signal, signal)
    const exceededLimit = overLimit.signal.reason ?? null
    return { exitCode, output: output.toString(), exceededLimit }
  } finally {
    clearInterval(timer)
    // The relay discards the output of processes that may continue.
    if (signal === undefined) pipe.stream.destroy()
    else pipe.destroy()
  }
}

/** Leaves out pauses as the clock's timers do, but does not keep this process alive. */
function startTimeLimit(limitMs: number, onExceeded: () => void): NodeJS.Timeout {
  const endAt = SYSTEM_CLOCK.monotonicNow() + limitMs
  return setInterval(() => SYSTEM_CLOCK.monotonicNow() >= endAt && onExceeded(), Math.min(limitMs, SECOND_MS)).unref()
}

function startProgram(
  [program = '', ...words]: readonly string[],
  { descriptor }: OutputPipe,
  { environment, hasInput = false }: ProgramOptions,
): ChildProcess {
  try {
    const input = hasInput ? 'inherit' : 'ignore'
    return spawn(program, words, { env: environment, stdio: [input, descriptor, descriptor], detached: true })
  } finally {
    closeSync(descriptor)
  }
}

/** Resolves with the exit code. `isOwned`: the group also ends when the program or this process does. */
async function superviseGroup(child: ChildProcess, stopped: AbortSignal, isOwned: boolean): Promise<number> {
  const { promise: exited, resolve, reject } = Promise.withResolvers<number>()
  child.once('error', reject)
  child.once('exit', (code, name) => resolve(code ?? convertProcessSignalToExitCode(name as NodeJS.Signals)))
  const kill = () => signalGroup(child, 'SIGKILL')
  let timer: NodeJS.Timeout | undefined
  // A process that waits for a dead disk does not even end after SIGKILL, so nothing waits for that.
  const stop = () => {
    signalGroup(child, 'SIGTERM')
    timer = setTimeout(resolve, LIMITS.stopGraceMs, convertProcessSignalToExitCode('SIGKILL'))
  }
  if (isOwned) process.prependOnceListener('exit', kill)
  else child.unref()
  if (stopped.aborted) stop()
  else stopped.addEventListener('abort', stop, { once: true })
  try {
    return await exited
  } finally {
    stopped.removeEventListener('abort', stop)
    clearTimeout(timer)
    process.off('exit', kill)
    if (isOwned || stopped.aborted) kill()
    child.unref()
  }
}

/**
 * The output closes right after the program has ended, unless another process holds it. Without a `signal` to end it,
 * the wait does not keep this process alive.
 */
async function waitForOutputEnd(closed: AbortSignal, signal: AbortSignal | undefined): Promise<void> {
  const options = signal === undefined ? { signal: closed, ref: false } : { signal: AbortSignal.any([closed, signal]) }
  await timers.setTimeout(LIMITS.outputEndMs, undefined, options).catch(() => {})
}

/** The path of a program, as a shell finds it; null if there is no such executable file. */
export function findProgram(name: string, { PATH = '' }: NodeJS.ProcessEnv): string | null {
  const paths = name.includes('/') ? [resolve(name)] : PATH.split(delimiter).map(folder => resolve(folder, name))
  return paths.find(isExecutable) ?? null
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
