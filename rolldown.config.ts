import { join } from 'node:path'
import { defineConfig } from 'rolldown'
import { bundleBlessed, packFont, removeDebugOutput, trimDockerode } from './source/build/adapt-libraries.ts'
import { collectNotices } from './source/build/notices.ts'
import { addFiles, OUTPUT, rewriteChunks } from './source/build/output.ts'

const FAST_SEGMENTER = join(import.meta.dirname, 'source/dashboard/components/text/fast-segmenter.ts')

/** Each file has these modules with their imports, except for those that an earlier file has. */
const START_FILES = [
  { name: 'main', test: /\/source\/cli\/main\.ts$/ },
  { name: 'connection', test: /\/source\/(cli\/run-configured-command|dashboard\/runtime\/connect)\.ts$/ },
  { name: 'dashboard', test: /\/source\/cli\/start-dashboard\.ts$/ },
]

const notices = collectNotices()

export default defineConfig([
  {
    input: { cli: 'source/cli.ts' },
    platform: 'node',
    // Each file takes time to load, so the start has few of them. All other files are loaded when they are needed.
    output: {
      ...OUTPUT,
      cleanDir: true,
      codeSplitting: { groups: START_FILES },
    },
    // Ink's index only exports other files. Those that swarmtop does not use are left out.
    treeshake: { moduleSideEffects: [{ test: /\/node_modules\/ink\/build\/index\.js$/, sideEffects: false }] },
    transform: {
      define: { 'process.env.NODE_ENV': '"production"' },
      inject: { 'Intl.Segmenter': [FAST_SEGMENTER, 'FastSegmenter'] },
    },
    plugins: [trimDockerode, removeDebugOutput, bundleBlessed, packFont, rewriteChunks, addFiles, notices],
  },
  // The worker thread is a bundle of its own. Code shared with the dashboard would be a further file for the start.
  {
    input: { 'plan-worker': 'source/planning/worker.ts' },
    platform: 'node',
    output: OUTPUT,
    plugins: [rewriteChunks, notices],
  },
])
