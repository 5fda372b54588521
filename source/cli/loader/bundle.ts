import { openSync, readdirSync, readFileSync, watchFile } from 'node:fs'
import { createRequire, Module } from 'node:module'
import { dirname, join } from 'node:path'
import { borrowContent, type CompileCache, type SaveCompileCache } from './compile-cache.ts'

/** The code of the running version of swarmtop. */
export type Bundle = {
  readonly readCode: (name: string) => string
  /** Calls the listener when other code is installed or swarmtop is removed, and when this code is back. */
  readonly watch: (listener: (isReplaced: boolean) => void) => void
}

/** The commands get this from the start of the program. */
export type Start = {
  /** `null` if the source runs without a build. */
  readonly bundle: Bundle | null
  /** For commands that run until they are ended, perhaps by a kill. */
  readonly saveCompileCache: SaveCompileCache
}

/** Names the main file by a hash, which depends on all files that it loads. */
const ENTRY = 'cli.js'

/**
 * Opens all code in the folder, and lets `require` load it from these open files. Most code is loaded on its first use,
 * which may be in the middle of a maintenance, and after an upgrade has deleted it. An open file can still be read then.
 */
export function openBundle(folder: string, compile: CompileCache['compile']): Bundle {
  const files = readdirSync(folder)
    .filter(name => name.endsWith('.js'))
    .map(name => join(folder, name))
  const descriptors = new Map(files.map(file => [file, openSync(file, 'r')]))
  const entry = join(folder, ENTRY)
  const nodeRequire = createRequire(entry)
  const loadOtherFile = nodeRequire.extensions['.js']
  nodeRequire.extensions['.js'] = (module, file) => (dirname(file) === folder ? run : loadOtherFile)(module, file)
  return { readCode, watch }

  function run(module: Module, file: string): void {
    compile(file, descriptorOf(file)).runInThisContext()(module.exports, requireOpenFile, module, file, folder)
  }

  /** Node's `require` would look for the file in the folder. */
  function requireOpenFile(id: string): unknown {
    if (!id.startsWith('./')) return nodeRequire(id)
    const file = join(folder, id)
    const loaded = nodeRequire.cache[file]
    if (loaded !== undefined) return loaded.exports
    const module = new Module(file)
    nodeRequire.cache[file] = module
    run(module, file)
    module.loaded = true
    return module.exports
  }

  function descriptorOf(file: string): number {
    const descriptor = descriptors.get(file)
    if (descriptor === undefined) throw new Error(`${file} is missing: install swarmtop again`)
    return descriptor
  }

  function readCode(name: string): string {
    return borrowContent(descriptorOf(join(folder, name)), String)
  }

  function watch(listener: (isReplaced: boolean) => void): void {
    const running = readCode(ENTRY)
    // `fs.watch` would follow the old folder, which npm renames.
    watchFile(entry, { persistent: false, interval: 2_000 }, () => listener(!hasContent(entry, running)))
  }
}

function hasContent(file: string, content: string): boolean {
  try {
    return readFileSync(file, 'utf8') === content
  } catch {
    return false
  }
}
