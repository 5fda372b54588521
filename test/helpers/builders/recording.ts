import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import {
  FORMAT_VERSION,
  type HeaderLine,
  type RecordedLine,
  type RecordedState,
} from '../../../source/recording/line.ts'
import { readRecording } from '../../../source/recording/read-recording.ts'
import { EMPTY_RECORDED_STATE } from '../../../source/recording/record-state.ts'
import { RecordedSwarm } from '../../../source/recording/recorded-swarm.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { findBuiltInScenario } from '../../../source/simulator/scenarios/parse.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { atEnd } from '../process/at-end.ts'
import { driveSwarm, type SimulatedSwarm } from '../simulated-swarm.ts'
import { NOW } from './api.ts'

/** The first line of a recording of a real swarm. */
export const headerLine = (fields: Partial<HeaderLine> = {}): HeaderLine => ({
  kind: 'header',
  format: FORMAT_VERSION,
  at: NOW,
  begunAt: NOW,
  intervalMs: 1000,
  tool: '0.1.0',
  clusterId: 'cluster-1',
  source: { kind: 'engine', name: 'm1' },
  isScrubbed: false,
  ...fields,
})

/** The state before the first reading. */
export const emptyState = EMPTY_RECORDED_STATE

export const readingFacts = { roundTripMs: 12, host: 'm1', pace: 1, running: 0, desired: 0, short: 0 }

export const fullLine = (state: RecordedState, at = NOW): RecordedLine & { readonly kind: 'full' } => ({
  kind: 'full',
  at,
  state,
  reading: readingFacts,
})

/** Formats lines as the text of a file. */
export const textOf = (lines: readonly object[]): string => lines.map(line => `${JSON.stringify(line)}\n`).join('')

/** Creates a folder with these files and removes it when the test ends. Returns a function that makes paths in it. */
export function folderWith(context: TestContext, files: Readonly<Record<string, string | Uint8Array>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-recording-'))
  atEnd(context, () => rmSync(folder, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  return (name: string) => join(folder, name)
}

type Opened =
  | { readonly ok: true; readonly lines: readonly RecordedLine[]; readonly notices: readonly string[] }
  | { readonly ok: false; readonly text: string }

/** Opens a recording and reads all its lines. */
export async function openRecording(file: string): Promise<Opened> {
  const lines: RecordedLine[] = []
  const read = await readRecording(file, line => void lines.push(line))
  return read.ok ? { ...read, lines } : read
}

/** Converts a recorded state to the answers of an engine. */
export const restoreReading = (state: RecordedState): ApiReading => new RecordedSwarm(state).toReading()

/** Creates a client for the simulated swarm of a built-in scenario. */
export function createScenarioSwarm(name: string): SimulatedSwarm {
  const scenario = findBuiltInScenario(name)
  assert.ok(scenario !== null, `there is no scenario ${name}`)
  const world = buildWorld(scenario, 1, NOW)
  return driveSwarm(createSimulator(world), Object.keys(world.machines)[0])
}
