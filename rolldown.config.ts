import { globSync, readFileSync, realpathSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin } from 'rolldown'
import { minifySync, transformSync } from 'rolldown/utils'
import packageJson from './package.json' with { type: 'json' }
import { SHELLS } from './source/cli/commands.ts'
import { fillTemplate } from './source/cli/completion-scripts.ts'
import { formatManPage } from './source/cli/man-page.ts'
import { NARROW } from './source/dashboard/drawing/fast-segmenter.ts'
import { readScenarioText } from './source/simulator/scenarios/built-in/read-text.ts'
import { SCENARIO_NAMES } from './source/simulator/scenarios/names.ts'

/**
 * Modules that libraries load at startup, and that swarmtop never uses. dockerode and docker-modem load an SSH client
 * (swarmtop runs the system's), TLS (swarmtop's own sockets do that), BuildKit sessions and packing of build contexts.
 * These would take most of the time to the first frame.
 */
const UNUSED_MODULES = [
  'https',
  'ssh2',
  '@grpc/grpc-js',
  '@grpc/proto-loader',
  'protobufjs',
  'tar-fs',
  '@balena/dockerignore',
]

/** The same for files of a library, by a part of the importer's path. */
const UNUSED_PARTS: Readonly<Record<string, RegExp>> = {
  // swarmtop draws its charts in memory, and never lets blessed access the terminal.
  '/blessed/lib/': /^\.\.?\/(program|tput)$/,
  // swarmtop makes its calls with dockerode's modem, not with its classes for containers, services and so on.
  '/dockerode/lib/docker.js': /^\.\//,
  '/docker-modem/lib/modem.js': /^\.\/http_duplex$/,
}

const stubUnusedModules: Plugin = {
  name: 'stub-unused-modules',
  resolveId: (id, importer = '') => {
    const isUnusedPart = Object.entries(UNUSED_PARTS).some(([path, ids]) => importer.includes(path) && ids.test(id))
    return isUnusedPart || UNUSED_MODULES.includes(id) ? `\0unused:${id}` : null
  },
  load: id => (id.startsWith('\0unused:') ? 'module.exports = {}' : null),
}

type Patch = readonly [found: string | RegExp, replacement: string]

/** Changes of libraries, by the path of a file in `node_modules`. Each leaves the results of its library as they are. */
const PATCHES: Readonly<Record<string, readonly Patch[]>> = {
  // docker-modem formats each request for its debug log, even if the log is off.
  'docker-modem/lib/modem.js': [["debug('Sending: %s'", "debug.enabled && debug('Sending: %s'"]],
  // meow prepares to find, parse and normalize a package.json while it loads. swarmtop passes it a correct one.
  'meow/build/dependencies.js': [
    ['var normalizeExports = requireNormalize();', 'var normalizeExports = {};'],
    ['var libExports = requireLib$1();', 'var libExports = {};'],
    ['promisify(execFile);', ';'],
  ],
  'string-width/index.js': [
    // Every frame contains line or block characters. Splitting such a text into graphemes is slow.
    ['/^[\\u0020-\\u007E]*$/.test(string)', `/^[\\u0020-\\u007E${NARROW}]*$/.test(string)`],
    // This expression contains every emoji. It is compiled when it is first needed.
    [
      'const rgiEmojiRegex = /^\\p{RGI_Emoji}$/v;',
      'let emoji; const rgiEmojiRegex = { test: segment => (emoji ??= /^\\p{RGI_Emoji}$/v).test(segment) };',
    ],
  ],
  // Ink parses all texts again for every frame, though most have not changed. It caches only their widths itself.
  'ink/build/sanitize-ansi.js': [
    [
      'export default sanitizeAnsi;',
      `import QuickLRU from 'quick-lru';
      const sanitized = new QuickLRU({ maxSize: 128 });
      export default text => {
        if (!sanitized.has(text)) sanitized.set(text, sanitizeAnsi(text));
        return sanitized.get(text);
      };`,
    ],
  ],
  // Ink also builds an object for each cell of every frame. Whole lines that have not changed need none.
  'ink/build/output.js': [
    [
      'export default class Output {',
      `let lastLines = new Map();
      export default class OutputOfLines {
        #texts = [];
        constructor({ width, height }) { Object.assign(this, { width, height }); }
        write(x, y, text) { this.#texts[y] = text; }
        get() {
          const lines = new Map();
          const output = Array.from({ length: this.height }, (_, y) => {
            const text = this.#texts[y] ?? '';
            lines.set(text, lines.get(text) ?? lastLines.get(text) ?? this.#render(text));
            return lines.get(text);
          }).join('\\n');
          lastLines = lines;
          return { output, height: this.height };
        }
        #render(text) {
          const line = new Output({ width: this.width, height: 1 });
          line.write(0, 0, text, { transformers: [] });
          return line.get().output;
        }
      }
      class Output {`,
    ],
  ],
  // The compile cache needs CommonJS, which has no `await` outside functions. Ink has one for React's developer tools.
  'ink/build/reconciler.js': [[/process\.env\['DEV'\] === 'true'/g, 'false']],
  // yoga has one for its WebAssembly, which is a file of its own instead of a text in the code.
  'yoga-layout/dist/src/index.js': [
    [
      'const Yoga = wrapAssembly(await loadYoga());',
      `import { readFileSync } from 'node:fs';
      const compiled = new WebAssembly.Module(readFileSync(new URL('yoga.wasm', import.meta.url)));
      const library = { instantiateWasm: (imports, done) => done(new WebAssembly.Instance(compiled, imports)) };
      loadYoga(library);
      const Yoga = wrapAssembly(library);`,
    ],
  ],
}

const MODULES = realpathSync(new URL('node_modules', import.meta.url))

const patchLibraries: Plugin = {
  name: 'patch-libraries',
  transform(code, id) {
    const patches = Object.entries(PATCHES).find(([file]) => id === join(MODULES, file))?.[1]
    return patches?.reduce((patched, [found, replacement]) => {
      const next = patched.replaceAll(found, () => replacement)
      if (next === patched) throw new Error(`${id} has changed: check if it still needs the patch for ${found}`)
      return next
    }, code)
  },
}

const EMBEDDED_WASM = /(?<=data:application\/octet-stream;base64,)[\w+/=]{100,}/

const extractYoga: Plugin = {
  name: 'extract-yoga',
  transform(code, id) {
    if (!id.endsWith('/yoga-wasm-base64-esm.js')) return null
    const [base64] = EMBEDDED_WASM.exec(code) ?? this.error('yoga has changed: check where its WebAssembly is')
    this.emitFile({ type: 'asset', fileName: 'yoga.wasm', source: Buffer.from(base64, 'base64') })
    return code.replace(base64, '')
  },
}

/** Loading these modules of Node would take a tenth of the time to the first frame. */
const LAZY_BUILTINS = ['child_process', 'crypto', 'fs/promises', 'stream/promises', 'util', 'v8']

/** All other modules lose their `node:`, which Node 12 can't `require`. */
const loadBuiltinsLazily: Plugin = {
  name: 'load-builtins-lazily',
  resolveId: id => {
    if (!isBuiltin(id)) return null
    const name = id.replace('node:', '')
    return LAZY_BUILTINS.includes(name) ? `\0lazy:${name}` : { id: name, external: true }
  },
  // The bundler's copy of a module keeps its prototype.
  load: id =>
    id.startsWith('\0lazy:')
      ? `module.exports = Object.create(new Proxy({}, {
          get: (_, name) => process.getBuiltinModule('${id.slice('\0lazy:'.length)}')[name],
        }))`
      : null,
}

const FAST_SEGMENTER = fileURLToPath(new URL('source/dashboard/drawing/fast-segmenter.ts', import.meta.url))

/** The widgets that the charts of blessed-contrib use. */
const WIDGETS = ['Node', 'Screen', 'Element', 'Box', 'Text']

/** blessed computes the paths of its widgets at run time, so the bundler can't find them. */
const nameWidgets: Plugin = {
  name: 'name-widgets',
  transform: (_, id) => {
    if (!id.endsWith('/blessed/lib/widget.js')) return null
    return WIDGETS.map(name => {
      const file = name.toLowerCase()
      return `exports.${name} = exports.${file} = require('./widgets/${file}')`
    }).join('\n')
  },
}

/**
 * The canvases of the charts use octal escapes, which ES modules do not allow, and `new Buffer`, for which Node prints
 * a warning.
 */
const CANVAS_FILES = /\/(ansi-term|drawille[\w-]*)\/index\.js$/

const modernizeCanvases: Plugin = {
  name: 'modernize-canvases',
  transform: (code, id) =>
    CANVAS_FILES.test(id) ? code.replaceAll('\\033', '\\x1b').replaceAll('new Buffer(', 'Buffer.alloc(') : null,
}

/** Node 12, which Ubuntu 22.04 has, can't parse newer code. It would print a SyntaxError instead of the message. */
const supportOldNodes: Plugin = {
  name: 'support-old-nodes',
  generateBundle(_, bundle) {
    for (const output of Object.values(bundle)) {
      if (output.type !== 'chunk' || !['cli', 'rolldown-runtime'].includes(output.name)) continue
      const { code } = transformSync(output.fileName, output.code, { target: 'es2018' })
      output.code = minifySync(output.fileName, code, { compress: { target: 'es2018' } }).code
    }
  },
}

/** If a file contains other characters than ASCII, V8 uses two bytes for each of its characters, which is slower. */
const writeAscii: Plugin = {
  name: 'write-ascii',
  generateBundle(_, bundle) {
    for (const output of Object.values(bundle)) {
      if (output.type === 'chunk') output.code = output.code.replace(/[^\0-\x7f]/g, escapeUnit)
    }
  },
}

const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Puts the built-in scenarios next to the bundle, which reads them. Users can copy them. */
const includeScenarios: Plugin = {
  name: 'include-scenarios',
  generateBundle() {
    for (const name of SCENARIO_NAMES) {
      this.emitFile({ type: 'asset', fileName: `scenarios/${name}.yaml`, source: readScenarioText(name) })
    }
  },
}

/** `swarmtop completion` prints the scripts, and packagers install them and the manual page. */
const writeManuals: Plugin = {
  name: 'write-manuals',
  generateBundle() {
    // Packagers set this variable so that every build is the same:
    // https://reproducible-builds.org/specs/source-date-epoch
    const { SOURCE_DATE_EPOCH } = process.env
    const date = SOURCE_DATE_EPOCH === undefined ? new Date() : new Date(Number(SOURCE_DATE_EPOCH) * 1000)
    this.emitFile({ type: 'asset', fileName: 'swarmtop.1', source: formatManPage(packageJson, date) })
    for (const shell of SHELLS) {
      const template = readFileSync(new URL(`source/cli/completion/swarmtop.${shell}`, import.meta.url), 'utf8')
      this.emitFile({ type: 'asset', fileName: `completion/swarmtop.${shell}`, source: fillTemplate(shell, template) })
    }
  },
}

/** Writes the licences of all packages in the bundle, which must be distributed with their code. */
const writeLicences: Plugin = {
  name: 'write-licences',
  generateBundle(_, bundle) {
    const modules = Object.values(bundle).flatMap(output => (output.type === 'chunk' ? output.moduleIds : []))
    const packages = new Set(modules.flatMap(id => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? []))
    this.emitFile({ type: 'asset', fileName: 'licences.txt', source: [...packages].map(formatLicence).join('\n') })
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

/** The package itself consists of ES modules. */
const declareCommonJs: Plugin = {
  name: 'declare-common-js',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' })
  },
}

const OUTPUT = {
  dir: 'dist',
  format: 'cjs',
  dynamicImportInCjs: false,
  minify: true,
  chunkFileNames: '[name]-[hash].js',
} as const

/**
 * Puts the code for the first frame in one file, because each further file takes time to find. All other files are
 * loaded when they are needed.
 */
const FIRST_FRAME = { groups: [{ name: 'main', test: /\/source\/cli\/main\.ts$/ }] }

/**
 * The worker thread is a bundle of its own. Code shared with the dashboard would be a further file to load for the
 * first frame.
 */
export default defineConfig([
  {
    input: { cli: 'source/cli.ts' },
    platform: 'node',
    output: { ...OUTPUT, cleanDir: true, codeSplitting: FIRST_FRAME },
    transform: {
      define: { 'process.env.NODE_ENV': '"production"' },
      inject: { 'Intl.Segmenter': [FAST_SEGMENTER, 'FastSegmenter'] },
    },
    plugins: [
      stubUnusedModules,
      loadBuiltinsLazily,
      patchLibraries,
      extractYoga,
      declareCommonJs,
      nameWidgets,
      modernizeCanvases,
      writeLicences,
      supportOldNodes,
      includeScenarios,
      writeManuals,
      writeAscii,
    ],
  },
  {
    input: { 'plan-worker': 'source/planning/worker.ts' },
    platform: 'node',
    output: OUTPUT,
  },
])
