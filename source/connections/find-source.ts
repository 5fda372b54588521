import { mkdtempSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import { assertNever } from '../basics/assert-never.ts'
import { chooseSocketFolderPrefix } from '../basics/socket-paths.ts'
import type { Endpoint } from '../engine/endpoints/endpoint.ts'
import { findEndpoints } from '../engine/endpoints/find-endpoints.ts'
import { readApiVersion } from '../engine/http/version-negotiation.ts'
import type { SharedLogin } from '../engine/ssh/shared-login.ts'
import { explainEngineProblem } from '../swarm/connection/engine-problem.ts'
import type { SimulationStart } from './load-scenario.ts'

/** The swarm to show and the endpoints of its engines. A simulation has already been started. */
export type Source = {
  readonly kind: 'engine' | 'simulator' | 'recording'
  /** For the header: the docker context, the host, the scenario, or the file. */
  readonly name: string
  readonly endpoints: readonly Endpoint[]
  /** The API version that the user has set. Null or left out: each engine's own. */
  readonly apiVersion?: string | null
  /** One sentence about an error that did not prevent finding the engines. */
  readonly warning?: string
  /** The ssh logins that were tried before the start, in the order of the endpoints. */
  readonly logins?: readonly SharedLogin[]
  /** Ends these logins, and the simulation if there is one. */
  readonly close: () => Promise<void>
}

export type FoundSource =
  | { readonly ok: true; readonly source: Source }
  /** `isUsage`: the error is in an argument, not in a file. */
  | { readonly ok: false; readonly text: string; readonly isUsage: boolean }

/** Finds the engines in the same way as the docker CLI, or starts a simulation. A recording has no engines. */
export async function findSource(options: SourceOptions): Promise<FoundSource> {
  switch (options.kind) {
    case 'engine':
      return findEngines(options)
    case 'simulator':
      return startSimulation(options)
    case 'recording':
      return { ok: true, source: recordingSource(options.file) }
    default:
      return assertNever(options)
  }
}

/** Like `findSource`, but does not start a simulation. */
export async function describeSource(options: SourceOptions): Promise<FoundSource> {
  if (options.kind === 'engine') return findEngines(options)
  if (options.kind === 'recording') return findSource(options)
  const { loadSimulationStart } = await import('./load-scenario.ts')
  const loaded = await loadSimulationStart(options.scenario)
  if (!loaded.ok) return loaded
  return { ok: true, source: { kind: 'simulator', name: loaded.start.name, endpoints: [], close: async () => {} } }
}

export async function findEngines(options: SourceOptions & { kind: 'engine' }): Promise<FoundSource> {
  const { hosts, context } = options
  const found = await findEndpoints({ hosts, context, env: process.env, home: homedir() })
  if (!found.ok) return { ok: false, text: explainEngineProblem(found.problem), isUsage: hosts.length > 0 }
  const version = readApiVersion(process.env)
  if (!version.ok) return { ok: false, text: explainEngineProblem(version.problem), isUsage: false }
  const { endpoints, warning } = found.value
  const [first] = endpoints
  const name = first === undefined ? '' : first.context === '' ? first.name : `${first.context} (${first.name})`
  const apiVersion = version.value
  return { ok: true, source: { kind: 'engine', name, endpoints, apiVersion, warning, close: async () => {} } }
}

const recordingSource = (file: string): Source => ({
  kind: 'recording',
  name: basename(file),
  endpoints: [],
  close: async () => {},
})

async function startSimulation(options: SourceOptions & { kind: 'simulator' }): Promise<FoundSource> {
  const { loadSimulationStart } = await import('./load-scenario.ts')
  const loaded = await loadSimulationStart(options.scenario)
  if (!loaded.ok) return loaded
  const { ListenError } = await import('../simulator/server/unix-sockets.ts')
  try {
    return { ok: true, source: await startServer(loaded.start, options) }
  } catch (error) {
    if (error instanceof ListenError) return { ok: false, text: error.message, isUsage: false }
    throw error
  }
}

async function startServer(
  { name, createSimulator }: SimulationStart,
  { seed, speed }: SimulationOptions,
): Promise<Source> {
  const { serveWorld } = await import('../simulator/server/serve.ts')
  const simulator = createSimulator(seed, Date.now())
  const directory = await makeDirectory(Object.keys(simulator.world.machines))
  const removeDirectory = () => rmSync(directory, { recursive: true, force: true })
  // A signal ends the program without closing the source.
  process.once('exit', removeDirectory)
  const simulation = await serveWorld(simulator, { seed, speed, directory })
  const managers = simulation.sockets.filter(({ isManager }) => isManager)
  const endpoints = (managers.length > 0 ? managers : simulation.sockets).map(
    ({ path }): Endpoint => ({ kind: 'unix', name: `unix://${path}`, context: '', path }),
  )
  const close = async () => {
    await simulation.close()
    removeDirectory()
    process.off('exit', removeDirectory)
  }
  return { kind: 'simulator', name, endpoints, close }
}

async function makeDirectory(machines: readonly string[]): Promise<string> {
  const { ListenError } = await import('../simulator/server/unix-sockets.ts')
  const sockets = ['control', ...machines].map(name => `${name}.sock`)
  const prefix = chooseSocketFolderPrefix(resolve(tmpdir()), sockets)
  try {
    return mkdtempSync(prefix)
  } catch (error) {
    throw new ListenError(`Can't create a folder for the simulation in ${dirname(prefix)}: ${(error as Error).message}`)
  }
}

export type SourceOptions =
  | { readonly kind: 'engine'; readonly hosts: readonly string[]; readonly context: string | null }
  | RecordingSource
  | ({ readonly kind: 'simulator' } & SimulationOptions)

/** `from`: the value of `replay --from`. */
export type RecordingSource = { readonly kind: 'recording'; readonly file: string; readonly from?: string }

/** `scenario`: a name or a path, not looked up yet. */
export type SimulationOptions = { readonly scenario: string; readonly seed: number; readonly speed: number }
