import { assertNever } from '../../basics/assert-never.ts'
import { findNetwork } from '../control-api/find.ts'
import { removeNetwork } from '../control-api/networks.ts'
import { type Filters, hasLabel, matchesFilter } from '../events/filters.ts'
import { emitNetworkEvent } from '../events/local-events.ts'
import { type Answer, granted, type Refusal, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import type { Swarm } from '../state/swarm.ts'
import { attachedNetworksOf, isPredefinedNetwork, localNetworksOf } from './engine-networks.ts'
import { readFilters } from './filters.ts'
import { askLeader, checkManager } from './leader.ts'
import { compilePattern } from './patterns.ts'
import {
  type RenderedNetwork,
  renderAttachedNetwork,
  renderLocalNetwork,
  renderNetworkStatus,
  renderServiceTable,
  renderSwarmNetwork,
} from './render-network.ts'
import { type Call, readBoolean } from './request.ts'
import { errorResult, jsonResult, NO_CONTENT, toResult } from './result.ts'

/* Source: moby/moby api/server/router/network/network_routes.go */

/** On a manager, all networks of the swarm come first. The engine's own networks, and those that it uses, follow. */
export function listNetworks(call: Call): RouteResult {
  const filters = readFilters(call, NETWORK_FILTERS)
  if (!filters.ok) return toResult(filters)
  const answer = askSwarm(call, 'read')
  if (answer.kind === 'wait') return answer
  const global =
    answer.swarm === null ? granted([]) : filterNetworks(renderSwarmNetworks(call, answer.swarm), filters.value)
  const local = filterNetworks(renderEngineNetworks(call, false), filters.value)
  if (!local.ok) return toResult(local)
  const shown = global.ok ? global.value : []
  const onlyLocal = local.value.filter(({ Id }) => !shown.some(other => other.Id === Id))
  return jsonResult([...shown, ...onlyLocal])
}

/** A swarm network that this engine uses is shown with the engine's data instead of the leader's. */
export function inspectNetwork(call: Call): RouteResult {
  const verbose = readBoolean(call, 'verbose')
  if (!verbose.ok) return toResult(verbose)
  const scope = call.query.get('scope') ?? ''
  const filters: Filters = scope === '' ? {} : { scope: [scope] }
  const answer = askSwarm(call, 'read')
  if (answer.kind === 'wait') return answer
  return toResult(findRenderedNetwork(call, answer.swarm, filters), found => {
    const { world, machine } = call
    const used = verbose.value ? attachedNetworksOf(world, machine).find(one => one.network.id === found.Id) : undefined
    const network = {
      ...found,
      ...(used && { Services: renderServiceTable(world, machine, used.swarm, used.network) }),
    }
    if (isVersionBelow(call.version, '1.52')) return jsonResult(network)
    // For the whole ID of a network that it uses, the engine does not ask the leader.
    const isOwnView = network.Id === call.id && network.Containers !== null
    return jsonResult({ ...network, Status: renderNetworkStatus(network, isOwnView ? null : answer.swarm) })
  })
}

export function deleteNetwork(call: Call): RouteResult {
  const { world, machine } = call
  const readAccess = askSwarm(call, 'read')
  if (readAccess.kind === 'wait') return readAccess
  const found = findRenderedNetwork(call, readAccess.swarm, {})
  if (!found.ok) return toResult(found)
  const { Id: id, Name: name, Scope: scope } = found.value
  if (scope === 'swarm') {
    const manager = checkManager(world, machine)
    if (!manager.ok) return toResult(manager)
    const writeAccess = askSwarm(call, 'write')
    if (writeAccess.kind === 'wait') return writeAccess
    if (writeAccess.refusal !== null) return toResult({ ok: false, refusal: writeAccess.refusal })
    const network = writeAccess.swarm?.networks[id]
    if (network === undefined || writeAccess.swarm === null) return errorResult(404, `network ${id} not found`)
    return toResult(removeNetwork(world, writeAccess.swarm, network), () => NO_CONTENT)
  }
  if (isPredefinedNetwork(name)) return errorResult(403, `${name} is a pre-defined network and cannot be removed`)
  const localNetwork = machine.networks?.[id]
  if (localNetwork === undefined || name === 'docker_gwbridge') {
    const endpoints = 'network docker_gwbridge has active endpoints (name:"gateway_ingress-sbox" id:"ingress-sbox")'
    return errorResult(403, `error while removing network: ${endpoints}`)
  }
  delete machine.networks?.[id]
  emitNetworkEvent(world, machine, localNetwork, 'destroy')
  return NO_CONTENT
}

/** `refusal`: why the leader did not answer; null if it did, or if this node is not a manager. */
type SwarmAccess = { readonly kind: 'answered'; readonly swarm: Swarm | null; readonly refusal: Refusal | null }

/** Workers, and managers without a leader, get no `swarm`. They can only use their engine's own networks. */
export function askSwarm(call: Call, access: 'read' | 'write'): SwarmAccess | (RouteResult & { kind: 'wait' }) {
  if (!checkManager(call.world, call.machine).ok) return { kind: 'answered', swarm: null, refusal: null }
  const answer = askLeader(call, access)
  switch (answer.kind) {
    case 'wait':
      return answer
    case 'answered':
      return { kind: 'answered', swarm: answer.swarm, refusal: null }
    case 'refused':
      return { kind: 'answered', swarm: null, refusal: answer.refusal }
    default:
      return assertNever(answer)
  }
}

function renderSwarmNetworks({ world }: Call, swarm: Swarm): readonly RenderedNetwork[] {
  return Object.values(swarm.networks)
    .filter(({ isPredefined }) => !isPredefined)
    .toSorted((one, other) => (one.id < other.id ? -1 : 1))
    .map(network => renderSwarmNetwork(world, network))
}

/** The engine's local networks, and the swarm's networks that it uses. */
function renderEngineNetworks({ world, machine }: Call, includesContainers: boolean): readonly RenderedNetwork[] {
  const inUse = attachedNetworksOf(world, machine).map(({ swarm, network }) =>
    renderAttachedNetwork(world, machine, swarm, network),
  )
  return [
    ...localNetworksOf(machine).map(network => renderLocalNetwork(world, network)),
    ...inUse.map(network => (includesContainers ? network : { ...network, Containers: {} })),
  ]
}

/**
 * Finds a network by whole ID, then by name, then by the start of its ID. For a network that this engine uses, returns
 * the engine's data. The swarm stores predefined networks, such as `host`, under the names of the engine's own
 * networks. These are found by ID, and by name only with `scope=swarm`.
 */
function findRenderedNetwork(call: Call, swarm: Swarm | null, filters: Filters): Answer<RenderedNetwork> {
  const { id: term, world } = call
  const own = valueOrEmpty(filterNetworks(renderEngineNetworks(call, true), filters))
  const exact = own.find(({ Id }) => Id === term)
  if (exact !== undefined) return granted(exact)
  const stored = swarm === null ? null : findNetwork(swarm, term)
  if (stored?.ok && (stored.value.id.startsWith(term) || filters.scope?.[0] === 'swarm')) {
    return granted(own.find(({ Id }) => Id === stored.value.id) ?? renderSwarmNetwork(world, stored.value))
  }
  const global = valueOrEmpty(filterNetworks(swarm === null ? [] : renderSwarmNetworks(call, swarm), filters))
  const all = [...own, ...global.filter(({ Id }) => !own.some(one => one.Id === Id))]
  const byName = all.filter(({ Name }) => Name === term)
  const byId = all.filter(({ Id }) => Id.startsWith(term))
  const [found] = byName.length > 0 ? byName : byId
  if (found === undefined) return refused(404, `network ${term} not found`)
  if (byName.length === 1 || (byName.length === 0 && byId.length === 1)) return granted(found)
  const count = byName.length > 0 ? `${byName.length} matches found based on name` : null
  return refused(400, `network ${term} is ambiguous (${count ?? `${byId.length} matches found based on ID prefix`})`)
}

function valueOrEmpty(answer: Answer<readonly RenderedNetwork[]>): readonly RenderedNetwork[] {
  return answer.ok ? answer.value : []
}

const NETWORK_FILTERS = ['dangling', 'driver', 'id', 'label', 'name', 'scope', 'type']

/** Source: moby/moby daemon/network/filter.go */
function filterNetworks(networks: readonly RenderedNetwork[], filters: Filters): Answer<readonly RenderedNetwork[]> {
  const matchesName = createMatcher(filters.name)
  const matchesId = createMatcher(filters.id)
  const found = networks.filter(
    ({ Name, Id, Driver, Scope, Labels }) =>
      matchesFilter(filters, 'driver', driver => driver === Driver) &&
      matchesName(Name) &&
      matchesId(Id) &&
      (filters.label ?? []).every(label => hasLabel(Labels ?? {}, label)) &&
      matchesFilter(filters, 'scope', scope => scope === Scope),
  )
  const { dangling = [], type = [] } = filters
  if (dangling.length > 1) return refused(400, 'got more than one value for filter key "dangling"')
  const [danglingValue] = dangling
  if (danglingValue !== undefined && !['0', 'false', '1', 'true'].includes(danglingValue)) {
    return refused(400, `invalid value for filter 'dangling', must be "true" (or "1"), or "false" (or "0")`)
  }
  const invalidType = type.find(one => one !== 'builtin' && one !== 'custom')
  if (invalidType !== undefined) return refused(500, `invalid filter: 'type'='${invalidType}'`)
  return granted(
    found
      .filter(
        network =>
          danglingValue === undefined || isDangling(network) === (danglingValue === '1' || danglingValue === 'true'),
      )
      .filter(({ Name }) => matchesFilter(filters, 'type', one => (one === 'builtin') === isPredefinedNetwork(Name))),
  )
}

function isDangling({ Name, Containers }: RenderedNetwork): boolean {
  return !isPredefinedNetwork(Name) && Object.keys(Containers ?? {}).length === 0
}

function createMatcher(patterns: readonly string[] = []): (text: string) => boolean {
  const matchers = patterns.map(compilePattern)
  return text => matchers.length === 0 || matchers.some(matches => matches(text))
}
