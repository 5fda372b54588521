import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { OutputOptions, Plugin } from 'rolldown'
import { minifySync, transformSync } from 'rolldown/utils'
import packageJson from '../../package.json' with { type: 'json' }
import { SECOND_MS } from '../basics/time-units.ts'
import { DASHBOARD_NAMES } from '../cli/configuration/dashboard-names.ts'
import { COMPLETION_SHELLS } from '../cli/parser/commands.ts'
import { readScenarioText } from '../simulator/scenarios/built-in/read-text.ts'
import { SCENARIO_NAMES } from '../simulator/scenarios/names.ts'
import { fillTemplate } from './completion-scripts.ts'
import { formatManPage } from './man-page.ts'

/** A crash report needs the names of functions. */
const keepNames = { function: true, class: true }

export const OUTPUT: OutputOptions = {
  dir: 'dist',
  format: 'cjs',
  dynamicImportInCjs: false,
  comments: { annotation: false, jsdoc: false },
  minify: { compress: { keepNames }, mangle: { keepNames }, codegen: { removeWhitespace: true } },
  chunkFileNames: '[name]-[hash].js',
  // Node 12 can't `require` a name with this prefix.
  paths: id => id.replace(/^node:/, ''),
}

export const rewriteChunks: Plugin = {
  name: 'rewrite-chunks',
  generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk') continue
      // Node 12, which Ubuntu 22.04 has, must parse the start to print that it is too old.
      if (['cli', 'rolldown-runtime'].includes(chunk.name)) {
        const { code } = transformSync(chunk.fileName, chunk.code, { target: 'es2018' })
        chunk.code = minifySync(chunk.fileName, code, { compress: { target: 'es2018', keepNames }, mangle: false }).code
      }
      // With one character outside ASCII, V8 would use two bytes for each character of the file.
      chunk.code = chunk.code.replace(/[^\0-\x7f]/g, unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    }
  },
}

export const inlineDashboardNames: Plugin = {
  name: 'inline-dashboard-names',
  load: id =>
    id.endsWith('/source/cli/configuration/dashboard-names.ts')
      ? `export const DASHBOARD_NAMES = ${JSON.stringify(DASHBOARD_NAMES)}`
      : null,
}

const EXIT_CODES_FILE = join(import.meta.dirname, '../basics/exit-codes.ts')
const EXIT_CODES_COPY = '\0exit-codes-of-start'

/** A shared module would make the start load the main file before it checks Node's version, and without the cache. */
export const copyExitCodesForStart: Plugin = {
  name: 'copy-exit-codes-for-start',
  resolveId: { filter: { id: /^\.\/basics\/exit-codes\.ts$/ }, handler: () => EXIT_CODES_COPY },
  load: id => (id === EXIT_CODES_COPY ? { code: readFileSync(EXIT_CODES_FILE, 'utf8'), moduleType: 'ts' } : null),
}

export const addFiles: Plugin = {
  name: 'add-files',
  generateBundle() {
    const add = (fileName: string, source: string) => this.emitFile({ type: 'asset', fileName, source })
    // The package itself consists of ES modules.
    add('package.json', '{ "type": "commonjs" }\n')
    for (const name of SCENARIO_NAMES) add(`scenarios/${name}.yaml`, readScenarioText(name))
    // https://reproducible-builds.org/specs/source-date-epoch
    const { SOURCE_DATE_EPOCH: epoch } = process.env
    add(
      'swarmtop.1',
      formatManPage(packageJson, epoch === undefined ? new Date() : new Date(Number(epoch) * SECOND_MS)),
    )
    for (const shell of COMPLETION_SHELLS) {
      const file = `completion/swarmtop.${shell}`
      add(file, fillTemplate(shell, readFileSync(join(import.meta.dirname, file), 'utf8')))
    }
  },
}
