import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { WAIT_LIMIT_MS } from '../process/wait-for.ts'

export type DockerCli = { readonly path: string; readonly version: string }

export type CommandResult = { readonly code: number; readonly out: string; readonly err: string }

/** Finds all docker CLIs on the PATH, one of each version. The newest and the oldest version in use must both work. */
export function dockerClis(): readonly DockerCli[] {
  const found = new Map<string, DockerCli>()
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    const path = join(folder, 'docker')
    if (folder === '' || !existsSync(path)) continue
    const version = readVersion(path)
    if (version !== undefined && !found.has(version)) found.set(version, { path, version })
  }
  return [...found.values()]
}

const readVersion = (path: string) => /version ([\d.]+)/.exec(String(spawnSync(path, ['--version']).stdout))?.[1]

/** Whether `docker service update --image` asks the registry: see `CLI_WITHOUT_LOOKUP`. */
export const looksUpUpdates = (path: string): boolean => !/^29\.[0-7]\./.test(readVersion(path) ?? '')

/** Runs docker on the socket of a machine. The folder of the socket is its working directory and its home. */
export async function runDocker(cli: DockerCli, socketPath: string, words: readonly string[]): Promise<CommandResult> {
  const directory = dirname(socketPath)
  const env = { PATH: process.env.PATH, HOME: directory, DOCKER_HOST: `unix://${socketPath}`, GOMAXPROCS: '1' }
  try {
    const { stdout, stderr } = await promisify(execFile)(cli.path, words, {
      cwd: directory,
      env,
      timeout: WAIT_LIMIT_MS,
    })
    return { code: 0, out: stdout, err: stderr }
  } catch (error) {
    const { code, stdout, stderr } = error as {
      readonly code: number
      readonly stdout: string
      readonly stderr: string
    }
    return { code, out: stdout, err: stderr }
  }
}
