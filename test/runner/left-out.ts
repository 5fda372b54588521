import { existsSync, readFileSync } from 'node:fs'
import { playersObstacle } from '../docs/pictures/players-obstacle.ts'
import { dockerClis } from '../helpers/docker-cli/docker-clis.ts'
import { findCommand } from '../real-engines/lab/commands.ts'
import { labObstacle } from '../real-engines/lab/obstacle.ts'
import { registryObstacle } from '../real-engines/lab/registry.ts'
import { needsEngines } from './kinds.ts'

/** Tests that need more than Node, npm and git. */
type Need = {
  readonly what: string
  readonly isNeededBy: (file: string, code: string) => boolean
  /** Why the tests cannot run here; `null` if they can. */
  readonly findObstacle: () => string | null
  /** The files still run, and skip these tests themselves. */
  readonly isOptional?: boolean
}

const NEEDS: readonly Need[] = [
  { what: 'the tests on real engines', isNeededBy: needsEngines, findObstacle: labObstacle },
  {
    what: 'the tests with a registry',
    isNeededBy: (file, code) => needsEngines(file) && code.includes('registry.start('),
    findObstacle: registryObstacle,
  },
  {
    what: 'the tests with TLS certificates',
    isNeededBy: (_, code) => code.includes("servers/certificates.ts'"),
    findObstacle: () => (findCommand('openssl') === null ? 'openssl is missing' : null),
  },
  {
    what: 'the tests that inspect processes',
    isNeededBy: (_, code) => /`\/proc\/\$/.test(code),
    findObstacle: () => (existsSync('/proc/self') ? null : 'this system has no /proc'),
  },
  {
    what: 'the tests with the docker CLI',
    isNeededBy: (file, code) =>
      /^test\/end-to-end\/(docker-and-ssh|walkthroughs)\/[^/]+$/.test(file) || code.includes("docker-clis.ts'"),
    findObstacle: () => (dockerClis().length === 0 ? 'there is no docker on the PATH' : null),
    isOptional: true,
  },
  {
    what: 'the tests with asciinema and a browser',
    isNeededBy: (_, code) => code.includes("players-obstacle.ts'"),
    findObstacle: playersObstacle,
    isOptional: true,
  },
]

/** `reason`: which tests cannot run on this machine, and why. `files` must not be started. */
export type Obstacle = { readonly reason: string; readonly files: readonly string[] }

export function findObstacles(files: readonly string[]): readonly Obstacle[] {
  const sources = files.map(file => ({ file, code: readFileSync(file, 'utf8') }))
  return NEEDS.flatMap(({ what, isNeededBy, findObstacle, isOptional }) => {
    const needing = sources.filter(({ file, code }) => isNeededBy(file, code)).map(({ file }) => file)
    const obstacle = needing.length === 0 ? null : findObstacle()
    return obstacle === null ? [] : [{ reason: `${what}, because ${obstacle}`, files: isOptional ? [] : needing }]
  })
}
