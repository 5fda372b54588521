import { formatMemory } from '../../basics/amounts.ts'
import { formatList } from '../../basics/name-lists.ts'
import { sortUnique } from '../../basics/text.ts'
import type { PlanAdvice } from '../../operations/commands/command-plan.ts'
import { type EditedService, lowersMemoryLimit, memoryLimitOf } from '../../operations/service-edit/edit-risks.ts'
import { matchesConstraints } from '../../simulator/scheduler/filters.ts'
import { isInvalidNode, isLiveTask, type StoredService } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isShareOnSomeNode } from '../../swarm/cluster/data/node-volumes.ts'
import { isPerSlot } from '../../swarm/cluster/data/task-volumes.ts'
import { isSecretName } from '../../swarm/masking/masking.ts'
import { stackOf } from '../../swarm/snapshot/service.ts'
import { readSpec, readStoredService } from '../service-kinds.ts'
import { findNetworkAdvice } from './find-network-advice.ts'
import type { ServiceEffects } from './service-problems.ts'

/** The facts of a service in a stack file that its spec does not show. Several deploys can have the same service. */
export type StackService = {
  /** With the name of the stack. */
  readonly name: string
  readonly ignoredKeys: readonly string[]
  readonly relativePaths: readonly string[]
  /** `$NAME`, or words for a variable whose name must not be shown. */
  readonly emptyVariables: readonly string[]
  /** A file `.env` exists, which may have their values. */
  readonly hasEnvFile: boolean
  /** The container's variables that take their values from those of the command. */
  readonly interpolatedNames: readonly string[]
}

/** A network of a stack file, with the options that the file states. Their values must not be shown. */
export type StackNetwork = {
  readonly name: string
  readonly options: readonly (readonly [name: string, value: string])[]
}

/** `cluster`: the swarm before the command. */
type AdviceInput = {
  readonly services: readonly ServiceEffects[]
  readonly sentIds: ReadonlySet<string>
  readonly output: string
  readonly stackServices: readonly StackService[]
  readonly stackNetworks: readonly StackNetwork[]
  /** The command has sent all services of a stack file. */
  readonly isWholeDeploy: boolean
  readonly swarm: Swarm
  readonly cluster: Cluster
}

/** Finds settings that Swarm accepts, but that seldom do what their author expects. One entry for each kind. */
export function findAdvice(input: AdviceInput): readonly PlanAdvice[] {
  const filesByName = Map.groupBy(input.stackServices, ({ name }) => name)
  const subjects = input.services.flatMap(({ id, after: service }) => {
    if (service === undefined) return []
    const name = service.spec.Name ?? ''
    return { ...input, service, name, isSent: input.sentIds.has(id), inFiles: filesByName.get(name) ?? [] }
  })
  const advice = RULES.flatMap(({ kind, find, inFile, explain }) => {
    const found = [
      ...subjects
        .filter(({ isSent }) => isSent || kind === 'no-node')
        .map(subject => ({ name: subject.name, details: find?.(subject) ?? [] })),
      ...input.stackServices.map(service => ({
        name: service.name,
        details: inFile === undefined ? [] : service[inFile],
      })),
    ].filter(({ details }) => details.length > 0)
    const details = sortUnique(found.flatMap(one => one.details))
    const text = explain(formatList(details, MAX_SHOWN_DETAILS), input)
    return found.length === 0 ? [] : { kind, services: sortUnique(found.map(({ name }) => name)), details, text }
  })
  return [...findNetworkAdvice(input.sentIds, input.output, input.swarm), ...advice, ...findLeftServices(input)]
}

/** Finds the services of the deployed stack that its files no longer have. */
function findLeftServices({ isWholeDeploy, sentIds, swarm }: AdviceInput): readonly PlanAdvice[] {
  if (!isWholeDeploy) return []
  const services = Object.values(swarm.services).map(readStoredService)
  const stacks = new Set(services.filter(({ id }) => sentIds.has(id)).map(stackOf))
  const names = services.flatMap(service =>
    !sentIds.has(service.id) && stacks.has(stackOf(service)) ? service.name : [],
  )
  const text = `not in the stack file: --prune removes ${names.length === 1 ? 'it' : 'them'}`
  return names.length === 0 ? [] : [{ kind: 'left-service', services: sortUnique(names), details: [], text }]
}

const MAX_SHOWN_DETAILS = 8

/** The services whose running tasks get a lower memory limit. The copy does not show how much they use. */
export const listLoweredLimits = (services: readonly ServiceEffects[], cluster: Cluster): readonly EditedService[] =>
  services.flatMap(({ after: service }) => (service === undefined ? [] : findLoweredLimit({ service, cluster })))

type Subject = Pick<AdviceInput, 'swarm' | 'cluster' | 'stackNetworks'> & {
  readonly service: StoredService
  readonly inFiles: readonly StackService[]
}

/** `find` returns the details; none if the rule does not apply. `explain` gets them as a list in words. */
type Rule = {
  readonly kind: PlanAdvice['kind']
  readonly find?: (subject: Subject) => readonly string[]
  /** These details count also if the command has failed before it sent the service: they may be the cause. */
  readonly inFile?: Exclude<keyof StackService, 'name' | 'hasEnvFile'>
  readonly explain: (details: string, input: AdviceInput) => string
}

const RULES: readonly Rule[] = [
  {
    kind: 'empty-variable',
    find: findEmptyPasswords,
    inFile: 'emptyVariables',
    explain: (names, { stackServices }) =>
      stackServices.some(({ hasEnvFile }) => hasEnvFile)
        ? `no value for ${names}: docker stack deploy does not read .env`
        : `no value for ${names}`,
  },
  {
    kind: 'no-node',
    find: findUnmetConstraints,
    explain: unmet => `runs nowhere: no active node meets ${unmet}`,
  },
  {
    kind: 'old-network-options',
    find: findNetworksWithOldOptions,
    explain: names => `Swarm keeps the old options of ${names}: give the network a new name`,
  },
  {
    kind: 'memory-limit',
    find: subject => findLoweredLimit(subject).map(({ memoryBytes }) => formatMemory(memoryBytes)),
    explain: limits => `tasks are killed above the new memory limit of ${limits}`,
  },
  {
    kind: 'unpinned-volume',
    find: findUnpinnedVolumes,
    explain: names => `a local volume without a constraint to its node (${names})`,
  },
  {
    kind: 'relative-path',
    inFile: 'relativePaths',
    explain: paths => `Swarm does not copy ${paths} to the nodes`,
  },
  {
    kind: 'ignored-key',
    inFile: 'ignoredKeys',
    explain: keys => `Swarm ignores ${keys}`,
  },
]

/** A password from an optional variable, `${NAME:-}`, is empty on purpose. */
function findEmptyPasswords({ service, inFiles }: Subject): readonly string[] {
  return (service.spec.TaskTemplate?.ContainerSpec?.Env ?? [])
    .flatMap(variable => /^(\w+)=$|^([A-Z_]+)$/.exec(variable)?.findLast(Boolean) ?? [])
    .filter(name => isSecretName(name) && !inFiles.some(({ interpolatedNames }) => interpolatedNames.includes(name)))
}

/** A global service without a node has no task that could be pending. */
function findUnmetConstraints({ service: { spec, id }, swarm }: Subject): readonly string[] {
  if ((spec.Mode?.Global ?? spec.Mode?.GlobalJob) === undefined || tasksOfService(swarm, id).some(isLiveTask)) return []
  const nodes = Object.values(swarm.nodes).filter(node => !isInvalidNode(node) && node.spec.availability === 'active')
  const isMet = (...Constraints: string[]) =>
    nodes.some(node => matchesConstraints({ Placement: { Constraints } }, node))
  const constraints = spec.TaskTemplate?.Placement?.Constraints ?? []
  const unmet = constraints.filter(constraint => !isMet(constraint))
  return unmet.length > 0 || isMet(...constraints) ? unmet : constraints
}

/** A deploy skips the networks that exist. Source: docker/cli cli/command/stack/deploy_composefile.go (createNetworks) */
function findNetworksWithOldOptions({ service, swarm, stackNetworks }: Subject): readonly string[] {
  return readSpec(service.spec).networks.flatMap(id => {
    const network = swarm.networks[id]
    if (!network?.allocation) return []
    const present = [
      ...Object.entries({ driver: network.driver, attachable: network.isAttachable, internal: network.isInternal }),
      ...Object.entries(network.driverOptions),
      ...network.allocation.pools.map(({ subnet }) => ['subnet', subnet]),
    ]
    const isPresent = ([name, value]: readonly [string, string]): boolean =>
      present.some(([key, old]) => key === name && value === String(old))
    const stated = stackNetworks.find(({ name }) => name === network.name)?.options ?? []
    return stated.every(isPresent) ? [] : network.name
  })
}

function findLoweredLimit({ service, cluster }: Pick<Subject, 'service' | 'cluster'>): readonly EditedService[] {
  const edited = { serviceId: service.id, memoryBytes: memoryLimitOf(service.spec) }
  const entry = cluster.serviceById.get(service.id)
  return entry !== undefined && entry.running > 0 && lowersMemoryLimit(edited, entry) ? [edited] : []
}

/** Constraints that leave one node for each replica count as a pin, unless each slot has its own volume. */
function findUnpinnedVolumes({ service: { spec }, swarm, cluster }: Subject): readonly string[] {
  const { mounts, constraints, mode } = readSpec(spec)
  const volumes = mounts.filter(mount => mount.dataAfterMove === 'volume' && !isShareOnSomeNode(mount, cluster))
  if (mode.kind !== 'replicated' || mode.replicas === 0 || volumes.length === 0) return []
  const nodes = Object.values(swarm.nodes).filter(node => matchesConstraints(spec.TaskTemplate, node))
  const mayExchangeNodes = constraints.length > 0 && !volumes.some(isPerSlot)
  return nodes.length > (mayExchangeNodes ? mode.replicas : 1) ? volumes.map(({ source }) => source) : []
}
