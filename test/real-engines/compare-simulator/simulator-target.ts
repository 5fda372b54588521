import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openControl } from '../../../source/engine/open-control.ts'
import type { ControlResult } from '../../../source/engine/simulation-control.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { parseScenario } from '../../../source/simulator/scenarios/parse.ts'
import { serveWorld } from '../../../source/simulator/server/serve.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { ApiMachine } from '../../../source/swarm/api/simulation.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { isAnswering } from '../lab/engine.ts'
import type { Target } from './target.ts'

/** Five machines in no swarm, as the lab has them, and a name that no registry knows. */
const SCENARIO = `
name: five-blank
machines:
  - { name: node, count: 5, role: none, cpus: 2, memory: 16GiB }
images:
  nosuch: { missing: true }
`

/** Only states that last for seconds are compared. */
const STEP_MS = 250
/** Time goes ten times as fast as ours at most, so that what is asked of it from outside is not asked too late. */
const STEP_TAKES_MS = 25

export type SimulatorTarget = Target & { readonly close: () => Promise<void> }

/**
 * A simulation of its own. Its time is held and goes on step by step, with a look after each, so that no look comes too
 * late on a machine that is busy.
 */
export async function startSimulatorTarget(seed = 1): Promise<SimulatorTarget> {
  const parsed = parseScenario(SCENARIO, 'five-blank.yaml')
  if (!parsed.ok) throw new Error(parsed.error)
  const directory = mkdtempSync(join(tmpdir(), 'swarmtop-target-'))
  const simulator = createSimulator(buildWorld(parsed.scenario, seed, Date.now()))
  simulator.advance(0)
  const simulation = await serveWorld(simulator, { seed, speed: 1, directory })
  const control = openControl(simulation.control)
  const socket = (machine: string): string => join(directory, `${machine}.sock`)
  const readMachines = async (): Promise<readonly ApiMachine[]> => demand(await control.readState(limit())).machines
  const clock = startClock(async stepMs => demand(await control.changeClock({ isPaused: true, stepMs }, limit())))
  const off = new Set<string>()

  return {
    ...clock,
    name: 'simulator',
    machines: (await readMachines()).map(({ name, address }) => ({ name, address, socket: socket(name) })),
    isRunning: machine => !off.has(machine),
    strike: async (action, machine) => {
      demand(await control.changeMachine(machine, action, limit()))
      if (action === 'cut' || action === 'heal') return
      if (action === 'start') {
        await waitFor(`${machine} to answer`, () => isAnswering(socket(machine), 5_000))
        off.delete(machine)
        return
      }
      off.add(machine)
      await waitFor(`${machine} to be off`, readMachines, {
        until: machines => machines.find(({ name }) => name === machine)?.power === 'off',
      })
    },
    close: async () => {
      await clock.stop()
      await simulation.close()
      rmSync(directory, { recursive: true, force: true })
    },
  }
}

function limit(): AbortSignal {
  return AbortSignal.timeout(10_000)
}

function demand<T>(answer: ControlResult<T>): T {
  if (!answer.ok) throw new Error(answer.text)
  return answer.value
}

/** A look that gets no answer must not hold up the time: without a leader it is time that it waits for. */
const LONGEST_LOOK_MS = 50

function startClock(step: (ms: number) => Promise<unknown>) {
  let [now, isOver] = [0, false]
  let look: (() => Promise<void>) | null = null
  let looking: Promise<void> | null = null

  const run = async (): Promise<void> => {
    while (!isOver) {
      const startedAt = performance.now()
      await step(STEP_MS)
      now += STEP_MS
      looking ??=
        look?.().finally(() => {
          looking = null
        }) ?? null
      await Promise.race([looking, sleep(LONGEST_LOOK_MS)])
      await sleep(Math.max(1, startedAt + STEP_TAKES_MS - performance.now()))
    }
  }
  const running = run()
  const pass = async (ms: number): Promise<void> => {
    for (const until = now + ms; now < until && !isOver;) await sleep(5)
  }

  return {
    now: () => now,
    pass,
    watch: (watched: () => Promise<void>) => {
      look = watched
      return {
        stop: async () => {
          look = null
          await looking
        },
      }
    },
    stop: () => {
      isOver = true
      return running
    },
  }
}
