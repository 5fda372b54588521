import { benchAfterChange } from './after-change.ts'
import type { Report } from './figures.ts'
import { benchFirstFrame } from './first-frame.ts'
import { benchKeys } from './keys-and-pauses.ts'
import { memoryMb, pause, timeKeys } from './processes.ts'
import { promised } from './promises.ts'
import { benchRest } from './rest.ts'
import { docker, LIMIT_MS, openDashboard, type Watched } from './watched.ts'

/** What the dashboard promises, on this swarm; side by side with what a person would type instead. */
export async function benchWatching(report: Report, watched: Watched): Promise<void> {
  const about: Report = figure => report({ ...figure, world: watched.world })
  await benchFirstFrame(about, watched)
  await benchRest(about, watched)
  await benchChange(about, watched)
  await benchMemoryAfterKeys(about, watched)
  if (watched.isReal) await benchAfterChange(about, watched)
  await benchKeys(about, watched)
}

/** The selection goes down and up through the services of the overview. */
async function benchMemoryAfterKeys(report: Report, watched: Watched): Promise<void> {
  const terminal = await openDashboard(watched)
  await pause(3_000)
  await timeKeys(
    terminal,
    ['down', 'up'].flatMap(key => Array(15).fill(key)),
    150,
  )
  report({
    what: 'memory after 150 keys',
    value: memoryMb(terminal.pid, 'VmRSS'),
    unit: 'MB',
    bar: promised(watched, 'afterKeys'),
  })
  await terminal.close()
}

/** One row, until a second after it has changed. */
async function benchChange(report: Report, watched: Watched): Promise<void> {
  const terminal = await openDashboard(watched)
  terminal.press('2')
  await pause(2_000)
  const before = terminal.bytesWritten()
  await docker(watched, 'node', 'update', '--availability', 'pause', watched.worker)
  await terminal.waitForScreen(/Pause/, { limitMs: LIMIT_MS })
  await pause(1_000)
  const [value, bar] = [terminal.bytesWritten() - before, promised(watched, 'change')]
  report({ what: 'one changed row', value, unit: 'bytes', bar })
  await terminal.close()
  await docker(watched, 'node', 'update', '--availability', 'active', watched.worker)
}
