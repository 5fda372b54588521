import { compareNaturally } from '../../basics/text.ts'
import {
  PLANNED_KINDS,
  type PlannedField,
  type PlannedKind,
  type PlannedObject,
} from '../../operations/commands/command-plan.ts'
import type {
  LocalNetwork,
  StoredNetwork,
  StoredNode,
  StoredSecret,
  StoredService,
} from '../../simulator/state/objects.ts'
import type { StoredCluster } from '../../simulator/state/swarm.ts'
import { collectLocalNetworks } from '../../simulator/state/world.ts'
import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { toEffectiveSpec } from '../../swarm/rules/effective-spec.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { diffSpecs, joinReferences, type SettingChange, shortenTitle } from '../../swarm/snapshot/diff-specs.ts'
import type { SwarmCopy } from '../copy-swarm.ts'
import type { SwarmObjects } from './command-trial.ts'
import { outlineService } from './outline-service.ts'
import { restoreLeftOut } from './translate-api.ts'
import type { Write } from './writes.ts'

/** `id`: `''` if the object exists neither before nor after. */
export type ComparedObject = Pick<PlannedObject, 'kind' | 'name' | 'change' | 'fields' | 'outline'> & {
  readonly id: string
}

/**
 * Compares the objects that differ, that the command has sent, or whose IDs are in `alsoIds`. They are ordered by kind
 * and name.
 */
export function compareObjects(
  before: SwarmObjects,
  { world, swarm }: SwarmCopy,
  writes: readonly Write[],
  alsoIds: ReadonlySet<string>,
): readonly ComparedObject[] {
  const after = { ...swarm, localNetworks: collectLocalNetworks(world) }
  const networkNames = new Map(
    [...Object.values(before.networks), ...Object.values(after.networks)].map(({ id, name }) => [id, name]),
  )
  return PLANNED_KINDS.flatMap(kind => {
    const sent = writes.filter(write => write.kind === kind)
    const sentIds = new Set(sent.map(({ id }) => id))
    const [old, now] = [listObjects(before, kind, networkNames), listObjects(after, kind, networkNames)]
    const compared = [...new Set([...old.keys(), ...now.keys()])]
      .map(id => compareObject(kind, id, old.get(id), now.get(id)))
      .filter(({ id, change }) => change !== 'unchanged' || sentIds.has(id) || alsoIds.has(id))
    const names = new Set(compared.map(({ name }) => name))
    const refused = [...new Set(sent.map(({ name }) => name))]
      .filter(name => !names.has(name))
      .map((name): ComparedObject => ({ kind, id: '', name, change: 'refused', fields: [] }))
    return [...compared, ...refused].toSorted((one, other) => compareNaturally(one.name, other.name))
  })
}

/** `stored`: differs if the object has changed. `settings`: for `diffSpecs`. */
type ListedObject = { readonly name: string; readonly stored: unknown; readonly settings: () => object }

export function compareObject(kind: PlannedKind, id: string, old?: ListedObject, now?: ListedObject): ComparedObject {
  const object = { kind, id, name: (now ?? old)?.name ?? id }
  if (now === undefined) return { ...object, change: 'removed', fields: [] }
  if (old !== undefined && isSameSpec(old.stored, now.stored)) return { ...object, change: 'unchanged', fields: [] }
  const [before, after] = [old?.settings(), now.settings()]
  const isUpdate = kind === 'service' && before !== undefined
  const changes = isUpdate ? listChanges(toEffectiveSpec(before), toEffectiveSpec(after)) : listChanges(before, after)
  const fields = changes.map(toMaskedField)
  const outlined =
    kind === 'service' ? { ...object, outline: outlineService(before, after, changes).map(toOutlinedField) } : object
  if (old === undefined) return { ...outlined, change: 'created', fields }
  return fields.length > 0
    ? { ...outlined, change: 'changed', fields }
    : { ...object, change: 'changed', fields: [OTHER_FORM] }
}

/** A new object lists no switch that is off: newer CLIs send switches that older engines do not store. */
const listChanges = (old: unknown, now: unknown): readonly SettingChange[] =>
  joinReferences(diffSpecs(old ?? {}, now)).filter(
    ({ before, after }) => before !== after && (old !== undefined || after !== 'no'),
  )

/** Swarm replaces tasks for such a difference too. */
const OTHER_FORM: PlannedField = { name: 'order or form of the settings', from: '', to: '' }

/**
 * A plan is printed into the logs of pipelines and into merge requests, so it masks as strictly as a recording. Any
 * argument of a command can be a password.
 */
function toMaskedField(change: SettingChange): PlannedField {
  const { title, isCommand, masked } = change
  const mask = (value: string | null): string | null => {
    if (value === null || title === 'image' || title.endsWith(' com.docker.stack.image')) return value
    if (isCommand || title.startsWith('join tokens')) return MASK
    return masked === null ? maskTextStrictly(value) : value
  }
  const { before, after } = masked ?? change
  return { name: shortenTitle(title), from: mask(before), to: mask(after) }
}

function toOutlinedField(change: SettingChange): PlannedField {
  const { before, after } = change.masked ?? change
  return { ...toMaskedField(change), ...(change.isCommand && { onScreen: { from: before, to: after } }) }
}

function listObjects(
  objects: SwarmObjects,
  kind: PlannedKind,
  networkNames: ReadonlyMap<string, string>,
): ReadonlyMap<string, ListedObject> {
  const list = <T extends { readonly id: string }>(
    table: Readonly<Record<string, T>>,
    read: (one: T) => ListedObject,
  ) => new Map(Object.values(table).map(object => [object.id, read(object)]))
  switch (kind) {
    case 'swarm':
      return list({ swarm: objects.cluster }, readSwarmObject)
    case 'node':
      return list(objects.nodes, readNode)
    case 'service':
      return list(objects.services, service => readService(service, networkNames))
    case 'network':
      return new Map([...list(objects.networks, readNetwork), ...list(objects.localNetworks, readLocalNetwork)])
    case 'secret':
      return list(objects.secrets, readSecret)
    case 'config':
      return list(objects.configs, readSecret)
  }
}

const withSettings = (name: string, settings: object): ListedObject => ({
  name,
  stored: settings,
  settings: () => settings,
})

const readSwarmObject = ({ spec, joinTokens, unlockKey }: StoredCluster): ListedObject =>
  withSettings('swarm', { ...spec, JoinTokens: joinTokens, ...(unlockKey !== '' && { UnlockKey: unlockKey }) })

const readNode = ({ id, description, spec }: StoredNode): ListedObject =>
  withSettings(description.hostname || id, { Availability: spec.availability, Role: spec.role, Labels: spec.labels })

const readSecret = ({ name, labels }: StoredSecret): ListedObject => withSettings(name, { Labels: labels })

const readNetwork = ({ name, driver, labels, driverOptions, isAttachable, isInternal }: StoredNetwork): ListedObject =>
  withSettings(name, {
    Driver: driver,
    Labels: labels,
    Options: driverOptions,
    ...(isAttachable && { Attachable: true }),
    ...(isInternal && { Internal: true }),
  })

const readLocalNetwork = ({ name, driver, labels, options }: LocalNetwork): ListedObject =>
  withSettings(name, { Driver: driver, Scope: 'local', Labels: labels, Options: options })

/** Settings name networks, secrets and configs by their names alone, because the copy invents the IDs of new ones. */
function readService({ spec }: StoredService, networkNames: ReadonlyMap<string, string>): ListedObject {
  const settings = () => {
    const { Name: _, TaskTemplate = {}, ...rest } = restoreLeftOut(spec)
    const { ContainerSpec = {}, Networks } = TaskTemplate
    return {
      TaskTemplate: {
        ...TaskTemplate,
        ContainerSpec: {
          ...ContainerSpec,
          Secrets: ContainerSpec.Secrets?.map(({ SecretID: _, ...secret }) => secret),
          Configs: ContainerSpec.Configs?.map(({ ConfigID: _, ...config }) => config),
        },
        Networks: Networks?.map(({ Target = '', ...others }) => ({
          Target: networkNames.get(Target) ?? Target,
          ...others,
        })),
      },
      ...rest,
    }
  }
  return { name: spec.Name ?? '', stored: spec, settings }
}
