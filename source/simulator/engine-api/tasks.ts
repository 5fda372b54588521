import type { ApiTask } from '../../swarm/api/task.ts'
import { TASK_STATES } from '../../swarm/rules/task-states.ts'
import { findNode, findService, findTask } from '../control-api/find.ts'
import { type Filters, matchesFilter } from '../events/filters.ts'
import { isTaskDirty } from '../orchestrator/task.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import {
  formatFullTaskName,
  type NetworkAttachment,
  type Pool,
  type StoredNetwork,
  type StoredTask,
} from '../state/objects.ts'
import { listSortedById } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { matchesLabels, readFilters } from './filters.ts'
import { removeNewerTaskSettings } from './newer-settings.ts'
import type { ClusterCall } from './request.ts'
import { jsonListResult, jsonResult, toResult } from './result.ts'

const FILTERS = ['id', 'name', 'service', 'node', 'label', 'desired-state', 'runtime', '_up-to-date']

export function listTasks(call: ClusterCall): RouteResult {
  const { swarm } = call
  const filters = readFilters(call, FILTERS)
  if (!filters.ok) return toResult(filters)
  const resolved = resolveFilters(swarm, filters.value)
  if (!resolved.ok) return toResult(resolved)
  const candidates = findCandidateIds(swarm, resolved.value)
  const isFiltered = Object.keys(filters.value).length > 0
  const matchesId = createPrefixMatcher(resolved.value.id ?? [])
  const matches = (id: string) => matchesId(id) && matchesFilters(swarm, resolved.value, swarm.tasks[id] as StoredTask)
  const tasks = listSortedById(swarm.tasks, isFiltered ? candidates.filter(matches) : candidates)
  return jsonListResult(tasks.map(task => stringifyTask(call, task)))
}

export function inspectTask(call: ClusterCall): RouteResult {
  return toResult(findTask(call.swarm, call.id), task => jsonResult(renderTask(call, task)))
}

/** Replaces names of services and nodes with IDs. Returns an error if one of them does not exist. */
function resolveFilters(swarm: Swarm, filters: Filters): Answer<Filters> {
  const resolved: Record<string, readonly string[]> = { ...filters }
  for (const [key, find] of [['service', findService] as const, ['node', findNode] as const]) {
    const ids = new Set<string>()
    for (const text of filters[key] ?? []) {
      const found = find(swarm, text)
      if (!found.ok) return found
      ids.add(found.value.id)
    }
    resolved[key] = [...ids]
  }
  const states = (filters['desired-state'] ?? []).filter(state => state !== '')
  const invalidState = states.find(state => !TASK_STATES.some(known => known === state.toLowerCase()))
  if (invalidState !== undefined) return refused(500, `Invalid desired-state filter: '${invalidState}'`)
  resolved['desired-state'] = states.map(state => state.toLowerCase())
  return granted(resolved)
}

/** Uses the store's index if the filters name services or nodes: clients poll their tasks often. */
function findCandidateIds(swarm: Swarm, { service = [], node = [] }: Filters): readonly string[] {
  if (service.length > 0) return service.flatMap(id => swarm.tasksByService[id] ?? [])
  if (node.length > 0) return node.flatMap(id => swarm.tasksByNode[id] ?? [])
  return Object.keys(swarm.tasks)
}

/** A client may ask for hundreds of tasks among 100,000, so an ID is not compared with each prefix. */
function createPrefixMatcher(prefixes: readonly string[]): (id: string) => boolean {
  const wanted = new Set(prefixes)
  const lengths = [...new Set(prefixes.map(({ length }) => length))]
  return id => wanted.size === 0 || lengths.some(length => wanted.has(id.slice(0, length)))
}

function matchesFilters(swarm: Swarm, filters: Filters, task: StoredTask): boolean {
  return (
    matchesFilter(filters, 'desired-state', state => task.desiredState === state) &&
    matchesFilter(filters, 'name', name => formatFullTaskName(task).startsWith(name)) &&
    matchesFilter(filters, 'service', id => task.serviceId === id) &&
    matchesFilter(filters, 'node', id => task.nodeId === id) &&
    matchesLabels(filters, 'label', task.serviceLabels) &&
    matchesFilter(filters, 'runtime', runtime => runtime === 'container') &&
    matchesFilter(filters, '_up-to-date', () => isUpToDate(swarm, task))
  )
}

function isUpToDate(swarm: Swarm, task: StoredTask): boolean {
  const service = swarm.services[task.serviceId]
  return service !== undefined && !isTaskDirty(service, task, swarm.nodes[task.nodeId])
}

/** Source: moby/moby daemon/cluster/convert/task.go */
function renderTask({ world, swarm, machine }: ClusterCall, task: StoredTask): ApiTask & { readonly Volumes: unknown } {
  const attachments = renderAttachments(world, swarm, task.networks ?? [])
  const { status } = task
  return {
    ID: task.id,
    Version: { Index: task.version },
    CreatedAt: formatTime(world, task.createdAt),
    UpdatedAt: formatTime(world, task.updatedAt),
    Labels: {},
    Spec: removeNewerTaskSettings(task.spec, machine.engine.apiVersion),
    ServiceID: task.serviceId,
    ...(task.slot !== 0 && { Slot: task.slot }),
    ...(task.nodeId !== '' && { NodeID: task.nodeId }),
    Status: {
      Timestamp: formatTime(world, status.at),
      State: status.state,
      ...(status.message !== '' && { Message: status.message }),
      ...(status.error !== '' && { Err: status.error }),
      ...(status.container !== null && {
        ContainerStatus: {
          ContainerID: status.container.id,
          PID: status.container.pid,
          ExitCode: status.container.exitCode,
        },
      }),
      PortStatus: status.ports.length > 0 ? { Ports: status.ports } : {},
    },
    DesiredState: task.desiredState,
    ...(task.jobIteration !== null && {
      JobIteration: task.jobIteration === 0 ? {} : { Index: task.jobIteration },
    }),
    ...(attachments.length > 0 && { NetworksAttachments: attachments }),
    ...(task.assignedGenericResources && { GenericResources: task.assignedGenericResources }),
    Volumes: task.volumes?.map(({ id, source, target }) => ({ ID: id, Source: source, Target: target })) ?? null,
  }
}

/**
 * Returns the task as JSON and caches the text. Clients request up to 100,000 tasks every second, and most have not
 * changed. Tasks with networks are not cached: their JSON contains the networks, which can change separately.
 */
function stringifyTask(call: ClusterCall, task: StoredTask): string {
  const { apiVersion } = call.machine.engine
  const cached = cachedJson.get(task)
  if (cached?.apiVersion === apiVersion) return cached.text
  const text = JSON.stringify(renderTask(call, task))
  if (!task.networks?.length) cachedJson.set(task, { apiVersion, text })
  return text
}

const cachedJson = new WeakMap<StoredTask, { readonly apiVersion: string; readonly text: string }>()

/**
 * Each entry contains the whole network and the task's addresses in it. Removed networks are included.
 * Source: moby/moby daemon/cluster/convert/network.go (networkAttachmentFromGRPC, networkFromGRPC)
 */
function renderAttachments(world: World, swarm: Swarm, attachments: readonly NetworkAttachment[]) {
  return attachments.flatMap(({ networkId, addresses }) => {
    const network = swarm.networks[networkId] ?? swarm.removedNetworks?.[networkId]
    if (network === undefined) return []
    return [{ Network: renderNetwork(world, network), ...(addresses.length > 0 && { Addresses: addresses }) }]
  })
}

function renderNetwork(world: World, network: StoredNetwork) {
  const { driver, driverOptions, allocation, ipam } = network
  const hasOptions = Object.keys(driverOptions).length > 0
  return {
    ID: network.id,
    Version: { Index: network.version },
    CreatedAt: formatTime(world, network.createdAt),
    UpdatedAt: formatTime(world, network.updatedAt),
    Spec: {
      Name: network.name,
      Labels: network.labels,
      DriverConfiguration: { ...(driver !== '' && { Name: driver }), ...(hasOptions && { Options: driverOptions }) },
      ...(network.isIpv6 && { IPv6Enabled: true }),
      ...(network.isInternal && { Internal: true }),
      ...(network.isAttachable && { Attachable: true }),
      ...(network.isIngress && { Ingress: true }),
      IPAMOptions: {
        Driver: network.isIngress || network.isPredefined ? {} : { Name: ipam?.driver ?? 'default' },
        ...((ipam?.pools ?? []).length > 0 && { Configs: ipam?.pools.map(renderPool) }),
      },
      Scope: 'swarm',
    },
    DriverState: {
      Name: driver === '' ? 'overlay' : driver,
      ...(allocation !== null && { Options: allocation.options }),
    },
    ...(allocation !== null &&
      allocation.pools.length > 0 && {
        IPAMOptions: { Driver: { Name: ipam?.driver ?? 'default' }, Configs: allocation.pools.map(renderPool) },
      }),
  }
}

function renderPool({ subnet, range, gateway }: Pool) {
  return { Subnet: subnet, ...(range !== '' && { Range: range }), ...(gateway !== '' && { Gateway: gateway }) }
}
