import { mkdtempSync, rmSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { NodeSession } from '../../source/engine/nodes/node-session.ts'
import { LoginGuard } from '../../source/engine/ssh/login-guard.ts'
import { SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'
import { openTerminal } from '../helpers/terminal/terminal.ts'
import type { Lab } from '../real-engines/lab/lab.ts'
import { startSshServers } from '../real-engines/lab/ssh-servers.ts'
import type { Report } from './figures.ts'
import { lookAt, pause } from './processes.ts'
import { onRealSwarm } from './real-swarm.ts'
import { SECONDS } from './settings.ts'

/** The cost of measuring all tasks of five real engines, over ssh through the manager. */
export function benchNodes(report: Report): Promise<void> {
  return onRealSwarm(async lab => {
    const directory = mkdtempSync(join(tmpdir(), 'swarmtop-bench-ssh-'))
    const { PATH } = process.env
    const ssh = await startSshServers(lab.machines, directory)
    process.env.PATH = ssh.path
    try {
      await benchBytes(report, lab)
      await benchProcessorTime(report, ssh.path)
    } finally {
      process.env.PATH = PATH
      ssh.stopAll()
      rmSync(directory, { recursive: true })
    }
  })
}

async function benchBytes(report: Report, lab: Lab): Promise<void> {
  const ids = (await lab.docker('node2', 'ps', '--quiet')).split('\n')
  const session = new NodeSession({ ...SSH_ENDPOINT, user: 'root', host: 'node2' }, new LoginGuard())
  const printed = await session.run('stats', AbortSignal.timeout(60_000)).finally(() => session.close())
  const request = { socketPath: lab.socket('node2'), path: `/containers/${ids[0]}/stats?stream=false` }
  const answer = await new Promise<Buffer>(resolve => get(request, response => resolve(buffer(response))))
  const value = printed.length / ids.length
  const ratio = { times: value / answer.length, of: 'the answer of the API' }
  report({ what: 'over ssh, for each task', value, unit: 'bytes', ratio, bar: { atMost: 60 } })
}

/** All dashboards run at the same time. Their ssh processes count; the nodes' docker CLIs do not. */
async function benchProcessorTime(report: Report, PATH: string): Promise<void> {
  const command = [process.execPath, 'dist/cli.js', '--host', 'ssh://root@node1']
  const open = () => openTerminal({ command, columns: 120, rows: 36, env: { PATH } })
  const [overview, tasks, afterTrends] = [open(), open(), open()]
  try {
    for (const terminal of [overview, tasks, afterTrends]) await terminal.waitForScreen('● live')
    const startedAt = performance.now()
    tasks.press('4')
    await tasks.waitForScreen(/node2 .* [\d.]+% +[\d.]+[KM] /)
    report({ what: 'from the key to the first numbers', value: (performance.now() - startedAt) / 1000, unit: 's' })
    afterTrends.press('9')
    await afterTrends.waitForScreen('of all nodes')
    afterTrends.press('1')
    await pause(15_000)
    const [lookAtOverview, lookAtTasks, lookAfterTrends] = [overview, tasks, afterTrends].map(one => lookAt(one))
    await pause(SECONDS * 1000)
    const atRest = lookAtOverview().cpuPercent
    for (const [screen, look] of [
      ['the task list', lookAtTasks],
      ['the overview after the trends', lookAfterTrends],
    ] as const) {
      const value = look().cpuPercent
      const ratio = { times: value / atRest, of: 'the overview' }
      report({ what: `processor time of ${screen}`, value, unit: '% of a core', ratio })
    }
  } finally {
    await Promise.all([overview.close(), tasks.close(), afterTrends.close()])
  }
}
