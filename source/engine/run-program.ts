import { spawn } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { type FileHandle, mkdtemp, open, rm } from 'node:fs/promises'
import { constants as system, tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'

/** `exitCode`: as a shell reports it, so 128 and more after a signal. `output`: both streams, cut at the start. */
export type ProgramEnd = { readonly exitCode: number; readonly output: string }

type ProgramOptions = {
  readonly environment: NodeJS.ProcessEnv
  /** Whether the program reads the standard input of this process. */
  readonly hasInput?: boolean
  /**
   * Ends the program. With a signal, neither the program nor anything that it has started outlives the call or this
   * process. Without one, the program runs to its end even if this process does not.
   */
  readonly signal?: AbortSignal
}

/** Runs a docker CLI or a script of the user, without a terminal. */
export async function runProgram(
  [program = '', ...words]: readonly string[],
  { environment, hasInput = false, signal }: ProgramOptions,
): Promise<ProgramEnd> {
  const file = await openUnnamedFile()
  try {
    const child = spawn(program, words, {
      env: environment,
      stdio: [hasInput ? 'inherit' : 'ignore', file.fd, file.fd],
      detached: true,
    })
    if (signal === undefined) child.unref()
    const exited = new Promise<number>((resolve, reject) => {
      child.once('error', reject)
      child.once('exit', (code, name) => resolve(code ?? 128 + (name === null ? 0 : system.signals[name])))
    })
    const exitCode = await (signal === undefined ? exited : superviseGroup(child.pid, exited, signal))
    return { exitCode, output: await readEnd(file) }
  } finally {
    await file.close()
  }
}

/** A pipe would end the program with its next line of output after swarmtop has quit, in the middle of a deploy. */
async function openUnnamedFile(): Promise<FileHandle> {
  const directory = await mkdtemp(join(tmpdir(), 'swarmtop-'))
  try {
    return await open(join(directory, 'output'), 'a+', 0o600)
  } finally {
    await rm(directory, { recursive: true })
  }
}

async function readEnd(file: FileHandle): Promise<string> {
  const { size } = await file.stat()
  const start = Math.max(0, size - MAX_OUTPUT_BYTES)
  const { buffer, bytesRead } = await file.read(Buffer.alloc(size - start), 0, size - start, start)
  const text = buffer.toString('utf8', 0, bytesRead)
  return start === 0 ? text : `…${text.slice(text.indexOf('\n'))}`
}

const MAX_OUTPUT_BYTES = 256 * 1024
/** The time for a script to clean up. */
const GRACE_MS = 1_000

async function superviseGroup(pid: number | undefined, exited: Promise<number>, signal: AbortSignal): Promise<number> {
  const send = (name: NodeJS.Signals) => {
    try {
      if (pid !== undefined) process.kill(-pid, name)
    } catch {
      // All processes of the group have ended.
    }
  }
  const kill = () => send('SIGKILL')
  let timer: NodeJS.Timeout | undefined
  const stop = () => {
    send('SIGTERM')
    timer = setTimeout(kill, GRACE_MS)
  }
  process.prependOnceListener('exit', kill)
  if (signal.aborted) stop()
  else signal.addEventListener('abort', stop, { once: true })
  try {
    return await exited
  } finally {
    signal.removeEventListener('abort', stop)
    clearTimeout(timer)
    process.off('exit', kill)
    kill()
  }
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
