import { formatSubnet, parseIpv4Address, parseSubnet, subnetContains } from '../../swarm/rules/subnets.ts'
import { createNetwork } from '../control-api/networks.ts'
import { emitNetworkEvent } from '../events/local-events.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import { checkLocalPools, describeMachine, type Machine } from '../state/machine.ts'
import { ENGINE_PLUGINS_BY_KIND, type LocalNetwork, type Pool } from '../state/objects.ts'
import { drawContainerId } from '../state/random.ts'
import type { Swarm } from '../state/swarm.ts'
import { takeObjectId } from '../state/world.ts'
import { isPredefinedNetwork, localNetworksOf } from './engine-networks.ts'
import { checkManager, NOT_IN_SWARM } from './leader.ts'
import { askSwarm } from './networks.ts'
import { type Call, readBody } from './request.ts'
import { networkCreateShape } from './request-shapes.ts'
import { errorResult, jsonResult, toResult } from './result.ts'

/**
 * Overlay networks, and others with scope `swarm`, are created in the swarm. All others exist only on this engine.
 * Source: moby/moby api/server/router/network/network_routes.go (postNetworkCreate), daemon/network.go (createNetwork),
 * libnetwork/controller.go (NewNetwork)
 */
export function postNetworkCreate(call: Call): RouteResult {
  const body = readBody(call, 'CreateRequest', networkCreateShape)
  if (!body.ok) return toResult(body)
  const answer = askSwarm(call, 'read')
  if (answer.kind === 'wait') return answer
  const refusal = findRefusal(call, body.value, answer.swarm)
  if (refusal !== null) return refusal
  return isSwarmScoped(call.machine, body.value) ? createInSwarm(call, body.value) : createLocally(call, body.value)
}

type CreateRequest = NonNullable<ReturnType<typeof networkCreateShape>>

/** The API does not show the scope of a plugin. It is presumed to be the swarm. */
function isSwarmScoped(machine: Machine, { Driver: driver = '', Scope: scope, ConfigOnly }: CreateRequest): boolean {
  return !ConfigOnly && (driver === 'overlay' || scope === 'swarm' || isNetworkPlugin(machine, driver))
}

function isNetworkPlugin(machine: Machine, driver: string): boolean {
  if (ENGINE_PLUGINS_BY_KIND.Network.includes(driver)) return false
  const { plugins = [] } = describeMachine(machine)
  return plugins.some(({ Type, Name }) => Type === 'Network' && (Name === driver || Name === `${driver}:latest`))
}

/** Checks in the same order as an engine, which reports only the first error. */
function findRefusal({ world, machine }: Call, request: CreateRequest, swarm: Swarm | null): RouteResult | null {
  const { Name: name = '', Driver: driver = 'bridge', Scope: scope = '', Ingress } = request
  const nameTaken = `network with name ${name} already exists`
  if (Object.values(swarm?.networks ?? {}).some(network => network.name === name)) return errorResult(409, nameTaken)
  if (isPredefinedNetwork(name)) return errorResult(403, `operation is not permitted on predefined ${name} network `)
  if (driver === 'overlay' && !checkManager(world, machine).ok) return errorResult(403, NOT_IN_SWARM)
  const problems = readPools(request).flatMap(pool => checkPool(pool, machine))
  if (problems.length > 0) return errorResult(400, `invalid network config:\n${problems.join('\n')}`)
  if (name.trim() === '') return errorResult(400, 'invalid name: name is empty')
  if (localNetworksOf(machine).some(network => network.name === name)) return errorResult(409, nameTaken)
  if (!ENGINE_PLUGINS_BY_KIND.Network.includes(driver) && !isNetworkPlugin(machine, driver)) {
    return errorResult(404, `could not find plugin ${driver} in v1 plugin registry: plugin not found`)
  }
  if (driver === 'host' || driver === 'null')
    return errorResult(403, `only one instance of "${driver}" network is allowed`)
  if (scope === 'local' && driver === 'overlay') {
    return errorResult(403, 'cannot downgrade network scope for overlay networks')
  }
  return Ingress && driver !== 'overlay' ? errorResult(403, 'Ingress network can only be global scope network') : null
}

function createInSwarm(call: Call, request: CreateRequest): RouteResult {
  const answer = askSwarm(call, 'write')
  if (answer.kind === 'wait') return answer
  if (answer.refusal !== null) return toResult({ ok: false, refusal: answer.refusal })
  if (answer.swarm === null) return errorResult(403, call.machine.membership === null ? NOT_ACTIVE : ON_WORKER)
  const { EnableIPv4, IPAM, Options = {}, Ingress = false } = request
  if (EnableIPv4 === false) return errorResult(400, 'IPv4 cannot be disabled in a Swarm scoped network')
  const pools = readPools(request)
  const ipam = IPAM === undefined ? null : { driver: IPAM.Driver ?? 'default', options: IPAM.Options ?? null, pools }
  const spec = { ...readCommonFields(request), driverOptions: Options, isIngress: Ingress, ipam }
  return toResult(createNetwork(call.world, answer.swarm, spec), createdResult)
}

const ON_WORKER =
  'Cannot create a multi-host network from a worker node. Please create the network from a manager node.'
const NOT_ACTIVE = 'cannot create a swarm scoped network when swarm is not active'

function createLocally({ world, machine }: Call, request: CreateRequest): RouteResult {
  const pools = readPools(request)
  const overlap = request.ConfigOnly ? null : checkLocalPools(machine, pools)
  if (overlap !== null) return errorResult(403, overlap)
  const network: LocalNetwork = {
    ...readCommonFields(request),
    ...(request.ConfigOnly && { driver: 'null' }),
    id: takeObjectId(world, drawContainerId),
    createdAt: world.now,
    options: request.Options ?? {},
    pools: pools.length > 0 || request.ConfigOnly ? pools : [chooseFreePool(localNetworksOf(machine))],
  }
  machine.networks = { ...machine.networks, [network.id]: network }
  emitNetworkEvent(world, machine, network, 'create')
  return createdResult(network.id)
}

function readCommonFields({ Name, Driver, Labels, Internal, Attachable, EnableIPv6 }: CreateRequest) {
  return {
    name: Name ?? '',
    driver: Driver ?? 'bridge',
    labels: Labels ?? {},
    isInternal: Internal ?? false,
    isAttachable: Attachable ?? false,
    isIpv6: EnableIPv6 ?? false,
  }
}

function readPools({ IPAM }: CreateRequest): readonly Pool[] {
  return (IPAM?.Config ?? []).map(({ Subnet = '', IPRange = '', Gateway = '' }) => ({
    subnet: Subnet,
    range: IPRange,
    gateway: Gateway,
  }))
}

function createdResult(id: string): RouteResult {
  return jsonResult({ Id: id, Warning: '' }, 201)
}

/** Does not check IPv6 subnets. Source: moby/moby api/types/network/ipam.go (ValidateIPAM) */
function checkPool({ subnet, range, gateway }: Pool, { engine }: Machine): readonly string[] {
  const parsed = parseSubnet(subnet)
  if (parsed === null) {
    const looksLikeIpv6 = /^[0-9a-fA-F:]+:[0-9a-fA-F:]*\/\d{1,3}$/.test(subnet)
    return looksLikeIpv6 ? [] : [`invalid subnet ${subnet}: invalid CIDR block notation`]
  }
  const problems: string[] = []
  const canonical = formatSubnet(parsed)
  const isStrict = !isVersionBelow(engine.version, '25.0')
  if (isStrict && canonical !== subnet) problems.push(`invalid subnet ${subnet}: it should be ${canonical}`)
  const parsedRange = parseSubnet(range)
  if (range !== '' && parsedRange === null) problems.push(`invalid ip-range ${range}: invalid CIDR block notation`)
  if (parsedRange !== null) {
    const canonicalRange = formatSubnet(parsedRange)
    if (isStrict && parsedRange.bits < parsed.bits) {
      problems.push(`invalid ip-range ${range}: CIDR block is bigger than its parent subnet ${subnet}`)
    }
    if (isStrict && canonicalRange !== range) problems.push(`invalid ip-range ${range}: it should be ${canonicalRange}`)
    if (!subnetContains(parsed, parsedRange.base)) {
      problems.push(`invalid ip-range ${range}: parent subnet ${subnet} doesn't contain ip-range`)
    }
  }
  const address = parseIpv4Address(gateway)
  if (gateway !== '' && address === null) problems.push(`invalid gateway ${gateway}: invalid address`)
  if (address !== null && !subnetContains(parsed, address)) {
    problems.push(`invalid gateway ${gateway}: parent subnet ${subnet} doesn't contain this address`)
  }
  return problems
}

/** `172.19.0.0/16`: the networks `bridge` and `docker_gwbridge` have the two subnets before it. */
const FIRST_LOCAL_OCTET = 19

function chooseFreePool(networks: readonly LocalNetwork[]): Pool {
  const taken = new Set(networks.flatMap(({ pools }) => pools.map(({ subnet }) => subnet)))
  for (let second = FIRST_LOCAL_OCTET; second < 32; second++) {
    const subnet = `172.${second}.0.0/16`
    if (!taken.has(subnet)) return { subnet, range: '', gateway: `172.${second}.0.1` }
  }
  const third = taken.size % 256
  return { subnet: `192.168.${third}.0/24`, range: '', gateway: `192.168.${third}.1` }
}
