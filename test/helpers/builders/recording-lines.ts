import type { ConnectionStatus } from '../../../source/recording/entry.ts'
import type {
  HeaderLine,
  ReadingFacts,
  RecordedEntry,
  RecordedLine,
  RecordedState,
} from '../../../source/recording/line.ts'
import { diffJson } from '../../../source/recording/patch.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { apiReading, NOW } from './api.ts'

/** Builds the lines of a recording. Readings are stored as differences: `new RecordingLines().begin().read({…})`. */
export class RecordingLines {
  readonly lines: RecordedLine[] = []
  now = NOW
  #state: RecordedState | null = null

  /** Begins a run of the recorder, or a segment. */
  begin(fields: Partial<HeaderLine> = {}): this {
    this.#state = null
    const usual = { format: 1, begunAt: this.now, intervalMs: 1000, tool: '0', clusterId: 'cluster', isScrubbed: false }
    return this.add({ kind: 'header', at: this.now, source: { kind: 'engine', name: 'test' }, ...usual, ...fields })
  }

  /** Adds a reading. The first one after `begin` is a full state. */
  read(fields: Partial<ApiReading> = {}, facts: Partial<ReadingFacts> = {}): this {
    const { now: at } = this
    const before = this.#state
    const state = recordedState(apiReading({ info: infoAt(at), ...fields }), before)
    this.#state = state
    const reading = { ...USUAL_FACTS, ...facts }
    if (before === null) return this.add({ kind: 'full', at, state, reading })
    return this.add({ kind: 'difference', at, patch: diffJson(before, state) ?? {}, reading })
  }

  tell(...entries: readonly RecordedEntry[]): this {
    return this.add({ kind: 'told', at: this.now, entries })
  }

  stand(link: ConnectionStatus): this {
    return this.add({ kind: 'link', at: this.now, link, host: 'unix:///m1.sock' })
  }

  pass(ms: number): this {
    this.now += ms
    return this
  }

  add(line: RecordedLine): this {
    this.lines.push(line)
    return this
  }
}

const USUAL_FACTS: ReadingFacts = {
  roundTripMs: 12,
  host: 'unix:///m1.sock',
  pace: 1,
  running: 0,
  desired: 0,
  short: 0,
}

const infoAt = (at: number): ApiReading['info'] => ({
  ...apiReading({}).info,
  SystemTime: new Date(at).toISOString(),
})

/**
 * Converts a reading to the form of recordings without leaving out any field. `before`: the source of the networks,
 * volumes, secrets and configs.
 */
export function recordedState(reading: ApiReading, before: RecordedState | null): RecordedState {
  const specs: Record<string, ApiTaskSpec> = {}
  const keyOf = (spec: ApiTaskSpec) => {
    const key = JSON.stringify(spec)
    specs[key] = spec
    return key
  }
  const services = reading.services.map(service => {
    const { Spec, PreviousSpec, ...rest } = service
    return {
      ...rest,
      ...(Spec && { Spec: withKey(Spec, keyOf) }),
      ...(PreviousSpec && { PreviousSpec: withKey(PreviousSpec, keyOf) }),
    }
  })
  const tasks = reading.tasks.map(({ Spec, ...rest }) => (Spec === undefined ? rest : { ...rest, Spec: keyOf(Spec) }))
  const { swarm = null, networks = null, volumes = null, secrets = null, configs = null } = before ?? {}
  return {
    info: reading.info,
    version: reading.version,
    nodes: byId(reading.nodes),
    services: byId(services),
    tasks: byId(tasks),
    specs,
    ...{ swarm, networks, volumes, secrets, configs },
  }
}

function withKey<Spec extends { readonly TaskTemplate?: ApiTaskSpec }>(
  { TaskTemplate, ...rest }: Spec,
  keyOf: (spec: ApiTaskSpec) => string,
) {
  return TaskTemplate === undefined ? rest : { ...rest, TaskTemplate: keyOf(TaskTemplate) }
}

const byId = <Item extends { readonly ID: string }>(items: readonly Item[]): Readonly<Record<string, Item>> =>
  Object.fromEntries(items.map(item => [item.ID, item]))
