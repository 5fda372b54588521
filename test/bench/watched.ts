import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import { run } from '../real-engines/lab/commands.ts'
import type { World } from './figures.ts'
import { SCREEN } from './settings.ts'

/** A swarm that is looked at, real or simulated. */
export type Watched = {
  readonly socket: string
  readonly world: World
  readonly isReal?: true
  readonly serviceNames: readonly string[]
  /** A node that may be paused. */
  readonly worker: string
}

/** The first answer of a hundred thousand tasks takes its time. */
export const LIMIT_MS = 300_000

type Start = {
  readonly program?: string
  /** Node's. */
  readonly options?: readonly string[]
  /** The dashboard's. */
  readonly flags?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

export const SHOWS_SERVICES = /svc0*1\b/
export const SHOWS_ALL = /● live[\s\S]*svc0*1\b/

export function startDashboard(
  { socket }: Pick<Watched, 'socket'>,
  { program = 'dist/cli.js', options = [], flags = [], env = {} }: Start = {},
): Terminal {
  const command = [process.execPath, ...options, program, '--host', `unix://${socket}`, ...flags]
  return openTerminal({ ...SCREEN, command, env })
}

/** Resolves when the swarm is on the screen, with its tasks. */
export async function openDashboard(watched: Watched, start: Start = {}): Promise<Terminal> {
  const terminal = startDashboard(watched, start)
  await terminal.waitForScreen(SHOWS_ALL, { limitMs: LIMIT_MS })
  return terminal
}

export const startDockerLoop = (watched: Watched): Terminal =>
  openTerminal({ ...SCREEN, command: dockerLoop(watched), env: { DOCKER_HOST: `unix://${watched.socket}` } })

/** What a person would type instead; its engine is named by `DOCKER_HOST`. */
export const dockerLoop = ({ serviceNames }: Watched): readonly string[] => [
  ...['watch', '-n1'],
  `docker node ls; docker service ls; docker service ps ${serviceNames.join(' ')}`,
]

export const docker = ({ socket }: Watched, ...args: readonly string[]): Promise<string> =>
  run('docker', ['--host', `unix://${socket}`, ...args], LIMIT_MS)
