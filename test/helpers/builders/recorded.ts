import type { HeaderLine, ReadingFacts, RecordedLine, RecordedState } from '../../../source/recording/line.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTaskSpec } from '../../../source/swarm/api/task.ts'
import { readingOf } from '../planning-builders.ts'
import type { SimulatedSwarm } from '../simulated-swarm.ts'

/** Converts a reading to the form of recordings without masking or leaving out any field. */
export function recordedWhole(reading: ApiReading, besides: Partial<RecordedState> = {}): RecordedState {
  const specs = new Map<string, string>()
  const keyOf = (spec: ApiTaskSpec | undefined): string => {
    const text = JSON.stringify(spec ?? {})
    const key = specs.get(text) ?? `s${specs.size}`
    specs.set(text, key)
    return key
  }
  const byId = <Item extends { readonly ID: string }>(items: readonly Item[]) =>
    Object.fromEntries(items.map(item => [item.ID, item]))
  const keyed = (spec: { readonly TaskTemplate?: ApiTaskSpec } | null | undefined) =>
    spec == null ? spec : { ...spec, TaskTemplate: keyOf(spec.TaskTemplate) }
  const services = reading.services.map(service => ({
    ...service,
    Spec: keyed(service.Spec),
    ...(service.PreviousSpec && { PreviousSpec: keyed(service.PreviousSpec) }),
  }))
  const tasks = reading.tasks.map(task => ({ ...task, Spec: keyOf(task.Spec) }))
  return {
    info: reading.info,
    version: reading.version,
    nodes: byId(reading.nodes),
    services: byId(services),
    tasks: byId(tasks),
    specs: Object.fromEntries([...specs].map(([text, key]) => [key, JSON.parse(text)])),
    swarm: null,
    networks: null,
    volumes: null,
    secrets: null,
    configs: null,
    ...besides,
  } as RecordedState
}

/** Converts a recorded state back to a reading. */
export function readingIn({ info, version, nodes, services, tasks, specs }: RecordedState): ApiReading {
  const whole = (spec: { readonly TaskTemplate?: string } | null | undefined) =>
    spec == null ? spec : { ...spec, TaskTemplate: specs[spec.TaskTemplate ?? ''] }
  return {
    info,
    version,
    nodes: Object.values(nodes),
    services: Object.values(services).map(service => ({
      ...service,
      Spec: whole(service.Spec),
      ...(service.PreviousSpec && { PreviousSpec: whole(service.PreviousSpec) }),
    })),
    tasks: Object.values(tasks).map(task => ({ ...task, Spec: specs[task.Spec ?? ''] })),
  } as ApiReading
}

/** Records the current state of a simulated swarm, including its networks, secrets and configs. */
export function recordedSwarm(swarm: SimulatedSwarm): RecordedState {
  const list = (path: string, id: string) => {
    const items = swarm.call('GET', path).value as readonly Readonly<Record<string, string>>[]
    return Object.fromEntries(items.map(item => [item[id] ?? '', item]))
  }
  return recordedWhole(readingOf(swarm), {
    swarm: swarm.call('GET', '/swarm').value as RecordedState['swarm'],
    networks: list('/networks', 'Id'),
    secrets: list('/secrets', 'ID'),
    configs: list('/configs', 'ID'),
  })
}

export const header = (at: number, fields: Partial<HeaderLine> = {}): HeaderLine => ({
  kind: 'header',
  format: 1,
  at,
  begunAt: at,
  intervalMs: 1_000,
  tool: '0.1.0',
  clusterId: 'mcnb1cqhgx1sqt7omuoydqcm4',
  source: { kind: 'engine', name: 'prod-eu (ssh://ops@m1)' },
  isScrubbed: false,
  ...fields,
})

export const facts: ReadingFacts = {
  roundTripMs: 12,
  host: 'ssh://ops@m1',
  pace: 1,
  running: 0,
  desired: 0,
  short: 0,
}

export const full = (at: number, state: RecordedState): RecordedLine => ({ kind: 'full', at, state, reading: facts })
