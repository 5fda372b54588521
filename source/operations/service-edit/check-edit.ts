import { formatCores } from '../../basics/amounts.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { isImageReference } from '../../swarm/rules/images.ts'
import { findForeignOptions } from '../../swarm/rules/mount-options.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'
import { asList, asObject } from '../../swarm/snapshot/read-field.ts'
import { type Port, readPorts } from '../../swarm/snapshot/service.ts'
import { explainSettingChange, listSettingChanges } from '../consequences/setting-changes.ts'
import { explainNewOption, explainTakenPort } from '../create-service.ts'
import { listChangedPaths, mergeEdit, readPath, type SpecEdit, type SpecPath } from './merge-specs.ts'
import { listReferences, pathOfReferences, REFERENCE_KINDS, type ReferenceKind } from './references.ts'
import {
  CPU_LIMIT,
  CPU_RESERVATION,
  IMAGE_PATH,
  imageOf,
  listSettingsOf,
  MEMORY_LIMIT,
  MEMORY_RESERVATION,
  PUBLISHED_PORTS,
  REPLICAS,
} from './settings.ts'

/** A reason why an edit can't be sent. `text`: a sentence without secrets. */
export type EditProblem = { readonly path: SpecPath; readonly text: string }

/** Finds a changed value that Swarm would refuse, or with which no task could start. */
export function findEditProblem(edit: SpecEdit, serviceId: string, cluster: Cluster): EditProblem | null {
  const { before, after } = edit
  const problems = [
    ...checkIdentity(edit),
    ...checkReplicas(after),
    ...checkMinimums(after),
    ...checkCpuLimit(after, cluster),
    ...checkPorts(
      after,
      cluster.services.filter(({ service }) => service.id !== serviceId),
    ),
    ...REFERENCE_KINDS.flatMap(kind => checkFiles(after, kind)),
    ...checkApiVersion(after, cluster),
  ]
  return (
    problems.find(({ path }) => !isSameSpec(readPath(before, path), readPath(after, path))) ??
    checkMounts(edit)[0] ??
    null
  )
}

/** Finds the options that stay behind when a mount gets another type. */
function checkMounts({ before, after }: SpecEdit): readonly EditProblem[] {
  const old = asList(before.TaskTemplate?.ContainerSpec?.Mounts)
  return asList(after.TaskTemplate?.ContainerSpec?.Mounts).flatMap((mount, index) => {
    const options = old.some(one => isSameSpec(one, mount)) ? null : findForeignOptions(asObject(mount))
    if (options === null) return []
    const text = `Nodes reject a ${mount.Type || 'bind'} mount with ${options}: remove that section`
    return { path: ['TaskTemplate', 'ContainerSpec', 'Mounts', index, options], text }
  })
}

/** Finds a setting that someone else has changed too since the edit began. */
export function findEditConflict(edit: SpecEdit, present: ApiServiceSpec): EditProblem | null {
  const {
    spec,
    conflicts: [path],
  } = mergeEdit(edit, present)
  if (path === undefined) return null
  const ours = new Set(listSettingChanges(present, spec).map(({ title }) => title))
  const theirs = listSettingChanges(edit.before, present).filter(({ title }) => ours.has(title))
  const details = theirs.map(explainSettingChange).map(({ text, recorded = text }) => recorded)
  return { path, text: `Someone else has changed ${details.join(', ') || path.at(-1)}` }
}

/** The change that an engine has refused: the only one, or the one with a new word that the message repeats. */
export function findNamedChange({ before, after }: SpecEdit, message: string): SpecPath {
  const paths = listChangedPaths(before, after)
  const listWords = (value: unknown): readonly string[] => JSON.stringify(value)?.match(/[\w.-]+/g) ?? []
  const old = new Set(listWords(before))
  const named = listWords(message).filter(word => !old.has(word))
  return (
    paths.find(path => paths.length === 1 || listWords(readPath(after, path)).some(word => named.includes(word))) ?? []
  )
}

function checkIdentity({ before, after }: SpecEdit): readonly EditProblem[] {
  const [mode, newMode] = [before, after].map(({ Mode }) => Object.keys(Mode ?? {}).join())
  const image = imageOf(after)
  return [
    ...(before.Name === after.Name
      ? []
      : [{ path: ['Name'], text: `Swarm can't rename a service: keep ${before.Name}` }]),
    ...(mode === newMode ? [] : [{ path: ['Mode'], text: `Swarm can't change the mode of a service: keep ${mode}` }]),
    ...(isImageReference(image)
      ? []
      : [{ path: IMAGE_PATH, text: `"${image}" is not a valid image: write name:tag, in lower case` }]),
  ]
}

/**
 * Swarm accepts lower limits than these, but an engine starts no container with them.
 * Source: moby/swarmkit manager/controlapi/service.go (validateResources), moby/moby daemon/daemon_unix.go
 */
const MINIMUMS = [
  { setting: MEMORY_LIMIT, least: 6 * 1024 ** 2, text: '6M: a number without a unit means bytes' },
  { setting: MEMORY_RESERVATION, least: 4 * 1024 ** 2, text: '4M: a number without a unit means bytes' },
  { setting: CPU_LIMIT, least: 1e7, text: '0.01 CPUs' },
  { setting: CPU_RESERVATION, least: 1e6, text: '0.001 CPUs' },
]

const checkMinimums = (spec: ApiServiceSpec): readonly EditProblem[] =>
  MINIMUMS.flatMap(({ setting: { path, label }, least, text }) => {
    const value = readPath(spec, path)
    return typeof value === 'number' && value !== 0 && value < least
      ? { path, text: `${label} needs at least ${text}` }
      : []
  })

/** Swarm would scale the service to 1. */
const checkReplicas = ({ Mode }: ApiServiceSpec): readonly EditProblem[] =>
  Mode?.Replicated != null && Mode.Replicated.Replicas === undefined
    ? [{ path: REPLICAS.path, text: 'Replicas needs a whole number' }]
    : []

function checkCpuLimit(spec: ApiServiceSpec, { nodes }: Cluster): readonly EditProblem[] {
  const { path, label } = CPU_LIMIT
  const most = Math.max(0, ...nodes.map(({ node }) => node.capacity.nanoCpus))
  const text = `${label} can be at most ${formatCores(most)}, because no node has more CPUs`
  return most > 0 && Number(readPath(spec, path)) > most ? [{ path, text }] : []
}

function checkPorts({ EndpointSpec }: ApiServiceSpec, others: readonly ClusterService[]): readonly EditProblem[] {
  const ports = readPorts(EndpointSpec?.Ports).map(port => ({ ...port, protocol: port.protocol || 'tcp' }))
  return ports.flatMap((port, index) => {
    const text = explainPort(port) ?? explainTakenPort(port, others)
    return text === null ? [] : { path: [...PUBLISHED_PORTS.path, index], text }
  })

  function explainPort({ published, protocol, target, mode }: Port): string | null {
    if (
      published !== 0 &&
      ports.filter(other => other.published === published && other.protocol === protocol).length > 1
    )
      return `Port ${published} is published twice: remove one`
    return EndpointSpec?.Mode === 'dnsrr' && mode === 'ingress'
      ? `A service with dnsrr needs ports in host mode: ${published === 0 ? '' : `published=${published},`}target=${target},mode=host`
      : null
  }
}

function checkFiles(spec: ApiServiceSpec, kind: ReferenceKind): readonly EditProblem[] {
  const files = listReferences(spec, kind).flatMap(({ File }) => File?.Name ?? [])
  const twin = files.find((file, index) => files.indexOf(file) < index)
  const text = `Two ${kind.toLowerCase()}s have the file ${twin}: remove one, or give it another target`
  return twin === undefined ? [] : [{ path: pathOfReferences(kind), text }]
}

/** An old engine would ignore the setting. The docker CLI refuses its flag too. */
const checkApiVersion = (spec: ApiServiceSpec, cluster: Cluster): readonly EditProblem[] =>
  listSettingsOf(spec).flatMap(({ flags, path }) => {
    const text = explainNewOption(flags, cluster)
    const isDefault = readPath(spec, path) === readPath({ UpdateConfig: DEFAULT_UPDATE_CONFIG }, path)
    return text === null || isDefault ? [] : { path, text }
  })
