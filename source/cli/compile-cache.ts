import { closeSync, fstatSync, openSync, readSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { Script } from 'node:vm'
import zlib from 'node:zlib'

/** `isComplete`: all code for a frame with data has run. Such bytecode replaces that of shorter runs. */
export type SaveCompileCache = (isComplete: boolean) => void

/**
 * Loads the files of the bundle with the bytecode of an earlier run. Node's own compile cache stores a file as it is
 * before it runs, without the functions that V8 compiles at their first call. Compiling them takes longer than all
 * other work for the first frame.
 *
 * Returns a function that writes the cache. Call it when the start is over, and before any flag of V8 is changed: V8
 * refuses bytecode from a process with other flags. Otherwise it is called on exit.
 */
export function enableCompileCache(bundleFolder: string, cacheFolder: string): SaveCompileCache {
  const loaded: CompiledFile[] = []
  const { extensions } = createRequire(bundleFolder)
  const loadWithoutCache = extensions['.js']
  extensions['.js'] = (module, file) => {
    if (dirname(file) !== bundleFolder) return loadWithoutCache(module, file)
    const compiled = compile(file, join(cacheFolder, nameCacheFile(file)))
    loaded.push(compiled)
    compiled.script.runInThisContext()(module.exports, createRequire(file), module, file, bundleFolder)
  }
  const save: SaveCompileCache = isComplete => {
    extensions['.js'] = loadWithoutCache
    for (const file of loaded.splice(0)) {
      if (file.cached === 'nothing' || (file.cached === 'part' && isComplete)) writeCacheFile(file, isComplete)
    }
  }
  process.on('exit', () => save(false))
  return save
}

type CompiledFile = {
  readonly script: Script
  readonly cacheFile: string
  readonly sourceChecksum: number
  readonly cached: 'nothing' | 'part' | 'all'
}

/** Without the hash in the name of the file, so that a new version of swarmtop replaces the cache of the old one. */
const nameCacheFile = (file: string): string =>
  `${basename(file).replace(/(-[\w-]{8})?\.js$/, '')}.node${Number.parseInt(process.versions.node, 10)}`

/**
 * A cache file has a checksum of the source and the bytecode, of which V8 checks only the lengths. Then follow
 * `isComplete` as a number, and the bytecode.
 */
const COMPLETE_AT = 4
const BYTECODE_AT = 8

function compile(filename: string, cacheFile: string): CompiledFile {
  // The build writes only ASCII.
  const code = borrowFile(filename, source => ({ text: source.toString('latin1'), checksum: zlib.crc32(source) }))
  const wrapped = `(function (exports, require, module, __filename, __dirname) {${code.text}\n})`
  const file = { cacheFile, sourceChecksum: code.checksum }
  try {
    return borrowFile(cacheFile, content => {
      const cachedData = content.subarray(BYTECODE_AT)
      if (content.readUInt32LE() !== zlib.crc32(cachedData, code.checksum)) throw new Error('The cache is out of date')
      const script = new Script(wrapped, { filename, cachedData })
      return { ...file, script, cached: script.cachedDataRejected ? 'nothing' : content[COMPLETE_AT] ? 'all' : 'part' }
    })
  } catch {
    return { ...file, script: new Script(wrapped, { filename }), cached: 'nothing' }
  }
}

/**
 * Reads a file for the time of a call. A resizable buffer does not come from malloc. Once glibc's malloc has freed a
 * block of this size, it keeps several megabytes of free memory for the rest of the run.
 */
function borrowFile<T>(file: string, use: (content: Buffer) => T): T {
  const descriptor = openSync(file, 'r')
  const { size } = fstatSync(descriptor)
  const memory = new ArrayBuffer(size, { maxByteLength: size })
  try {
    const content = Buffer.from(memory, 0, size)
    return use(content.subarray(0, readSync(descriptor, content)))
  } finally {
    closeSync(descriptor)
    memory.resize(0)
  }
}

function writeCacheFile({ script, cacheFile, sourceChecksum }: CompiledFile, isComplete: boolean): void {
  const bytecode = script.createCachedData()
  const header = Buffer.alloc(BYTECODE_AT)
  header.writeUInt32LE(zlib.crc32(bytecode, sourceChecksum))
  header[COMPLETE_AT] = Number(isComplete)
  const partFile = `${cacheFile}.${process.pid}`
  try {
    writeFileSync(partFile, Buffer.concat([header, bytecode]), { mode: 0o600 })
    renameSync(partFile, cacheFile)
  } catch {
    // The disk is full or read-only. The next start is slower.
    rmSync(partFile, { force: true })
  }
}
