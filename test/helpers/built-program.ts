import { type ChildProcess, type ChildProcessByStdio, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, cpSync, existsSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import type { TestContext } from 'node:test'
import { atEnd, type TestScope } from './process/at-end.ts'
import { temporaryFolder } from './process/temporary-folder.ts'
import { openTerminal, plainEnvironment, type Terminal, type TerminalOptions } from './terminal/terminal.ts'

const DIST = join(import.meta.dirname, '../../dist')

/** A scenario for tests in real time. The timeline of the default scenario kills a node by itself. */
export const STILL_SWARM = join(import.meta.dirname, 'still-swarm.yaml')

type Options = Pick<TerminalOptions, 'columns' | 'rows' | 'env' | 'reportsBackground' | 'isAmbiguousWide'> & {
  /** A command that gets the program as its last arguments, such as a shell that sets a limit. */
  readonly wrapper?: readonly string[]
  /** A module that Node imports before the program. */
  readonly preload?: string
  /** A folder from `copyBuild`. */
  readonly build?: string
}

type ProgramResult = { readonly code: number; readonly out: string; readonly error: string }

/** The built program with these arguments. It gets neither the variables nor the configuration of the user. */
export function swarmtop(args: readonly string[], options: Options = {}) {
  const { columns = 120, rows = 36, wrapper = [], preload, build = DIST } = options
  const script = join(build, 'cli.js')
  if (!existsSync(script)) throw new Error(`${script} is missing. Build it with npm run build.`)
  const command = [
    ...wrapper,
    process.execPath,
    ...(preload === undefined ? [] : ['--import', preload]),
    script,
    ...args,
  ]
  const [file = '', ...rest] = command
  const env = { ...plainEnvironment(), XDG_CONFIG_HOME: '/nowhere', ...options.env }
  return {
    /** For a test that types the command into a shell. */
    commandLine: command.map(word => `'${word}'`).join(' '),

    /** Runs it to its end without a terminal. */
    run: (): Promise<ProgramResult> =>
      new Promise(resolve => {
        execFile(file, rest, { env }, (failure, out, error) => {
          resolve({ code: typeof failure?.code === 'number' ? failure.code : Number(failure !== null), out, error })
        })
      }),

    /** Opens it in a terminal until the test ends, with a temporary home folder. */
    open: (t: TestScope): Terminal => {
      const home = options.env?.HOME ?? temporaryFolder(t)
      const terminal = openTerminal({
        ...options,
        command,
        columns,
        rows,
        env: { HOME: home, TMPDIR: home, ...options.env },
      })
      atEnd(t, terminal.close)
      return terminal
    },

    /** Starts it without a terminal, and kills it when the test ends. Its stdout is a pipe or `outputFile`. */
    spawn: (t: TestScope, outputFile?: string): ChildProcessByStdio<null, Readable, Readable> => {
      const output = outputFile === undefined ? 'pipe' : openSync(outputFile, 'w')
      const child = spawn(file, rest, { env, stdio: ['ignore', output, 'pipe'] })
      if (output !== 'pipe') closeSync(output)
      const exited = once(child, 'exit')
      atEnd(t, () => {
        child.kill('SIGKILL')
        return exited
      })
      return child as ChildProcessByStdio<null, Readable, Readable>
    },
  }
}

/** Copies the built files, for a test that damages or replaces them. Returns their folder. */
export function copyBuild(t: TestScope, folder = join(temporaryFolder(t), 'dist')): string {
  cpSync(DIST, folder, { recursive: true })
  return folder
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
  const child = swarmtop(['simulate', ...args, '--listen', directory]).spawn(t)
  child.stderr.on('data', chunk => process.stderr.write(chunk))
  const lines: string[] = []
  for await (const line of createInterface({ input: child.stdout })) {
    lines.push(line)
    if (line === 'ready') break
  }
  return { process: child, directory, lines }
}
