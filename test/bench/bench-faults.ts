import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { loadSimulationStart } from '../../source/connections/load-scenario.ts'
import { createMemorySockets } from '../../source/simulator/server/memory-sockets.ts'
import { serveWorld } from '../../source/simulator/server/serve.ts'
import { seedRandom } from '../../source/simulator/state/random.ts'
import { LOOKING } from '../end-to-end/long-runs/faults/person.ts'
import { startFaultProxy } from '../helpers/servers/fault-proxy.ts'
import { drawFault, drawOne } from '../helpers/servers/faults.ts'
import { openTerminal } from '../helpers/terminal/terminal.ts'
import type { Report } from './figures.ts'
import { readPauses } from './keys-and-pauses.ts'
import { pause } from './processes.ts'
import { SECONDS } from './settings.ts'

const FAULT_EVERY_MS = 500

/** How long the whole program holds up its event loop at a time, while an engine fails in every way and keys are pressed. */
export async function benchFaults(report: Report): Promise<void> {
  for (const scenario of ['quiet-day', 'thousand-nodes']) {
    const { spoiled, longest } = await meetFaults(scenario)
    const remark = `${spoiled} faults in ${SECONDS} s`
    report({ what: `longest pause, ${scenario}`, value: longest, unit: 'ms', bar: { atMost: 100 }, remark })
  }
}

async function meetFaults(name: string): Promise<{ readonly spoiled: number; readonly longest: number }> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const pauses = join(folder, 'pauses')
  writeFileSync(pauses, '')
  const random = seedRandom(1)
  const sockets = createMemorySockets()
  const loaded = await loadSimulationStart(name)
  if (!loaded.ok) throw new Error(loaded.text)
  const simulation = await serveWorld(loaded.start.createSimulator(1, Date.now()), {
    seed: 1,
    speed: 1,
    directory: '/swarm',
    sockets: sockets.backend,
  })
  const connect = () => sockets.connect(simulation.sockets[0]?.path ?? '')
  const proxy = await startFaultProxy(join(folder, 'engine.sock'), connect, SYSTEM_CLOCK)
  const probe = fileURLToPath(new URL('pauses.ts', import.meta.url))
  const terminal = openTerminal({
    command: [process.execPath, '--import', probe, 'dist/cli.js', '--host', `unix://${proxy.path}`],
    columns: 120,
    rows: 36,
    env: { PAUSES_FILE: pauses },
  })
  await terminal.waitForScreen(/● live/)
  // The pause that lasts now is written down within a second, with those of the start.
  await pause(1_500)
  const begin = performance.now()
  const before = readPauses(pauses).length
  while (performance.now() < begin + SECONDS * 1000) {
    await pause(FAULT_EVERY_MS)
    proxy.meet(drawFault(random))
    terminal.press(drawOne(random, LOOKING))
  }
  terminal.press('ctrl+c')
  await terminal.exited
  const longest = Math.max(...readPauses(pauses).slice(before))
  await Promise.all([terminal.close(), proxy.close(), simulation.close()])
  rmSync(folder, { recursive: true })
  return { spoiled: proxy.spoiled(), longest }
}
