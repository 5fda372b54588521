import { type ChildProcess, spawn } from 'node:child_process'
import { constants } from 'node:os'
import type { Readable } from 'node:stream'
import { convertProcessSignalToExitCode } from 'node:util'
import { formatMemory } from '../../../basics/amounts.ts'
import { type Clock, SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { EXIT_NOT_FOUND } from '../../../basics/exit-codes.ts'
import { LIMITS } from '../../../basics/limits.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { RELAY } from '../../../engine/program-output.ts'
import { signalGroup } from '../../../engine/stop-process.ts'

/** Time between SIGTERM and SIGKILL. */
const MAX_TERMINATION_MS = 5000
/** The same when this program exits, because it blocks the exit. */
const MAX_TERMINATION_AT_EXIT_MS = 200

/** `onOutput` receives both output streams, also from processes that the command leaves in the background. */
type Run = {
  readonly command: string
  readonly input: string
  readonly environment: NodeJS.ProcessEnv
  readonly onOutput: (chunk: Buffer) => void
}

/**
 * Runs the user's shell command. Resolves when it has ended, with null, or with the rest of a sentence about what went
 * wrong.
 */
export async function runShellCommand(run: Run, clock: Clock = SYSTEM_CLOCK): Promise<string | null> {
  try {
    return await runInShell(run, clock)
  } catch (error) {
    return `could not be started: ${(error as Error).message}`
  }
}

/**
 * Node's pipes are sockets, which a command cannot open as /dev/stdin or /dev/stderr. The shell makes real ones, and
 * needs no file for them: a full disk must not stop the alerts. Descriptor 3 gets the exit code of the command.
 */
const SCRIPT = `{ cat | /bin/sh -c "$1" 3>&-; echo $? >&3; } 2>&1 | { trap '' TERM; exec 3>&-; ${RELAY}; }`

function runInShell({ command, input, environment, onOutput }: Run, clock: Clock): Promise<string | null> {
  const { promise, resolve, reject } = Promise.withResolvers<string | null>()
  const child = spawn('/bin/sh', ['-c', SCRIPT, 'sh', command], {
    stdio: ['pipe', 'pipe', 'ignore', 'pipe'],
    env: environment,
    // Creates a process group, so that signals reach all processes of the command.
    detached: true,
  })
  const killAtExit = () => {
    signalGroup(child, 'SIGTERM')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, MAX_TERMINATION_AT_EXIT_MS)
    signalGroup(child, 'SIGKILL')
  }
  process.once('exit', killAtExit)
  let isStopping = false
  // After SIGTERM, the shell ends before its child processes, which may still need SIGKILL.
  const stop = (reason: string) => {
    if (isStopping) return
    isStopping = true
    signalGroup(child, 'SIGTERM')
    clock.after(MAX_TERMINATION_MS, () => {
      signalGroup(child, 'SIGKILL')
      resolve(`${reason} and was stopped`)
    })
  }
  const { bytes: maxBytes, ms: maxMs } = LIMITS.programs.alert
  const timer = clock.after(maxMs, () => stop(`took longer than ${maxMs / SECOND_MS} s`))
  let outputBytes = 0
  child.stdout?.on('data', (chunk: Buffer) => {
    outputBytes += chunk.length
    if (outputBytes <= maxBytes) onOutput(chunk)
    else stop(`printed more than ${formatMemory(maxBytes)}`)
  })
  child.once('error', reject)
  onCommandEnd(child, (code, signal) => isStopping || resolve(explainExit(code, signal)))
  // A command need not read its standard input.
  child.stdin?.on('error', () => {})
  child.stdin?.end(input)
  return promise.finally(() => {
    timer.cancel()
    process.off('exit', killAtExit)
  })
}

/** Calls `onEnd` after the last output of the command, or soon after its end if it has left a process behind. */
function onCommandEnd(child: ChildProcess, onEnd: (code: number | null, signal: NodeJS.Signals | null) => void): void {
  let code: number | null = null
  let timer: NodeJS.Timeout | undefined
  const codes = child.stdio[3] as Readable | null
  codes?.once('data', chunk => {
    code = Number.parseInt(String(chunk), 10)
    timer = setTimeout(onEnd, LIMITS.stopGraceMs, code, null)
  })
  child.once('close', (ownCode, signal) => {
    clearTimeout(timer)
    onEnd(code ?? ownCode, code === null ? signal : null)
  })
}

/** If a signal ended the program, the shell's exit code is 128 plus the number of the signal. */
function explainExit(code: number | null, signal: NodeJS.Signals | null): string | null {
  if (code === 0) return null
  const signals = Object.keys(constants.signals) as NodeJS.Signals[]
  const name = signal ?? signals.find(known => convertProcessSignalToExitCode(known) === code)
  if (name !== undefined) return `was ended by ${name}`
  return `failed with exit code ${code}${code === EXIT_NOT_FOUND ? ': the shell did not find a program' : ''}`
}
