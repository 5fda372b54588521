import { execFile, spawn } from 'node:child_process'
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs'
import type { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { LIMITS } from '../basics/limits.ts'
import { signalGroup, TOOL_OPTIONS } from './stop-process.ts'

/**
 * A shell command that passes output on to this process, and discards it after this process has ended. Without it, a
 * program would die at its next line of output, in the middle of a deploy.
 */
export const RELAY = 'cat || exec cat >/dev/null'

/** The pipe for both output streams of a program. It does not keep this process alive. */
export type OutputPipe = {
  /** For the program. The caller closes it after the start. */
  readonly descriptor: number
  /** Closes when the last process that can write to the pipe has ended. */
  readonly stream: Socket
  /** Processes that write after this get SIGPIPE. */
  readonly destroy: () => void
}

export async function openOutputPipe(): Promise<OutputPipe> {
  const { reading, writing } = await openPipe()
  const relay = spawn('/bin/sh', ['-c', RELAY], {
    env: withSystemPath(),
    stdio: [reading, 'pipe', 'ignore'],
    detached: true,
  })
  closeSync(reading)
  // The stream closes if the relay can't start.
  relay.on('error', () => {}).unref()
  const stream = (relay.stdout as Socket).unref()
  const destroy = () => {
    stream.destroy()
    if (relay.exitCode === null) signalGroup(relay, 'SIGKILL')
  }
  return { descriptor: writing, stream, destroy }
}

/** Node's own pipes are sockets, which a credential helper or a wrapper of docker cannot open as /dev/stderr. */
async function openPipe(): Promise<{ readonly reading: number; readonly writing: number }> {
  const directory = mkdtempSync(join(tmpdir(), 'swarmtop-'))
  const path = join(directory, 'output')
  try {
    await promisify(execFile)('mkfifo', ['-m', '600', path], { ...TOOL_OPTIONS, env: withSystemPath() })
    // Each end opens only when the other one is open, unless it does not block.
    const first = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
    const pipe = { writing: openSync(path, 'w'), reading: openSync(path, 'r') }
    closeSync(first)
    return pipe
  } finally {
    rmSync(directory, { recursive: true })
  }
}

/** A pipeline may have only node and docker on its PATH. */
const withSystemPath = (): NodeJS.ProcessEnv => ({
  PATH: [process.env.PATH, '/usr/bin', '/bin'].filter(Boolean).join(':'),
})

/** Keeps the end of an output. */
export class OutputTail {
  readonly #buffer = Buffer.allocUnsafe(2 * LIMITS.keptOutputBytes)
  #keptBytes = 0
  #totalBytes = 0

  get totalBytes(): number {
    return this.#totalBytes
  }

  append(chunk: Buffer): void {
    this.#totalBytes += chunk.length
    const end = chunk.subarray(-LIMITS.keptOutputBytes)
    if (this.#keptBytes + end.length > this.#buffer.length) this.#keptBytes = this.#readKept().copy(this.#buffer)
    this.#keptBytes += end.copy(this.#buffer, this.#keptBytes)
  }

  /** A line whose start is cut off is left out, because a password in it could not be recognised. */
  toString(): string {
    const text = this.#readKept().toString()
    return this.#totalBytes <= LIMITS.keptOutputBytes ? text : text.replace(/^[^\n]*/, '…')
  }

  #readKept(): Buffer {
    return this.#buffer.subarray(Math.max(0, this.#keptBytes - LIMITS.keptOutputBytes), this.#keptBytes)
  }
}
