import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { isJsonObject, type JsonObject } from '../../basics/objects.ts'
import { readStackFile, type StackFile, type StackSection } from '../../files/stack-files.ts'
import { isDeployCommand } from '../../operations/commands/plannable-command.ts'
import { maskSetting } from '../../swarm/masking/mask-text.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import type { StackNetwork, StackService } from '../commands/find-advice.ts'

/** The services in the stack files of a deploy; none for other commands. `words`: those after `docker` and its options. */
export async function readDeployedServices(
  words: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<readonly StackService[]> {
  const { stack, paths, files } = await readDeploy(words)
  // Compose reads `.env` from the working folder, or from that of the first file.
  const hasEnvFile = ['.', dirname(paths[0] ?? '')].some(folder => existsSync(join(folder, '.env')))
  const resources = RESOURCE_SECTIONS.flatMap(section => mergeSection(files, section))
  const listUsedValues = (service: FileEntry): readonly FileValue[] =>
    resources
      .filter(({ section, name }) =>
        listUsedNames(service, section).some(used => fillVariables(used, environment) === name),
      )
      .flatMap(({ values }) => values)
  return mergeSection(files, 'services').map(service => ({
    name: `${stack}_${service.name}`,
    ignoredKeys: service.settingsPerFile.flatMap(settings =>
      Object.keys(settings).filter(key => IGNORED_KEYS.has(key)),
    ),
    relativePaths: listUsedNames(service, 'volumes').filter(source => RELATIVE_PATH.test(source)),
    emptyVariables: [...service.values, ...listUsedValues(service)].flatMap(value =>
      findEmptyVariables(value, environment),
    ),
    hasEnvFile,
    interpolatedNames: service.values.flatMap(({ path: [key, variable = ''], text }) =>
      key === 'environment' && text.includes('$') ? variable : [],
    ),
  }))
}

const RESOURCE_SECTIONS: readonly StackSection[] = ['volumes', 'networks', 'secrets', 'configs']

/** The entries of a section that a service refers to. For volumes, also its paths. */
function listUsedNames({ settingsPerFile, values }: FileEntry, section: StackSection): readonly string[] {
  if (section === 'volumes') return values.flatMap(({ path, text }) => (path[0] === section ? text : []))
  const names = settingsPerFile.flatMap(({ [section]: uses }) => {
    if (Array.isArray(uses)) return uses.map(use => asText(isJsonObject(use) ? use.source : use))
    return isJsonObject(uses) ? Object.keys(uses) : []
  })
  return section === 'networks' && names.length === 0 ? ['default'] : names
}

/** The networks that a deploy creates if they are missing. */
export async function readDeployedNetworks(
  words: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<readonly StackNetwork[]> {
  const { stack, files } = await readDeploy(words)
  const fill = (text: string): string => fillVariables(text, environment)
  return mergeSection(files, 'networks')
    .filter(({ settingsPerFile }) => !settingsPerFile.some(({ external }) => external))
    .map(({ name, values }) => ({
      name: fill(values.find(({ path }) => path.join() === 'name')?.text ?? `${stack}_${name}`),
      options: values.flatMap(({ path: [section = '', ...rest], text }): StackNetwork['options'] => {
        const [key, value] = [rest.at(-1) ?? section, fill(text)]
        if (section === 'attachable' || section === 'internal') return [[key, String(YAML_TRUE.test(value))]]
        return section === 'driver' || section === 'driver_opts' || key === 'subnet' ? [[key, value]] : []
      }),
    }))
}

const YAML_TRUE = /^(?:true|y|yes|on)$/i

/** A service, volume, network, secret or config in the stack files. */
type FileEntry = {
  readonly section: StackSection
  readonly name: string
  readonly settingsPerFile: readonly JsonObject[]
  /** The values after all files are merged. */
  readonly values: readonly FileValue[]
}

/** Reads the stack's name and its files from the command. A file that is gone or was a pipe is left out. */
async function readDeploy(
  words: readonly string[],
): Promise<{ stack: string; paths: readonly string[]; files: readonly StackFile[] }> {
  const args = isDeployCommand(words) ? words.slice(2) : []
  const { values: options, positionals } = parseArgs({ args, options: OPTIONS, strict: false })
  const paths = (options['compose-file'] ?? []).flatMap(list => String(list).split(','))
  return { stack: positionals.at(-1) ?? '', paths, files: await Promise.all(paths.map(readStackFile)) }
}

/** Merges the entries of one section. A later file replaces the values of an earlier one. */
function mergeSection(files: readonly StackFile[], section: StackSection): readonly FileEntry[] {
  const entries = files.flatMap(readSection => readSection(section))
  return [...Map.groupBy(entries, ([name]) => name)].map(([name, found]) => {
    const settingsPerFile = found.map(([, settings]) => settings)
    const byPath = new Map(
      settingsPerFile.flatMap(settings => listValues(settings)).map(value => [value.path.join('\0'), value]),
    )
    return { section, name, settingsPerFile, values: [...byPath.values()] }
  })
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
    ? value.map((item, index) => toKeyedItem(item, index, path.at(-1)))
    : Object.entries(value)
  return entries.flatMap(([key, inner]) => listValues(inner, [...path, key]))
}

/** Ends a structure that an alias has made circular. */
const MAX_DEPTH = 6

/** Gives an item of a list the key by which a later file replaces it: a mount's target, a variable's name, or its index. */
function toKeyedItem(item: unknown, index: number, list: string | undefined): readonly [key: string, value: unknown] {
  if (list === 'volumes') return readMount(item)
  const [, name, value] = ((list === 'environment' || list === 'labels') && ASSIGNMENT.exec(String(item))) || []
  return name === undefined ? [String(index), item] : [name, value]
}

const ASSIGNMENT = /^([^=$]+)=(.*)$/s

function readMount(mount: unknown): readonly [target: string, source: string] {
  if (!isJsonObject(mount)) {
    const [source = '', target] = String(mount).split(COLON_OUTSIDE_VARIABLE)
    return target === undefined ? [source, ''] : [target, source]
  }
  const source = asText(mount.source)
  return [asText(mount.target), mount.type === 'bind' && PATH_WITHOUT_PREFIX.test(source) ? `./${source}` : source]
}

const COLON_OUTSIDE_VARIABLE = /:(?![^{]*\})/
/** `data`, but not `/data`, `./data` or `C:\data`. */
const PATH_WITHOUT_PREFIX = /^\w(?!:)/

/** `$$`, `$NAME`, or a name in braces. Its modifier is a default, as in `:-info`, or makes it required, as in `:?`. */
const VARIABLE = /\$(?:\$|\{(\w+)([^}]*)\}|([a-z_]\w*))/gi
const DEFAULT_VALUE = /^:?-(.*)/s

const fillVariables = (text: string, environment: NodeJS.ProcessEnv): string =>
  text.replaceAll(VARIABLE, (found, braced, modifier = '', bare) =>
    found === '$$' ? '$' : environment[braced ?? bare] || (DEFAULT_VALUE.exec(modifier)?.[1] ?? ''),
  )

/**
 * Finds the variables without a value and without a default. A `$` inside a password also starts a variable, so only the
 * key is named where the name may be part of one.
 */
function findEmptyVariables({ path, text }: FileValue, environment: NodeJS.ProcessEnv): readonly string[] {
  const key = path.findLast(part => !/^\d+$/.test(part)) ?? ''
  return [...text.matchAll(VARIABLE)].flatMap(([found, braced, modifier, bare]) => {
    const name = braced ?? bare
    if (name === undefined || modifier || environment[name]) return []
    const canShowName = /^[A-Z_\d]+$/.test(name) && (found === text || maskSetting(key, text).includes(found))
    return braced !== undefined || canShowName ? `$${name}` : `a variable in ${key}`
  })
}
