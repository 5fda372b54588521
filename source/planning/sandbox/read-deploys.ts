import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { isJsonObject, type JsonObject } from '../../basics/objects.ts'
import { readStackSection } from '../../files/stack-files.ts'
import { isDeployCommand } from '../../operations/commands/plannable-command.ts'
import { maskSetting } from '../../swarm/masking/mask-text.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import type { StackNetwork, StackService } from '../commands/find-advice.ts'

/** `words`: those after `docker` and its own options. Other commands than a deploy have no services. */
export async function readDeployedServices(
  words: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<readonly StackService[]> {
  const { stack, paths, entries } = await readDeploy(words, 'services')
  // Compose reads it from the working folder, or from that of the first file.
  const hasEnvFile = ['.', dirname(paths[0] ?? '')].some(folder => existsSync(join(folder, '.env')))
  return entries.map(({ name, parts, values }) => ({
    name: `${stack}_${name}`,
    ignoredKeys: parts.flatMap(settings => Object.keys(settings).filter(key => IGNORED_KEYS.has(key))),
    relativePaths: values.flatMap(({ path, text }) => (path[0] === 'volumes' && RELATIVE_PATH.test(text) ? text : [])),
    emptyVariables: values.flatMap(value => findEmptyVariables(value, environment)),
    hasEnvFile,
    interpolatedNames: values.flatMap(({ path: [key, variable = ''], text }) =>
      key === 'environment' && text.includes('$') ? variable : [],
    ),
  }))
}

/** The networks that a deploy creates if they are missing. */
export async function readDeployedNetworks(
  words: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<readonly StackNetwork[]> {
  const { stack, entries } = await readDeploy(words, 'networks')
  const fill = (text: string): string =>
    text.replaceAll(VARIABLE, (_, braced, fallback = '', bare) => environment[braced ?? bare] || fallback)
  return entries
    .filter(({ parts }) => !parts.some(({ external }) => external))
    .map(({ name, values }) => ({
      name: fill(values.find(({ path }) => path.join() === 'name')?.text ?? `${stack}_${name}`),
      options: values.flatMap(({ path: [section = '', ...rest], text }): StackNetwork['options'] => {
        const [key, value] = [rest.at(-1) ?? section, fill(text)]
        if (section === 'attachable' || section === 'internal')
          return [[key, String(/^(?:true|y|yes|on)$/i.test(value))]]
        return section === 'driver' || section === 'driver_opts' || key === 'subnet' ? [[key, value]] : []
      }),
    }))
}

/** `$NAME`, or a name in braces with an optional default. */
const VARIABLE = /\$\{(\w+)(?::?-([^}]*))?[^}]*\}|\$(\w+)/g

/** An entry of a section. `parts`: its settings in each file. `values`: those that count in the end. */
type FileEntry = { readonly name: string; readonly parts: readonly JsonObject[]; readonly values: readonly FileValue[] }

/** A file that is gone or was a pipe is left out. */
async function readDeploy(
  words: readonly string[],
  section: 'services' | 'networks',
): Promise<{ stack: string; paths: readonly string[]; entries: readonly FileEntry[] }> {
  const args = isDeployCommand(words) ? words.slice(2) : []
  const { values: options, positionals } = parseArgs({ args, options: OPTIONS, strict: false })
  const paths = (options['compose-file'] ?? []).flatMap(list => String(list).split(','))
  const files = await Promise.all(paths.map(path => readStackSection(path, section)))
  const entries = [...Map.groupBy(files.flat(), ([name]) => name)].map(([name, found]) => {
    const parts = found.map(([, settings]) => settings)
    // A later file replaces the values of an earlier one.
    const byPath = new Map(parts.flatMap(part => listValues(part)).map(value => [value.path.join('\0'), value]))
    return { name, parts, values: [...byPath.values()] }
  })
  return { stack: positionals.at(-1) ?? '', paths, entries }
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

const RELATIVE_PATH = /^(?:[.~]|\$\{?PWD\b)/

/** A text in the settings of an entry. `path` has the name of a variable or label, and the target of a mount. */
type FileValue = { readonly path: readonly string[]; readonly text: string }

function listValues(value: unknown, path: readonly string[] = []): readonly FileValue[] {
  if (typeof value !== 'object' || value === null) return [{ path, text: String(value ?? '') }]
  if (path.length === MAX_DEPTH) return []
  const entries = Array.isArray(value)
    ? value.map((item, index) => nameItem(item, index, path.at(-1)))
    : Object.entries(value)
  return entries.flatMap(([key, inner]) => listValues(inner, [...path, key]))
}

/** Ends a structure that an alias has made circular. */
const MAX_DEPTH = 6

function nameItem(item: unknown, index: number, list: string | undefined): readonly [name: string, value: unknown] {
  if (list === 'volumes') return readMount(item)
  const [, name, value] = ((list === 'environment' || list === 'labels') && /^([^=$]+)=(.*)$/s.exec(String(item))) || []
  return name === undefined ? [String(index), item] : [name, value]
}

function readMount(mount: unknown): readonly [target: string, source: string] {
  if (!isJsonObject(mount)) {
    const [source = '', target] = String(mount).split(/:(?![^{]*\})/)
    return target === undefined ? [source, ''] : [target, source]
  }
  const source = asText(mount.source)
  return [asText(mount.target), mount.type === 'bind' && /^\w(?!:)/.test(source) ? `./${source}` : source]
}

/**
 * Finds the variables without a value and without a default. A `$` inside a password also starts a variable, so only the
 * key is named where the name may be part of one.
 */
function findEmptyVariables({ path, text }: FileValue, environment: NodeJS.ProcessEnv): readonly string[] {
  const key = path.findLast(part => !/^\d+$/.test(part)) ?? ''
  return [...text.matchAll(/\$(?:\$|\{(\w+)\}|\{[^}]*\}|([a-z_]\w*))/gi)].flatMap(([found, braced, bare]) => {
    const name = braced ?? bare
    if (name === undefined || environment[name]) return []
    const isPublic = /^[A-Z_\d]+$/.test(name) && (found === text || maskSetting(key, text).includes(found))
    return braced !== undefined || isPublic ? `$${name}` : `a variable in ${key}`
  })
}
