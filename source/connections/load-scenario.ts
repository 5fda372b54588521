import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { isId } from '../basics/objects.ts'
import { suggestWord } from '../basics/text.ts'
import { type BufferedPipe, openBufferedPipe } from '../files/buffered-pipe.ts'
import { decodeText, readTextFile } from '../files/read-text-file.ts'
import { showFileProgress } from '../process/file-progress.ts'
import { SCENARIO_NAMES } from '../simulator/scenarios/names.ts'
import type { Simulator } from '../simulator/simulator.ts'
import type { Scenario } from '../simulator/state/scenario.ts'
import { asObject } from '../swarm/snapshot/read-field.ts'

/** `epochMs`: the current time, in milliseconds since 1970. The same seed gives the same random events. */
export type SimulationStart = {
  readonly name: string
  /** Null for the copy of a recorded swarm, which has real data. */
  readonly scenario: Scenario | null
  readonly createSimulator: (seed: number, epochMs: number) => Simulator
}

export type LoadedSimulationStart =
  | { readonly ok: true; readonly start: SimulationStart }
  /** `isUsage`: there is no scenario of that name. Otherwise the error is in a file. */
  | { readonly ok: false; readonly text: string; readonly isUsage: boolean }

/** Enough for ten thousand services. */
const MAX_FILE_BYTES = 16 * 1024 * 1024

/**
 * Loads the start of a simulation. `name`: of a built-in scenario, or the path of a YAML file, a recording or a
 * snapshot. With a recording, the simulation starts with the swarm at its end.
 */
export async function loadSimulationStart(name: string): Promise<LoadedSimulationStart> {
  if (!isScenarioFile(name)) return loadBuiltInScenario(name)
  const pipe = await openBufferedPipe(name)
  try {
    const kind = await detectKind(name, pipe)
    if (kind === 'recording') return await startFromRecording(name, pipe)
    if (kind === 'scenario') return await readScenario(name, pipe)
    return { ok: false, text: `${name} is neither a scenario (a YAML file in UTF-8) nor a recording`, isUsage: false }
  } finally {
    pipe?.close()
  }
}

/** Any other name is that of a built-in scenario. */
export function isScenarioFile(name: string): boolean {
  return name.includes('/') || /\.(?:ya?ml|jsonl|gz)$/.test(name)
}

/**
 * Uses the file's name, or else its start: a recording starts with its header, and a scenario with a comment or a key.
 * `pipe`: null for a plain file.
 */
async function detectKind(file: string, pipe: BufferedPipe | null): Promise<'scenario' | 'recording' | 'neither'> {
  if (/\.(?:jsonl|gz)$/.test(file)) return 'recording'
  const firstBytes = pipe?.read(START_BYTES) ?? createReadStream(file, { end: START_BYTES - 1 })
  const start = await buffer(firstBytes).catch(() => Buffer.alloc(0))
  const text = decodeText(start).trimStart()
  if ((start[0] === 0x1f && start[1] === 0x8b) || /^\{"kind":\s*"header"/.test(text)) return 'recording'
  return /\.ya?ml$/.test(file) || text === '' || SCENARIO_START.test(text) ? 'scenario' : 'neither'
}

const SCENARIO_START = /^(?:#|%|---|\{|["']?[\w-]+["']?\s*:(?:\s|$))/

const START_BYTES = 64

async function startFromScenario(scenario: Scenario): Promise<SimulationStart> {
  const [{ buildWorld }, { createSimulator }] = await Promise.all([
    import('../simulator/scenarios/build-world.ts'),
    import('../simulator/simulator.ts'),
  ])
  return {
    name: scenario.name,
    scenario,
    createSimulator: (seed, epochMs) => {
      const simulator = createSimulator(buildWorld(scenario, seed, epochMs))
      simulator.advance(0)
      return simulator
    },
  }
}

async function startFromRecording(file: string, pipe: BufferedPipe | null): Promise<LoadedSimulationStart> {
  const [{ openSegments }, { readLastMoment }, { simulateRecordedSwarm }, { toInitialSwarm }] = await Promise.all([
    import('../recording/open-segments.ts'),
    import('../recording/read-last-moment.ts'),
    import('../planning/simulate-recorded-swarm.ts'),
    import('./initial-swarm.ts'),
  ])
  const progress = showFileProgress(file)
  await using segments = await openSegments(file, pipe)
  const found = await readLastMoment(file, { segments, onProgress: progress.show }).finally(progress.end)
  if (!found.ok) return { ok: false, text: found.text, isUsage: false }
  for (const notice of found.notices) progress.print(notice)
  const initialSwarm = toInitialSwarm(found.moment)
  if (!initialSwarm.reading.nodes.some(node => isId(asObject(node).ID))) {
    return { ok: false, text: `${file} has no nodes with valid IDs: a simulation can't begin there`, isUsage: false }
  }
  const name = basename(file).replace(/(?:\.jsonl)?(?:\.gz)?$/, '') || 'recording'
  return {
    ok: true,
    start: {
      name,
      scenario: null,
      createSimulator: (seed, epochMs) => simulateRecordedSwarm(initialSwarm, { name, seed, epochMs }),
    },
  }
}

async function loadBuiltInScenario(name: string): Promise<LoadedSimulationStart> {
  const { findBuiltInScenario } = await import('../simulator/scenarios/parse.ts')
  const scenario = findBuiltInScenario(name)
  if (scenario !== null) return { ok: true, start: await startFromScenario(scenario) }
  const names = `use ${SCENARIO_NAMES.join(', ')}; for a file use a name with a / or ending in .yaml or .jsonl`
  const text = `There is no scenario "${name}": ${suggestWord(name, SCENARIO_NAMES, names)}`
  return { ok: false, text, isUsage: true }
}

async function readScenario(file: string, pipe: BufferedPipe | null): Promise<LoadedSimulationStart> {
  const read = await readTextFile(file, { maxBytes: MAX_FILE_BYTES, source: pipe?.read() })
  if (!read.ok) return { ok: false, text: `Can't read ${file}: ${read.reason}`, isUsage: false }
  const { parseScenario } = await import('../simulator/scenarios/parse.ts')
  const parsed = parseScenario(read.text, file)
  if (parsed.ok) return { ok: true, start: await startFromScenario(parsed.scenario) }
  const advice = 'to run it on a simulation, start swarmtop --simulate and use :deploy'
  const text = isStackFile(read.text) ? `${file} is a stack file, not a scenario: ${advice}` : parsed.error
  return { ok: false, text, isUsage: false }
}

/**
 * Whether the text has services, and only keys of a stack file. A scenario also has `machines`. Searches the text,
 * because `parseYaml` refuses the anchors that many stack files have.
 */
function isStackFile(text: string): boolean {
  const keys = Array.from(text.matchAll(TOP_LEVEL_KEY), ([, key = '']) => key)
  return keys.includes('services') && keys.every(key => STACK_FILE_KEY.test(key))
}

const TOP_LEVEL_KEY = /^["']?([\w.-]+)["']? *:/gm
const STACK_FILE_KEY = /^(?:version|name|include|services|networks|volumes|secrets|configs|x-.*)$/
