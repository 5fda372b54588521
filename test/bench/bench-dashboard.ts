import type { Lab } from '../real-engines/lab/lab.ts'
import { benchWatching } from './bench-watching.ts'
import type { Report } from './figures.ts'
import { onRealSwarm } from './real-swarm.ts'
import { openDashboard, type Watched } from './watched.ts'

/** On five real engines; at last their leader is killed. */
export function benchDashboard(report: Report): Promise<void> {
  return onRealSwarm(async (lab, watched) => {
    await benchWatching(report, watched)
    await benchKill(report, lab, watched)
  })
}

async function benchKill(report: Report, lab: Lab, watched: Watched): Promise<void> {
  const leader = (await lab.docker('node1', 'node', 'ls', '--format', '{{.Hostname}} {{.ManagerStatus}}'))
    .split('\n')
    .find(line => line.endsWith('Leader'))
    ?.split(' ')[0]
  const survivor = lab.machines.map(({ name }) => name).find(name => name !== leader)
  if (leader === undefined || survivor === undefined) throw new Error('The swarm has no leader to kill')
  const terminal = await openDashboard({ ...watched, socket: lab.socket(survivor) })
  const startedAt = performance.now()
  const steps = [
    { what: 'leader killed, "no leader" is shown', wanted: /electing a leader/ },
    { what: 'leader killed, the new one is shown', wanted: new RegExp(`★ (?!${leader} |Leader)\\S+`) },
    { what: 'leader killed, it is shown as Down', wanted: new RegExp(`${leader} is down`) },
  ]
  await lab.kill(leader)
  for (const { what, wanted } of steps) {
    await terminal.waitForScreen(wanted, { limitMs: 90_000 })
    report({ what, world: watched.world, value: (performance.now() - startedAt) / 1000, unit: 's' })
  }
  await terminal.close()
}
