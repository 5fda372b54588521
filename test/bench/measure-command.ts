import { spawnSync } from 'node:child_process'
import { median } from './figures.ts'

const PRINT_PEAK_MEMORY = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))'

/** The median time and the highest memory of several runs of the built program. */
export function measureCommand(
  words: readonly string[],
  runCount = 3,
): { readonly ms: number; readonly memoryMb: number } {
  const runs = Array.from({ length: runCount }, () => {
    const startedAt = performance.now()
    const { status, stderr } = spawnSync(process.execPath, ['--import', PRINT_PEAK_MEMORY, 'dist/cli.js', ...words], {
      encoding: 'utf8',
    })
    if (status === null || status > 2) throw new Error(`swarmtop ${words.join(' ')} failed: ${stderr}`)
    return { ms: performance.now() - startedAt, memoryMb: Number(stderr.trim().split('\n').at(-1)) / 1024 }
  })
  return { ms: median(runs.map(({ ms }) => ms)), memoryMb: Math.max(...runs.map(({ memoryMb }) => memoryMb)) }
}
