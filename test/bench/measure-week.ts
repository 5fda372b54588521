import { readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DAY_MS, MINUTE_MS } from '../../source/basics/time-units.ts'
import { createProblemFinder } from '../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../source/cli/commands/watch/follow-problems.ts'
import { HEADLESS_LOGIC } from '../../source/dashboard/headless.ts'
import { measureHeapUse } from '../../source/process/limit-memory.ts'
import { App } from '../helpers/dashboard/app.ts'
import { openRecorder } from '../helpers/dashboard/open-recorder.ts'
import { readingOf } from '../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import type { DayFigures } from './bench-night.ts'

/** Longer than the default, which would take half an hour. No task is missed. */
const INTERVAL_MS = 20_000

/** The loop of `watch` and its recorder, for a week. Three of 100 slots crash all the time. */
async function measure(file: string): Promise<readonly DayFigures[]> {
  const swarm = simulatedSwarm({ images: { 'crash:1': { exit: { chance: 1, afterMs: [5000, 30_000], code: 1 } } } })
  for (let index = 0; index < 19; index += 1) swarm.create(serviceSpec(`svc${index}`, { replicas: 5 }))
  swarm.create(serviceSpec('db', { replicas: 2 }))
  swarm.create(serviceSpec('importer', { image: 'crash:1', replicas: 3 }))
  const recorder = await openRecorder(file)
  const recording = { file, startedAt: null, stopReason: null, stoppedAt: null }
  const app = new App({ bindings: [], hasHistory: false, intervalMs: INTERVAL_MS, recording })
  const [findProblems, follow] = [createProblemFinder('bench', 30_000), followProblems(30_000)]
  app.logic = HEADLESS_LOGIC
  app.observe = (event, before, after) => {
    recorder.observe(event, before, after)
    const observation = findProblems(after, after.now)
    if (observation !== null) follow(observation)
  }
  const days: DayFigures[] = []
  for (let day = 0; day < 7; day += 1) {
    let largestMib = 0
    for (let ms = 0; ms < DAY_MS; ms += INTERVAL_MS) {
      swarm.pass(INTERVAL_MS)
      app.pass(INTERVAL_MS).answer(readingOf(swarm)).effects = []
      if (ms % MINUTE_MS === 0)
        app.fetched(Object.fromEntries(RESOURCES.map(name => [name, swarm.call('GET', `/${name}`).value])))
      await recorder.whenWritten()
      largestMib = Math.max(largestMib, measureMib(dirname(file)))
    }
    days.push({ heapMb: measureHeapUse() / 1e6, largestMib })
  }
  await recorder.close()
  return days
}

const RESOURCES = ['swarm', 'networks', 'volumes', 'secrets', 'configs']

const measureMib = (folder: string): number =>
  readdirSync(folder).reduce((bytes, name) => bytes + statSync(join(folder, name)).size, 0) / 2 ** 20

process.send(await measure(process.argv[2]), () => process.disconnect())
