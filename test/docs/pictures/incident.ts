import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import packageJson from '../../../package.json' with { type: 'json' }
import { loadScenario } from '../../../source/dashboard/runtime/load-scenario.ts'
import { startProgramOnSimulator } from '../../../source/demo/program-on-simulator.ts'
import { DEFAULT_TAPE_SETTINGS } from '../../../source/demo/tape/tape.ts'
import { DEFAULT_TAPE_SIZE } from '../../../source/demo/tape/tape-size.ts'
import { openRecorder } from '../../helpers/dashboard/open-recorder.ts'
import { DEMOS } from './tapes.ts'

/** What the demo of a replay replays. */
export const INCIDENT = 'incident.jsonl'

const LASTS_MS = 290_000

/** The first minutes of the shop of the demos as --record would have written them, the same each time. */
export async function recordIncident(): Promise<string> {
  const loaded = await loadScenario(join(DEMOS, 'shop.yaml'))
  if (!loaded.ok) throw new Error(loaded.text)
  const directory = await mkdtemp(join(tmpdir(), 'incident-'))
  try {
    const file = join(directory, 'incident.jsonl')
    const recorder = await openRecorder(file, { tool: packageJson.version })
    const { seed, speed, startAt } = DEFAULT_TAPE_SETTINGS
    const watched = { scenario: loaded.scenario, seed, speed, startAt, ...DEFAULT_TAPE_SIZE, preferences: {} }
    const program = await startProgramOnSimulator({
      ...watched,
      isRecorded: true,
      observe: recorder.observe.bind(recorder),
    })
    // What comes while something is written is taken together: here each reading is written before the next.
    const write = async () => {
      await recorder.whenWritten()
      return false
    }
    await program.advanceTo(startAt + LASTS_MS, write)
    await recorder.close()
    await program.close()
    return await readFile(file, 'utf8')
  } finally {
    await rm(directory, { recursive: true })
  }
}
