import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, delimiter, dirname, join, resolve } from 'node:path'
import { chooseSocketFolderPrefix } from '../../basics/socket-paths.ts'
import { withDockerHost } from '../../engine/endpoints/docker-environment.ts'
import { findProgram } from '../../engine/run-program.ts'
import {
  type DeployCall,
  formatDockerGuard,
  formatPluginGuard,
  formatRefusal,
  formatWrapper,
  readDeployCalls,
  readRefusals,
} from './wrappers.ts'

/** A private folder with the copy's socket, and wrappers that keep a command from the real swarm and registries. */
export type Sandbox = {
  readonly socketPath: string
  /** The command, through a wrapper even if the user wrote the path of the program. */
  readonly words: readonly string[]
  readonly environment: NodeJS.ProcessEnv
  /** The calls that the wrappers have refused, each once. A script may have ignored their exit codes. */
  readonly listRefusedCalls: () => readonly string[]
  /** The refused calls that could change a registry. */
  readonly listRegistryCalls: () => readonly string[]
  readonly listDeployCalls: () => readonly DeployCall[]
  readonly remove: () => void
}

/** The message says what is missing and how to get it. */
export class SandboxError extends Error {}

/** Plugins that scripts also call as programs: `docker-compose`. */
const PLUGINS = ['compose', 'buildx']

const SOCKET_NAME = 'copy.sock'

/** These programs start docker with another environment, or on another machine. */
const REFUSED_PROGRAMS = ['sudo', 'doas', 'su', 'ssh']

/** Throws a `SandboxError` if the command cannot run, or cannot run safely. */
export function createSandbox(words: readonly string[], environment: NodeJS.ProcessEnv): Sandbox {
  const [program = '', ...rest] = words
  const name = basename(program)
  const docker = findDocker(name === 'docker' ? program : 'docker', environment)
  const plugins = PLUGINS.flatMap(plugin => {
    const path = findProgram(name === `docker-${plugin}` ? program : `docker-${plugin}`, environment)
    return path === null ? [] : [{ plugin, path }]
  })
  const isWrapped = ['docker', ...REFUSED_PROGRAMS, ...plugins.map(({ plugin }) => `docker-${plugin}`)].includes(name)
  if (!isWrapped && findProgram(program, environment) === null) throw new SandboxError(explainMissingProgram(program))

  const directory = mkdtempSync(chooseSocketFolderPrefix(resolve(tmpdir()), [SOCKET_NAME]))
  const remove = () => {
    process.off('exit', remove)
    rmSync(directory, { recursive: true, force: true })
  }
  // A signal ends the program without closing the copy.
  process.once('exit', remove)
  const [bin, log, socketPath] = [join(directory, 'bin'), join(directory, 'refused'), join(directory, SOCKET_NAME)]
  const deployLog = join(directory, 'deploys')
  const host = `unix://${socketPath}`
  const PATH = [bin, environment.PATH].filter(Boolean).join(delimiter)
  try {
    mkdirSync(bin, { mode: 0o700 })
    for (const file of [log, deployLog]) writeFileSync(file, '', { mode: 0o600 })
    const write = (wrapped: string, script: string) =>
      writeFileSync(join(bin, wrapped), formatWrapper(log, script), { mode: 0o700 })
    write('docker', formatDockerGuard(docker, host, deployLog))
    for (const { plugin, path } of plugins) write(`docker-${plugin}`, formatPluginGuard(plugin, path))
    for (const refused of REFUSED_PROGRAMS) write(refused, formatRefusal(refused))
    // A shell skips wrappers that it cannot run, and would find the real programs.
    if (findProgram('docker', { PATH }) !== join(bin, 'docker'))
      throw new SandboxError(
        `Programs can't run from ${dirname(directory)}, which a plan needs: set TMPDIR to another folder`,
      )
  } catch (error) {
    remove()
    throw error
  }
  return {
    socketPath,
    words: isWrapped ? [join(bin, name), ...rest] : words,
    environment: { ...withDockerHost(environment, host), PATH },
    listRefusedCalls: () => readRefusals(readFileSync(log, 'utf8')).map(({ call }) => call),
    listRegistryCalls: () =>
      readRefusals(readFileSync(log, 'utf8')).flatMap(({ call, isRegistry }) => (isRegistry ? call : [])),
    listDeployCalls: () => readDeployCalls(readFileSync(deployLog, 'utf8')),
    remove,
  }
}

function findDocker(program: string, environment: NodeJS.ProcessEnv): string {
  const path = findProgram(program, environment)
  if (path !== null) return path
  throw new SandboxError(
    program === 'docker'
      ? 'A plan needs the docker CLI, which is not on the PATH: install it on this machine; it needs no engine here'
      : explainMissingProgram(program),
  )
}

function explainMissingProgram(program: string): string {
  if (/\s/.test(program)) return `Command not found: "${program}" is one word; remove the quotes, or use sh -c '…'`
  return program.includes('/')
    ? `Command not found: ${program} is missing or not executable; check the path, and chmod +x`
    : `Command not found: ${program} is not on the PATH; for a script in this folder, write ./${program}`
}
