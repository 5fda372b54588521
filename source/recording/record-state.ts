import { lazy } from '../basics/memoize.ts'
import { isJsonObject, setField } from '../basics/objects.ts'
import { type ConvertedList, convertList, NOTHING_CONVERTED } from '../basics/sorted-lists.ts'
import { runToEnd } from '../basics/steps.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiService, ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiTask } from '../swarm/api/task.ts'
import type { ApiVolumes } from '../swarm/api/volume.ts'
import { maskTextStrictly } from '../swarm/masking/mask-text.ts'
import { asList, asObject, asText } from '../swarm/snapshot/read-field.ts'
import { RECORDERS } from './allowed-fields.ts'
import type { FieldRecorder } from './field-recorders.ts'
import type { Collection, RecordedService, RecordedState, RecordedTask } from './line.ts'
import { applyPatch, diffJson, type Json, type Patch } from './patch.ts'
import { NO_TEMPLATES, TemplateRecorder, type Templates } from './record-templates.ts'

/** Resources that are recorded but are not part of a reading. Each is named after its API call. */
export type RecordedResource = 'swarm' | 'networks' | 'volumes' | 'secrets' | 'configs'

export const RECORDED_RESOURCES: readonly RecordedResource[] = ['swarm', 'networks', 'volumes', 'secrets', 'configs']

/**
 * A recorded state in a form that is cheap to change, and the engine's answers from which it was made. Those contain
 * secrets: only the result of `toRecordedState` may be written.
 */
export type RecorderState = Pick<RecordedState, 'info' | 'version' | RecordedResource> & {
  readonly nodes: ConvertedList<ApiNode, ApiNode>
  readonly services: ConvertedList<ApiService, RecordedService>
  readonly tasks: ConvertedList<ApiTask, RecordedTask>
  readonly templates: Templates
}

/** `patch`: turns the previous recorded state into that of `state`. Unchanged objects are the same in both. */
export type RecordedChange = { readonly state: RecorderState; readonly patch: Patch }

/** The state before the first reading. */
export const EMPTY_RECORDED_STATE: RecordedState = {
  info: {},
  version: {},
  nodes: {},
  services: {},
  tasks: {},
  specs: {},
  swarm: null,
  networks: null,
  volumes: null,
  secrets: null,
  configs: null,
}

const { specs: _, ...EMPTY_PARTS } = EMPTY_RECORDED_STATE

export const EMPTY_RECORDER_STATE: RecorderState = {
  ...EMPTY_PARTS,
  nodes: NOTHING_CONVERTED,
  services: NOTHING_CONVERTED,
  tasks: NOTHING_CONVERTED,
  templates: NO_TEMPLATES,
}

/** Returns what may be recorded of a reading and of other resources. The engine's answers may have any shape. */
export function recordState(
  reading: ApiReading,
  resources: Readonly<Partial<Record<RecordedResource, unknown>>> = {},
): RecordedState {
  const { state: recorded } = runToEnd(recordReading(EMPTY_RECORDER_STATE, reading))
  const complete = RECORDED_RESOURCES.filter(name => Object.hasOwn(resources, name)).reduce(
    (state, name) => recordResource(state, name, resources[name]).state,
    recorded,
  )
  return runToEnd(toRecordedState(complete))
}

/** The full state, with which a segment begins. Yields between small steps. */
export function* toRecordedState(state: RecorderState): Generator<undefined, RecordedState> {
  const { info, version, nodes, services, tasks, templates, swarm, networks, volumes, secrets, configs } = state
  return {
    info,
    version,
    nodes: yield* toCollection(nodes),
    services: yield* toCollection(services),
    tasks: yield* toCollection(tasks),
    specs: templates.specs,
    swarm,
    networks,
    volumes,
    secrets,
    configs,
  }
}

function* toCollection<Raw extends Identified, Item>({
  sorted,
  results,
}: ConvertedList<Raw, Item>): Generator<undefined, Collection<Item>> {
  const collection: Record<string, Item> = {}
  for (const [index, raw] of sorted.entries()) {
    setField(collection, recordedIdOf(raw), results[index] as Item)
    if (index % ITEMS_PER_STEP === 0) yield
  }
  return collection
}

const ITEMS_PER_STEP = 1_000

/**
 * Records a reading as a change of the previous state. Objects that the previous reading had too are skipped. The
 * first reading may have 100,000 tasks, so the work yields every few milliseconds and the screen can be drawn.
 */
export function* recordReading(before: RecorderState, reading: ApiReading): Generator<undefined, RecordedChange> {
  const recorder = new TemplateRecorder(before.templates)
  const info = diffObject(RECORDERS.info, before.info, reading.info)
  const version = diffObject(RECORDERS.version, before.version, reading.version)
  const nodes = yield* diffCollection(before.nodes, reading.nodes, {
    diff: (old, raw) => diffObject(RECORDERS.node, old, raw),
  })
  const services = yield* diffCollection(before.services, reading.services, {
    diff: (old, raw) => diffService(old, raw, recorder),
    release: ({ Spec, PreviousSpec }, raw) => {
      for (const spec of [Spec, PreviousSpec]) recorder.release(spec?.TaskTemplate, asText(raw.ID))
    },
  })
  const tasks = yield* diffCollection(before.tasks, reading.tasks, {
    diff: (old, raw) => diffTask(old, raw, recorder),
    release: ({ Spec }, raw) => recorder.release(Spec, asText(raw.ServiceID)),
  })
  const serviceIds = lazy(() => new Set(services.after.sorted.map(({ ID }) => ID)))
  const { templates, patch: specs } = recorder.finish(id => serviceIds().has(id))
  const patches = { info, version, nodes: nodes.patch, services: services.patch, tasks: tasks.patch, specs }
  const state: RecorderState = {
    ...before,
    info: info === null ? before.info : applyPatch(before.info, info),
    version: version === null ? before.version : applyPatch(before.version, version),
    nodes: nodes.after,
    services: services.after,
    tasks: tasks.after,
    templates,
  }
  const set = Object.fromEntries(Object.entries(patches).filter(([, patch]) => patch !== null))
  return { state, patch: { set: set as Readonly<Record<string, Patch>> } }
}

/** Records a resource that is not part of a reading. The patch names the resource even if it has not changed. */
export function recordResource(before: RecorderState, name: RecordedResource, answer: unknown): RecordedChange {
  const recorded = name === 'swarm' ? RECORDERS.swarm.record(answer) : recordList(name, answer)
  const patch = { set: { [name]: diffJson(before[name], recorded ?? {}) ?? {} } }
  return { state: applyPatch(before, patch), patch }
}

function recordList(name: Exclude<RecordedResource, 'swarm'>, answer: unknown): Readonly<Record<string, Json>> {
  const list = name === 'volumes' ? asObject(answer as ApiVolumes).Volumes : (answer as readonly object[])
  const { idField, recorder } = LISTS[name]
  const collection: Record<string, Json> = {}
  for (const element of asList(list)) {
    const id = maskTextStrictly(asText((asObject(element) as Readonly<Record<string, unknown>>)[idField]))
    const recorded = recorder.record(element)
    if (id !== '' && recorded !== undefined && !Object.hasOwn(collection, id)) setField(collection, id, recorded)
  }
  return collection
}

const LISTS = {
  networks: { idField: 'Id', recorder: RECORDERS.network },
  volumes: { idField: 'Name', recorder: RECORDERS.volume },
  secrets: { idField: 'ID', recorder: RECORDERS.secret },
  configs: { idField: 'ID', recorder: RECORDERS.config },
} as const

type Identified = { readonly ID: string }

const recordedIdOf = (raw: Identified): string => maskTextStrictly(asText(asObject(raw).ID))

type ItemRecorder<Raw, Item> = {
  readonly diff: (old: Item | undefined, raw: Raw) => Patch | null
  /** Called for a record that is replaced or removed. */
  readonly release?: (old: Item, raw: Raw) => void
}

/** The `patch` of the result is `null` if nothing has changed. */
function* diffCollection<Raw extends Identified, Item>(
  before: ConvertedList<Raw, Item>,
  raws: readonly Raw[],
  { diff, release }: ItemRecorder<Raw, Item>,
): Generator<undefined, { readonly patch: Patch | null; readonly after: ConvertedList<Raw, Item> }> {
  const set: Record<string, Patch> = {}
  const gone: string[] = []
  let differs = false
  const after = yield* convertList(before, asList(raws), {
    idOf: recordedIdOf,
    convert: (raw, old) => {
      if (old !== undefined) release?.(old, raw)
      const change = diff(old, raw)
      if (change === null) return old as Item
      setField(set, recordedIdOf(raw), change)
      differs = true
      return applyPatch(old as Item, change)
    },
    onRemoved: (raw, old) => {
      release?.(old, raw)
      gone.push(recordedIdOf(raw))
    },
  })
  if (!differs && gone.length === 0) return { patch: null, after }
  return { patch: { ...(differs ? { set } : {}), ...(gone.length === 0 ? {} : { gone }) }, after }
}

function diffObject(recorder: FieldRecorder, old: unknown, raw: unknown): Patch | null {
  if (old !== undefined && recorder.isRecordOf(old, raw)) return null
  return diffJson(old, recorder.record(raw) ?? {})
}

function diffService(old: RecordedService | undefined, raw: ApiService, templates: TemplateRecorder): Patch | null {
  const specOf = (spec: ApiServiceSpec | null | undefined) => recordSpec(spec, asText(raw.ID), templates)
  const [current, previous] = [specOf(raw.Spec), specOf(raw.PreviousSpec)]
  return diffJson(old, {
    ...(RECORDERS.service.record(raw) as object),
    ...(current === undefined ? {} : { Spec: current }),
    ...(previous === undefined ? {} : { PreviousSpec: previous }),
  })
}

function recordSpec(
  raw: ApiServiceSpec | null | undefined,
  serviceId: string,
  templates: TemplateRecorder,
): object | undefined {
  if (!isJsonObject(raw)) return undefined
  const templateKey = templates.record(raw.TaskTemplate, serviceId)
  const recorded = RECORDERS.serviceSpec.record(raw) as object
  return {
    ...recorded,
    ...templates.numberLeftOut(raw, recorded, serviceId),
    ...(templateKey === undefined ? {} : { TaskTemplate: templateKey }),
  }
}

function diffTask(old: RecordedTask | undefined, raw: ApiTask, templates: TemplateRecorder): Patch | null {
  const templateKey = templates.record(raw.Spec, asText(raw.ServiceID))
  if (old !== undefined && RECORDERS.task.isRecordOf(old, raw) && old.Spec === templateKey) return null
  const recorded = RECORDERS.task.record(raw) as object
  return diffJson(old, { ...recorded, ...(templateKey === undefined ? {} : { Spec: templateKey }) })
}
