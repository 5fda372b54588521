import type { Terminal } from '../helpers/terminal.ts'
import { median, type Report } from './figures.ts'
import { lookAt, memoryMb, memoryOfAllMb, pause } from './processes.ts'
import { promised } from './promises.ts'
import { SECONDS } from './settings.ts'
import { openDashboard, startWatchLoop, type Watched } from './watched.ts'

/** A dashboard that nobody touches, on a swarm in which nothing changes; the loop beside it at the same time. */
export async function benchRest(report: Report, watched: Watched): Promise<void> {
  const dashboard = await openDashboard(watched)
  const loop = startWatchLoop(watched)
  await pause(5_000)
  if (watched.isReal) await benchFirstMinute(report, dashboard, loop)
  const [lookAtOurs, lookAtTheirs] = [lookAt(dashboard), lookAt(loop)]
  const readings: number[] = []
  let loopMb = 0
  for (let look = 0; look < SECONDS * 10; look += 1) {
    await pause(100)
    loopMb = Math.max(loopMb, memoryOfAllMb(loop.pid))
    readings.push(...readingMs(dashboard.screen()))
  }
  const [ours, theirs] = [lookAtOurs(), lookAtTheirs()]
  report({
    what: 'processor time at rest',
    value: ours.cpuPercent,
    unit: '% of a core',
    ratio: { times: ours.cpuPercent / theirs.cpuPercent, of: 'the `watch` loop' },
    bar: promised(watched, 'processor'),
  })
  report({
    what: 'bytes while nothing changes',
    value: ours.bytesASecond,
    unit: 'bytes a second',
    remark: `the \`watch\` loop, which tells less: ${Math.round(theirs.bytesASecond)}`,
    bar: promised(watched, 'bytes'),
  })
  const remark = `the \`watch\` loop at most: ${loopMb} MB`
  const [restMb, peakMb] = [memoryMb(dashboard.pid, 'VmRSS'), memoryMb(dashboard.pid, 'VmHWM')]
  report({ what: 'memory at rest', value: restMb, unit: 'MB', remark, bar: promised(watched, 'memory') })
  report({ what: 'memory at most', value: peakMb, unit: 'MB', bar: promised(watched, 'peak') })
  report({ what: 'a reading', value: median(readings), unit: 'ms' })
  await Promise.all([dashboard.close(), loop.close()])
}

/** V8 still compiles code and returns the memory of the start. That shows only where the rest costs very little. */
async function benchFirstMinute(report: Report, dashboard: Terminal, loop: Terminal): Promise<void> {
  const [lookAtOurs, lookAtTheirs] = [lookAt(dashboard), lookAt(loop)]
  await pause(55_000)
  const [ours, theirs] = [lookAtOurs().cpuPercent, lookAtTheirs().cpuPercent]
  const ratio = { times: ours / theirs, of: 'the `watch` loop' }
  report({ what: 'processor time in the first minute', value: ours, unit: '% of a core', ratio })
}

/** As the dashboard says it itself, at the end of its first line; nothing while it waits longer than usual. */
function readingMs(screen: string): readonly number[] {
  const [, value] = /live .* · +(\d+) ms\s*$/m.exec(screen) ?? []
  return value === undefined ? [] : [Number(value)]
}
