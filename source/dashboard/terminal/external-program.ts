import { type ChildProcess, spawn } from 'node:child_process'
import { rmSync } from 'node:fs'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND } from '../../basics/exit-codes.ts'
import { type HostLogin, logInOnTerminal } from '../../connections/log-in.ts'
import { stopProcess } from '../../engine/stop-process.ts'
import { decodeText, readWholeFile } from '../../files/read-text-file.ts'
import type { OpenedFile, SavedFile, Shell, TerminalPort } from '../runtime/terminal-port.ts'

/** Releases the terminal while `run` is pending, and restores the dashboard afterwards, also after an error. */
export type SuspendTerminal = (run: () => Promise<void>) => Promise<void>

export type ExternalPrograms = {
  /** Resolves when the program is closed: with null, or with a sentence that says why it could not run. */
  readonly open: (program: 'pager' | 'editor', file: OpenedFile) => Promise<string | null>
  readonly edit: TerminalPort['edit']
  readonly openShell: TerminalPort['openShell']
  readonly logIn: NonNullable<TerminalPort['logIn']>
  /** Stops this process, as Ctrl+Z does, until the shell continues it. */
  readonly suspendProcess: () => Promise<void>
  /** Whether this process was stopped and is not in the foreground again. It can still receive a signal to end. */
  readonly isInBackground: () => boolean
  /** Must be called before a program can be opened. */
  readonly setSuspendTerminal: (suspendTerminal: SuspendTerminal) => void
  /**
   * Whether another program uses the terminal. Remains true for a moment after it, because its Ctrl+C can arrive late.
   */
  readonly isOpen: () => boolean
  /** Ends the open program. No other program can be opened after that. */
  readonly close: () => void
}

/** Lends the terminal to a pager, an editor, a shell or ssh. Texts are temporary files that only the user can read. */
export function createExternalPrograms(environment: NodeJS.ProcessEnv = process.env): ExternalPrograms {
  let suspendTerminal: SuspendTerminal | null = null
  let isOpen = false
  /**
   * Pending from the end of the other program until the terminal is restored. The dashboard draws and reads keys before
   * that, so a request for the terminal waits for it.
   */
  let terminalRestored: PromiseWithResolvers<void> | null = null
  let isSuspending = false
  let isInBackground = false
  const closed = new AbortController()
  let child: ChildProcess | null = null
  let removeFile = () => {}

  /** Runs `work` while the dashboard neither draws nor reads keys. Resolves with `null` if it was closed before. */
  async function lendTerminal<T>(work: () => Promise<T>): Promise<T | null> {
    if (suspendTerminal === null || isOpen) throw new Error('the terminal is in use')
    let result: T | null = null
    isOpen = true
    try {
      await suspendTerminal(async () => {
        await releaseInput(process.stdin)
        await waitForOutput()
        if (!closed.signal.aborted) result = await work()
        await waitForSignals()
        terminalRestored = Promise.withResolvers()
      })
      return result
    } finally {
      isOpen = false
      terminalRestored?.resolve()
      terminalRestored = null
    }
  }

  /** `read` gets the file before it is removed. A text is the reason why the program could not run. */
  async function open<T>(
    program: 'pager' | 'editor',
    file: OpenedFile,
    read: (path: string, exitCode: number | null) => Promise<T>,
  ): Promise<T | string | null> {
    await terminalRestored?.promise
    if (suspendTerminal === null || isOpen) return "Can't open another program now"
    const command = chooseCommand(program, environment)
    try {
      return await lendTerminal(() =>
        withFile(file, async path => {
          const exitCode = await runCommand(command, path)
          return exitCode === EXIT_NOT_FOUND || exitCode === EXIT_NOT_EXECUTABLE
            ? explainMissingProgram(program, command)
            : read(path, exitCode)
        }),
      )
    } catch (error) {
      return `Can't open the ${program}: ${error instanceof Error ? error.message : String(error)}`
    }
  }

  async function withFile<T>({ name, text }: OpenedFile, use: (path: string) => Promise<T>): Promise<T | null> {
    const directory = await mkdtemp(join(tmpdir(), 'swarmtop-'))
    removeFile = () => rmSync(directory, { recursive: true, force: true })
    process.once('exit', removeFile)
    try {
      const path = join(directory, name)
      await writeFile(path, text, { mode: 0o600 })
      return closed.signal.aborted ? null : await use(path)
    } finally {
      process.off('exit', removeFile)
      removeFile()
    }
  }

  async function openShell(shell: Shell): Promise<number | null> {
    const { runShell } = await import('./run-shell.ts')
    await terminalRestored?.promise
    // The listeners of each shell go on a signal of its own, so that they do not pile up.
    return lendTerminal(() => runShell(shell, AbortSignal.any([closed.signal])))
  }

  async function logIn(hosts: readonly HostLogin[]): Promise<boolean> {
    if (hosts.length === 0) return false
    await terminalRestored?.promise
    // A key that is held down asks several times.
    if (isOpen) return true
    const result = await lendTerminal(() => {
      process.stderr.write('\nLogging in with ssh. Ctrl+C returns to swarmtop.\n')
      return logInOnTerminal(hosts)
    })
    return result ?? true
  }

  /**
   * Uses a shell, because the setting may contain options, as in `less -R`. A simple command replaces the shell, so
   * that killing the child process ends the program itself.
   */
  function runCommand(command: string, path: string): Promise<number | null> {
    return new Promise((resolve, reject) => {
      child = spawn('/bin/sh', ['-c', `${isSimpleCommand(command) ? 'exec ' : ''}${command} "$1"`, 'sh', path], {
        stdio: 'inherit',
        env: environment,
      })
      child.once('error', reject)
      child.once('close', code => resolve(code))
    }).finally(() => {
      child = null
    }) as Promise<number | null>
  }

  async function suspendProcess(): Promise<void> {
    if (isSuspending) return
    isSuspending = true
    await terminalRestored?.promise
    if (closed.signal.aborted) return
    // The program that uses the terminal received the signal too.
    if (suspendTerminal === null || isOpen) return stopUntilContinued(process.pid)
    isOpen = true
    try {
      await suspendTerminal(async () => {
        await waitForOutput()
        await stopUntilContinued(OWN_PROCESS_GROUP)
        terminalRestored = Promise.withResolvers()
      })
    } finally {
      isOpen = false
      terminalRestored?.resolve()
      terminalRestored = null
    }
  }

  async function stopUntilContinued(processes: number): Promise<void> {
    isSuspending = false
    isInBackground = true
    stopProcesses(processes)
    await waitForSignals()
    isInBackground = false
  }

  return {
    open: (program, file) => open(program, file, async () => null),
    edit: async file => (await open('editor', file, readSavedFile)) ?? 'The editor was not opened',
    openShell,
    logIn,
    suspendProcess,
    setSuspendTerminal: suspend => {
      suspendTerminal = suspend
    },
    isOpen: () => isOpen,
    isInBackground: () => isInBackground,
    close: () => {
      closed.abort()
      if (child !== null) stopProcess(child)
      removeFile()
    },
  }
}

/** Invalid bytes are no error here, so that the edit is not lost. The check of the edited spec refuses them. */
async function readSavedFile(path: string, exitCode: number | null): Promise<SavedFile | string> {
  const read = await readWholeFile(path, { maxBytes: MAX_SAVED_BYTES })
  if (!read.ok) return `Can't read the edited file: ${read.reason}`
  return { text: decodeText(read.bytes), bytes: read.bytes, hasFailed: exitCode !== 0 }
}

/** Far more than Swarm stores for a service. */
const MAX_SAVED_BYTES = 16 * 1024 ** 2

/**
 * The terminal also stops the whole group on Ctrl+Z. Otherwise the shell would wait for the other processes, such as
 * npx.
 */
const OWN_PROCESS_GROUP = 0

/** Returns when a shell continues the processes, or at once if there is no shell with job control. */
function stopProcesses(processes: number): void {
  const listeners = process.listeners('SIGTSTP')
  for (const listener of listeners) process.off('SIGTSTP', listener)
  process.kill(processes, 'SIGTSTP')
  for (const listener of listeners) process.on('SIGTSTP', listener)
  // The terminal reports a new size only to foreground processes.
  process.emit('SIGWINCH', 'SIGWINCH')
}

/**
 * Waits until pending signals have been handled. A process that receives a signal to end while it is stopped continues
 * in the background. It must not use the terminal there: the kernel would stop it, and it would end only after the next
 * `fg`.
 */
async function waitForSignals(): Promise<void> {
  for (let turn = 0; turn < 3; turn += 1) await setImmediate()
}

/** Waits until the terminal has received the output that restores its screen. */
const waitForOutput = (): Promise<unknown> => new Promise(resolve => process.stdout.write('', resolve))

/**
 * Ink has stopped listening for keys, but Node continues to read standard input until the flowing stream is paused. It
 * would take the first key from the other program.
 */
async function releaseInput(stdin: NodeJS.ReadStream): Promise<void> {
  // The stream handles the removal of its last listener in the next turn of the event loop. Only then can it flow.
  await setImmediate()
  stdin.resume()
  stdin.pause()
  await setImmediate()
}

/** Whether the command is only a program and its options, without variables or shell syntax. */
const isSimpleCommand = (command: string): boolean => /^[\w./+-]+(?: +[\w./+:,=@%-]+)*$/.test(command.trim())

/** Uses the same variables as git and man. The default pager replaces the shell itself. */
function chooseCommand(program: 'pager' | 'editor', { PAGER, VISUAL, EDITOR }: NodeJS.ProcessEnv): string {
  if (program === 'editor') return VISUAL || EDITOR || 'vi'
  return PAGER || 'f() { if command -v less >/dev/null; then exec less "$@"; else exec more "$@"; fi; }; f'
}

function explainMissingProgram(program: 'pager' | 'editor', command: string): string {
  return command.startsWith('f()')
    ? 'Neither less nor more is installed: set $PAGER to your pager'
    : `Can't run ${command}: set $${program === 'pager' ? 'PAGER' : 'EDITOR'} to an installed program`
}
