import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { defineConfig, type Plugin } from 'rolldown'
import { minifySync, transformSync } from 'rolldown/utils'
import packageJson from './package.json' with { type: 'json' }
import { SHELLS } from './source/cli/commands.ts'
import { fillTemplate } from './source/cli/completion-scripts.ts'
import { formatManPage } from './source/cli/man-page.ts'
import { readFont } from './source/demo/pixels/read-font.ts'
import { readScenarioText } from './source/simulator/scenarios/built-in/read-text.ts'
import { SCENARIO_NAMES } from './source/simulator/scenarios/names.ts'

/** dockerode loads these at the start, for ssh, BuildKit and build contexts. swarmtop runs the system's ssh. */
const UNUSED_MODULES = ['ssh2', '@grpc/grpc-js', '@grpc/proto-loader', 'protobufjs', 'tar-fs']

const FAST_SEGMENTER = join(import.meta.dirname, 'source/dashboard/components/text/fast-segmenter.ts')

/** The widgets that the charts use. */
const WIDGETS = ['Node', 'Screen', 'Element', 'Box', 'Text']

const bundleBlessed: Plugin = {
  name: 'bundle-blessed',
  // Charts are drawn in memory, so blessed needs no access to the terminal.
  resolveId: (id, importer = '') =>
    importer.includes('/blessed/lib/') && /^\.\.?\/(program|tput)$/.test(id) ? '\0empty' : null,
  load: id => (id === '\0empty' ? 'module.exports = {}' : null),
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
const packFont: Plugin = {
  name: 'pack-font',
  load(id) {
    if (!id.endsWith('/source/demo/pixels/read-font.ts')) return null
    const packed = brotliCompressSync(JSON.stringify(readFont())).toString('base64')
    return `import { brotliDecompressSync } from 'node:zlib'
      export const readFont = () => JSON.parse(brotliDecompressSync(Buffer.from('${packed}', 'base64')))`
  },
}

const FONT_PACKAGE = join(import.meta.dirname, 'node_modules/dejavu-fonts-ttf')

const rewriteChunks: Plugin = {
  name: 'rewrite-chunks',
  generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk') continue
      // Node 12, which Ubuntu 22.04 has, must parse the start to print that it is too old.
      if (['cli', 'rolldown-runtime'].includes(chunk.name)) {
        const { code } = transformSync(chunk.fileName, chunk.code, { target: 'es2018' })
        chunk.code = minifySync(chunk.fileName, code, { compress: { target: 'es2018' } }).code
      }
      // With one character outside ASCII, V8 would use two bytes for each character of the file.
      chunk.code = chunk.code.replace(/[^\0-\x7f]/g, unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    }
  },
}

const addFiles: Plugin = {
  name: 'add-files',
  generateBundle(_, bundle) {
    const add = (fileName: string, source: string) => this.emitFile({ type: 'asset', fileName, source })
    // The package itself consists of ES modules.
    add('package.json', '{ "type": "commonjs" }\n')
    for (const name of SCENARIO_NAMES) add(`scenarios/${name}.yaml`, readScenarioText(name))
    // https://reproducible-builds.org/specs/source-date-epoch
    const { SOURCE_DATE_EPOCH: epoch } = process.env
    add('swarmtop.1', formatManPage(packageJson, epoch === undefined ? new Date() : new Date(Number(epoch) * 1000)))
    for (const shell of SHELLS) {
      const file = `completion/swarmtop.${shell}`
      add(file, fillTemplate(shell, readFileSync(join(import.meta.dirname, 'source/cli', file), 'utf8')))
    }
    const modules = Object.values(bundle).flatMap(output => (output.type === 'chunk' ? output.moduleIds : []))
    const packages = new Set(modules.flatMap(id => /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? []))
    add('licences.txt', [...packages, FONT_PACKAGE].map(formatLicence).join('\n'))
  },
}

/** meow bundles other packages itself and lists their licences in a file of its own. */
const LICENCES = ['[Ll][Ii][Cc][Ee][Nn][CcSs][Ee]*', 'build/licenses.md']

function formatLicence(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const files = globSync(LICENCES, { cwd: folder })
  const terms = files.length === 0 ? [license] : files.map(file => readFileSync(join(folder, file), 'utf8').trim())
  return `# ${name} ${version}\n\n${terms.join('\n\n')}\n`
}

const OUTPUT = {
  dir: 'dist',
  format: 'cjs',
  dynamicImportInCjs: false,
  minify: true,
  chunkFileNames: '[name]-[hash].js',
  // Node 12 can't `require` a name with this prefix.
  paths: (id: string) => id.replace(/^node:/, ''),
} as const

/** Each file takes time to find, so the start has few of them. All other files are loaded when they are needed. */
const START = { groups: [{ name: 'main', test: /\/source\/cli\/main\.ts$/ }] }

/**
 * Ink's index only exports other files. Knowing that, the bundler gives the screens `<Box>` and `<Text>` without the
 * renderer and yoga, which commands such as `status` do not need.
 */
const INK_INDEX = /\/node_modules\/ink\/build\/index\.js$/

export default defineConfig([
  {
    input: { cli: 'source/cli.ts' },
    platform: 'node',
    output: { ...OUTPUT, cleanDir: true, codeSplitting: START },
    resolve: { alias: Object.fromEntries(UNUSED_MODULES.map(name => [name, false])) },
    treeshake: { moduleSideEffects: [{ test: INK_INDEX, sideEffects: false }] },
    transform: {
      define: { 'process.env.NODE_ENV': '"production"' },
      inject: { 'Intl.Segmenter': [FAST_SEGMENTER, 'FastSegmenter'] },
    },
    plugins: [bundleBlessed, packFont, rewriteChunks, addFiles],
  },
  // The worker thread is a bundle of its own. Code shared with the dashboard would be a further file for the start.
  { input: { 'plan-worker': 'source/planning/worker.ts' }, platform: 'node', output: OUTPUT },
])
