#!/usr/bin/env node
import { EXIT_UNSUPPORTED_SYSTEM } from './basics/exit-codes.ts'
import { openBundle } from './cli/loader/bundle.ts'
import { openCacheFolder } from './cli/loader/cache-folder.ts'
import { checkNodeVersion, checkPlatform, hasHome } from './cli/loader/check-system.ts'
import { openCompileCache } from './cli/loader/compile-cache.ts'

const message = checkPlatform(process.platform) ?? checkNodeVersion(process.versions.node, process.argv.slice(1))
if (message !== null) {
  process.stderr.write(message)
  process.exit(EXIT_UNSUPPORTED_SYSTEM)
}
if (!hasHome()) process.env.HOME = '/'
const { compile, save: saveCompileCache } = openCompileCache(openCacheFolder(process.env))
const bundle = openBundle(import.meta.dirname, compile)
// A static import would be loaded before the checks, and without the cache.
import('./cli/main.ts').then(({ main }) => main(process.argv.slice(2), { bundle, saveCompileCache }))
