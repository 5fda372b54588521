import { memoize } from '../../basics/memoize.ts'
import type { ApiNode } from '../../swarm/api/node.ts'
import { findNode } from '../control-api/find.ts'
import { removeStoredNode, updateStoredNode } from '../control-api/nodes.ts'
import { type Filters, matchesFilter } from '../events/filters.ts'
import { isMemberReachable } from '../raft.ts'
import type { RouteResult } from '../state/call.ts'
import { ENGINE_PLUGINS, type NodeDescription, type StoredNode } from '../state/objects.ts'
import type { TrustRoot } from '../state/root-certificate.ts'
import { listSortedById } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { matchesLabels, readFilters } from './filters.ts'
import { type ClusterCall, readBody, readLooseBoolean, readVersion } from './request.ts'
import { nodeSpecShape } from './request-shapes.ts'
import { EMPTY_RESULT, errorResult, jsonListResult, jsonResult, toResult } from './result.ts'
import { renderTlsInfo } from './swarm-info.ts'

const FILTERS = ['id', 'name', 'role', 'membership', 'label', 'node.label']

export function listNodes(call: ClusterCall): RouteResult {
  const filters = readFilters(call, FILTERS)
  if (!filters.ok) return toResult(filters)
  const wrongRole = filters.value.role?.find(role => role !== 'manager' && role !== 'worker')
  if (wrongRole !== undefined) return errorResult(500, `Invalid role filter: '${wrongRole}'`)
  const wrongMembership = filters.value.membership?.find(word => word !== 'accepted' && word !== 'pending')
  if (wrongMembership !== undefined) {
    return errorResult(500, `Invalid membership filter: '${wrongMembership}'`)
  }
  const nodes = listSortedById(call.swarm.nodes).filter(node => matchesFilters(filters.value, node))
  return jsonListResult(nodes.map(node => stringifyNode(call.world, call.swarm, node)))
}

export function inspectNode(call: ClusterCall): RouteResult {
  return toResult(findNode(call.swarm, call.id), node => jsonResult(renderNode(call.world, call.swarm, node)))
}

export function postNodeUpdate(call: ClusterCall): RouteResult {
  const body = readBody(call, 'NodeSpec', nodeSpecShape)
  if (!body.ok) return toResult(body)
  const version = readVersion(call, 'node')
  if (!version.ok) return toResult(version)
  return toResult(updateStoredNode(call.world, call.swarm, call.id, version.value, body.value), () => EMPTY_RESULT)
}

export function deleteNode(call: ClusterCall): RouteResult {
  return toResult(
    removeStoredNode(call.world, call.swarm, call.id, readLooseBoolean(call, 'force')),
    () => EMPTY_RESULT,
  )
}

/** The `role` filter compares the observed role, not the desired one. */
function matchesFilters(filters: Filters, node: StoredNode): boolean {
  return (
    matchesFilter(filters, 'id', id => node.id.startsWith(id)) &&
    matchesFilter(filters, 'name', name => node.description.hostname.startsWith(name)) &&
    matchesFilter(filters, 'role', role => node.role === role) &&
    matchesFilter(filters, 'membership', membership => membership === (node.spec.membership ?? 'accepted')) &&
    matchesLabels(filters, 'label', node.description.engineLabels) &&
    matchesLabels(filters, 'node.label', node.spec.labels)
  )
}

/** Caches the text of workers: clients request up to 5,000 nodes every second, and most have not changed. */
function stringifyNode(world: World, swarm: Swarm, node: StoredNode): string {
  if (swarm.raft.members[node.id] !== undefined) return JSON.stringify(renderNode(world, swarm, node))
  const cache = cacheOfTrustRoot(swarm.cluster.trustRoot)
  return cache.getOrInsertComputed(node, () => JSON.stringify(renderNode(world, swarm, node)))
}

/** The text of each node contains the root certificate. */
const cacheOfTrustRoot = memoize((_: TrustRoot) => new WeakMap<StoredNode, string>())

/** `ManagerStatus` is not stored. It is computed from the raft. Source: moby/moby daemon/cluster/convert/node.go */
function renderNode(world: World, swarm: Swarm, node: StoredNode): ApiNode {
  const { spec, description, status } = node
  const member = swarm.raft.members[node.id]
  const isLeader = swarm.raft.leaderId === node.id
  return {
    ID: node.id,
    Version: { Index: node.version },
    CreatedAt: formatTime(world, node.createdAt),
    UpdatedAt: formatTime(world, node.updatedAt),
    Spec: {
      ...(spec.name !== '' && { Name: spec.name }),
      Labels: spec.labels,
      Role: spec.role,
      Availability: spec.availability,
    },
    Description: renderDescription(description, node.formerRoot ?? swarm.cluster.trustRoot),
    Status: {
      State: status.state,
      ...(status.message !== '' && { Message: status.message }),
      ...(status.address !== '' && { Addr: status.address }),
    },
    ...(member !== undefined && {
      ManagerStatus: {
        ...(isLeader && { Leader: true }),
        Reachability: isMemberReachable(world, swarm, node.id) ? 'reachable' : 'unreachable',
        Addr: member.address,
      },
    }),
  }
}

/** Until the agent of a node has registered, all fields of the description are empty. */
function renderDescription(description: NodeDescription, root: TrustRoot): NonNullable<ApiNode['Description']> {
  const { hostname, os, architecture, nanoCpus, memoryBytes, engineVersion, engineLabels } = description
  if (hostname === '') return { Platform: {}, Resources: {}, Engine: {}, TLSInfo: {} }
  return {
    Hostname: hostname,
    Platform: { Architecture: architecture, OS: os },
    Resources: {
      NanoCPUs: nanoCpus,
      MemoryBytes: memoryBytes,
      ...(description.genericResources && { GenericResources: description.genericResources }),
    },
    Engine: { EngineVersion: engineVersion, Labels: engineLabels, Plugins: description.plugins ?? ENGINE_PLUGINS },
    TLSInfo: renderTlsInfo(root),
    ...(description.topologies && {
      CSIInfo: description.topologies.map(({ driver, topology }) => ({
        PluginName: driver,
        AccessibleTopology: { Segments: topology },
      })),
    }),
  }
}
