import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Report } from './figures.ts'
import { type Build, besideOtherBuild, withBuilds } from './other-build.ts'
import { lookAt, memoryMb, memoryOfAllMb, pause } from './processes.ts'
import { promised } from './promises.ts'
import { OTHER_BUILD, SECONDS } from './settings.ts'
import { openDashboard, startDockerLoop, type Watched } from './watched.ts'

/** With more tasks, the docker loop would block the simulator's only thread until the dashboard changes hosts. */
const MAX_TASKS_SIDE_BY_SIDE = 10_000

/** A dashboard without input on a swarm in which nothing changes, and the docker loop beside it or after it. */
export async function benchRest(report: Report, watched: Watched): Promise<void> {
  // The first run after a build writes the compile cache, and keeps more memory than all later runs.
  const firstRun = await openDashboard(watched)
  await pause(1_000)
  await firstRun.close()
  const dashboard = await openDashboard(watched)
  const measureLoop = async () => {
    const loop = startDockerLoop(watched)
    return measureRest(loop, watched).finally(loop.close)
  }
  const loopBeside = watched.world.tasks <= MAX_TASKS_SIDE_BY_SIDE ? measureLoop() : null
  const ours = await measureRest(dashboard, watched)
  const [restMb, peakMb] = [memoryMb(dashboard.pid, 'VmRSS'), memoryMb(dashboard.pid, 'VmHWM')]
  await dashboard.close()
  const theirs = await (loopBeside ?? measureLoop())
  const besideLoop = (what: 'startPercent' | 'cpuPercent') => ({
    value: ours[what],
    unit: '% of a core',
    ratio: { times: ours[what] / theirs[what], of: 'the docker loop' },
  })
  if (watched.isReal) report({ what: 'processor time in the first minute', ...besideLoop('startPercent') })
  report({ what: 'processor time at rest', ...besideLoop('cpuPercent'), bar: promised(watched, 'processor') })
  report({
    what: 'bytes while nothing changes',
    value: ours.bytesASecond,
    unit: 'bytes a second',
    remark: `the \`watch\` loop, which tells less: ${Math.round(theirs.bytesASecond)}`,
    bar: promised(watched, 'bytes'),
  })
  const remark = `the \`watch\` loop at most: ${theirs.maxMb} MB`
  report({ what: 'memory at rest', value: restMb, unit: 'MB', remark, bar: promised(watched, 'memory') })
  report({ what: 'memory at most', value: peakMb, unit: 'MB', bar: promised(watched, 'peak') })
  if (OTHER_BUILD !== null) await withBuilds(builds => compareBuilds(report, watched, builds))
}

/** The builds run at the same time, so that both meet the same load. */
async function compareBuilds(report: Report, watched: Watched, builds: readonly Build[]): Promise<void> {
  const dashboards: Terminal[] = []
  for (const build of builds) dashboards.push(await openDashboard(watched, build))
  const rests = await Promise.all(dashboards.map(dashboard => measureRest(dashboard, watched)))
  for (const dashboard of dashboards) await dashboard.close()
  const percents = rests.map(rest => rest.cpuPercent)
  report({ what: 'processor time of both builds', unit: '% of a core', ...besideOtherBuild(percents) })
  const bytes = rests.map(rest => rest.bytesASecond)
  report({ what: 'bytes of both builds', unit: 'bytes a second', ...besideOtherBuild(bytes) })
}

/** In the first minute V8 still compiles code. That shows only on real engines, where the rest costs very little. */
async function measureRest(terminal: Terminal, { isReal }: Watched) {
  await pause(5_000)
  const lookAtStart = lookAt(terminal)
  await pause(isReal ? 55_000 : 0)
  const startPercent = lookAtStart().cpuPercent
  const lookAtRest = lookAt(terminal)
  let maxMb = 0
  for (let look = 0; look < SECONDS * 10; look += 1) {
    await pause(100)
    maxMb = Math.max(maxMb, memoryOfAllMb(terminal.pid))
  }
  return { ...lookAtRest(), startPercent, maxMb }
}
