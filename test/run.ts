import { spawnSync } from 'node:child_process'
import { realpathSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import { dockerClis } from './helpers/docker-clis.ts'
import { labObstacle } from './lab/obstacle.ts'
import { playersObstacle } from './media/players-obstacle.ts'
import { findTests, type Tests } from './runner/find-tests.ts'
import { leaveOut } from './runner/left-out.ts'
import { openOutput } from './runner/output.ts'
import { planEngines, planFast, planPrograms } from './runner/plan-batches.ts'
import { type Counts, runBatches, type Settings } from './runner/run-files.ts'

const HELP = `npm test -- [PATH…]              runs the tests in these files and folders; without a path, all of them
npm run test:fast -- [PATH…]     the same, without tests that need a build, docker or root

  A path in source/ stands for its tests.
  --name NAME     runs only the tests and suites with this name
  --times         ends with the files and the tests that took longest`

/*
 * Prints failures as they come, then what was left out, then the counts. With `SWARMTOP_LAB=required` a machine that cannot
 * run real engines fails.
 *
 * Node runs this file as it is, so it may only import files from which Node can strip the types.
 */
process.chdir(join(import.meta.dirname, '..'))
settleEnvironment()
// A program that a test has left running would keep this process from its end.
process.exit(await main())

async function main(): Promise<number> {
  const { values, positionals: paths } = readArguments()
  if (values.help) return end(HELP, 0)
  const found = findTests(paths, values.fast)
  if (!found.ok) return end(found.text, 2)
  const runnable = leaveOut([...found.tests.fast, ...found.tests.program])
  const canRun = (file: string): boolean => runnable.files.includes(file)
  const tests = { ...found.tests, fast: found.tests.fast.filter(canRun), program: found.tests.program.filter(canRun) }
  const needsProgram = tests.program.length + tests.engines.length > 0
  if (needsProgram && !runHook('build')) return end('The program could not be built.', 1)
  if (!needsProgram && !runHook('patch')) return end('The libraries could not be patched.', 1)

  const obstacle = tests.engines.length > 0 ? labObstacle() : null
  const output = openOutput(process.stdout)
  const stop = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => stop.abort())
  const [files, singleTests]: [Duration[], Duration[]] = [[], []]
  const counts = await runAll(obstacle === null ? tests : { ...tests, engines: [] }, {
    name: values.name,
    signal: stop.signal,
    isVerbose: paths.length > 0,
    print: output.print,
    onTest: ({ hasPassed, name, file, durationMs }) => {
      output.countTest(hasPassed)
      singleTests.push([`${relative('', file)}: ${name}`, durationMs])
    },
    onFile: (file, durationMs) => files.push([file, durationMs]),
  })
  output.close()

  const isObstacleFailure = obstacle !== null && process.env.SWARMTOP_LAB === 'required'
  if (obstacle !== null) {
    const word = isObstacleFailure ? 'FAILED' : 'LEFT OUT'
    console.log(`${word}: the tests on real engines (test/lab, test/twins), because ${obstacle}.`)
  }
  for (const line of runnable.lines) console.log(line)
  if (needsProgram) tellMissingPrograms()
  if (values.times) for (const durations of [files, singleTests]) printLongest(durations)
  for (const [name, count] of Object.entries(counts)) console.log(`ℹ ${name} ${count}`)
  console.log(`ℹ seconds ${Math.round(performance.now() / 1000)}`)
  return counts.failed + counts.cancelled > 0 || isObstacleFailure ? 1 : 0
}

type Duration = readonly [what: string, ms: number]

function printLongest(durations: readonly Duration[]): void {
  const longest = durations.toSorted(([, one], [, other]) => other - one).slice(0, 40)
  console.log(longest.map(([what, ms]) => `${(ms / 1000).toFixed(1).padStart(6)} s  ${what}`).join('\n'))
}

function end(text: string, code: number): number {
  console.log(text)
  return code
}

function readArguments() {
  const options = {
    fast: { type: 'boolean', default: false },
    name: { type: 'string' },
    times: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  } as const
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    process.exit(end(`${(error as Error).message}\n\n${HELP}`, 2))
  }
}

/**
 * Removes settings of a CI server or a shell with which programs behave differently. React is used as in the built program.
 * All tests share one compile cache, also those that set HOME.
 */
function settleEnvironment(): void {
  const names = ['CI', 'NO_COLOR', 'FORCE_COLOR', 'COLUMNS', 'LINES', 'DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_CONFIG']
  for (const name of names) delete process.env[name]
  // Tests put sockets into folders of their own, for which the temporary folder of macOS leaves no room.
  if (tmpdir().length > 20) process.env.TMPDIR = realpathSync('/tmp')
  process.env.NODE_ENV = 'production'
  process.env.SWARMTOP_COMPILE_CACHE = join(process.cwd(), 'node_modules/.cache/swarmtop')
}

/** A build applies the patches too. */
function runHook(name: 'build' | 'patch'): boolean {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['source/cli/package-hooks.js', name])
  if (status !== 0) process.stdout.write(`${stdout}${stderr}`)
  return status === 0
}

/** Programs and engines wait much of their time, so that more of them than processors run at once. */
function runAll({ fast, program, engines }: Tests, settings: Settings): Promise<Counts> {
  const processors = availableParallelism()
  const isWaiting = program.length + engines.length > 0
  const batches = [...planFast(fast, processors), ...planEngines(engines), ...planPrograms(program)]
  return runBatches(batches, isWaiting ? processors * 3 : processors + 1, settings)
}

function tellMissingPrograms(): void {
  if (dockerClis().length === 0) {
    console.log('LEFT OUT: the tests with the docker CLI, because there is no docker on the PATH.')
  }
  const unplayed = playersObstacle()
  if (unplayed !== null) {
    console.log(`LEFT OUT: the tests with asciinema and a browser (test/media), because ${unplayed}.`)
  }
}
