import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Report } from './figures.ts'
import { measureCommand } from './measure-command.ts'

/** 30 s with seven screens, the help and a drain, during a rolling update. */
const TOUR = `Sleep 4s
Down@400ms 5 Sleep 2s
Type "2" Sleep 2s
Down@400ms 4 Type "d" Sleep 2s Type "y" Sleep 2s
Type "3" Sleep 2s Enter Sleep 2s
Type "4" Sleep 2s
Type "7" Sleep 2s
Type "9" Sleep 2s
Type "?" Sleep 2s Escape
Type "1" Sleep 1850ms`

/** 30 s in which nearly every cell changes several times a second. */
const LOG = 'Type "l" Sleep 1s Type "l" Sleep 28900ms'

/** Times `swarmtop render` at 120x36 from its start to its exit, and compares the memory of short and long demos. */
export async function benchRender(report: Report): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const render = (input: string, output: string, runs = 1) => ({
    ...measureCommand(['render', join(folder, input), '--output', join(folder, output)], runs),
    kilobytes: statSync(join(folder, output)).size / 1000,
  })
  const tapes = {
    tour: TOUR,
    'overview of 30 s': 'Sleep 30s',
    'scrolling log': LOG,
    '10 min': 'Sleep 10m',
    '60 min': 'Sleep 60m',
  }
  for (const [name, text] of Object.entries(tapes)) writeFileSync(join(folder, `${name}.tape`), text)
  try {
    for (const name of ['overview of 30 s', 'tour', 'scrolling log']) {
      const cast = render(`${name}.tape`, `${name}.cast`, 5)
      for (const input of ['tape', 'cast']) {
        const { ms, memoryMb } = render(`${name}.${input}`, 'demo.gif', 5)
        const ratio = { times: ms / cast.ms, of: 'the tape to a cast' }
        report({ what: `${name}, ${input} to GIF`, value: ms, unit: 'ms', ratio, bar: { atMost: 5000 } })
        report({ what: `${name}, memory, ${input} to GIF`, value: memoryMb, unit: 'MB' })
      }
      const { kilobytes } = render(`${name}.cast`, 'demo.gif')
      report({ what: `${name}, size of the GIF`, value: kilobytes, unit: 'kB', bar: { atMost: 1000 } })
    }
    for (const name of ['10 min', '60 min']) render(`${name}.tape`, `${name}.cast`)
    for (const input of ['tape', 'cast']) {
      const [short, long] = ['10 min', '60 min'].map(name => render(`${name}.${input}`, 'demo.gif').memoryMb)
      report({ what: `10 min, memory, ${input} to GIF`, value: short, unit: 'MB' })
      const ratio = { times: long / short, of: '10 min' }
      report({ what: `60 min, memory, ${input} to GIF`, value: long, unit: 'MB', ratio, bar: { atMostTimes: 1.2 } })
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
