import { defineConfig } from 'rolldown'
import {
  bundleBlessed,
  packFont,
  refuseUnpatchedCopies,
  removeDebugOutput,
  trimDockerode,
} from './source/build/adapt-libraries.ts'
import { collectNotices } from './source/build/notices.ts'
import { addFiles, copyExitCodesForStart, inlineDashboardNames, OUTPUT, rewriteChunks } from './source/build/output.ts'

/**
 * Each file has these modules with their imports, except for those that an earlier file has. A command loads all screens
 * if one of its modules is left for the last file.
 */
const START_FILES = {
  main: ['cli/main.ts'],
  // For the help, which needs no connection.
  text: ['text/wrap.ts', 'text/tables.ts'],
  connection: [
    'cli/run-configured-command.ts',
    'cli/commands/status/run-status.ts',
    'cli/commands/watch/run-watch.ts',
    // For the configuration.
    'operations/maintenance/node-work.ts',
    // For the simulator.
    'swarm/rules/network-probe.ts',
  ],
  dashboard: ['cli/commands/start-dashboard.ts'],
}

const groups = Object.entries(START_FILES).map(([name, modules]) => ({
  name,
  test: (id: string) => modules.some(module => id.endsWith(`/source/${module}`)),
}))

const notices = collectNotices()
const unpatchedCopies = refuseUnpatchedCopies(import.meta.dirname)

export default defineConfig([
  {
    input: { cli: 'source/cli.ts' },
    platform: 'node',
    // Each file takes time to load, so the start has few of them. All other files are loaded when they are needed.
    output: {
      ...OUTPUT,
      cleanDir: true,
      codeSplitting: { groups },
    },
    // Ink's index only exports other files. Those that swarmtop does not use are left out.
    treeshake: { moduleSideEffects: [{ test: /\/node_modules\/ink\/build\/index\.js$/, sideEffects: false }] },
    // blessed-contrib needs only `max` of lodash, and Node has the streams of which docker-modem brings a copy.
    resolve: { alias: { lodash$: 'lodash/math.js', 'readable-stream': 'stream' } },
    transform: { define: { 'process.env.NODE_ENV': '"production"' } },
    plugins: [
      unpatchedCopies,
      trimDockerode,
      removeDebugOutput,
      bundleBlessed,
      packFont,
      inlineDashboardNames,
      copyExitCodesForStart,
      rewriteChunks,
      addFiles,
      notices,
    ],
  },
  // The worker thread is a bundle of its own. Code shared with the dashboard would be a further file for the start.
  {
    input: { 'plan-worker': 'source/planning/worker.ts' },
    platform: 'node',
    // The names of its functions would add 120 kB, and the dashboard shows only the messages of its errors.
    output: { ...OUTPUT, minify: true },
    plugins: [unpatchedCopies, rewriteChunks, notices],
  },
])
