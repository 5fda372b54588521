import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { isJsonObject } from '../../basics/objects.ts'
import { readStackServices } from '../../files/stack-files.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import type { StackService } from '../commands/find-advice.ts'
import type { DeployCall } from './wrappers.ts'

/** Reads the stack files of the deploys that a command has run. A file that is gone or was a pipe is left out. */
export async function readDeployedServices(calls: readonly DeployCall[]): Promise<readonly StackService[]> {
  return (await Promise.all(calls.map(readDeploy))).flat()
}

async function readDeploy({ folder, variables, words }: DeployCall): Promise<readonly StackService[]> {
  const { values, positionals } = parseArgs({ args: [...words], options: OPTIONS, strict: false })
  const paths = (values['compose-file'] ?? []).flatMap(list => String(list).split(','))
  const files = await Promise.all(paths.map(path => readStackServices(resolve(folder, path))))
  return files.flat().map(([name, settings]) => ({
    name: `${positionals.at(-1)}_${name}`,
    ignoredKeys: Object.keys(settings).filter(key => IGNORED_KEYS.has(key)),
    relativePaths: [settings.volumes].flat().flatMap(findRelativePath),
    emptyVariables: variables === null ? [] : listTexts(settings).flatMap(text => findEmptyVariables(text, variables)),
  }))
}

/** The options of `docker stack deploy` that take a value. */
const OPTIONS = {
  'compose-file': { type: 'string', short: 'c', multiple: true },
  'resolve-image': { type: 'string' },
  orchestrator: { type: 'string' },
} as const

/**
 * The CLI drops `depends_on` and `tmpfs` without a notice.
 * Source: docker/cli cli/compose/types/types.go (UnsupportedProperties, DeprecatedProperties)
 */
const IGNORED_KEYS: ReadonlySet<string> = new Set(
  `build cgroup_parent cgroupns_mode container_name depends_on devices domainname expose external_links ipc links
  mac_address network_mode pid privileged restart security_opt shm_size tmpfs userns_mode`.split(/\s+/),
)

function findRelativePath(mount: unknown): readonly string[] {
  if (typeof mount === 'string') return /^(?:[.~]|\$\{?PWD\b)[^:]*(?=:)/.exec(mount) ?? []
  const { type, source } = isJsonObject(mount) ? mount : {}
  return type === 'bind' && typeof source === 'string' && !ABSOLUTE_OR_UNKNOWN.test(source) ? [source] : []
}

const ABSOLUTE_OR_UNKNOWN = /^(?:[/\\]|[a-zA-Z]:|\$(?!\{?PWD\b))/

/** `depth` ends a structure that an alias has made circular. */
function listTexts(value: unknown, depth = 0): readonly string[] {
  if (typeof value === 'string') return [value]
  const isOpen = typeof value === 'object' && value !== null && depth < MAX_DEPTH
  return isOpen ? Object.values(value).flatMap(inner => listTexts(inner, depth + 1)) : []
}

const MAX_DEPTH = 6

/**
 * Finds the variables without a value and without a default. A `$` inside a password also starts a variable, so a name
 * is masked unless it is clearly meant as one.
 */
function findEmptyVariables(text: string, variables: ReadonlySet<string>): readonly string[] {
  return [...text.matchAll(/\$(?:\$|\{(\w+)\}|\{[^}]*\}|([a-z_]\w*))/gi)].flatMap(({ 1: braced, 2: bare, index }) => {
    const name = braced ?? bare
    if (name === undefined || variables.has(name)) return []
    return braced !== undefined || (/^[A-Z_]+$/.test(name) && !/\w/.test(text.charAt(index - 1))) ? name : MASK
  })
}
