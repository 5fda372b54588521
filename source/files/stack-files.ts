import { createHash } from 'node:crypto'
import { readFile, stat } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { parse } from 'yaml'
import { isJsonObject, type JsonObject } from '../basics/objects.ts'
import { decodeText } from './read-text-file.ts'

/**
 * A hash of stack files and of the files that they name: those of variables, configs and secrets. The docker CLI
 * reports files that are missing or invalid, so they count as empty here.
 */
export async function digestStackFiles(paths: readonly string[]): Promise<string> {
  const stacks = await Promise.all(paths.map(readRegularFile))
  // The docker CLI resolves all names in the folder of the first file.
  const folder = dirname(paths[0] ?? '')
  const named = await Promise.all(stacks.flatMap(listNamedFiles).map(name => readRegularFile(resolve(folder, name))))
  return [...stacks, ...named]
    .reduce((hash, content) => hash.update(content).update('\0'), createHash('sha256'))
    .digest('hex')
}

export type StackSection = 'services' | 'volumes' | 'networks' | 'secrets' | 'configs'

/** Returns the settings in a section, by name. Variables are not replaced. */
export type StackFile = (section: StackSection) => readonly (readonly [string, JsonObject])[]

/** All sections are empty if the file can't be read. */
export async function readStackFile(path: string): Promise<StackFile> {
  const stack = parseOrNull(await readRegularFile(path))
  return section =>
    Object.entries(fieldOf(stack, section) ?? {}).flatMap(([name, settings]) =>
      isJsonObject(settings) ? [[name, settings] as const] : [],
    )
}

const fieldOf = (value: unknown, name: string): unknown => (isJsonObject(value) ? value[name] : undefined)

/** A pipe or a device is left for the docker CLI to read. */
const readRegularFile = (path: string): Promise<Buffer> =>
  stat(path)
    .then(found => (found.isFile() ? readFile(path) : Buffer.alloc(0)))
    .catch(() => Buffer.alloc(0))

function listNamedFiles(content: Buffer): readonly string[] {
  const stack = parseOrNull(content)
  const collect = (section: string, field: string): readonly unknown[] =>
    Object.values(fieldOf(stack, section) ?? {}).flatMap(entry => fieldOf(entry, field))
  return [...collect('services', 'env_file'), ...collect('configs', 'file'), ...collect('secrets', 'file')].filter(
    name => typeof name === 'string',
  )
}

/** Stack files use anchors and merge keys, which `parseYaml` rejects. */
function parseOrNull(content: Buffer): unknown {
  try {
    return parse(decodeText(content), { merge: true, uniqueKeys: false, logLevel: 'error' })
  } catch {
    return null
  }
}
