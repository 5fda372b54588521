import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { assertNever } from '../../source/basics/assert-never.ts'
import { openControl } from '../../source/engine/open-control.ts'
import { monkey, type UserAction } from '../helpers/dashboard/monkey.ts'
import { findFrameFault } from '../helpers/rendering/frame-fault.ts'
import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import type { Report } from './figures.ts'
import { pause } from './processes.ts'
import { MINUTES, SEED } from './settings.ts'
import type { Held } from './tell-memory.ts'

const SPEED = 24
const SAMPLE_EVERY_MS = 60_000
const USUAL = { columns: 120, rows: 36 }

/**
 * A simulated day in an hour, with a monkey at the keys: its screen must not break, nor what the program holds grow beyond
 * what it remembers on purpose: 8 MiB to look back at, and 20,000 tasks that Swarm has forgotten.
 */
export async function benchDay(report: Report): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const heldFile = join(home, 'held.jsonl')
  writeFileSync(heldFile, '')
  const terminal = openTerminal({
    command: [
      process.execPath,
      ...['--import', fileURLToPath(new URL('tell-memory.ts', import.meta.url))],
      ...['dist/cli.js', '--simulate', fileURLToPath(new URL('day.yaml', import.meta.url))],
      ...['--speed', String(SPEED), '--seed', String(SEED)],
    ],
    ...USUAL,
    env: { HOME: home, TMPDIR: home, HELD_FILE: heldFile, PAGER: 'cat', EDITOR: 'true' },
  })
  try {
    console.log(`A day with seed ${SEED}, for ${MINUTES} minutes; process ${terminal.pid}`)
    await terminal.waitForScreen(/● live/)
    const done: UserAction[] = []
    const soak = await Promise.race([
      soakFor(MINUTES * 60_000, { terminal, home, heldFile, done }),
      earlyEnd(terminal, done),
    ])
    reportGrowth(report, soak.samples)
    report({ what: 'large frames', value: soak.frames, unit: '', remark: `after ${done.length} deeds` })
    report({
      what: 'broken frames',
      value: soak.faults.length,
      unit: '',
      bar: { atMost: 0 },
      ...remark(soak.faults[0]),
    })
    const left = await leave(terminal)
    report({
      what: 'left on the terminal',
      value: left.length,
      unit: '',
      bar: { atMost: 0 },
      ...remark(left.join(', ')),
    })
  } finally {
    await terminal.close()
    rmSync(home, { recursive: true, force: true })
  }
}

const remark = (text: string | undefined) => (text ? { remark: text } : {})

/** The monkey knows no way out: whoever found one, or none, has to be looked for. */
async function earlyEnd(terminal: Terminal, done: readonly UserAction[]): Promise<never> {
  const { exitCode, signal } = await terminal.exited
  const last = done.slice(-20).map(deed => JSON.stringify(deed).slice(0, 100))
  throw new Error(
    `The program has ended by itself, exit code ${exitCode}, signal ${signal}, after ${done.length} deeds, the last of them:\n${last.join('\n')}\n${terminal.screen()}`,
  )
}

type Soaked = {
  readonly terminal: Terminal
  readonly home: string
  readonly heldFile: string
  /** What the monkey has done. */
  readonly done: UserAction[]
}

type Soak = {
  readonly samples: readonly Held[]
  readonly frames: number
  readonly faults: readonly string[]
}

async function soakFor(ms: number, { terminal, home, heldFile, done }: Soaked): Promise<Soak> {
  const deeds = monkey(SEED)
  const samples: Held[] = []
  const faults: string[] = []
  let size = USUAL
  let frames = 0
  terminal.press(': m o u s e space o n enter')
  const isWhole = async (what: string) => {
    const fault = await faultOf(terminal, size)
    if (fault !== null) faults.push(`after ${done.length} deeds, ${what}, at ${size.columns}x${size.rows}: ${fault}`)
  }
  const startedAt = performance.now()
  for (let sampledAt = startedAt; performance.now() - startedAt < ms;) {
    const { value: deed } = deeds.next()
    done.push(deed)
    await perform(terminal, deed)
    if (deed.kind === 'resize') {
      size = deed
      await isWhole('resized')
    }
    if (performance.now() - sampledAt < SAMPLE_EVERY_MS) continue
    sampledAt = performance.now()
    terminal.resize(USUAL.columns, USUAL.rows)
    size = USUAL
    await goHome(terminal)
    await isWhole('at home')
    samples.push(await look(terminal, heldFile))
    console.log(JSON.stringify(samples.at(-1)))
    await resetClock(home)
    frames += terminal.rawOutput().split(BEGIN_OF_FRAME).length - 1
    terminal.forgetOutput()
  }
  return { samples, frames, faults }
}

const BEGIN_OF_FRAME = '\u001b[?2026h'

async function perform(terminal: Terminal, deed: UserAction): Promise<void> {
  switch (deed.kind) {
    case 'press':
      terminal.press(deed.keys.join(' '))
      break
    case 'paste':
      terminal.paste(deed.text)
      break
    case 'click':
      terminal.type(mouseReport(deed.button === 'left' ? 0 : 2, deed))
      break
    case 'wheel':
      terminal.type(mouseReport(deed.steps === 1 ? 65 : 64, deed))
      break
    case 'resize':
      terminal.resize(deed.columns, deed.rows)
      break
    case 'rest':
      await pause(deed.ms)
      break
    default:
      assertNever(deed)
  }
  await pause(50)
}

const mouseReport = (button: number, { column, row }: { readonly column: number; readonly row: number }): string =>
  `\u001b[<${button};${column + 1};${row + 1}M`

/** Null as soon as the frame is whole; what is wrong with it where it does not become so. */
async function faultOf(terminal: Terminal, size: typeof USUAL): Promise<string | null> {
  try {
    await terminal.waitForScreen(() => findFrameFault(terminal.lines(), size) === null, { limitMs: 10_000 })
    return null
  } catch {
    return `${findFrameFault(terminal.lines(), size)}\n${terminal.screen()}`
  }
}

/** Out of whatever is in front, and of the past, so that what is held can be compared. */
async function goHome(terminal: Terminal): Promise<void> {
  for (const key of ['esc', 'esc', 'esc', 'end', '1', 'esc']) {
    terminal.press(key)
    await pause(200)
  }
}

async function look(terminal: Terminal, heldFile: string): Promise<Held> {
  const before = readHeld(heldFile).length
  terminal.kill('SIGUSR2')
  while (readHeld(heldFile).length === before) await pause(100)
  return readHeld(heldFile).at(-1) as Held
}

const readHeld = (file: string): readonly Held[] =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line))

/** The monkey has found the keys that change the pace of time. */
async function resetClock(home: string): Promise<void> {
  const folder = readdirSync(home).find(name => name.startsWith('swarmtop-')) ?? ''
  const control = openControl(join(home, folder, 'control.sock'))
  const answer = await control.changeClock({ speed: SPEED, isPaused: false }, AbortSignal.timeout(10_000))
  if (!answer.ok) throw new Error(answer.text)
}

function reportGrowth(report: Report, samples: readonly Held[]): void {
  const later = samples.slice(Math.floor(samples.length / 2))
  for (const [name, what, unit] of MEASURES) {
    const values = later.map(held => held[what])
    const growth = slope(values) * (3_600_000 / SAMPLE_EVERY_MS)
    const most = Math.max(...samples.map(held => held[what]))
    report({
      what: `${name}, growth`,
      value: growth,
      unit: `${unit} an hour`.trim(),
      remark: `at most ${most.toFixed(0)} ${unit}`,
    })
  }
}

const MEASURES = [
  ['heap', 'heapMb', 'MB'],
  ['memory', 'rssMb', 'MB'],
  ['listeners', 'listeners', ''],
  ['listeners of one', 'listenersOfOne', ''],
  ['open files', 'files', ''],
  ['resources', 'resources', ''],
] as const

/** Of the line that comes nearest to all values, by least squares: how much they grow from one to the next. */
function slope(values: readonly number[]): number {
  const middle = (values.length - 1) / 2
  const rise = values.reduce((sum, value, index) => sum + value * (index - middle), 0)
  return rise / values.reduce((sum, _, index) => sum + (index - middle) ** 2, 0)
}

/** Says goodbye, twice where the program warns of what is under way, and tells what is left of it on the terminal. */
async function leave(terminal: Terminal): Promise<readonly string[]> {
  terminal.press('ctrl+c')
  await pause(1_000)
  const hasEnded = await Promise.race([terminal.exited.then(() => true), pause(1_000).then(() => false)])
  if (!hasEnded) terminal.press('ctrl+c')
  const { exitCode, signal } = await terminal.exited
  return [
    ...(exitCode === 0 && signal === 0 ? [] : [`exit code ${exitCode}, signal ${signal}`]),
    ...(terminal.isAlternateScreen() ? ['the alternate screen'] : []),
    ...(terminal.isCursorVisible() ? [] : ['no cursor']),
    ...(terminal.isBracketedPaste() ? ['bracketed paste'] : []),
    ...(terminal.mouseTracking() === 'none' ? [] : ['the mouse']),
  ]
}
