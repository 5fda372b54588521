import assert from 'node:assert/strict'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { HOUR_MS } from '../../source/basics/time-units.ts'
import { openControl } from '../../source/engine/open-control.ts'
import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Report } from './figures.ts'
import { cpuSeconds, memoryMb, pause } from './processes.ts'
import { AGEING_MINUTES } from './settings.ts'
import { startScenario } from './simulation.ts'
import { startDashboard } from './watched.ts'

/** `service`: the one with the most tasks. */
type Watch = { readonly name: string; readonly scenario: string; readonly hours: number; readonly service: string }

const CRASH_NIGHT = fileURLToPath(new URL('crash-night.yaml', import.meta.url))

const WATCHES: readonly Watch[] = [
  { name: 'quiet day', scenario: 'quiet-day', hours: 24, service: 'storefront' },
  { name: 'crash loop', scenario: CRASH_NIGHT, hours: 8, service: 'importer' },
]

/** Ages a dashboard on a fast simulation. Then it compares it with a fresh one on the same swarm, in real time. */
export async function benchLongWatch(report: Report): Promise<void> {
  const results = await Promise.all(WATCHES.map(compareWithFresh))
  for (const figure of results.flat()) report(figure)
}

async function compareWithFresh({ name, scenario, hours, service }: Watch) {
  const simulation = await startScenario(scenario, 'node1')
  const folder = dirname(simulation.socket)
  const terminals: Terminal[] = []
  const open = async () => {
    const terminal = startDashboard(simulation, { flags: ['--record', join(folder, `${terminals.length}.jsonl`)] })
    terminals.push(terminal)
    await terminal.waitForScreen(/● live/)
    return terminal
  }
  try {
    // The run that writes the compile cache keeps more memory.
    await open().then(first => pause(1_000).then(first.close))
    const old = await open()
    await passHours(join(folder, 'control.sock'), hours, old)
    const [aged, fresh] = await Promise.all([measure(old, service), open().then(young => measure(young, service))])
    return FIGURES.map(([key, what, unit, atMostTimes]) => ({
      what: `${name}: ${what}`,
      value: aged[key],
      unit,
      ratio: { times: aged[key] / fresh[key], of: 'a fresh dashboard' },
      bar: atMostTimes === null ? undefined : { atMostTimes },
    }))
  } finally {
    await Promise.all(terminals.map(terminal => terminal.close()))
    simulation.end()
  }
}

const FIGURES = [
  ['memory', 'memory', 'MB', 1.4],
  ['rest', 'CPU time at rest', '% of a core', 1.25],
  ['key', 'CPU time for a key', 'ms', 1.25],
  ['history', 'CPU time of the whole history', '% of a core', null],
] as const

/** Leaves the simulation in real time. */
async function passHours(controlSocket: string, hours: number, dashboard: Terminal): Promise<void> {
  const setSpeed = async (speed: number) => {
    const answer = await openControl(controlSocket).changeClock({ speed }, AbortSignal.timeout(10_000))
    assert.ok(answer.ok)
    return Date.parse(answer.value.now)
  }
  const speed = (hours * 60) / AGEING_MINUTES
  const endsAt = (await setSpeed(speed)) + hours * HOUR_MS
  while ((await setSpeed(speed)) < endsAt) {
    dashboard.forgetOutput()
    await pause(1_000)
  }
  await setSpeed(1)
}

/** V8 compiles code in the first minute and at the first keys. That would count against the fresh dashboard. */
async function measure(terminal: Terminal, service: string) {
  const spendMs = async (work: () => Promise<void>) => {
    const before = cpuSeconds(terminal.pid)
    await work()
    return (cpuSeconds(terminal.pid) - before) * 1000
  }
  const spendPercent = async (ms: number) => (100 * (await spendMs(() => pause(ms)))) / ms
  await pressKeys(terminal)
  await pause(20_000)
  const rest = await spendPercent(120_000)
  const memory = memoryMb(terminal.pid, 'VmRSS')
  const key = (await spendMs(() => pressKeys(terminal))) / KEY_COUNT
  terminal.press(['3', '/', ...service, 'enter', 't', ...'>'.repeat(10)].join(' '))
  await terminal.waitForScreen(new RegExp(`History of ${service}.*all data`))
  return { memory, rest, key, history: await spendPercent(30_000) }
}

const KEY_COUNT = 200

/** Moves through the first services of the overview. */
async function pressKeys(terminal: Terminal): Promise<void> {
  terminal.press('home')
  for (let press = 0; press < KEY_COUNT; press += 1) {
    terminal.press(press % 2 === 0 ? 'down' : 'up')
    await pause(200)
  }
}
