import { assertNever } from '../../basics/assert-never.ts'
import { EXIT_SIGKILL } from '../../basics/exit-codes.ts'
import type { YamlPath } from '../../files/yaml.ts'
import type { ApiServiceSpec, ApiUpdateConfig } from '../../swarm/api/service.ts'
import { isMachineAction } from '../../swarm/api/simulation.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import type { ContainerSpec } from '../state/objects.ts'
import type { Scenario, ScenarioAction, ScenarioMachine, ScenarioStep } from '../state/scenario.ts'
import { FAILING_TAGS, toImages } from './images.ts'
import {
  ACTION_WORDS,
  type ActionWord,
  type MachineEntry,
  type ScenarioFile,
  type ServiceEntry,
  type TimelineEntry,
} from './schema.ts'

/** `file` must have passed `checkScenario`. `defaultName` is for a file without a `name`. */
export function toScenario(file: ScenarioFile, defaultName: string): Scenario {
  const services = Object.entries(file.services)
  return {
    name: file.name ?? defaultName,
    historyMs: file.history,
    machines: expandMachines(file.machines).map(toMachine),
    images: { ...(file['failing-tags'] && FAILING_TAGS), ...toImages(file.images) },
    services: services.map(([name, service]) => toServiceSpec(name, service)),
    timeline: [...createInitialSteps(file), ...file.timeline.flatMap(toSteps)],
  }
}

function toMachine({ name, address, entry }: ExpandedMachine): ScenarioMachine {
  const health = {
    ...(entry.disk !== undefined && { diskBytes: entry.disk }),
    ...(entry['disk-used'] !== undefined && { diskUsedBytes: entry['disk-used'] }),
    ...(entry.clock !== undefined && { clockOffsetMs: entry.clock }),
    ...(entry['closed-ports'] !== undefined && { closedPorts: entry['closed-ports'] }),
    ...(entry.mtu !== undefined && { mtu: entry.mtu }),
  }
  return {
    ...(Object.keys(health).length > 0 && { health }),
    ...(entry.images !== undefined && { images: entry.images }),
    ...(entry.engine !== undefined && { engineVersion: entry.engine }),
    name,
    address,
    role: entry.role === 'none' ? null : entry.role,
    availability: entry.availability,
    nanoCpus: entry.cpus,
    memoryBytes: entry.memory,
    os: entry.os,
    architecture: entry.arch,
    labels: entry.labels,
    engineLabels: entry['engine-labels'],
  }
}

/** Networks, secrets and configs are created before the services that use them. */
function createInitialSteps({ history, networks, secrets, configs, services }: ScenarioFile): readonly ScenarioStep[] {
  // `docker stack deploy` gives this name to the network of a stack.
  const labelsOf = (network: string): Readonly<Record<string, string>> => {
    const owner = Object.values(services).find(({ stack }) => network === `${stack}_default`)
    return owner === undefined ? {} : toStackLabel(owner)
  }
  const actions: readonly ScenarioAction[] = [
    ...networks.map(name => ({ kind: 'create-network', name, labels: labelsOf(name) }) as const),
    ...secrets.map(name => ({ kind: 'create-secret', name }) as const),
    ...configs.map(name => ({ kind: 'create-config', name }) as const),
    ...Object.entries(services).flatMap(([name, { load }]) => toLoadActions(name, load)),
  ]
  return actions.map(action => ({ at: 0 - history, every: null, action }))
}

/**
 * Returns the spec that the docker CLI would send for the service. Secrets and configs have their names as IDs, until
 * `play.ts` creates the service and replaces them by the IDs in the swarm.
 */
export function toServiceSpec(name: string, service: ServiceEntry): ApiServiceSpec {
  const { restart, update, rollback, ports, networks } = service
  return {
    Name: name,
    Labels: { ...service.labels, ...toStackLabel(service) },
    TaskTemplate: {
      ContainerSpec: toContainerSpec(service),
      Resources: { Limits: toResources(service.limit), Reservations: toResources(service.reserve) },
      ...(restart && {
        RestartPolicy: {
          Condition: restart.condition,
          Delay: restart.delay,
          MaxAttempts: restart['max-attempts'],
          ...(restart.window !== undefined && { Window: restart.window }),
        },
      }),
      Placement: toPlacement(service),
      ...(networks.length > 0 && { Networks: networks.map(name => ({ Target: name })) }),
      ForceUpdate: 0,
    },
    Mode: toMode(service),
    ...(update && { UpdateConfig: toUpdateConfig(update) }),
    ...(rollback && { RollbackConfig: toUpdateConfig(rollback) }),
    EndpointSpec: { Mode: 'vip', ...(ports.length > 0 && { Ports: ports }) },
  }
}

function toContainerSpec(service: ServiceEntry): ContainerSpec {
  const { args, env, environment, health, volumes, secrets, configs } = service
  return {
    Image: service.image,
    ...(service.stack !== undefined && { Labels: toStackLabel(service) }),
    ...(args && { Args: args }),
    ...((env ?? environment) && { Env: [...(env ?? []), ...(environment ?? [])] }),
    Init: false,
    ...(service['stop-grace'] !== undefined && { StopGracePeriod: service['stop-grace'] }),
    ...(health && { Healthcheck: toHealthcheck(health) }),
    ...(volumes.length > 0 && { Mounts: volumes }),
    DNSConfig: {},
    ...(secrets.length > 0 && {
      Secrets: secrets.map(name => ({ File: toFileTarget(name), SecretID: name, SecretName: name })),
    }),
    ...(configs.length > 0 && {
      Configs: configs.map(name => ({ File: toFileTarget(`/${name}`), ConfigID: name, ConfigName: name })),
    }),
  }
}

function toHealthcheck({ test, interval, timeout, retries, 'start-period': startPeriod }: Health) {
  return {
    Test: ['CMD-SHELL', test],
    ...(interval !== undefined && { Interval: interval }),
    ...(timeout !== undefined && { Timeout: timeout }),
    ...(retries !== undefined && { Retries: retries }),
    ...(startPeriod !== undefined && { StartPeriod: startPeriod }),
  }
}

type Health = NonNullable<ServiceEntry['health']>

function toPlacement({
  constraints,
  spread,
  'max-per-node': maxPerNode,
}: ServiceEntry): NonNullable<ApiTaskSpec['Placement']> {
  return {
    ...(constraints.length > 0 && { Constraints: constraints }),
    ...(spread.length > 0 && { Preferences: spread.map(descriptor => ({ Spread: { SpreadDescriptor: descriptor } })) }),
    ...(maxPerNode !== undefined && { MaxReplicas: maxPerNode }),
  }
}

/** The file in the container. All users can read it. */
function toFileTarget(name: string): {
  readonly Name: string
  readonly UID: string
  readonly GID: string
  readonly Mode: number
} {
  return { Name: name, UID: '0', GID: '0', Mode: 0o444 }
}

function toMode({
  mode,
  replicas,
  'max-concurrent': maxConcurrent,
}: ServiceEntry): NonNullable<ApiServiceSpec['Mode']> {
  switch (mode) {
    case 'replicated':
      return { Replicated: { Replicas: replicas } }
    case 'global':
      return { Global: {} }
    case 'replicated-job':
      return { ReplicatedJob: { MaxConcurrent: maxConcurrent ?? replicas, TotalCompletions: replicas } }
    case 'global-job':
      return { GlobalJob: {} }
    default:
      return assertNever(mode)
  }
}

function toUpdateConfig(config: NonNullable<ServiceEntry['update']>): ApiUpdateConfig {
  return {
    Parallelism: config.parallelism,
    ...(config.delay > 0 && { Delay: config.delay }),
    FailureAction: config['on-failure'],
    Monitor: config.monitor,
    MaxFailureRatio: config['max-failure-ratio'],
    Order: config.order,
  }
}

function toResources({ cpus, memory }: ServiceEntry['limit']): {
  readonly NanoCPUs?: number
  readonly MemoryBytes?: number
} {
  return { ...(cpus !== undefined && { NanoCPUs: cpus }), ...(memory !== undefined && { MemoryBytes: memory }) }
}

function toStackLabel({ stack }: ServiceEntry): Readonly<Record<string, string>> {
  return stack === undefined ? {} : { 'com.docker.stack.namespace': stack }
}

/** An entry can become several steps, for example when it scales two services. */
function toSteps(entry: TimelineEntry): readonly ScenarioStep[] {
  return toActions(entry).map(action => ({ at: entry.at, every: entry.every ?? null, action }))
}

/** Returns the keys of an entry that are actions. A valid entry has exactly one. */
export function findActionWords(entry: TimelineEntry): readonly ActionWord[] {
  return ACTION_WORDS.filter(word => entry[word] !== undefined)
}

function toActions(entry: TimelineEntry): readonly ScenarioAction[] {
  const [word] = findActionWords(entry)
  switch (word) {
    case undefined:
      return []
    case 'create':
      return entriesOf(entry.create).flatMap(([name, service]) => [
        { kind: 'create-service', spec: toServiceSpec(name, service) },
        ...toLoadActions(name, service.load),
      ])
    case 'image':
      return entriesOf(entry.image).map(([service, images]) => ({ kind: 'change-image', service, images }))
    case 'scale':
      return entriesOf(entry.scale).map(([service, replicas]) => ({ kind: 'scale', service, replicas }))
    case 'load':
      return entriesOf(entry.load).map(([service, requestsPerSecond]) => ({
        kind: 'set-load',
        service,
        requestsPerSecond,
      }))
    case 'force-update':
    case 'roll-back':
      return [{ kind: word, services: entry[word] ?? [] }]
    case 'remove':
      return [{ kind: 'remove-service', services: entry.remove ?? [] }]
    case 'crash':
      return [{ kind: 'kill-container', services: entry.crash ?? [], exitCode: entry['exit-code'] ?? EXIT_SIGKILL }]
    case 'activate':
      return [{ kind: 'set-availability', nodes: entry.activate ?? [], availability: 'active' }]
    case 'pause':
      return [{ kind: 'set-availability', nodes: entry.pause ?? [], availability: 'pause' }]
    case 'drain':
      return [{ kind: 'set-availability', nodes: entry.drain ?? [], availability: 'drain' }]
    case 'promote':
      return [{ kind: 'set-role', nodes: entry.promote ?? [], role: 'manager' }]
    case 'demote':
      return [{ kind: 'set-role', nodes: entry.demote ?? [], role: 'worker' }]
    case 'break-dns':
    case 'fix-dns':
      return [{ kind: 'set-dns', machines: entry[word] ?? [], isBroken: word === 'break-dns' }]
    default:
      return isMachineAction(word) ? [{ kind: 'change-machine', machines: entry[word] ?? [], action: word }] : []
  }
}

function toLoadActions(service: string, load: number | undefined): readonly ScenarioAction[] {
  return load === undefined ? [] : [{ kind: 'set-load', service, requestsPerSecond: [load] }]
}

function entriesOf<T>(map: Readonly<Record<string, T>> | undefined): readonly (readonly [string, T])[] {
  return Object.entries(map ?? {})
}

type ExpandedMachine = {
  readonly name: string
  readonly address: string
  readonly entry: MachineEntry
  readonly entryIndex: number
}

const MACHINES_PER_NETWORK = 250

/**
 * Turns an entry with a `count` into that many machines. Entries with the same name share one numbering: `node` twice
 * with `count: 2` gives `node1` to `node4`. Machines without an address get one from 10.0.1.0/24 and the networks after
 * it.
 */
export function expandMachines(entries: readonly MachineEntry[]): readonly ExpandedMachine[] {
  const lastNumbers = new Map<string, number>()
  const named = entries.flatMap((entry, entryIndex) => {
    const { name, count } = entry
    if (count === undefined) return [{ name, entry, entryIndex }]
    const from = lastNumbers.get(name) ?? 0
    lastNumbers.set(name, from + count)
    return Array.from({ length: count }, (_, offset) => ({ name: `${name}${from + offset + 1}`, entry, entryIndex }))
  })
  return named.map((machine, position) => ({ ...machine, address: machine.entry.address ?? defaultAddress(position) }))
}

function defaultAddress(position: number): string {
  return `10.0.${1 + Math.floor(position / MACHINES_PER_NETWORK)}.${1 + (position % MACHINES_PER_NETWORK)}`
}

export type LocatedService = {
  readonly path: YamlPath
  readonly name: string
  readonly service: ServiceEntry
  readonly at: number
}

/** Returns the services of `services:` and those that the timeline creates, with their paths in the file and their times. */
export function listAllServices({ services, timeline, history }: ScenarioFile): readonly LocatedService[] {
  const locate = (path: YamlPath, map: Readonly<Record<string, ServiceEntry>>, at: number) =>
    Object.entries(map).map(([name, service]) => ({ path: [...path, name], name, service, at }))
  return [
    ...locate(['services'], services, -history),
    ...timeline.flatMap(({ create = {}, at }, index) => locate(['timeline', index, 'create'], create, at)),
  ]
}
