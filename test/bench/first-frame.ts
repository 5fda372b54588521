import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { waitFor } from '../helpers/process/wait-for.ts'
import { median, type Report } from './figures.ts'
import { type Build, besideOtherBuild, withBuilds } from './other-build.ts'
import { pause } from './processes.ts'
import { promised } from './promises.ts'
import { OTHER_BUILD } from './settings.ts'
import { LIMIT_MS, SHOWS_ALL, SHOWS_SERVICES, startDashboard, startDockerLoop, type Watched } from './watched.ts'

const MIN_STARTS = 3
const MAX_STARTS = 31
const LONGEST_MS = 20_000

type Times = { readonly first: number; readonly all: number; readonly bare: number; readonly loop: number }

/** In turn with Node itself and the docker loop, so that all meet the same load. Every program is killed. */
export async function benchFirstFrame(report: Report, watched: Watched): Promise<void> {
  const cache = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const env = { XDG_CACHE_HOME: cache }
  const uncachedMs = await fillCache(watched, { env })
  const runs: Times[] = []
  const startedAt = performance.now()
  while (runs.length < MIN_STARTS || (runs.length < MAX_STARTS && performance.now() - startedAt < LONGEST_MS)) {
    runs.push({ bare: timeBareNode(), ...(await timeDashboard(watched, { env })), loop: await timeDockerLoop(watched) })
  }
  rmSync(cache, { recursive: true })
  const middle = (what: keyof Times) => median(runs.map(run => run[what]))
  const besideNode = (value: number) => ({ value, unit: 'ms', ratio: { times: value / middle('bare'), of: BARE } })
  report({
    what: 'first frame with data',
    ...besideNode(middle('first')),
    remark: `the \`watch\` loop: ${Math.round(middle('loop'))} ms`,
    bar: promised(watched, 'start'),
  })
  report({ what: 'first frame with all tasks', ...besideNode(middle('all')) })
  report({ what: 'first frame without a compile cache', ...besideNode(uncachedMs) })
  if (OTHER_BUILD !== null) await withBuilds(builds => compareBuilds(report, watched, builds))
}

/** The builds take turns in starting first. */
async function compareBuilds(report: Report, watched: Watched, builds: readonly Build[]): Promise<void> {
  for (const build of builds) await fillCache(watched, build)
  const starts = builds.map(build => ({ build, times: [] as number[] }))
  for (let round = 0; round < MAX_STARTS; round += 1) {
    for (const { build, times } of round % 2 === 0 ? starts : starts.toReversed()) {
      times.push((await timeDashboard(watched, build)).first)
    }
  }
  report({ what: 'first frame of both builds', unit: 'ms', ...besideOtherBuild(starts.map(one => median(one.times))) })
}

type Start = Pick<Build, 'env'> & Partial<Build>

const BARE = 'a bare `node -e 0`'

/** Returns the time to the first frame. */
async function fillCache(watched: Watched, start: Start): Promise<number> {
  const startedAt = performance.now()
  const terminal = startDashboard(watched, start)
  await terminal.waitForScreen(SHOWS_SERVICES, { limitMs: LIMIT_MS })
  const firstMs = performance.now() - startedAt
  await terminal.waitForScreen(SHOWS_ALL, { limitMs: LIMIT_MS })
  await waitFor(
    'the compile cache',
    async () => globSync('**/dashboard.*', { cwd: start.env.XDG_CACHE_HOME }).length > 0,
  )
  await pause(500)
  await terminal.close()
  return firstMs
}

function timeBareNode(): number {
  const startedAt = performance.now()
  spawnSync(process.execPath, ['-e', '0'])
  return performance.now() - startedAt
}

async function timeDashboard(watched: Watched, start: Start): Promise<Pick<Times, 'first' | 'all'>> {
  const startedAt = performance.now()
  const terminal = startDashboard(watched, start)
  await terminal.waitForScreen(SHOWS_SERVICES, { limitMs: LIMIT_MS })
  const first = performance.now() - startedAt
  await terminal.waitForScreen(SHOWS_ALL, { limitMs: LIMIT_MS })
  const all = performance.now() - startedAt
  await terminal.close()
  return { first, all }
}

/** Until it shows its first list, the nodes. */
async function timeDockerLoop(watched: Watched): Promise<number> {
  const startedAt = performance.now()
  const terminal = startDockerLoop(watched)
  await terminal.waitForScreen('HOSTNAME', { limitMs: LIMIT_MS })
  const ms = performance.now() - startedAt
  await terminal.close()
  return ms
}
