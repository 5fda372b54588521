import { readdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import type { Plugin } from 'rolldown'
import { readFont } from '../demo/pixels/read-font.ts'

/** patch-package changes only the top copy of a package. npm adds another one for each library that needs another version. */
export function refuseUnpatchedCopies(root: string): Plugin {
  const patches = readdirSync(join(root, 'source/patches')).filter(file => file.endsWith('.patch'))
  const names = patches.map(file => file.slice(0, file.indexOf('+')))
  const top = realpathSync(join(root, 'node_modules'))
  return {
    name: 'refuse-unpatched-copies',
    moduleParsed({ id }) {
      const name = names.find(one => id.includes(`/node_modules/${one}/`) && !id.startsWith(`${top}/${one}/`))
      if (name !== undefined) this.error(`${id} is an unpatched copy of ${name}: see source/patches/readme.md`)
    },
  }
}

/** dockerode loads these at the start, for ssh, BuildKit and build contexts. swarmtop runs the system's ssh. */
const UNUSED_MODULES = ['ssh2', '@grpc/grpc-js', '@grpc/proto-loader', 'protobufjs', 'tar-fs']

export const trimDockerode: Plugin = {
  name: 'trim-dockerode',
  resolveId: id => (UNUSED_MODULES.includes(id) ? EMPTY_MODULE : null),
  load: loadEmptyModule,
}

/**
 * With `DEBUG`, docker-modem would print the engine's answers: unmasked, with their control characters, and across the
 * screen. yaml has two such variables. They can't be unset, because the user's commands inherit the environment.
 */
export const removeDebugOutput: Plugin = {
  name: 'remove-debug-output',
  resolveId: id => (id === 'debug' ? '\0debug' : null),
  load: id => (id === '\0debug' ? 'module.exports = () => () => {}' : null),
  transform: (code, id) =>
    id.includes('/node_modules/yaml/') ? code.replace(/\w+\.env\.LOG_(STREAM|TOKENS)/g, 'false') : null,
}

/** The widgets that the charts use. */
const WIDGETS = ['Node', 'Screen', 'Element', 'Box', 'Text']

export const bundleBlessed: Plugin = {
  name: 'bundle-blessed',
  // Charts are drawn in memory, so blessed needs no access to the terminal.
  resolveId: (id, importer = '') =>
    importer.includes('/blessed/lib/') && /^\.\.?\/(program|tput)$/.test(id) ? EMPTY_MODULE : null,
  load: loadEmptyModule,
  transform(code, id) {
    // blessed computes the paths of its widgets at run time, so the bundler can't find them.
    if (id.endsWith('/blessed/lib/widget.js')) return WIDGETS.map(exportWidget).join('\n')
    if (!/\/(ansi-term|drawille[\w-]*)\/index\.js$/.test(id)) return null
    // The canvases use octal escapes, which strict mode forbids, and `new Buffer`, for which Node prints a warning.
    return code.replaceAll('\\033', '\\x1b').replaceAll('new Buffer(', 'Buffer.alloc(')
  },
}

function exportWidget(name: string): string {
  const file = name.toLowerCase()
  return `exports.${name} = exports.${file} = require('./widgets/${file}')`
}

/** The bundle gets the outlines of the characters, instead of the code that reads them from the font's files. */
export const packFont: Plugin = {
  name: 'pack-font',
  load(id) {
    if (!id.endsWith('/source/demo/pixels/read-font.ts')) return null
    const packed = brotliCompressSync(JSON.stringify(readFont())).toString('base64')
    return `import { brotliDecompressSync } from 'node:zlib'
      export const readFont = () => JSON.parse(brotliDecompressSync(Buffer.from('${packed}', 'base64')))`
  },
}

const EMPTY_MODULE = '\0empty'

function loadEmptyModule(id: string): string | null {
  return id === EMPTY_MODULE ? 'module.exports = {}' : null
}
