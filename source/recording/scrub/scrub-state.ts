import { isJsonObject } from '../../basics/objects.ts'
import { compareNaturally } from '../../basics/text.ts'
import { INFO_FIELDS, SWARM_FIELDS, VERSION_FIELDS } from '../../swarm/api/info.ts'
import { NETWORK_FIELDS } from '../../swarm/api/network.ts'
import { NODE_FIELDS } from '../../swarm/api/node.ts'
import { CONFIG_FIELDS, SECRET_FIELDS } from '../../swarm/api/secret.ts'
import { SERVICE_FIELDS } from '../../swarm/api/service.ts'
import { TASK_SPEC } from '../../swarm/api/service-spec.ts'
import { TASK_FIELDS } from '../../swarm/api/task.ts'
import { VOLUME_FIELDS } from '../../swarm/api/volume.ts'
import { STACK_LABEL } from '../../swarm/snapshot/service.ts'
import type { Collection, RecordedState } from '../line.ts'
import type { Json } from '../patch.ts'
import { createFieldRules } from './field-rules.ts'
import type { IdKind } from './names.ts'
import { createNumberedNames } from './numbered.ts'
import type { Replacers, Rule } from './rules.ts'

export type StateScrubber = {
  /** The state may have only some of its objects. */
  readonly scrubState: (state: RecordedState) => RecordedState
  /** Returns the replacement of a key of a collection. */
  readonly replaceKey: (name: CollectionName, key: string) => string
}

export const COLLECTION_NAMES = [
  'nodes',
  'services',
  'tasks',
  'specs',
  'networks',
  'volumes',
  'secrets',
  'configs',
] as const
export type CollectionName = (typeof COLLECTION_NAMES)[number]

/**
 * Creates the scrubber for the states of one recording. It keeps only fields that are harmless, and replaces names,
 * addresses, labels and images.
 */
export function createStateScrubber(replacers: Replacers): StateScrubber {
  const { names } = replacers
  const specKeys = createNumberedNames(number => `spec-${number}`)
  const ruleOf = createFieldRules(replacers, specKeys.replace)
  const info = ruleOf(INFO_FIELDS.fields)
  const version = ruleOf(VERSION_FIELDS.fields)
  const swarm = ruleOf(SWARM_FIELDS.fields)
  // In a scrubbed copy, a network begins with its name.
  const { Name, ...network } = NETWORK_FIELDS.fields
  const collections: Readonly<
    Record<CollectionName, { readonly replaceKey: (key: string) => string; readonly rule: Rule }>
  > = {
    nodes: { replaceKey: id => names.ids.replace('node', id), rule: ruleOf(NODE_FIELDS.fields) },
    services: { replaceKey: id => names.ids.replace('serv', id), rule: ruleOf(SERVICE_FIELDS.fields) },
    tasks: { replaceKey: id => names.ids.replace('task', id), rule: ruleOf(TASK_FIELDS.fields) },
    specs: { replaceKey: specKeys.replace, rule: ruleOf(TASK_SPEC.fields) },
    networks: { replaceKey: id => names.ids.replace('netw', id), rule: ruleOf({ Name, ...network }) },
    volumes: { replaceKey: name => names.replaceName('volume', name), rule: ruleOf(VOLUME_FIELDS.fields) },
    secrets: { replaceKey: id => names.ids.replace('secr', id), rule: ruleOf(SECRET_FIELDS.fields) },
    configs: { replaceKey: id => names.ids.replace('conf', id), rule: ruleOf(CONFIG_FIELDS.fields) },
  }
  return {
    scrubState: state => {
      numberNames(state)
      const scrubbed = {
        info: info(state.info) ?? {},
        version: version(state.version) ?? {},
        swarm: state.swarm === null ? null : (swarm(state.swarm) ?? {}),
        ...Object.fromEntries(COLLECTION_NAMES.map(name => [name, scrubCollection(name, state[name])])),
      }
      return scrubbed as unknown as RecordedState
    },
    replaceKey: (name, key) => collections[name].replaceKey(key),
  }

  function scrubCollection(name: CollectionName, items: Collection<unknown> | null): Collection<Json> | null {
    if (items === null) return null
    const { replaceKey, rule } = collections[name]
    return Object.fromEntries(Object.entries(items).map(([key, value]) => [replaceKey(key), rule(value) ?? {}]))
  }

  /**
   * Numbers new objects in the order of their IDs, and nodes and services in the order of their names, so that sorted
   * lists stay sorted. Stacks are first, since the replacement of a service's name contains that of its stack.
   */
  function numberNames({ nodes, services, tasks, networks, secrets, configs, volumes }: RecordedState): void {
    numberIds('node', nodes)
    numberIds('serv', services)
    numberIds('task', tasks)
    numberIds('netw', networks)
    numberIds('secr', secrets)
    numberIds('conf', configs)
    for (const name of readTextsAt(nodes, 'Description', 'Hostname')) names.replaceNode(name)
    for (const items of [services, secrets, configs]) numberStacks(items, 'Spec', 'Labels', STACK_LABEL)
    for (const items of [networks, volumes]) numberStacks(items, 'Labels', STACK_LABEL)
    for (const name of readTextsAt(services, 'Spec', 'Name')) names.replaceName('service', name)
  }

  function numberIds(kind: IdKind, items: Collection<unknown> | null): void {
    for (const id of Object.keys(items ?? {}).toSorted()) names.ids.replace(kind, id)
  }

  function numberStacks(items: Collection<unknown> | null, ...path: readonly string[]): void {
    for (const name of readTextsAt(items, ...path)) names.replaceStack(name)
  }
}

/** The texts at a path of the items, in natural order. */
function readTextsAt(items: Collection<unknown> | null, ...path: readonly string[]): readonly string[] {
  const found = Object.values(items ?? {}).flatMap(item => {
    let value: unknown = item
    for (const name of path) value = isJsonObject(value) && Object.hasOwn(value, name) ? value[name] : undefined
    return typeof value === 'string' ? [value] : []
  })
  return found.toSorted(compareNaturally)
}
