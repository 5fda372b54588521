import { spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { realpathSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { describeEngine } from '../real-engines/lab/engine.ts'
import { removeAbandonedLabs } from '../real-engines/lab/remove.ts'
import { findTests, hasProperties } from './find-tests.ts'
import { KINDS, kindOf, needsEngines, needsProgram } from './kinds.ts'
import { findObstacles } from './left-out.ts'
import { PROPERTY_VARIABLES, Results } from './results.ts'
import { runBatches } from './run-batches.ts'
import { schedulePhases } from './schedule-batches.ts'

const HELP = `npm test                 runs the fast tests, which need no internet, docker, browser or root
npm test -- PATH…        runs all tests in these files and folders; a path in source/ stands for its tests
npm run test:all         runs all tests, with whole sweeps
npm run test:properties  runs the property tests with a new seed; SEED=N repeats a run, RUNS=N sets the number of cases

  --kind KIND     runs only the files of one kind: ${KINDS.join(', ')}
  --name NAME     runs only the tests and suites with this name`

const MAX_SEED = 999_999_999

/*
 * With `SWARMTOP_LAB=required`, a run fails if this machine cannot start one of its files.
 *
 * Node runs this file without the hook for JSX, so it may import no `.tsx` file.
 */
process.chdir(join(import.meta.dirname, '../..'))
settleEnvironment()
process.exitCode = await main()

async function main(): Promise<number> {
  const { values, positionals: paths } = readArguments()
  if (values.help) return end(HELP, 0)
  const kind = values.kind ?? (values.all || values.properties || paths.length > 0 ? null : 'fast')
  if (kind !== null && !KINDS.some(known => known === kind)) {
    return end(`There is no --kind ${kind}. Use one of these: ${KINDS.join(', ')}.`, 2)
  }
  const invalid = PROPERTY_VARIABLES.find(name => !/^(?:[1-9]\d{0,8})?$/.test(process.env[name] ?? ''))
  if (invalid !== undefined) return end(`${invalid} must be a whole number from 1 to ${MAX_SEED}.`, 2)
  const found = findTests(paths)
  if (!found.ok) return end(found.text, 2)
  // The command that repeats a failure has a name, and must find every case of a sweep.
  if (values.all || values.name !== undefined) process.env.WHOLE_SWEEPS = '1'

  if (values.properties) process.env.SEED ||= String(randomInt(1, MAX_SEED))
  const seedNotes = process.env.SEED ? [`The property tests use SEED=${process.env.SEED}.`] : []
  for (const note of seedNotes) console.log(note)

  const candidates = values.properties ? found.files.filter(hasProperties) : found.files
  const selected = candidates.filter(file => kind === null || kindOf(file) === kind)
  const obstacles = findObstacles(selected)
  const required = process.env.SWARMTOP_LAB === 'required' && obstacles.find(({ files }) => files.length > 0)
  if (required) return end(`Can't run ${required.reason}.`, 1)
  const files = selected.filter(file => !obstacles.some(obstacle => obstacle.files.includes(file)))

  const hook = files.some(needsProgram) ? 'build' : 'patch'
  if (spawnSync(process.execPath, ['source/build/package-hooks.js', hook], { stdio: 'inherit' }).status !== 0) return 1

  const signal = abortOnSignals()
  const results = new Results(files.length, paths.length > 0, console.log)
  for (const phase of schedulePhases(files, availableParallelism())) {
    if (!signal.aborted) await runBatches(phase, { name: values.name, signal, results })
  }
  // Engines have process groups of their own, and outlive a test that was killed.
  if (files.some(needsEngines)) removeAbandonedLabs()

  const otherCount = candidates.length - selected.length
  const hasPassed = results.close([
    ...(files.some(needsEngines) ? [describeEngine()] : []),
    ...(values.name === undefined ? [] : [`Left out the tests and suites whose whole name is not "${values.name}".`]),
    ...obstacles.map(({ reason }) => `Left out ${reason}.`),
    ...(otherCount === 0 ? [] : [`Left out ${otherCount} files of other kinds. To run them too: npm run test:all`]),
    ...seedNotes,
  ])
  return hasPassed ? 0 : 1
}

function end(text: string, code: number): number {
  console.log(text)
  return code
}

function readArguments() {
  const options = {
    all: { type: 'boolean', default: false },
    properties: { type: 'boolean', default: false },
    kind: { type: 'string' },
    name: { type: 'string' },
    help: { type: 'boolean', default: false },
  } as const
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    process.exit(end(`${(error as Error).message}\n\n${HELP}`, 2))
  }
}

/**
 * Removes settings of a CI server or a shell with which programs behave differently.
 * All tests share one compile cache, also those that set HOME.
 */
function settleEnvironment(): void {
  const names = ['CI', 'NO_COLOR', 'FORCE_COLOR', 'COLUMNS', 'LINES', 'DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_CONFIG']
  for (const name of names) delete process.env[name]
  if (process.env.DOCKER_CLI_FOLDER) process.env.PATH = `${process.env.DOCKER_CLI_FOLDER}:${process.env.PATH}`
  // Tests put sockets into folders of their own, for which the temporary folder of macOS leaves no room.
  if (tmpdir().length > 20) process.env.TMPDIR = realpathSync('/tmp')
  // Some files set this zone for their whole process. No result may depend on the other files of a process.
  process.env.TZ = 'UTC'
  process.env.SWARMTOP_COMPILE_CACHE = join(process.cwd(), 'node_modules/.cache/swarmtop')
}

/** Ctrl+C does not reach the process group of the tests. It can arrive twice: from the terminal and from npm. */
function abortOnSignals(): AbortSignal {
  const stop = new AbortController()
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => stop.abort())
  process.stdout.on('error', () => stop.abort())
  return stop.signal
}
