import { waitFor } from '../helpers/process/wait-for.ts'
import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Report } from './figures.ts'
import { besideOtherBuild, withBuilds } from './other-build.ts'
import { lookAt, memoryMb, pause } from './processes.ts'
import { docker, openDashboard, type Watched } from './watched.ts'

const TASKS = 20

/** The overview is open while a new service starts. The minute begins when all its tasks run. */
export function benchAfterChange(report: Report, watched: Watched): Promise<void> {
  return withBuilds(async builds => {
    const terminals: Terminal[] = []
    for (const build of builds) {
      const firstRun = await openDashboard(watched, build)
      await pause(1_000)
      await firstRun.close()
      terminals.push(await openDashboard(watched, build))
    }
    await pause(5_000)
    await startService(watched, 'svc0000')
    const looks = terminals.map(lookAt)
    await pause(60_000)
    const percents = looks.map(look => look().cpuPercent)
    report({ what: `the minute after ${TASKS} tasks have started`, unit: '% of a core', ...besideOtherBuild(percents) })
    report({
      what: 'memory after that minute',
      unit: 'MB',
      ...besideOtherBuild(terminals.map(({ pid }) => memoryMb(pid, 'VmRSS'))),
    })
    for (const terminal of terminals) await terminal.close()
    await docker(watched, 'service', 'rm', 'svc0000')
    // The containers ignore SIGTERM, and their end must not disturb the next figure.
    await pause(15_000)
  })
}

async function startService(watched: Watched, name: string): Promise<void> {
  const options = ['--detach', '--no-resolve-image', '--replicas', String(TASKS), '--name', name]
  await docker(watched, 'service', 'create', ...options, 'swarmtop-lab:1', 'sleep', '1000000')
  await waitFor(`the tasks of ${name}`, async () =>
    (await docker(watched, 'service', 'ls', '--filter', `name=${name}`)).includes(`${TASKS}/${TASKS}`),
  )
}
