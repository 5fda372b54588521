#!/usr/bin/env node
import module from 'node:module'
import { checkNodeVersion } from './cli/check-node-version.ts'
import { openCompileCache } from './cli/compile-cache.ts'
import { prepareEnvironment } from './cli/prepare-environment.ts'

const message = checkNodeVersion(process.versions.node, process.argv.slice(1))
if (message !== null) {
  process.stderr.write(message)
  process.exit(69)
}
// Everything else is imported after this. React and chalk read the environment while they load, and Node caches only
// code that is loaded after the compile cache is enabled.
const userEnvironment = { ...process.env }
prepareEnvironment(process.env, process.argv)
// yoga looks for `fetch` to load its WebAssembly. That alone would load undici, which swarmtop does not use.
Reflect.deleteProperty(globalThis, 'fetch')
const cache = openCompileCache(process.env)
if (cache !== null) module.enableCompileCache?.(cache)
// With an `await` here, Node 12 would print a SyntaxError instead of the message.
import('./cli/main.ts').then(({ main }) => main(process.argv.slice(2), userEnvironment))
