import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { quantile, type Report } from './figures.ts'
import { pause, timeKeys } from './processes.ts'
import { promised } from './promises.ts'
import { PRESSES } from './settings.ts'
import { docker, openDashboard, type Watched } from './watched.ts'

/** While ten services are renewed, task after task, so that readings have something to tell. `flags`: the dashboard's own. */
export async function benchKeys(report: Report, watched: Watched, flags: readonly string[] = []): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const file = join(folder, 'pauses')
  writeFileSync(file, '')
  const probe = fileURLToPath(new URL('pauses.ts', import.meta.url))
  const terminal = await openDashboard(watched, { options: ['--import', probe], flags, env: { PAUSES_FILE: file } })
  for (const name of watched.serviceNames.slice(0, 10)) {
    await docker(watched, 'service', 'update', '--detach', '--force', '--no-resolve-image', name)
  }
  // The pause that lasts now is written down within a second, with those of the start.
  await pause(1_500)
  const before = readPauses(file).length
  const times = await timeKeys(terminal, ['down', 'up'], PRESSES)
  await pause(1_500)
  const longest = Math.max(...readPauses(file).slice(before))
  const startedAt = performance.now()
  await docker(watched, 'service', 'ps', watched.serviceNames[0] ?? '')
  const remark = `\`docker service ps\`: ${Math.round(performance.now() - startedAt)} ms`
  report({
    what: 'key to frame, 95 of 100',
    value: quantile(times, 0.95),
    unit: 'ms',
    remark,
    bar: promised(watched, 'keys'),
  })
  report({ what: 'longest pause of the screen', value: longest, unit: 'ms', bar: promised(watched, 'pause') })
  await terminal.close()
  rmSync(folder, { recursive: true })
}

/** A line for each second. */
export const readPauses = (file: string): readonly number[] =>
  readFileSync(file, 'utf8').split('\n').filter(Boolean).map(Number)
