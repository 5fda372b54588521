#!/usr/bin/env node
import { openCacheFolder } from './cli/cache-folder.ts'
import { checkNodeVersion, checkPlatform } from './cli/check-system.ts'
import { enableCompileCache } from './cli/compile-cache.ts'
import { prepareEnvironment } from './cli/prepare-environment.ts'

const message = checkPlatform(process.platform) ?? checkNodeVersion(process.versions.node, process.argv.slice(1))
if (message !== null) {
  process.stderr.write(message)
  process.exit(69)
}
// Everything else is imported after this. React reads the environment while it loads, and the compile cache
// contains only files that are loaded after it.
const userEnvironment = { ...process.env }
prepareEnvironment(process.env)
const cacheFolder = openCacheFolder(process.env)
const saveCompileCache = cacheFolder === null ? () => {} : enableCompileCache(import.meta.dirname, cacheFolder)
import('./cli/main.ts').then(({ main }) => main(process.argv.slice(2), { userEnvironment, saveCompileCache }))
