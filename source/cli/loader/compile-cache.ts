import { closeSync, fstatSync, openSync, readSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { Script } from 'node:vm'
import zlib from 'node:zlib'

/** `isComplete`: all code for a frame with data has run. Such bytecode replaces that of shorter runs. */
export type SaveCompileCache = (isComplete: boolean) => void

export type CompileCache = {
  /** Compiles an open file of the bundle to a script that returns the function of a CommonJS module. */
  readonly compile: (file: string, descriptor: number) => Script
  /**
   * Call this when the start is over, and before any flag of V8 is changed: V8 refuses bytecode from a process with other
   * flags. Otherwise it is called on exit. Later files are compiled without the cache.
   */
  readonly save: SaveCompileCache
}

/**
 * Compiles the files of the bundle with the bytecode of an earlier run, if there is a `folder` for it. Node's own compile
 * cache stores a file as it is before it runs, without the functions that V8 compiles at their first call. Compiling
 * them takes longer than all other work for the first frame.
 */
export function openCompileCache(folder: string | null): CompileCache {
  const loaded: CompiledFile[] = []
  const nodeBuild = identifyNodeBuild()
  let isSaved = false
  process.on('exit', () => save(false))
  return { compile, save }

  function compile(filename: string, descriptor: number): Script {
    const source = borrowContent(descriptor, content => wrapModule(content, nodeBuild))
    if (folder === null || isSaved) return new Script(source.text, { filename })
    const compiled = compileWithCache(filename, source, join(folder, nameCacheFile(filename)))
    loaded.push(compiled)
    return compiled.script
  }

  function save(isComplete: boolean): void {
    isSaved = true
    for (const file of loaded.splice(0)) {
      if (file.cached === 'nothing' || (file.cached === 'part' && isComplete)) writeCacheFile(file, isComplete)
    }
  }
}

/** V8 accepts bytecode from another build of Node with the same V8 version, and then runs it wrongly or crashes. */
function identifyNodeBuild(): string {
  const binary = statSync(process.execPath, { throwIfNoEntry: false })
  return `${process.version} ${binary?.size} ${binary?.mtimeMs}`
}

type ModuleSource = { readonly text: string; readonly checksum: number }

/** The build writes only ASCII. */
const wrapModule = (content: Buffer, nodeBuild: string): ModuleSource => ({
  text: `(function (exports, require, module, __filename, __dirname) {${content.toString('latin1')}\n})`,
  checksum: zlib.crc32(content, zlib.crc32(nodeBuild)),
})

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
 * A cache file has a checksum of Node's build, the source and the bytecode, because V8 checks too little. Then follow
 * `isComplete` as a number, and the bytecode.
 */
const COMPLETE_AT = 4
const BYTECODE_AT = 8

function compileWithCache(filename: string, { text, checksum }: ModuleSource, cacheFile: string): CompiledFile {
  const file = { cacheFile, sourceChecksum: checksum }
  let descriptor: number | null = null
  try {
    descriptor = openSync(cacheFile, 'r')
    return borrowContent(descriptor, content => {
      const cachedData = content.subarray(BYTECODE_AT)
      if (content.readUInt32LE() !== zlib.crc32(cachedData, checksum)) throw new Error('The cache is out of date')
      const script = new Script(text, { filename, cachedData })
      return { ...file, script, cached: script.cachedDataRejected ? 'nothing' : content[COMPLETE_AT] ? 'all' : 'part' }
    })
  } catch {
    return { ...file, script: new Script(text, { filename }), cached: 'nothing' }
  } finally {
    if (descriptor !== null) closeSync(descriptor)
  }
}

/**
 * Reads an open file for the time of a call. A resizable buffer does not come from malloc. Once glibc's malloc has freed
 * a block of this size, it keeps several megabytes of free memory for the rest of the run.
 */
export function borrowContent<T>(descriptor: number, use: (content: Buffer) => T): T {
  const { size } = fstatSync(descriptor)
  const memory = new ArrayBuffer(size, { maxByteLength: size })
  try {
    const content = Buffer.from(memory, 0, size)
    return use(content.subarray(0, readSync(descriptor, content, { position: 0 })))
  } finally {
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
