import { type ChildProcess, type ChildProcessByStdio, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import { atEnd } from './process/at-end.ts'
import { temporaryFolder } from './process/temporary-folder.ts'
import { openTerminal, type Terminal, type TerminalOptions } from './terminal/terminal.ts'

const PROGRAM = fileURLToPath(new URL('../../dist/cli.js', import.meta.url))

/** A scenario for tests in real time. The timeline of the default scenario kills a node by itself. */
export const STILL_SWARM = join(import.meta.dirname, 'still-swarm.yaml')

type ProgramResult = { readonly code: number; readonly out: string; readonly error: string }

/** Runs the program without the user's configuration, and resolves with its exit code and output. */
export function runProgram(...args: readonly string[]): Promise<ProgramResult> {
  return runProgramIn({}, ...args)
}

/** Like `runProgram`, with additional environment variables. */
export function runProgramIn(
  environment: Readonly<Record<string, string>>,
  ...args: readonly string[]
): Promise<ProgramResult> {
  const [command = '', ...rest] = program(...args)
  const { PATH = '', HOME = '/', SWARMTOP_COMPILE_CACHE } = process.env
  const env = { PATH, HOME, SWARMTOP_COMPILE_CACHE, XDG_CONFIG_HOME: '/nowhere', ...environment }
  return new Promise(resolve => {
    execFile(command, rest, { env }, (error, out, said) => {
      resolve({ code: typeof error?.code === 'number' ? error.code : Number(error !== null), out, error: said })
    })
  })
}

/** Runs the program with a closed stdout, and resolves with its exit code. */
export function runWithClosedOutput(
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly error: string }> {
  const [command = '', ...rest] = program(...args)
  const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'pipe'] })
  child.stdout.destroy()
  const said: string[] = []
  child.stderr.on('data', chunk => said.push(String(chunk)))
  return new Promise(resolve => child.on('close', code => resolve({ code, error: said.join('') })))
}

/** Starts the program. The test has to end it. */
export const spawnProgram = (...args: readonly string[]): ChildProcessByStdio<null, null, Readable> =>
  spawnProgramInto('/dev/null', ...args)

/** Like `spawnProgram`, with stdout written to a file. */
export function spawnProgramInto(file: string, ...args: readonly string[]): ChildProcessByStdio<null, null, Readable> {
  const [command = '', ...rest] = program(...args)
  const output = openSync(file, 'w')
  const child = spawn(command, rest, { stdio: ['ignore', output, 'pipe'] })
  closeSync(output)
  return child as unknown as ChildProcessByStdio<null, null, Readable>
}

type Surroundings = Pick<TerminalOptions, 'columns' | 'rows' | 'env'>

/** Opens the program in a terminal until the test ends, with a temporary home folder. */
export function openProgram(
  t: TestContext,
  args: readonly string[],
  { columns = 120, rows = 36, env = {} }: Surroundings = {},
): Terminal {
  const home = temporaryFolder(t)
  const own = { HOME: home, TMPDIR: home, ...env }
  const terminal = openTerminal({ columns, rows, command: program(...args), env: own })
  atEnd(t, terminal.close)
  return terminal
}

/** Returns the arguments that connect the program to these sockets. */
export function onSockets(...sockets: readonly string[]): readonly string[] {
  return sockets.flatMap(socket => ['--host', `unix://${socket}`])
}

type Simulate = {
  readonly process: ChildProcess
  /** The folder of the sockets. */
  readonly directory: string
  /** The lines printed so far. */
  readonly lines: readonly string[]
}

/** Starts `swarmtop simulate`, resolves when it is ready, and ends it with the test. */
export async function simulate(t: TestContext, ...args: readonly string[]): Promise<Simulate> {
  const directory = join(temporaryFolder(t), 'sockets')
  const [command = '', ...rest] = program('simulate', ...args, '--listen', directory)
  const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(child, 'exit')
  const kill = () => child.kill('SIGKILL')
  // A run that is interrupted takes it along.
  process.once('exit', kill)
  atEnd(t, () => {
    process.off('exit', kill)
    kill()
    return ended
  })
  const lines: string[] = []
  for await (const line of createInterface({ input: child.stdout })) {
    lines.push(line)
    if (line === 'ready') break
  }
  return { process: child, directory, lines }
}

export function program(...args: readonly string[]): readonly string[] {
  if (!existsSync(PROGRAM)) throw new Error('dist/cli.js is not there; build it with npm run build')
  return [process.execPath, PROGRAM, ...args]
}
