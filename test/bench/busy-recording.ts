import { SECOND_MS } from '../../source/basics/time-units.ts'
import type { RecordedEntry, RecordedLine } from '../../source/recording/line.ts'
import type { Json, Patch } from '../../source/recording/patch.ts'
import { recordState } from '../../source/recording/record-state.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { apiInfo, apiManager, apiNode, apiReading, apiService, apiTask, NOW } from '../helpers/builders/api.ts'

export type BusySwarm = {
  readonly nodes: number
  readonly services: number
  readonly replicas: number
  /** Tasks that fail in each second; each has another one in its place in the next. */
  readonly failures: number
}

/**
 * A recording of a swarm in which something fails each second, line by line and without end: every slot keeps its five last
 * tasks, as Swarm has it. The same each time.
 */
export function* busyRecording(swarm: BusySwarm): Generator<RecordedLine> {
  const slots = firstSlots(swarm)
  const random = chance()
  let at = NOW
  const state = recordState(readingOf(swarm, slots))
  /** All tasks of a service have one template, which the full state tells. */
  const specOf = ({ tasks: [task] }: Slot) => state.tasks[task?.ID ?? '']?.Spec
  const specs = new Map(slots.map(slot => [slot.service, specOf(slot)]))
  const running = swarm.services * swarm.replicas
  const source = { kind: 'engine', name: 'bench' } as const
  yield {
    kind: 'header',
    format: 1,
    at,
    begunAt: at,
    intervalMs: SECOND_MS,
    tool: '0',
    clusterId: 'c',
    source,
    isScrubbed: false,
  }
  yield { kind: 'full', at, state, reading: factsOf(running, running) }
  let failed: Slot[] = []
  for (let count = 1; ; count += 1) {
    at += SECOND_MS
    const set: Record<string, Patch> = {}
    const gone: string[] = []
    const entries: RecordedEntry[] = []
    for (const slot of failed) {
      const next = taskIn(slot, `${count}`, at, 'running')
      set[next.ID] = { is: { ...next, Spec: specs.get(slot.service) } as unknown as Json }
      slot.tasks.push(next)
      const forgotten = slot.tasks.length > 5 ? slot.tasks.shift() : undefined
      if (forgotten !== undefined) gone.push(forgotten.ID)
    }
    failed = Array.from({ length: swarm.failures }, () => slots[random(slots.length)] as Slot)
    for (const slot of new Set(failed)) {
      const { ID } = slot.tasks.at(-1) as ApiTask
      const ended = { State: { is: 'failed' }, Timestamp: { is: timeOf(at) }, Err: { is: 'task: non-zero exit (1)' } }
      set[ID] = { set: { Status: { set: ended }, DesiredState: { is: 'shutdown' }, UpdatedAt: { is: timeOf(at) } } }
      entries.push(failureOf(slot, at))
    }
    failed = [...new Set(failed)]
    const info = { set: { SystemTime: { is: timeOf(at) } } }
    const patch: Patch = { set: { info, tasks: { set, ...(gone.length === 0 ? {} : { gone }) } } }
    yield { kind: 'difference', at, patch, reading: factsOf(running - failed.length, running) }
    yield { kind: 'told', at, entries }
  }
}

type Slot = { readonly service: string; readonly slot: number; readonly node: string; readonly tasks: ApiTask[] }

function firstSlots({ nodes, services, replicas }: BusySwarm): readonly Slot[] {
  return Array.from({ length: services * replicas }, (_, index) => {
    const slot = {
      service: `svc${index % services}`,
      slot: Math.floor(index / services) + 1,
      node: `n${index % nodes}`,
    }
    const empty: Slot = { ...slot, tasks: [] }
    for (let past = 0; past < 5; past += 1) {
      empty.tasks.push(taskIn(empty, `0${past}`, NOW - (6 - past) * SECOND_MS, past < 4 ? 'failed' : 'running'))
    }
    return empty
  })
}

function taskIn({ service, slot, node }: Slot, id: string, at: number, state: 'running' | 'failed'): ApiTask {
  const agoMs = NOW - at
  return apiTask({
    id: `${service}.${slot}.${id}`.padEnd(25, 'x'),
    ...{ service, slot, node, state },
    createdAgoMs: agoMs,
    stateAgoMs: agoMs,
    ...(state === 'failed' ? { desired: 'shutdown', error: 'task: non-zero exit (1)', exitCode: 1 } : {}),
  })
}

function readingOf({ nodes, services, replicas }: BusySwarm, slots: readonly Slot[]): ApiReading {
  return apiReading({
    info: apiInfo({ SystemTime: timeOf(NOW) }),
    nodes: Array.from({ length: nodes }, (_, index) =>
      index < 3 ? apiManager(`n${index}`, { isLeader: index === 0 }) : apiNode({ name: `n${index}` }),
    ),
    services: Array.from({ length: services }, (_, index) =>
      apiService({ name: `svc${index}`, replicas, status: [replicas, replicas] }),
    ),
    tasks: slots.flatMap(({ tasks }) => tasks),
  })
}

const failureOf = ({ service, slot, node }: Slot, at: number): RecordedEntry => ({
  kind: 'happening',
  at,
  happening: {
    at,
    kind: 'task-ended',
    task: `${service}.${slot}`,
    node,
    state: 'failed',
    error: 'task: non-zero exit (1)',
    exitCode: 1,
  },
})

const factsOf = (running: number, desired: number) => ({
  roundTripMs: 12,
  host: 'unix:///m1.sock',
  pace: 1,
  running,
  desired,
  short: desired - running,
})

const timeOf = (at: number): string => new Date(at).toISOString()

function chance(): (below: number) => number {
  let state = 1
  return below => {
    state = (state * 1103515245 + 12345) % 2 ** 31
    return Math.floor((state / 2 ** 31) * below)
  }
}
